package distsys.exercise.detect;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.detect.Clocks;
import distsys.algo.detect.Detector;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.see.Shown;
import distsys.see.StateTimeline;
import distsys.see.view.Description;
import distsys.trace.Event;
import distsys.trace.Plural;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write a failure detector that keeps to a budget of false alarms.
 *
 * <p>What is asked of a guess about life and death: that it is taken back, that it is seldom wrong, and that it comes in time.
 */
@Asks(id = "14-detector", title = "14 · the failure detector", type = Detector.class, constructor = double.class, answer = "MyDetector",
        explanation = "The budget is a quantile of the gaps: you need no model of the network, only its past. What no detector can do is "
                + "always be right: each false alarm that it avoids costs time to notice a crash.",
        visible = @Runs(seeds = 30, length = 6, nodes = 2), submission = @Runs(seeds = 100, length = 12, nodes = 2))
@Stage(id = "silence", title = "Notice silence", in = DetectorStages.class, seeds = 2,
        checks = {"noticesCrash", "tenGaps", "takenBack", "steady", "recordsGaps"},
        rules = {
                @Rule(value = "The gap is recorded, although a fixed timeout does not use it", mutant = "UnusedZeroGaps"),
                @Rule(value = "A gap is the time since the previous heartbeat", mutant = "ZeroGaps"),
                @Rule(value = "The first heartbeat ends no gap", mutant = "GapBeforeFirst"),
                @Rule(value = "Every heartbeat updates last", mutant = "Deaf"),
                @Rule(value = "No process is suspected until ten gaps are known", mutant = "NineGaps"),
                @Rule(value = "Ten gaps are enough", mutant = "WaitsForForty"),
                @Rule(value = "A silence of over 300 ms is suspected", mutant = "HalfASecond"),
                @Rule(value = "Times come from the steady clock", mutant = "WallClock")},
        task = "In `heartbeat`, record the gap since the previous heartbeat, if any, and update `last`. `suspects` is false until ten "
                + "gaps are known. From then on, it is true whenever the silence has lasted over 300 ms.",
        calls = "now.steady(): the time in ms, on a clock that only goes forward; now.wall() can jump")
@Stage(id = "learn", title = "Learn the timeout", in = DetectorStages.class, checks = {"adapts", "withinBudget"},
        rules = {
                @Rule(value = "Heartbeats may be sent once a second", mutant = "Hasty"),
                @Rule(value = "They may be sent every 10 ms", mutant = "AtLeast"),
                @Rule(value = "The timeout allows for late and lost heartbeats", mutant = "MeanGap"),
                @Rule(value = "Only a silence that is longer than the timeout is suspected", mutant = "AtTheTimeout")},
        task = "Heartbeats may be sent every 10 ms or once a second, and can be late or lost. Suspect the process only if its silence "
                + "is longer than the longest gap that you have seen.",
        calls = "Collections.max(gaps): the longest gap")
@Stage(id = "budget", title = "Use the budget", in = DetectorStages.class, checks = {"ignoresOutlier", "inTime"},
        rules = {
                @Rule(value = "One long gap does not make the detector slow forever", mutant = "Longest"),
                @Rule(value = "The budget is the share of gaps that exceed the timeout", mutant = "AlwaysFive"),
                @Rule(value = "All gaps count, even equal ones", mutant = "DistinctGaps")},
        task = "One long gap must not make the detector slow forever. As the timeout, choose the gap that only the share `budget` of "
                + "all gaps exceeds. With 100 gaps and a budget of 0.05, that is the sixth longest.",
        calls = "gaps.stream().sorted().toList(): a sorted copy, shortest first")
public final class DetectorExercise implements Exercise {

    private static final String SUSPECTED = "did your detector suspect a process that was silent for an hour";

    /** Twice the budget, and ten for chance: a right detector on a short run may be unlucky. */
    private static final double FACTOR = 2, CHANCE = 10;

    /** An answer may keep every gap of a long watch, and sort them all in each call. */
    @Override public long steps(Scope scope) {
        return 2 * Exercise.super.steps(scope);
    }

    @Override public Description view() {
        return Description.NONE.headed(null, "n1 sends heartbeats, and your detector hears those that reach n0. It may have "
                + "heard others before this run.", List.of());
    }

    @Override public Shown picture(Trace failing, List<Description.Mark> marks) {
        // Only the stages' short runs have a watcher with a status. An answer that throws has no marks.
        if (marks.isEmpty() || failing.changes().values().stream().noneMatch(fields -> fields.containsKey("status"))) return null;
        return StateTimeline.of(failing, List.of()).states("{status}").message("Beat", "alive")
                .title("The heartbeats, and your detector's opinion").subtitle("n1 sends heartbeats, and your detector runs at n0")
                .violation(marks.getLast().event(), marks.getLast().label());
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A process that has just been heard from is not suspected", mutant = "Grudging"),
            @Rule(value = "Until it has seen ten gaps, the detector suspects no process", mutant = "Hurried"),
            @Rule(value = "That holds however long the silence is", mutant = "NineGaps"),
            @Rule(value = "A heartbeat helps after any silence", mutant = "GivesUpAtLast"),
            @Rule(value = "A heartbeat helps however long the machine has been running", mutant = "IntTime")},
            hints = {
                "At the moment in the report, how many gaps had your detector seen, and how long ago was the last heartbeat?",
                "Suspicion depends on the current silence alone, and needs ten known gaps. Ten gaps take eleven heartbeats.",
                "In heartbeat(…), always set last from now.steady(), as a long. In suspects(…), return false with fewer than ten gaps; "
                        + "otherwise compare the time since last with your timeout."})
    @DisplayName("A process is not suspected when it has just been heard from, nor before ten gaps are known")
    void takenBack(Trials<Detector> trials) {
        trials.ifNever(SUSPECTED).andOnce(Rehearsal::returns).each(trial -> {
            var vigil = Vigil.of(trial);
            Witness detector = new Witness(trial, vigil.budget());
            long shortest = Long.MAX_VALUE;
            for (int i = 0; i < vigil.beats().size(); i++) {
                Event beat = vigil.beats().get(i);
                Clocks now = vigil.at(beat);
                boolean suspected = detector.suspects(now);
                if (suspected) trial.saw("a false alarm");
                if (suspected && i <= Vigil.FEW) throw detector.explain(tooEarly(vigil, i));
                detector.heartbeat(now);
                if (detector.suspects(now)) throw detector.explain(unheard(beat, "at the same moment"));
                if (i > 0) shortest = Math.min(shortest, now.steady() - vigil.at(vigil.beats().get(i - 1)).steady());
                // A millisecond of silence means nothing where every gap was longer, however few there were.
                Clocks next = i + 1 < vigil.beats().size() ? vigil.at(vigil.beats().get(i + 1)) : vigil.longAfter();
                boolean tells = shortest > 1 && next.steady() > now.steady() + 1;
                if (tells && detector.suspects(vigil.after(beat, 1))) throw detector.explain(unheard(beat, "1 ms later"));
            }
            if (detector.suspects(vigil.longAfter())) trial.acted();
            for (int heard = 1; heard <= Vigil.FEW; heard++) earlySilence(vigil, new Witness(trial, vigil.budget()), heard);
        });
    }

    /** The next heartbeat seldom comes late enough to show whether a detector with a generous timeout has begun too early. */
    private static void earlySilence(Vigil vigil, Witness detector, int heard) {
        for (Event beat : vigil.beats().subList(0, heard)) detector.heartbeat(vigil.at(beat));
        Event last = vigil.beats().get(heard - 1);
        if (!detector.suspects(vigil.after(last, 3_600_000))) return;
        Violation found = broken("process-suspected-too-early", "A process was suspected too early.",
                "Suppose that the heartbeat at " + Times.text(last.time()) + " is the last. "
                + "The detector has heard " + Plural.of(heard, "heartbeat") + ", so it knows " + Plural.of(heard - 1, "gap")
                + ", but an hour later suspects(…) is true.")
                .expected("not suspected before " + Vigil.FEW + " gaps are known", "suspected");
        throw detector.explain(found);
    }

    private static Violation tooEarly(Vigil vigil, int heard) {
        Event beat = vigil.beats().get(heard);
        return broken("process-suspected-too-early", "A process was suspected too early.",
                "At " + Times.text(beat.time()) + " the detector had heard "
                + Plural.of(heard, "heartbeat") + ", so it knew " + Plural.of(Math.max(0, heard - 1), "gap")
                + ", and suspects(…) was true.")
                .expected("not suspected before " + Vigil.FEW + " gaps are known", "suspected");
    }

    private static Violation unheard(Event beat, String when) {
        return broken("heartbeat-not-help", "A heartbeat did not help.",
                "A heartbeat arrived at " + Times.text(beat.time()) + ", and " + when
                + " suspects(…) was true.").expected("not suspected", "suspected");
    }

    @Order(2)
    @Property(kind = Kind.BUDGET, points = 3, rules = {
            @Rule(value = "After 40 gaps, the share of heartbeats that arrive while their process is suspected is at most twice the budget",
                    mutant = "Survivors"),
            @Rule(value = "This holds for any network", mutant = "Hasty"),
            @Rule(value = "That includes a network with long outages", mutant = "Capped")},
            hints = {
                "Work out your timeout for this run. What share of the gaps between heartbeats is longer?",
                "The budget is the share of gaps that may exceed the timeout. So the timeout is a quantile of the gaps, including the "
                        + "long ones.",
                "Record every gap, even after a false alarm. Sort a copy, skip the budget's share at the long end, and suspect only when "
                        + "the silence exceeds the next gap."})
    @DisplayName("After 40 gaps, at most twice the budget's share of heartbeats (and ten more) find their process suspected")
    void withinBudget(Trials<Detector> trials) {
        trials.ifNever(SUSPECTED).andOnce(Rehearsal::outages).each(trial -> {
            var vigil = Vigil.of(trial);
            Witness detector = new Witness(trial, vigil.budget());
            int alarms = 0, judged = 0;
            for (Event beat : vigil.beats()) {
                Clocks now = vigil.at(beat);
                boolean suspected = detector.suspects(now);
                detector.heartbeat(now);
                if (++judged <= Vigil.LEARNING + 1 || !suspected) continue;
                alarms++;
                detector.noteFalseAlarm();
            }
            judged -= Vigil.LEARNING + 1;
            if (detector.suspects(vigil.longAfter())) trial.acted();
            double most = mostAlarms(vigil.budget(), judged);
            trials.note("Last run: " + Plural.of(alarms, "false alarm") + " in " + judged + " heartbeats; the limit is "
                    + (int) most + ".");
            if (alarms <= most) return;
            Violation found = broken("too-many-false-alarms", "Too many false alarms.",
                    "With a budget of " + percent(vigil) + ", " + alarms + " of " + judged
                    + " heartbeats arrived while their process was suspected.").expected("at most " + (int) most, alarms);
            throw detector.explainFalseAlarm(found);
        });
    }

    static double mostAlarms(double budget, int heartbeats) {
        return FACTOR * budget * heartbeats + CHANCE;
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "A crash is suspected within twice the ideal timeout", mutant = "Longest"),
            @Rule(value = "The ideal timeout depends on the budget", mutant = "AlwaysFive"),
            @Rule(value = "This holds as soon as the detector has seen ten gaps", mutant = "WaitsForForty"),
            @Rule(value = "This holds if the first heartbeat arrives at time 0", mutant = "ZeroIsNone"),
            @Rule(value = "This holds for heartbeats at any pace", mutant = "AtLeast"),
            @Rule(value = "This holds after an outage, too", mutant = "StartsAfresh"),
            @Rule(value = "A crashed process stays suspected", mutant = "IntSilence")},
            hints = {
                "Work out what suspects(…) computes after the last heartbeat. Why is the silence not long enough?",
                "From ten gaps on, the timeout should be the shortest that the budget allows. A few very long gaps must not decide it.",
                "Record gaps from the second heartbeat on; the first may come at time 0. Take the (1 - budget) quantile as the timeout, "
                        + "and suspect whenever the silence, a long, exceeds it."})
    @DisplayName("After a crash, the process is suspected within twice the ideal timeout and half a heartbeat interval")
    void inTime(Trials<Detector> trials) {
        trials.ifNever("did your detector trust a process that it had just heard from").andOnce(Rehearsal::crashes).each(trial -> {
            var vigil = Vigil.of(trial);
            Witness detector = new Witness(trial, vigil.budget());
            for (Event beat : vigil.beats()) detector.heartbeat(vigil.at(beat));
            Event last = vigil.beats().getLast();
            trial.saw("a crash");
            if (detector.suspects(vigil.after(last, vigil.limit()))) {
                earlyCrash(vigil, new Witness(trial, vigil.budget()));
                if (everTrusts(vigil, trial.make(vigil.budget()))) trial.acted();
                return;
            }
            Violation found = broken("crash-noticed-too-late", "A crash is noticed too late.",
                    "The last heartbeat arrived at " + Times.text(last.time()) + ". With a budget of "
                    + percent(vigil) + " the ideal timeout is " + Plural.number(vigil.ideal()) + " ms, but after "
                    + Plural.number(vigil.limit()) + " ms of silence the process was still not suspected.")
                    .expected("suspected", "not suspected");
            throw detector.explain(found);
        });
    }

    /** A detector that always suspects has not noticed the crash. */
    private static boolean everTrusts(Vigil vigil, Detector detector) {
        for (Event beat : vigil.beats()) {
            detector.heartbeat(vigil.at(beat));
            if (!detector.suspects(vigil.at(beat))) return true;
        }
        return false;
    }

    private static void earlyCrash(Vigil vigil, Witness detector) {
        for (Event beat : vigil.beats().subList(0, Vigil.FEW + 1)) detector.heartbeat(vigil.at(beat));
        Event last = vigil.beats().get(Vigil.FEW);
        if (detector.suspects(vigil.after(last, vigil.earlyLimit()))) return;
        Violation found = broken("early-crash-noticed-too-late", "An early crash is noticed too late.",
                "Suppose that the heartbeat at " + Times.text(last.time()) + " is the last. "
                + "The detector has seen " + Vigil.FEW + " gaps, but after " + Plural.number(vigil.earlyLimit()) + " ms of silence, more "
                + "than twice the longest of them, the process is still not suspected.")
                .expected("suspected", "not suspected");
        throw detector.explain(found);
    }

    private static String percent(Vigil vigil) {
        return Math.round(100 * vigil.budget()) + "%";
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A step of the wall clock changes nothing", mutant = "WallClock"),
            @Rule(value = "That holds for small steps, too", mutant = "SmallSteps")},
            hints = {
                "Two detectors got the same heartbeats, and only their wall clocks differed. Which clock does your code read?",
                "A wall clock can be set forward or back. Measure durations with a monotonic clock.",
                "Use now.steady() for both the gaps and the current silence, and never now.wall(). Keep all state in instance fields."})
    @DisplayName("A step of the wall clock changes nothing")
    void steady(Trials<Detector> trials) {
        trials.ifNever("did your detector suspect a process at one moment and not at another").andOnce(Rehearsal::jumps).each(trial -> {
            var vigil = Vigil.of(trial);
            Witness quiet = new Witness(trial, vigil.budget()), stepped = new Witness(trial, vigil.budget());
            Draws draws = trial.draws(2);
            int at = Vigil.LEARNING + draws.nextInt(20);
            long by = draws.chance(0.5) ? 3_600_000 : -3_600_000;
            trial.saw(by > 0 ? "a step forward" : "a step back");
            var guesses = new TreeSet<Boolean>();
            for (int i = 0; i < vigil.beats().size(); i++) {
                Event beat = vigil.beats().get(i);
                long step = i >= at ? by : 0;
                Clocks now = vigil.at(beat), other = new Clocks(now.wall() + step, now.steady());
                boolean a = quiet.suspects(now), b = stepped.suspects(other);
                guesses.add(a);
                if (a != b) throw stepped.contrast(differ(beat, 0, at, by, b), quiet);
                quiet.heartbeat(now);
                stepped.heartbeat(other);
            }
            Event last = vigil.beats().getLast();
            for (long millis = vigil.limit() / 8; millis <= vigil.limit(); millis += Math.max(1, vigil.limit() / 8)) {
                Clocks now = vigil.after(last, millis);
                boolean a = quiet.suspects(now), b = stepped.suspects(new Clocks(now.wall() + by, now.steady()));
                if (a != b) throw stepped.contrast(differ(last, millis, at, by, b), quiet);
            }
            guesses.add(quiet.suspects(vigil.longAfter()));
            if (guesses.size() == 2) trial.acted();
        });
    }

    private static Violation differ(Event beat, long millis, int at, long by, boolean stepped) {
        return broken("wall-clock-made-difference", "The wall clock made a difference.", "It was set " + (by > 0 ? "forward" : "back")
                + " by an hour after heartbeat " + at + ". At " + Times.text(beat.time() + 1_000_000 * millis) + " the process was "
                + (stepped ? "" : "not ") + "suspected; without that step it was" + (stepped ? " not." : "."))
                .expected(stepped ? "not suspected" : "suspected", stepped ? "suspected" : "not suspected");
    }
}
