package distsys.problems.kinds;

import static distsys.problems.kinds.TermLog.server;

/** What can happen in a {@link FlawedRaftRun}. Servers count from 0. */
sealed interface RaftStep {

    record Win(int candidate) implements RaftStep {}

    record Append(int leader) implements RaftStep {}

    record Replicate(int leader, int follower) implements RaftStep {}

    record Crash(int victim) implements RaftStep {}

    default String label() {
        return switch (this) {
            case Win(int candidate) -> server(candidate) + " wins the next term and appends one entry";
            case Append(int leader) -> server(leader) + ", as leader, appends another entry";
            case Replicate(int leader, int follower) -> server(leader) + ", as leader, replicates its log to " + server(follower);
            case Crash(int victim) -> server(victim) + " crashes and restarts";
        };
    }
}
