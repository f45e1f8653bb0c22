package distsys.exercise.hunt;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.hunt.Hunter;
import distsys.algo.hunt.LockService;
import distsys.algo.hunt.Plan;
import distsys.algo.hunt.Stay;
import distsys.algo.hunt.Worker;
import distsys.exercise.hunt.Examples.Example;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.LearnersFault;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** A test that must tell correct lock servers from faulty ones. */
@Asks(id = "71-hunt", title = "71 · tests that find five faults", type = Hunter.class, answer = "MyHunter",
        explanation = "A test finds only what it lets happen and what it looks at. So the plans bring crashes and duplicates, each of "
                + "them also on its own, and keeps(…) has a condition for each promise.",
        visible = @Runs(seeds = 1, length = 1, nodes = 1), submission = @Runs(seeds = 1, length = 1, nodes = 1))
public final class HuntExercise implements Exercise {

    /** What a plan and a seed have made of a service. */
    private record Seen(int run, Plan plan, Trace trace, List<Stay> stays, List<String> waiting) {}

    /** A broken promise that keeps(…) has missed. */
    private record Breach(String headline, String detail) {}

    private static final String FALSE_ALARM = "A correct run is rejected.";
    private static final int RUNS = 100;
    private static final Duration END = Duration.ofSeconds(6);

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "keeps returns true if the run has kept the promises", mutant = "Suspicious"),
            @Rule(value = "A token is greater than all before, by any amount", mutant = "ByOne")},
            hints = {
                "Go through the listed stays by hand. Which condition in keeps(…) rejects them?",
                "Test only the promises: stays do not overlap, tokens grow, and no client is left waiting.",
                "Accept a stay that begins exactly when the last one ends, a token that grows by any amount, and a run without stays. "
                        + "Return true unless a promise is broken."})
    @DisplayName("Two correct servers pass, and so does every other correct run")
    void right(Trials<Hunter> trials) {
        trials.each(trial -> {
            passes(trial, LockService::new);
            passes(trial, Suspects.Cautious::new);
            Hunter hunter = trial.make();
            for (Example example : Examples.kept()) {
                if (keeps(hunter, example)) continue;
                throw broken("correct-run-rejected", FALSE_ALARM, "This run is written by hand, and keeps all promises."
                        + listed(example.stays(), example.waiting())).expected(true, false);
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "No two clients ever have the lock at the same time", mutant = "LooksAway"),
            @Rule(value = "Not even for a moment", mutant = "SeesNestedOnly"),
            @Rule(value = "Not even for a microsecond", mutant = "Tolerant"),
            @Rule(value = "The promises hold for every stay of a long run", mutant = "FirstTwenty"),
            @Rule(value = "Tokens grow", mutant = "NoTokens"),
            @Rule(value = "A token is greater than all before, not equal to one", mutant = "AllowsEqual"),
            @Rule(value = "That includes the tokens of other clients", mutant = "OwnTokens"),
            @Rule(value = "The promises hold for the last stay, too", mutant = "SkipsLast"),
            @Rule(value = "Not one client is left waiting", mutant = "OneMayWait")},
            hints = {
                "The report names the broken promise. Which condition in keeps(…) should have caught it?",
                "There are three promises: no overlap, however short; strictly growing tokens across all clients; no client left "
                        + "waiting.",
                "Compare every stay with the one before: reject a from() before that one's to(), or a token() that is not greater. Then "
                        + "require waiting to be empty."})
    @DisplayName("keeps(…) returns false for every run that is not correct")
    void notices(Trials<Hunter> trials) {
        trials.each(trial -> {
            Hunter hunter = trial.make();
            for (Example example : Examples.broken()) {
                if (!keeps(hunter, example)) continue;
                Breach fault = fault(example.stays(), example.waiting());
                throw broken("fault-unnoticed",
                        fault.headline, fault.detail + " This run is written by hand." + listed(example.stays(), example.waiting()))
                        .expected(false, true);
            }
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Several clients compete for the lock", mutant = "Alone")},
            hints = {
                "Read the headline: did your plans never trigger the fault, or did keeps(…) accept a run that shows it?",
                "Some faults need no failure at all, only a lock that changes hands often.",
                "Include plans with three or more clients and no faults. Reject overlapping stays in keeps(…)."})
    @DisplayName("The fault of server A is found")
    void a(Trials<Hunter> trials) {
        finds(trials, Suspects.OldTimer::new);
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Messages can arrive twice", mutant = "Once")},
            hints = {
                "Read the headline: did your plans never trigger the fault, or did keeps(…) accept a run that shows it?",
                "A server must cope with a message that arrives again after the lock has changed hands.",
                "Include plans with several clients and plenty of duplication(…). Reject overlapping stays in keeps(…)."})
    @DisplayName("The fault of server B is found")
    void b(Trials<Hunter> trials) {
        finds(trials, Suspects.AnyoneGivesBack::new);
    }

    @Order(5)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "The server can crash, and so can clients", mutant = "Mild")},
            hints = {
                "Read the headline: did your plans never trigger the fault, or did keeps(…) accept a run that shows it?",
                "A server's promises must hold across a restart, which erases its memory.",
                "Use serverCrashes(…) at times that vary with run, while clients still want the lock. Require strictly growing tokens in "
                        + "keeps(…)."})
    @DisplayName("The fault of server C is found")
    void c(Trials<Hunter> trials) {
        finds(trials, Suspects.CountsAnew::new);
    }

    @Order(6)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A crash can be short", mutant = "LongAway")},
            hints = {
                "Read the headline: did your plans never trigger the fault, or did keeps(…) accept a run that shows it?",
                "A long outage can hide a fault: by the restart, the client that held the lock has finished.",
                "With several clients, use serverCrashes(…) with a restart about 15 ms later, at times that vary with run. Reject "
                        + "overlapping stays in keeps(…)."})
    @DisplayName("The fault of server D is found")
    void d(Trials<Hunter> trials) {
        finds(trials, Suspects.ForgetsWho::new);
    }

    @Order(7)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A client that wants the lock eventually gets it", mutant = "Patient")},
            hints = {
                "Read the headline: did your plans never trigger the fault, or did keeps(…) accept a run that shows it?",
                "Clients can fail, too, even while they hold the lock. The others must still get it.",
                "With several clients, use clientCrashes(…) at times that vary with run. Require waiting to be empty in keeps(…)."})
    @DisplayName("The fault of server E is found")
    void e(Trials<Hunter> trials) {
        finds(trials, Suspects.WaitsForever::new);
    }

    /** As in any other run, a plan is made first: a test may remember it. */
    private static boolean keeps(Hunter hunter, Example example) {
        plan(hunter, 0);
        return hunter.keeps(example.stays(), example.waiting());
    }

    private static Plan plan(Hunter hunter, int run) {
        Plan plan = hunter.plan(run);
        if (plan == null) throw LearnersFault.told(LearnersFault.Reason.THROWN, "plan(" + run + ") gave null; a run needs a Plan.");
        return plan;
    }

    private static void passes(Trial<Hunter> trial, Supplier<? extends LockService> service) {
        Hunter hunter = trial.make();
        for (int run = 0; run < RUNS; run++) {
            Seen seen = run(trial, hunter, run, service);
            if (hunter.keeps(seen.stays, seen.waiting)) continue;
            throw broken("correct-run-rejected", FALSE_ALARM, told(seen) + " The server kept all its promises, but keeps(…) returned false."
                    + listed(seen.stays, seen.waiting)).in(seen.trace);
        }
    }

    private static void finds(Trials<Hunter> trials, Supplier<? extends LockService> service) {
        trials.each(trial -> {
            Hunter hunter = trial.make();
            Seen missed = null;
            for (int run = 0; run < RUNS; run++) {
                Seen seen = run(trial, hunter, run, service);
                if (fault(seen.stays, seen.waiting) == null) continue;
                if (!hunter.keeps(seen.stays, seen.waiting)) return;
                if (missed == null || seen.trace.total() < missed.trace.total()) missed = seen;
            }
            if (missed == null) {
                throw broken("plans-not-trigger-fault", "Your plans do not trigger the fault.",
                        "This server is faulty, but it kept all its promises in the " + RUNS
                        + " runs that you planned.");
            }
            throw broken("broken-promise-goes-unnoticed", "A broken promise goes unnoticed.",
                    told(missed) + " " + fault(missed.stays, missed.waiting).detail
                    + " But keeps(…) returned true.").in(missed.trace);
        });
    }

    private static Seen run(Trial<Hunter> trial, Hunter hunter, int run, Supplier<? extends LockService> service) {
        Plan plan = plan(hunter, run);
        List<Supplier<? extends Node<?>>> nodes = new ArrayList<>(Collections.nCopies(1 + plan.clients(), Worker::new));
        nodes.set(0, service);
        List<Fault> crashes = plan.crashes().stream().<Fault>map(crash -> new Fault.Crash(Duration.ofMillis(crash.at()),
                crash.back() == 0 ? null : Duration.ofMillis(crash.back()), crash.node())).toList();
        Trace trace = trial.<Node<?>>run(trial.settings().withSeed(trial.seed() * RUNS + run).withUntil(END).withLoss(plan.loss())
                .withDuplication(plan.duplication()).withFaults(crashes), nodes).trace();
        return new Seen(run, plan, trace, Stay.in(trace), Stay.waiting(trace));
    }

    private static String told(Seen seen) {
        return "Run " + seen.run + ", " + seen.plan + ".";
    }

    private static String listed(List<Stay> stays, List<String> waiting) {
        return stays.stream().map(stay -> "\n" + stay).collect(Collectors.joining()) + (stays.isEmpty() ? "\nno stays" : "")
                + "\nwaiting: " + waiting;
    }

    /** Which promise is broken; null if none is. */
    private static Breach fault(List<Stay> stays, List<String> waiting) {
        for (int i = 1; i < stays.size(); i++) {
            Stay later = stays.get(i);
            for (Stay before : stays.subList(0, i)) {
                String both = before + "; " + later + ".";
                if (before.to() > later.from()) return new Breach("An overlap goes unnoticed.", overlap(before, later) + both);
                if (before.token() >= later.token()) return new Breach("A stale token goes unnoticed.", "A token did not grow: " + both);
            }
        }
        if (waiting.isEmpty()) return null;
        return new Breach("A waiting client goes unnoticed.", "Still waiting at the end: " + String.join(", ", waiting) + ".");
    }

    /** A stay is printed in tenths of a millisecond, which can hide an overlap. */
    private static String overlap(Stay before, Stay later) {
        long nanos = Math.round((before.to() - later.from()) * 1e6);
        return "Two stays overlap" + (nanos < 100_000 ? " by " + Times.text(nanos) : "") + ": ";
    }
}
