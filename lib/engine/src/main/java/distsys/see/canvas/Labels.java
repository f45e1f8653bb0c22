package distsys.see.canvas;

import distsys.see.canvas.Route.Point;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Finds a place for every label, so that none covers another, a mark or a node's line. It tries the places offered, best first, and then
 * a shorter text. The name of an arrow is never written on another arrow, nor close to one with a different name: it would name the wrong
 * one. A label that must not be missing can go further away, as a {@link #callout}. Mirrored by {@code live/labels.js}.
 */
public final class Labels {

    /** A rectangle on the picture. */
    public record Box(int x, int y, int width, int height) {
        public boolean overlaps(Box o) {
            return x < o.x + o.width && o.x < x + width && y < o.y + o.height && o.y < y + height;
        }

        public Box grown(int sideways, int upAndDown) {
            return new Box(x - sideways, y - upAndDown, width + 2 * sideways, height + 2 * upAndDown);
        }

        public static Box around(Point p, int reach) {
            return new Box(p.x(), p.y(), 0, 0).grown(reach, reach);
        }
    }

    /**
     * A label and where its first base line starts.
     *
     * @param text   may have several lines
     * @param leader the thin line to what it names; null if it stands right beside that
     */
    public record Placed(String look, String text, int x, int y, Box box, Route leader) {
        public void draw(Canvas canvas) {
            if (leader != null) leader.draw(canvas, "leader", 0);
            String[] lines = text.split("\n");
            for (int i = 0; i < lines.length; i++) canvas.haloed(look, x, y + i * box.height() / lines.length, lines[i]);
        }
    }

    /** Where a label may stand: a corner of its box at a point. */
    public record Spot(int x, int y, Corner corner) {}

    public enum Corner { TOP_LEFT, TOP_RIGHT, BOTTOM_LEFT, BOTTOM_RIGHT, BOTTOM_MIDDLE, TOP_MIDDLE }

    /** {@code name} of an arrow; null for any other line. */
    public record Segment(Route route, String name) {}

    /** Words this close would run together. */
    private static final int GAP = 3;

    /** The name of an arrow keeps this far away from other arrows: the first if it can, else the second. */
    private static final int[] APART = {14, 7};

    /** What a leader costs besides its length, in pixels, for each arrow and for each mark or node's line that it crosses. */
    private static final int OVER_ARROW = 30, OVER_RESERVED = 90;

    /** Where a callout may stand, seen from what it names; the nearest first. */
    private static final List<Spot> OFFSETS = offsets();

    private final Sheet sheet;
    private final Box area;
    private final List<Box> reserved = new ArrayList<>(), words = new ArrayList<>();
    private final List<Segment> lines = new ArrayList<>();
    private int hidden, mostCrossings = Integer.MAX_VALUE - 1;

    public Labels(Sheet sheet, Box area) {
        this.sheet = sheet;
        this.area = area;
    }

    /** Nothing may be written here. */
    public void reserve(int x, int y, int width, int height) {
        reserve(new Box(x, y, width, height));
    }

    public void reserve(Box box) {
        reserved.add(box);
    }

    /** Better not to write across this. */
    public void avoid(int x1, int y1, int x2, int y2) {
        lines.add(new Segment(Route.straight(x1, y1, x2, y2), null));
    }

    /** An arrow: no other may have its name here. */
    public void arrow(Segment arrow) {
        lines.add(arrow);
    }

    /** No label across more than so many lines; without a limit, the place that crosses the fewest wins. */
    public void mostCrossings(int most) {
        mostCrossings = most;
    }

    /** How many labels found no place. */
    int hidden() {
        return hidden;
    }

    /** Places one of {@code texts} (longest first) at one of {@code spots} (best first); null, and counted, if there is no room. */
    public Placed place(String look, List<String> texts, List<Spot> spots) {
        Placed placed = tryPlace(look, texts, spots, null);
        if (placed == null) hidden++;
        return placed;
    }

    /** As {@link #place}, for what may be missing without a word: event numbers. */
    public Placed tryPlace(String look, List<String> texts, List<Spot> spots) {
        return tryPlace(look, texts, spots, null);
    }

    /** As {@link #tryPlace}, for the name of an {@link #arrow}. */
    public Placed tryPlace(String look, List<String> texts, List<Spot> spots, Segment arrow) {
        for (String text : texts) {
            if (text.isEmpty()) continue;
            int width = width(look, text);
            for (int apart : arrow == null ? new int[] {0} : APART) {
                Placed best = null;
                int fewest = mostCrossings + 1;
                for (int i = 0; i < spots.size() && fewest > 0; i++) {
                    Placed candidate = at(look, text, width, spots.get(i));
                    if (!free(candidate.box()) || arrow != null && namesAnother(candidate.box(), arrow, apart)) continue;
                    int crossings = crossings(candidate.box());
                    if (crossings < fewest) {
                        best = candidate;
                        fewest = crossings;
                    }
                }
                if (best != null) return taken(best);
            }
        }
        return null;
    }

    /**
     * Places one of {@code texts} where no line crosses it, with a leader to one of {@code targets}: as short a one as there is, and never
     * through other words. Null if there is no such place. Takes time in proportion to the marks and lines of the picture.
     *
     * @param radius of what is at the targets: the leader ends there
     */
    public Placed callout(String look, List<String> texts, List<Point> targets, int radius) {
        return callout(look, texts, targets, radius, Double.MAX_VALUE);
    }

    /** The same with a short leader that crosses nothing, for a label that is not worth a longer one. */
    public Placed shortCallout(String look, String text, List<Point> targets) {
        return callout(look, List.of(text), targets, 0, OVER_ARROW + 10);
    }

    private Placed callout(String look, List<String> texts, List<Point> targets, int radius, double dearest) {
        Placed best = null;
        double least = dearest;
        for (String text : texts) {
            int width = width(look, text);
            for (Point target : targets) {
                for (Spot offset : OFFSETS) {
                    if (Math.hypot(offset.x(), offset.y()) >= least) break;
                    Placed p = inside(at(look, text, width, new Spot(target.x() + offset.x(), target.y() + offset.y(), offset.corner())));
                    if (!free(p.box()) || crossings(p.box()) > 0) continue;
                    Route leader = leader(p.box(), target, radius);
                    double cost = cost(leader, target);
                    if (cost < least) {
                        best = new Placed(look, text, p.x(), p.y(), p.box(), leader);
                        least = cost;
                    }
                }
            }
            // A shorter text is worth it only if it is much nearer.
            least -= OVER_RESERVED;
        }
        if (best == null) return null;
        lines.add(new Segment(best.leader(), null));
        return taken(best);
    }

    private static List<Spot> offsets() {
        var all = new ArrayList<Spot>();
        for (int dy = 4; dy <= 160; dy += 6) {
            for (int dx : new int[] {0, 16, 32, 52, 76, 110, 160}) {
                if (Math.hypot(dx, dy) < 16) continue;
                all.add(new Spot(dx, -dy, dx == 0 ? Corner.BOTTOM_MIDDLE : Corner.BOTTOM_LEFT));
                all.add(new Spot(dx, dy, dx == 0 ? Corner.TOP_MIDDLE : Corner.TOP_LEFT));
                if (dx == 0) continue;
                all.add(new Spot(-dx, -dy, Corner.BOTTOM_RIGHT));
                all.add(new Spot(-dx, dy, Corner.TOP_RIGHT));
            }
        }
        all.sort(Comparator.comparingInt(s -> s.x() * s.x() + s.y() * s.y()));
        return List.copyOf(all);
    }

    private static Route leader(Box from, Point to, int radius) {
        int x = Math.clamp(to.x(), from.x(), from.x() + from.width()), y = Math.clamp(to.y(), from.y(), from.y() + from.height());
        Point end = Route.straight(x, y, to.x(), to.y()).at(1 - radius / Math.max(radius + 1, Math.hypot(to.x() - x, to.y() - y)));
        return Route.straight(x, y, end.x(), end.y());
    }

    public boolean runsThroughWords(Route line) {
        for (Box b : words) if (line.crosses(b)) return true;
        return false;
    }

    private double cost(Route leader, Point target) {
        if (runsThroughWords(leader)) return Double.MAX_VALUE;
        double cost = Math.hypot(leader.x1() - target.x(), leader.y1() - target.y());
        Box own = Box.around(target, 1);
        for (Box b : reserved) if (!b.overlaps(own) && leader.crosses(b)) cost += OVER_RESERVED;
        for (Segment s : lines) if (s.route().distance(target) > 2 && meet(leader, s.route())) cost += OVER_ARROW;
        return cost;
    }

    /** Whether a short straight line crosses or touches another. */
    private static boolean meet(Route leader, Route other) {
        int steps = 1 + (int) Math.hypot(leader.x2() - leader.x1(), leader.y2() - leader.y1()) / 8;
        for (int i = 0; i <= steps; i++) if (other.crosses(Box.around(leader.at((double) i / steps), 4))) return true;
        return false;
    }

    private Placed taken(Placed placed) {
        words.add(placed.box());
        return placed;
    }

    private int width(String look, String text) {
        int widest = 0;
        for (String line : text.split("\n")) widest = Math.max(widest, sheet.width(look, line));
        return widest;
    }

    private Placed at(String look, String text, int width, Spot spot) {
        double size = sheet.size(look);
        int ascent = (int) Math.ceil(size * 0.82), height = (ascent + (int) Math.ceil(size * 0.26)) * text.split("\n").length;
        int left = switch (spot.corner()) {
            case TOP_LEFT, BOTTOM_LEFT -> spot.x();
            case TOP_RIGHT, BOTTOM_RIGHT -> spot.x() - width;
            case TOP_MIDDLE, BOTTOM_MIDDLE -> spot.x() - width / 2;
        };
        int top = switch (spot.corner()) {
            case TOP_LEFT, TOP_RIGHT, TOP_MIDDLE -> spot.y();
            case BOTTOM_LEFT, BOTTOM_RIGHT, BOTTOM_MIDDLE -> spot.y() - height;
        };
        boolean centred = "middle".equals(sheet.of("n", look).get("text-anchor"));
        return new Placed(look, text, centred ? left + width / 2 : left, top + ascent, new Box(left - GAP, top, width + 2 * GAP, height),
                null);
    }

    /** Moved sideways, if it sticks out of the picture. */
    private Placed inside(Placed p) {
        Box b = p.box();
        int shift = Math.max(area.x() - b.x(), Math.min(0, area.x() + area.width() - b.x() - b.width()));
        return new Placed(p.look(), p.text(), p.x() + shift, p.y(), new Box(b.x() + shift, b.y(), b.width(), b.height()), null);
    }

    /** Something that is placed by other rules, such as a speech bubble, has taken this room. */
    public void take(Box box) {
        words.add(box);
    }

    /** Whether the box is in the picture, and clear of all words and of all that is reserved. */
    public boolean free(Box b) {
        if (b.x() < area.x() || b.x() + b.width() > area.x() + area.width()) return false;
        if (b.y() < area.y() || b.y() + b.height() > area.y() + area.height()) return false;
        for (Box t : reserved) if (t.overlaps(b)) return false;
        for (Box t : words) if (t.overlaps(b)) return false;
        return true;
    }

    private boolean namesAnother(Box b, Segment arrow, int apart) {
        Box near = b.grown(apart, apart);
        for (Segment s : lines) {
            if (s.name() != null && !s.equals(arrow) && s.route().crosses(s.name().equals(arrow.name()) ? b : near)) return true;
        }
        return false;
    }

    /** How many lines run through the letters. */
    public int crossings(Box b) {
        Box letters = b.grown(1 - GAP, -1);
        int n = 0;
        for (Segment s : lines) if (s.route().crosses(letters)) n++;
        return n;
    }
}
