package distsys.problems.kinds;

import distsys.algo.clock.LamportClock;
import distsys.algo.clock.VectorClock;
import distsys.see.problem.Figure;
import distsys.see.problem.TimeFigure;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A run of three processes. An event is known by its position, counted from the left. */
record StampDiagram(List<Dot> dots) {

    static final List<String> PROCESSES = List.of("A", "B", "C");
    static final int EVENTS = 11, NONE = -1;
    private static final int MESSAGES = 4;
    /** In events. A flatter arrow would run through a label. */
    private static final int LONGEST_FLIGHT = 2;

    /** @param send the event whose message arrives here, or {@link #NONE} */
    record Dot(int process, int send) {
        boolean isReceipt() {
            return send != NONE;
        }
    }

    static StampDiagram random(Random random) {
        var dots = new ArrayList<Dot>();
        var local = new BitSet();
        for (int event = 0; event < EVENTS; event++) {
            int send = event - 1 - random.nextInt(LONGEST_FLIGHT);
            boolean canSend = send >= 0 && local.get(send);
            if (canSend && dots.stream().filter(Dot::isReceipt).count() < MESSAGES) {
                local.clear(send);
                // Only neighbours talk: an arrow across B's line could be taken to stop there.
                dots.add(new Dot(dots.get(send).process() == 1 ? 2 * random.nextInt(2) : 1, send));
            } else {
                dots.add(new Dot(random.nextInt(PROCESSES.size()), NONE));
                local.set(event);
            }
        }
        return new StampDiagram(List.copyOf(dots));
    }

    static IntStream events() {
        return IntStream.range(0, EVENTS);
    }

    int process(int event) {
        return dots.get(event).process();
    }

    /** The events of a process, as far to the right as {@code last}. */
    List<Integer> line(int process, int last) {
        return events().filter(event -> event <= last && process(event) == process).boxed().toList();
    }

    String name(int event) {
        return PROCESSES.get(process(event)).toLowerCase(Locale.ROOT) + line(process(event), event).size();
    }

    List<Long> lamportStamps() {
        return stamps(_ -> new LamportClock(), LamportClock::tick, LamportClock::receive);
    }

    List<List<Integer>> vectorStamps() {
        return stamps(me -> new VectorClock(PROCESSES.size(), me), VectorClock::tick, VectorClock::receive);
    }

    private <C, S> List<S> stamps(IntFunction<C> newClock, Function<C, S> tick, BiFunction<C, S, S> receive) {
        List<C> clocks = IntStream.range(0, PROCESSES.size()).mapToObj(newClock).toList();
        var stamps = new ArrayList<S>();
        for (Dot dot : dots) {
            C clock = clocks.get(dot.process());
            stamps.add(dot.isReceipt() ? receive.apply(clock, stamps.get(dot.send())) : tick.apply(clock));
        }
        return stamps;
    }

    /** A walk along lines and arrows, as the events at which it starts, turns and ends; empty if there is none. */
    List<Integer> walk(int from, int to) {
        if (from > to) return List.of();
        if (process(from) == process(to)) return IntStream.of(from, to).distinct().boxed().toList();
        for (int receipt : line(process(to), to)) {
            if (!dots.get(receipt).isReceipt()) continue;
            var steps = new ArrayList<>(walk(from, dots.get(receipt).send()));
            if (steps.isEmpty()) continue;
            steps.addAll(walk(receipt, to));
            return steps;
        }
        return List.of();
    }

    Figure figure() {
        var figure = new TimeFigure(PROCESSES, 0, EVENTS - 1);
        var messages = new ArrayList<String>();
        for (int event = 0; event < EVENTS; event++) {
            Dot dot = dots.get(event);
            figure.event(dot.process(), event, name(event));
            if (!dot.isReceipt()) continue;
            figure.message(process(dot.send()), dot.send(), dot.process(), event);
            messages.add(name(dot.send()) + " to " + name(event));
        }
        return figure.figure("Events from left to right, named after their processes: %s.\nMessages: %s.".formatted(
                events().mapToObj(this::name).collect(Collectors.joining(", ")), String.join(", ", messages)));
    }
}
