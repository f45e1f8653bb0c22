package distsys.see.timeline;

import distsys.model.NodeId;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels;
import distsys.see.canvas.Labels.Corner;
import distsys.see.canvas.Labels.Spot;
import distsys.see.html.Sizes;
import distsys.see.scene.Scene;
import distsys.see.text.Scale;
import distsys.see.timeline.Intervals.Arrow;
import distsys.see.timeline.Intervals.Bar;
import distsys.see.timeline.Intervals.Mark;
import distsys.see.timeline.Intervals.Sort;
import distsys.trace.Plural;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Intervals as labelled bars, in a lane for each node or transaction. Every frame has all the bars, and veils those still to come. */
public final class Lanes implements Scene {

    private static final int MOST_LANES = 32, MOST_SHAPES = 120, FRAMES = 40, BAR = 32, TRACK = BAR + 3, LINE = 16;

    private final Intervals run;
    private final LanePlan plan;
    private final List<String> lanes;
    private final List<Bar> bars;
    private final List<Arrow> arrows;
    private final List<Mark> marks = new ArrayList<>();
    private final Map<Bar, Integer> tracks = new HashMap<>();
    private final TreeSet<Long> knots = new TreeSet<>();
    private final List<Long> frames;
    private final long from, to;
    /** The fraction of the width that the time takes; the rest is for the words of bars that begin late and stay open. */
    private final double timed;
    private long key;

    public Lanes(Trace trace, LanePlan plan) {
        this.plan = plan;
        run = new Intervals(trace, plan);
        var part = plan.all(LanePlan.Between.class).stream().findFirst().orElse(new LanePlan.Between(0, Math.max(1, trace.end())));
        from = run.instant(part.from());
        to = Math.max(from + 1, run.instant(part.to()));
        List<Bar> inTime = run.bars.stream().filter(bar -> bar.to() > from && bar.from() <= to).toList();
        var used = new LinkedHashSet<>(inTime.stream().map(bar -> bar.fact().lane()).toList());
        run.arrows.forEach(arrow -> used.addAll(List.of(arrow.sender(), arrow.receiver())));
        lanes = plan.all(LanePlan.Rows.class).stream().map(LanePlan.Rows::names).findFirst().orElseGet(() ->
                Stream.concat(trace.nodes().stream().map(NodeId::name).filter(used::contains), used.stream()).distinct().toList());
        bars = inTime.stream().filter(bar -> lanes.contains(bar.fact().lane())).toList();
        arrows = run.arrows.stream().filter(a -> a.from() >= from && a.to() <= to && lanes.containsAll(List.of(a.sender(), a.receiver())))
                .toList();
        run.marks.stream().filter(mark -> mark.at() >= from && mark.at() <= to).forEach(marks::add);
        key = to;
        if (refusal().isEmpty()) {
            findDeadlock();
            stack();
        }
        bars.forEach(bar -> knots.addAll(List.of(Math.max(from, bar.from()), Math.min(to, bar.to()))));
        arrows.forEach(arrow -> knots.addAll(List.of(arrow.from(), arrow.to())));
        marks.forEach(mark -> knots.add(mark.at()));
        knots.addAll(List.of(from, to));
        double last = bars.stream().filter(bar -> bar.to() > to).mapToDouble(bar -> fraction(bar.from())).max().orElse(0);
        timed = Math.min(1, (hasGraph() ? 0.64 : 0.76) / last);
        var instants = new TreeSet<>(run.isByStep ? knots : List.of(key, to));
        for (int i = 0; i < FRAMES && !run.isByStep; i++) instants.add(from + (to - from) / FRAMES * i);
        frames = refusal().isEmpty() ? List.copyOf(instants) : List.of(key);
    }

    /** Why nothing is drawn, in one sentence; empty if there is a picture. */
    public String refusal() {
        int shapes = bars.size() + arrows.size() + marks.size();
        if (bars.isEmpty() && arrows.isEmpty()) return "This run has no intervals to show.";
        if (lanes.size() > MOST_LANES) {
            return "A timeline has room for " + MOST_LANES + " lanes, and this one needs " + lanes.size() + "; choose some with rows(…).";
        }
        return shapes <= MOST_SHAPES ? "" : "A timeline has room for " + MOST_SHAPES + " bars, arrows and marks, and this one needs "
                + Plural.number(shapes) + "; choose a part with between(from, to).";
    }

    private boolean hasGraph() {
        return plan.parts().contains(LanePlan.Flag.WAIT_GRAPH);
    }

    private void findDeadlock() {
        if (!hasGraph()) return;
        bars.stream().map(Bar::from).filter(at -> !new WaitGraph(bars, at).cycle().isEmpty()).findFirst().ifPresent(at -> {
            if (at >= from) marks.add(new Mark(at, run.moment(at) + ": the cycle closes", true));
            if (new WaitGraph(bars, to).cycle().isEmpty()) key = Math.max(from, at);
        });
    }

    /** Gives each bar the first track of its lane in which it overlaps no other. */
    private void stack() {
        for (Bar bar : bars.stream().sorted(Comparator.comparing(b -> b.fact().sort())).toList()) {
            List<Integer> taken = tracks.keySet().stream().filter(other -> other.fact().lane().equals(bar.fact().lane())
                    && other.from() < Math.max(bar.to(), bar.from() + 1) && bar.from() < other.to()).map(tracks::get).toList();
            int track = bar.fact().sort() == Sort.DISK ? 1 : 0;
            while (taken.contains(track)) track++;
            tracks.put(bar, track);
        }
    }

    private double fraction(long instant) {
        long at = Math.clamp(instant, from, to);
        return run.isByStep ? knots.headSet(at).size() / (knots.size() - 1.0) : (double) (at - from) / (to - from);
    }

    @Override public int frames() {
        return frames.size();
    }

    @Override public int keyFrame() {
        return frames.indexOf(key);
    }

    @Override public String clock(int frame) {
        return run.moment(frames.get(frame));
    }

    @Override public String words(int frame) {
        if (!refusal().isEmpty()) return refusal();
        long now = frames.get(frame);
        var sentences = new ArrayList<String>();
        for (String lane : lanes) {
            // The key frame is also the still, so its words tell the whole run.
            String facts = bars.stream().filter(bar -> bar.fact().lane().equals(lane) && (now == key || bar.covers(now)))
                    .map(bar -> label(bar) + (now == key ? " from " + run.moment(bar.from()) : "")).collect(Collectors.joining("; "));
            if (!facts.isEmpty()) sentences.add(lane + ": " + facts + ".");
        }
        arrows.stream().filter(a -> now == key || a.from() <= now && now <= a.to())
                .forEach(a -> sentences.add(a.sender() + " to " + a.receiver() + ": " + a.words() + (a.isLost() ? " (lost)." : ".")));
        marks.stream().filter(mark -> mark.at() <= now).forEach(mark -> sentences.add(mark.words().replaceFirst("\\.?$", ".")));
        return String.join(" ", sentences);
    }

    private boolean isInitial(Bar bar) {
        return bars.stream().anyMatch(other -> other.from() == 0 && other.fact().words().equals(bar.fact().words()));
    }

    private String label(Bar bar) {
        if (bar.fact().sort() != Sort.WAIT) return bar.fact().words();
        List<String> holders = bars.stream().filter(other -> other.from() < bar.to() && bar.from() < other.to()).map(Bar::fact)
                .filter(fact -> fact.sort() == Sort.HOLD && fact.key().equals(bar.fact().key())).map(Intervals.Fact::lane)
                .filter(lane -> !lane.equals(bar.fact().lane())).distinct().toList();
        return bar.fact().words() + (holders.size() == 1 ? " (" + holders.getFirst() + " has it)" : "");
    }

    @Override public int draw(Canvas canvas, int width, int top, int frame) {
        int right = Sizes.right(width);
        if (!refusal().isEmpty()) return lines(canvas, refusal(), Canvas.MARGIN, right, top);
        boolean isBeside = hasGraph() && width > Sizes.MIDDLE;
        int bottom = new Figure(canvas, isBeside ? right - WaitGraph.WIDTH - 16 : right).draw(top, frames.get(frame));
        if (!hasGraph()) return bottom;
        List<String> names = lanes.stream().filter(lane -> bars.stream().map(Bar::fact)
                .anyMatch(fact -> fact.lane().equals(lane) && (fact.sort() == Sort.HOLD || fact.sort() == Sort.WAIT))).toList();
        int left = isBeside ? right - WaitGraph.WIDTH : (Canvas.MARGIN + right - WaitGraph.WIDTH) / 2, y = isBeside ? top : bottom;
        return Math.max(bottom, new WaitGraph(bars, frames.get(frame)).draw(canvas, names, left, y));
    }

    private static int lines(Canvas canvas, String words, int left, int right, int top) {
        List<String> lines = canvas.sheet().wrap("iv-say", words, right - left, 4).lines().toList();
        for (int i = 0; i < lines.size(); i++) canvas.haloed("iv-say", left, top + LINE * (i + 1), lines.get(i));
        return top + LINE * lines.size() + 4;
    }

    static void arrow(Canvas canvas, int x1, int y1, int x2, int y2) {
        double length = Math.max(1, StrictMath.hypot(x2 - x1, y2 - y1));
        int dx = (int) Math.round(4 * (x2 - x1) / length), dy = (int) Math.round(4 * (y2 - y1) / length), x = x2 - 2 * dx, y = y2 - 2 * dy;
        canvas.line("iv-arrow", x1, y1, x, y);
        canvas.polygon("iv-head", x2, y2, x + dy, y - dx, x - dy, y + dx);
    }

    /** The lanes at one width. */
    private final class Figure {

        private final Canvas canvas;
        private final int left, right;
        private final Map<String, Integer> tops = new HashMap<>();
        /** Words outside the bars are placed last, when all that they must avoid is known. */
        private final List<Runnable> captions = new ArrayList<>();
        private Labels labels;

        Figure(Canvas canvas, int right) {
            this.canvas = canvas;
            this.right = right;
            int names = lanes.stream().mapToInt(lane -> canvas.sheet().width("who", lane)).max().orElse(0);
            left = Canvas.MARGIN + Math.min(names, right / 5) + 10;
        }

        private int x(long instant) {
            return instant > to ? right : left + (int) Math.round(fraction(instant) * timed * (right - left - 6));
        }

        int draw(int top, long now) {
            int y = top;
            for (Mark mark : marks) {
                int wide = Math.min(canvas.sheet().width("iv-say", mark.words()) + 2, right - Canvas.MARGIN);
                canvas.open("mark", mark.isWrong() ? "harm" : "", 0, 0, Map.of());
                y = lines(canvas, mark.words(), Math.clamp(x(mark.at()) - wide / 2, Canvas.MARGIN, right - wide), right, y);
                canvas.close();
            }
            int begin = y + 2, gap = !arrows.isEmpty() ? 52 : lanes.size() > 8 ? 8 : 22;
            y += 20;
            for (String lane : lanes) {
                canvas.text("who", Canvas.MARGIN, y + 20, canvas.sheet().fit("who", lane, left - Canvas.MARGIN - 8));
                canvas.line("iv-rule", left, y + BAR / 2, right, y + BAR / 2);
                tops.put(lane, y);
                y += BAR + TRACK * bars.stream().filter(bar -> bar.fact().lane().equals(lane)).mapToInt(tracks::get).max().orElse(0);
                y += gap;
            }
            int end = y - gap + 20;
            labels = new Labels(canvas.sheet(), new Labels.Box(Canvas.MARGIN, begin, right - Canvas.MARGIN, end - begin));
            tops.values().forEach(at -> labels.reserve(Canvas.MARGIN, at, left - Canvas.MARGIN - 6, BAR));
            for (Mark mark : marks) canvas.line(mark.isWrong() ? "iv-cross" : "iv-lost", x(mark.at()), begin, x(mark.at()), end);
            arrows.forEach(this::message);
            bars.forEach(this::bar);
            captions.forEach(Runnable::run);
            int bottom = axis(end);
            canvas.open("now", "", 0, 0, Map.of());
            if (now < to) {
                if (now != key) canvas.rectangle("iv-veil", x(now), begin, right - x(now) + 1, end - begin - 1, 0);
                canvas.line("iv-arrow", x(now), begin, x(now), end);
            }
            canvas.close();
            return bottom;
        }

        private int axis(int y) {
            canvas.line("iv-rule", left, y, right, y);
            if (run.isByStep) {
                String repeats = run.repeats == 0 ? "" : " · " + Plural.of(run.repeats, "repeat") + " left out";
                canvas.text("axis-mid", (left + right) / 2, y + 18, "time →, not to scale" + repeats);
                return y + 26;
            }
            for (long time : Scale.ticks(from, to, Math.max(1, (to - from) / Math.max(1, (x(to) - left) / 52)))) {
                String label = Scale.label(time, to);
                canvas.line("iv-rule", x(time), y, x(time), y + 5);
                canvas.text("axis-mid", Math.min(x(time), right - canvas.sheet().width("axis-mid", label) / 2), y + 18, label);
            }
            return y + 26;
        }

        private void bar(Bar bar) {
            int x = x(bar.from()), y = tops.get(bar.fact().lane()) + TRACK * tracks.get(bar), wide = Math.max(2, x(bar.to()) - x - 1);
            if (bar.fact().sort() == Sort.LOST) {
                canvas.cross("iv-cross", x + 8, y + BAR / 2, 5);
                captions.addFirst(() -> caption("harm", bar.fact().words(), List.of(new Spot(x + 18, y + 7, Corner.TOP_LEFT))));
                return;
            }
            String tone = plan.tone(bar.fact().words(), switch (bar.fact().sort()) {
                case HOLD -> "work";
                case WAIT, TIMER -> "wait";
                case DOWN -> "down";
                case DISK -> "wait unsynced";
                default -> isInitial(bar) ? "initial" : "";
            });
            canvas.open("bar", tone, x, y, Map.of());
            if (bar.to() > to) canvas.polygon("iv-bar", 0, 0, wide - 6, 0, wide, BAR / 2, wide - 6, BAR, 0, BAR);
            else canvas.rectangle("iv-bar", 0, 0, wide, BAR, 3);
            for (int i = 0; tone.equals("down") && i + 14 < wide; i += Math.max(8, wide / 40)) canvas.line("iv-rule", i, BAR, i + 10, 0);
            String inside = Stream.of(label(bar), bar.fact().words()).filter(_ -> wide > 12).flatMap(words ->
                    Stream.of(canvas.sheet().wrap("iv-on", words, wide - 4, 2)).filter(text -> text.replace('\n', ' ').equals(words)))
                    .findFirst().orElse("");
            List<String> lines = inside.lines().toList();
            for (int i = 0; i < lines.size(); i++) canvas.text("iv-on", wide / 2 - 1, 27 - 7 * lines.size() + 14 * i, lines.get(i));
            canvas.close();
            labels.reserve(x, y, wide, BAR);
            if (!inside.isEmpty()) return;
            captions.addFirst(() -> caption(tone, bar.fact().words(), List.of(new Spot(x + wide + 5, y + 7, Corner.TOP_LEFT),
                    new Spot(x + wide / 2, y - 2, Corner.BOTTOM_MIDDLE), new Spot(x + wide / 2, y + BAR + 2, Corner.TOP_MIDDLE),
                    new Spot(x + wide, y - 2, Corner.BOTTOM_RIGHT), new Spot(x, y + BAR + 2, Corner.TOP_LEFT))));
        }

        /** Where an arrow meets a lane: at the edge of its bars, or at its line if it has none at that instant. */
        private int edge(String lane, long at, boolean isBelow) {
            var there = bars.stream().filter(bar -> bar.fact().lane().equals(lane) && bar.from() <= at && at <= bar.to())
                    .mapToInt(tracks::get).summaryStatistics();
            return tops.get(lane) + (there.getCount() == 0 ? BAR / 2 : isBelow ? TRACK * there.getMax() + BAR : TRACK * there.getMin());
        }

        private void message(Arrow arrow) {
            boolean isDown = tops.get(arrow.sender()) < tops.get(arrow.receiver());
            int x1 = x(arrow.from()), y1 = edge(arrow.sender(), arrow.from(), isDown), x2 = x(arrow.to());
            int y2 = edge(arrow.receiver(), arrow.to(), !isDown) + (!arrow.isLost() ? 0 : isDown ? -9 : 9);
            String tone = plan.tone(arrow.words(), "");
            canvas.open("message", tone, 0, 0, Map.of());
            if (arrow.isLost()) {
                canvas.line("iv-lost", x1, y1, x2, y2);
                canvas.cross("iv-cross", x2, y2, 4);
            } else {
                arrow(canvas, x1, y1, x2, y2);
            }
            canvas.close();
            labels.avoid(x1, y1, x2, y2);
            var spots = new ArrayList<Spot>();
            int aside = 4 + Math.min(24, 8 * (x2 - x1) / Math.max(1, Math.abs(y2 - y1)));
            for (int percent : new int[] {50, 35, 65, 20, 80}) {
                int x = x1 + (x2 - x1) * percent / 100, y = y1 + (y2 - y1) * percent / 100 - 8;
                spots.addAll(List.of(new Spot(x - aside, y, Corner.TOP_RIGHT), new Spot(x + aside, y, Corner.TOP_LEFT)));
            }
            captions.add(tone.isEmpty() ? captions.size() : 0, () -> caption(tone, arrow.words(), spots));
        }

        private void caption(String tone, String words, List<Spot> spots) {
            Labels.Placed placed = labels.place("iv-say", canvas.sheet().shapes("iv-say", words), spots);
            if (placed == null) return;
            canvas.open("words", tone, 0, 0, Map.of());
            placed.draw(canvas);
            canvas.close();
        }
    }
}
