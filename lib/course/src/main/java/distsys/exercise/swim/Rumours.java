package distsys.exercise.swim;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.swim.Belief;
import distsys.algo.swim.BeliefRule;
import distsys.algo.swim.Options;
import distsys.algo.swim.RuledSwim;
import distsys.algo.swim.Status;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Swarm;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Clusters that believe by a learner's rule, while members crash, come back, and are cut off. */
final class Rumours {

    /** What looks at each answer of the rule: null, or what is wrong with it. */
    interface Breach {
        default Violation ofAccusation(Belief known, NodeId me, Belief said) {
            return null;
        }

        default Violation ofChoice(Belief heard, Belief known, boolean overrides) {
            return null;
        }

        default Violation ofAnswer(Belief heard, int mine, int next) {
            return null;
        }
    }

    /** Periods so short that a suspect’s time is over within a run. */
    private static final Options QUICK = Options.PAPER.withPeriod(Duration.ofMillis(60)).withTimeout(Duration.ofMillis(25))
            .withSuspicion(1);
    /** Small incarnations, and one beyond the numbers that Java boxes only once. */
    private static final List<Integer> INCARNATIONS = List.of(0, 1, 2, 3, 1_000);
    /** Each differs from the number before it in a way that text, a byte, a short, a float or a product cannot represent. */
    private static final List<Integer> EDGES = List.of(10, 128, 256, 1_001, 32_768, 65_536, (1 << 24) + 1, 1 << 28, 1 << 29, 1 << 30,
            2_000_000_000);

    private Rumours() {}

    /** Runs a cluster with faults; the first answer in which {@code breach} finds something ends the run. */
    static void run(Trial<BeliefRule> trial, Breach breach) {
        Duration faults = Duration.ofMillis(500L + 500L * trial.length());
        Supplier<Node<?>> member = () -> new RuledSwim(judged(trial, trial.make(), breach), QUICK);
        var plan = Swarm.plan(trial.seed(), trial.size(), faults);
        trial.run(trial.settings().withFaults(plan).withUntil(faults.plusMillis(1_000)), member);
    }

    /** The learner's rule under the eyes of the check; where it errs in what is not judged now, the right answer counts. */
    private static BeliefRule judged(Trial<BeliefRule> trial, BeliefRule rule, Breach breach) {
        return new BeliefRule() {
            @Override public Belief accuse(Belief known, NodeId me) {
                see(breach.ofAccusation(known, me, said(rule.accuse(known, me))));
                return RIGHT.accuse(known, me);
            }

            @Override public boolean overrides(Belief heard, Belief known) {
                boolean replaces = rule.overrides(heard, known);
                see(breach.ofChoice(heard, known, replaces));
                if (replaces) trial.acted(); else trial.tested();
                if (heard.status() == Status.ALIVE && known.status() != Status.ALIVE) trial.saw("an objection");
                if (heard.incarnation() < known.incarnation()) trial.saw("old news");
                return RIGHT.overrides(heard, known);
            }

            @Override public int answer(Belief heard, int mine) {
                see(breach.ofAnswer(heard, mine, rule.answer(heard, mine)));
                if (heard.status() != Status.ALIVE) trial.saw("a member that hears that it is suspect or dead");
                return RIGHT.answer(heard, mine);
            }
        };
    }

    private static void see(Violation found) {
        if (found != null) throw found;
    }

    static Belief said(Belief said) {
        if (said != null && said.status() != null) return said;
        throw broken("no-accusation", "There is no accusation.", "accuse(…) returned " + said
                + ". It must return what you tell the others about the node that did not answer.");
    }

    /** Every pair of beliefs with small and with very large incarnations, from one node or from two; a cluster seldom shows them. */
    static void everyCase(Trial<BeliefRule> trial, Breach breach) {
        BeliefRule rule = trial.make();
        everyCase(rule, breach, INCARNATIONS, NodeId.of(0), NodeId.of(1), NodeId.of(2));
        for (int edge : EDGES) everyCase(rule, breach, List.of(0, edge - 1, edge), NodeId.of(0), NodeId.of(1), NodeId.of(2));
        // The outcome must not depend on which nodes make the claims.
        everyCase(rule, breach, List.of(0, 1, 2), NodeId.of(200), NodeId.of(130), NodeId.of(10));
        everyCase(rule, breach, List.of(0, 1, 2), NodeId.of(0), NodeId.of(0), NodeId.of(200));
    }

    static void everyCase(BeliefRule rule, Breach breach, List<Integer> incarnations, NodeId me, NodeId other, NodeId third) {
        for (int mine : incarnations) {
            for (Status before : Status.values()) {
                var known = new Belief(before, mine, other);
                see(breach.ofAccusation(known, me, said(rule.accuse(known, me))));
                for (int incarnation : incarnations) {
                    for (Status status : Status.values()) {
                        var heard = new Belief(status, incarnation, third);
                        var again = new Belief(status, incarnation, other);
                        see(breach.ofChoice(heard, known, rule.overrides(heard, known)));
                        see(breach.ofChoice(again, known, rule.overrides(again, known)));
                        if (before == Status.ALIVE) see(breach.ofAnswer(heard, mine, rule.answer(heard, mine)));
                    }
                }
            }
        }
    }

    /** What the rule should say. */
    static final BeliefRule RIGHT = new BeliefRule() {
        @Override public Belief accuse(Belief known, NodeId me) {
            return new Belief(Status.SUSPECT, known.incarnation(), me);
        }

        @Override public boolean overrides(Belief heard, Belief known) {
            if (heard.incarnation() != known.incarnation()) return heard.incarnation() > known.incarnation();
            return heard.status().compareTo(known.status()) > 0;
        }

        @Override public int answer(Belief heard, int mine) {
            return isContradicted(heard, mine) ? heard.incarnation() + 1 : mine;
        }
    };

    /** Whether others hold a member, in the life it leads or a later one, for something that it is not. */
    static boolean isContradicted(Belief heard, int mine) {
        return heard.incarnation() > mine || heard.incarnation() == mine && heard.status() != Status.ALIVE;
    }
}
