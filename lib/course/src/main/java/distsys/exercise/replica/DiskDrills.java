package distsys.exercise.replica;

import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.trace.Event;
import java.time.Duration;
import java.util.List;

/** Short runs for single rules of the tasks of parts C and D. Only stages use them. */
final class DiskDrills {

    /** Enough for a term and a vote that are each saved in two writes. */
    private static final int MOST_SYNCS = 4;

    private DiskDrills() {}

    /** A server that has voted before votes in a new term, and crashes instead of a sync: one run for each. */
    static void interruptedVote(Trial<Node<?>> trial) {
        for (int i = 0; i < MOST_SYNCS; i++) {
            Play play = Play.recorded(trial, 3);
            int old = play.leader();
            if (old < 0) return;
            Duration isolated = play.pass(20).cut(old).now();
            int next = play.leader();
            // A leader may begin with an entry of its own, which need not be saved until the next stage.
            if (next < 0 || Turn.all(play.seen()).stream().anyMatch(turn -> turn.after().lastIndex() > 0)) return;
            int voter = play.others(old, next).getFirst();
            List<Event> syncs = play.seen().syncs(voter, isolated.plusMillis(1));
            if (i >= syncs.size()) return;
            Rulebook.require(play.crashInsteadOf(syncs.get(i)).pass(5).restart(voter).pass(5).seen(), 13, 14);
        }
    }

    /** The leader crashes as it commits entry 8, so the followers take their snapshots in a later term. */
    static Play lateSnapshot(Trial<Node<?>> trial) {
        Play play = Play.recorded(trial, 3);
        int leader = play.leader();
        if (Snapshots.fill(play, leader, Snapshots.FULL)) Logs.note(play, play.crash(leader).leader());
        return play.pass(60);
    }
}
