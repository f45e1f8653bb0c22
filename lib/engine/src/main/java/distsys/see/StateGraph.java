package distsys.see;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.PixelCanvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.graph.Graph;
import distsys.see.graph.Graph.Edge;
import distsys.see.graph.GraphFigure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Every state a small system can reach, and every step between them, drawn in full. The states stand in columns by the least number
 * of steps from the start; an end (a state without steps) is drawn round, a violation with a triangle and its word.
 *
 * @param <S> a state: a value with {@code equals}, such as a record
 */
public final class StateGraph<S> implements Shown {

    /** More than this nobody reads; exploring beyond it is another tool's work. */
    public static final int MOST = 40;

    private final List<S> states;
    private final List<Integer> depths;
    private final List<Edge> edges;
    private final Function<S, String> label;
    private final Predicate<S> bad, goesOn;
    /** What can still be decided in a state; null if nobody asked. */
    private final Function<S, ? extends Set<?>> valence;
    private final String badWord, title, subtitle;

    private StateGraph(List<S> states, List<Integer> depths, List<Edge> edges, Function<S, String> label, String badWord, Predicate<S> bad,
                       Predicate<S> goesOn, Function<S, ? extends Set<?>> valence, String title, String subtitle) {
        this.states = states;
        this.depths = depths;
        this.edges = edges;
        this.label = label;
        this.bad = bad;
        this.goesOn = goesOn;
        this.valence = valence;
        this.badWord = badWord;
        this.title = title;
        this.subtitle = subtitle;
    }

    /**
     * Walks from {@code start}, breadth first, until no new state is found.
     *
     * @param steps of a state: what each is called, and the state it leads to; in an order that does not change (a {@code LinkedHashMap} or {@code TreeMap})
     * @throws IllegalArgumentException if there are more than {@value #MOST} states
     */
    public static <S> StateGraph<S> from(S start, Function<? super S, ? extends Map<String, S>> steps) {
        var number = new LinkedHashMap<S, Integer>();
        var depths = new ArrayList<Integer>();
        var edges = new ArrayList<Edge>();
        var found = new ArrayList<S>();
        number.put(start, 0);
        found.add(start);
        depths.add(0);
        for (int i = 0; i < found.size(); i++) {
            int from = i;
            steps.apply(found.get(from)).forEach((name, next) -> {
                Integer to = number.get(next);
                if (to == null) {
                    if (found.size() == MOST) throw new IllegalArgumentException("more than " + MOST + " states can be reached: too many to draw; make the system smaller");
                    number.put(next, to = found.size());
                    found.add(next);
                    depths.add(depths.get(from) + 1);
                }
                edges.add(new Edge(from, to, name));
            });
        }
        return new StateGraph<>(Collections.unmodifiableList(found), List.copyOf(depths), List.copyOf(edges), String::valueOf, "", s -> false, s -> false, null, "", "");
    }

    /** How a state is written: a few words, or a few short lines. Without it, as its {@code toString}. */
    public StateGraph<S> label(Function<S, String> label) {
        return new StateGraph<>(states, depths, edges, label, badWord, bad, goesOn, valence, title, subtitle);
    }

    /** What must not be, in a word or two, and which states are so. */
    public StateGraph<S> violation(String word, Predicate<S> bad) {
        return new StateGraph<>(states, depths, edges, label, word, bad, goesOn, valence, title, subtitle);
    }

    /** Which states have steps that are not drawn: they are no ends. */
    public StateGraph<S> goesOn(Predicate<S> more) {
        return new StateGraph<>(states, depths, edges, label, badWord, bad, more, valence, title, subtitle);
    }

    /** What can still be decided in a state, told by a sign as in a {@link Walk}: a diamond, a circle for the first value, a square for the others. */
    public StateGraph<S> valence(Function<S, ? extends Set<?>> open) {
        return new StateGraph<>(states, depths, edges, label, badWord, bad, goesOn, open, title, subtitle);
    }

    /** The same graph with every step turned round, so that all lead to the first state: for what something builds on. */
    public StateGraph<S> reversed() {
        int deepest = Collections.max(depths);
        return new StateGraph<>(states, depths.stream().map(depth -> deepest - depth).toList(),
                edges.stream().map(e -> new Edge(e.to(), e.from(), e.label())).toList(), label, badWord, bad, goesOn, valence, title,
                subtitle);
    }

    /** The finding: what the reader should see. */
    public StateGraph<S> title(String finding) {
        return new StateGraph<>(states, depths, edges, label, badWord, bad, goesOn, valence, finding, subtitle);
    }

    /** What was explored; without it the counts. */
    public StateGraph<S> subtitle(String what) {
        return new StateGraph<>(states, depths, edges, label, badWord, bad, goesOn, valence, title, what);
    }

    /** How many states can be reached, the start included. */
    public int size() {
        return states.size();
    }

    /** The states in the order they were found; the first is the start. */
    public List<S> states() {
        return states;
    }

    /** How many steps there are. */
    public int steps() {
        return edges.size();
    }

    Graph content() {
        var drawn = new ArrayList<Graph.State>();
        for (S state : states) {
            List<String> open = valence == null ? List.of() : valence.apply(state).stream().map(String::valueOf).sorted().toList();
            drawn.add(new Graph.State(List.of(label.apply(state).split("\n")), depths.get(drawn.size()), bad.test(state),
                    goesOn.test(state), open));
        }
        return new Graph(drawn, edges, valence != null, badWord, title, subtitle);
    }

    @Override public String text() {
        return content().text();
    }

    @Override public String svg() {
        Graph graph = content();
        var canvas = new SvgCanvas(Sheet.GRAPH);
        int height = GraphFigure.draw(canvas, graph);
        return canvas.document(0, Canvas.WIDTH, height, graph.title(), graph.description());
    }

    @Override public String html() {
        return GraphFigure.html(content());
    }

    @Override public byte[] png() {
        Graph graph = content();
        return PixelCanvas.png(Sheet.GRAPH, canvas -> GraphFigure.draw(canvas, graph));
    }

    @Override public String toString() {
        return text();
    }
}
