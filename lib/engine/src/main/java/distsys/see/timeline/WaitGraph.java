package distsys.see.timeline;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Route;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import distsys.see.cast.Casting;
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

    static final int WIDTH = 310;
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
    int draw(Canvas canvas, List<String> names, Casting casting, int left, int top) {
        int count = names.size(), height = count < 3 ? 140 : 270, x = left + WIDTH / 2, y = top + (count < 3 ? 60 : 128);
        boolean isLabelled = count <= MOST_LABELLED;
        int radius = isLabelled ? 26 : Math.min(20, 200 / count), ring = count < 3 ? 116 : 96;
        var seats = new ArrayList<Route.Point>();
        for (int i = 0; i < count; i++) {
            double angle = 2 * Math.PI * i / count - (count == 2 ? Math.PI : Math.PI / 2);
            seats.add(new Route.Point(x + (int) Math.round(ring * StrictMath.cos(angle)),
                    y + (int) Math.round(ring * StrictMath.sin(angle))));
        }
        List<Edge> cycle = cycle();
        canvas.open("graph", "", 0, 0, Map.of());
        for (Edge edge : edges) {
            int a = names.indexOf(edge.waiter()), b = names.indexOf(edge.holder());
            if (a < 0 || b < 0) continue;
            canvas.open(cycle.contains(edge) ? Tone.HARM : Tone.WAIT);
            edge(canvas, seats.get(a), seats.get(b), radius, isLabelled ? "waits for " + edge.key() : "");
            canvas.close();
        }
        canvas.close();
        for (int i = 0; i < count; i++) party(canvas, names.get(i), casting, seats.get(i), radius, isLabelled);
        String verdict = !cycle.isEmpty() ? "the wait-for graph: deadlock"
                : edges.isEmpty() ? "no one is waiting now" : "the wait-for graph";
        canvas.open(cycle.isEmpty() ? Tone.REST : Tone.HARM);
        centred(canvas, "word", x, top + height - 4, verdict, WIDTH);
        canvas.close();
        return top + height;
    }

    /** Each edge keeps to its left, so that the two between one pair stay apart. */
    private static void edge(Canvas canvas, Route.Point from, Route.Point to, int radius, String words) {
        double length = StrictMath.hypot(to.x() - from.x(), to.y() - from.y());
        double dx = (to.x() - from.x()) / length, dy = (to.y() - from.y()) / length;
        int sideX = (int) (dy * 9), sideY = (int) (-dx * 9), inX = (int) (dx * radius), inY = (int) (dy * radius);
        Route route = Route.straight(from.x() + inX + sideX, from.y() + inY + sideY, to.x() - inX + sideX, to.y() - inY + sideY);
        Cast.arrow(canvas, route, 2, false);
        if (words.isEmpty()) return;
        int half = Math.min(50, canvas.sheet().width("lb", words) / 2);
        centred(canvas, "lb", route.at(0.5).x() + (int) (dy * (half + 6)), route.at(0.5).y() + 5 - (int) (dx * 13), words, 100);
    }

    private void party(Canvas canvas, String name, Casting casting, Route.Point seat, int radius, boolean isLabelled) {
        List<String> keys = held.stream().filter(hold -> hold.lane().equals(name)).map(Fact::key).toList();
        canvas.open("party", casting.tone(name).key(), seat.x(), seat.y(), Map.of());
        canvas.circle("tint", 0, 0, radius);
        if (radius >= 12) centred(canvas, "word", 0, 5, name, 2 * radius - 2);
        if (isLabelled && !keys.isEmpty()) centred(canvas, "axis", 0, radius + 14, "holds " + String.join(", ", keys), 70);
        canvas.close();
    }

    private static void centred(Canvas canvas, String look, int x, int base, String words, int room) {
        String fitted = canvas.sheet().fit(look, words, room);
        canvas.text(look, x - canvas.sheet().width(look, fitted) / 2, base, fitted);
    }
}
