package distsys.see.interactive;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Route;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import distsys.see.html.Sizes;
import distsys.see.interactive.Setting.Dial;
import distsys.see.interactive.States.Place;
import distsys.see.scene.Caption;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Bars on lanes, of which the reader drags some along the time axis. A bar moves in whole units. On
 * a phone the axis is about 280 pixels long, so keep to some 25 units and to short words.
 */
public final class TimeBars extends Adjustable<TimeBars, TimeBars.Outcome> {

    /** @param handle the name of the {@link #handle} that moves it; empty if it is fixed */
    public record Bar(String lane, double from, double to, String words, Tone tone, String handle) {

        public Bar(String lane, double from, double to, String words, Tone tone) {
            this(lane, from, to, words, tone, "");
        }
    }

    /** An instant: a dot on the lower edge of a lane's bars, with words below it. */
    public record Dot(String lane, double time, String words, Tone tone) {}

    /** An arrow between two lanes, or without words, a thin line. */
    public record Link(String fromLane, double from, String toLane, double to, String words,
                       Tone tone) {}

    public record Outcome(Caption caption, List<Bar> bars, List<Dot> dots, List<Link> links) {}

    /** In pixels. */
    private static final int BAR = 34, PITCH = 66, GRIP = 9;

    /** Where time 0 is, and the pixels for each unit. */
    private record Scale(int left, int stride) {
        int x(double time) {
            return left + (int) Math.round(time * stride);
        }
    }

    private final List<String> lanes;
    private final int length;
    private final Function<Setting, Outcome> run;
    private List<Dial> handles = List.of();
    private String axis = "time";
    private int tickStep;

    private TimeBars(List<String> lanes, int length, Function<Setting, Outcome> run) {
        this.lanes = lanes;
        this.length = length;
        this.run = run;
    }

    /**
     * @param length of the axis, which begins at 0
     * @param run    gets each handle's position from {@link Setting#value}
     */
    public static TimeBars of(List<String> lanes, int length, Function<Setting, Outcome> run) {
        if (length < 1 || length > 60) {
            throw new IllegalArgumentException("The axis must be 1 to 60 units long.");
        }
        return new TimeBars(List.copyOf(lanes), length, run);
    }

    /** Lets the reader move the bars that name it. They all belong to one lane. */
    public TimeBars handle(String name, int earliest, int latest, int start) {
        var added = appended(handles, Dial.counting(name, earliest, latest, start));
        return with(copy -> copy.handles = added);
    }

    /** Names the axis, as in "true time (ms)", and numbers it every so many units. */
    public TimeBars axis(String name, int every) {
        return with(copy -> {
            copy.axis = name;
            copy.tickStep = every;
        });
    }

    @Override List<Dial> dials() {
        return handles;
    }

    @Override List<Control> handles(Setting setting) {
        return handles.stream().map(dial -> setting.control(Control.Kind.SLIDER, dial.name()))
                .toList();
    }

    @Override Outcome outcome(Setting setting) {
        return run.apply(setting);
    }

    @Override Caption caption(Outcome outcome) {
        return outcome.caption();
    }

    @Override String description(Outcome outcome) {
        return outcome.bars().stream().map(bar -> "%s: %s, from %d to %d.".formatted(bar.lane(),
                bar.words(), Math.round(bar.from()), Math.round(bar.to())))
                .collect(Collectors.joining(" "));
    }

    private int top(String lane, int top) {
        if (lanes.contains(lane)) return top + 4 + lanes.indexOf(lane) * PITCH;
        throw new IllegalArgumentException("There is no lane “" + lane + "”; choose from "
                + String.join(", ", lanes) + ".");
    }

    @Override int draw(Canvas canvas, Map<String, Place> places, int width, int top,
                       Setting setting, Outcome outcome) {
        int names = Math.min(width == Sizes.NARROW ? 48 : 110, lanes.stream()
                .mapToInt(lane -> States.SHEET.width("who", lane)).max().orElse(0));
        int left = Canvas.MARGIN + names + GRIP + 4;
        var scale = new Scale(left, (Sizes.right(width) - GRIP - left) / length);
        int bottom = top + lanes.size() * PITCH;
        drawLanes(canvas, scale, names, top, bottom);
        for (Link link : outcome.links()) drawLine(canvas, link, route(link, scale, top));
        for (Bar bar : outcome.bars()) {
            int x = scale.x(Math.max(0, bar.from()));
            var box = new Box(x, top(bar.lane(), top),
                    Math.max(2, scale.x(Math.min(length, bar.to())) - x), BAR);
            drawBar(canvas, bar, box);
            if (bar.handle().isEmpty()) continue;
            places.merge(bar.handle(), new Place(box.grown(GRIP, 7), scale.stride()),
                    (one, other) -> new Place(union(one.box(), other.box()), scale.stride()));
        }
        places.values().forEach(place -> drawGrips(canvas, place.box()));
        for (Link link : outcome.links()) {
            // Nearer to the start, so that two arrows that cross keep their words apart.
            Route.Point at = route(link, scale, top).at(0.3);
            canvas.open(link.tone());
            drawWords(canvas, link.words(), at.x(), at.y() + 4, scale);
            canvas.close();
        }
        for (Dot dot : outcome.dots()) {
            int x = scale.x(dot.time());
            int y = top(dot.lane(), top) + BAR;
            canvas.open(dot.tone());
            canvas.circle("badge", x, y, 6);
            drawWords(canvas, dot.words(), x, y + 20, scale);
            canvas.close();
        }
        return bottom + (tickStep > 0 ? 34 : 20);
    }

    private static Box union(Box a, Box b) {
        int x = Math.min(a.x(), b.x());
        int right = Math.max(a.x() + a.width(), b.x() + b.width());
        return new Box(x, a.y(), right - x, a.height());
    }

    private void drawLanes(Canvas canvas, Scale scale, int names, int top, int bottom) {
        int right = scale.x(length);
        canvas.open(Tone.REST);
        for (String lane : lanes) {
            int y = top(lane, top) + BAR / 2;
            canvas.line("grid", scale.left(), y, right, y);
            List<String> lines = States.SHEET.wrap("who", lane, names, 2).lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                canvas.text("who", Canvas.MARGIN, y + 13 - 8 * lines.size() + 16 * i, lines.get(i));
            }
        }
        Cast.arrow(canvas, Route.straight(scale.left(), bottom, right + GRIP, bottom), 0, false);
        for (int time = 0; tickStep > 0 && time <= length; time += tickStep) {
            canvas.line("track", scale.x(time), bottom, scale.x(time), bottom + 4);
            canvas.text("axis-mid", scale.x(time), bottom + 17, Integer.toString(time));
        }
        canvas.text("axis-end", right + GRIP, bottom + (tickStep > 0 ? 32 : 18), axis);
        canvas.close();
    }

    private static void drawBar(Canvas canvas, Bar bar, Box box) {
        canvas.open("bar", bar.tone().key(), box.x(), box.y(), Map.of());
        canvas.rectangle(bar.handle().isEmpty() ? "tint" : "target", 0, 0, box.width(), BAR, 7);
        boolean fits = States.SHEET.width("word", bar.words()) <= box.width() - 6;
        String look = fits ? "word-mid" : "small-word-mid";
        List<String> lines = States.SHEET.wrap(look, bar.words(), box.width() - 2, 2).lines()
                .toList();
        for (int i = 0; i < lines.size(); i++) {
            canvas.text(look, box.width() / 2, 28 - 7 * lines.size() + 13 * i, lines.get(i));
        }
        canvas.close();
    }

    /** Two arrowheads show that it can be dragged. */
    private static void drawGrips(Canvas canvas, Box box) {
        int y = box.y() + box.height() / 2;
        int right = box.x() + box.width();
        canvas.polygon("solid", box.x(), y, box.x() + 6, y - 6, box.x() + 6, y + 6);
        canvas.polygon("solid", right, y, right - 6, y - 6, right - 6, y + 6);
    }

    private Route route(Link link, Scale scale, int top) {
        int from = top(link.fromLane(), top);
        int to = top(link.toLane(), top);
        return Route.straight(scale.x(link.from()), from + (to >= from ? BAR : 0),
                scale.x(link.to()), to + (to > from ? 0 : BAR));
    }

    private static void drawLine(Canvas canvas, Link link, Route route) {
        canvas.open(link.tone());
        if (link.words().isEmpty()) route.draw(canvas, "guide", 0);
        else Cast.arrow(canvas, route, 2, false);
        canvas.close();
    }

    private void drawWords(Canvas canvas, String words, int x, int baseline, Scale scale) {
        if (words.isEmpty()) return;
        int half = States.SHEET.width("small-word-mid", words) / 2;
        int middle = Math.max(Canvas.MARGIN + half, Math.min(x, scale.x(length) + GRIP - half));
        canvas.haloed("small-word-mid", middle, baseline, words);
    }
}
