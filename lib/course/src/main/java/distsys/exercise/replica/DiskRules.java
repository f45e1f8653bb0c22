package distsys.exercise.replica;

import distsys.exercise.Find;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Detail;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** The {@link Rulebook}'s rules 13 to 18, on restarts and snapshots. It is given a run's turns in order. */
final class DiskRules {

    private final Consumer<Breach> report;
    /** By server: its last turn, the last in which it sent something, and the last that changed its term or vote, or its log. */
    private final Map<NodeId, Turn> latest = new HashMap<>(), spoke = new HashMap<>();
    private final Map<NodeId, Event> ballotChange = new HashMap<>(), logChange = new HashMap<>();

    DiskRules(Consumer<Breach> report) {
        this.report = report;
    }

    void check(Turn turn) {
        NodeId server = turn.server();
        Fields before = turn.before(), after = turn.after();
        if (turn.trigger().kind() == Kind.RESTART) {
            Turn promise = spoke.remove(server);
            if (promise != null && after.term() != Fields.UNKNOWN) restart(turn, latest.get(server), promise);
        } else if (!turn.has(Kind.CRASH)) {
            if (before.hasLog() && after.hasLog() && before.snapshotIndex() != after.snapshotIndex()) snapshot(turn);
            if (before.term() != after.term() || !before.vote().equals(after.vote())) ballotChange.put(server, turn.trigger());
            if (before.lastIndex() != after.lastIndex() || before.lastTerm() != after.lastTerm()) logChange.put(server, turn.trigger());
        }
        latest.put(server, turn);
        if (turn.has(Kind.SEND)) spoke.put(server, turn);
    }

    private void restart(Turn turn, Turn last, Turn promise) {
        Breach breach = lostBallot(turn, last, promise);
        if (breach == null && turn.after().hasLog() && last.after().hasLog()) breach = lostEntries(turn, last, promise);
        if (breach == null) breach = wrongStart(turn, last);
        if (breach == null) return;
        Event crash = Find.first(last.effects(), e -> e.kind() == Kind.CRASH);
        report.accept(crash == null ? breach : breach.after(last.trigger(), "").after(crash, interruption(last)));
    }

    /** Null if the term and the vote have survived. */
    private Breach lostBallot(Turn turn, Turn last, Turn promise) {
        Rpc reply = promise.sent("Vote");
        int term = Math.max(promise.settled().term(), reply.term()), rule = isBetweenWrites(last) && !last.has(Kind.SEND) ? 14 : 13;
        String vote = term == promise.settled().term() ? promise.settled().vote() : "";
        if (reply.agrees() && promise.trigger().isMessage()) vote = promise.trigger().from().name();
        Event change = promise.has(Kind.CRASH) ? null : ballotChange.get(turn.server());
        if (turn.after().term() < term) {
            return turn.breaks(rule, "restarted in term %d, although it had sent messages in term %d", turn.after().term(), term)
                    .after(change, "Of the steps that it completed before the crash, this was the last to change its term or vote.");
        }
        if (turn.after().term() > term || vote.isEmpty() || !turn.after().text("votedFor").equals("null")) return null;
        return turn.breaks(rule, "restarted without its vote for %s in term %d", vote, term)
                .after(change, "Of the steps that it completed before the crash, this was the last to change its term or vote.");
    }

    /** Null if the log has survived. */
    private Breach lostEntries(Turn turn, Turn last, Turn promise) {
        Fields old = last.settled(), now = turn.after();
        if (last.has(Kind.CRASH)) {
            // The interrupted handler may rightly have changed the log, so only what it has promised counts.
            Rpc reply = last.sent("Appended");
            int needed = Math.max(Math.max(old.number("commitIndex"), last.committed()), reply.agrees() ? reply.number("index") : 0);
            if (now.lastIndex() >= needed) return null;
            return turn.breaks(isBetweenWrites(last) && !reply.agrees() ? 14 : 13,
                    "restarted with a log that ends at index %d, although it had acknowledged or committed index %d",
                    now.lastIndex(), needed);
        }
        if (endsAlike(now, old) || endsAlike(now, promise.settled())) return null;
        boolean lostSnapshot = now.snapshotIndex() != old.snapshotIndex() || now.number("snapshotTerm") != old.number("snapshotTerm");
        return turn.breaks(lostSnapshot ? 16 : 13, "restarted with %s, but had %s before the crash", log(now), log(old))
                .after(logChange.get(turn.server()), "Before its crash, the end of its log last changed here.");
    }

    private static boolean endsAlike(Fields one, Fields other) {
        return one.lastIndex() == other.lastIndex() && one.lastTerm() == other.lastTerm();
    }

    private static String log(Fields fields) {
        if (fields.lastIndex() == 0) return "an empty log";
        return "a log up to index " + fields.lastIndex() + (fields.lastTerm() < 0 ? "" : " (term " + fields.lastTerm() + ")");
    }

    /** Null if the service begins where it should. */
    private static Breach wrongStart(Turn turn, Turn last) {
        int snapshot = turn.after().snapshotIndex(), committed = turn.after().number("commitIndex");
        if (snapshot > 0 && !turn.installs()) {
            return turn.breaks(16, "restarted with a snapshot up to %d, but did not install it", snapshot);
        }
        // Saving commitIndex is harmless if those entries are applied again.
        boolean isReplay = turn.committed() == committed && (last.has(Kind.CRASH) || committed <= last.after().number("commitIndex"));
        if (committed <= snapshot || isReplay) return null;
        return turn.breaks(15, "restarted with a commitIndex of %d, instead of %d", committed, snapshot);
    }

    private void snapshot(Turn turn) {
        Fields before = turn.before(), after = turn.after();
        int index = after.snapshotIndex(), term = before.termAt(index);
        // Entries that arrive in the same turn may replace those that we compare with.
        boolean mayConflict = !turn.installs() && turn.trigger().payload().contains("Entry(");
        if (turn.installs() && index < before.number("commitIndex")) {
            report.accept(turn.breaks(18, "installed a snapshot up to %d, although it had committed more", index));
        } else if (term <= 0 || after.termAt(index) == Fields.UNKNOWN || mayConflict) {
            return;
        } else if (term == after.termAt(index) && after.lastIndex() < before.lastIndex()) {
            report.accept(turn.breaks(turn.installs() ? 18 : 16, "dropped entry %d for a snapshot that ends at %d and matches its log",
                    before.lastIndex(), index));
        } else if (term != after.termAt(index) && !turn.installs()) {
            report.accept(turn.breaks(16, "gave its snapshot term %d, but entry %d had term %d", after.termAt(index), index, term));
        }
    }

    /** Tells of the last crash that left a handler's writes half done. This needs no fields, so it works for any design. */
    static Violation withLastInterruption(Violation violation, Seen run, long last) {
        if (run.trace().events().stream().noneMatch(Event::isHalt)) return violation;
        for (Turn turn : Turn.all(run).reversed()) {
            if (turn.trigger().seq() > last || interruption(turn).isEmpty()) continue;
            return violation.because(turn.trigger(), "").because(turn.effects().getLast(), interruption(turn));
        }
        return violation;
    }

    private static String interruption(Turn turn) {
        if (!missesASync(turn)) return "";
        // Answering clients before a snapshot is saved promises nothing about that snapshot.
        boolean hasPromised = turn.has(Kind.SEND) && (!turn.has(Kind.SYNC) || turn.committed() == 0);
        if (hasPromised) return "The crash fell after " + turn.server() + " had sent a message, but before its sync.";
        if (!isBetweenWrites(turn)) return "";
        return "The crash fell between two writes: the first was synced, and the second was not.";
    }

    private static boolean isBetweenWrites(Turn turn) {
        return missesASync(turn) && turn.has(Kind.SYNC);
    }

    private static boolean missesASync(Turn turn) {
        return turn.effects(Kind.CRASH).anyMatch(crash -> crash.detail() instanceof Detail.BeforeSync);
    }
}
