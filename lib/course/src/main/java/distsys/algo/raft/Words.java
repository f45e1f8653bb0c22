package distsys.algo.raft;

import static distsys.algo.raft.Transcript.names;

import distsys.model.NodeId;
import distsys.trace.Canon;
import java.util.List;
import java.util.stream.Collectors;

/** What servers say to each other and what becomes of them, in the words of a {@link Scenario}'s transcript. */
final class Words implements Messages {

    /** What a transcript tells of a server; taken before and after it handles something. */
    record Look(int term, Role role, int commitIndex, int snapshotIndex, int lastIndex, List<Entry> entries, Configuration configuration) {

        static Look at(Raft server) {
            Log log = server.log();
            return new Look(server.term(), server.role(), server.commitIndex(), log.snapshotIndex(), log.lastIndex(),
                    log.from(log.snapshotIndex() + 1), server.configuration());
        }

        /** The entry with this index, or null. */
        Entry entry(int index) {
            return index <= snapshotIndex || index > lastIndex ? null : entries.get(index - snapshotIndex - 1);
        }
    }

    private Words() {}

    // ------------------------------------------------------------------ what servers do

    /** What became of a server, told in the order in which it happens. */
    static void tell(NodeId who, Look before, Look now, Transcript transcript) {
        boolean isNewTerm = now.term() > before.term();
        if (isNewTerm) {
            boolean follows = now.role() == Role.FOLLOWER;
            transcript.did(who, follows ? "moved to term " + now.term() + " (§5.1)" : "stood for election in term " + now.term());
        }
        boolean led = before.role() == Role.LEADER, leads = now.role() == Role.LEADER;
        if (led && isNewTerm) transcript.did(who, "stopped leading term " + before.term());
        if (leads && (isNewTerm || !led)) {
            transcript.did(who, "became leader of term " + now.term() + " with the votes of a majority (§5.2)");
        }
        tellLog(who, before, now, transcript);
        if (!now.configuration().equals(before.configuration())) {
            transcript.did(who, "began to count majorities of " + said(now.configuration()) + " (§6)");
        }
        if (now.commitIndex() > before.commitIndex()) {
            transcript.did(who, "committed " + range(before.commitIndex() + 1, now.commitIndex()));
        }
        if (now.snapshotIndex() > before.snapshotIndex()) {
            transcript.did(who, "put a snapshot in the place of " + range(1, now.snapshotIndex()) + " (§7)");
        }
        if (led && !leads && !isNewTerm) transcript.did(who, "stopped leading term " + now.term());
    }

    private static void tellLog(NodeId who, Look before, Look now, Transcript transcript) {
        int same = Math.max(before.snapshotIndex(), now.snapshotIndex()) + 1;
        while (same <= before.lastIndex() && before.entry(same).equals(now.entry(same))) same++;
        if (same <= before.lastIndex()) {
            List<Entry> gone = before.entries().subList(same - before.snapshotIndex() - 1, before.entries().size());
            transcript.did(who, "deleted " + range(same, before.lastIndex()) + ", " + terms(gone) + " (§5.3)");
        }
        if (now.role() != Role.LEADER) return;
        for (int index = same; index <= now.lastIndex(); index++) {
            Entry entry = now.entry(index);
            transcript.did(who, "stored " + index + ", of term " + entry.term() + ": " + said(entry.command()));
        }
    }

    private static String range(int from, int to) {
        return from == to ? "" + from : from + "–" + to;
    }

    private static String terms(List<Entry> entries) {
        String terms = entries.stream().map(entry -> "" + entry.term()).collect(Collectors.joining(" "));
        return (entries.size() == 1 ? "of term " : "of terms ") + terms;
    }

    private static String said(Configuration configuration) {
        return names(configuration.servers()) + (configuration.isJoint() ? " and of " + names(configuration.next()) : "");
    }

    private static String said(Command command) {
        return switch (command) {
            case Put(String key, Object value) -> key + " = " + value;
            case Append(String key, String text) -> key + " + " + text;
            case Get(String key) -> key + "?";
            case LinKv.Request request -> Canon.text(request);
            case Numbered(_, _, Operation operation) -> said(operation);
            case NoOp() -> "nothing (§8)";
            case Configuration servers -> "the servers are " + said(servers).replace(" and of ", " and ");
        };
    }

    // ------------------------------------------------------------------ what servers say

    /**
     * A message, in words.
     *
     * @param from   who says it
     * @param to     who will hear it, or null if it is a client
     * @param reason what {@code from} handles meanwhile: the message that it answers, or a timer
     */
    static String said(Raft from, Raft to, Object reason, Msg msg) {
        return switch (msg) {
            case RequestVote m -> "vote for me in term " + m.term() + "; " + end(m.lastLogIndex(), m.lastLogTerm());
            case RequestVoteReply(int term, boolean granted) ->
                    granted ? "you have my vote in term " + term : "no" + whyNot(from, to, reason);
            case PreVote m -> "would you vote for me in term " + m.nextTerm() + "? " + end(m.lastLogIndex(), m.lastLogTerm());
            case PreVoteReply(_, boolean granted) -> granted ? "I would" : "no" + whyNot(from, to, reason);
            case AppendEntries m -> append(m);
            case AppendEntriesReply m -> appended(from, reason, m);
            case InstallSnapshot(_, Snapshot s) -> "1–" + s.lastIncludedIndex() + " I have no longer; here is what they led to (§7)";
            case ConfirmLeader(int term, _) -> "do I still lead, in term " + term + "?";
            case LeaderConfirmed _ -> "you do";
            case TimeoutNow _ -> "stand for election at once (thesis, 3.10)";
            case Ok() -> "done";
            case Value(Object value) -> "it is " + (value.equals("") ? "empty" : value);
            case ClientReply(_, Reply reply) -> said(from, to, reason, reply);
            case NotLeader(NodeId leader) -> "I do not lead" + (leader == null ? "" : ", " + leader + " does");
            case NotNow(String why) -> "not now: " + why;
            // What only clients send, and timers; but a server with rules of its own may pass them on.
            case Operation _, ClientRequest _, ChangeServers _, TransferLeadership _ -> Canon.text(msg);
            case LinKv.ReadOk _, LinKv.WriteOk _, LinKv.CasOk _, LinKv.Error _, LinKv.Forwarded _ -> Canon.text(msg);
            case Election _, Heartbeat _, Silence _, Flush _, TransferOver _ -> Canon.text(msg);
        };
    }

    private static String end(int index, int term) {
        return index == 0 ? "my log is empty" : "my log ends with " + index + ", of term " + term;
    }

    private static String append(AppendEntries m) {
        String before = m.prevLogIndex() == 0 ? "" : m.prevLogIndex() + ", of term " + m.prevLogTerm();
        String committed = m.leaderCommit() == 0 ? "" : "; committed up to " + m.leaderCommit();
        if (m.entries().isEmpty()) return "I lead term " + m.term() + committed + (before.isEmpty() ? "" : "; do you have " + before + "?");
        return "store " + range(m.prevLogIndex() + 1, m.prevLogIndex() + m.entries().size()) + ", " + terms(m.entries())
                + (before.isEmpty() ? "" : ", if you have " + before) + committed;
    }

    private static String appended(Raft from, Object reason, AppendEntriesReply reply) {
        if (reply.success()) return reply.matchIndex() == 0 ? "yes" : "yes, we agree up to " + reply.matchIndex();
        if (!(reason instanceof AppendEntries m) || m.term() < reply.term()) return "no: it is term " + reply.term() + " (§5.1)";
        int mine = from.log().termAt(m.prevLogIndex()), last = from.log().lastIndex();
        if (mine == Log.NONE) return "no: my log " + (last == 0 ? "is empty" : "ends with " + last) + " (§5.3)";
        Conflict hint = reply.conflict();
        String begin = hint == null ? "" : ", which begins at " + hint.firstIndex();
        return "no: my " + m.prevLogIndex() + " is of term " + mine + begin + " (§5.3)";
    }

    /** Which of the conditions for a vote fails; nothing if the voter has conditions of its own. */
    private static String whyNot(Raft voter, Raft candidate, Object request) {
        NodeId vote = voter.votedFor();
        return switch (request) {
            case RequestVote m when m.term() == voter.term() && vote != null && !vote.equals(candidate.self()) ->
                    ": I have voted for " + vote + " in term " + m.term() + " (§5.2)";
            case RequestVote m -> whyNot(voter, m.term(), m.lastLogIndex(), m.lastLogTerm());
            case PreVote m -> whyNot(voter, m.nextTerm(), m.lastLogIndex(), m.lastLogTerm());
            default -> "";
        };
    }

    private static String whyNot(Raft voter, int term, int lastIndex, int lastTerm) {
        if (term < voter.term()) return ": it is term " + voter.term() + " (§5.1)";
        Log log = voter.log();
        if (log.lastTerm() > lastTerm || log.lastTerm() == lastTerm && log.lastIndex() > lastIndex) {
            return ": my log ends later, with " + log.lastIndex() + ", of term " + log.lastTerm() + " (§5.4.1)";
        }
        return voter.hearsLeader || voter.role() == Role.LEADER ? ": I hear from a leader (thesis, 9.6)" : "";
    }
}
