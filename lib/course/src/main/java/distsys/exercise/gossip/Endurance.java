package distsys.exercise.gossip;

import static distsys.exercise.gossip.Exchanges.endingAt;
import static distsys.exercise.gossip.Exchanges.naming;
import static distsys.exercise.gossip.Exchanges.received;
import static distsys.exercise.gossip.Exchanges.sent;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.gossip.Item;
import distsys.algo.gossip.Item.Version;
import distsys.algo.gossip.Sync;
import distsys.exercise.Find;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** One node under test with many keys, with many peers, or for a long time. Its peers are ours, and answer nothing. */
final class Endurance {

    /** More than a limit of 1,024 keys allows. */
    private static final int KEYS = 1_100;
    /** More peers than a long has bits. By chance, one of them is left out less than once in a billion runs. */
    private static final int NODES = 66, ROUNDS = 1_700;
    private static final Duration LONG = Duration.ofSeconds(3_700);

    private record Heard(Trace trace, List<Sync.Items> answers, Sync.Digest last, Duration lastCall) {}

    /** Says all that it has to say at the start, and then listens. */
    private static final class Listener extends Node<Object> {
        private final transient List<Sync> said;
        private final transient List<Sync.Items> answers = new ArrayList<>();
        private transient Sync.Digest last;
        private Duration lastCall = Duration.ZERO;

        Listener(List<Sync> said) {
            this.said = said;
        }

        @Override protected void start() {
            for (Sync each : said) send(NodeId.of(0), each);
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Sync.Items items) answers.add(items);
            if (!(msg instanceof Sync.Digest digest)) return;
            last = digest;
            lastCall = now();
        }
    }

    private Endurance() {}

    /** Each request comes twice, as if the first answer had been lost. Each answer must be complete, however many keys there are. */
    static void manyKeys(Trial<Node<?>> trial) {
        var items = new TreeMap<String, Item>();
        var versions = new TreeMap<String, Version>();
        for (int i = 0; i < KEYS; i++) items.put("k" + i, new Item(i, 1, NodeId.of(1)));
        items.forEach((key, item) -> versions.put(key, item.version()));
        Sync all = new Sync.Items(items, List.of()), nothing = new Sync.Digest(new TreeMap<>()), everything = new Sync.Digest(versions);
        Sync wish = new Sync.Items(new TreeMap<>(), List.copyOf(items.keySet()));
        Duration soon = Duration.ofMillis(500);

        Heard run = tell(trial, Duration.ofMillis(2_100), all, nothing, nothing);
        twice(run, answer -> answer.items().keySet(), "Your node was given " + KEYS + " items. Then n1 sent it an empty digest");
        if (run.last != null && !run.last.versions().equals(versions)) {
            var wrong = broken("digest-incomplete", "A digest is incomplete.",
                    "Your node was given " + KEYS + " items, and then it called n1.")
                    .expected(KEYS + " keys", run.last.versions().size()).in(run.trace);
            throw endingAt(wrong, sent(0, "Digest"), "n0 had been given " + KEYS + " items.");
        }
        twice(tell(trial, soon, all, wish, wish), answer -> answer.items().keySet(),
                "Your node was given " + KEYS + " items. Then n1 asked for all of them");
        twice(tell(trial, soon, everything, everything), Sync.Items::wanted,
                "Your node had no items, and n1 sent it a digest of " + KEYS + " keys");
    }

    private static void twice(Heard run, Function<Sync.Items, Collection<String>> keys, String what) {
        long named = run.answers.stream().mapToLong(answer -> Set.copyOf(keys.apply(answer)).size()).sum();
        if (named >= 2 * KEYS) return;
        Event repeated = Find.last(run.trace, received(0, "Digest").or(received(0, "Items")));
        var wrong = broken("answer-incomplete-or-missing", "An answer is incomplete or missing.",
                what + ", and did so again, as if the answer had been lost.")
                .expected(KEYS + " keys in each of the two answers", named + " keys in all").in(run.trace);
        throw endingAt(wrong, e -> e.equals(repeated), "Each of the two requests needed " + KEYS + " keys; they got " + named + " in all.");
    }

    /** A node that has been cut off may bring an old value after any length of time, so a death certificate never expires. */
    static void keepsDeaths(Trial<Node<?>> trial) {
        var heard = new TreeMap<String, Item>();
        heard.put("theirs", new Item(null, 2, NodeId.of(1)));
        Heard run = tell(trial, LONG, new Sync.Items(heard, List.of()), new Sync.Write("mine", "a"), new Sync.Write("mine", null));
        if (run.last == null) return;                                       // a node that never calls is reported as such elsewhere
        String story = "A client deleted “mine” at your node, and n1 sent it a death certificate for “theirs”. Then nothing happened for "
                + "more than an hour.";
        if (run.lastCall.compareTo(LONG.minusSeconds(3)) < 0) {
            throw broken("node-stopped-calling", "Your node has stopped calling.", story)
                    .expected("a Digest every second", "the last one at " + run.lastCall.toSeconds() + " s").in(run.trace)
                    .overdue(run.lastCall.toNanos(), LONG.toNanos(), "n0 sent no Digest");
        }
        if (run.last.versions().keySet().containsAll(List.of("mine", "theirs"))) return;
        Predicate<Event> complete = naming("mine").and(naming("theirs"));
        var wrong = broken("death-certificate-gone", "A death certificate is gone.",
                story + " A node that was cut off may still have the old value.")
                .expected("both keys in the digest", run.last.versions().keySet()).in(run.trace)
                .because(Find.last(run.trace, received(0, "Write")), "This deleted the key.")
                .because(Find.last(run.trace, sent(0, "Digest").and(complete)), "");
        throw endingAt(wrong, sent(0, "Digest").and(complete.negate()), "This was the first digest without both death certificates.");
    }

    /** In a large cluster, too, any other node may be called, and not in a fixed order. */
    static void manyPeers(Trial<Node<?>> trial) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(NODES, () -> new Listener(List.of())));
        nodes.set(0, trial.nodes());
        var next = nodes.iterator();
        Supplier<Node<?>> each = () -> next.next().get();                   // one supplier, so that they are one group()
        Trace trace = trial.run(settings(trial, Duration.ofSeconds(ROUNDS)), Collections.nCopies(NODES, each)).trace();
        List<Integer> called = trace.ofKind(Kind.SEND).stream().filter(e -> e.type().equals("Digest")).map(Event::to).map(NodeId::index)
                .toList();
        var reached = new HashSet<>(called);
        for (int peer = 1; peer < NODES; peer++) {
            if (reached.contains(peer)) continue;
            var wrong = broken("node-never-called", "A node is never called.",
                    "Of " + NODES + " nodes, n0 did not send n" + peer + " a Digest in " + ROUNDS + " s.")
                    .in(trace)
                    .expected("calls to all other nodes", "no call to n" + peer);
            throw Exchanges.calls(wrong, 0, wrong.detail());
        }
        // A walk around the ring takes the same step each time, except where it passes its own node.
        long steps = IntStream.range(1, called.size()).map(i -> Math.floorMod(called.get(i) - called.get(i - 1), NODES)).distinct().count();
        if (steps > 3) return;
        var wrong = broken("calls-not-random", "The calls are not random.", "n0 calls the other nodes in a fixed order, which begins with "
                + called.subList(0, 5) + ".").expected("a node chosen at random in each round", "a fixed order").in(trace);
        throw Exchanges.calls(wrong, 0, "The later calls followed a fixed order, too.");
    }

    private static Heard tell(Trial<Node<?>> trial, Duration until, Sync... said) {
        var outcome = trial.<Node<?>>run(2, settings(trial, until), Encounter.pair(trial, () -> new Listener(List.of(said))));
        var peer = (Listener) outcome.nodes().getLast();
        return new Heard(outcome.trace(), peer.answers, peer.last, peer.lastCall);
    }

    /** Reading the fields after each event would cost more than the run. */
    private static Settings settings(Trial<Node<?>> trial, Duration until) {
        return trial.settings().withFifo(true).withUntil(until).withEvents(Settings.KEEP).withKeep(Settings.KEEP, false);
    }
}
