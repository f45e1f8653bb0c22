package distsys.see.story;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * A time axis on which nothing takes long in which nothing happens: idle stretches are drawn short, all others at one scale, the
 * largest that folding can give.
 */
public final class Folded {

    /** How wide a folded stretch is drawn. */
    static final int FOLD = 36;
    private static final int MOST = 10;
    /** How many times larger the scale must become, or nothing is folded. */
    private static final double WORTH = 1.5;

    /** A stretch of time and where it is drawn. */
    public record Piece(long from, long to, int left, int right, boolean folded) {}

    private final List<Piece> pieces = new ArrayList<>();

    /**
     * @param instants when something happens that is shown
     * @param idle     whether nothing goes on between two of them, no message on its way
     */
    Folded(TreeSet<Long> instants, BiPredicate<Long, Long> idle, long from, long to, int left, int right) {
        var points = new TreeSet<>(instants.subSet(from, true, to, true));
        points.add(from);
        points.add(to);
        var gaps = new ArrayList<long[]>();
        long before = from;
        for (long t : points) {
            if (t > before) gaps.add(new long[] {before, t});
            before = t;
        }
        var longest = new ArrayList<>(gaps.stream().filter(g -> idle.test(g[0], g[1])).toList());
        longest.sort((a, b) -> Long.compare(b[1] - b[0], a[1] - a[0]));
        // The more is folded the larger is the scale for the rest, until the folds themselves take the room.
        double time = Math.max(1, to - from), rest = time, best = WORTH * (right - left) / time;
        int folds = 0;
        for (int n = 1; n <= Math.min(MOST, Math.min(longest.size(), gaps.size() - 1)); n++) {
            rest -= longest.get(n - 1)[1] - longest.get(n - 1)[0];
            double scale = (right - left - n * FOLD) / rest;
            if (scale <= best) continue;
            best = scale;
            folds = n;
        }
        for (int i = 0; i < folds; i++) time -= longest.get(i)[1] - longest.get(i)[0];
        place(gaps, longest.subList(0, folds), (right - left - folds * FOLD) / time, left, right);
    }

    private Folded() {}

    /** An axis on which all instants are equally far apart, for a run that has an order but no times. */
    static Folded evenly(TreeSet<Long> instants, long from, long to, int left, int right) {
        var points = new ArrayList<>(instants.subSet(from, false, to, false));
        points.addFirst(from);
        points.add(to);
        var axis = new Folded();
        int gaps = points.size() - 1, width = right - left;
        for (int i = 0; i < gaps; i++) {
            axis.pieces.add(new Piece(points.get(i), points.get(i + 1), left + i * width / gaps, left + (i + 1) * width / gaps, false));
        }
        return axis;
    }

    private void place(List<long[]> gaps, List<long[]> folds, double scale, int left, int right) {
        double x = left;
        for (long[] gap : gaps) {
            boolean folded = folds.contains(gap);
            double end = x + (folded ? FOLD : (gap[1] - gap[0]) * scale);
            Piece last = pieces.isEmpty() ? null : pieces.getLast();
            boolean longer = last != null && !folded && !last.folded();
            if (longer) pieces.set(pieces.size() - 1, new Piece(last.from(), gap[1], last.left(), (int) Math.round(end), false));
            else pieces.add(new Piece(gap[0], gap[1], (int) Math.round(x), (int) Math.round(end), folded));
            x = end;
        }
        if (pieces.isEmpty()) pieces.add(new Piece(0, 1, left, right, false));
    }

    /** The stretches in order; two that are not folded meet only on an axis that is spaced {@link #evenly}. */
    public List<Piece> pieces() {
        return pieces;
    }

    /** Where an instant is drawn. */
    int x(long time) {
        Piece first = pieces.getFirst();
        if (time <= first.from()) return first.left();
        for (Piece p : pieces) {
            double share = (double) (time - p.from()) / (p.to() - p.from());
            if (time <= p.to()) return p.left() + (int) Math.round(share * (p.right() - p.left()));
        }
        return pieces.getLast().right();
    }
}
