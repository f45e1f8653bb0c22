package distsys.exercise.hunt;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.hunt.Hunter;
import distsys.algo.hunt.LockService;
import distsys.algo.hunt.Plan;
import distsys.algo.hunt.Stay;
import distsys.algo.hunt.Worker;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.LearnersFault;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** A test that must tell right lock services from faulty ones. */
@Asks(id = "71-hunt", title = "71 · tests that find five faults", type = Hunter.class, answer = "MyHunter",
        explanation = "A test finds what it lets happen and what it looks at. So the plans bring crashes, losses and repetitions, each "
                + "also alone, and the judge has a sentence for each promise.",
        visible = @Runs(seeds = 1, length = 1, nodes = 1), submission = @Runs(seeds = 1, length = 1, nodes = 1))
public final class HuntExercise implements Exercise {

    /** What a plan and a seed have made of a service. */
    private record Seen(int run, Plan plan, Trace trace, List<Stay> stays, List<String> waiting) {}

    private static final int RUNS = 100;
    private static final Duration END = Duration.ofSeconds(6);

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, hints = {
            "A promise says what must not happen, not how the service is built. Which of your conditions does no promise ask for?",
            "Nobody has promised by how much a token grows, or how many turns there are."})
    @DisplayName("Two services that are right pass")
    void right(Trials<Hunter> trials) {
        trials.each(trial -> {
            passes(trial, LockService::new);
            passes(trial, Suspects.Cautious::new);
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, hints = {"Nothing needs to go wrong for this one. Somebody has to wait for the lock, though.",
            "Two stays must not overlap. With three clients or more somebody nearly always waits."})
    @DisplayName("Service A is found out")
    void a(Trials<Hunter> trials) {
        finds(trials, Suspects.OldTimer::new);
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2,
            hints = {"What happens to the messages of a service, beside being late?", "Let half of the messages arrive twice."})
    @DisplayName("Service B is found out")
    void b(Trials<Hunter> trials) {
        finds(trials, Suspects.AnyoneGivesBack::new);
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2,
            hints = {"Let the server crash, at another time in each run.", "There are three promises. Which one is about numbers?"})
    @DisplayName("Service C is found out")
    void c(Trials<Hunter> trials) {
        finds(trials, Suspects.CountsAnew::new);
    }

    @Order(5)
    @Property(kind = Kind.SAFETY, points = 2, hints = {"Let the server crash while a client has the lock.",
            "If the server is away for longer than a lock is lent, the client has left before it is back."})
    @DisplayName("Service D is found out")
    void d(Trials<Hunter> trials) {
        finds(trials, Suspects.ForgetsWho::new);
    }

    @Order(6)
    @Property(kind = Kind.SAFETY, points = 2,
            hints = {"The server is not the only one that can crash.",
                    "What do the others see when a client crashes that has the lock? waiting tells."})
    @DisplayName("Service E is found out")
    void e(Trials<Hunter> trials) {
        finds(trials, Suspects.WaitsForever::new);
    }

    private static void passes(Trial<Hunter> trial, Supplier<? extends LockService> service) {
        Hunter hunter = trial.make();
        for (int run = 0; run < RUNS; run++) {
            Seen seen = run(trial, hunter, run, service);
            if (hunter.keeps(seen.stays, seen.waiting)) continue;
            throw broken("A service that is right is called faulty.", told(seen)
                    + " It kept its promises, and your test says that it did not.").in(seen.trace);
        }
    }

    private static void finds(Trials<Hunter> trials, Supplier<? extends LockService> service) {
        trials.each(trial -> {
            Hunter hunter = trial.make();
            Seen missed = null;
            for (int run = 0; run < RUNS; run++) {
                Seen seen = run(trial, hunter, run, service);
                if (fault(seen).isEmpty()) continue;
                if (!hunter.keeps(seen.stays, seen.waiting)) return;
                if (missed == null || seen.trace.total() < missed.trace.total()) missed = seen;
            }
            if (missed == null) {
                throw broken("Its fault does not show.", "In " + RUNS
                    + " runs of your plans this service has kept its promises. It does not always.");
            }
            throw broken("A broken promise goes unnoticed.", told(missed) + " " + fault(missed)
                    + " Your test says that all promises were kept.").in(missed.trace);
        });
    }

    private static Seen run(Trial<Hunter> trial, Hunter hunter, int run, Supplier<? extends LockService> service) {
        Plan plan = hunter.plan(run);
        if (plan == null) throw LearnersFault.told(LearnersFault.Reason.THROWN, "plan(" + run + ") gave null; a run needs a Plan.");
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

    /** Which promise is broken; empty if none is. */
    private static String fault(Seen seen) {
        for (int i = 1; i < seen.stays.size(); i++) {
            Stay later = seen.stays.get(i);
            for (Stay before : seen.stays.subList(0, i)) {
                if (before.to() > later.from()) return "Two had the lock: " + before + "; " + later + ".";
                if (before.token() >= later.token()) return "A token did not grow: " + before + "; " + later + ".";
            }
        }
        return seen.waiting.isEmpty() ? "" : "Somebody waits for ever: " + String.join(", ", seen.waiting) + ".";
    }
}
