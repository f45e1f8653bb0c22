package distsys.see.view;

import static distsys.see.view.Piece.SHEET;

import distsys.model.NodeId;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Route;
import distsys.see.canvas.Route.Point;
import distsys.see.canvas.Tone;
import distsys.see.cast.Bubble;
import distsys.see.cast.BubbleRoom;
import distsys.see.text.Words;
import distsys.trace.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The upper part of an {@link Architecture} at one width: nodes, arrows, partitions, callouts. */
final class ArchitectureFigure {

    /** How far bubbles may go above and below the nodes, in pixels. */
    private static final int OUTSIDE = 260;

    private record Name(String words, Box box) {}

    private record Fault(int number, Tone tone, Point place) {}

    final Boxes boxes;
    final List<Route> tears = new ArrayList<>();
    private final Playback run;
    private final Request request;
    private final Map<NodeId, Face> faces;
    private final List<Stage.Region> regions = new ArrayList<>();
    private final List<Name> names = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private final List<Bubble> bubbles = new ArrayList<>();
    private final Labels labels;
    private final Arrows arrows;
    private final Box whole;

    ArchitectureFigure(Playback run, Request request, Map<NodeId, Face> faces, int width) {
        this.run = run;
        this.request = request;
        this.faces = faces;
        boxes = new Boxes(run, request, faces, width);
        findRegions();
        Box nodes = Seating.around(Stream.of(
                boxes.seats.values().stream().map(seat -> seat.whole().grown(0, 4)),
                faces.keySet().stream().filter(this::isCrowned).map(this::crown),
                regions.stream().map(Stage.Region::box),
                boxes.panels.stream().map(Boxes.Panel::box),
                boxes.ways.values().stream().map(way -> Box.around(way.at(0.5), 14)))
                .flatMap(all -> all).toList());
        var area = new Box(boxes.left, nodes.y() - OUTSIDE,
                boxes.width, nodes.height() + 2 * OUTSIDE);
        labels = new Labels(SHEET, area);
        for (Boxes.Seat seat : boxes.seats.values()) {
            labels.reserve(seat.disc());
            labels.reserve(seat.words());
        }
        for (Boxes.Panel panel : boxes.panels) {
            labels.reserve(panel.box().x(), panel.box().y(), panel.box().width(), 28);
        }
        placeFaults();
        arrows = new Arrows(run, request, boxes, labels);
        findTears(nodes);
        placeCallouts(new BubbleRoom(SHEET, labels, area, List.of()));
        whole = Seating.around(Stream.of(Stream.of(nodes), bubbles.stream().map(Bubble::box),
                arrows.boxes().values().stream(), names.stream().map(Name::box))
                .flatMap(all -> all).toList());
    }

    private boolean isCrowned(NodeId node) {
        return Card.disc(run, node, faces.get(node), 0).isCrowned();
    }

    private Box crown(NodeId node) {
        Boxes.Seat seat = boxes.seats.get(node);
        return Box.around(new Point(seat.x(), seat.y() - seat.radius()), seat.radius() * 2 / 5);
    }

    /** One patch if nothing else is in the way, and else one for each run of neighbours. */
    private void findRegions() {
        run.members.regions().forEach((name, all) -> {
            List<NodeId> members = all.stream().filter(faces::containsKey).toList();
            if (members.isEmpty()) return;
            Box ground = ground(members);
            boolean isOne = faces.keySet().stream().noneMatch(node ->
                    !members.contains(node) && boxes.seats.get(node).whole().overlaps(ground));
            (isOne ? Stream.of(members)
                    : boxes.tiers.stream().flatMap(tier -> Seating.patches(tier, members).stream()))
                    .forEach(patch -> regions.add(new Stage.Region(name, ground(patch))));
        });
    }

    private Box ground(List<NodeId> nodes) {
        Box box = Seating.around(nodes.stream().map(node -> boxes.seats.get(node).whole()).toList())
                .grown(boxes.isWide ? 7 : 2, 10);
        return new Box(box.x(), box.y(), box.width(), box.height() + 14);
    }

    /** The partitions that separate some of the nodes, each with its name if there is room. */
    private void findTears(Box nodes) {
        var seats = new LinkedHashMap<NodeId, Stage.Seat>();
        boxes.seats.forEach((node, seat) -> {
            Box box = seat.whole();
            int y = box.y() + box.height() / 2 - nodes.y();
            seats.put(node, new Stage.Seat(node, seat.x() - nodes.x(), y, null, 0, 0));
        });
        var stage = new Stage(nodes.width(), nodes.height(), nodes.height(), 0, seats, List.of());
        List<Box> words = boxes.seats.values().stream().map(Boxes.Seat::words).toList();
        Stream.concat(request.partitions().stream(), run.members.extras.partitions().stream())
                .forEach(cut -> {
                    List<Route> edges = Walls.shortEdges(stage, cut).stream()
                            .map(edge -> Route.straight(
                                    edge.x1() + nodes.x(), edge.y1() + nodes.y(),
                                    edge.x2() + nodes.x(), edge.y2() + nodes.y())).toList();
                    edges.forEach(edge -> tears.addAll(Walls.clearParts(edge, words)));
                    name(request.wallName(cut), edges);
                });
    }

    private void name(String words, List<Route> edges) {
        for (String text : List.of(words, "partition")) {
            int width = SHEET.width("word", text) + 10;
            for (double place : new double[] {0.5, 0.35, 0.65, 0.2, 0.8, 0.06, 0.94}) {
                for (Route edge : edges) {
                    var box = new Box(edge.at(place).x() - width / 2, edge.at(place).y() - 11,
                            width, 22);
                    if (!labels.free(box) || labels.crossings(box) > 0) continue;
                    labels.take(box);
                    names.add(new Name(text, box));
                    return;
                }
            }
        }
    }

    /** The step that the diagram ends with has the callout, unless the author has made one. */
    private void placeCallouts(BubbleRoom room) {
        var callouts = new ArrayList<>(run.members.extras.callouts().reversed());
        Step last = request.last;
        boolean isWrong = last == run.violation();
        if (isWrong || last.mark != null) {
            String words = last.mark == null || last.mark.label().isEmpty()
                    ? Words.failure(last.sentence)
                    : last.mark.label().replaceFirst("[.:]$", "");
            // A partition has no node, so the callout points at one that has its number.
            NodeId node = faces.containsKey(last.node()) ? last.node() : faces.keySet().stream()
                    .filter(one -> isOnSmallerSide(last, one)).findFirst()
                    .orElse(faces.keySet().iterator().next());
            callouts.add(new Extras.Callout(node.name(), "", words, isWrong));
        }
        callouts.sort((a, b) -> Boolean.compare(b.isViolation(), a.isViolation()));
        for (Extras.Callout callout : callouts) {
            Box about = about(callout);
            if (about == null) continue;
            Bubble bubble = room.place(Bubble.Voice.of(callout.isViolation(), bubbles.isEmpty()),
                    callout.words(), about,
                    callout.thing().isEmpty() && isNode(callout) ? -1 : 1, true);
            if (bubble != null) bubbles.add(bubble);
        }
    }

    private boolean isNode(Extras.Callout callout) {
        return faces.keySet().stream().anyMatch(node -> node.name().equals(callout.about()));
    }

    private Box about(Extras.Callout callout) {
        for (NodeId node : faces.keySet()) {
            if (!node.name().equals(callout.about())) continue;
            Boxes.Seat seat = boxes.seats.get(node);
            Box all = seat.whole(), disc = seat.disc();
            int top = Math.min(all.y(), isCrowned(node) ? crown(node).y() : disc.y()) - 2;
            return new Box(disc.x(), top, disc.width(), all.y() + all.height() + 2 - top);
        }
        return arrows.boxes().entrySet().stream()
                .filter(tag -> tag.getKey().label.equals(Shorthand.cut(callout.about())))
                .map(tag -> tag.getValue().grown(0, 2)).findFirst().orElse(null);
    }

    /** Returns where it ends. */
    int draw(Canvas canvas, int top) {
        canvas.open("p", "", 0, top - whole.y(), Map.of());
        regions.forEach(region -> region.draw(canvas));
        for (Boxes.Panel panel : boxes.panels) {
            Box box = panel.box();
            canvas.rectangle("plate", box.x(), box.y(), box.width(), box.height(), 14);
            if (!panel.role().isEmpty()) {
                canvas.text("sub", box.x() + 16, box.y() + 25, panel.role());
            }
        }
        tears.forEach(tear -> Walls.draw(canvas, tear));
        canvas.open(Tone.FAULT);
        for (Name name : names) {
            Box box = name.box();
            canvas.rectangle("paper", box.x(), box.y(), box.width(), box.height(), 6);
            canvas.text("word", box.x() + 5, box.y() + 16, name.words());
        }
        canvas.close();
        boxes.seats.forEach((node, seat) -> {
            Card.disc(run, node, faces.get(node), seat.radius())
                    .draw(canvas, seat.x(), seat.y(), "");
            seat.card().draw(canvas, seat.words().x(), seat.words().y(), faces.get(node));
        });
        arrows.draw(canvas);
        for (Fault fault : faults) {
            Arrows.number(canvas, fault.number(), fault.tone(),
                    fault.place().x(), fault.place().y());
        }
        bubbles.forEach(bubble -> bubble.draw(canvas));
        canvas.close();
        return top + whole.height();
    }

    /** A number without an arrow sits on its node, or on those of a partition's smaller side. */
    private void placeFaults() {
        var counts = new LinkedHashMap<NodeId, Integer>();
        for (int i = 0; i < request.numbers.size(); i++) {
            Step step = request.numbers.get(i).step;
            if (!request.numbers.get(i).isFault()) continue;
            for (NodeId node : faces.keySet()) {
                if (!node.equals(step.node()) && !isOnSmallerSide(step, node)) continue;
                Boxes.Seat seat = boxes.seats.get(node);
                double angle = Math.toRadians(225 - 1_400.0 / seat.radius()
                        * (counts.merge(node, 1, Integer::sum) - 1));
                var place = new Point(seat.x() + Curve.round(seat.radius() * StrictMath.cos(angle)),
                        seat.y() + Curve.round(seat.radius() * StrictMath.sin(angle)));
                faults.add(new Fault(i + 1, tone(run, step), place));
                labels.reserve(Box.around(place, Arrows.RADIUS));
            }
        }
    }

    private static boolean isOnSmallerSide(Step step, NodeId node) {
        return step.kind() == Kind.CUT && step.event.sides().groups().stream()
                .reduce((a, b) -> b.size() < a.size() ? b : a).orElseThrow().contains(node.name());
    }

    static Tone tone(Playback run, Step step) {
        return step == run.violation() ? Tone.HARM : step.isFault() ? Tone.FAULT : Tone.REST;
    }
}
