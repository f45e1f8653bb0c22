package distsys.see.timeline;

import distsys.model.NodeId;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Tone;
import distsys.see.cast.CastRun;
import distsys.see.cast.Casting;
import distsys.see.html.Sizes;
import distsys.see.lanes.LaneChart;
import distsys.see.lanes.LanePicture;
import distsys.see.lanes.LaneScene;
import distsys.see.lanes.Pointers;
import distsys.see.lanes.Troubles;
import distsys.see.text.Lines;
import distsys.see.text.Scale;
import distsys.see.text.Words;
import distsys.see.timeline.Intervals.Arrow;
import distsys.see.timeline.Intervals.Bar;
import distsys.see.timeline.Intervals.Mark;
import distsys.see.timeline.Intervals.Sort;
import distsys.trace.Event;
import distsys.trace.Kind;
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

/**
 * Intervals as labelled bars, in a lane for each node or transaction. Its steps are the instants at
 * which something begins or ends.
 */
public final class IntervalScene implements LaneScene {

    private static final int MOST_LANES = 32, MOST_SHAPES = 120;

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
    /** The time's share of the width. The rest is for the words of late bars that stay open. */
    private final double timed;
    private final CastRun cast;
    private final LaneChart chart;
    private long key;

    public IntervalScene(Trace trace, LanePlan plan) {
        this.plan = plan;
        run = new Intervals(trace, plan);
        var part = plan.all(LanePlan.Between.class).stream().findFirst()
                .orElse(new LanePlan.Between(0, Math.max(1, trace.end())));
        from = run.instant(part.from());
        to = Math.max(from + 1, run.instant(part.to()));
        List<Bar> inTime = run.bars.stream()
                .filter(bar -> bar.to() > from && bar.from() <= to).toList();
        var used = new LinkedHashSet<>(inTime.stream().map(bar -> bar.fact().lane()).toList());
        run.arrows.forEach(arrow -> used.addAll(List.of(arrow.sender(), arrow.receiver())));
        List<String> chosen = plan.all(LanePlan.Rows.class).stream()
                .map(LanePlan.Rows::names).findFirst().orElse(null);
        List<String> found = Stream.concat(
                Lines.of(trace).shown().stream().map(NodeId::name).filter(used::contains),
                used.stream()).distinct().toList();
        cast = new CastRun(trace,
                Casting.of(trace, chosen == null ? found : chosen, plan.hints()));
        boolean keepsOrder = run.arrows.isEmpty() || !run.network.isEmpty();
        lanes = chosen != null ? chosen
                : keepsOrder ? found : cast.casting.peopleOutermost(found, name -> name);
        bars = inTime.stream().filter(bar -> lanes.contains(bar.fact().lane())).toList();
        arrows = run.arrows.stream().filter(a -> a.from() >= from && a.to() <= to)
                .filter(a -> lanes.containsAll(List.of(a.sender(), a.receiver()))).toList();
        run.marks.stream().filter(mark -> mark.at() >= from && mark.at() <= to).forEach(marks::add);
        key = marks.reversed().stream().max(Comparator.comparing(Mark::isWrong))
                .map(Mark::at).orElse(to);
        if (refusal().isEmpty()) {
            findDeadlock();
            stack();
        }
        bars.forEach(bar ->
                knots.addAll(List.of(Math.max(from, bar.from()), Math.min(to, bar.to()))));
        arrows.forEach(arrow -> knots.addAll(List.of(arrow.from(), arrow.to())));
        marks.forEach(mark -> knots.add(mark.at()));
        run.network.values().stream().filter(at -> at >= from && at <= to).forEach(knots::add);
        knots.addAll(List.of(from, key, to));
        double last = bars.stream().filter(bar -> bar.to() > to)
                .mapToDouble(bar -> fraction(bar.from())).max().orElse(0);
        timed = Math.min(1, 0.78 / last);
        frames = refusal().isEmpty() ? List.copyOf(knots) : List.of(key);
        chart = new LaneChart(lanes, cast.casting, false);
        // A row that the author has added, such as "page 1", is no server.
        List<String> nodes = trace.nodes().stream().map(NodeId::name).toList();
        chart.lanes.replaceAll(lane -> lane.body() != Icon.SERVER || nodes.contains(lane.name())
                ? lane : new LaneChart.Lane(lane.name(), null, lane.tone()));
        if (refusal().isEmpty()) fill(trace);
    }

    public Casting casting() {
        return cast.casting;
    }

    private void fill(Trace trace) {
        var troubles = new Troubles(chart, trace,
                e -> at(run.network.getOrDefault(e, run.instant(e))), e -> step(run.instant(e)));
        troubles.addAll();
        var styles = new IntervalStyles(plan, cast.casting, bars);
        for (Bar bar : bars) {
            LaneChart.Place begin = place(bar.from(), bar.fact().lane());
            if (bar.fact().sort() == Sort.LOST) {
                chart.tags.add(new LaneChart.Tag(begin, "word", Tone.FAULT,
                        List.of(bar.fact().words()), LaneChart.Weight.DECISIVE));
            } else if (bar.fact().sort() != Sort.DOWN) {
                boolean isWrong = tracks.get(bar) == 0
                        && marks.stream().anyMatch(mark -> mark.isWrong() && mark.at() == bar.from()
                                && mark.lane().equals(bar.fact().lane()));
                chart.bars.add(
                        styles.bar(bar, begin, tracks.get(bar), at(bar.to()), label(bar), isWrong));
            }
        }
        for (Arrow arrow : arrows) {
            chart.arrows.add(new LaneChart.Arrow(place(arrow.from(), arrow.sender()),
                    place(arrow.to(), arrow.receiver()),
                    arrow.isLost() ? LaneChart.Fate.LOST : LaneChart.Fate.ARRIVES,
                    arrow.isLost() ? troubles.wall(arrow.end()) : LaneChart.NONE,
                    styles.tone(arrow, cast.tone(arrow.end())), cast.isReply(arrow.end()),
                    List.of(arrow.words()), LaneChart.Weight.ORDINARY, "", Map.of()));
        }
        var pointers = new Pointers(chart);
        for (Mark mark : marks) {
            pointers.point(place(mark.at(), mark.lane()), mark.words(), mark.isWrong(),
                    step(mark.at()));
            chart.guides.add(at(mark.at()));
        }
        pointers.addAll();
        frames.forEach(frame -> chart.steps.add(new LaneChart.Place(at(frame), LaneChart.NONE)));
        if (run.isByStep) {
            chart.notices.add(LaneChart.NOT_TO_SCALE);
        } else {
            Scale.ticks(from, to, 1).forEach(time ->
                    chart.ticks.add(new LaneChart.Tick(at(time), Scale.label(time, to))));
        }
        if (run.repeats > 0) chart.notices.add(Plural.of(run.repeats, "repeat") + " left out");
    }

    private LaneChart.Place place(long instant, String lane) {
        return new LaneChart.Place(at(instant), lanes.indexOf(lane));
    }

    private double at(long instant) {
        return instant < from ? LaneChart.BEFORE
                : instant > to ? LaneChart.AFTER : fraction(instant) * timed;
    }

    private long step(long instant) {
        return knots.headSet(instant).size();
    }

    /** Why nothing is drawn, in one sentence; empty if there is a picture. */
    public String refusal() {
        int shapes = bars.size() + arrows.size() + marks.size();
        if (bars.isEmpty() && arrows.isEmpty()) return "This run has no intervals to show.";
        if (lanes.size() > MOST_LANES) {
            return "A timeline has room for " + MOST_LANES + " lanes, and this one needs "
                    + lanes.size() + "; choose some with rows(…).";
        }
        return shapes <= MOST_SHAPES ? "" : "A timeline has room for " + MOST_SHAPES
                + " bars, arrows and marks, and this one needs " + Plural.number(shapes)
                + "; choose a part with between(from, to).";
    }

    private boolean hasGraph() {
        return plan.parts().contains(LanePlan.Flag.WAIT_GRAPH);
    }

    private void findDeadlock() {
        if (!hasGraph()) return;
        Long at = bars.stream().map(Bar::from).filter(this::hasCycle).findFirst().orElse(null);
        if (at == null) return;
        if (at >= from) marks.add(new Mark(at, "", run.moment(at) + ": the cycle closes", true));
        key = hasCycle(to) ? to : Math.max(from, at);
    }

    private boolean hasCycle(long instant) {
        return !new WaitGraph(bars, instant).cycle().isEmpty();
    }

    /** Gives each bar the first track of its lane in which it overlaps no other. */
    private void stack() {
        List<Bar> stacked = bars.stream()
                .filter(bar -> bar.fact().sort() != Sort.DOWN && bar.fact().sort() != Sort.LOST)
                .sorted(Comparator.comparing(bar -> bar.fact().sort())).toList();
        for (Bar bar : stacked) {
            List<Integer> taken = tracks.keySet().stream()
                    .filter(other -> other.fact().lane().equals(bar.fact().lane())
                            && other.from() < Math.max(bar.to(), bar.from() + 1)
                            && bar.from() < other.to())
                    .map(tracks::get).toList();
            int track = bar.fact().sort() == Sort.DISK ? 1 : 0;
            while (taken.contains(track)) track++;
            tracks.put(bar, track);
        }
    }

    private double fraction(long instant) {
        long at = Math.clamp(instant, from, to);
        return run.isByStep ? knots.headSet(at).size() / (knots.size() - 1.0)
                : (double) (at - from) / (to - from);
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

    /** What begins at this step. */
    @Override public String words(int frame) {
        if (!refusal().isEmpty()) return refusal();
        long now = frames.get(frame);
        var sentences = new ArrayList<String>();
        arrows.stream().filter(arrow -> arrow.to() == now)
                .forEach(arrow -> sentences.add(sentence(arrow)));
        bars.stream().filter(bar -> bar.from() == now)
                .forEach(bar -> sentences.add(bar.fact().lane() + ": " + label(bar) + "."));
        run.network.forEach((e, at) -> {
            if (at == now) sentences.add(sentence(e));
        });
        if (sentences.isEmpty()) {
            arrows.stream().filter(arrow -> arrow.from() == now)
                    .forEach(arrow -> sentences.add(arrow.sender() + " sends “" + arrow.words()
                            + "” to " + arrow.receiver() + "."));
        }
        if (sentences.isEmpty()) {
            marks.stream().filter(mark -> mark.at() == now)
                    .map(Mark::words).forEach(sentences::add);
        }
        return String.join(" ", sentences.subList(0, Math.min(3, sentences.size())));
    }

    private static String sentence(Arrow arrow) {
        String words = "“" + arrow.words() + "” from " + arrow.sender();
        return arrow.isLost() ? words + " to " + arrow.receiver() + " is lost."
                : arrow.receiver() + " receives " + words + ".";
    }

    private static String sentence(Event network) {
        return network.kind() == Kind.HEAL ? "The partition heals."
                : "P" + Words.partition(network.sides()).substring(1) + ".";
    }

    /** The whole run. */
    @Override public String description() {
        var sentences = new ArrayList<String>();
        for (String lane : lanes) {
            String facts = bars.stream().filter(bar -> bar.fact().lane().equals(lane))
                    .map(bar -> label(bar) + " from " + run.moment(bar.from()))
                    .collect(Collectors.joining("; "));
            if (!facts.isEmpty()) sentences.add(lane + ": " + facts + ".");
        }
        arrows.forEach(a -> sentences.add(a.sender() + " to " + a.receiver() + ": " + a.words()
                + (a.isLost() ? " (lost)." : ".")));
        run.network.forEach((e, at) -> {
            String sentence = sentence(e);
            if (at >= from && at <= to && !sentences.contains(sentence)) sentences.add(sentence);
        });
        marks.forEach(mark -> sentences.add(mark.words().replaceFirst("\\.?$", ".")));
        return String.join(" ", sentences);
    }

    private String label(Bar bar) {
        if (bar.fact().sort() != Sort.WAIT) return bar.fact().words();
        List<String> holders = bars.stream()
                .filter(other -> other.from() < bar.to() && bar.from() < other.to()).map(Bar::fact)
                .filter(fact -> fact.sort() == Sort.HOLD && fact.key().equals(bar.fact().key()))
                .map(Intervals.Fact::lane)
                .filter(lane -> !lane.equals(bar.fact().lane())).distinct().toList();
        return bar.fact().words()
                + (holders.size() == 1 ? " (" + holders.getFirst() + " has it)" : "");
    }

    @Override public LanePicture picture(int width) {
        return chart.picture(width);
    }

    @Override public int draw(Canvas canvas, int width, int top, int frame) {
        if (!hasGraph()) return top;
        List<String> names = lanes.stream().filter(lane -> bars.stream().map(Bar::fact)
                .filter(fact -> fact.lane().equals(lane))
                .anyMatch(fact -> fact.sort() == Sort.HOLD || fact.sort() == Sort.WAIT)).toList();
        int left = (Canvas.MARGIN + Sizes.right(width) - WaitGraph.WIDTH) / 2;
        return new WaitGraph(bars, frames.get(frame))
                .draw(canvas, names, cast.casting, left, top);
    }
}
