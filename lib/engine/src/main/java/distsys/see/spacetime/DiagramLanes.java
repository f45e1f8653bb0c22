package distsys.see.spacetime;

import distsys.model.NodeId;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Tone;
import distsys.see.cast.CastRun;
import distsys.see.cast.Casting;
import distsys.see.lanes.LaneChart;
import distsys.see.lanes.LaneChart.Anchor;
import distsys.see.lanes.LaneChart.Bar;
import distsys.see.lanes.LaneChart.Place;
import distsys.see.lanes.LaneChart.Shape;
import distsys.see.lanes.LaneChart.Sign;
import distsys.see.lanes.LaneChart.Tag;
import distsys.see.lanes.LaneChart.Tick;
import distsys.see.lanes.LaneChart.Weight;
import distsys.see.lanes.Pointers;
import distsys.see.lanes.Troubles;
import distsys.see.spacetime.HandlerRuns.Run;
import distsys.see.text.Lines;
import distsys.see.text.Note;
import distsys.see.text.Scale;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Puts what a space-time diagram shows into a chart of lanes. */
final class DiagramLanes {

    /** With more places than this, only the events that are pointed at have numbers. */
    private static final int CROWDED = 60;
    /** With more lanes than this, bars would make the picture too high. */
    private static final int MOST_WITH_BARS = 5;
    /** The ticks of an uneven axis are rounded to a power of ten that fits in this often. */
    private static final int PRECISION = 500;
    private static final String UNWRITTEN = "not written yet";

    final List<NodeId> nodes;
    final LaneChart chart;

    private final DiagramContent of;
    private final Casting casting;
    private final HandlerRuns runs;
    private final Shading shading;
    private final DiagramArrows arrows;

    DiagramLanes(DiagramContent of) {
        this.of = of;
        casting = of.cast().casting;
        nodes = Lines.of(of.trace(), all -> of.isOrdered() ? all
                : casting.peopleOutermost(all, NodeId::name)).shown();
        chart = new LaneChart(nodes.stream().map(NodeId::name).toList(), casting, false);
        runs = new HandlerRuns(of, nodes);
        shading = new Shading(of.trace(), of.selected());
        var troubles = new Troubles(chart, of.trace(), runs::at, Event::seq);
        arrows = new DiagramArrows(of, nodes, runs, troubles, shading);
        chart.arrows.addAll(arrows.all);
        runs.all.forEach(this::event);
        troubles.addAll();
        if (!casting.followed().isEmpty()) receipts();
        else if (!of.isAboutEvents() && nodes.size() <= MOST_WITH_BARS) fields();
        numbers();
        for (long seq : of.cut()) if (runs.of(seq) != null) chart.cut.add(runs.of(seq).place());
        chart.cut.sort((a, b) -> a.lane() - b.lane());
        pointers();
        if (of.selected() != null && runs.of(of.selected().seq()) != null) {
            chart.signs.add(new Sign(runs.of(of.selected().seq()).place(), Shape.SELECTED));
        }
        axis();
    }

    private void event(Run run) {
        var data = new LinkedHashMap<String, String>();
        data.put("data-seq", Long.toString(run.first().seq()));
        if (run.events().size() > 1) {
            data.put("data-all", run.events().stream().map(e -> Long.toString(e.seq()))
                    .collect(Collectors.joining(" ")));
        }
        String groups = shading.isShaded() ? shading.of(run.first())
                : of.isAboutEvents() ? "shown" : "";
        if (run.events().stream().anyMatch(of::isReason)) groups += " why";
        chart.signs.add(new Sign(run.place(), Shape.EVENT, Tone.INK, null, "", groups.strip(),
                data));
        boolean isLoneTimer = run.first().kind() == Kind.FIRE && !run.has(Kind.SEND)
                && !run.has(Kind.LOG) && of.trace().changes().containsKey(run.first().seq());
        if (!isLoneTimer || of.isAboutEvents()) return;
        chart.signs.add(new Sign(run.place(), Shape.TICK));
        tag(run.place(), "num", Tone.REST, Words.brief(run.first().type()));
    }

    private void tag(Place place, String look, Tone tone, String... words) {
        chart.tags.add(new Tag(place, look, tone, List.of(words), Weight.ORDINARY));
    }

    /** A lane is tinted once its node has got the value, unless several values are followed. */
    private void receipts() {
        boolean isExplained = false;
        long last = of.drawn().events().isEmpty() ? -1 : of.drawn().events().getLast().seq();
        List<String> names = nodes.stream().map(NodeId::name).toList();
        for (CastRun.Receipt receipt : of.cast().receipts(of.trace(), last)) {
            Event delivery = receipt.delivery();
            var place = new Place(runs.at(delivery), names.indexOf(delivery.node().name()));
            if (place.lane() < 0) continue;
            String value = receipt.value();
            Tone tone = casting.identities().get(value);
            Icon icon = casting.thing(value);
            if (runs.of(delivery.seq()) != null) {
                chart.signs.add(new Sign(place, tone, icon, Casting.initial(value)));
            }
            if (casting.followed().size() > 1) continue;
            String words = (icon == null ? "got " : "got the ") + value;
            chart.bars.add(new Bar(place.lane(), place.at(), LaneChart.AFTER, LaneChart.Style.STRIP,
                    tone, null, isExplained ? List.of() : List.of(words)));
            isExplained = true;
        }
    }

    private void fields() {
        for (int lane = 0; lane < nodes.size(); lane++) {
            if (casting.isPerson(nodes.get(lane).name())) continue;
            chart.bars.addAll(FieldBars.of(of, runs, nodes.get(lane), lane));
        }
    }

    private void numbers() {
        Set<Run> pointedAt = new HashSet<>();
        if (of.selected() != null && of.notes().isEmpty()) {
            pointedAt.add(runs.of(of.selected().seq()));
        }
        for (long seq : of.cut()) pointedAt.add(runs.of(seq));
        if (of.detail().numbers()) of.notes().forEach(note -> pointedAt.add(runs.of(note.seq())));
        boolean every = of.detail().numbers() && runs.all.size() <= CROWDED;
        for (Run run : runs.all) {
            boolean isReason = run.events().stream().anyMatch(of::isReason);
            if (!every && !pointedAt.contains(run) && !isReason) continue;
            long first = run.first().seq(), last = run.events().getLast().seq();
            String rest = first == last ? ""
                    : last == first + run.events().size() - 1 ? "–" + last : " …";
            tag(run.place(), "num", Tone.REST, "#" + first + rest, "#" + first);
        }
    }

    private void pointers() {
        var pointers = new Pointers(chart);
        for (Event e : of.drawn().events()) {
            Run run = runs.of(e.seq());
            if (e.kind() == Kind.FAULT && e.node() != null && nodes.contains(e.node())) {
                var place = new Place(runs.at(e), nodes.indexOf(e.node()));
                chart.signs.add(new Sign(place, Tone.FAULT, null, "!"));
                chart.tags.add(new Tag(place, "word", Tone.FAULT, List.of(Words.fault(e.type())),
                        Weight.DECISIVE));
            } else if (e.kind() == Kind.LOG && run != null) {
                pointers.quote(run.place(), Words.said(e.payload()));
            } else if (e.kind() == Kind.FAIL && run != null
                    && of.notes().stream().noneMatch(note -> note.seq() == e.seq())) {
                pointers.point(run.place(), failure(Words.said(e.payload())), true, e.seq());
            }
        }
        for (Note note : of.notes()) {
            Event e = of.trace().event(note.seq());
            Anchor anchor = runs.of(e.seq()) != null ? runs.of(e.seq()).place()
                    : arrows.lost.get(e.seq());
            if (anchor == null && !e.isMessage() && runs.at(e) >= 0 && runs.at(e) <= 1) {
                int lane = e.node() == null ? LaneChart.NONE : nodes.indexOf(e.node());
                anchor = new Place(runs.at(e), lane);
            }
            if (anchor == null) continue;
            boolean isViolation = note.violation() || e.kind() == Kind.FAIL;
            pointers.point(anchor, note.label(), isViolation, e.seq());
        }
        pointers.addAll();
    }

    /** Does not repeat the title, and keeps only the first clause of a long explanation. */
    private String failure(String sentence) {
        if (sentence.contains(UNWRITTEN)) return UNWRITTEN;
        if (sentence.length() > 40 && of.title().contains(sentence)) return "fails";
        return Words.brief(sentence).replaceFirst("(?s)^(.{40,}?)[:;.] .*", "$1");
    }

    /** Round times would suggest a scale, so the ticks of an uneven axis are at events. */
    private void axis() {
        Trace trace = of.trace();
        long from = of.drawn().from(), to = of.drawn().to(), unit = 1;
        if (of.warp().isToScale()) {
            for (long time : Scale.ticks(from, to, trace.isExplored() ? Trace.STEP : 1)) {
                String label = trace.isExplored() ? trace.moment(time) : Scale.label(time, to);
                chart.ticks.add(new Tick(runs.at(time), label));
            }
        } else {
            while (unit * 10 * PRECISION <= to - from) unit *= 10;
            for (Warp.Knot knot : of.warp().knots()) {
                String label = trace.moment((knot.time() + unit / 2) / unit * unit);
                chart.ticks.add(new Tick(runs.at(knot.time()), label));
            }
            chart.notices.add(LaneChart.NOT_TO_SCALE);
        }
        if (shading.isShaded()) chart.notices.add(Shading.NOTICE);
        if (of.isExcerpt()) chart.notices.add("a part of the run");
    }
}
