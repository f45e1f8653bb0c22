package distsys.exercise.shard;

import distsys.algo.shard.Balance;
import distsys.algo.shard.Buyer;
import distsys.algo.shard.Config;
import distsys.algo.shard.Controller;
import distsys.algo.shard.Controller.Change;
import distsys.algo.shard.Layout;
import distsys.algo.shard.Served;
import distsys.algo.shard.Shards;
import distsys.algo.shard.Solo;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A run in which shards move while clients write, each to a key of its own. */
final class Moves {

    private static final Layout LAYOUT = new Layout(3, 1);
    private static final List<Integer> GROUPS = IntStream.rangeClosed(1, LAYOUT.groups()).boxed().toList();
    private static final int BUYERS = 3;
    private static final Duration END = Duration.ofMillis(4_500);

    /** Some messages come so late that their shard has moved twice since. */
    private static final Distribution DELAYS = Distribution.mixture(0.85,
            Distribution.exponential(Duration.ofMillis(1), Duration.ofMillis(8)),
            Distribution.exponential(Duration.ofMillis(20), Duration.ofMillis(120)));

    private final Outcome<Node<?>> outcome;
    private final Duration lastChange;
    private final Watched.Sent sent;

    private Moves(Outcome<Node<?>> outcome, Duration lastChange, Watched.Sent sent) {
        this.outcome = outcome;
        this.lastChange = lastChange;
        this.sent = sent;
    }

    /** Shards move, and messages are lost, duplicated and late. */
    static Moves of(Trial<Shards> trial) {
        return trial.once("moves", () -> {
            Draws draws = trial.draws(1);
            var changes = new ArrayList<Change>(List.of(new Change(Duration.ofMillis(10), new TreeSet<>(List.of(1)))));
            for (int i = 0; i < trial.length(); i++) {
                var groups = new TreeSet<Integer>();
                for (int group = 1; group <= LAYOUT.groups(); group++) if (draws.nextInt(2) == 0) groups.add(group);
                if (groups.isEmpty()) groups.add(1 + draws.nextInt(LAYOUT.groups()));
                changes.add(new Change(Duration.ofMillis(150 + draws.nextInt(900)), groups));
            }
            changes.sort((a, b) -> a.at().compareTo(b.at()));
            var sent = new Watched.Sent();
            Balance turns = Moves::divide;
            List<Supplier<? extends Node<?>>> nodes = new ArrayList<>();
            nodes.add(() -> new Controller(LAYOUT, turns, changes));
            IntFunction<Shards> make = group -> new Watched(trial.make(group), GROUPS, sent);
            for (int i = 0; i < LAYOUT.groups(); i++) nodes.add(() -> new Solo(LAYOUT, make));
            for (int i = 0; i < BUYERS; i++) {
                String key = i + "-" + draws.nextInt(1_000);
                nodes.add(() -> new Buyer(LAYOUT, key, 5 + trial.length(), Duration.ofMillis(60)));
            }
            // A parcel that changes is told by a property of its own.
            Settings settings = trial.settings().withUntil(END).withEvents(60_000).withChanging(true)
                    .withLatency(DELAYS).withLoss(0.03).withDuplication(0.1);
            return new Moves(trial.run(settings, nodes), changes.getLast().at(), sent);
        });
    }

    /** Every other shard goes to the next group that is there: much moves, which is what is wanted here. */
    private static List<Integer> divide(List<Integer> owner, java.util.Set<Integer> groups) {
        var there = new ArrayList<>(new TreeSet<>(groups));
        var next = new ArrayList<Integer>();
        int turn = (int) owner.stream().filter(group -> group == 1).count();
        for (int shard = 0; shard < Config.SHARDS; shard++) next.add(there.get((shard + turn) % there.size()));
        return next;
    }

    List<Buyer> buyers() {
        return outcome.nodes().stream().filter(node -> node instanceof Buyer).map(node -> (Buyer) node).toList();
    }

    /** Whether some group refused a request. Until then, every client stays with the first group. */
    boolean redirects() {
        return trace().ofKind(Kind.SEND).stream().anyMatch(e -> e.type().equals("NotHere"));
    }

    /** The first answer of a group that should not have answered; null if there is none. */
    Served tooLate() {
        var all = new ArrayList<Served>();
        for (Node<?> node : outcome.nodes()) if (node instanceof Solo group) all.addAll(group.served());
        return Served.tooLate(all);
    }

    /** How a parcel has changed after it was sent; null if none has. */
    String changed() {
        return sent.changed;
    }

    /** When the last configuration was made. */
    Duration lastChange() {
        return lastChange;
    }

    Trace trace() {
        return outcome.trace();
    }

    /** What pictures call this client. */
    String name(Buyer buyer) {
        return trace().nodes().get(outcome.nodes().indexOf(buyer)).name();
    }

    /** Whether some shard went from one group to another. */
    boolean moved() {
        var configs = ((Controller) outcome.nodes().getFirst()).configs();
        return configs.size() > 2;
    }
}
