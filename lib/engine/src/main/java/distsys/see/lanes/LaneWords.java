package distsys.see.lanes;

import static distsys.see.lanes.LaneLayout.SHEET;

import distsys.see.canvas.Beside;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Labels.Placed;
import distsys.see.canvas.Route;
import distsys.see.canvas.Route.Point;
import distsys.see.canvas.Tone;
import distsys.see.cast.Bubble;
import distsys.see.cast.BubbleRoom;
import distsys.see.cast.Cast;
import distsys.see.lanes.LaneChart.Arrow;
import distsys.see.lanes.LaneChart.Bar;
import distsys.see.lanes.LaneChart.Fate;
import distsys.see.lanes.LaneChart.Place;
import distsys.see.lanes.LaneChart.Remark;
import distsys.see.lanes.LaneChart.Style;
import distsys.see.lanes.LaneChart.Tag;
import distsys.see.lanes.LaneChart.Tear;
import distsys.see.lanes.LaneChart.Weight;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All the words in a picture of lanes. Room goes by weight: the callout, other bubbles, bars,
 * partitions, one message of each kind, and then the rest. Mirrored by {@code live/captions.js}.
 */
final class LaneWords {

    /** Of each sort of label, no more than this many are decisive. */
    static final int MOST_DECISIVE = 12;
    /** How far words may go beyond the outer lanes, in pixels. What they leave free is cut off. */
    private static final int OUTSIDE = 240;

    record Caption(Placed placed, Tone tone) {}

    final LaneLayout at;
    final TimeAxis axis;
    final List<Bubble> bubbles = new ArrayList<>();
    final List<Caption> captions = new ArrayList<>();
    final BarWords bars;
    final ArrowNames names;

    private final LaneChart chart;
    private final Labels labels;
    private final BubbleRoom bubbleRoom;
    /** The kinds of bar that have their words somewhere. */
    private final Set<List<Object>> explained = new HashSet<>();
    private int missing, displaced;

    LaneWords(LaneLayout at) {
        this.at = at;
        chart = at.chart;
        axis = new TimeAxis(at);
        int count = chart.lanes.size(), last = count == 0 ? 0 : at.edge(count - 1, 1);
        Box area = at.isTall
                ? new Box(Canvas.MARGIN, 2, at.right - Canvas.MARGIN, at.stop + OUTSIDE)
                : new Box(at.start - 10, -OUTSIDE, at.stop - at.start + 12, last + 2 * OUTSIDE);
        labels = new Labels(SHEET, area);
        labels.mostCrossings(0);
        bars = new BarWords(at, labels);
        names = new ArrowNames(at, labels);
        // In a tall picture most words are wider than a column, so they have to cross the lanes.
        List<Box> lanes = IntStream.range(0, at.isTall ? 0 : count)
                .mapToObj(lane -> at.box(at.start, at.stop, at.across(lane), 6)).toList();
        List<Box> tears = chart.tears.stream().map(at::box).toList();
        bubbleRoom = new BubbleRoom(SHEET, labels, area,
                Stream.concat(lanes.stream(), at.isTall ? Stream.of() : tears.stream()).toList());

        reserve();
        var unnamed = new ArrayList<>(chart.bars);
        unnamed.removeIf(bar -> bar.words().isEmpty());
        if (!at.isTall) fillBlocks(unnamed);
        chart.remarks.stream().filter(r -> r.weight() == Weight.DECISIVE).forEach(this::remark);
        if (at.isTall) fillColumns(unnamed);
        else unnamed.removeIf(bar -> bar.style() == Style.DOWN && explains(bar, on(bar)));
        List<Tear> untold = chart.tears.stream()
                .filter(tear -> !tear.words().isEmpty() && !name(tear)).toList();
        lanes.forEach(labels::reserve);
        if (!at.isTall) tears.forEach(labels::reserve);
        for (Bar bar : chart.bars) if (!at.isTall && !bar.isBlock()) labels.reserve(at.box(bar));
        tags(Weight.DECISIVE);
        unnamed.removeIf(bar -> isFirstOfKind(bar) && beside(bar, true));
        untold.stream().limit(MOST_DECISIVE)
                .forEach(tear -> far(at.box(tear), tear.words().getLast(), Tone.FAULT));
        names.placeDecisive();
        for (Bar bar : unnamed) if (!bar.isBlock()) beside(bar, false);
        chart.remarks.stream().filter(r -> r.weight() != Weight.DECISIVE).forEach(this::remark);
        names.placeOthers();
        tags(Weight.ORDINARY);
    }

    /** How many decisive labels have no room. */
    int missing() {
        return missing + names.missing;
    }

    /** How many blocks are too short for their words. */
    int displaced() {
        return displaced;
    }

    /** How hard the words are to read, in pixels of stems and leaders. */
    int cost() {
        int leaders = Stream.concat(captions.stream().map(Caption::placed),
                        names.all.stream().map(ArrowNames.Name::placed))
                .mapToInt(placed -> placed.leader() == null ? 0 : length(placed.leader())).sum();
        return 1_000 * missing() + bubbleRoom.cost() + leaders + Math.min(60, 15 * names.hidden);
    }

    private static int length(Route line) {
        return Math.abs(line.x2() - line.x1()) + Math.abs(line.y2() - line.y1());
    }

    Stream<Box> boxes() {
        return Stream.of(bubbles.stream().map(Bubble::box),
                captions.stream().map(caption -> caption.placed().box()),
                bars.placed.stream().map(Inscription.Placed::box),
                names.all.stream().map(name -> name.placed().box())).flatMap(boxes -> boxes);
    }

    private void reserve() {
        for (LaneChart.Sign sign : chart.signs) {
            int reach = LaneLayout.reach(sign);
            if (reach > 0) labels.reserve(Box.around(at.point(sign), reach));
        }
        for (Arrow arrow : chart.arrows) {
            Route route = at.route(arrow);
            labels.arrow(names.segment(arrow));
            if (at.hasOrigin(arrow)) labels.reserve(Box.around(route.at(0), 4));
            if (arrow.fate() == Fate.LOST || arrow.fate() == Fate.NEARS) {
                labels.reserve(Box.around(route.at(1), 6));
            }
            if (arrow.fate() != Fate.ARRIVES && arrow.fate() != Fate.ENTERS) continue;
            int[] head = Cast.arrowhead(route, at.gap(arrow));
            labels.reserve(Box.around(new Point((2 * head[0] + head[2] + head[4]) / 4,
                    (2 * head[1] + head[3] + head[5]) / 4), 4));
        }
        for (LaneChart.Tick tick : at.isTall ? axis.ticks : List.<LaneChart.Tick>of()) {
            labels.reserve(Canvas.MARGIN, axis.y(tick) - 7, SHEET.width("axis", tick.label()), 14);
        }
    }

    private void fillBlocks(List<Bar> unnamed) {
        unnamed.removeIf(bar -> bar.isBlock() && explains(bar, bars.inside(bar)));
        displaced = (int) unnamed.stream().filter(Bar::isBlock).count();
        for (Bar bar : chart.bars) {
            int frame = bar.isWrong() ? 4 : 0;
            if (bar.isBlock()) labels.reserve(at.box(bar).grown(frame, frame));
        }
    }

    /** Beside thick blocks, a chip would cover the neighbours, so each kind gets only one. */
    private void fillColumns(List<Bar> unnamed) {
        boolean areThick = at.hasWordsInside();
        unnamed.removeIf(bar -> areThick && bar.isBlock() && explains(bar, bars.inside(bar)));
        unnamed.removeIf(bar -> (isFirstOfKind(bar) || !areThick || !bar.isBlock())
                && explains(bar, bars.chip(bar, isFirstOfKind(bar))));
    }

    private boolean on(Bar bar) {
        return bars.on(at.box(bar), bar.words(), bar.tone());
    }

    private static List<Object> kind(Bar bar) {
        return List.of(bar.tone(), bar.words().getLast());
    }

    /** There is no legend, so each kind of bar needs its words once. */
    private boolean isFirstOfKind(Bar bar) {
        return !explained.contains(kind(bar)) && (!chart.isTerse() || explained.size() < 20);
    }

    private boolean explains(Bar bar, boolean hasWords) {
        if (hasWords) explained.add(kind(bar));
        return hasWords;
    }

    /** Returns true, also for a decisive bar that has no room. */
    private boolean beside(Bar bar, boolean isDecisive) {
        Box box = at.box(bar);
        if (!bars.beside(box, bar.words(), bar.icon(), bar.tone()) && isDecisive) {
            far(box, bar.words().getLast(), bar.tone());
        }
        return explains(bar, true);
    }

    private boolean name(Tear tear) {
        return tear.words().stream().map(List::of).anyMatch(words ->
                bars.on(at.box(tear), words, Tone.FAULT)
                        || bars.beside(at.box(tear), words, null, Tone.FAULT));
    }

    /** With a leader to the middle of the box. */
    private void far(Box box, String words, Tone tone) {
        var middle = new Point(box.x() + box.width() / 2, box.y() + box.height() / 2);
        Placed placed = labels.callout("word", SHEET.shapes("word", words), List.of(middle), 4);
        if (placed == null) missing++;
        else captions.add(new Caption(placed, tone));
    }

    private void remark(Remark remark) {
        boolean isLow = remark.anchor() instanceof Place place
                && 2 * place.lane() >= chart.lanes.size();
        boolean isDecisive = remark.weight() == Weight.DECISIVE;
        Bubble bubble = bubbleRoom.place(remark.voice(), remark.words(),
                at.extent(remark.anchor()), at.isTall || isLow ? 1 : -1, isDecisive);
        if (bubble != null) bubbles.add(bubble);
        else if (isDecisive) missing++;
    }

    private void tags(Weight weight) {
        for (Tag tag : chart.tags) {
            if (tag.weight() != weight) continue;
            Point p = at.point(tag.place());
            Box extent = at.extent(tag.place());
            var spots = new ArrayList<>(Beside.mark(p, extent.height() / 2 - 1).reversed());
            spots.addFirst(spots.remove(2));
            spots.addAll(Beside.sign(p, extent.height() / 2 + 2));
            Placed placed = labels.tryPlace(tag.look(), tag.words(), spots);
            if (placed == null && weight == Weight.DECISIVE) {
                placed = labels.callout(tag.look(), tag.words(), List.of(p), at.reach(p) + 2);
                if (placed == null) missing++;
            }
            if (placed != null) captions.add(new Caption(placed, tag.tone()));
        }
    }
}
