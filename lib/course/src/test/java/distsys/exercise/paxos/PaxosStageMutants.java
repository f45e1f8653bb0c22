package distsys.exercise.paxos;

import distsys.algo.paxos.Ballot;
import distsys.algo.paxos.Vote;
import distsys.model.NodeId;

/** Wrong answers that only the rules of 42-paxos's stages name. */
final class PaxosStageMutants {

    private PaxosStageMutants() {}

    static final class FirstPromise extends BaseMember {
        @Override protected void promised(NodeId from, Ballot ballot, Vote last) {
            if (!isCurrent(ballot) || asked != null) return;
            asked = last == null ? wish : last.value();
            ask();
        }
    }

    static final class ReportsNothing extends BaseMember {
        @Override Vote vote() {
            return null;
        }
    }
}
