package distsys.see.interactive;

import java.util.List;
import java.util.stream.IntStream;

/** The position of each of a picture's choices, bars and machines: one of its states. */
public final class Setting {

    /**
     * One thing that can be set.
     *
     * @param least the value of its first position
     * @param start the index of the position in which it begins
     */
    record Dial(String name, List<String> labels, int least, int start) {

        /** One for the whole numbers from {@code least} to {@code most}. */
        static Dial counting(String name, int least, int most, int start) {
            if (start < least || start > most) {
                throw new IllegalArgumentException("“%s” must start between %d and %d, not at %d."
                        .formatted(name, least, most, start));
            }
            StateTable.requireRoomFor(1L + most - least);
            var labels = IntStream.rangeClosed(least, most).mapToObj(Integer::toString).toList();
            return new Dial(name, labels, least, start - least);
        }

        static Dial onOrOff(String name, boolean isOn) {
            return counting(name, 0, 1, isOn ? 1 : 0);
        }
    }

    private final List<Dial> dials;
    /** Has a digit for each dial, the first one lowest. */
    private final int state;

    private Setting(List<Dial> dials, int state) {
        this.dials = dials;
        this.state = state;
    }

    /** @throws IllegalArgumentException if two dials have one name, or there are too many states */
    static Setting start(List<Dial> dials) {
        if (dials.stream().map(Dial::name).distinct().count() < dials.size()) {
            throw new IllegalArgumentException("Each part of a picture needs a name of its own.");
        }
        int state = 0;
        int count = 1;
        for (Dial dial : dials) {
            state += count * dial.start();
            count *= dial.labels().size();
            StateTable.requireRoomFor(count);
        }
        return new Setting(dials, state);
    }

    int state() {
        return state;
    }

    Setting at(int other) {
        return new Setting(dials, other);
    }

    private Dial dial(String name) {
        for (Dial dial : dials) if (dial.name().equals(name)) return dial;
        throw new IllegalArgumentException("This picture has no “" + name + "”; choose from "
                + String.join(", ", dials.stream().map(Dial::name).toList()) + ".");
    }

    private int weight(Dial dial) {
        int weight = 1;
        for (int i = 0; dials.get(i) != dial; i++) weight *= dials.get(i).labels().size();
        return weight;
    }

    /** Which option of a choice is chosen, counting from 0. */
    public int index(String name) {
        Dial dial = dial(name);
        return state / weight(dial) % dial.labels().size();
    }

    /** The chosen option of a choice. */
    public String choice(String name) {
        return dial(name).labels().get(index(name));
    }

    /** Where a bar begins, or how many machines a tier has. */
    public int value(String name) {
        return dial(name).least() + index(name);
    }

    Setting withValue(String name, int value) {
        return at(state + (value - value(name)) * weight(dial(name)));
    }

    /** A choice or a slider that leads to each position of this dial. */
    Control control(Control.Kind kind, String name) {
        Dial dial = dial(name);
        List<Integer> targets = IntStream.range(0, dial.labels().size())
                .mapToObj(index -> withValue(name, dial.least() + index).state).toList();
        return new Control(kind, name, dial.labels(), targets, index(name));
    }
}
