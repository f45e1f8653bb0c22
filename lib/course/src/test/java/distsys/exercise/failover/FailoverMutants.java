package distsys.exercise.failover;

import distsys.algo.failover.Controller;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Wrong answers to 59-failover. */
@Mutants(value = "59-failover", seeds = 200, shows = {"another primary", "late heartbeats", "a third change"},
        more = ControllerDesigns.class)
final class FailoverMutants {

    private static final String STUCK = "Follow your controller from the primary's last heartbeat on. At which step does it stop?";
    private static final String NEVER = "Only the primary's heartbeats end its silence. After that, wait for two answers, not three.";
    private static final String FINISH = "Begin as soon as the silence is longer than PATIENCE. Then keep to that epoch, and finish even "
            + "if the old primary is heard again.";
    private static final String LOST = "Which server had the lost writes, and what did your controller know of its log when it chose?";
    private static final String BOTH = "A write may be on only one of the other two servers. Wait for an answer from each, however long "
            + "it takes.";
    private static final String NEEDLESS = "From which moment did your controller measure the silence, and what did it compare it with?";
    private static final String TWO = "Look at your calls of promote(…). Which two of them have the same epoch?";

    private FailoverMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends Controller {
        NodeId primary = servers().getFirst();
        Duration heard = Duration.ZERO;
        int epoch = 1;
        boolean fencing;
        final Map<NodeId, Integer> ends = new TreeMap<>();

        @Override protected void alive(NodeId server) {
            if (server.equals(primary)) heard = now();
        }

        @Override protected void look() {
            if (!fencing) {
                if (now().minus(heard).compareTo(patience()) <= 0) return;
                fencing = true;
                epoch++;
            }
            for (NodeId server : servers()) if (!server.equals(primary)) fence(server, epoch);
        }

        Duration patience() {
            return PATIENCE;
        }

        @Override protected void fenced(NodeId server, int of, int end) {
            if (!fencing || of != epoch || server.equals(primary)) return;
            ends.put(server, end);
            if (ends.size() >= needed()) name(best());
        }

        int needed() {
            return 2;
        }

        NodeId best() {
            return ends.keySet().stream().reduce((a, b) -> ends.get(b) > ends.get(a) ? b : a).orElseThrow();
        }

        void forget() {
            ends.clear();
        }

        void name(NodeId next) {
            primary = next;
            forget();
            fencing = false;
            heard = now();
            promote(next, epoch);
        }
    }

    @Mutant(value = "waits for the old primary's answer, too", fails = "takesOver", hints = {
            STUCK,
            NEVER})
    static final class WaitsForAll extends Base {
        @Override int needed() {
            return 3;
        }
    }

    @Mutant(value = "promotes the next server immediately", fails = "keeps", hints = {
            LOST,
            "Call fence(…) for both of the other servers first. Their answers say which log is more up to date."})
    static final class NoFence extends Base {
        @Override protected void look() {
            if (now().minus(heard).compareTo(PATIENCE) <= 0) return;
            epoch++;
            name(servers().get((servers().indexOf(primary) + 1) % 3));
        }
    }

    @Mutant(value = "promotes the first server that answers", fails = "keeps", hints = {
            LOST,
            BOTH})
    static final class FirstAnswer extends Base {
        @Override int needed() {
            return 1;
        }
    }

    @Mutant(value = "promotes the server with the shorter log", fails = "keeps", hints = {
            LOST,
            "Promote the server whose end is the greatest."})
    static final class Shorter extends Base {
        @Override NodeId best() {
            return ends.keySet().stream().reduce((a, b) -> ends.get(b) < ends.get(a) ? b : a).orElseThrow();
        }
    }

    @Mutant(value = "keeps the answers of the last failover", fails = "keeps", hints = {
            LOST,
            "Logs grow between failovers. Start each failover with no answers."})
    static final class OldAnswers extends Base {
        @Override void forget() {}
    }

    @Mutant(value = "does not wait for all of PATIENCE", fails = "stays", hints = {
            NEEDLESS,
            "Begin a failover only if more than PATIENCE has passed since the primary's last heartbeat."})
    static final class Nervous extends Base {
        @Override Duration patience() {
            return Duration.ofMillis(240);
        }
    }

    @Mutant(value = "fences early, and waits for PATIENCE only before it promotes", fails = "stays", hints = {
            "How long had the primary been silent when your controller sent its first fence?",
            "Fencing also stops a healthy primary. Don't call fence(…) until more than PATIENCE has passed since its last heartbeat."})
    static final class FencesEarly extends Base {
        @Override Duration patience() {
            return PATIENCE.dividedBy(2);
        }

        @Override int needed() {
            return now().minus(heard).compareTo(PATIENCE) > 0 ? 2 : 3;
        }
    }

    @Mutant(value = "promotes each primary for the same epoch", fails = "one", hints = {
            TWO,
            "Increase the epoch each time a failover begins."})
    static final class SameEpoch extends Base {
        @Override protected void look() {
            if (!fencing) epoch = 1;
            super.look();
        }
    }

    @Mutant(value = "watches the first primary only", fails = "again", hints = {
            "The first failover worked. Which of your fields are not ready for the next one?",
            "After promote(…), watch the new primary, and fence the other two if it falls silent. One of them is the old primary."})
    static final class Once extends Base {
        @Override protected void look() {
            if (epoch == 1 || fencing || primary.equals(servers().getFirst())) super.look();
        }
    }

    @Mutant(value = "takes any heartbeat for the primary's", fails = "takesOver", hints = {
            STUCK,
            NEVER})
    static final class HearsAnyone extends Base {
        @Override protected void alive(NodeId server) {
            heard = now();
        }
    }

    @Mutant(value = "waits for twice PATIENCE", fails = "takesOver", hints = {
            STUCK,
            FINISH})
    static final class TooPatient extends Base {
        @Override Duration patience() {
            return PATIENCE.multipliedBy(2);
        }
    }

    @Mutant(value = "gives up a failover when the old primary is heard again", fails = "takesOver", hints = {
            STUCK,
            FINISH})
    static final class GivesUp extends Base {
        @Override protected void alive(NodeId server) {
            super.alive(server);
            if (server.equals(primary)) fencing = false;
        }
    }

    @Mutant(value = "sends each fence once", fails = "takesOver", hints = {
            STUCK,
            "A fence or its answer can be lost. Call fence(…) again in each look() until both servers have answered."})
    static final class AsksOnce extends Base {
        @Override protected void look() {
            if (!fencing) super.look();
        }
    }

    @Mutant(value = "makes do with one answer after three seconds", fails = "keeps", hints = {
            LOST,
            BOTH})
    static final class SettlesForOne extends Base {
        @Override int needed() {
            return now().minus(heard).toSeconds() >= 3 ? 1 : 2;
        }
    }

    @Mutant(value = "counts a late answer for an earlier epoch", fails = "keeps", hints = {
            LOST,
            "An answer from an earlier failover can arrive late. Count only answers for the epoch that you are fencing for."})
    static final class LateAnswers extends Base {
        @Override protected void fenced(NodeId server, int of, int end) {
            super.fenced(server, epoch, end);
        }
    }

    @Mutant(value = "counts the old primary's silence against the new one", fails = "stays", hints = {
            NEEDLESS,
            "When you promote a server, start measuring the silence again."})
    static final class NoFreshStart extends Base {
        @Override void name(NodeId next) {
            Duration before = heard;
            super.name(next);
            heard = before;
        }
    }

    @Mutant(value = "promotes again when a further answer is as good as the best", fails = "one", hints = {
            TWO,
            "Each fence is answered, so answers still arrive after the promotion. Ignore them."})
    static final class PromotesAgain extends Base {
        int greatest;

        @Override protected void fenced(NodeId server, int of, int end) {
            if (!fencing && of == epoch && end >= greatest) name(server);
            greatest = Math.max(greatest, end);
            super.fenced(server, of, end);
        }
    }

    @Mutant(value = "chooses again whenever it has two answers for the epoch", fails = "one", hints = {
            TWO,
            "Each fence is answered, so answers still arrive after the promotion. Ignore them."})
    static final class ChoosesAgain extends Base {
        @Override protected void look() {
            if (!fencing && now().minus(heard).compareTo(PATIENCE) > 0) forget();
            super.look();
        }

        @Override protected void fenced(NodeId server, int of, int end) {
            if (of != epoch) return;
            ends.put(server, end);
            if (ends.size() == 2) name(best());
        }
    }

    @Mutant(value = "counts answers, not the servers that have answered", fails = "keeps", hints = {
            LOST,
            BOTH})
    static final class CountsAnswers extends Base {
        int answers;

        @Override protected void look() {
            if (fencing) {
                for (NodeId server : servers()) if (!server.equals(primary) && !ends.containsKey(server)) fence(server, epoch);
            } else {
                answers = 0;
                super.look();
            }
        }

        @Override protected void fenced(NodeId server, int of, int end) {
            if (of == epoch) answers++;
            super.fenced(server, of, end);
        }

        @Override int needed() {
            return answers < 2 ? 2 : 1;
        }
    }

    @Mutant(value = "begins a new epoch in each look() of a failover", fails = "takesOver", hints = {
            STUCK,
            FINISH})
    static final class StartsOver extends Base {
        @Override protected void look() {
            if (fencing) {
                epoch++;
                forget();
            }
            super.look();
        }
    }

    @Mutant(value = "stops sending fences after a minute", fails = "takesOver", hints = {
            STUCK,
            "A server may be out of reach for any length of time. Call fence(…) in each look() until both servers have answered."})
    static final class StopsAsking extends Base {
        @Override protected void look() {
            if (now().minus(heard).toSeconds() < 60) super.look();
        }
    }

    @Mutant(value = "measures no silence before the very first heartbeat", fails = "takesOver", hints = {
            "The primary never sent a heartbeat. Since when has it been silent?",
            "The first primary's silence begins at time 0."})
    static final class WaitsForFirstBeat extends Base {
        @Override protected void look() {
            if (!heard.isZero()) super.look();
        }
    }

    @Mutant(value = "watches a new primary only from its first heartbeat on", fails = "again", hints = {
            "The new primary was never heard after its promotion. Since when has it been silent?",
            "When you promote a server, start measuring its silence."})
    static final class WaitsForSuccessor extends Base {
        Duration promoted;

        @Override void name(NodeId next) {
            super.name(next);
            promoted = heard;
        }

        @Override protected void look() {
            if (!heard.equals(promoted)) super.look();
        }
    }

    @Mutant(value = "adds 20 ms to PATIENCE", fails = "again", hints = {
            "How long had the primary been silent at the last look() before it was heard again?",
            "Begin a failover as soon as the silence is longer than PATIENCE, by however little."})
    static final class AddsAMargin extends Base {
        @Override Duration patience() {
            return PATIENCE.plusMillis(20);
        }
    }

    @Mutant(value = "replaces a primary that was silent for exactly PATIENCE", fails = "stays", hints = {
            NEEDLESS,
            "Begin a failover only if more than PATIENCE has passed since the primary's last heartbeat."})
    static final class AtPatience extends Base {
        @Override Duration patience() {
            return PATIENCE.minusNanos(1);
        }
    }

    @Mutant(value = "compares epochs as objects", fails = "again", hints = {
            "More than a hundred failovers went well. How does your controller compare two epochs?",
            "== between two Integer objects is reliable only up to 127. Compare int values, or use equals(…)."})
    static final class ComparesBoxes extends Base {
        @Override protected void fenced(NodeId server, int of, int end) {
            if ((Integer) of == (Integer) epoch) super.fenced(server, of, end);
        }
    }

    // The next five break one rule of a stage each.

    static final class PromotesTheSame extends Base {
        @Override NodeId best() {
            return primary;
        }
    }

    static final class StaysInEpochOne extends Base {
        @Override protected void look() {
            if (now().minus(heard).compareTo(PATIENCE) > 0) name(servers().get(1));
        }
    }

    static final class PromotesUntilHeard extends Base {
        @Override protected void look() {
            if (now().minus(heard).compareTo(PATIENCE) <= 0) return;
            primary = servers().get(1);
            promote(primary, ++epoch);
        }
    }

    static final class BeginsAtEveryLook extends Base {
        @Override protected void look() {
            fencing = false;
            super.look();
        }

        @Override protected void fenced(NodeId server, int of, int end) {
            super.fenced(server, epoch, end);
        }
    }

    static final class FencesInOldEpoch extends Base {
        @Override protected void look() {
            if (now().minus(heard).compareTo(PATIENCE) > 0) fencing = true;
            super.look();
        }

        @Override void name(NodeId next) {
            epoch++;
            super.name(next);
        }
    }

    @Right("repeats its fences only every 800 ms, which uses up most of the second that it has")
    static final class Unhurried extends Base {
        int looks;

        @Override protected void look() {
            if (!fencing) looks = 0;
            if (looks++ % 16 == 0) super.look();
        }
    }

    @Right("counts calls of look() instead of reading the clock")
    static final class CountsLooks extends Base {
        int looks;

        @Override protected void alive(NodeId server) {
            if (server.equals(primary)) looks = 0;
        }

        @Override protected void look() {
            if (++looks > 6 || fencing) super.look();
        }

        @Override void name(NodeId next) {
            super.name(next);
            looks = 0;
        }
    }

    @Right("checks the silence after every heartbeat too, fences all three servers, and takes any two answers")
    static final class Eager extends Base {
        @Override protected void alive(NodeId server) {
            look();
            super.alive(server);
        }

        @Override protected void look() {
            super.look();
            if (fencing) fence(primary, epoch);
        }

        @Override protected void fenced(NodeId server, int of, int end) {
            if (!fencing || of != epoch) return;
            ends.put(server, end);
            if (ends.size() == 2) name(best());
        }
    }
}
