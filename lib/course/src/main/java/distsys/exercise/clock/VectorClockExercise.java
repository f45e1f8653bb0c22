package distsys.exercise.clock;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.clock.CausalClock;
import distsys.exercise.EveryOrder;
import distsys.exercise.clock.Conversation.Stamped;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.see.view.Description;
import distsys.trace.Causality;
import distsys.trace.Event;
import distsys.trace.Times;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write the clock of Fidge 1988 and Mattern 1989.
 *
 * <p>before(V(a), V(b)) if and only if a happened before b: Mattern 1989, theorem 10; and a stamp stays what it was.
 */
@Asks(id = "15-vector-clock", title = "15 · the vector clock", type = CausalClock.class, constructor = {int.class, int.class},
        answer = "VectorClock", visible = @Runs(seeds = 18, length = 6, nodes = {2, 3, 5}),
        explanation = "A stamp lists how many events of each process are known, so a's stamp is less than b's exactly if b's process "
                + "had heard of a. The price is one number per process in every message; no smaller stamp can do it (Charron-Bost 1991).")
@Stage(id = "stamp", title = "Stamp events", checks = {"countsThePast", "stampsStay"},
        rules = {
                @Rule(value = "An event adds one at index me, and nowhere else", mutant = "CountsAll"),
                @Rule(value = "A receipt is an event, too", mutant = "NoPlusOne"),
                @Rule(value = "A receipt takes the larger value at each index", mutant = "Replaces"),
                @Rule(value = "The new vector is kept", mutant = "ForgetsReceipts"),
                @Rule(value = "A returned list never changes", mutant = "GivesItself"),
                @Rule(value = "That holds in receive, too", mutant = "MergesInPlace")},
        task = "Write `tick` and `receive`. Every event adds one at index `me`; a receipt first takes the larger value at each index. "
                + "Keep the new vector in `known` and return it. Never change a list that you have returned.",
        calls = "new ArrayList<>(known): a copy that you can change")
@Stage(id = "compare", title = "Compare stamps", checks = {"causesAreLess", "lessIsCaused"},
        rules = {
                @Rule(value = "before is true if a happened before b", mutant = "AllGrow"),
                @Rule(value = "It is false for concurrent events", mutant = "Sums"),
                @Rule(value = "It is false for equal stamps", mutant = "AllowsEqual"),
                @Rule(value = "Integers are not compared with ==", mutant = "ByIdentity")},
        task = "Write `before(a, b)`: whether the event stamped `a` happened before the event stamped `b`. It is false for concurrent "
                + "events, and for equal stamps.",
        calls = "a.equals(b): whether two lists hold the same numbers; don't compare lists or Integers with ==")
public final class VectorClockExercise implements Exercise {

    private static final int PROCESSES = 3;
    /** One run in four begins when each process has counted 200 events already: more than a byte holds. */
    private static final int SELDOM = 4, EARLIER = 200;
    private static final String MISSED = "before(a, b) is false, but a led to b.",
            INVENTED = "before(a, b) is true, but a did not lead to b.";

    @Override public Description view() {
        return Conversation.view();
    }

    /** The graded properties judge stamps through before(…), which the first stage leaves unwritten. */
    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Work out the marked event's stamp by hand. Which entry differs from yours: the process's own, or another one?",
            "Every event, even a receipt, adds exactly one to the process's own entry. A receipt first takes the larger of the two "
                    + "values in each entry. The next event continues from the result.",
            "In `tick`, copy `known`, add one at index `me`, store the copy in `known` and return it. In `receive`, set `known` to a new "
                    + "list with the maximum at each index, and then return `tick()`."})
    @DisplayName("A stamp counts the events of each process that are known so far")
    void countsThePast(Trials<CausalClock> trials) {
        trials.each(trial -> {
            int size = trial.size();
            var talk = Conversation.of(trial, me -> clock(trial.make(size, me), size, List::copyOf, new GivenStamps()));
            for (Stamped<List<Integer>> event : talk.events()) {
                Stamped<List<Integer>> previous = talk.previous(event), sending = talk.sendingOf(event);
                List<Integer> own = previous == null ? Collections.nCopies(size, 0) : previous.stamp();
                List<Integer> heard = sending == null ? own : sending.stamp();
                int me = event.event().node().index();
                var expected = new ArrayList<Integer>();
                for (int i = 0; i < size; i++) expected.add(Math.max(own.get(i), heard.get(i)) + (i == me ? 1 : 0));
                if (expected.equals(event.stamp())) continue;
                Violation found = broken("stamp-wrong-counts", "A stamp has the wrong counts.",
                        tell(event) + ". Before that, its vector was " + own
                        + (sending == null ? "." : ", and the message carried " + heard + "."))
                        .expected(expected, event.stamp()).upTo(talk.trace(), event.event());
                throw talk.withInputs(found, event).because(event.event(), "This stamp should be " + expected + ".");
            }
        });
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "An arrival knows what its process knew and what the sender knew", mutant = "PassesOver"),
            @Rule(value = "An arrival is an event, too", mutant = "NoPlusOne"),
            @Rule(value = "before(a, b) is true for any two stamps of which the first led to the second", mutant = "AllGrow"),
            @Rule(value = "That also holds after millions of events", mutant = "Shorts")},
            hints = {
                "Work out the stamps in the report by hand. If yours differ, look at tick() and receive(…); otherwise look at "
                        + "before(…).",
                "An event knows all that its causes knew, and itself. So no component shrinks and at least one grows; the others may "
                        + "stay equal.",
                "tick() adds one at index me. receive(…) takes the maximum at each index, then ticks. Both store the result in known. "
                        + "before(a, b) is true if no component of a is larger and the lists differ."})
    @DisplayName("If a happened before b, then before(V(a), V(b)) is true")
    void causesAreLess(Trials<CausalClock> trials) {
        trials.andOnce(trial -> {
            everyOrder(trial, "before-b-false", MISSED, "before(a, b) true", (caused, less) -> less || !caused);
            Extremes.compare(trial, true, "before-b-false", MISSED);
        }).each(trial -> {
            var talk = trial.once("talk", () -> talk(trial, List::copyOf, new GivenStamps()));
            Causality truth = Causality.of(talk.trace());
            CausalClock judge = trial.make(trial.size(), 0);
            for (Stamped<List<Integer>> b : talk.events()) {
                for (Stamped<List<Integer>> a : talk.events()) {
                    if (a == b) break;
                    if (!truth.before(a.event(), b.event())) continue;
                    trial.saw("a cause");
                    if (judge.before(a.stamp(), b.stamp())) continue;
                    throw broken("before-b-false", MISSED, tell(a) + ". That led to this: " + tell(b) + "."
                            + earlier(trial))
                            .expected("before(" + a.stamp() + ", " + b.stamp() + ") true", false).upTo(talk.trace(), a.event(), b.event())
                            .because(a.event(), "This is event a.").because(b.event(), "This is event b.")
                            .becauseOfCall(trial.lastCall(), "a led to b, so this should be true.");
                }
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "A process counts its own events, and no others", mutant = "CountsAll"),
            @Rule(value = "before(a, b) is false if neither event led to the other", mutant = "Sums"),
            @Rule(value = "There can be any number of processes", mutant = "ThreeProcesses"),
            @Rule(value = "No event happened before itself", mutant = "AllowsEqual"),
            @Rule(value = "That also holds among more than 64 processes", mutant = "BitMask")},
            hints = {
                "Follow before(…) by hand with the arguments in the report. Why does it return true, and are the arguments right?",
                "Each process counts only its own events. If each stamp is larger somewhere, the events are concurrent. No event is "
                        + "before itself.",
                "Add one at index me for every event, and merge by maximum. before(a, b) is false if any component of a is larger, or "
                        + "if a.equals(b). Don't compare lists or Integers with == or !=."})
    @DisplayName("If before(V(a), V(b)) is true, then a happened before b")
    void lessIsCaused(Trials<CausalClock> trials) {
        trials.andOnce(trial -> {
            everyOrder(trial, "before-b-true", INVENTED, "before(a, b) false", (caused, less) -> caused || !less);
            Extremes.compare(trial, false, "before-b-true", INVENTED);
        }).each(trial -> {
            var talk = trial.once("talk", () -> talk(trial, List::copyOf, new GivenStamps()));
            Causality truth = Causality.of(talk.trace());
            CausalClock judge = trial.make(trial.size(), 0);
            for (Stamped<List<Integer>> b : talk.events()) {
                for (Stamped<List<Integer>> a : talk.events()) {
                    if (truth.concurrent(a.event(), b.event())) trial.saw("concurrent events");
                    if (truth.before(a.event(), b.event()) || !judge.before(copy(a.stamp()), b.stamp())) continue;
                    Violation found = a == b ? broken("before-true", "before(a, a) is true.", tell(a) + "." + earlier(trial))
                            : truth.before(b.event(), a.event())
                            ? broken("before-b-true-but-b-led", "before(a, b) is true, but b led to a.",
                                    tell(b) + ". That led to this: " + tell(a) + "."
                            + earlier(trial))
                            : broken("before-b-true", INVENTED, tell(a) + ", and " + tell(b)
                            + ". Neither led to the other." + earlier(trial));
                    throw found.expected("before(" + a.stamp() + ", " + b.stamp() + ") false", true)
                            .upTo(talk.trace(), a.event(), b.event())
                            .because(a.event(), "This is event a.").because(b.event(), a == b ? "" : "This is event b.")
                            .becauseOfCall(trial.lastCall(), a == b ? "Two equal lists with a's stamp, so this should be false."
                                    : "a did not lead to b, so this should be false.");
                }
            }
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A stamp never changes after it was returned", mutant = "GivesItself"),
            @Rule(value = "That holds however many events follow", mutant = "Recycles")},
            hints = {
                "Look at what tick() and receive(…) return. Does your code write to that same list later?",
                "A stamp is a list with one number per process. Returning or receiving a list doesn't copy it, so a later write changes "
                        + "the old stamp.",
                "Build a new list for each event and return List.copyOf(…) of it. Never write to the stamp that receive(…) is given."})
    @DisplayName("A stamp never changes after it was returned")
    void stampsStay(Trials<CausalClock> trials) {
        trials.andOnce(Extremes::stay).each(trial -> {
            var given = new GivenStamps();
            var talk = talk(trial, stamp -> stamp, given);
            for (int i = 0; i < given.lists.size(); i++) {
                Stamped<List<Integer>> then = talk.events().get(i);
                Object now = GivenStamps.reread(given.lists.get(i));
                if (then.stamp().equals(now)) continue;
                Violation found = broken("stamp-changed-after-given-out", "A stamp changed after it was given out.", tell(then)
                        + "; at the end of the run the same list reads " + now + ".").expected(then.stamp(), now)
                        .because(then.event(), "The caller keeps this list, " + then.stamp() + ".");
                Event change = given.changedBy(i).map(event -> talk.events().get(event).event()).orElse(null);
                throw change == null ? found.in(talk.trace(), then.event()) : found.upTo(talk.trace(), then.event(), change)
                        .because(change, "After this call, the list that was returned earlier no longer reads " + then.stamp() + ".");
            }
        });
    }

    /** Three processes that act once each and tell all. @param holds given whether a caused b, and whether the clock says so */
    private static void everyOrder(Trial<CausalClock> trial, String id, String headline, String expected, BinaryOperator<Boolean> holds) {
        CausalClock judge = trial.make(PROCESSES, 0);
        var known = new HashMap<List<Object>, Boolean>();
        EveryOrder.Broken f = Stamper.broken(PROCESSES, me -> clock(trial.make(PROCESSES, me), PROCESSES, List::copyOf, new GivenStamps()),
                all -> {
            List<Stamper.Stamped> events = all.stream().flatMap(List::stream).toList();
            for (Stamper.Stamped a : events) {
                for (Stamper.Stamped b : events) {
                    boolean less = known.computeIfAbsent(List.of(a.stamp(), b.stamp()), _ -> judge.before(stamp(a), stamp(b)));
                    if (!holds.apply(b.past().contains(a.name()), less)) return false;
                }
            }
            return true;
        });
        if (f != null) {
            throw broken(id, headline, f.words()).expected(expected, expected.endsWith("true") ? "false" : "true")
                    .in(f.trace());
        }
    }

    @SuppressWarnings("unchecked")
    private static List<Integer> stamp(Stamper.Stamped e) {
        return (List<Integer>) e.stamp();
    }

    private static String tell(Stamped<List<Integer>> e) {
        return e.event().node() + " stamped " + e.what() + " at " + Times.text(e.event().time()) + " with " + e.stamp();
    }

    /**
     * @param sent  what a message carries of a stamp: a copy, or the list itself
     * @param given receives the lists as the clock gave them
     */
    private static Conversation<List<Integer>> talk(Trial<CausalClock> trial, UnaryOperator<List<Integer>> sent,
            GivenStamps given) {
        return Conversation.of(trial, me -> {
            CausalClock clock = trial.make(trial.size(), me);
            for (int i = 0; i < ticked(trial); i++) clock.tick();
            return clock(clock, trial.size(), sent, given);
        });
    }

    /** How many events each process counted before the run. */
    private static int ticked(Trial<?> trial) {
        return trial.draws(1).nextInt(SELDOM) == 0 ? EARLIER : 0;
    }

    private static String earlier(Trial<?> trial) {
        return ticked(trial) == 0 ? "" : " Each process had called tick() " + ticked(trial) + " times before this run.";
    }

    /** An equal stamp of other objects, as one that has come over a network. */
    static List<Integer> copy(List<Integer> stamp) {
        return stamp.stream().mapToInt(count -> count).boxed().toList();
    }

    private static Conversation.Clock<List<Integer>> clock(CausalClock clock, int size, UnaryOperator<List<Integer>> sent,
            GivenStamps given) {
        return new Conversation.Clock<>() {
            private int latest = -1;

            @Override public List<Integer> tick() {
                return taken("tick()", clock.tick());
            }

            @Override public List<Integer> receive(List<Integer> stamp) {
                return taken("receive(" + stamp + ")", clock.receive(sent.apply(stamp)));
            }

            private List<Integer> taken(String call, List<Integer> stamp) {
                List<Integer> copy = checked(call, stamp, size);
                latest = given.add(stamp, copy, latest);
                return copy;
            }
        };
    }

    /** A copy, after a look at its shape: a list of the learner's may hold anything. */
    static List<Integer> checked(String call, List<?> stamp, int size) {
        if (stamp == null) throw broken("no-stamp", "That is no stamp.",
                call + " returned null.").expected("a list of " + size + " numbers", "null");
        if (stamp.size() != size || stamp.stream().anyMatch(count -> !(count instanceof Integer))) {
            throw broken("no-stamp", "That is no stamp.",
                    call + " returned " + stamp + ".").expected("a list of " + size + " numbers", stamp);
        }
        return stamp.stream().map(Integer.class::cast).toList();
    }
}
