package distsys.exercise.clock;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.clock.Lock;
import distsys.algo.clock.MutualExclusion;
import distsys.algo.clock.MutualExclusion.Grant;
import distsys.exercise.EveryOrder;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.run.explore.Network;
import distsys.trace.Causality;
import distsys.trace.Event;
import distsys.trace.LogLine;
import distsys.trace.Plural;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write the lock of Lamport 1978, p. 561, rules 1 to 5.
 *
 * <p>Conditions I to III of Lamport 1978, p. 561, on links that keep the order; and what an entry may cost.
 */
@Asks(id = "15-lock", title = "15 · the lock", type = Lock.class, answer = "QueueLock",
        explanation = "No process decides: all keep the same queue, and a later stamp from every process means that no earlier request can "
                + "still be on its way. So one silent process stops all; that is the price, and the reason for consensus in part 4.",
        // four and five processes, too: with three, a link that mixes up the order seldom does harm
        visible = @Runs(seeds = 40, length = 6, nodes = {2, 3, 4, 5}), submission = @Runs(seeds = 320, length = 12, nodes = {2, 3, 5, 7}))
public final class LockExercise implements Exercise {

    private static final String ENTERED = "did a process of yours enter", TWO_INSIDE = "Two processes are inside at the same time.";
    private static final String NEVER_SERVED = "A request was never served.";
    /** So many events of a run that does not end are shown. */
    private static final int BEGINNING = 60;
    /** So many processes ask in the run in which one of them lags behind, and all have asked by that time. */
    private static final int ASKING = 5;
    private static final Duration ALL_ASKED = Duration.ofMillis(25);
    /** The lines that say whether a process is inside. */
    private static final List<String> STAY = List.of("enter", "leave");

    /** One stay inside; {@code leave} is null if the run ended first. */
    private record Stay(Event enter, Event leave) {}

    @Override public Search<?, ?> search() {
        return Search.of(LockSearch::run).steps(LockSearch.STEPS)
                .checking("exclusive", (trial, run) -> oneInside(trial, run.trace(), "two-processes-inside-same-time", TWO_INSIDE))
                .checking("informed", (trial, run) -> toldOfLeaving(trial, run.trace()))
                .checking("inOrder", (trial, run) -> noOvertaking(trial, run.trace()))
                .checking("served", run -> {
                    // A lock with many timers of its own may use up the events while a request is rightly waiting.
                    if (run.ending() != Outcome.Ending.BUDGET) allServed(run, "request-never-served", NEVER_SERVED);
                });
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "A process enters only if its request is the first in its queue", mutant = "AnswersSuffice"),
            @Rule(value = "It enters only after every other process has sent it something with a later stamp", mutant = "HeardFromAny"),
            @Rule(value = "Requests with equal stamps are ordered by process", mutant = "TiesByArrival"),
            @Rule(value = "That also holds when the stamps have grown large", mutant = "BoxedStamps"),
            @Rule(value = "That also holds among more than 64 processes", mutant = "HeardBits"),
            @Rule(value = "That also holds however long a message or an owner takes", mutant = "LosesPatience"),
            @Rule(value = "That also holds however many processes are waiting", mutant = "ShortQueue"),
            @Rule(value = "The smaller stamp comes first, however large the number of its process is", mutant = "PackedOrder")},
            hints = {
                "Stop at the second entry, and compare queue and heard of the two processes. Which of them should have waited?",
                "Rule 5 has two parts: your request is first in your queue, and every other process has sent you something later. All "
                        + "must order requests alike: by stamp, then by process.",
                "Queue every request, your own too, with the stamp that was sent, and remove it only on its owner's release. Update "
                        + "clock and heard on every message. Enter only if queue.first() is yours and heard is later than it for all "
                        + "peers()."})
    @DisplayName("At most one process is inside")
    void exclusive(Trials<Lock<?>> trials) {
        trials.ifNever(ENTERED).andOnce(trial -> {
            everyOrder(trial);
            oneInside(trial, longRun(trial).trace(), "long-run-two-processes", "In a long run, two processes are inside at the same time.");
            oneInside(trial, Scripted.duel(trial, true).trace(), "among-many-processes-two",
                    "Among many processes, two are inside at the same time.");
            oneInside(trial, Scripted.crowd(trial).trace(), "while-many-processes-wait",
                    "While many processes wait, two are inside at the same time.");
            oneInside(trial, Scripted.follower(trial).trace(), "among-many-processes-one",
                    "Among many processes, one enters although an earlier one is inside.");
        }).each(trial -> oneInside(trial, run(trial).trace(), "two-processes-inside-same-time", TWO_INSIDE));
    }

    private static void oneInside(Trial<Lock<?>> trial, Trace trace, String id, String headline) {
        List<Stay> stays = stays(trace);
        if (!stays.isEmpty()) trial.acted();
        for (int i = 1; i < stays.size(); i++) {
            Stay a = stays.get(i - 1), b = stays.get(i);
            if (a.leave() != null && a.leave().seq() < b.enter().seq()) continue;
            throw broken(id, headline, b.enter().node() + " entered at " + Times.text(b.enter().time()) + ", but " + a.enter().node()
                    + " had been inside since " + Times.text(a.enter().time()) + ".")
                    .expected("at most 1 inside", "2, " + a.enter().node() + " and " + b.enter().node())
                    .upTo(trace, a.enter(), b.enter());
        }
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules =
            @Rule(value = "A process enters only after it has been told that the previous owner has left", mutant = "CountsOnTime"),
            hints = {
                "Look at the step in which the second process entered. What made it believe that the resource was free?",
                "Only a message can prove that the previous owner has left. Time passing proves nothing.",
                "Broadcast Release in release(), and remove another process's request only when its Release arrives. Enter only when "
                        + "yours is first and all peers() have sent a later stamp."})
    @DisplayName("A process that enters has been told that the previous owner has left")
    void informed(Trials<Lock<?>> trials) {
        trials.ifNever("did a process of yours enter after another one").each(trial -> toldOfLeaving(trial, run(trial).trace()));
    }

    private static void toldOfLeaving(Trial<Lock<?>> trial, Trace trace) {
        Causality truth = Causality.of(trace);
        List<Stay> stays = stays(trace);
        for (int i = 1; i < stays.size(); i++) {
            trial.acted();
            Stay a = stays.get(i - 1), b = stays.get(i);
            if (a.leave() == null || a.leave().seq() > b.enter().seq()) continue;                // two inside: another property says so
            if (!a.enter().node().equals(b.enter().node())) trial.saw("an entry after another");
            if (truth.before(a.leave(), b.enter())) continue;
            throw broken("process-entered-by-luck", "A process entered by luck.",
                    a.enter().node() + " left at " + Times.text(a.leave().time()) + ", and "
                    + b.enter().node() + " entered at " + Times.text(b.enter().time()) + ". No message could have told it that "
                    + a.enter().node() + " had left.").expected("a chain of messages from one to the other", "none")
                    .upTo(trace, a.leave(), b.enter());
        }
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A request that happened before another is served before it", mutant = "DeafClock"),
            @Rule(value = "That also holds for a process that has received fewer messages than the others", mutant = "CountsArrivals")},
            hints = {
                "Compare the stamps of the two marked requests. Does the later one have the larger stamp? If so, why did it go first?",
                "Requests are served in stamp order. That respects happened-before only if the stamps come from a Lamport clock.",
                "On every message, set clock to one more than the larger of clock and msg.stamp(). Add one before you request. Queue "
                        + "each request under its sender's stamp, and enter only by rule 5."})
    @DisplayName("A request that happened before another is served before it")
    void inOrder(Trials<Lock<?>> trials) {
        trials.ifNever(ENTERED).andOnce(trial -> {
            lagging(trial);
            noOvertaking(trial, Scripted.duel(trial, false).trace());
        }).each(trial -> {
            Trace trace = run(trial).trace();
            if (hasEqualStamps(trace)) trial.saw("equal stamps");
            noOvertaking(trial, trace);
        });
    }

    /**
     * The last process to ask has heard only the request before its own, and that one's process has heard all the others. In random runs
     * all processes receive about as many messages, so clocks that merely count them stay close together.
     */
    private static void lagging(Trial<Lock<?>> trial) {
        var settings = trial.settings().withFifo(true).withLatency(Distribution.constant(Duration.ofNanos(1_000)));
        List<Supplier<Node<?>>> nodes = Collections.nCopies(ASKING, trial.nodes());
        // The seed decides when each process first asks, so a short run tells us the order.
        List<Integer> askers = MutualExclusion.grants(trial.run(settings.withUntil(ALL_ASKED), nodes).trace()).stream()
                .map(g -> g.request().node().index()).distinct().toList();
        if (askers.size() < ASKING) return;                 // it used up the events: another property says so
        var held = new Fault.Clog(Duration.ZERO, ALL_ASKED, askers.subList(0, ASKING - 2), List.of(askers.getLast()));
        noOvertaking(trial, trial.run(settings.withFaults(List.of(held)), nodes).trace());
    }

    private static void noOvertaking(Trial<Lock<?>> trial, Trace trace) {
        Causality truth = Causality.of(trace);
        List<Grant> grants = MutualExclusion.grants(trace);
        for (Grant a : grants) {
            if (a.enter() != null) trial.acted();
            for (Grant b : grants) {
                if (a == b || b.enter() == null) continue;
                if (truth.concurrent(a.request(), b.request())) {
                    trial.saw("concurrent requests");
                    continue;
                }
                if (!truth.before(a.request(), b.request()) || a.enter() == null || a.enter().seq() < b.enter().seq()) continue;
                throw broken("later-request-overtook-earlier-one", "A later request overtook an earlier one.",
                        b.request().node() + " asked at "
                        + Times.text(b.request().time()) + ", after it had heard of " + a.request().node() + "'s request of "
                        + Times.text(a.request().time()) + ". But it entered first, at " + Times.text(b.enter().time()) + ".")
                        .expected(a.request().node() + " before " + b.request().node(), b.request().node() + " first")
                        .upTo(trace, a.request(), b.request(), b.enter());
            }
        }
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 2, rules = @Rule(value = "Every request is served", mutant = "LooksSeldom"),
            hints = {
                "Look at the waiting process at the end. Whose request is first in its queue, and from whom has it heard nothing later?",
                "Every request needs a later message from each peer, and must leave every queue when it is released. Any message can be "
                        + "the one that lets you enter.",
                "Queue and broadcast your Request. Acknowledge each one that arrives, with a later stamp. In release(), remove your "
                        + "request and broadcast Release; the receivers remove it, too. Test rule 5 after every message while "
                        + "waiting()."})
    @DisplayName("Every request is served")
    void served(Trials<Lock<?>> trials) {
        trials.andOnce(trial -> {
            Outcome<?> outcome = longRun(trial);
            // A lock with many timers of its own may use up the events while a request is rightly waiting.
            if (outcome.ending() == Outcome.Ending.QUIET) allServed(outcome, "long-run-request-never-served",
                    "In a long run, a request was never served.");
            for (Outcome<?> large : List.of(Scripted.crowd(trial), Scripted.duel(trial, false))) {
                if (large.ending() == Outcome.Ending.QUIET) allServed(large, "among-many-processes-request",
                        "Among many processes, a request was never served.");
            }
        }).each(trial -> {
            Outcome<?> outcome = run(trial);
            allServed(outcome, "request-never-served", NEVER_SERVED);
            Trace trace = outcome.trace();
            if (MutualExclusion.grants(trace).stream().anyMatch(g -> waited(g, trace))) trial.saw("a process waits for another");
            int wanted = 3 * trial.size(), asked = MutualExclusion.grants(outcome.trace()).size();
            if (asked < wanted && outcome.ending() == Outcome.Ending.QUIET) {
                throw broken("some-requests-never-made", "Some requests were never made.",
                        "Each of the " + trial.size() + " processes wants the resource 3 times.")
                        .expected(wanted + " requests", asked).in(outcome.trace());
            }
        });
    }

    private static void allServed(Outcome<?> outcome, String id, String headline) {
        for (Grant g : MutualExclusion.grants(outcome.trace())) {
            if (g.enter() != null) continue;
            boolean endless = outcome.ending() == Outcome.Ending.BUDGET;
            String end = endless ? "the run was stopped after " + Plural.of(outcome.trace().total(), "event")
                    : outcome.ending() == Outcome.Ending.TIME ? "the run ended, long after its last fault" : "every message had arrived";
            Violation waits = broken(id, headline, g.request().node() + " asked at " + Times.text(g.request().time())
                    + " and was still waiting when " + end + ".").expected("an entry for each request", "none for this one");
            throw endless ? waits.beginning(outcome.trace(), BEGINNING) : waits.in(outcome.trace(), g.request());
        }
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 1, rules =
            @Rule(value = "An entry costs at most 3(N − 1) messages", mutant = "AcknowledgesToAll"),
            hints = {
                "Follow one request to its release, and count the messages of each type.",
                "An entry needs N − 1 each of Request, Acknowledge and Release, and nothing else.",
                "Broadcast Request and Release once each. Send Acknowledge only in reply to a Request, and only to its sender."})
    @DisplayName("An entry costs at most 3(N − 1) messages")
    void cost(Trials<Lock<?>> trials) {
        trials.ifNever(ENTERED).andOnce(trial -> cheap(trial, Scripted.duel(trial, true))).each(trial -> {
            Outcome<?> outcome = run(trial);
            cheap(trial, outcome);
            trials.note("Last run: " + Plural.of(outcome.sent(), "message") + " for "
                    + Plural.of(MutualExclusion.entries(outcome.trace()), "entry") + ", with N = " + trial.size() + ".");
        });
    }

    private static void cheap(Trial<Lock<?>> trial, Outcome<?> outcome) {
        int entries = MutualExclusion.entries(outcome.trace()), size = outcome.nodes().size();
        if (entries > 0) trial.acted();
        long most = 3L * (size - 1) * MutualExclusion.grants(outcome.trace()).size();
        if (outcome.sent() <= most) return;
        Violation many = broken("too-many-messages", "Too many messages.",
                size + " processes sent " + Plural.of(outcome.sent(), "message") + " for "
                + Plural.of(entries, "entry") + ".").expected("at most " + most, outcome.sent());
        throw outcome.ending() == Outcome.Ending.BUDGET ? many.beginning(outcome.trace(), BEGINNING) : many.in(outcome.trace());
    }

    /** Two processes, then three, in every order that FIFO links allow. */
    private static void everyOrder(Trial<Lock<?>> trial) {
        Supplier<Node<?>> nodes = trial.nodes();
        for (int n = 2; n <= 3; n++) {
            EveryOrder.Broken f = EveryOrder.broken(n, Network.FIFO, () -> new Replayed(nodes), s -> s.nodes().stream()
                    .filter(r -> r.last(STAY).equals("enter")).count() <= 1);
            if (f == null) continue;
            Event[] entries = f.trace().ofKind(distsys.trace.Kind.LOG).stream().filter(e -> LogLine.of(e).text().equals("enter"))
                    .toArray(Event[]::new);
            throw broken("two-processes-inside-same-time", TWO_INSIDE,
                    f.words()).expected("at most 1 inside", "2").upTo(f.trace(), entries);
        }
    }

    private static Outcome<Node<?>> run(Trial<Lock<?>> trial) {
        return trial.once("lock", () -> fresh(trial));
    }

    private static Outcome<Node<?>> fresh(Trial<Lock<?>> trial) {
        var settings = trial.settings().withFifo(true)
                // No delay is too long to happen, so a process that waits for time instead of for an answer is found out.
                // On slow networks many wait at the same time, on fast ones they wait in turn.
                .withLatency(Distribution.exponential(Duration.ofMillis(1), Duration.ofMillis(trial.draws(1).pick(List.of(5L, 15L, 60L)))));
        return trial.run(settings, trial.nodes());
    }

    /** Three processes: when one has left, the two others know the same, and their next requests have equal stamps. */
    private static Outcome<Node<?>> longRun(Trial<Lock<?>> trial) {
        Supplier<Node<?>> locks = trial.nodes();
        Supplier<Node<?>> node = () -> new Punctual(locks);
        return trial.run(trial.settings().withFifo(true), List.of(node, node, node));
    }

    private static List<Stay> stays(Trace trace) {
        var stays = new ArrayList<Stay>();
        for (Event e : trace.ofKind(distsys.trace.Kind.LOG)) {
            String line = LogLine.of(e).text();
            if (line.equals("enter")) stays.add(new Stay(e, null));
            if (!line.equals("leave")) continue;
            for (int i = stays.size() - 1; i >= 0; i--) {
                if (!stays.get(i).enter().node().equals(e.node())) continue;
                stays.set(i, new Stay(stays.get(i).enter(), e));
                break;
            }
        }
        return stays;
    }

    /** Two requests of different processes say the same; for a Lamport lock that means that they carry the same stamp. */
    private static boolean hasEqualStamps(Trace trace) {
        var asker = new HashMap<String, NodeId>();
        for (Event e : trace.ofKind(distsys.trace.Kind.SEND)) {
            if (e.type().equals("Request") && !asker.computeIfAbsent(e.payload(), _ -> e.from()).equals(e.from())) return true;
        }
        return false;
    }

    /** Whether another process was inside when this request was made. */
    private static boolean waited(Grant g, Trace trace) {
        return stays(trace).stream().anyMatch(s -> s.enter().seq() < g.request().seq() && s.leave() != null
                && s.leave().seq() > g.request().seq());
    }
}
