package distsys.see.lanes;

import distsys.see.canvas.Beside;
import distsys.see.canvas.Labels;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Labels.Corner;
import distsys.see.canvas.Labels.Placed;
import distsys.see.canvas.Labels.Spot;
import distsys.see.canvas.Route;
import distsys.see.canvas.Route.Point;
import distsys.see.lanes.LaneChart.Arrow;
import distsys.see.lanes.LaneChart.Fate;
import distsys.see.lanes.LaneChart.Weight;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds room for the names of messages. Each is next to its own arrow, and no line crosses it. */
final class ArrowNames {

    /** With no more arrows than this, any name may get a short leader. */
    private static final int SPARSE = 24;
    /** In a terse chart, messages of one kind that are this close share a name. In pixels. */
    private static final int NEARBY = 150;

    record Name(Arrow arrow, Placed placed) {}

    final List<Name> all = new ArrayList<>();
    /** How many names found no room, and how many of those were decisive. */
    int hidden, missing;

    private final LaneLayout at;
    private final Labels labels;
    private final List<Arrow> arrows;
    private final Map<Arrow, Boolean> named = new IdentityHashMap<>();

    ArrowNames(LaneLayout at, Labels labels) {
        this.at = at;
        this.labels = labels;
        arrows = at.chart.arrows.stream().filter(a -> a.weight() != Weight.NONE).toList();
    }

    Labels.Segment segment(Arrow arrow) {
        return new Labels.Segment(at.route(arrow), arrow.names().getFirst());
    }

    /** Those that the chart insists on, those that are lost, and then one of each kind. */
    void placeDecisive() {
        arrows.stream().filter(a -> a.weight() == Weight.DECISIVE).limit(LaneWords.MOST_DECISIVE)
                .forEach(arrow -> oneOf(List.of(arrow)));
        List<Arrow> lost = arrows.stream().filter(a -> a.fate() == Fate.LOST).toList();
        oneOfEachKind(lost);
        if (!at.chart.isTerse()) broadcasts(lost).forEach(this::besideOne);
        // Another arrow's name next to a cross would be read as that of the lost message.
        for (Arrow arrow : lost) labels.reserve(Box.around(at.route(arrow).at(1), 14));
        oneOfEachKind(arrows.stream().filter(a -> a.fate() != Fate.LOST).toList());
    }

    void placeOthers() {
        if (at.chart.isTerse()) {
            for (Arrow arrow : arrows) if (!isNamedNearby(arrow)) beside(arrow);
            return;
        }
        for (List<Arrow> alike : broadcasts(arrows).stream().filter(b -> !besideOne(b)).toList()) {
            Arrow arrow = alike.getFirst();
            Placed far = arrows.size() > SPARSE ? null
                    : labels.shortCallout("lb", arrow.kind(), targets(arrow));
            if (!add(arrow, far)) hidden++;
        }
        if (!at.isTall) for (Arrow arrow : arrows) if (arrow.fate() != Fate.LOST) beside(arrow);
    }

    private void oneOfEachKind(List<Arrow> some) {
        grouped(some, Arrow::kind).stream().limit(LaneWords.MOST_DECISIVE).forEach(this::oneOf);
    }

    private void oneOf(List<Arrow> alike) {
        if (besideOne(alike)) return;
        for (Arrow arrow : alike.subList(0, Math.min(4, alike.size()))) {
            if (add(arrow, labels.callout("lb", arrow.names(), targets(arrow), 0))) return;
        }
        missing++;
    }

    /** Where a leader may meet the arrow. */
    private List<Point> targets(Arrow arrow) {
        return (isOpen(arrow) ? Stream.of(1.0, 0.5) : Stream.of(0.5, 0.3, 0.7))
                .map(at.route(arrow)::at).toList();
    }

    private static boolean isOpen(Arrow arrow) {
        return arrow.fate() == Fate.LOST || arrow.fate() == Fate.LEAVES;
    }

    private boolean isNamedNearby(Arrow arrow) {
        int middle = at.along(arrow.from().at());
        return all.stream().map(Name::arrow).anyMatch(other -> other.kind().equals(arrow.kind())
                && Math.abs(at.along(other.from().at()) - middle) < NEARBY);
    }

    /** Arrows that leave one place with one name. */
    private static Collection<List<Arrow>> broadcasts(List<Arrow> some) {
        return grouped(some, arrow -> List.of(arrow.from(), arrow.names()));
    }

    private static Collection<List<Arrow>> grouped(List<Arrow> some, Function<Arrow, Object> key) {
        return some.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private boolean besideOne(List<Arrow> alike) {
        return alike.stream().anyMatch(named::containsKey) || alike.stream().anyMatch(this::beside);
    }

    /** Whether the arrow has its name now. */
    private boolean beside(Arrow arrow) {
        if (named.containsKey(arrow)) return true;
        Route route = at.route(arrow);
        var spots = new ArrayList<Spot>();
        if (at.isTall) {
            // A flat arrow between neighbours is shorter than its name, which stands above it.
            int middle = (route.x1() + route.x2()) / 2, top = Math.min(route.y1(), route.y2());
            if (Math.abs(route.x2() - route.x1()) < 110) {
                spots.add(new Spot(middle, top - 5, Corner.BOTTOM_MIDDLE));
            }
            spots.addAll(Beside.line(route, isOpen(arrow)));
            spots.add(new Spot(Math.max(route.x1(), route.x2()) + 12, top, Corner.TOP_LEFT));
            spots.add(new Spot(Math.min(route.x1(), route.x2()) - 12, top, Corner.TOP_RIGHT));
            spots.add(new Spot(middle, Math.max(route.y1(), route.y2()) + 7, Corner.TOP_MIDDLE));
        } else {
            spots.addAll(Beside.line(route, isOpen(arrow)));
        }
        return add(arrow, labels.tryPlace("lb", shapes(arrow), spots, segment(arrow)));
    }

    /** A name is broken into two lines before it loses its arguments. */
    private static List<String> shapes(Arrow arrow) {
        var shapes = new ArrayList<String>();
        for (String name : arrow.names()) {
            shapes.add(name);
            int space = name.lastIndexOf(' ', name.length() * 2 / 3);
            if (space > 2 && name.length() > 9 && name.lastIndexOf('(', space) < 0) {
                shapes.add(name.substring(0, space) + "\n" + name.substring(space + 1));
            }
        }
        return shapes;
    }

    private boolean add(Arrow arrow, Placed placed) {
        if (placed == null) return false;
        named.put(arrow, true);
        return all.add(new Name(arrow, placed));
    }
}
