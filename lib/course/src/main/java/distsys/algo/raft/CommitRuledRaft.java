package distsys.algo.raft;

import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A server that takes for committed what somebody else's {@link CommitRule} says; in all else it is {@link Raft}:
 * {@code cluster(5, () -> new CommitRuledRaft(new MyCommit()))}.
 *
 * <p>Of a message it takes at most two entries and leaves the rest to the next one, as where messages have a greatest size. Otherwise each
 * message would show a follower all that its leader has, and {@code lastNewEntry} would never be less than {@code leaderCommit}.
 */
public class CommitRuledRaft extends Raft {

    private static final int ENTRIES = 2;

    private final transient CommitRule rule;

    public CommitRuledRaft(CommitRule rule) {
        this.rule = rule;
    }

    @Override protected void receive(NodeId from, Msg msg) {
        super.receive(from, msg instanceof AppendEntries m && m.entries().size() > ENTRIES ? beginning(m) : msg);
    }

    private static AppendEntries beginning(AppendEntries m) {
        List<Entry> first = List.copyOf(m.entries().subList(0, ENTRIES));
        return new AppendEntries(m.term(), m.prevLogIndex(), m.prevLogTerm(), first, m.leaderCommit());
    }

    @Override protected int leaderCommitIndex(int commitIndex, int currentTerm, List<Integer> matchIndex, Log log) {
        var others = new ArrayList<>(matchIndex);
        others.remove((Integer) log.savedIndex());
        List<Integer> terms = IntStream.rangeClosed(1, log.savedIndex()).mapToObj(log::termAt).toList();
        return rule.leader(new CommitRule.Leader(currentTerm, commitIndex, terms, List.copyOf(others)));
    }

    @Override protected int followerCommitIndex(int commitIndex, int leaderCommit, int lastNewEntry) {
        return rule.follower(new CommitRule.Follower(commitIndex, leaderCommit, lastNewEntry));
    }
}
