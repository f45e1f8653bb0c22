package distsys.exercise.clock;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.clock.LogicalClock;
import distsys.exercise.EveryOrder;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.see.view.Description;
import distsys.trace.Causality;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write the clock of Lamport 1978, rules IR1 and IR2.
 *
 * <p>What rules IR1 and IR2 of Lamport 1978, p. 560, ask of a clock, and that nothing else moves it.
 */
@Asks(id = "15-lamport-clock", title = "15 · the Lamport clock", type = LogicalClock.class, answer = "LamportClock",
        explanation = "Every event counts one, and every message carries the count, so along a chain of causes the stamps grow. The "
                + "converse does not hold: C(a) < C(b) does not tell you that a happened before b. That takes a vector clock.")
public final class LamportClockExercise implements Exercise {

    /** More than an int holds. */
    private static final long LARGE = 5_000_000_000L;
    private static final String NOT_LATER = "An arrival is not later than its sending.";

    @Override public Trace ownRun(Trial<?> trial) {
        return Greeter.run(trial, () -> (LogicalClock) trial.make());
    }

    @Override public Description view() {
        return Conversation.view();
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "The stamps of one process grow with each event", mutant = "TickStandsStill"),
            @Rule(value = "They grow even if an earlier stamp arrives", mutant = "SetBack")},
            hints = {
                "Look at the calls that returned the two stamps. What was time before and after each? Did both store what they returned?",
                "Every event moves the clock forward, even the arrival of a message with an old stamp.",
                "tick() adds one to time. receive(stamp) sets time to one more than the larger of time and stamp. Both store the new "
                        + "value, as a long, and then return it."})
    @DisplayName("Each event of a process is stamped later than the one before it")
    void processOrder(Trials<LogicalClock> trials) {
        trials.andOnce(trial -> {
            everyOrder(trial, "clock-not-move-forward", "The clock did not move forward.",
                    "more for each event of a process", LamportClockExercise::grow);
            Conversation.Clock<Long> clock = clock(trial);
            long arrival = clock.receive(LARGE), next = clock.tick();
            if (next <= arrival) {
                throw broken("clock-not-keep-large-stamp", "The clock did not keep a large stamp.",
                        "A message stamped " + LARGE + " arrived. The arrival was stamped "
                        + arrival + ", and the next event " + next + ".").expected("more than " + arrival, next)
                        .becauseOfCall(trial.lastCall() - 1, "").becauseOfCall(trial.lastCall(), "This is not later than the arrival.");
            }
        }).each(trial -> {
            var talk = talk(trial);
            for (Conversation.Stamped<Long> b : talk.events()) {
                Conversation.Stamped<Long> a = talk.previous(b);
                if (a == null || a.stamp() < b.stamp()) continue;
                Violation found = broken("clock-not-move-forward", "The clock did not move forward.",
                        b.event().node() + " stamped " + a.what() + " with " + a.stamp()
                        + " and then, at "
                        + Times.text(b.event().time()) + ", " + b.what() + " with " + b.stamp() + ".")
                        .expected("more than " + a.stamp(), b.stamp()).upTo(talk.trace(), a.event(), b.event());
                throw talk.withInputs(found, b).because(b.event(), b.stamp() + " is not later than " + a.stamp() + ".");
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "An arrival has a later stamp than its sending", mutant = "PassesOver"),
            @Rule(value = "A stamp is a long", mutant = "Ints")},
            hints = {
                "Compare the message's stamp with the receiver's time just before it arrived. What does receive(…) return for those "
                        + "two?",
                "Rule IR2: an arrival's stamp is greater than the message's stamp. Equal is not enough.",
                "In receive(stamp), take the larger of time and stamp, then add one. Store and return the result, with no cast to int."})
    @DisplayName("A message's arrival is stamped later than its sending")
    void messageOrder(Trials<LogicalClock> trials) {
        trials.andOnce(trial -> {
            everyOrder(trial, "arrival-not-later-than-sending", NOT_LATER,
                    "more than the message's stamp", LamportClockExercise::arriveLater);
            long stamp = clock(trial).receive(LARGE);
            if (stamp <= LARGE) {
                throw broken("arrival-not-later-than-sending", NOT_LATER,
                        "The first event of a process was the arrival of a message stamped " + LARGE + ". It was stamped "
                        + stamp + ".").expected("more than " + LARGE, stamp);
            }
        }).each(trial -> {
            var talk = talk(trial);
            for (Conversation.Stamped<Long> arrival : talk.events()) {
                Conversation.Stamped<Long> sending = talk.sendingOf(arrival);
                if (sending == null) continue;
                if (talk.previous(arrival) != null && talk.previous(arrival).stamp() > sending.stamp()) trial.saw("a message from behind");
                if (talk.previous(arrival) != null && talk.previous(arrival).stamp() < sending.stamp()) trial.saw("a message from ahead");
                if (talk.previous(arrival) != null && talk.previous(arrival).stamp().equals(sending.stamp())) {
                    trial.saw("a message of equal stamp");
                }
                if (sending.stamp() < arrival.stamp()) continue;
                throw broken("arrival-not-later-than-sending", NOT_LATER, sending.event().node() + " sent a message stamped "
                        + sending.stamp() + "; "
                        + arrival.event().node() + " received it at " + Times.text(arrival.event().time()) + " and stamped the arrival "
                        + arrival.stamp() + ".")
                        .expected("more than " + sending.stamp(), arrival.stamp()).upTo(talk.trace(), sending.event(), arrival.event())
                        .because(arrival.event(), arrival.stamp() + " is not later than the message's " + sending.stamp() + ".");
            }
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "Nothing but events moves the clock", mutant = "TimeOfDay"),
            @Rule(value = "An event counts one; on an arrival the clock moves to one more than the larger of the two stamps",
                    mutant = "CountsTwo"),
            @Rule(value = "An arrival counts one even if the clock is ahead of the message", mutant = "TicksFirst"),
            @Rule(value = "An event counts one, however large the stamps are", mutant = "Doubles")},
            hints = {
                "Redo the event in the report by hand. Where does your code's result depart from the expected stamp?",
                "The clock starts at 0, and each event counts exactly once. An arrival first catches up with the message, and then "
                        + "counts.",
                "tick() adds one. receive(stamp) takes the larger of the two values, not their sum, and only then adds one. Use only "
                        + "longs, and no time of day."})
    @DisplayName("Nothing moves the clock but the events that happened before")
    void onlyThePast(Trials<LogicalClock> trials) {
        trials.ifNever("did your clock move").andOnce(trial -> {
            if (!LongLife.lags(trial.make())) LongLife.countsOne(trial);
        }).each(trial -> {
            var talk = talk(trial);
            Causality truth = Causality.of(talk.trace());
            List<Conversation.Stamped<Long>> events = talk.events();
            for (Conversation.Stamped<Long> b : events) {
                long past = events.stream().filter(a -> truth.before(a.event(), b.event())).count();
                if (past < events.indexOf(b)) trial.saw("concurrent events");
                if (!b.stamp().equals(events.getFirst().stamp())) trial.acted();
                countsOne(talk, b);
            }
        });
    }

    /** Step by step: the number of earlier events is a bound, too, but concurrent events leave room below it for a step of two. */
    private static void countsOne(Conversation<Long> talk, Conversation.Stamped<Long> event) {
        Conversation.Stamped<Long> previous = talk.previous(event), sending = talk.sendingOf(event);
        long own = previous == null ? 0 : previous.stamp();
        long most = (sending == null ? own : Math.max(own, sending.stamp())) + 1;
        if (event.stamp() <= most) return;
        String before = previous == null ? "It was its first event" : "Its previous event was stamped " + own;
        Violation found = broken("clock-moved-too-far", "The clock moved too far.",
                event.event().node() + " stamped " + event.what() + " at "
                + Times.text(event.event().time()) + " with " + event.stamp() + ". " + before
                + (sending == null ? "." : ", and the message was stamped " + sending.stamp() + "."))
                .expected(most, event.stamp()).upTo(talk.trace(), event.event());
        throw talk.withInputs(found, event).because(event.event(), "This stamp should be " + most + ".");
    }

    private static Conversation<Long> talk(Trial<LogicalClock> trial) {
        return trial.once("talk", () -> fresh(trial));
    }

    private static Conversation<Long> fresh(Trial<LogicalClock> trial) {
        return Conversation.of(trial, _ -> clock(trial));
    }

    private static Conversation.Clock<Long> clock(Trial<LogicalClock> trial) {
        LogicalClock clock = trial.make();
        return new Conversation.Clock<>() {
            @Override public Long tick() {
                return clock.tick();
            }

            @Override public Long receive(Long stamp) {
                return clock.receive(stamp);
            }
        };
    }

    private static boolean grow(List<List<Stamper.Stamped>> all) {
        for (List<Stamper.Stamped> mine : all) {
            for (int i = 1; i < mine.size(); i++) if ((Long) mine.get(i).stamp() <= (Long) mine.get(i - 1).stamp()) return false;
        }
        return true;
    }

    private static boolean arriveLater(List<List<Stamper.Stamped>> all) {
        return all.stream().flatMap(List::stream).allMatch(e -> e.arrived() == null || (Long) e.stamp() > (Long) e.arrived());
    }

    /** Three processes that act once each and tell all. */
    private static void everyOrder(Trial<LogicalClock> trial, String id, String headline, String expected,
            Predicate<List<List<Stamper.Stamped>>> holds) {
        EveryOrder.Broken f = Stamper.broken(3, _ -> clock(trial), holds);
        if (f != null) throw broken(id, headline, f.words()).expected(expected, "less").in(f.trace());
    }
}
