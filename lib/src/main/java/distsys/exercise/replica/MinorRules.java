package distsys.exercise.replica;

import distsys.model.NodeId;
import distsys.trace.Kind;
import java.util.List;
import java.util.function.Consumer;

/** The parts of the {@link Rulebook} that a stage's task asks for, but that safety does not depend on. */
final class MinorRules {

    private final Consumer<Breach> report;
    /** Whether each ElectionTimeout starts an election. Otherwise the answer may keep its deadline in a field. */
    private final boolean hasPlainTimer;

    MinorRules(List<Turn> turns, Consumer<Breach> report) {
        this.report = report;
        List<Turn> timeouts = turns.stream().filter(turn -> turn.trigger().payload().matches("ElectionTimeout(\\(\\))?")).toList();
        hasPlainTimer = !timeouts.isEmpty() && timeouts.stream().allMatch(turn -> turn.sent("RequestVote") != Rpc.OTHER);
    }

    void check(Turn turn) {
        if (hasPlainTimer && turn.sent("Vote").agrees() && !turn.has(Kind.SET)) {
            report.accept(turn.breaks(5, "granted a vote without resetting its election timer"));
        }
        if (turn.received().is("Appended") && turn.received().agrees() && turn.after().leads()) {
            NodeId follower = turn.trigger().from();
            int before = turn.before().matchIndex(follower), after = turn.after().matchIndex(follower);
            if (after < before) report.accept(turn.breaks(9, "lowered %s's matchIndex from %d to %d", follower, before, after));
        }
    }
}
