package distsys.see.timeline;

import distsys.see.canvas.Canvas;
import distsys.see.timeline.Intervals.Bar;
import distsys.see.timeline.Intervals.Fact;
import distsys.see.timeline.Intervals.Sort;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The wait-for graph at one instant: an edge from each waiter to every other holder of the same key. */
final class WaitGraph {

    static final int WIDTH = 290;
    /** With more nodes than this, edges and locks have no words. */
    private static final int MOST_LABELLED = 4;

    record Edge(String waiter, String holder, String key) {}

    final List<Edge> edges = new ArrayList<>();
    private final List<Fact> held;

    WaitGraph(List<Bar> bars, long instant) {
        List<Fact> facts = bars.stream().filter(bar -> bar.covers(instant)).map(Bar::fact).distinct().toList();
        held = facts.stream().filter(fact -> fact.sort() == Sort.HOLD).toList();
        for (Fact wait : facts) {
            if (wait.sort() != Sort.WAIT) continue;
            held.stream().filter(hold -> hold.key().equals(wait.key()) && !hold.lane().equals(wait.lane()))
                    .forEach(hold -> edges.add(new Edge(wait.lane(), hold.lane(), wait.key())));
        }
    }

    /** The edges that lie on a cycle. */
    List<Edge> cycle() {
        return edges.stream().filter(edge -> reaches(edge.holder(), edge.waiter(), new HashSet<>())).toList();
    }

    private boolean reaches(String from, String to, Set<String> seen) {
        return from.equals(to) || seen.add(from) && edges.stream().anyMatch(e -> e.waiter().equals(from) && reaches(e.holder(), to, seen));
    }

    /** Returns where it ends. */
    int draw(Canvas canvas, List<String> names, int left, int top) {
        int count = names.size(), x = left + WIDTH / 2;
        int y = top + (count < 3 ? 90 : count == 3 ? 130 : 112), height = count < 3 ? 170 : 250;
        boolean isLabelled = count <= MOST_LABELLED;
        int radius = isLabelled ? 32 : Math.min(24, 200 / count), ring = count < 4 ? 96 : 110 - radius;
        int[] xs = new int[count], ys = new int[count];
        for (int i = 0; i < count; i++) {
            double angle = 2 * Math.PI * i / count - (count == 2 ? Math.PI : Math.PI / 2);
            xs[i] = x + (int) Math.round(ring * StrictMath.cos(angle));
            ys[i] = y + (int) Math.round(ring * StrictMath.sin(angle));
        }
        List<Edge> cycle = cycle();
        canvas.open("graph", "", 0, 0, Map.of());
        for (Edge edge : edges) {
            int a = names.indexOf(edge.waiter()), b = names.indexOf(edge.holder());
            if (a < 0 || b < 0) continue;
            double length = StrictMath.hypot(xs[b] - xs[a], ys[b] - ys[a]), dx = (xs[b] - xs[a]) / length, dy = (ys[b] - ys[a]) / length;
            // Each edge keeps to its left, so that the two between one pair stay apart.
            int sideX = (int) (dy * radius / 2), sideY = (int) (-dx * radius / 2), inX = (int) (dx * radius), inY = (int) (dy * radius);
            canvas.open("edge", cycle.contains(edge) ? "harm" : "wait", 0, 0, Map.of());
            Lanes.arrow(canvas, xs[a] + inX + sideX, ys[a] + inY + sideY, xs[b] - inX + sideX, ys[b] - inY + sideY);
            String words = canvas.sheet().fit("iv-say", "waits for " + edge.key(), 84);
            int half = canvas.sheet().width("iv-say", words) / 2;
            int middleX = (xs[a] + xs[b]) / 2 + sideX + (int) (dy * (half + 8)), middleY = (ys[a] + ys[b]) / 2 + 2 * sideY;
            if (isLabelled) canvas.haloed("iv-say", middleX - half, middleY + 4, words);
            canvas.close();
        }
        canvas.close();
        for (int i = 0; i < count; i++) {
            String name = names.get(i);
            List<String> keys = held.stream().filter(hold -> hold.lane().equals(name)).map(Fact::key).toList();
            boolean hasKeys = isLabelled && !keys.isEmpty();
            canvas.open("party", keys.isEmpty() ? "" : "work", xs[i], ys[i], Map.of());
            canvas.circle("iv-bar", 0, 0, radius);
            if (radius >= 12) canvas.text("iv-on", 0, hasKeys ? -3 : 4, canvas.sheet().fit("iv-on", name, 2 * radius - 2));
            if (hasKeys) canvas.text("iv-on", 0, 12, canvas.sheet().fit("iv-on", "holds " + String.join(",", keys), 2 * radius - 4));
            canvas.close();
        }
        canvas.text("iv-verdict", x, y + 5, cycle.isEmpty() ? "" : "deadlock");
        canvas.text("axis-mid", x, top + height - 6, edges.isEmpty() ? "no one is waiting now" : "the wait-for graph");
        return top + height;
    }
}
