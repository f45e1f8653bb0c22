package distsys.see.lanes;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Route.Point;
import distsys.see.html.Sizes;
import distsys.see.scene.PlayerTrack;
import java.util.List;
import java.util.Map;

/** A {@link LaneChart} at one width, with everything in its place. */
public final class LanePicture {

    /** How often the lanes are moved apart for the sake of words, and what that costs each time. */
    private static final int MOST_ROOM = 2, ROOM_COST = 70;
    /** Moving the lanes apart is of little use among more arrows than this, and takes long. */
    private static final int CROWDED = 60;

    private final LaneWords words;
    private final LaneLayout at;
    /** The extent of the lanes and their words, in the coordinates of the layout. */
    private final int ceiling, floor;

    private LanePicture(LaneWords words) {
        this.words = words;
        at = words.at;
        int lanes = at.chart.lanes.size();
        // A state at the end of the first lane has a line above it.
        boolean needsMore = !at.chart.cut.isEmpty() || at.right > at.stop;
        int first = at.isTall ? -LanePainter.headHeight(at) : needsMore ? -32 : -24;
        int last = at.isTall ? at.stop : lanes == 0 ? 0 : at.edge(lanes - 1, 1);
        if (!at.isTall && lanes > 0) last = Math.max(last + 10, at.across(lanes - 1) - first - 4);
        ceiling = words.boxes().mapToInt(box -> box.y() - 3).reduce(first, Math::min);
        floor = words.boxes().mapToInt(box -> box.y() + box.height() + 2).reduce(last, Math::max);
    }

    /** Time runs downwards on a phone, and in a narrow column that cannot hold the words. */
    static LanePicture of(LaneChart chart, int width, int aside) {
        if (width <= Sizes.NARROW) return new LanePicture(best(chart, width, 0, true));
        LaneWords words = best(chart, width, aside, false);
        if (width < Sizes.WIDE && (words.missing() > 0 || words.displaced() > 2)) {
            LaneWords wide = chart.picture(Sizes.WIDE, aside).words;
            if (words.missing() > wide.missing() || words.displaced() > wide.displaced() + 2) {
                words = best(chart, width, 0, true);
            }
        }
        return new LanePicture(words);
    }

    private static LaneWords best(LaneChart chart, int width, int aside, boolean isTall) {
        LaneWords best = null;
        int least = Integer.MAX_VALUE;
        for (int room = 0; room <= MOST_ROOM && room * ROOM_COST < least; room++) {
            var words = new LaneWords(new LaneLayout(chart, width, aside, isTall, room));
            int cost = words.cost() + room * ROOM_COST;
            if (cost >= least) continue;
            best = words;
            least = cost;
            if (words.missing() == 0 && chart.arrows.size() > CROWDED) break;
        }
        return best;
    }

    public boolean isTall() {
        return at.isTall;
    }

    /** More than was asked for if a tall picture has more than seven lanes. */
    public int width() {
        return at.width;
    }

    /** With the time axis. */
    public int height() {
        return floor - ceiling + words.axis.height();
    }

    /** How many decisive labels have no room. */
    public int missing() {
        return words.missing();
    }

    /** Where a lane of a wide picture ends, from the top of the picture. */
    public Point end(int lane) {
        return new Point(at.stop, at.across(lane) - ceiling);
    }

    /** The same for its time axis. */
    public Point endOfAxis() {
        return new Point(at.stop, floor - ceiling + TimeAxis.TRACK);
    }

    /** Returns where it ends. */
    public int draw(Canvas canvas, int top) {
        canvas.open("lanes", "", 0, top - ceiling, Map.of("data-missing", "" + missing()));
        new LanePainter(canvas, words).draw();
        canvas.open("time", "", 0, 0, Map.of());
        words.axis.draw(canvas, floor);
        canvas.close();
        canvas.close();
        return top + height();
    }

    /** What the player needs to know of the picture, if it is drawn at this height. */
    public PlayerTrack track(int top) {
        int down = top - ceiling, lanes = at.chart.lanes.size();
        List<PlayerTrack.Step> steps = at.chart.steps.stream().map(place -> {
            Point p = at.point(place);
            return new PlayerTrack.Step(share(place.at()), p.x(), p.y() + down,
                    place.lane() != LaneChart.NONE);
        }).toList();
        List<PlayerTrack.Tick> ticks = at.isTall ? List.of() : words.axis.ticks.stream()
                .map(tick -> new PlayerTrack.Tick(share(tick.at()), tick.label())).toList();
        List<PlayerTrack.Moment> moments = TimeAxis.byWeight(at.chart.moments).stream()
                .map(m -> new PlayerTrack.Moment(share(m.at()), m.step(), TimeAxis.brief(m),
                        m.tone(), m.icon())).toList();
        Box plot = at.isTall ? new Box(Canvas.MARGIN - 2, down, at.width, floor)
                : new Box(at.start - 10, top, at.stop - at.start + 12, floor - ceiling);
        var lanesArea = new PlayerTrack.Lanes(at.isTall, at.start + (at.isTall ? down : 0),
                at.stop + (at.isTall ? down : 0), plot, floor + down, top + height());
        return new PlayerTrack(lanes == 0 ? null : lanesArea, steps, ticks, moments,
                words.axis.notice());
    }

    private double share(double instant) {
        return (at.along(instant) - at.start) / (double) (at.stop - at.start);
    }
}
