package distsys.exercise.commit;

import static distsys.judge.grade.Violation.broken;

import distsys.exercise.commit.Transaction.Finish;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Explains why a node never finished: finds the call at which the protocol stopped making progress, which may be at another node. */
final class Stall {

    private final Transaction all;
    private final String headline;
    private final NodeId stuck, coordinator;
    /** Whether the coordinator crashed and never came back. */
    private final boolean isGone;

    Stall(Transaction all, String headline, NodeId stuck) {
        this.all = all;
        this.headline = headline;
        this.stuck = stuck;
        coordinator = all.machines().getFirst();
        isGone = Call.at(coordinator, all.trace).getLast().effects().stream().anyMatch(e -> e.kind() == Kind.CRASH);
    }

    /** Follows the chain of Prepare, Vote and Decision to its first missing link. */
    Violation withoutFaults() {
        Finish decided = all.of(coordinator);
        if (decided != null) {
            return ignoredDecision().orElseGet(() -> at(Call.containing(decided.event(), all.trace),
                    "called finish(" + decided.commit() + "), but sent no Decision to " + stuck));
        }
        for (NodeId node : all.machines().subList(1, all.machines)) {
            if (last(node, call -> call.sent("Vote", coordinator)).isPresent()) continue;
            return last(node, call -> call.is("prepare")).map(call -> at(call, "sent no Vote to the coordinator"))
                    .or(() -> last(coordinator, call -> call.is("begin")).map(call -> at(call, "sent no Prepare to " + node)))
                    .orElseGet(this::afterFaults);
        }
        return last(coordinator, call -> call.is("vote")).map(call -> at(call, "did not call finish, although all participants had voted"))
                .orElseGet(this::afterFaults);
    }

    Violation afterFaults() {
        return ignoredDecision().orElseGet(() -> stalled(stuck));
    }

    private Violation stalled(NodeId node) {
        Call latest = last(node, call -> call.trigger().kind() != Kind.DELIVER || call.is("prepare") || call.setTimer()).orElseThrow();
        if (!latest.setTimer()) {
            return unanswered(node, latest.trigger().seq()).or(() -> unsyncedVote(node, latest))
                    .orElseGet(() -> at(latest, latest.sends() + " and set no timer, and " + node + " never finished"));
        }
        if (!node.equals(coordinator) && !isGone && all.of(coordinator) == null) return stalled(coordinator);
        // The first of the futile retries says as much as the last, and is closer to the fault.
        Call retry = Call.at(node, all.trace).stream().filter(call -> call.is("late") && call.setTimer() && all.isHealed(call.trigger()))
                .findFirst().orElse(latest);
        return unanswered(node, retry.trigger().seq()).orElseGet(() -> at(retry, retry.sends() + " and set a timer, but "
                + (isGone ? "the coordinator was gone, and " : "") + node + " was still waiting when the run ended"));
    }

    /** A {@code recover()} that does nothing may well be right, if no record of the yes vote was synced before the crash. */
    private Optional<Violation> unsyncedVote(NodeId node, Call idle) {
        Event vote = all.yes.get(node);
        long restart = idle.trigger().seq();
        if (!idle.is("recover") || !idle.effects().isEmpty() || vote == null || vote.seq() > restart) return Optional.empty();
        Call voting = Call.containing(vote, all.trace);
        boolean hasSynced = all.trace.keptOfKind(Kind.SYNC).stream()
                .anyMatch(e -> e.node().equals(node) && e.seq() > voting.trigger().seq() && e.seq() < restart);
        if (hasSynced) return Optional.empty();
        String detail = voting.opening() + " voted yes without first syncing a record of that. Then " + node
                + " crashed, which can erase any unsynced write. After its restart, it never asked for the outcome.";
        var wrong = broken("stalled-after-vote", headline, detail).in(all.trace, vote).expected("an outcome at " + stuck, "none");
        return Optional.of(CommitStory.past(wrong, all, node, restart).because(idle.trigger(), "It had no synced record of its vote."));
    }

    private Optional<Violation> ignoredDecision() {
        return last(stuck, call -> call.is("decision") && all.isHealed(call.trigger())).map(call -> at(call, "did not call finish"));
    }

    /** A question, after event number {@code since}, that its receiver could have settled. */
    private Optional<Violation> unanswered(NodeId asker, long since) {
        for (NodeId node : isGone ? all.machines() : List.of(coordinator)) {
            Finish finish = all.of(node);
            for (Call call : Call.at(node, all.trace)) {
                Event asked = call.trigger();
                if (!call.is("question") || !asker.equals(asked.from()) || asked.seq() < since || !all.isHealed(asked)) continue;
                boolean knows = finish != null && finish.event().seq() < asked.seq();
                boolean mayAbort = !node.equals(coordinator) && !all.yes.containsKey(node);
                if (call.sent("Decision", asker) || !knows && !mayAbort) continue;
                String state = !knows ? "not voted yes and was free to abort" : finish.commit() ? "committed" : "aborted";
                return Optional.of(at(call, "sent no Decision back, although " + node + " had " + state));
            }
        }
        return Optional.empty();
    }

    private Optional<Call> last(NodeId node, Predicate<Call> test) {
        return Call.at(node, all.trace).reversed().stream().filter(test).findFirst();
    }

    private Violation at(Call call, String what) {
        var wrong = broken("stalled", headline, call.opening() + " " + what + ".").in(all.trace, call.trigger())
                .expected("an outcome at " + stuck, "none");
        return CommitStory.stalled(wrong, all, stuck, call, what);
    }
}
