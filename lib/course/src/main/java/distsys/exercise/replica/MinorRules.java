package distsys.exercise.replica;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.List;
import java.util.function.Consumer;

/** The parts of the {@link Rulebook} that a stage's task asks for, but that safety does not depend on. */
final class MinorRules {

    private final Consumer<Breach> report;
    /** Whether each ElectionTimeout starts an election. Otherwise the answer may keep its deadline in a field. */
    private final boolean hasPlainTimer;
    /** Whether some message leaves a follower's timer alone. Otherwise the answer may set it again for an unchanged deadline. */
    private final boolean setsOnlyToReset;

    MinorRules(List<Turn> turns, Consumer<Breach> report) {
        this.report = report;
        List<Turn> timeouts = turns.stream().filter(turn -> isElectionTimer(turn.trigger()) && !turn.has(Kind.CRASH)).toList();
        hasPlainTimer = !timeouts.isEmpty() && timeouts.stream().allMatch(turn -> turn.sent("RequestVote") != Rpc.OTHER);
        setsOnlyToReset = turns.stream().anyMatch(turn -> turn.received() != Rpc.OTHER && turn.after().text("role").equals("FOLLOWER")
                && !turn.has(Kind.SET) && !turn.has(Kind.CRASH));
    }

    private static boolean isElectionTimer(Event e) {
        return e.type().equals("ElectionTimeout") && e.payload().matches("ElectionTimeout(\\(\\))?");
    }

    void check(Turn turn) {
        Rpc message = turn.received();
        boolean votes = message.is("RequestVote") && turn.sent("Vote").agrees();
        boolean repeatsItsVote = message.term() == turn.before().term() && !turn.before().vote().isEmpty();
        if (hasPlainTimer && votes && !repeatsItsVote && !turn.has(Kind.SET)) {
            report.accept(turn.breaks(5, "granted a vote without resetting its election timer"));
        }
        if (hasPlainTimer && setsOnlyToReset && message.isFromLeader() && message.term() < turn.before().term()
                && turn.effects(Kind.SET).anyMatch(MinorRules::isElectionTimer)) {
            report.accept(turn.breaks(5, "was in term %d, but reset its election timer for a leader of term %d", turn.before().term(),
                    message.term()));
        }
        if (message.is("Appended") && message.agrees() && turn.after().leads()) {
            NodeId follower = turn.trigger().from();
            int before = turn.before().matchIndex(follower), after = turn.after().matchIndex(follower);
            if (after < before) report.accept(turn.breaks(9, "lowered %s's matchIndex from %d to %d", follower, before, after));
        }
    }
}
