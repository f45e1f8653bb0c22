package distsys.see;

import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.model.Node;
import distsys.run.explore.Label;
import distsys.run.explore.State;
import distsys.run.explore.StateSpace;
import distsys.run.explore.StateSpace.Edge;
import distsys.run.explore.Valence;
import distsys.see.html.Sizes;
import distsys.see.play.Board;
import distsys.see.play.NodeCard;
import distsys.see.play.WalkTable;
import distsys.see.play.WalkTable.Place;
import distsys.see.play.WalkTable.Step;
import distsys.see.text.Hash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A state graph to walk through on a level's board. The reader delivers envelopes and fires timers,
 * and beside the board grows their path through the graph. Each state's sign says what can still be
 * decided: a diamond for several values, a circle for the first, and a square for another.
 *
 * <p>The walk ends where the outcome is settled. It points out loops, and two steps that commute.
 * It needs no kernel, and has at most 4,000 states. Its still shows the start and the first steps.
 * Lesson 40 has an example.
 */
public final class Walk implements Shown {

    /** More states do not fit into an output, and more first steps not into the still. */
    private static final int MOST = 4_000, MOST_DRAWN = 12;

    /** How the board shows a state. {@link NodeCard#status} lists the colors. */
    public interface Look<N extends Node<?>> {

        void card(State<N> state, int node, NodeCard card);

        /** The words on the envelope or the button that takes this step. */
        String words(State<N> state, Edge step);

        String color(State<N> state, Edge step);
    }

    private final WalkTable table;
    private final String title, subtitle;

    private Walk(WalkTable table, String title, String subtitle) {
        this.table = table;
        this.title = title;
        this.subtitle = subtitle;
    }

    /**
     * A walk through a space, from its start.
     *
     * @param words   a state in lines: one for each node, and then whatever else there is to say
     * @param step    a step in words, given the state that it is taken in
     * @param valence what can still be decided
     * @throws IllegalArgumentException if there are more than 4,000 states, or several starts
     */
    public static <N extends Node<?>, T> Walk of(StateSpace<N> space,
            Function<? super State<N>, String> words,
            BiFunction<? super State<N>, Edge, String> step, Valence<N, T> valence) {
        if (space.starts().size() == 1) {
            return of(space, space.starts().getFirst(), words, step, valence);
        }
        throw new IllegalArgumentException("a run can begin in " + space.starts().size()
                + " states, because nodes draw in start(); choose one with "
                + "Walk.of(space, space.starts().get(0), …)");
    }

    /** The same from another state. */
    public static <N extends Node<?>, T> Walk of(StateSpace<N> space, int start,
            Function<? super State<N>, String> words,
            BiFunction<? super State<N>, Edge, String> step, Valence<N, T> valence) {
        return of(space, start, words, step, valence, null);
    }

    /** @param look null to put the lines on the cards, and the steps' words on the envelopes */
    public static <N extends Node<?>, T> Walk of(StateSpace<N> space, int start,
            Function<? super State<N>, String> words,
            BiFunction<? super State<N>, Edge, String> step, Valence<N, T> valence, Look<N> look) {
        var numbers = new HashMap<>(Map.of(start, 0));
        var found = new ArrayList<>(List.of(start));
        var places = new ArrayList<Place>();
        List<String> names = IntStream.range(0, space.state(start).size())
                .mapToObj(node -> space.state(start).id(node).name()).toList();
        for (int i = 0; i < found.size(); i++) {
            requireRoomFor(found.size());
            int number = found.get(i);
            State<N> state = space.state(number);
            var steps = new ArrayList<Step>();
            var said = new HashMap<String, Integer>();
            for (Edge edge : valence.isBivalent(number) ? space.steps(number) : List.<Edge>of()) {
                if (numbers.putIfAbsent(edge.to(), found.size()) == null) found.add(edge.to());
                // The board tells steps apart by their words, which random draws may share.
                String sentence = step.apply(state, edge);
                int count = said.merge(sentence, 1, Integer::sum);
                steps.add(stepOf(state, edge, sentence + (count > 1 ? " (" + count + ")" : ""),
                        look, numbers.get(edge.to())));
            }
            List<String> lines = words.apply(state).lines().toList();
            String aside = look != null ? ""
                    : String.join(" · ", lines.stream().skip(names.size()).toList());
            places.add(new Place(lines, cards(state, names, lines, look), aside,
                    valence.of(number).stream().map(String::valueOf).sorted().toList(), steps));
        }
        return new Walk(new WalkTable(names, places), "A state and the steps from it",
                "Keep the outcome open.");
    }

    private static void requireRoomFor(int states) {
        if (states <= MOST) return;
        throw new IllegalArgumentException("there are more than 4,000 states to walk through: "
                + "too many for a page; make the system smaller");
    }

    private static <N extends Node<?>> Step stepOf(State<N> state, Edge edge, String sentence,
            Look<N> look, int to) {
        Label label = edge.label();
        int from = label.kind() == Label.Kind.DELIVER ? label.from().index() : -1;
        return new Step(sentence, look == null ? sentence : look.words(state, edge),
                look == null ? "blue" : look.color(state, edge), from,
                label.node() == null ? 0 : label.node().index(), to);
    }

    private static <N extends Node<?>> List<NodeCard> cards(State<N> state, List<String> names,
            List<String> lines, Look<N> look) {
        return IntStream.range(0, names.size()).mapToObj(node ->
                WalkTable.card(names.get(node), card -> {
                    if (look != null) look.card(state, node, card);
                    else card.row("", node < lines.size() ? lines.get(node) : "");
                })).toList();
    }

    /** The task or the finding. */
    public Walk title(String words) {
        return new Walk(table, words, subtitle);
    }

    /** The line above the board. */
    public Walk subtitle(String what) {
        return new Walk(table, title, what);
    }

    /** How many states there are to walk through. */
    public int size() {
        return table.places().size();
    }

    WalkTable content() {
        return table;
    }

    private StateGraph<Integer> still() {
        var first = new LinkedHashMap<String, Integer>();
        table.places().getFirst().steps().stream().limit(MOST_DRAWN)
                .forEach(step -> first.put(step.sentence(), step.to()));
        return StateGraph.<Integer>from(0, place -> place == 0 ? first : Map.of())
                .label(place -> String.join("\n", table.places().get(place).lines().stream()
                        .limit(table.names().size()).toList()))
                .valence(place -> new TreeSet<>(table.places().get(place).open()))
                .goesOn(_ -> true).title(title).subtitle(subtitle);
    }

    private ObjectNode json() {
        return table.json().put("title", title).put("goal", subtitle);
    }

    @Override public String text() {
        return still().text().replaceFirst("data \\w+$", "data " + Hash.of(json().toString()));
    }

    @Override public String svg() {
        return still().svg();
    }

    @Override public byte[] png() {
        return still().png();
    }

    @Override public String html() {
        return Board.walk(json(), Sizes.within(still().html()));
    }

    @Override public String toString() {
        return text();
    }
}
