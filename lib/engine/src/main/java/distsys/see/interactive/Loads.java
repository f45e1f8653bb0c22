package distsys.see.interactive;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import distsys.see.html.Sizes;
import distsys.see.interactive.Setting.Dial;
import distsys.see.interactive.States.Place;
import distsys.see.scene.Caption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Machines that the reader adds and removes, each with a bar for the work that it is given. */
public final class Loads extends Adjustable<Loads, Loads.Outcome> {

    /**
     * One kind of work.
     *
     * @param amount as a fraction of what the machine can do, so more than 1 overloads it
     */
    public record Share(String kind, Tone tone, double amount) {}

    public record Machine(String name, List<Share> shares) {

        public double load() {
            return shares.stream().mapToDouble(Share::amount).sum();
        }
    }

    /** @param tiers the machines of each tier, in the order of the tiers */
    public record Outcome(Caption caption, List<List<Machine>> tiers) {}

    /** In pixels. */
    private static final int ROW = 44, BAR = 26, HEADING = 22, BUTTON = 34, PERCENT = 44;

    /** Where the bars begin, the pixels for a full load, and where the bars must end. */
    private record Scale(int left, int full, int right) {
        int x(double load) {
            return Math.min(right, left + (int) Math.round(load * full));
        }
    }

    private final Function<Setting, Outcome> run;
    private List<Dial> tiers = List.of();
    private double largest = 1.5;

    private Loads(Function<Setting, Outcome> run) {
        this.run = run;
    }

    /** @param run gets each tier's number of machines from {@link Setting#value} */
    public static Loads of(Function<Setting, Outcome> run) {
        return new Loads(run);
    }

    /** Adds a kind of machine, such as "read machines", of which there are least to most. */
    public Loads tier(String name, int least, int most, int start) {
        var added = appended(tiers, Dial.counting(name, least, most, start));
        return with(copy -> copy.tiers = added);
    }

    /** The load at the end of the scale, which is 1.5 otherwise. A longer bar ends in a point. */
    public Loads upTo(double load) {
        return with(copy -> copy.largest = Math.max(1, load));
    }

    @Override List<Dial> dials() {
        return tiers;
    }

    private static int most(Dial tier) {
        return tier.least() + tier.labels().size() - 1;
    }

    private static String slotName(Dial tier, int slot) {
        return tier.name() + ": number " + (slot + 1);
    }

    /** Machines are alike, so a row removes those from it on, or adds those up to it. */
    @Override List<Control> handles(Setting setting) {
        var toggles = new ArrayList<Control>();
        for (Dial tier : tiers) {
            int count = setting.value(tier.name());
            for (int slot = tier.least(); slot < most(tier); slot++) {
                int target = setting.withValue(tier.name(), slot < count ? slot : slot + 1).state();
                toggles.add(Control.toggle(slotName(tier, slot), slot < count, target));
            }
        }
        return toggles;
    }

    @Override Outcome outcome(Setting setting) {
        return run.apply(setting);
    }

    @Override Caption caption(Outcome outcome) {
        return outcome.caption();
    }

    private static String percent(Machine machine) {
        return Math.round(100 * machine.load()) + "%";
    }

    @Override String description(Outcome outcome) {
        return outcome.tiers().stream().flatMap(List::stream)
                .map(machine -> machine.name() + " " + percent(machine))
                .collect(Collectors.joining(", ", "The loads: ", "."));
    }

    @Override int draw(Canvas canvas, Map<String, Place> places, int width, int top,
                       Setting setting, Outcome outcome) {
        boolean isNarrow = width == Sizes.NARROW;
        int left = Canvas.MARGIN + BUTTON + (isNarrow ? 66 : 116);
        int right = Sizes.right(width) - PERCENT;
        var scale = new Scale(left, (int) ((right - left) / largest), right);
        canvas.text("axis-mid", scale.x(1), top + 12, "all that it can do");
        int y = top + 16;
        for (int t = 0; t < tiers.size(); t++) {
            Dial tier = tiers.get(t);
            List<Machine> machines = outcome.tiers().get(t);
            canvas.text("who", Canvas.MARGIN, y + 15, tier.name());
            y += HEADING;
            for (int slot = 0; slot < most(tier); slot++, y += ROW) {
                boolean isThere = slot < machines.size();
                if (isThere) drawMachine(canvas, machines.get(slot), scale, y, isNarrow);
                else drawVacancy(canvas, scale, y, slot == machines.size());
                if (slot < tier.least()) continue;
                drawButton(canvas, y, isThere);
                var row = new Box(Canvas.MARGIN, y, Sizes.right(width) - Canvas.MARGIN, ROW);
                places.put(slotName(tier, slot), new Place(row, 0));
            }
        }
        canvas.line("dashed", scale.x(1), top + 18, scale.x(1), y);
        return drawLegend(canvas, outcome, width, y + 4);
    }

    private static void drawButton(Canvas canvas, int top, boolean removes) {
        int x = Canvas.MARGIN + 14;
        int y = top + ROW / 2;
        canvas.open(removes ? Tone.REST : Tone.LEAD);
        canvas.circle("unchecked", x, y, 13);
        canvas.line("stroke", x - 6, y, x + 6, y);
        if (!removes) canvas.line("stroke", x, y - 6, x, y + 6);
        canvas.close();
    }

    private static void drawVacancy(Canvas canvas, Scale scale, int top, boolean isNext) {
        canvas.rectangle("vacant", scale.left(), top + (ROW - BAR) / 2, scale.full(), BAR, 5);
        if (isNext) canvas.text("sub", Canvas.MARGIN + BUTTON, top + ROW / 2 + 5, "add one");
    }

    private static void drawMachine(Canvas canvas, Machine machine, Scale scale, int top,
                                    boolean isNarrow) {
        int middle = top + ROW / 2;
        int y = middle - BAR / 2;
        int name = Canvas.MARGIN + BUTTON + (isNarrow ? 0 : 34);
        Tone tone = machine.load() > 1.005 ? Tone.HARM : Tone.INK;
        if (!isNarrow) Cast.body(canvas, Icon.SERVER, tone, name - 19, middle, 28);
        canvas.rectangle("plate", scale.left(), y, scale.full(), BAR, 5);
        double sum = 0;
        for (Share share : machine.shares()) {
            int from = scale.x(sum);
            sum += share.amount();
            var box = new Box(from, y, scale.x(sum) - from, BAR);
            if (box.width() < 1) continue;
            canvas.open(share.tone());
            if (scale.x(sum) == scale.right()) Cast.pointedBar(canvas, "box", box, false);
            else canvas.rectangle("box", from, y, box.width(), BAR, 3);
            canvas.close();
        }
        canvas.open(tone);
        canvas.text("word", name, middle + 5,
                States.SHEET.fit("word", machine.name(), scale.left() - name - 4));
        int end = scale.x(Math.max(1, sum));
        for (int x = scale.x(1); x + 8 < end; x += 8) canvas.line("stem", x, y + BAR, x + 8, y);
        canvas.text("word", end + 5, middle + 5, percent(machine));
        canvas.close();
    }

    private static int drawLegend(Canvas canvas, Outcome outcome, int width, int top) {
        var tones = new LinkedHashMap<String, Tone>();
        outcome.tiers().stream().flatMap(List::stream).flatMap(one -> one.shares().stream())
                .forEach(share -> tones.putIfAbsent(share.kind(), share.tone()));
        int x = Canvas.MARGIN;
        int y = top;
        for (var kind : tones.entrySet()) {
            int room = States.SHEET.width("key", kind.getKey()) + 36;
            if (x + room - 16 > Sizes.right(width)) {
                x = Canvas.MARGIN;
                y += 20;
            }
            canvas.open(kind.getValue());
            canvas.rectangle("box", x, y + 2, 14, 14, 3);
            canvas.text("key", x + 20, y + 14, kind.getKey());
            canvas.close();
            x += room;
        }
        return y + 20;
    }
}
