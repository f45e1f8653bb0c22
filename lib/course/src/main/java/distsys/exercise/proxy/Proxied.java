package distsys.exercise.proxy;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.proxy.Backend;
import distsys.algo.proxy.Forwarder;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Outcome;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The proxy under test between readers and a store, and the first thing it did against each rule. A run is read once, in the order of the
 * proxy's events.
 */
final class Proxied {

    private static final int READERS = 8, KEYS = 4;
    private static final double FAILS = 0.3;
    private static final String GONE = "null";

    private final Trace trace;
    /** By key, who waits for it, and the arrival of the question. */
    private final Map<String, Map<NodeId, Event>> waiting = new TreeMap<>();
    /** By key: the request to the store that has no response yet, and the last response that arrived. */
    private final Map<String, Event> open = new TreeMap<>(), arrived = new TreeMap<>();
    /** Who waited for the response that is being handled. */
    private final TreeSet<NodeId> failed = new TreeSet<>();
    private Event failure;
    private boolean triesAgain;

    /** What broke each property; null if nothing did. */
    Violation unanswered, wrong, twice;
    /** Whether the proxy asked and answered, and whether the store failed while somebody waited. */
    boolean asks, answers, fails;

    Proxied(Trace trace) {
        this.trace = trace;
        for (Event e : trace.events()) if (e.node() != null && e.node().index() == 0) read(e);
        told();
        waiting.forEach((key, readersOfKey) -> readersOfKey.forEach((reader, ask) -> {
            if (unanswered == null) {
                unanswered = broken("reader-waits-forever", "A reader waits forever.", reader + "'s request for \"" + key + "\" arrived at "
                        + Times.text(ask.time()) + ", and the proxy never answered it.").in(trace, ask);
                Event response = arrived.get(key);
                if (response != null) unanswered = unanswered.because(response, "This was the store's last response for that key.");
            }
        }));
    }

    static Proxied of(Trial<Forwarder> trial) {
        return trial.once("run", () -> new Proxied(run(trial)));
    }

    private static Trace run(Trial<Forwarder> trial) {
        Draws draws = trial.draws(1);
        int readers = 1 + draws.nextInt(READERS), keys = 1 + draws.nextInt(KEYS);
        double share = draws.chance(0.5) ? FAILS : 0;
        List<Supplier<? extends Node<?>>> nodes = new ArrayList<>();
        nodes.add(trial.nodes());
        nodes.add(() -> new Backend(share));
        for (int i = 0; i < readers; i++) nodes.add(() -> new Reader(keys, trial.length()));
        Outcome<Node<?>> outcome = trial.run(2, trial.settings().withUntil(Duration.ofSeconds(8))
                .withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(5))), nodes);
        return outcome.trace();
    }

    private void read(Event e) {
        MessageText message = e.message();
        if (e.kind() == Kind.DELIVER) told();
        if (!message.has("key")) return;
        String key = message.text("key");
        switch (e.kind() + " " + message.type()) {
            case "DELIVER Ask" -> waiting.computeIfAbsent(key, _ -> new TreeMap<>()).put(e.from(), e);
            case "DELIVER Fetched" -> {
                open.remove(key);
                arrived.put(key, e);
                triesAgain = false;
                if (!message.text("value").equals(GONE)) return;
                failure = e;
                failed.addAll(waiting.getOrDefault(key, Map.of()).keySet());
                fails |= !failed.isEmpty();
            }
            case "SEND Fetch" -> {
                asks = true;
                triesAgain = true;
                Event before = open.put(key, e);
                if (before == null || twice != null) return;
                twice = broken("store-asked-twice", "The store is asked twice.",
                        "The proxy asked for \"" + key + "\" at " + Times.text(before.time())
                        + " and again at " + Times.text(e.time()) + ", before the store had responded.").upTo(trace, before, e);
            }
            case "SEND Answer" -> {
                answers = true;
                failed.remove(e.to());
                if (wrong == null) wrong = judged(e, key, message.text("value"));
                // A wrong answer is an answer, too: that is another property.
                if (waiting.getOrDefault(key, Map.of()).remove(e.to()) == null) {
                    waiting.values().stream().filter(readers -> readers.containsKey(e.to())).findFirst()
                            .ifPresent(readers -> readers.remove(e.to()));
                }
            }
            default -> { }
        }
    }

    /** What is wrong with an answer to a reader; null if nothing is. */
    private Violation judged(Event answer, String key, String value) {
        Event ask = waiting.getOrDefault(key, Map.of()).get(answer.to()), response = arrived.get(key);
        String at = "At " + Times.text(answer.time()) + " the proxy ";
        if (ask == null) {
            return broken("not-what-reader-wants", "That is not what the reader wants.", at + "sent \"" + key + "\" to " + answer.to()
                    + ", which was not waiting for it.").upTo(trace, answer);
        }
        if (response == null || response.seq() < ask.seq()) {
            boolean isGone = value.equals(GONE);
            return broken(isGone ? "old-failure" : "old-picture",
                    isGone ? "An old failure." : "An old picture.",
                    at + "answered " + answer.to() + "'s request for \"" + key
                    + "\" with " + (isGone ? "null" : "a picture") + ", but the store had sent nothing since the request arrived at "
                    + Times.text(ask.time()) + ".").upTo(trace, ask, answer);
        }
        String sent = response.message().text("value");
        return sent.equals(value) ? null : broken("another-picture", "That is another picture.",
                at + "answered " + answer.to() + "'s request for \"" + key
                + "\" with something else than the store had sent.").expected(sent, value).upTo(trace, response, answer);
    }

    /** Whoever waited when the store failed has been told before the next message arrives. */
    private void told() {
        if (!failed.isEmpty() && unanswered == null) {
            unanswered = broken(triesAgain ? "proxy-tries-again-instead-passing-failure" : "failure-not-passed",
                    triesAgain ? "The proxy tries again instead of passing on a failure." : "A failure is not passed on.",
                    "At "
                    + Times.text(failure.time()) + " the store failed to send \"" + failure.message().text("key") + "\". " + failed.first()
                    + " was waiting for it, and the proxy did not tell it.").upTo(trace, failure);
        }
        failed.clear();
    }

    /** Asks for one picture or for several at a time, and then, whatever came of it, for others. */
    private static final class Reader extends Node<Object> {

        private record Next() {}

        private static final Duration PAUSE = Duration.ofMillis(40);

        private final TreeSet<String> waits = new TreeSet<>();
        private final int keys;
        private int left;

        Reader(int keys, int questions) {
            this.keys = keys;
            left = questions;
        }

        @Override protected void start() {
            after(random().exponential(PAUSE), new Next());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Forwarder.Answer(String key, String _) && key != null) waits.remove(key);
            if (!(message instanceof Next)) return;
            String key = "cat " + random().nextInt(keys);
            if (waits.add(key)) send(NodeId.of(0), new Forwarder.Ask(key));
            if (--left > 0) after(random().exponential(PAUSE), message);
        }
    }
}
