package distsys.see.problem;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Route;
import distsys.see.canvas.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Draws events, messages and intervals on horizontal lanes, with time running to the right. Lanes are counted from 0. The lanes are
 * about 280 pixels long, and a label's character takes about 7; the caller keeps labels apart.
 */
public final class TimeFigure {

    private static final int TOP = 30, PITCH = 50, RIGHT = 14;

    private final List<String> lanes;
    private final int from, until, left;
    private final List<Consumer<Canvas>> lines = new ArrayList<>(), labels = new ArrayList<>();
    /** The lane and the time of each message's lower end. */
    private final List<List<Integer>> lowerEnds = new ArrayList<>();
    private int tick;
    private String quantity = "time";

    /** Shows the times {@code from} to {@code until}, in any unit. */
    public TimeFigure(List<String> lanes, int from, int until) {
        this.lanes = List.copyOf(lanes);
        this.from = from;
        this.until = until;
        left = Figure.margin(lanes, "time") + 4;
    }

    /** Adds a scale with a number every {@code tick} units. */
    public TimeFigure scale(int tick) {
        this.tick = tick;
        return this;
    }

    /** Names the axis, if it shows something other than when things happen. */
    public TimeFigure axis(String quantity) {
        this.quantity = quantity;
        return this;
    }

    /** A dot with a label, which is above the lane unless a message is in the way there. */
    public TimeFigure event(int lane, int time, String label) {
        labels.add(canvas -> {
            canvas.circle("solid", x(time), y(lane), 4);
            if (!label.isEmpty()) canvas.haloed("word-mid", x(time), y(lane) + (lowerEnds.contains(List.of(lane, time)) ? 19 : -9), label);
        });
        return this;
    }

    /** An arrow from one lane to another. */
    public TimeFigure message(int sender, int sent, int receiver, int received) {
        lowerEnds.add(sender > receiver ? List.of(sender, sent) : List.of(receiver, received));
        return toned(Tone.REST, canvas -> {
            Route route = Route.straight(x(sent), y(sender), x(received), y(receiver));
            route.draw(canvas, "stroke", 10);
            canvas.polygon("solid", route.head(3, 10, 9));
        });
    }

    /** A message that ends in a cross, shortly before it would have arrived. */
    public TimeFigure lost(int sender, int sent, int receiver, int due) {
        int x = (x(sent) + 2 * x(due)) / 3, y = (y(sender) + 2 * y(receiver)) / 3;
        if (sender > receiver) lowerEnds.add(List.of(sender, sent));
        return toned(Tone.FAULT, canvas -> {
            canvas.line("stroke", x(sent), y(sender), x, y);
            canvas.cross("stroke", x, y, 5);
        });
    }

    /** An interval, with its label above it. */
    public TimeFigure bar(int lane, int start, int end, String label, Tone tone) {
        int half = Figure.SHEET.width("word-mid", label) / 2 + 1, middle = Math.min((x(start) + x(end)) / 2, Figure.WIDTH - half);
        labels.add(canvas -> canvas.haloed("word-mid", middle, y(lane) - 11, label));
        return toned(tone, canvas -> canvas.rectangle("box", x(start), y(lane) - 6, x(end) - x(start), 12, 3));
    }

    /** @param text all that a reader who cannot see the drawing needs, beyond what the problem says anyway */
    public Figure figure(String text) {
        int bottom = y(lanes.size() - 1) + 24;
        return Figure.drawn(text, canvas -> {
            canvas.text("axis", 0, bottom + 14, tick > 0 ? quantity : quantity + " →");
            for (int time = from; tick > 0 && time <= until; time += tick) {
                canvas.line("grid", x(time), TOP - 10, x(time), bottom);
                canvas.text("axis-mid", x(time), bottom + 14, String.valueOf(time));
            }
            for (int lane = 0; lane < lanes.size(); lane++) {
                canvas.text("who", 0, y(lane) + 5, lanes.get(lane));
                canvas.line("track", left, y(lane), x(until), y(lane));
            }
            lines.forEach(shape -> shape.accept(canvas));
            labels.forEach(shape -> shape.accept(canvas));
            return bottom + 19;
        });
    }

    private TimeFigure toned(Tone tone, Consumer<Canvas> draw) {
        lines.add(canvas -> {
            canvas.open("shape", tone.key(), 0, 0, Map.of());
            draw.accept(canvas);
            canvas.close();
        });
        return this;
    }

    private int x(int time) {
        return left + (time - from) * (Figure.WIDTH - RIGHT - left) / (until - from);
    }

    private static int y(int lane) {
        return TOP + lane * PITCH;
    }
}
