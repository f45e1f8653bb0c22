package distsys.see.timeline;

import distsys.model.NodeId;
import distsys.see.canvas.Palette;
import distsys.see.canvas.Tone;
import distsys.see.cast.Casting;
import distsys.see.lanes.LaneChart;
import distsys.see.lanes.LanePicture;
import distsys.see.lanes.LaneScene;
import distsys.see.lanes.Troubles;
import distsys.see.text.Down;
import distsys.see.text.Lines;
import distsys.see.text.Scale;
import distsys.see.text.Words;
import distsys.trace.Span;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Each node's states as a lane of bars, to scale. Its steps are the instants at which a state changes. */
public final class StateRows implements LaneScene {

    /** Limits that keep an output small: rows in the picture, and states of one node in its description. */
    private static final int ROWS = 12, TOLD = 8;
    /** As a fraction of the axis. A briefer state is widened to this, or left out if it follows another such state. */
    private static final double NARROWEST = 0.005;

    private final Trace trace;
    private final Map<NodeId, List<Down>> outages = new HashMap<>();
    private final List<String> fields;
    private final List<Span> spans;
    private final List<NodeId> nodes;
    private final Palette palette;
    private final Casting casting;
    private final long from, to;
    private final LaneChart chart;
    /** The states that begin at each step. */
    private final TreeMap<Long, List<Span>> steps = new TreeMap<>();
    private final List<Long> times;

    /** The first field gives the colour. Times are in nanoseconds. */
    public StateRows(Trace trace, List<String> fields, long from, long to, Casting casting) {
        this.trace = trace;
        this.fields = fields;
        this.from = from;
        this.to = to;
        this.casting = casting;
        List<Span> all = Span.of(trace, fields);
        spans = all.stream().filter(span -> span.to().toNanos() >= from && span.from().toNanos() <= to).toList();
        List<NodeId> known = Lines.of(trace).shown().stream()
                .filter(node -> all.stream().anyMatch(span -> span.node().equals(node))).toList();
        nodes = known.stream().limit(ROWS).toList();
        palette = new Palette(fields.getFirst(), all.stream().limit(known.size()).map(this::state).toList(),
                all.stream().map(this::state).distinct().toList(), Map.of());
        chart = new LaneChart(nodes.stream().map(NodeId::name).toList(), casting, true);
        steps.put(to, new ArrayList<>());
        nodes.forEach(this::addBars);
        times = List.copyOf(steps.keySet());
        for (long time : times) chart.steps.add(new LaneChart.Place(at(time), LaneChart.NONE));
        new Troubles(chart, trace, e -> at(e.time()), e -> steps.headMap(e.time()).size()).addAll();
        for (long time : Scale.ticks(from, to, 1)) chart.ticks.add(new LaneChart.Tick(at(time), Scale.label(time, to)));
        if (known.size() > ROWS) chart.notices.add("the first " + ROWS + " of " + known.size() + " nodes");
    }

    private String state(Span span) {
        return span.get(fields.getFirst());
    }

    private String details(Span span) {
        return fields.stream().skip(1).filter(field -> span.get(field) != null).map(field -> field + " " + Words.brief(span.get(field)))
                .collect(Collectors.joining(", "));
    }

    private String words(Span span) {
        return palette.word(state(span)) + (details(span).isEmpty() ? "" : ", " + details(span));
    }

    private List<Span> of(NodeId node) {
        return spans.stream().filter(span -> span.node().equals(node)).toList();
    }

    /** One line for each node: its first states and its last. */
    public List<String> lines() {
        var lines = new ArrayList<String>();
        for (NodeId node : nodes.stream().sorted().toList()) {
            List<String> all = of(node).stream().map(span -> words(span) + " from " + Times.text(span.from())).toList();
            lines.add(node.name() + ": " + (all.size() <= TOLD ? String.join("; ", all)
                    : String.join("; ", all.subList(0, TOLD - 1)) + "; …; " + all.getLast()) + ".");
        }
        return lines;
    }

    private double at(long time) {
        return time < from ? LaneChart.BEFORE : time > to ? LaneChart.AFTER : (double) (time - from) / (to - from);
    }

    private List<Down> downs(NodeId node) {
        return outages.computeIfAbsent(node, _ -> Down.of(trace, node));
    }

    private void addBars(NodeId node) {
        double free = LaneChart.BEFORE;
        List<Span> own = of(node);
        List<Down> downs = downs(node);
        boolean endsUp = !trace.isCutOff() && downs.stream().noneMatch(down -> down.to() >= trace.end());
        for (Down down : downs) if (down.from() >= from && down.from() <= to) steps.putIfAbsent(down.from(), new ArrayList<>());
        for (Span span : own) {
            // A trace ends with its last event, so the state which that event brings about would otherwise have no width.
            boolean remains = endsUp && span == own.getLast() && span.to().toNanos() == trace.end();
            long begin = span.from().toNanos();
            double left = Math.max(free, at(begin)), right = remains ? LaneChart.AFTER : at(span.to().toNanos());
            // A brief state keeps a visible sliver, but slivers must not push the row away from the time axis.
            if (right < left || left > at(begin) + NARROWEST) continue;
            free = Math.max(right, Math.min(1, left + NARROWEST));
            int look = palette.look(state(span));
            Tone tone = casting.followed().isEmpty() ? Palette.tone(look) : casting.toneIn(words(span), Tone.REST);
            List<String> texts = Stream.of(words(span), palette.word(state(span))).distinct().toList();
            chart.bars.add(new LaneChart.Bar(nodes.indexOf(node), left, free, LaneChart.Style.BLOCK, tone, Palette.icon(look), texts));
            steps.computeIfAbsent(Math.max(from, begin), _ -> new ArrayList<>()).add(span);
        }
    }

    @Override public LanePicture picture(int width) {
        return chart.picture(width);
    }

    @Override public int frames() {
        return times.size();
    }

    @Override public int keyFrame() {
        return times.size() - 1;
    }

    @Override public String clock(int frame) {
        return Times.text(times.get(frame));
    }

    @Override public String words(int frame) {
        long time = times.get(frame);
        Stream<String> crashes = nodes.stream().filter(node -> downs(node).stream()
                .anyMatch(down -> down.from() == time && !down.paused())).map(node -> node.name() + " crashes.");
        return Stream.concat(crashes, steps.get(time).stream().map(span -> span.node().name() + ": " + words(span) + "."))
                .limit(4).collect(Collectors.joining(" "));
    }

    @Override public String description() {
        return String.join(" ", lines());
    }
}
