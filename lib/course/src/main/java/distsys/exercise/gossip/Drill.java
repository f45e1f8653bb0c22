package distsys.exercise.gossip;

import static distsys.exercise.gossip.Exchanges.endingAt;
import static distsys.exercise.gossip.Exchanges.naming;
import static distsys.exercise.gossip.Exchanges.received;
import static distsys.exercise.gossip.Exchanges.sent;
import static distsys.exercise.gossip.Exchanges.showing;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.gossip.Item;
import distsys.algo.gossip.Item.Version;
import distsys.algo.gossip.Sync;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The cases that random runs meet rarely, or repair before they show: each way in which two items of a key can differ, once. */
final class Drill {

    /** Beyond the boxed numbers that Java shares, and with one digit more than the number before it. */
    private static final int NUMBER = 1_000;
    private static final Version MINE = version(NUMBER, 2);
    private static final List<Version> THEIRS = List.of(version(NUMBER - 1, 3), version(NUMBER, 1), MINE, version(NUMBER, 3),
            version(NUMBER + 1, 1));
    /** Pairs of an older and a newer version whose order is lost as text, in a narrower type, or when packed into one number. */
    private static final List<List<Version>> EXTREMES = List.of(List.of(version(7, 2), version(7, 10)),
            List.of(version(7, 200), version(8, 1)), List.of(version(7, 1), version(7, 257)),
            List.of(version(32_767, 2), version(32_768, 1)), List.of(version(9, 2), version(65_536, 1)),
            List.of(version(1 << 24, 2), version((1 << 24) + 1, 1)),
            List.of(version(1, 2), version(1 << 30, 1)), List.of(version(1, 2), version(2_000_000_000, 1)));
    /** So many nodes call each other for so many rounds: by chance one is left out less than once in a billion runs. */
    private static final int FEW = 4, ROUNDS = 62;

    /** @param digest the last one of the node under test; null if it has sent none */
    private record Heard(Trace trace, List<Sync.Items> answers, SortedMap<String, Version> digest) {}

    /** The only peer of the node under test. It says all that it has to say before the first round, and then listens. */
    private static final class Peer extends Node<Object> {
        private final transient List<Sync> said;
        private final List<Sync.Items> answers = new ArrayList<>();
        private SortedMap<String, Version> digest;

        Peer(List<Sync> said) {
            this.said = said;
        }

        @Override protected void start() {
            for (Sync each : said) send(NodeId.of(0), each);
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Sync.Items items) answers.add(items);
            if (msg instanceof Sync.Digest(var versions)) digest = versions;
        }
    }

    private Drill() {}

    private static Version version(int number, int by) {
        return new Version(number, NodeId.of(by));
    }

    private static Item item(Object value, Version version) {
        return new Item(value, version.number(), version.by());
    }

    /** The node gets items, then a digest and the items of another node that has the same keys in other versions. */
    static void compares(Trial<Node<?>> trial) {
        var mine = new TreeMap<String, Item>();
        var theirs = new TreeMap<String, Item>();
        for (String own : new String[] {"a", null}) {
            for (String other : new String[] {"a", "b", null}) {
                for (Version version : THEIRS) {
                    if (version.equals(MINE) && !Objects.equals(own, other)) continue;
                    String key = "k" + mine.size();
                    mine.put(key, item(own, MINE));
                    theirs.put(key, item(other, version));
                }
            }
        }
        for (List<Version> pair : EXTREMES) {
            for (List<Version> order : List.of(pair, pair.reversed())) {
                String key = "k" + mine.size();
                mine.put(key, item("", order.getFirst()));
                theirs.put(key, item("b", order.getLast()));
            }
        }
        var digest = new TreeMap<String, Version>();
        theirs.forEach((key, item) -> digest.put(key, item.version()));
        Heard run = tell(trial, List.of(new Sync.Items(mine, List.of()), new Sync.Digest(digest), new Sync.Items(theirs, List.of())));
        var sent = new TreeSet<String>();
        var wanted = new TreeSet<String>();
        for (Sync.Items answer : run.answers()) {
            sent.addAll(answer.items().keySet());
            wanted.addAll(answer.wanted());
        }
        SortedMap<String, Version> kept = run.digest();
        if (kept == null) return;                                           // a node that never calls is reported as such elsewhere
        for (String key : mine.keySet()) {
            Item own = mine.get(key), other = theirs.get(key);
            String both = "Your node was given " + key + " as " + words(own) + ". Another node has " + words(other) + ". ";
            String held = "For " + key + ", n0 had " + words(own) + ", and n1 had " + words(other) + ". ";
            if (own.isNewerThan(other) && !sent.contains(key)) {
                var wrong = broken("newer-item-not-sent", "A newer item is not sent.",
                        both + "The answer to its digest does not contain " + key + ".").in(run.trace())
                        .expected("the item of " + key, "none");
                throw endingAt(wrong, received(0, "Digest"), held + "n0 did not send it.");
            }
            if (other.isNewerThan(own) != wanted.contains(key)) {
                var wrong = broken("wrong-keys-wanted", "The wrong keys are wanted.",
                        both + "The answer to its digest " + (wanted.contains(key) ? "asks"
                        : "does not ask") + " for " + key + ".").in(run.trace())
                        .expected(request(other.isNewerThan(own), key), request(wanted.contains(key), key));
                throw endingAt(wrong, received(0, "Digest"), held + "n0 sent " + wrong.got() + ".");
            }
            Version newest = (other.isNewerThan(own) ? other : own).version();
            if (newest.equals(kept.get(key))) continue;
            var wrong = broken("node-digest-not-name", "Your node's digest does not name the newer item.",
                    both + "It sends this item, and then your node calls it.")
                    .expected(words(newest), words(kept.get(key))).in(run.trace());
            throw endingAt(showing(wrong, received(0, "Items"), 2, ""), sent(0, "Digest"),
                    held + "n0 ended up announcing " + wrong.got() + ".");
        }
    }

    /** Clients write what changes nothing that can be read here. Elsewhere it may, so each write needs a version of its own. */
    static void writes(Trial<Node<?>> trial) {
        var had = new TreeMap<String, Item>();
        had.put("same", item("a", MINE));
        had.put("gone", item(null, MINE));
        had.put("busy", item("a", version(2_000_000_000, 2)));
        var writes = List.of(new Sync.Write("same", "a"), new Sync.Write("gone", null), new Sync.Write("unknown", null),
                new Sync.Write("busy", "b"), new Sync.Write("", ""));
        var said = new ArrayList<Sync>(List.of(new Sync.Items(had, List.of())));
        said.addAll(writes);
        said.add(new Sync.Digest(new TreeMap<>()));
        Heard run = tell(trial, said);
        SortedMap<String, Version> kept = run.digest();
        if (kept == null) return;
        for (Sync.Write write : writes) {
            Item old = had.get(write.key());
            Version now = kept.get(write.key());
            if (now != null && now.by().index() == 0 && item(null, now).isNewerThan(old)) continue;
            var wrong = broken("write-no-version-own", "A write has no version of its own.", "Of the key “" + write.key() + "” n0 had "
                    + (old == null ? "no item" : words(old)) + ". A client "
                    + (write.value() == null ? "deleted it" : "set it to " + write.value())
                    + ", and then n0 sent its digest.").expected("a new version by n0", words(now)).in(run.trace());
            throw endingAt(wrong, received(0, "Write").and(naming(write.key())),
                    "After this write, n0's digest had " + words(now) + " for this key.");
        }
        for (Sync.Items answer : run.answers()) {
            for (Sync.Write write : writes) {
                Item sent = answer.items().get(write.key());
                if (sent == null || Objects.equals(sent.value(), write.value())) continue;
                var wrong = broken("item-not-hold-what-written", "An item does not hold what was written.",
                        "A client wrote the key “" + write.key() + "” at n0, which then "
                        + "sent its item to another node.").expected(words(item(write.value(), sent.version())), words(sent))
                        .in(run.trace());
                throw endingAt(wrong, received(0, "Write").and(naming(write.key())), "n0 later sent this as " + words(sent) + ".");
            }
        }
    }

    /** In the long run every node calls every other one. */
    static Trace callsEach(Trial<Node<?>> trial) {
        var trace = trial.run(FEW, trial.settings().withUntil(Duration.ofSeconds(ROUNDS)), Collections.nCopies(FEW, trial.nodes())).trace();
        var calls = trace.ofKind(Kind.SEND).stream().filter(e -> e.type().equals("Digest")).toList();
        for (NodeId node : trace.nodes()) {
            for (NodeId other : trace.nodes()) {
                boolean isCalled = calls.stream().anyMatch(e -> e.node().equals(node) && e.to().equals(other));
                if (isCalled != node.equals(other)) continue;
                var wrong = broken(isCalled ? "node-calls-itself" : "node-never-called",
                        isCalled ? "Your node calls itself." : "A node is never called.",
                        FEW + " nodes ran for " + ROUNDS + " s, and "
                        + node + (isCalled ? " sent itself a Digest." : " never sent " + other + " a Digest.")).in(trace)
                        .expected("calls to all other nodes", (isCalled ? "a call to " : "no call to ") + other);
                throw Exchanges.calls(wrong, node.index(), wrong.detail());
            }
        }
        return trace;
    }

    /** A node calls one peer per round, in no fixed order. */
    static void callsAtRandom(Trial<Node<?>> trial) {
        Trace trace = callsEach(trial);
        List<NodeId> called = trace.events().stream().filter(sent(0, "Digest")).map(Event::to).toList();
        if (called.size() > ROUNDS) {
            var wrong = broken("node-calls-too-many-peers", "Your node calls too many peers.",
                    "n0 sent " + called.size() + " digests in " + ROUNDS + " rounds.")
                    .expected("at most " + ROUNDS, called.size()).in(trace);
            throw Exchanges.calls(wrong, 0, wrong.detail());
        }
        for (int period = 1; period <= FEW && period < called.size(); period++) {
            if (!called.subList(period, called.size()).equals(called.subList(0, called.size() - period))) continue;
            var wrong = broken("calls-not-random", "The calls are not random.",
                    "n0 called " + called.subList(0, period) + " over and over.")
                    .expected("a random peer in each round", "a fixed order").in(trace);
            throw Exchanges.calls(wrong, 0, wrong.detail());
        }
    }

    /** One key differs and one does not. Only the reply's items count, since pushing would hide a reply that is incomplete. */
    static void replies(Trial<Node<?>> trial) {
        for (String value : new String[] {"tea", null}) {
            for (Version theirs : new Version[] {null, version(1, 3), version(2, 1), version(2, 2), version(2, 3), version(3, 1)}) {
                replies(trial, item(value, version(2, 2)), theirs);
            }
        }
    }

    private static void replies(Trial<Node<?>> trial, Item own, Version theirs) {
        String key = AntiEntropyStages.KEY;
        Item shared = item("rice", version(1, 1));
        var mine = new TreeMap<>(Map.of(key, own, "food", shared));
        var digest = new TreeMap<>(Map.of("food", shared.version()));
        if (theirs != null) digest.put(key, theirs);
        Heard run = tell(trial, List.of(new Sync.Items(mine, List.of()), new Sync.Digest(digest)));
        if (run.digest() != null && !own.version().equals(run.digest().get(key))) {
            var wrong = broken("digest-incomplete", "A digest is incomplete.", "For " + key + ", n0 had received " + words(own) + ".")
                    .expected(words(own.version()), words(run.digest().get(key))).in(run.trace());
            throw endingAt(wrong, sent(0, "Digest"), "For " + key + ", n0 announced " + wrong.got() + ".");
        }
        List<String> due = theirs == null || own.version().compareTo(theirs) > 0 ? List.of(key) : List.of();
        List<String> got = run.answers().stream().flatMap(answer -> answer.items().keySet().stream()).distinct().toList();
        if (got.equals(due)) return;
        var wrong = broken("node-sends-wrong-items", "Your node sends the wrong items.",
                "For " + key + ", n0 had " + words(own) + ", and n1's digest had "
                + words(theirs) + ". They agreed on food.").expected(due, got).in(run.trace());
        throw endingAt(showing(wrong, sent(0, "Items"), 2, ""), received(0, "Digest"),
                due.isEmpty() ? "n1 needed no item." : "n1 needed the item of " + key + ", and no other.");
    }

    /** Items that ask for nothing need no reply. */
    static void endsExchange(Trial<Node<?>> trial) {
        var items = new TreeMap<>(Map.of(AntiEntropyStages.KEY, item("tea", version(1, 1))));
        Heard run = tell(trial, List.of(new Sync.Items(items, List.of())));
        if (run.answers().stream().noneMatch(answer -> answer.items().isEmpty() && answer.wanted().isEmpty())) return;
        var wrong = broken("node-sends-empty-items", "Your node sends empty Items.", "n1 sent it an item, and asked for nothing.")
                .expected("no reply", "Items with both parts empty").in(run.trace());
        throw endingAt(wrong, sent(0, "Items"), "n1 had asked for nothing.");
    }

    private static String request(boolean isMade, String key) {
        return (isMade ? "a request for " : "no request for ") + key;
    }

    private static Heard tell(Trial<Node<?>> trial, List<Sync> said) {
        var peer = new Peer[1];
        var both = Encounter.pair(trial, () -> peer[0] = new Peer(said));
        Trace trace = trial.run(2, trial.settings().withFifo(true).withUntil(Duration.ofMillis(2_900)), both).trace();
        return new Heard(trace, peer[0].answers, peer[0].digest);
    }

    private static String words(Item item) {
        return (item.value() == null ? "a death certificate" : "“" + item.value() + "”") + " with " + words(item.version());
    }

    private static String words(Version version) {
        return version == null ? "no version" : "number " + version.number() + " by " + version.by();
    }
}
