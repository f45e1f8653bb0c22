package distsys.exercise.replica;

import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.run.Fault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

/** The checks of {@link LogExercise}'s stages. Their runs need nothing that a later stage adds. */
final class LogStages {

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Go to the step in which the client's note arrives. What does `propose` return, and what does that server send next?",
            "Only a leader appends a command. It sends each follower the entries from `nextIndex` on; index 1 is at list position 0 "
                    + "(rule 6).",
            "`propose` returns 0 on a follower. A leader appends, replicates and returns `lastIndex()`. `nextIndex` starts at "
                    + "`lastIndex() + 1`; with `prev` one below it, send a copy of `log.subList(prev, log.size())`. `termAt(0)` is 0."})
    @DisplayName("The leader sends a note to every follower, and followers turn clients away")
    void sends(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            Play play = Play.calm(trial);
            int leader = play.leader();
            if (leader < 0) return;
            int follower = play.others(leader).getLast();
            String note = play.pass(60).ask(leader), misdirected = play.ask(follower);
            Duration asked = play.now();
            Seen run = Claims.notEndless(play.pass(Play.PASSED_ON).seen());
            if (run.isRefused(note) && run.leaders().size() == 1) {
                throw Claims.mishandled("leader-turns-client-away", "The leader turns a client away.",
                        "n" + leader + " leads, but its propose(…) returned 0.", play,
                        note, "The leader turned the client away.");
            }
            if (!run.isRefused(misdirected)) {
                throw Claims.mishandled("follower-takes-notes", "A follower takes notes.",
                        "n" + follower + " does not lead, so propose(…) must return 0.", play,
                        misdirected, "This server did not turn the client away.");
            }
            for (int server : play.others(leader)) {
                if (wasSent(play.seen(), server, note) || wasSent(play.pass(2_000).seen(), server, note)) continue;
                String what = "no message to n%d contained “%s”".formatted(server, note);
                Violation late = Claims.missing("note-not-sent", "A note is not sent on.", "For 2 s, " + what + ".", play, asked, what);
                throw new Stories(play.seen()).journey(late, note, play.now().toNanos());
            }
        });
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "Follow one note. Is it in each follower's log exactly once? Does `matchIndex` reach it? Who calls `commit`, and with what?",
            "A follower skips the entries that it has, and acknowledges the message's last index. The leader commits at a majority, "
                    + "itself included. Heartbeats carry `commitIndex` and whatever is unacknowledged (rules 6, 9, 11 and 12).",
            "Check that entry `i` of a message goes to index `prevLogIndex + 1 + i`, that `propose` returns the new last index, that "
                    + "heartbeats call `replicate`, and that leader and followers both reach `commitUpTo`, which passes each index and "
                    + "its `entry(index).command()` to `commit`."})
    @DisplayName("Under one leader, every server commits every note once, in order")
    void commits(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Claims.consistent(LogExercise.once(trial, "quiet", Logs::quiet));
            Progress.lost(trial);
            Progress.asked(trial);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "How many of the four servers have the note when it is committed? How many did your code count?",
            "A majority is more than half of all servers; a reply that arrives twice counts once. A follower commits only what the "
                    + "leader has committed (rules 11 and 12).",
            "Count 1 for the leader and 1 for each follower with `matchIndex >= index`, and commit only above `servers().size() / 2`. A "
                    + "follower never goes beyond `leaderCommit`."})
    @DisplayName("Nothing is committed without a majority")
    void needsMajority(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            Claims.uncommitted(Logs.half(trial), "The leader could reach only one of the three others, and every message arrived twice.");
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Compare the returning server's log with the leader's. Where do they first differ, and does the leader ever send that "
                    + "entry?",
            "A follower refuses unless it has `prevLogIndex` with `prevLogTerm`, and the leader then tries an earlier index. An entry "
                    + "with the same index but another term is deleted, with all after it (rules 7 and 8).",
            "Refuse and return if `prevLogIndex > lastIndex()` or the term there differs, naming an index below `prevLogIndex`. The "
                    + "leader sets `nextIndex` just past that. When appending, skip an entry only if its term matches; otherwise cut "
                    + "the log there first."})
    @DisplayName("A server with missing or conflicting entries gets the leader's log")
    void repairs(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            returnsTwoTermsLater(trial, trial.size() == 3 ? 2 : 0);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare the logs at the last election. Does the winner have the committed note? If not, who voted for it?",
            "Every majority includes a server with the note. It must keep the note, and refuse a candidate whose log is less up to "
                    + "date: compare the last entries' terms first, and then the lengths (rules 8 and 10).",
            "Send `lastIndex()` and its term in `RequestVote`. Besides the earlier conditions, a vote needs a `lastLogTerm` above your "
                    + "last entry's term, or an equal one and `lastLogIndex >= lastIndex()`. If the winner does have the note, recheck "
                    + "rules 7 and 8."})
    @DisplayName("A committed note survives a candidate that lacks it")
    void keepsCommitted(Trials<Node<?>> trials) {
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            Claims.agree(LogExercise.once(trial, "longer candidate", LogStages::longerCandidate));
            Claims.agree(LogExercise.once(trial, "stale candidate", LogStages::staleCandidate));
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Go to the first commit. Which term is that entry from, which term is its leader in, and who else has it?",
            "A server with a later last term can win and overwrite an older entry, even one that a majority has. Only a majority for an "
                    + "entry of the leader's own term rules that out (rules 10 and 11).",
            "In `advanceCommitIndex`, commit an index only if `termAt(index) == currentTerm`. If you do that already, check that each "
                    + "win resets `matchIndex`, and that voters compare last terms before lengths."})
    @DisplayName("A committed entry survives the leader changes of figure 8")
    void figure8(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            Claims.agree(Claims.notEndless(Logs.figure8(trial)));
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Look at the heartbeats after the partition has healed. Which entries do they carry?",
            "Entries are repeated until they are acknowledged, and a message must not change once it is sent (rule 6).",
            "`sendHeartbeats` calls `replicate` for each follower. `replicate` sends a `List.copyOf` of the entries "
                    + "from `nextIndex` on."})
    @DisplayName("Heartbeats repeat a copy of the entries that were lost")
    void resends(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            LogDrills.lostEntries(trial);
            LogDrills.winsWithNote(trial);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Go to the last step of the story. Compare the message with the server's fields before and after it.",
            "Every election resets `matchIndex` to 0. A follower acknowledges only what the message has verified. The "
                    + "leader ignores replies of earlier terms, and a late reply lowers nothing (rules 1, 6 and 9).",
            "`onVote` overwrites every `matchIndex` with 0. `onAppendEntries` acknowledges `prevLogIndex` plus the "
                    + "number of entries. `onAppended` checks the role and the term, and takes the larger of `matchIndex` and "
                    + "`m.index()`."})
    @DisplayName("matchIndex holds only what a follower has acknowledged in this term")
    void tracksFollowers(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            if (trial.size() == 3) Rulebook.require(LogDrills.reelection(trial), 1, 6);
            else Rulebook.require(LogDrills.lateMessages(trial), 9);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Go to the last step of the story. Compare the message with the server's fields before and after it.",
            "The consistency check applies to heartbeats too. A follower deletes a conflicting entry and all after it, "
                    + "and nothing else. It commits only what the message has verified (rules 7, 8 and 12).",
            "`onAppendEntries` tests `prevLogIndex` and `prevLogTerm` even if there are no entries. It cuts the log "
                    + "only where a term differs, and commits up to the smaller of `leaderCommit` and the message's last index. "
                    + "`onAppended` keeps `nextIndex` above `matchIndex`."})
    @DisplayName("A follower checks every message, and deletes exactly what conflicts")
    void checksEveryMessage(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            Rulebook.require(trial.size() == 3 ? LogDrills.conflict(trial) : LogDrills.lateMessages(trial), 7, 8, 12);
        });
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "Look at the server that has the note. What happens to its timer when it refuses a vote?",
            "Only a vote that is granted resets a running election timer (rule 5).",
            "`onRequestVote` resets the timer only if it grants the vote, and `adoptTerm` only if the server was the "
                    + "leader."})
    @DisplayName("A candidate that cannot win does not hold up the others")
    void keepsItsTimer(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            LogDrills.hopelessCandidate(trial);
        });
    }

    /** An answer may encode its entries, so a commit counts as evidence too. */
    private static boolean wasSent(Seen run, int server, String note) {
        return run.has(server, note)
                || run.sent(Duration.ZERO).stream().anyMatch(e -> e.to().index() == server && e.payload().contains('"' + note + '"'));
    }

    /** The lagging server is an old leader, which starts no elections: without the election restriction, it could win one. */
    private static void returnsTwoTermsLater(Trial<Node<?>> trial, int uncommitted) {
        Play play = new Play(trial, 5, trial.settings());
        int old = play.leader();
        if (old < 0) return;
        play.cut(old);
        for (int i = 0; i < uncommitted; i++) play.ask(old);
        int second = play.leader();
        if (second < 0) return;
        Progress.noted(play, second, play.others(old));
        if (!Logs.note(play, play.crash(second).leader())) return;
        // A heartbeat comes first, or the old leader would fill the gap in its log with the next note.
        Progress.insist(play.pass(20).heal().pass(Play.PASSED_ON), List.of(old));
        Claims.agree(play.seen());
    }

    /** An old leader has more entries than the voter, but of an earlier term. Its clock is fast, so it tends to ask first. */
    private static Seen longerCandidate(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int old = play.leader();
        if (old < 0) return play.seen();
        play.cut(old).ask(old);
        play.ask(old);
        int next = play.leader();
        if (!Logs.note(play, next)) return play.seen();
        Logs.note(play, play.fault(new Fault.ClockDrift(play.now(), old, 1)).heal().cut(next).leader());
        return play.pass(60).seen();
    }

    /** The server that lacks the second note has a fast clock, so it asks for votes first. */
    private static Seen staleCandidate(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int leader = play.leader();
        if (!Logs.note(play, leader)) return play.seen();
        int stale = play.pass(20).others(leader).getFirst();
        if (!Logs.note(play.fault(new Fault.ClockDrift(play.now(), stale, 1)).cut(stale), leader)) return play.seen();
        Logs.note(play, play.pass(60).crash(leader).heal().leader());
        return play.pass(60).seen();
    }
}
