package distsys.see.view;

import static distsys.see.view.Piece.SHEET;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels.Box;
import distsys.trace.TraceDetails.Loss;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Draws the arrows of the architecture diagram. Each has its number, and its label too wherever there is room for it. */
final class Arrows {

    private static final int RADIUS = 9, LONGEST_LABEL = 150;
    private static final double[] PLACES = {0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.15, 0.85};

    /** A number with its label, which runs from it in the direction {@code degrees}. */
    private record Tag(int x, int y, int degrees, String label) {

        int width() {
            return label.isEmpty() ? 0 : SHEET.width("words", label) + 10;
        }

        /** Squares that cover it. */
        List<Box> room() {
            var squares = new ArrayList<Box>();
            double cos = StrictMath.cos(Math.toRadians(degrees)), sin = StrictMath.sin(Math.toRadians(degrees));
            for (int along = 0; along <= width(); along += 6) {
                squares.add(new Box(Curve.round(x + along * cos) - 8, Curve.round(y + along * sin) - 8, 17, 17));
            }
            return squares;
        }
    }

    private final Playback run;
    private final Request request;
    private final Boxes boxes;
    private final List<Box> taken;

    Arrows(Playback run, Request request, Boxes boxes) {
        this.run = run;
        this.request = request;
        this.boxes = boxes;
        taken = new ArrayList<>(boxes.boxes.values());
    }

    void draw(Canvas canvas) {
        boxes.ways.forEach((flight, way) -> line(canvas, flight, way));
        boxes.ways.forEach((flight, way) -> {
            Tag tag = place(flight, way.part(0, reach(flight)));
            taken.addAll(tag.room());
            if (!tag.label().isEmpty()) {
                canvas.turn(tag.x(), tag.y(), tag.degrees());
                canvas.rectangle("pill", -RADIUS, -RADIUS, tag.width() + 2 * RADIUS, 2 * RADIUS, RADIUS);
                canvas.text("words", RADIUS + 3, 4, tag.label());
                canvas.close();
            }
            number(canvas, request.numberOf(flight), tone(run, flight), tag.x(), tag.y());
        });
    }

    static String tone(Playback run, Flight flight) {
        return flight.isBulk ? Piece.tone(1) : Piece.tone(run.palette.look(flight.word));
    }

    static void number(Canvas canvas, int number, String tone, int x, int y) {
        canvas.open("p", tone, x, y, Map.of());
        canvas.circle("full", 0, 0, RADIUS + 1);
        canvas.text("light", 0, 4, Integer.toString(number));
        canvas.close();
    }

    private boolean isLost(Flight flight) {
        return flight.loss != null && request.hasEnded(flight);
    }

    private double reach(Flight flight) {
        return !isLost(flight) ? 1 : flight.loss == Loss.DOWN ? 0.93 : 0.85;
    }

    private void line(Canvas canvas, Flight flight, Curve way) {
        canvas.open("p", tone(run, flight), 0, 0, Map.of());
        if (isLost(flight)) {
            Curve part = way.part(0, reach(flight));
            part.draw(canvas, "lost");
            Piece.cross(canvas, part.x2(), part.y2(), 5);
        } else {
            int head = flight.isBulk ? 16 : 10;
            way.part(0, Math.max(0.5, 1 - (head - 2) / way.span())).draw(canvas, flight.isBulk ? "bulk" : request.hasEnded(flight) ? "way"
                    : "pending");
            way.head(canvas, flight.isBulk ? "wide" : "full", head);
        }
        taken.add(new Box(way.x(reach(flight)) - 6, way.y(reach(flight)) - 6, 12, 12));
        canvas.close();
    }

    /** A digit right after the arrow's number would read as a part of it. */
    private static String label(Flight flight) {
        if (!flight.label.matches("-?\\d.*")) return flight.label;
        return flight.label.equals(flight.send.payload()) ? "value " + flight.label : Narrator.quoted(flight.label);
    }

    /** A label lies along its arrow, unless that is steep. */
    private Tag place(Flight flight, Curve way) {
        String words = label(flight), late = words + " (overtaken)";
        boolean saysLate = request.overtaker(flight) != null && SHEET.width("words", late) <= LONGEST_LABEL;
        for (String label : List.of(saysLate ? late : SHEET.fit("words", words, LONGEST_LABEL), SHEET.fit("words", words, 84), "")) {
            for (double place : PLACES) {
                int degrees = Math.floorMod(way.degrees(place) + 90, 180) - 90, half = new Tag(0, 0, 0, label).width() / 2;
                boolean isSteep = Math.abs(degrees) > 55;
                if (!label.isEmpty() && !boxes.isWide) continue;
                double back = isSteep ? 0 : half, angle = Math.toRadians(degrees);
                var tag = new Tag(way.x(place) - Curve.round(back * StrictMath.cos(angle)),
                        way.y(place) - Curve.round(back * StrictMath.sin(angle)), isSteep ? 0 : degrees, label);
                List<Box> room = tag.room();
                boolean hidesOthers = isSteep && !label.isEmpty() && boxes.ways.entrySet().stream()
                        .anyMatch(other -> other.getKey() != flight && other.getValue().hits(room));
                if (!hidesOthers && tag.x() + tag.width() < boxes.left + boxes.width + 6 - RADIUS
                        && room.stream().noneMatch(square -> taken.stream().anyMatch(square::overlaps))) {
                    return tag;
                }
            }
        }
        return new Tag(way.x(0.5), way.y(0.5), 0, "");
    }
}
