package distsys.see.lanes;

import static distsys.see.lanes.LaneLayout.SHEET;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import distsys.see.lanes.LaneChart.Moment;
import distsys.see.lanes.LaneChart.Tick;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The one time axis. Below a wide picture it is the player's track, with ticks above it and named
 * moments on it; {@code live/player.js} draws it again with buttons. A tall picture has its ticks
 * at the left, and its moments only in the player.
 */
final class TimeAxis {

    /** How far the track is below the lanes, in pixels. */
    static final int TRACK = 36;
    private static final int LINE = 16, MOMENT = 10, LONGEST_NAME = 190;

    /** Words with the room that they take, along. */
    private record Label(String words, int from, int to) {
        boolean overlaps(Label other) {
            return from < other.to + 10 && other.from < to + 10;
        }
    }

    /** Those that have room, without the unit where it repeats. */
    final List<Tick> ticks = new ArrayList<>();
    private final LaneLayout at;
    private final List<Moment> moments = new ArrayList<>();
    private final List<Label> names = new ArrayList<>();
    private final List<String> notice;

    TimeAxis(LaneLayout at) {
        this.at = at;
        int free = Integer.MIN_VALUE;
        String last = "";
        for (Tick tick : at.chart.ticks) {
            String words = withoutUnitOf(last, tick.label());
            int middle = at.along(tick.at());
            Label room = at.isTall ? new Label(words, middle - 6, middle + 6)
                    : label(words, middle);
            if (room.from() < free || tick.label().equals(last)) continue;
            ticks.add(new Tick(tick.at(), words));
            free = room.to() + (at.isTall ? 16 : 26);
            last = tick.label();
        }
        if (!at.isTall) byWeight(at.chart.moments).forEach(this::name);
        notice = SHEET.wrap("axis", notice(), at.right - Canvas.MARGIN, 4).lines().toList();
    }

    /** A tall picture gives everything the room that it needs, whatever the chart says. */
    String notice() {
        var notices = new ArrayList<>(at.chart.notices);
        if (at.isTall && notices.stream().noneMatch(one -> one.contains("not to scale"))) {
            notices.addFirst(LaneChart.NOT_TO_SCALE);
        }
        return String.join(" · ", notices);
    }

    /** The violation first, and then in their order. */
    static List<Moment> byWeight(List<Moment> moments) {
        return moments.stream().sorted(Comparator.comparing((Moment m) -> m.tone() != Tone.HARM)
                .thenComparingDouble(Moment::at)).toList();
    }

    static String brief(Moment moment) {
        return SHEET.wrap("axis", moment.words(), LONGEST_NAME, 1);
    }

    private void name(Moment moment) {
        int x = at.along(moment.at());
        if (moments.stream().anyMatch(other -> Math.abs(at.along(other.at()) - x) < 2 * MOMENT)) {
            return;
        }
        moments.add(moment);
        Label name = label(brief(moment), x);
        if (names.stream().noneMatch(name::overlaps)) names.add(name);
    }

    private Label label(String words, int middle) {
        int width = SHEET.width("axis", words);
        int from = Math.max(Canvas.MARGIN, Math.min(middle - width / 2, at.right - width));
        return new Label(words, from, from + width);
    }

    /** {@code 53} after {@code 0 ms}. */
    private static String withoutUnitOf(String before, String label) {
        int space = label.lastIndexOf(' ');
        boolean repeats = space > 0 && Character.isDigit(label.charAt(space - 1))
                && before.endsWith(label.substring(space));
        return repeats ? label.substring(0, space) : label;
    }

    /** Of the ticks in a tall picture. */
    static int columnWidth(LaneChart chart) {
        int widest = 0;
        String last = "";
        for (Tick tick : chart.ticks) {
            widest = Math.max(widest, SHEET.width("axis", withoutUnitOf(last, tick.label())));
            last = tick.label();
        }
        return Math.min(70, widest);
    }

    /** In a tall picture. */
    int y(Tick tick) {
        return at.along(tick.at());
    }

    private boolean hasLineOfNotice() {
        if (notice.size() != 1 || moments.isEmpty()) return !notice.isEmpty();
        Label room = label(notice.getFirst(), at.right);
        return names.stream().anyMatch(room::overlaps);
    }

    /** Of what {@link #draw} draws. */
    int height() {
        int notices = hasLineOfNotice() ? LINE * notice.size() : 0;
        return notices + (at.isTall ? 4 : TRACK + (moments.isEmpty() ? 8 : 32));
    }

    /** The ticks of a tall picture. */
    void drawColumn(Canvas canvas) {
        for (Tick tick : ticks) canvas.text("axis", Canvas.MARGIN, y(tick) + 4, tick.label());
    }

    void draw(Canvas canvas, int top) {
        if (!at.isTall) drawTrack(canvas, top + TRACK);
        int base = top + height() - 4 - LINE * (notice.size() - 1);
        for (String line : notice) {
            int left = at.isTall ? Canvas.MARGIN : label(line, at.right).from();
            canvas.text("axis", left, base, line);
            base += LINE;
        }
    }

    private void drawTrack(Canvas canvas, int y) {
        canvas.line("track", at.start, y, at.stop, y);
        for (Tick tick : ticks) {
            int x = at.along(tick.at());
            canvas.line("life", x, y - 7, x, y);
            canvas.text("axis", label(tick.label(), x).from(), y - 17, tick.label());
        }
        for (Moment moment : moments) {
            int x = at.along(moment.at());
            if (moment.icon() == null) canvas.circle("badge", x, y, 6);
            else Cast.badge(canvas, moment.tone(), moment.icon(), "", x, y, MOMENT);
        }
        for (Label name : names) canvas.text("axis", name.from(), y + 28, name.words());
    }
}
