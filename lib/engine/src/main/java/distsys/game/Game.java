package distsys.game;

import distsys.game.Effects.Effect;
import distsys.model.Node;
import distsys.run.Script;
import distsys.run.explore.Claim;
import distsys.run.explore.HandlerTable;
import distsys.run.explore.Label;
import distsys.run.explore.Program;
import distsys.run.explore.Scope;
import distsys.trace.Trace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The moves of a level. {@code see/play/rules.js} computes the same ones in the same order, and {@code LevelsTest} compares the two.
 *
 * @param <N> the class of the nodes
 */
public final class Game<N extends Node<?>> {

    private static final int NOBODY = -1, LONGEST_CONVERSATION = 50, MOST_MOVES = 200, LONGEST_QUOTE = 60;
    private static final int[] NONE = {};

    private final Program<N> program;
    private final Rules rules;
    private final HandlerTable<N> table;
    private final Effects effects;
    /** Its keys have only nodes. */
    private final Map<Position, Boolean> isGoal = new LinkedHashMap<>();
    private final List<Turn> opening;
    private final Position start;

    /** @throws IllegalArgumentException if the program uses what the board lacks, or the opening cannot be played */
    public Game(Program<N> program, Rules rules) {
        Limits.requirePlayable(program, rules);
        this.program = program;
        this.rules = rules;
        table = new HandlerTable<>(program);
        effects = new Effects(table, rules, program.scope().crashes());
        Scope scope = program.scope();
        var first = new Position(table.firstStates().stream().mapToInt(Integer::intValue).toArray(), sorted(table.firstMessages()),
                new int[] {scope.timeouts(), scope.crashes(), scope.duplicates()});
        if (table.firstStates().stream().anyMatch(state -> table.node(state) instanceof Script)) {
            throw new IllegalArgumentException("A level cannot show a client(…) script; write the client as a node class.");
        }
        opening = follow(first, rules.opening());
        start = opening.isEmpty() ? first : opening.getLast().to();
        if (isWon(start)) throw new IllegalArgumentException("This level is won before its first move; check its claim.");
    }

    public Program<N> program() {
        return program;
    }

    public Rules rules() {
        return rules;
    }

    public HandlerTable<N> table() {
        return table;
    }

    public Effects effects() {
        return effects;
    }

    /** After the opening. */
    public Position start() {
        return start;
    }

    /** The winning combinations of the nodes' states that have been met. */
    public List<int[]> knownGoals() {
        return isGoal.keySet().stream().filter(isGoal::get).map(Position::nodes).toList();
    }

    /** Whether an {@code always} claim is false here, or a {@code sometimes} claim true. */
    public boolean isWon(Position at) {
        return isWon(at.nodes());
    }

    private boolean isWon(int[] nodes) {
        Claim<N> claim = program.claims().getFirst();
        return isGoal.computeIfAbsent(new Position(nodes.clone(), NONE, NONE),
                _ -> table.satisfies(claim, nodes) == (claim.kind() == Claim.Kind.SOMETIMES));
    }

    /** All moves from a position; none once it is won. */
    public List<Turn> turns(Position at) {
        var all = new ArrayList<Turn>();
        if (isWon(at)) return all;
        List<Integer> mail = Arrays.stream(at.mail()).boxed().toList();
        for (int message : mail.stream().distinct().toList()) {
            var rest = new ArrayList<>(mail);
            rest.remove(Integer.valueOf(message));
            int to = receiver(message), state = at.nodes()[to];
            int partner = rules.pace() == Rules.Pace.MESSAGES ? NOBODY : table.message(message).from().index();
            for (Effect effect : effects.arrival(state, message)) offer(all, at, rest, to, effect, partner);
            offer(all, at, mail, to, fault(Label.Kind.DOUBLE, message, state), NOBODY);
            offer(all, at, rest, to, fault(Label.Kind.LOSE, message, state), NOBODY);
        }
        for (int node = 0; node < at.nodes().length; node++) {
            for (Effect effect : effects.events(at.nodes()[node])) offer(all, at, mail, node, effect, NOBODY);
        }
        return all;
    }

    private Effect fault(Label.Kind kind, int message, int state) {
        List<Label> steps = List.of(table.fault(kind, message));
        String name = effects.nameOf(message);
        return kind == Label.Kind.LOSE ? new Effect("lose " + name, "", null, state, List.of(), List.of(), steps, null)
                : new Effect("duplicate " + name, "", null, state, List.of(message), List.of(Position.DUPLICATES), steps, null);
    }

    /** Adds the turn that begins with this effect, if the budgets allow it. {@code node} and {@code partner} then finish talking. */
    private void offer(List<Turn> all, Position at, List<Integer> waiting, int node, Effect first, int partner) {
        int[] nodes = at.nodes().clone(), left = at.left().clone();
        for (int budget : first.costs()) {
            if (left[budget] == 0) return;
            if (left[budget] > 0) left[budget]--;
        }
        var mail = new ArrayList<>(waiting);
        var steps = new ArrayList<Label>();
        if (rules.pace() == Rules.Pace.ROUNDS && first.costs().contains(Position.TIMEOUTS)) {
            for (int message : mail) steps.add(table.fault(Label.Kind.LOSE, message));
            mail.clear();
        }
        var talk = new ArrayDeque<Integer>();
        Effect effect = first;
        for (int actor = node; ; effect = effects.arrival(nodes[actor], talk.remove()).getFirst()) {
            if (effect.failure() != null) throw new IllegalStateException(effect.failure());
            nodes[actor] = effect.next();
            steps.addAll(effect.steps());
            for (int sent : effect.sends()) {
                boolean isReply = partner != NOBODY && (receiver(sent) == node || receiver(sent) == partner);
                (isReply ? talk : mail).add(sent);
            }
            // The rest of a conversation could overwrite the evidence.
            if (talk.isEmpty() || isWon(nodes)) break;
            if (steps.size() > LONGEST_CONVERSATION) {
                throw new IllegalArgumentException("The conversation after " + first.event() + " never ends; use single messages.");
            }
            actor = receiver(talk.element());
        }
        mail.addAll(talk);
        boolean isIdle = first.costs().isEmpty() && mail.size() == waiting.size() && Arrays.equals(nodes, at.nodes());
        all.add(new Turn(first.text(), steps, new Position(nodes, sorted(mail), left), isIdle));
    }

    /**
     * Plays moves that are separated by semicolons or line breaks.
     *
     * @throws IllegalArgumentException naming the first one that is not possible
     */
    public List<Turn> follow(Position from, String moves) {
        List<String> texts = moves.replace(';', '\n').lines().map(String::strip).filter(text -> !text.isEmpty())
                .limit(MOST_MOVES + 1).toList();
        if (texts.size() > MOST_MOVES) throw new IllegalArgumentException("A game has at most " + MOST_MOVES + " moves.");
        var played = new ArrayList<Turn>();
        for (String text : texts) {
            List<Turn> possible = turns(played.isEmpty() ? from : played.getLast().to());
            played.add(possible.stream().filter(turn -> turn.text().equals(text)).findFirst()
                    .orElseThrow(() -> impossible(played.size() + 1, text, possible)));
        }
        return played;
    }

    private static IllegalArgumentException impossible(int number, String text, List<Turn> possible) {
        List<String> choices = possible.stream().filter(turn -> !turn.isIdle()).map(Turn::text).toList();
        return new IllegalArgumentException("Move " + number + ", “" + text.substring(0, Math.min(text.length(), LONGEST_QUOTE))
                + "”, is not possible; " + (choices.isEmpty() ? "the game is over." : "choose from: " + String.join("; ", choices) + "."));
    }

    /** The opening and then these moves, message by message. */
    public Trace trace(String moves) {
        Stream<Turn> turns = Stream.concat(opening.stream(), follow(start, moves).stream());
        return table.trace(turns.flatMap(turn -> turn.steps().stream()).toList(), "the moves of a game");
    }

    private int receiver(int message) {
        return table.message(message).to().index();
    }

    private static int[] sorted(List<Integer> numbers) {
        var array = new int[numbers.size()];
        Arrays.setAll(array, numbers::get);
        Arrays.sort(array);
        return array;
    }
}
