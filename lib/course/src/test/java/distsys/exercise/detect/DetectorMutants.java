package distsys.exercise.detect;

import distsys.algo.detect.Clocks;
import distsys.algo.detect.Detector;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;

/** Wrong failure detectors. */
@Mutants(value = "14-detector", shows = {"a false alarm", "a crash", "a step forward", "a step back"})
final class DetectorMutants {

    private DetectorMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    abstract static class Base implements Detector {
        final double budget;
        final Deque<Long> gaps = new ArrayDeque<>();
        long last = -1;

        Base(double budget) {
            this.budget = budget;
        }

        long time(Clocks now) {
            return now.steady();
        }

        boolean counts(long gap) {
            return true;
        }

        @Override public void heartbeat(Clocks now) {
            if (last >= 0 && counts(time(now) - last)) gaps.addLast(time(now) - last);
            if (gaps.size() > 200) gaps.removeFirst();
            last = time(now);
        }

        @Override public boolean suspects(Clocks now) {
            return gaps.size() >= 10 && time(now) - last > timeout();
        }

        long timeout() {
            return exceededBy((int) (budget * gaps.size()));
        }

        long exceededBy(int many) {
            var sorted = gaps.stream().sorted().toList();
            return sorted.get(sorted.size() - 1 - many);
        }
    }

    @Mutant(value = "waits for 2.2 times the mean gap, whatever the budget is", fails = "withinBudget", hints = {
            "The constructor is told a budget. Does your timeout depend on it?",
            "Sort the gaps seen so far. With a budget of 0.05, the timeout is the gap that 5% of them exceed; with 0.4, that 40% "
                    + "exceed."})
    static final class TwiceTheMean extends Base {
        TwiceTheMean(double budget) {
            super(budget);
        }

        @Override long timeout() {
            return (long) (2.2 * gaps.stream().mapToLong(gap -> gap).average().orElse(0));
        }
    }

    @Mutant(value = "treats a timeout as proof of a crash: dead is dead", fails = "takenBack", hints = {
            "The process was suspected, and then it sent a heartbeat. Is it dead?",
            "A timeout proves nothing. Record every heartbeat, above all one from a process that you suspect, and answer "
                    + "suspects(…) from the last heartbeat alone."})
    static final class DeadIsDead extends Base {
        private boolean dead;

        DeadIsDead(double budget) {
            super(budget);
        }

        @Override public boolean suspects(Clocks now) {
            if (gaps.size() >= 10 && time(now) - last > timeout()) dead = true;
            return dead;
        }
    }

    @Mutant(value = "does not hear heartbeats of a process that it suspects", fails = "takenBack", hints = {
            "The process was suspected, and then it sent a heartbeat. Is it dead?",
            "A timeout proves nothing. Record every heartbeat, above all one from a process that you suspect, and answer "
                    + "suspects(…) from the last heartbeat alone."})
    static final class Deaf extends Base {
        Deaf(double budget) {
            super(budget);
        }

        @Override public void heartbeat(Clocks now) {
            if (!suspects(now)) super.heartbeat(now);
        }
    }

    @Mutant(value = "takes a suspicion back only after the third heartbeat", fails = "takenBack", hints = {
            "The process was suspected, and then it sent a heartbeat. How many heartbeats does your detector need before it "
                    + "believes it?",
            "One heartbeat is enough: it takes back every suspicion immediately."})
    static final class Grudging extends Base {
        private int owed;

        Grudging(double budget) {
            super(budget);
        }

        @Override public void heartbeat(Clocks now) {
            owed = super.suspects(now) ? 3 : Math.max(0, owed);
            super.heartbeat(now);
            owed--;
        }

        @Override public boolean suspects(Clocks now) {
            return owed > 0 || super.suspects(now);
        }
    }

    @Mutant(value = "suspects at any silence until it has seen enough gaps", fails = "takenBack", hints = {
            "How much does your detector know about this network after one or two heartbeats? And what does it answer then?",
            "While it has seen fewer than ten gaps, suspects(…) returns false."})
    static final class SuspectsStrangers extends Base {
        SuspectsStrangers(double budget) {
            super(budget);
        }

        @Override public boolean suspects(Clocks now) {
            return gaps.size() < 30 ? time(now) > last : super.suspects(now);
        }
    }

    @Mutant(value = "suspects as soon as it has seen three gaps", fails = "takenBack", hints = {
            "How many gaps had your detector seen when it suspected the process?",
            "A few gaps say little about a network. Return false until you have seen ten gaps, which takes eleven heartbeats."})
    static final class Hurried extends Base {
        Hurried(double budget) {
            super(budget);
        }

        @Override public boolean suspects(Clocks now) {
            return gaps.size() >= 3 && time(now) - last > timeout();
        }
    }

    @Mutant(value = "begins after ten heartbeats, which are nine gaps, with a generous timeout", fails = "takenBack", hints = {
            "How many gaps had your detector seen when it suspected the process?",
            "A few gaps say little about a network. Return false until you have seen ten gaps, which takes eleven heartbeats."})
    static final class NineGaps extends Base {
        NineGaps(double budget) {
            super(budget);
        }

        @Override public boolean suspects(Clocks now) {
            return gaps.size() >= 9 && time(now) - last > 1.5 * timeout();
        }
    }

    @Mutant(value = "allows for 5% of the heartbeats, whatever the budget is", fails = "inTime", hints = {
            "The constructor is told a budget. Does your timeout depend on it?",
            "Sort the gaps seen so far. With a budget of 0.05, the timeout is the gap that 5% of them exceed; with 0.4, that 40% "
                    + "exceed."})
    static final class AlwaysFive extends Base {
        AlwaysFive(double budget) {
            super(0.05);
        }
    }

    @Mutant(value = "waits for the mean gap and two standard deviations, whatever the budget is", fails = "inTime", hints = {
            "The constructor is told a budget. Does your timeout depend on it?",
            "Sort the gaps seen so far. With a budget of 0.05, the timeout is the gap that 5% of them exceed; with 0.4, that 40% "
                    + "exceed."})
    static final class TwoDeviations extends Base {
        TwoDeviations(double budget) {
            super(budget);
        }

        @Override long timeout() {
            double mean = gaps.stream().mapToLong(g -> g).average().orElseThrow();
            double variance = gaps.stream().mapToDouble(g -> (g - mean) * (g - mean)).average().orElseThrow();
            return (long) (mean + 2 * Math.sqrt(variance));
        }
    }

    @Mutant(value = "never waits less than a quarter of a second", fails = "inTime", hints = {
            "How often do heartbeats arrive on this network? And what is the shortest timeout that your detector can have?",
            "Leave out any smallest value in milliseconds: where heartbeats come every 10 ms, 250 ms is an age."})
    static final class AtLeast extends Base {
        AtLeast(double budget) {
            super(budget);
        }

        @Override long timeout() {
            return Math.max(250, super.timeout());
        }
    }

    @Mutant(value = "waits for the mean gap", fails = "withinBudget", hints = {
            "How many of all gaps are longer than the mean one? How many may be longer than your timeout?",
            "Sort the gaps seen so far. With a budget of 0.05, the timeout is the gap that 5% of them exceed."})
    static final class MeanGap extends Base {
        MeanGap(double budget) {
            super(budget);
        }

        @Override long timeout() {
            return (long) gaps.stream().mapToLong(g -> g).average().orElseThrow();
        }
    }

    @Mutant(value = "learns only from gaps that were not suspected", fails = "withinBudget", hints = {
            "Your detector suspected a process, and then a heartbeat arrived. What did it learn from that long gap?",
            "Record every gap, above all those during which you suspected. Otherwise you learn only from the punctual heartbeats."})
    static final class Survivors extends Base {
        Survivors(double budget) {
            super(budget);
        }

        @Override boolean counts(long gap) {
            return gaps.size() < 10 || gap <= timeout();
        }
    }

    @Mutant(value = "takes the budget for the share that does not exceed", fails = "withinBudget", hints = {
            "How many of the gaps that you have seen are longer than your timeout? How many may be?",
            "A budget of 0.05 means that 5% of the gaps may be longer than the timeout, and 95% are shorter. Yours is the other "
                    + "way round."})
    static final class OtherTail extends Base {
        OtherTail(double budget) {
            super(budget);
        }

        @Override long timeout() {
            return exceededBy(gaps.size() - 1 - (int) (budget * gaps.size()));
        }
    }

    @Mutant(value = "a fixed timeout of 110 ms", fails = "withinBudget", hints = {
            "How long are the gaps on this network? Your detector has seen dozens of them.",
            "A fixed timeout fits one network only. Sort the gaps seen so far. With a budget of 0.05, the timeout is the gap that "
                    + "5% of them exceed."})
    static final class Hasty extends Base {
        Hasty(double budget) {
            super(budget);
        }

        @Override long timeout() {
            return 110;
        }
    }

    @Mutant(value = "a fixed timeout of a second", fails = "inTime", hints = {
            "How often do heartbeats arrive on this network, and how long does your detector wait?",
            "A fixed timeout fits one network only. Sort the gaps seen so far. With a budget of 0.05, the timeout is the gap that "
                    + "5% of them exceed."})
    static final class Fixed extends Base {
        Fixed(double budget) {
            super(budget);
        }

        @Override long timeout() {
            return 1_000;
        }
    }

    @Mutant(value = "waits twice the longest gap ever seen", fails = "inTime", hints = {
            "How many gaps were longer than your timeout? How many may be, with this budget?",
            "The longest gap ever seen is too careful. Use up the budget: with 0.05, the timeout is the gap that 5% of all gaps "
                    + "exceed."})
    static final class Longest extends Base {
        Longest(double budget) {
            super(budget);
        }

        @Override long timeout() {
            return 2 * exceededBy(0);
        }
    }

    @Mutant(value = "never suspects", fails = "inTime", hints = {
            "The process has crashed. What would have to happen for your detector to notice?",
            "Sort the gaps seen so far. With a budget of 0.05, the timeout is the gap that 5% of them exceed."})
    static final class Trusting extends Base {
        Trusting(double budget) {
            super(budget);
        }

        @Override public boolean suspects(Clocks now) {
            return false;
        }
    }

    @Mutant(value = "doubles its timeout at each false alarm, and never comes back", fails = "inTime", hints = {
            "What makes your timeout longer? And what makes it shorter again?",
            "Compute the timeout from the gaps each time. Sort the gaps seen so far. With a budget of 0.05, the timeout is the gap "
                    + "that 5% of them exceed."})
    static final class BacksOff extends Base {
        private long timeout = 100;

        BacksOff(double budget) {
            super(budget);
        }

        @Override public void heartbeat(Clocks now) {
            if (suspects(now)) timeout *= 2;
            super.heartbeat(now);
        }

        @Override long timeout() {
            return timeout;
        }
    }

    @Mutant(value = "measures with the wall clock", fails = "steady", hints = {
            "The heartbeats arrived at the same moments in both runs. What else does your detector look at?",
            "now.wall() is the time of day, which people and time servers set. Take both times from now.steady(): that of the last "
                    + "heartbeat and the present one."})
    static final class WallClock extends Base {
        WallClock(double budget) {
            super(budget);
        }

        @Override long time(Clocks now) {
            return now.wall();
        }
    }

    @Mutant(value = "measures gaps with the steady clock and silence with the wall clock's difference to the last heartbeat",
            fails = "steady", hints = {
            "The heartbeats arrived at the same moments in both runs. What else does your detector look at?",
            "now.wall() is the time of day, which people and time servers set. Take both times from now.steady(): that of the last "
                    + "heartbeat and the present one."})
    static final class Mixed extends Base {
        private long lastWall;

        Mixed(double budget) {
            super(budget);
        }

        @Override public void heartbeat(Clocks now) {
            super.heartbeat(now);
            lastWall = now.wall();
        }

        @Override public boolean suspects(Clocks now) {
            return gaps.size() >= 10 && now.wall() - lastWall > timeout();
        }
    }

    @Mutant(value = "suspects no process before it has seen forty gaps", fails = "inTime", hints = {
            "How many gaps had your detector seen? From how many on can it suspect a process?",
            "Ten gaps are enough, and they take eleven heartbeats. The 40 in the text only says when false alarms begin to count."})
    static final class WaitsForForty extends Base {
        WaitsForForty(double budget) {
            super(budget);
        }

        @Override public boolean suspects(Clocks now) {
            return gaps.size() >= 40 && super.suspects(now);
        }
    }

    @Mutant(value = "suspects when the silence is exactly as long as the timeout", fails = "withinBudget", hints = {
            "Compare the gaps in this run with your timeout. At which of them does your detector suspect the process?",
            "Many gaps can be exactly as long as the timeout. Suspect only when the silence is longer: >, not >=."})
    static final class AtTheTimeout extends Base {
        AtTheTimeout(double budget) {
            super(budget);
        }

        @Override long timeout() {
            return super.timeout() - 1;
        }
    }

    @Mutant(value = "learns from the first forty gaps only", fails = "inTime", hints = {
            "What is your timeout at the end of this run, and from which gaps does it come?",
            "The first gaps may not be typical. Record every gap, including those after the fortieth."})
    static final class StopsLearning extends Base {
        StopsLearning(double budget) {
            super(budget);
        }

        @Override boolean counts(long gap) {
            return gaps.size() < 40;
        }
    }

    @Mutant(value = "counts equal gaps only once", fails = "inTime", hints = {
            "What is your timeout at the end of this run, and from which gaps does it come?",
            "A gap that occurs a hundred times must count a hundred times: keep a list, not a set."})
    static final class DistinctGaps extends Base {
        private final TreeSet<Long> distinct = new TreeSet<>();

        DistinctGaps(double budget) {
            super(budget);
        }

        @Override boolean counts(long gap) {
            distinct.add(gap);
            return true;
        }

        @Override long timeout() {
            var sorted = distinct.stream().toList();
            return sorted.get(sorted.size() - 1 - (int) (budget * sorted.size()));
        }
    }

    @Mutant(value = "takes an hour of silence for proof of a crash", fails = "takenBack", hints = {
            "The silence was very long, and then a heartbeat arrived. What does that prove?",
            "No silence proves a crash. Each heartbeat ends the suspicion."})
    static final class GivesUpAtLast extends Base {
        private boolean dead;

        GivesUpAtLast(double budget) {
            super(budget);
        }

        @Override public boolean suspects(Clocks now) {
            dead |= gaps.size() >= 10 && time(now) - last > 3_600_000;
            return dead || super.suspects(now);
        }
    }

    @Mutant(value = "never waits longer than half a minute", fails = "withinBudget", hints = {
            "Look at the long gaps. How many of them are there, and how long can your timeout become?",
            "Set no upper limit on the gaps or on the timeout: only the budget and the gaps decide."})
    static final class Capped extends Base {
        Capped(double budget) {
            super(budget);
        }

        @Override long timeout() {
            return Math.min(30_000, super.timeout());
        }
    }

    @Mutant(value = "forgets all gaps after an hour of silence", fails = "inTime", hints = {
            "The crash came soon after an outage. How many gaps did your detector still know?",
            "An outage is just one long gap. Keep the others."})
    static final class StartsAfresh extends Base {
        StartsAfresh(double budget) {
            super(budget);
        }

        @Override public void heartbeat(Clocks now) {
            if (time(now) - last > 3_600_000) gaps.clear();
            super.heartbeat(now);
        }
    }

    @Mutant(value = "measures the silence in an int", fails = "inTime", hints = {
            "Look at the length of the silence. Can your variables hold that number?",
            "An int holds less than 25 days in milliseconds. Keep times in longs."})
    static final class IntSilence extends Base {
        IntSilence(double budget) {
            super(budget);
        }

        @Override public boolean suspects(Clocks now) {
            return gaps.size() >= 10 && (int) (time(now) - last) > timeout();
        }
    }

    @Mutant(value = "trusts the wall clock unless it has jumped by a minute", fails = "steady", hints = {
            "The wall clock jumped only a little. Where does your code read it?",
            "Do not read now.wall() at all. Measure every length of time with now.steady()."})
    static final class SmallSteps extends Base {
        SmallSteps(double budget) {
            super(budget);
        }

        @Override long time(Clocks now) {
            long wall = now.wall() - Vigil.EPOCH;
            return Math.abs(wall - now.steady()) < 60_000 ? wall : now.steady();
        }
    }

    @Mutant(value = "takes a heartbeat at time 0 for no heartbeat", fails = "inTime", hints = {
            "Look at the time of the first heartbeat. How many gaps has your detector counted since then?",
            "The steady clock may show 0. Mark “no heartbeat yet” in another way, for example with -1."})
    static final class ZeroIsNone extends Base {
        ZeroIsNone(double budget) {
            super(budget);
        }

        @Override boolean counts(long gap) {
            return last > 0;
        }
    }

    @Mutant(value = "keeps the time of the last heartbeat in an int", fails = "takenBack", hints = {
            "The machine has been running for weeks. Can your variables hold what now.steady() returns?",
            "An int holds less than 25 days in milliseconds. Keep times in longs."})
    static final class IntTime extends Base {
        IntTime(double budget) {
            super(budget);
        }

        @Override public boolean suspects(Clocks now) {
            return gaps.size() >= 10 && time(now) - (int) last > timeout();
        }
    }

    // These break one rule of a stage each.

    static final class ZeroGaps extends Base {
        ZeroGaps(double budget) {
            super(budget);
        }

        @Override public void heartbeat(Clocks now) {
            if (last >= 0) last = time(now);
            super.heartbeat(now);
        }
    }

    static final class GapBeforeFirst extends Base {
        GapBeforeFirst(double budget) {
            super(budget);
        }

        @Override public void heartbeat(Clocks now) {
            gaps.add(time(now) - last);
            last = time(now);
        }
    }

    static final class HalfASecond extends Base {
        HalfASecond(double budget) {
            super(budget);
        }

        @Override long timeout() {
            return 500;
        }
    }

    static final class UnusedZeroGaps implements Detector {
        final List<Long> gaps = new ArrayList<>();
        long last;

        UnusedZeroGaps(double budget) {}

        @Override public void heartbeat(Clocks now) {
            last = now.steady();
            gaps.add(now.steady() - last);
        }

        @Override public boolean suspects(Clocks now) {
            return gaps.size() > 10 && now.steady() - last > 300;
        }
    }
}
