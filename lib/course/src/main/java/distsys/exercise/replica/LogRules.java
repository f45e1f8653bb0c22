package distsys.exercise.replica;

import distsys.model.NodeId;
import java.util.List;
import java.util.function.Consumer;

/** The {@link Rulebook}'s rules 6 to 12, on copying, comparing and committing entries. */
final class LogRules {

    private final Seen run;
    private final Consumer<Breach> report;

    LogRules(Seen run, Consumer<Breach> report) {
        this.run = run;
        this.report = report;
    }

    void check(Turn turn) {
        if (!turn.before().hasLog() || !turn.after().hasLog()) return;
        Rpc message = turn.received();
        if (turn.wonTerm() > 0) win(turn);
        if (message.is("AppendEntries") && message.term() == turn.after().term()) append(turn, message);
        if (message.is("Appended") && turn.after().leads()) acknowledgement(turn, message);
        if (message.is("RequestVote") && message.term() == turn.after().term()) vote(turn, message);
        if (turn.sent("RequestVote") != Rpc.OTHER) campaign(turn, turn.sent("RequestVote"));
        if (turn.after().leads() && turn.committed() > turn.before().number("commitIndex")) commit(turn);
        if (message != Rpc.OTHER && !message.isFromLeader() && turn.after().lastIndex() < turn.before().lastIndex()) {
            report.accept(turn.breaks(8, "deleted entry %d, although nothing conflicted with it", turn.before().lastIndex()));
        }
    }

    private void win(Turn turn) {
        for (NodeId other : run.others(turn.server())) {
            int match = turn.after().matchIndex(other);
            if (match <= 0) continue;
            report.accept(turn.breaks(6, "began to lead term %d with a matchIndex of %d for %s, instead of 0", turn.wonTerm(), match,
                    other));
            return;
        }
    }

    private void append(Turn turn, Rpc request) {
        Rpc reply = turn.sent("Appended");
        List<Integer> terms = request.entryTerms();
        int previous = request.number("prevLogIndex"), wanted = request.number("prevLogTerm");
        if (reply == Rpc.OTHER || terms == null || previous == Fields.UNKNOWN) return;
        int own = turn.before().termAt(previous), verified = previous + terms.size();
        String what = terms.isEmpty() ? "a heartbeat" : "entries";
        if (!reply.agrees()) {
            if (own == wanted) report.accept(turn.breaks(7, "refused %s, although its log matched at index %d", what, previous));
        } else if (previous > turn.before().lastIndex()) {
            report.accept(turn.breaks(7, "accepted %s with prevLogIndex %d, although it had no such entry", what, previous));
        } else if (previous > turn.before().snapshotIndex() && own != wanted) {
            report.accept(turn.breaks(7, "accepted %s with prevLogTerm %d, although its entry %d had term %d", what, wanted, previous,
                    own));
        } else {
            store(turn, previous, terms);
            // What is committed matches the leader's log anyway.
            if (reply.number("index") > Math.max(verified, turn.before().number("commitIndex"))) {
                report.accept(turn.breaks(9, "acknowledged index %d, but the message verified its log only up to %d",
                        reply.number("index"), verified));
            }
            int limit = Math.min(verified, request.number("leaderCommit"));
            if (turn.committed() > Math.max(0, limit)) {
                report.accept(turn.breaks(12, "committed index %d, but the message allowed that only up to %d", turn.committed(), limit));
            }
        }
    }

    private void store(Turn turn, int previous, List<Integer> terms) {
        Fields before = turn.before(), after = turn.after();
        boolean conflicts = false;
        int index = previous;
        for (int term : terms) {
            index++;
            conflicts |= index > before.snapshotIndex() && index <= before.lastIndex() && before.termAt(index) != term;
            if (index > after.snapshotIndex() && after.termAt(index) != term) {
                report.accept(turn.breaks(8, "reported a success, but did not put the leader's entry of term %d at index %d", term, index));
                return;
            }
        }
        int end = conflicts ? index : Math.max(index, before.lastIndex());
        if (after.lastIndex() < end) {
            report.accept(turn.breaks(8, "deleted entry %d, although nothing conflicted with it", end));
        } else if (after.lastIndex() > end) {
            report.accept(turn.breaks(8, conflicts ? "replaced a conflicting entry, but kept entries after it"
                    : "appended more entries than it lacked"));
        }
    }

    private void acknowledgement(Turn turn, Rpc reply) {
        NodeId follower = turn.trigger().from();
        int before = turn.before().matchIndex(follower), after = turn.after().matchIndex(follower);
        if (reply.agrees() && after > Math.max(before, reply.number("index"))) {
            report.accept(turn.breaks(9, "raised matchIndex to %d, but %s acknowledged only %d", after, follower, reply.number("index")));
        }
    }

    private void campaign(Turn turn, Rpc request) {
        Fields own = turn.after();
        if (own.lastTerm() <= 0) return;
        if (request.number("lastLogIndex") == own.lastIndex() && request.number("lastLogTerm") == own.lastTerm()) return;
        report.accept(turn.breaks(10, "did not name its last entry (index %d, term %d) in its request", own.lastIndex(), own.lastTerm()));
    }

    private void vote(Turn turn, Rpc request) {
        Fields own = turn.before();
        Rpc reply = turn.sent("Vote");
        if (own.lastTerm() <= 0 || reply == Rpc.OTHER) return;
        int term = request.number("lastLogTerm"), index = request.number("lastLogIndex");
        boolean isUpToDate = term > own.lastTerm() || term == own.lastTerm() && index >= own.lastIndex();
        String mine = "its own, which ended at index %d with term %d".formatted(own.lastIndex(), own.lastTerm());
        if (reply.agrees() && !isUpToDate) {
            report.accept(turn.breaks(10, "voted for a log that was less up to date than %s", mine));
        } else if (!reply.agrees() && isUpToDate && turn.after().text("votedFor").equals("null")) {
            report.accept(turn.breaks(10, "refused a log that was at least as up to date as %s", mine));
        }
    }

    private void commit(Turn turn) {
        int index = turn.committed(), term = turn.after().termAt(index);
        List<Integer> matches = run.others(turn.server()).stream().map(turn.after()::matchIndex).toList();
        if (index == 0 || matches.contains(Fields.UNKNOWN)) return;
        long copies = 1 + matches.stream().filter(match -> match >= index).count();
        if (copies <= run.size() / 2) {
            report.accept(turn.breaks(11, "committed index %d when it knew of copies on only %d of the %d servers", index, copies,
                    run.size()));
        } else if (term > 0 && term < turn.after().term() && copies < run.size()) {
            report.accept(turn.breaks(11, "led term %d, and committed an entry of term %d by counting copies", turn.after().term(), term));
        }
    }
}
