package distsys.see.lanes;

import distsys.model.NodeId;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Tone;
import distsys.see.lanes.LaneChart.Bar;
import distsys.see.lanes.LaneChart.Moment;
import distsys.see.lanes.LaneChart.Place;
import distsys.see.lanes.LaneChart.Sign;
import distsys.see.lanes.LaneChart.Style;
import distsys.see.lanes.LaneChart.Tag;
import distsys.see.lanes.LaneChart.Tear;
import distsys.see.lanes.LaneChart.Weight;
import distsys.see.text.Cut;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.FaultInterval;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Adds a run's crashes, pauses and partitions to a chart, so that all kinds of lanes agree. */
public final class Troubles {

    private static final List<String> RESTARTS = List.of("restarts");

    private static final int MOST = 100;

    private int outages, partitions;
    private final LaneChart chart;
    private final Trace trace;
    private final ToDoubleFunction<Event> instant;
    private final ToLongFunction<Event> step;
    /** By lane; null for one that is no node's. */
    private final List<NodeId> nodes = new ArrayList<>();
    private final List<Cut> cuts;

    /**
     * @param instant where an event is in the chart, or {@code BEFORE} or {@code AFTER} it
     * @param step    the player's step for an event
     */
    public Troubles(LaneChart chart, Trace trace, ToDoubleFunction<Event> instant,
                    ToLongFunction<Event> step) {
        this.chart = chart;
        this.trace = trace;
        this.instant = instant;
        this.step = step;
        var byName = new LinkedHashMap<String, NodeId>();
        for (NodeId node : trace.nodes()) byName.put(node.name(), node);
        for (LaneChart.Lane lane : chart.lanes) nodes.add(byName.get(lane.name()));
        cuts = Cut.of(trace);
    }

    /** Only the first hundred outages and partitions in view; a notice says if there are more. */
    public void addAll() {
        addOutages();
        cuts.forEach(this::addPartition);
        if (Math.max(outages, partitions) > MOST) {
            chart.notices.add("there are too many faults to draw them all");
        }
    }

    private void addOutages() {
        var drawn = new ArrayList<FaultInterval>();
        for (FaultInterval fault : trace.faults()) {
            if (!fault.isOutage() || !nodes.contains(fault.begin().node())) continue;
            if (!isShown(at(fault.begin())) || ++outages <= MOST) drawn.add(fault);
        }
        drawn.sort(Comparator.comparingLong(
                fault -> fault.end() == null ? Long.MAX_VALUE : fault.end().seq()));
        for (FaultInterval fault : drawn) {
            addOutage(fault.begin(), fault.end() == null ? LaneChart.AFTER : at(fault.end()));
        }
        drawn.stream().flatMap(fault -> Stream.of(fault.begin(), fault.end()))
                .filter(e -> e != null && isShown(at(e))).distinct()
                .sorted(Comparator.comparingLong(Event::seq)).forEach(this::addSign);
    }

    private double at(Event e) {
        return instant.applyAsDouble(e);
    }

    private static boolean isShown(double at) {
        return at >= 0 && at <= 1;
    }

    private void addOutage(Event begin, double end) {
        if (at(begin) > 1 || end < 0) return;
        List<String> words = Stream.of(Words.outage(begin),
                begin.kind() == Kind.CRASH ? "crashed" : "paused").distinct().toList();
        chart.bars.add(new Bar(nodes.indexOf(begin.node()), at(begin), end, Style.DOWN, Tone.FAULT,
                null, words));
    }

    private void addSign(Event e) {
        var place = new Place(at(e), nodes.indexOf(e.node()));
        if (e.kind() == Kind.RESTART) {
            chart.signs.add(new Sign(place, Tone.REST, Icon.RESTART, ""));
            // There is no legend, so the icon needs its word once.
            boolean isFirst = chart.tags.stream().noneMatch(tag -> tag.words().equals(RESTARTS));
            chart.tags.add(new Tag(place, "word", Tone.REST, RESTARTS,
                    isFirst ? Weight.DECISIVE : Weight.ORDINARY));
        } else if (e.kind() != Kind.RESUME) {
            chart.signs.add(new Sign(place, Tone.FAULT, iconOf(e), ""));
            addMoment(e, nameOf(e));
        }
    }

    /** Null for an event that is no named moment of a player's track. */
    public static Icon iconOf(Event e) {
        return switch (e.kind()) {
            case CRASH -> Icon.CRASH;
            case PAUSE -> Icon.PAUSE;
            case CUT -> Icon.PARTITION;
            case HEAL -> Icon.HEAL;
            default -> null;
        };
    }

    /** For an event that has an icon. */
    public static String nameOf(Event e) {
        return switch (e.kind()) {
            case CRASH -> e.node().name() + " crashes";
            case PAUSE -> e.node().name() + " pauses";
            default -> e.kind() == Kind.CUT ? "partition" : "heals";
        };
    }

    private void addMoment(Event e, String words) {
        chart.moments.add(new Moment(at(e), words, Tone.FAULT, iconOf(e), step.applyAsLong(e)));
    }

    private void addPartition(Cut cut) {
        double from = at(cut.cut()), to = cut.heal() == null ? LaneChart.AFTER : at(cut.heal());
        if (from > 1 || to <= 0 || ++partitions > MOST) return;
        List<Integer> walls = walls(cut);
        String sides = Words.partition(cut.sides());
        // One tear says it all, if it cuts every lane from those on its other side, both ways.
        boolean isPlain = walls.size() == 1 && !cut.sides().isOneWay()
                && nodes.stream().filter(Objects::nonNull).allMatch(node -> cut.side(node) >= 0);
        List<String> words = isPlain ? List.of("partition") : List.of(sides, "partition");
        for (int wall : walls) {
            boolean isRepeat = chart.tears.stream().anyMatch(tear -> tear.wall() == wall
                    && tear.from() == from && tear.to() == to);
            if (isRepeat) continue;
            chart.tears.add(new Tear(wall, from, to, wall == walls.getFirst() ? words : List.of()));
        }
        if (isShown(from)) addMoment(cut.cut(), walls.isEmpty() ? sides : nameOf(cut.cut()));
        if (isShown(to)) addMoment(cut.heal(), nameOf(cut.heal()));
    }

    /** The lanes after which the next one that the partition names is on another side. */
    private List<Integer> walls(Cut cut) {
        var walls = new ArrayList<Integer>();
        for (int lane = 0, last = -1; lane < nodes.size(); lane++) {
            if (nodes.get(lane) == null || cut.side(nodes.get(lane)) < 0) continue;
            if (last >= 0 && cut.side(nodes.get(lane)) != cut.side(nodes.get(last))) {
                walls.add(last);
            }
            last = lane;
        }
        return walls;
    }

    /** The first tear that stops this lost message, or {@code NONE}. */
    public int wall(Event drop) {
        int from = nodes.indexOf(drop.from()), to = nodes.indexOf(drop.to());
        var walls = cuts.stream()
                .filter(cut -> cut.during(drop.time()))
                .filter(cut -> cut.side(drop.from()) != cut.side(drop.to()))
                .flatMap(cut -> walls(cut).stream())
                .filter(wall -> wall >= Math.min(from, to) && wall < Math.max(from, to))
                .mapToInt(wall -> wall);
        return (from < to ? walls.min() : walls.max()).orElse(LaneChart.NONE);
    }
}
