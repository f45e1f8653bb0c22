package distsys.see.view;

import static distsys.see.view.Piece.SHEET;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Palette;
import distsys.see.canvas.Route;
import distsys.see.canvas.Route.Point;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import distsys.trace.TraceDetails.Loss;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The arrows of the architecture diagram. Each has its number, and its label too wherever there is room for it. Labels are level. */
final class Arrows {

    static final int RADIUS = 11;
    private static final int LONGEST_LABEL = 190, HEIGHT = 28, MOST_NARROW_LABELS = 3;
    private static final List<Double> PLACES = List.of(0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.19, 0.81, 0.12, 0.88);

    /** A number with its label, which is after it or before it. */
    private record Tag(Box box, String label, boolean isNumberLast) {}

    private final boolean hasLabels;
    private final Playback run;
    private final Request request;
    private final Map<Flight, Wire> ways = new LinkedHashMap<>();
    private final Map<Flight, List<Route>> pieces = new LinkedHashMap<>();
    private final Map<Flight, Tag> tags = new LinkedHashMap<>();

    /** @param labels knows the nodes, and is told of the arrows and their labels */
    Arrows(Playback run, Request request, Boxes boxes, Labels labels) {
        this.run = run;
        this.request = request;
        hasLabels = boxes.isWide || boxes.ways.size() <= MOST_NARROW_LABELS;
        boxes.ways.forEach((flight, whole) -> {
            Wire way = isLost(flight) ? whole.upTo(flight.loss == Loss.DOWN ? 0.93 : 0.82) : whole;
            ways.put(flight, way);
            pieces.put(flight, way.pieces());
            labels.reserve(Box.around(way.at(way.before(isLost(flight) ? 0 : 5)), 6));
        });
        for (Flight flight : ways.keySet()) {
            tags.put(flight, place(flight, boxes.roomiest(flight), labels));
            labels.take(tags.get(flight).box());
        }
        pieces.values().stream().flatMap(List::stream).forEach(piece -> labels.avoid(piece.x1(), piece.y1(), piece.x2(), piece.y2()));
    }

    /** The room that each arrow's number and label take. */
    Map<Flight, Box> boxes() {
        var boxes = new LinkedHashMap<Flight, Box>();
        tags.forEach((flight, tag) -> boxes.put(flight, tag.box()));
        return boxes;
    }

    void draw(Canvas canvas) {
        ways.forEach((flight, way) -> line(canvas, flight, way));
        tags.forEach((flight, tag) -> {
            Box box = tag.box();
            int middle = box.y() + box.height() / 2, reach = box.height() / 2;
            if (!tag.label().isEmpty()) {
                canvas.rectangle("plate", box.x(), box.y(), box.width(), HEIGHT, HEIGHT / 2);
                canvas.text("key", box.x() + (tag.isNumberLast() ? 11 : 30), middle + 5, tag.label());
            }
            number(canvas, request.numberOf(flight), ofLine(run, flight), box.x() + (tag.isNumberLast() ? box.width() - reach : reach),
                    middle);
        });
    }

    /** That of the value which it carries, or of the person for whom it is sent; otherwise that of whoever asks. */
    static Tone tone(Playback run, Flight flight) {
        Tone own = run.members.cast.tone(flight.send);
        if (run.members.casting.followed().isEmpty()) return own != Tone.REST ? own : Palette.tone(run.palette.look(flight.word));
        return run.members.casting.toneIn(flight.label, flight.isBulk && flight.question != null ? tone(run, flight.question) : own);
    }

    static void number(Canvas canvas, int number, Tone tone, int x, int y) {
        Cast.badge(canvas, tone, null, Integer.toString(number), x, y, RADIUS);
    }

    /** On paper, only people and values colour a line; a candidate's or a leader's messages would compete with them. */
    static Tone ofLine(Playback run, Flight flight) {
        Tone tone = tone(run, flight);
        return Tone.IDENTITIES.contains(tone) ? tone : Tone.REST;
    }

    private boolean isLost(Flight flight) {
        return flight.loss != null && request.hasEnded(flight);
    }

    private void line(Canvas canvas, Flight flight, Wire way) {
        canvas.open("m", ofLine(run, flight).key(), 0, 0, Map.of());
        if (isLost(flight)) {
            way.draw(canvas, "lost");
            Cast.cross(canvas, way.to().x(), way.to().y());
        } else {
            int length = flight.isBulk ? 19 : 10;
            Wire shaft = way.upTo(way.before(length - 1));
            shaft.draw(canvas, flight.isBulk ? "bulk" : request.hasEnded(flight) ? "ln" : "pending");
            Point back = way.at(way.before(length + 2));
            int[] head = Route.straight(back.x(), back.y(), way.to().x(), way.to().y()).head(0, length, length - 1);
            canvas.polygon(flight.isBulk ? "solid" : run.members.isReply(flight) ? "reply" : "hd", head);
        }
        canvas.close();
    }

    /** A digit right after the arrow's number would read as a part of it. */
    private static String label(Flight flight) {
        if (!flight.label.matches("-?\\d.*")) return flight.label;
        return flight.label.equals(flight.send.payload()) ? "value " + flight.label : Narrator.quoted(flight.label);
    }

    /** The longest label that covers no other arrow; then one that covers at most one; then the number alone. */
    private Tag place(Flight flight, double best, Labels labels) {
        String words = hasLabels ? label(flight) : "", late = words + " (overtaken)";
        boolean saysLate = hasLabels && request.overtaker(flight) != null && SHEET.width("key", late) <= LONGEST_LABEL;
        for (String label : List.of(saysLate ? late : SHEET.fit("key", words, LONGEST_LABEL), SHEET.fit("key", words, 84), "")) {
            List<Tag> free = candidates(ways.get(flight), best, label).stream().filter(tag -> labels.free(tag.box())).toList();
            for (int allowed = 0; allowed <= (label.isEmpty() ? ways.size() : 1); allowed++) {
                for (Tag tag : free) if (covered(flight, tag.box()) <= allowed) return tag;
            }
        }
        return nearestFree(ways.get(flight), best, labels);
    }

    /** Among so many arrows, a number may have to lie beside its own. */
    private static Tag nearestFree(Wire way, double best, Labels labels) {
        for (int aside = 0; aside <= 4 * RADIUS; aside += 4) {
            for (int percent = 6; percent <= 94; percent += 2) {
                Point p = way.at(percent / 100.0);
                for (Point spot : List.of(new Point(p.x() + aside, p.y()), new Point(p.x() - aside, p.y()),
                        new Point(p.x(), p.y() + aside), new Point(p.x(), p.y() - aside))) {
                    if (labels.free(Box.around(spot, RADIUS))) return new Tag(Box.around(spot, RADIUS), "", false);
                }
            }
        }
        return candidates(way, best, "").getFirst();
    }

    private long covered(Flight own, Box box) {
        return pieces.entrySet().stream()
                .filter(other -> other.getKey() != own && other.getValue().stream().anyMatch(piece -> piece.crosses(box))).count();
    }

    /** On a steep arrow it is the number that lies on the line. */
    private static List<Tag> candidates(Wire way, double best, String label) {
        var tags = new ArrayList<Tag>();
        int height = label.isEmpty() ? 2 * RADIUS + 2 : HEIGHT, width = label.isEmpty() ? height : SHEET.width("key", label) + 41;
        boolean isSteep = Math.abs(way.to().y() - way.from().y()) > 2 * Math.abs(way.to().x() - way.from().x());
        for (double place : PLACES.stream().sorted(Comparator.comparingDouble(one -> Math.abs(one - best))).toList()) {
            Point p = way.at(place);
            int top = p.y() - height / 2;
            if (!isSteep) tags.add(new Tag(new Box(p.x() - width / 2, top, width, height), label, false));
            tags.add(new Tag(new Box(p.x() - height / 2, top, width, height), label, false));
            tags.add(new Tag(new Box(p.x() + height / 2 - width, top, width, height), label, true));
        }
        return tags;
    }
}
