package distsys;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.game.Game;
import distsys.game.Rules;
import distsys.game.Solution;
import distsys.model.Copyable;
import distsys.model.Node;
import distsys.results.TraceFile;
import distsys.run.Prints;
import distsys.run.explore.Claim;
import distsys.run.explore.Program;
import distsys.see.Shown;
import distsys.see.play.Board;
import distsys.see.play.Excerpt;
import distsys.see.play.NodeCard;
import distsys.see.play.TableJson;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A puzzle in which the player is the network: they deliver messages, fire timers and crash nodes until a claim fails. Each method that
 * sets something returns a changed copy. The manual's touch.md says how to write one.
 *
 * <p>Showing a level searches all of its positions, once. It throws an {@link IllegalArgumentException} if there are over 100,000, if the
 * model uses what the board lacks, or if the search contradicts the author.
 *
 * <p><b>Limits.</b> A level has at most five nodes and 40 messages in flight, and its output must
 * fit into 200 KB. Hints are quick up to about 30,000 positions. {@link #conversations()} and
 * {@link #rounds()} shrink a model. Any message can be lost. A crashed node restarts immediately,
 * so {@code crashes(n)} needs {@code restarts(n)}.
 *
 * <p>The board has no clocks, FIFO links, monitors, {@code client(…)} scripts, random choices or
 * claims about messages. It also refuses {@code settling()}, {@code commands(…)},
 * {@code duplicating()}, {@code within(…)} and {@code depth(…)}.
 *
 * <p><b>An impossible level</b> gets {@link #reasons} and then {@link #impossible}. Without them,
 * and without a {@link #moral}, one click solves it. Give your other levels reasons too, or players
 * can tell the two kinds apart.
 *
 * <p><b>The code</b> beside the board is the source of the nodes' classes, with the changes from
 * the {@link #original} marked. A method lights up when it takes the message's type as a parameter,
 * and a {@code case} when it begins with that type's simple name.
 *
 * @param <N> the class of the nodes
 */
public final class GameLevel<N extends Node<?>> extends Copyable<GameLevel<N>> implements Shown {

    private final Program<N> program;
    private Program<N> original;
    private Rules.Pace pace = Rules.Pace.MESSAGES;
    private String opening = "";
    private List<Class<?>> actions = List.of();
    private List<String> crashing = List.of(), code = List.of(), reasons = List.of();
    private String id = "", title = "You are the network", story = "", goal, nudge = "", limits = "", moral = "", argument = "";
    private int rightReason;
    private BiConsumer<? super N, NodeCard> card;
    private List<TableJson.Wording> wordings = List.of();

    private Game<N> game;
    private Solution solution;
    private ObjectNode json;

    GameLevel(Program<N> program) {
        this.program = program;
    }

    @Override protected void clearCaches() {
        game = null;
        solution = null;
        json = null;
    }

    // ------------------------------------------------------------------ the rules

    /** The same model before someone changed a rule. The code shows the difference, and a winner can try their moves on it. */
    public GameLevel<N> original(Exploration<N> unchanged) {
        if (!unchanged.program().ids().equals(program.ids()) || !unchanged.scope().words().equals(program.scope().words())) {
            throw new IllegalArgumentException("The original needs the same names and budgets as the level: "
                    + program.ids().size() + " nodes, " + program.ids() + "; " + program.scope().words() + ".");
        }
        return with(copy -> copy.original = unchanged.program());
    }

    /** Starts after these moves, written as in {@link #solution()}. What they take from the budgets is gone. */
    public GameLevel<N> after(String moves) {
        return with(copy -> copy.opening = Objects.requireNonNull(moves));
    }

    /** After each delivery, the sender and the receiver finish talking. This leaves out some runs, so it can hide a bug. */
    public GameLevel<N> conversations() {
        return with(copy -> copy.pace = Rules.Pace.CONVERSATIONS);
    }

    /** As {@link #conversations()}, and each timeout loses the messages in flight. */
    public GameLevel<N> rounds() {
        return with(copy -> copy.pace = Rules.Pace.ROUNDS);
    }

    /** Timers of these classes stand for a user's action, such as a write, and cost no timeout. */
    public GameLevel<N> actions(Class<?>... timers) {
        return with(copy -> copy.actions = List.of(timers));
    }

    /** Only the nodes with these names can crash. */
    public GameLevel<N> crashing(String... names) {
        return with(copy -> copy.crashing = List.of(names));
    }

    // ------------------------------------------------------------------ the words

    /** Links and progress know a level by its {@code id}: up to 60 lowercase letters, digits and hyphens. */
    public GameLevel<N> named(String id, String title) {
        if (!id.matches("[a-z0-9-]{1,60}")) {
            throw new IllegalArgumentException("A level's id looks like \"lost-update\", not \"" + id + "\".");
        }
        return with(copy -> {
            copy.id = id;
            copy.title = title;
        });
    }

    /** What the system is for, and what has been changed. */
    public GameLevel<N> story(String text) {
        return with(copy -> copy.story = text);
    }

    /** The question above the board. */
    public GameLevel<N> goal(String question) {
        return with(copy -> copy.goal = question);
    }

    /** The first hint, which must not tell whether the level can be won. */
    public GameLevel<N> nudge(String text) {
        return with(copy -> copy.nudge = text);
    }

    /** What the model leaves out. */
    public GameLevel<N> smallPrint(String text) {
        return with(copy -> copy.limits = text);
    }

    /** What a player who says "It's impossible" chooses from. On a level that can be won, all are wrong. */
    public GameLevel<N> reasons(String... choices) {
        if (rightReason > 0) throw new IllegalArgumentException("List the reasons before impossible(…), which picks one of them.");
        return with(copy -> copy.reasons = List.of(choices));
    }

    /** What the winner reads: why the rule is needed. */
    public GameLevel<N> moral(String text) {
        return with(copy -> copy.moral = text);
    }

    /**
     * Declares that the level cannot be won.
     *
     * @param reason   the right one of the {@link #reasons}, from 1
     * @param argument why no run wins, even beyond the level's budgets
     */
    public GameLevel<N> impossible(int reason, String argument) {
        if (reason < 1 || reason > reasons.size()) {
            throw new IllegalArgumentException("There is no reason " + reason + "; list them first with reasons(…), and count from 1.");
        }
        return with(copy -> {
            copy.rightReason = reason;
            copy.argument = argument;
        });
    }

    /** Fills in a node's card. Give it the same rows in every state. By default, a card lists the first five fields and the disk. */
    public GameLevel<N> cards(BiConsumer<? super N, NodeCard> description) {
        return with(copy -> copy.card = description);
    }

    /**
     * The words on a message or on a timer's button, as in {@code "yes | term 2"}, where small print follows the bar. If they are null,
     * the next label for the type applies. {@link NodeCard#status} lists the colors.
     */
    public <M> GameLevel<N> label(Class<M> type, String color, Function<? super M, String> words) {
        var added = new TableJson.Wording(type, color, message -> words.apply(type.cast(message)));
        return with(copy -> copy.wordings = Stream.concat(wordings.stream(), Stream.of(added)).toList());
    }

    /** Shows only the methods and fields with these names beside the board. */
    public GameLevel<N> code(String... members) {
        return with(copy -> copy.code = List.of(members));
    }

    // ------------------------------------------------------------------ the results

    /** How many positions can be reached, apart from those that only lack a message. */
    public int positions() {
        return searched().positions();
    }

    /** A shortest win, as in {@code "n0 Timeout; n0>n1 RequestVote(1); n1 crash"}; empty if there is none. */
    public String solution() {
        return String.join("; ", searched().moves());
    }

    /**
     * Runs a player's moves in the simulator, message by message. It needs no search.
     *
     * @throws IllegalArgumentException naming the first move that is not possible
     */
    public Run<N> replay(String moves) {
        return Cluster.<N>of(program.ids(), program.factories()).replay(game().trace(moves));
    }

    /**
     * Writes a page that needs neither Java nor a network, and says so.
     *
     * @throws IllegalArgumentException unless the name ends in {@code .html} or {@code .htm}
     */
    public String save(String file) {
        return file + ", " + TraceFile.writePage(file, () -> Board.page(json())) + " KB: open it with a browser.";
    }

    @Override public String text() {
        return Board.text(json());
    }

    @Override public String html() {
        return Board.html(json());
    }

    @Override public String toString() {
        return text();
    }

    Game<N> game() {
        if (game == null) game = new Game<>(program, new Rules(pace, opening, actions, crashing));
        return game;
    }

    private Solution searched() {
        if (solution == null) solution = search(game());
        return solution;
    }

    private static Solution search(Game<?> game) {
        try (var _ = Prints.leftOut("while all orders were tried")) {
            return Solution.of(game);
        }
    }

    /** Only a winner gets to play it, so an impossible level needs no more than its code. */
    private Game<N> searchedOriginal(boolean isPlayed) {
        try {
            var unchanged = new Game<>(original, game().rules());
            List<String> win = isPlayed ? search(unchanged).moves() : List.of();
            if (!win.isEmpty()) throw new IllegalArgumentException("It can be won too, by " + String.join("; ", win) + ".");
            return unchanged;
        } catch (IllegalArgumentException | IllegalStateException refusal) {
            throw new IllegalArgumentException("In the original: " + refusal.getMessage(), refusal);
        }
    }

    /** All that the board needs. */
    ObjectNode json() {
        if (json != null) return json;
        int shortest = searched().moves().size();
        if (shortest > 0 && rightReason > 0) throw new IllegalArgumentException("This level is not impossible: " + solution() + ".");
        if (shortest == 0 && rightReason == 0 && !(reasons.isEmpty() && moral.isEmpty())) {
            throw new IllegalArgumentException("This level cannot be won; raise its budgets, or name the reason with impossible(…).");
        }
        Claim<N> claim = program.claims().getFirst();
        String plainGoal = (claim.kind() == Claim.Kind.ALWAYS ? "Can you break “" : "Can you reach “") + claim.name() + "”?";
        ObjectNode made = JsonNodeFactory.instance.objectNode().put("id", id).put("title", title).put("story", story)
                .put("goal", goal == null ? plainGoal : goal).put("nudge", nudge).put("limits", limits)
                .put("explanation", shortest > 0 ? moral : argument)
                .put("rightReason", rightReason).put("shortest", shortest).put("positions", positions());
        reasons.forEach(made.putArray("reasons")::add);
        Game<N> unchanged = original == null ? game() : searchedOriginal(shortest > 0);
        made.set("code", Excerpt.of(game(), unchanged, code));
        made.set("table", TableJson.of(game(), card, wordings));
        if (original != null && shortest > 0) made.set("original", TableJson.of(unchanged, card, wordings));
        json = made;
        return made;
    }
}
