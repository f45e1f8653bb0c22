package distsys.exercise.replica;

import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import org.junit.jupiter.api.DisplayName;

/** The checks of {@link PersistenceExercise}'s stages. Their runs need nothing that a later stage adds. */
final class PersistenceStages {

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Find a server that restarts. Compare its term and vote before the crash with those after it.",
            "A server must not vote twice in a term, even across a crash. So its term and vote are synced before any message that "
                    + "depends on them, and read back at the start (rules 13 and 14).",
            "`save` writes both in one record and calls `disk().sync()`. Call it after the change and before any `send` in `adoptTerm`, "
                    + "`startElection` and `onRequestVote`. `begin` restores both from the same key."})
    @DisplayName("A server that restarts does not vote twice in a term")
    void remembersVotes(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            Claims.oneLeader(ElectionExercise.once(trial, "voting", Crashes::voting));
            Claims.oneLeader(ElectionExercise.once(trial, "candidate", Crashes::candidate));
            if (trial.size() == 3) Claims.oneLeader(ElectionExercise.once(trial, "late vote", LateVote::run));
            Claims.oneLeader(ElectionExercise.once(trial, "voter", Crashes::voter));
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare the logs just before the crash with those just after the restart. What is on the disks?",
            "An entry counts toward a majority only once it is synced, on the leader as on a follower. A restarted server reads its log "
                    + "back (rules 13 and 15).",
            "Put `List.copyOf(log)` into the record that `save` writes and syncs. Call `save` after appending, in both `propose` and "
                    + "`onAppendEntries`, and add the saved entries to `log` in `begin`."})
    @DisplayName("A note survives when all servers crash at once")
    void survivesBlackout(Trials<Node<?>> trials) {
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            Claims.agree(LogExercise.once(trial, "all", Crashes::everybody));
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Find the server that restarts. What had it sent before the crash, and what had it synced?",
            "A term is saved even if it came with a heartbeat. Term and vote go into one write, which is synced before "
                    + "the reply is sent (rules 13 and 14).",
            "`adoptTerm` and `onRequestVote` both call `save`, before any `send`. `save` writes one record, and syncs "
                    + "once."})
    @DisplayName("The term and the vote are saved together, before any reply")
    void savesInTime(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            if (trial.size() == 3) DiskDrills.interruptedVote(trial);
            else Crashes.remembersTerm(trial);
        });
    }
}
