package distsys.exercise.replica;

import distsys.exercise.replica.LogMutants.Whole;
import distsys.model.NodeId;
import java.util.List;

/** Wrong answers to 46-raft-log that each break one rule of a stage. */
final class LogStageMutants {

    private LogStageMutants() {}

    static class TakesNoNotes extends Whole {
        @Override protected int propose(Object command) {
            return 0;
        }
    }

    static class SendsNoEntries extends Whole {
        @Override List<Entry> entriesAfter(int index) {
            return List.of();
        }
    }

    static class LowersMatchIndex extends Whole {
        @Override void appended(NodeId from, Appended m) {
            super.appended(from, m);
            if (role == Role.LEADER && isCurrent(m) && m.success()) matchIndex.put(from, m.index());
        }
    }

    static class SkipsHeartbeatCheck extends Whole {
        @Override boolean hasPrevious(AppendEntries m) {
            return m.entries().isEmpty() || super.hasPrevious(m);
        }

        @Override int followersCommit(AppendEntries m, int last) {
            return Math.min(super.followersCommit(m, last), lastIndex());
        }
    }
}
