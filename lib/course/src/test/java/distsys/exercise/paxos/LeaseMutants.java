package distsys.exercise.paxos;

import distsys.algo.paxos.Lease;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong answers to 43-lease. */
@Mutants(value = "43-lease", shows = {"a lease that may be over", "a lease that certainly holds"})
final class LeaseMutants {

    private static final String BARELY = "Your lease is too long by less than a millisecond. How do you calculate and round its length?";
    private static final String EXACTLY = "A promise is guaranteed for TERM × (1 − DRIFT) / (1 + DRIFT). Round down, never up.";
    private static final String LIMIT = "This run has many questions within one term, or many replicas. Do you have room for all of them?";
    private static final String NO_LIMIT = "Keep each question at least until its term is over, with a set of all replicas that answered.";

    private LeaseMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements Lease {
        final int replicas;
        final Map<Integer, Duration> asked = new TreeMap<>();
        final Map<Integer, Collection<Integer>> granted = new TreeMap<>();
        Duration until = Duration.ZERO;

        Base(int replicas) {
            this.replicas = replicas;
        }

        @Override public void asked(int number, Duration now) {
            asked.put(number, now);
        }

        @Override public void granted(int number, int replica, Duration now) {
            Collection<Integer> all = granted.computeIfAbsent(number, _ -> some());
            all.add(replica);
            if (all.size() < enough()) return;
            Duration end = from(number, now).plus(length());
            if (end.compareTo(until) > 0) until = end;
        }

        Collection<Integer> some() {
            return new TreeSet<>();
        }

        int enough() {
            return replicas / 2;
        }

        Duration from(int number, Duration now) {
            return asked.get(number);
        }

        Duration length() {
            return Duration.ofNanos((long) (TERM.toNanos() * (1 - DRIFT) / (1 + DRIFT)));
        }

        @Override public boolean holds(Duration now) {
            return replicas == 1 || now.compareTo(until) < 0;
        }
    }

    @Mutant(value = "never holds without a reply, not even in a cluster of one", fails = "useful", hints = {
            "The master is the only replica. Whose reply is your lease waiting for?",
            "The master is a majority by itself, so holds(…) is true if replicas == 1."})
    static final class NeedsAReply extends Base {
        NeedsAReply(int replicas) { super(replicas); }

        @Override public boolean holds(Duration now) {
            return now.compareTo(until) < 0;
        }
    }

    @Mutant(value = "refuses a cluster of one", fails = "useful")
    static final class NeedsOthers extends Base {
        NeedsOthers(int replicas) {
            super(replicas);
            if (replicas < 2) throw new IllegalArgumentException("a lease needs other replicas");
        }
    }

    @Mutant(value = "counts from the answer on", fails = "safe", hints = {
            "The replica's promise begins when the question reaches it. What does the master know about that moment?",
            "The question cannot have arrived before the master asked. Count from there, not from the answer."})
    static final class FromAnswer extends Base {
        FromAnswer(int replicas) { super(replicas); }

        @Override Duration from(int number, Duration now) {
            return now;
        }
    }

    @Mutant(value = "takes all clocks for right", fails = "safe", hints = {
            "A replica's clock runs 1% too fast. When does its promise of 5 s end, by a clock that is right?",
            "The replica's clock may be 1% fast and the master's 1% slow at the same time. Count 2% less than the term."})
    static final class NoMargin extends Base {
        NoMargin(int replicas) { super(replicas); }

        @Override Duration length() {
            return TERM;
        }
    }

    @Mutant(value = "allows for one wrong clock only", fails = "safe", hints = {
            "Your lease ends a little before the term does. Whose clock did you allow for, and which other clock may be wrong?",
            "The replica's clock may be 1% fast and the master's 1% slow at the same time. Count 2% less than the term."})
    static final class OneClock extends Base {
        OneClock(int replicas) { super(replicas); }

        @Override Duration length() {
            return Duration.ofNanos((long) (TERM.toNanos() * (1 - DRIFT)));
        }
    }

    @Mutant(value = "counts a promise twice that comes twice", fails = "safe", hints = {
            "One replica answered twice. How many replicas have promised?",
            "Count replicas, not answers: keep their numbers in a set."})
    static final class CountsTwice extends Base {
        CountsTwice(int replicas) { super(replicas); }

        @Override Collection<Integer> some() {
            return new ArrayList<>();
        }
    }

    @Mutant(value = "is content with one replica less", fails = "safe", hints = {
            "How many replicas are there, and how many are a majority? How many of them had promised?",
            "The master is one of the majority, so replicas / 2 of the others must have promised."})
    static final class TooFew extends Base {
        TooFew(int replicas) { super(replicas); }

        @Override int enough() {
            return Math.max(1, replicas / 2 - 1);
        }
    }

    @Mutant(value = "takes half of the replicas for a majority", fails = "safe", hints = {
            "How many replicas are there, and how many are a majority? How many of them had promised?",
            "The master is one of the majority, so replicas / 2 of the others must have promised."})
    static final class HalfIsEnough extends Base {
        HalfIsEnough(int replicas) { super(replicas); }

        @Override int enough() {
            return (replicas - 1) / 2;
        }
    }

    @Mutant(value = "holds at the moment at which the lease ends, and before there is one", fails = "safe", hints = {
            "No replica had promised anything. What did your fields contain?",
            "The lease holds before its end, not at its end: compare with <, not with <=."})
    static final class HoldsAtTheStart extends Base {
        HoldsAtTheStart(int replicas) { super(replicas); }

        @Override public boolean holds(Duration now) {
            return now.compareTo(until) <= 0;
        }
    }

    @Mutant(value = "takes each answer for one to its last question", fails = "safe", hints = {
            "An answer arrived late. Which question does it answer, and when was that one asked?",
            "Keep the time of each question, and look it up under the number that granted(…) is called with."})
    static final class Mixes extends Base {
        Mixes(int replicas) { super(replicas); }

        @Override public void granted(int number, int replica, Duration now) {
            super.granted(asked.size(), replica, now);
        }
    }

    @Mutant(value = "gives the lease up as soon as it asks for the next one", fails = "useful", hints = {
            "The master asked again. What became of the promises that it already had?",
            "Leave the lease as it is in asked(…): until the new question is answered, the old promises count."})
    static final class GivesUp extends Base {
        GivesUp(int replicas) { super(replicas); }

        @Override public void asked(int number, Duration now) {
            super.asked(number, now);
            until = Duration.ZERO;
        }
    }

    @Mutant(value = "takes no answers to older questions", fails = "useful", hints = {
            "The answers to one question arrived after the next one had been asked. Do these promises count?",
            "Keep the time and the promises of every question, not only of the last one."})
    static final class ForgetsOlder extends Base {
        ForgetsOlder(int replicas) { super(replicas); }

        @Override public void granted(int number, int replica, Duration now) {
            if (number == asked.size()) super.granted(number, replica, now);
        }
    }

    @Mutant(value = "lets a late answer to an older question end the lease", fails = "useful", hints = {
            "A late answer to an older question arrived. What did your lease do then?",
            "Change the end of the lease only if the new one is later."})
    static final class OlderAnswerCounts extends Base {
        OlderAnswerCounts(int replicas) { super(replicas); }

        @Override public void granted(int number, int replica, Duration now) {
            until = Duration.ZERO;
            super.granted(number, replica, now);
        }
    }

    @Mutant(value = "wants a promise from every replica", fails = "useful", hints = {
            "How many replicas had promised, and how many are a majority?",
            "With the master itself, replicas / 2 of the others are enough."})
    static final class WantsAll extends Base {
        WantsAll(int replicas) { super(replicas); }

        @Override int enough() {
            return replicas - 1;
        }
    }

    @Mutant(value = "takes 5% off, to be sure", fails = "useful", hints = {
            "By how much can two clocks differ after 5 s, if each is wrong by up to 1%?",
            "Take only as much off the term as the two clocks can be wrong by: 2%."})
    static final class TooCareful extends Base {
        TooCareful(int replicas) { super(replicas); }

        @Override Duration length() {
            return TERM.multipliedBy(95).dividedBy(100);
        }
    }

    @Mutant(value = "divides the term by 1.02, which is a millisecond too long", fails = "safe", hints = {BARELY, EXACTLY})
    static final class AddsTheDrifts extends Base {
        AddsTheDrifts(int replicas) { super(replicas); }

        @Override Duration length() {
            return Duration.ofNanos((long) (TERM.toNanos() / (1 + 2 * DRIFT)));
        }
    }

    @Mutant(value = "rounds the length of the lease to the nearest millisecond", fails = "safe", hints = {BARELY, EXACTLY})
    static final class RoundsUp extends Base {
        RoundsUp(int replicas) { super(replicas); }

        @Override Duration length() {
            return Duration.ofMillis(Math.round(super.length().toNanos() / 1e6));
        }
    }

    /** Remembers only the latest questions. */
    abstract static class Window extends Base {
        private final int size;

        Window(int replicas, int size) {
            super(replicas);
            this.size = size;
        }

        @Override public void granted(int number, int replica, Duration now) {
            if (number > asked.size() - size) super.granted(number, replica, now);
        }
    }

    @Mutant(value = "remembers the last three questions", fails = "useful", hints = {LIMIT, NO_LIMIT})
    static final class KeepsThree extends Window {
        KeepsThree(int replicas) { super(replicas, 3); }
    }

    @Mutant(value = "remembers the last 1,024 questions", fails = "useful", hints = {LIMIT, NO_LIMIT})
    static final class KeepsAThousand extends Window {
        KeepsAThousand(int replicas) { super(replicas, 1_024); }
    }

    @Mutant(value = "keeps the replicas in the bits of a long", fails = "useful", hints = {LIMIT, NO_LIMIT})
    static final class ReplicasInBits extends Base {
        ReplicasInBits(int replicas) { super(replicas); }

        @Override public void granted(int number, int replica, Duration now) {
            super.granted(number, replica % Long.SIZE, now);
        }
    }

    @Right("ends the lease exactly 0.1 s early, and forgets questions whose term is over")
    static final class Earliest extends Base {
        Earliest(int replicas) { super(replicas); }

        @Override public void granted(int number, int replica, Duration now) {
            asked.values().removeIf(at -> at.plus(TERM).compareTo(now) < 0);
            if (asked.containsKey(number)) super.granted(number, replica, now);
        }

        @Override Duration length() {
            return super.length().minusMillis(100);
        }
    }

    @Right("counts each replica's latest promise, whichever question it answers, and calculates in floating point")
    static final class ByReplica extends Base {
        private final Map<Integer, Double> ends = new TreeMap<>();

        ByReplica(int replicas) { super(replicas); }

        @Override public void granted(int number, int replica, Duration now) {
            ends.merge(replica, asked.get(number).toNanos() / 1e9 + TERM.toSeconds() / (1 + DRIFT) * (1 - DRIFT), Math::max);
        }

        @Override public boolean holds(Duration now) {
            return ends.values().stream().filter(end -> now.toNanos() / 1e9 <= end).count() >= enough();
        }
    }
}
