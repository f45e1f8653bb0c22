package distsys.see.view;

import static distsys.see.view.Piece.SHEET;

import distsys.model.NodeId;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Legend;
import distsys.see.html.Sizes;
import distsys.trace.Kind;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The view standing still: a box for each node, one request as numbered arrows, and a sentence for each number. */
final class Architecture {

    private static final int TEXT = 18, MOST_LINES = 6;

    private final Playback run;
    private final Request request;
    private final Map<NodeId, Face> faces = new LinkedHashMap<>();
    private final List<String> sentences;
    private final String alarm;

    Architecture(Playback run) {
        this(run, List.of());
    }

    /** @param story the steps of a {@link FailureStory}, which has the sentences for them; empty to show a request */
    Architecture(Playback run, List<Step> story) {
        this.run = run;
        request = story.isEmpty() ? new Request(run) : new Request(run, story);
        alarm = story.isEmpty() ? request.alarm() : "";
        Map<NodeId, Face> all = run.facesAfter(request.last);
        Stream.concat(request.involved().stream(), all.size() <= Request.MOST_NODES || request.involved().isEmpty() ? all.keySet().stream()
                : Stream.empty()).distinct().limit(Request.MOST_NODES).sorted().forEach(node -> faces.put(node, all.get(node)));
        sentences = story.isEmpty() ? request.numbers.stream().map(request::sentence).toList() : List.of();
    }

    private String smallPrint() {
        var parts = new ArrayList<String>();
        boolean changes = run.steps.stream().anyMatch(Step::changesCard);
        if (request.numbers.isEmpty()) parts.add(run.flights.isEmpty() ? "No messages were sent." : "Only routine messages were sent.");
        else if (changes) parts.add("Boxes show the state afterward.");
        parts.addAll(request.omissions);
        int hidden = run.members.all.size() - faces.size();
        if (hidden > 0) parts.add(Plural.of(hidden, "other node") + (hidden == 1 ? " is" : " are") + " left out.");
        return String.join(" ", parts);
    }

    /** All that it says, for those who do not see it. */
    String words() {
        var parts = new ArrayList<String>();
        for (String sentence : sentences) parts.add(parts.size() + 1 + ". " + sentence);
        if (!alarm.isEmpty()) parts.add(alarm);
        List<String> states = faces.keySet().stream().filter(node -> !Card.word(run, node, faces.get(node)).isEmpty())
                .map(node -> node.name() + ": " + Card.word(run, node, faces.get(node))).toList();
        if (!states.isEmpty()) parts.add("Afterward: " + String.join(", ", states) + ".");
        parts.addAll(request.omissions);
        return String.join(" ", parts);
    }

    /** Draws it from {@code top} down, and returns where it ends. */
    int draw(Canvas canvas, int width, int top) {
        var boxes = new Boxes(run, request, faces, width);
        List<Stage.Region> regions = regions(boxes);
        Box whole = Seating.around(Stream.of(boxes.boxes.values().stream(), regions.stream().map(Stage.Region::box),
                boxes.ways.values().stream().map(way -> new Box(way.x(0.5), way.y(0.5) - 8, 1, 16))).flatMap(all -> all).toList());
        canvas.open("p", "", 0, top + 12 - whole.y(), Map.of());
        regions.forEach(region -> region.draw(canvas));
        List<String> walls = walls(canvas, boxes, whole);
        boxes.boxes.forEach((node, box) -> box(canvas, node, box, boxes.isWide ? boxes.cards.get(node) : null));
        new Arrows(run, request, boxes).draw(canvas);
        faults(canvas, boxes);
        canvas.close();
        int y = sentences(canvas, width, top + whole.height() + 30);
        if (!boxes.isWide) y = cards(canvas, boxes, width, y + 4);
        var legend = new Legend(canvas, Canvas.MARGIN + 4, Sizes.right(width), y + 12);
        List<Flight> arrows = List.copyOf(boxes.ways.keySet());
        if (arrows.stream().anyMatch(flight -> flight.isBulk)) legend.item("data", 24, () -> canvas.line("bulk", 0, 0, 24, 0));
        if (arrows.stream().anyMatch(flight -> flight.loss != null && request.hasEnded(flight))) {
            legend.item("lost", 10, () -> Piece.cross(canvas, 5, 0, 4));
        }
        if (!arrows.stream().allMatch(request::hasEnded)) legend.item("still in flight", 24, () -> canvas.line("pending", 0, 0, 24, 0));
        walls.stream().map(request::wallName).distinct().forEach(name -> legend.item(name, 24, () -> canvas.line("wall", 0, 0, 24, 0)));
        Signs.ofCards(canvas, legend, faces.values());
        return lines(canvas, "axis", smallPrint(), Canvas.MARGIN + 4, legend.bottom() + 2, width - 12) + 4;
    }

    /** Draws the partitions that separate some of the boxes, and returns them. */
    private List<String> walls(Canvas canvas, Boxes boxes, Box whole) {
        List<String> cuts = request.partitions().stream().filter(cut -> faces.keySet().stream()
                .anyMatch(from -> faces.keySet().stream().anyMatch(to -> Walls.separates(List.of(cut), from, to)))).toList();
        if (cuts.isEmpty()) return cuts;
        Box area = whole.grown(6, 8);
        var seats = new LinkedHashMap<NodeId, Stage.Seat>();
        boxes.boxes.forEach((node, box) -> seats.put(node,
                new Stage.Seat(node, box.x() + box.width() / 2 - area.x(), box.y() + box.height() / 2 - area.y(), null, 0, 0)));
        canvas.open("p", "", area.x(), area.y(), Map.of());
        for (String cut : cuts) Walls.drawShort(canvas, new Stage(area.width(), area.height(), area.height(), 0, seats, List.of()), cut);
        canvas.close();
        return cuts;
    }

    /** A region is one patch if nothing else is in the way, and else one for each run of neighbours in a tier. */
    private List<Stage.Region> regions(Boxes boxes) {
        var regions = new ArrayList<Stage.Region>();
        run.members.regions().forEach((name, all) -> {
            List<NodeId> members = all.stream().filter(faces::containsKey).toList();
            if (members.isEmpty()) return;
            Box ground = ground(boxes, members);
            boolean isOne = faces.keySet().stream().noneMatch(node -> !members.contains(node) && boxes.boxes.get(node).overlaps(ground));
            (isOne ? Stream.of(members) : boxes.tiers.stream().flatMap(tier -> Seating.patches(tier, members).stream()))
                    .forEach(patch -> regions.add(new Stage.Region(name, ground(boxes, patch))));
        });
        return regions;
    }

    private static Box ground(Boxes boxes, List<NodeId> nodes) {
        Box box = Seating.around(nodes.stream().map(boxes.boxes::get).toList()).grown(boxes.isWide ? 7 : 2, 7);
        return new Box(box.x(), box.y(), box.width(), box.height() + 16);
    }

    /** @param card null for a box with only a name and a state */
    private void box(Canvas canvas, NodeId node, Box box, Card card) {
        Face face = faces.get(node);
        canvas.open("p", Card.discTone(run, node, face), box.x(), box.y(), Map.of());
        canvas.rectangle("box", 0, 0, box.width(), box.height(), 7);
        boolean isBare = Card.word(run, node, face).isEmpty() && (card == null || face.isBlank());
        int band = isBare ? box.height() - 2 : Boxes.BAND;
        canvas.rectangle("disc", 3, 3, box.width() - 6, band - 4, 5);
        Piece.name(canvas, node.name(), box.width() / 2, band / 2 + 1, box.width() - 8);
        if (card == null) {
            canvas.text("tag", box.width() / 2, Boxes.BAND + 13, SHEET.fit("tag", Card.word(run, node, face), box.width() - 4));
        }
        canvas.close();
        if (card != null) card.draw(canvas, box.x(), box.y() + Boxes.BAND - 1, face);
    }

    /** A number without an arrow sits on the corner of its node, or of the nodes on the smaller side of a partition. */
    private void faults(Canvas canvas, Boxes boxes) {
        var counts = new LinkedHashMap<NodeId, Integer>();
        for (int i = 0; i < request.numbers.size(); i++) {
            Step step = request.numbers.get(i).step;
            if (!request.numbers.get(i).isFault()) continue;
            List<String> names = step.kind() == Kind.CUT ? Walls.sides(step.event.payload()).stream()
                    .reduce((a, b) -> b.size() < a.size() ? b : a).orElseThrow() : List.of();
            for (NodeId node : faces.keySet()) {
                if (!node.equals(step.node()) && !names.contains(node.name())) continue;
                Box box = boxes.boxes.get(node);
                String tone = step.isFault() ? "bad" : "";
                Arrows.number(canvas, i + 1, tone, box.x() + 4 + 21 * (counts.merge(node, 1, Integer::sum) - 1), box.y());
            }
        }
    }

    private int sentences(Canvas canvas, int width, int top) {
        int columns = width >= Sizes.WIDE && sentences.size() > 3 ? 2 : 1, each = Math.ceilDiv(sentences.size(), columns);
        int y = top, bottom = top;
        for (int i = 0; i < sentences.size(); i++) {
            if (i == each) y = top;
            int x = Canvas.MARGIN + i / each * width / 2;
            Request.Number number = request.numbers.get(i);
            Arrows.number(canvas, i + 1, number.isFault() ? "bad" : Arrows.tone(run, number.flights.getFirst()), x + 13, y + 9);
            y = lines(canvas, "key", sentences.get(i), x + 30, y, width / columns - 44) + 7;
            bottom = Math.max(bottom, y);
        }
        String look = request.last == run.violation() ? "alarm" : "word";
        return alarm.isEmpty() ? bottom : lines(canvas, look, alarm, Canvas.MARGIN + 4, bottom, width - 12) + 4;
    }

    private static int lines(Canvas canvas, String look, String text, int x, int top, int width) {
        int y = top;
        for (String line : SHEET.wrap(look, text, width, MOST_LINES).split("\n")) {
            canvas.text(look, x, y + 14, line);
            y += TEXT;
        }
        return y;
    }

    /** In a narrow diagram, the cards that say more than their boxes come below the sentences. */
    private int cards(Canvas canvas, Boxes boxes, int width, int top) {
        int x = Canvas.MARGIN + 6, y = top, bottom = top;
        for (NodeId node : boxes.boxes.keySet()) {
            Face face = faces.get(node);
            if (face.isBlank()) continue;
            Card card = boxes.cards.get(node);
            if (x + card.width > Sizes.right(width)) {
                x = Canvas.MARGIN + 6;
                y = bottom;
            }
            box(canvas, node, new Box(x, y, card.width, Boxes.BAND + card.height), card);
            bottom = Math.max(bottom, y + Boxes.BAND + card.height + 8);
            x += card.width + 8;
        }
        return bottom;
    }
}
