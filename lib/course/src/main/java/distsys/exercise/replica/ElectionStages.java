package distsys.exercise.replica;

import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Event;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;

/** The checks of {@link ElectionExercise}'s stages. Their runs need nothing that a later stage adds. */
final class ElectionStages {

    /** Equal messages per second and receiver. A candidate's timeout is too long for that many. */
    private static final int HEARTBEATS = 8;

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "Follow one server from its start. Which timer does it set, and what does it do when that timer fires?",
            "A timer fires only once. When the election timer fires, a server asks all others for their votes and sets the timer again; "
                    + "its own vote is not enough to win (rule 2).",
            "`resetElectionTimer` calls `after` with 150 to 300 ms and a `new ElectionTimeout()`. Both `begin` and `startElection` call "
                    + "it. `startElection` also sends a `RequestVote` to each of `others()`, and does not call `leads`."})
    @DisplayName("An isolated server keeps asking for votes, and never wins")
    void campaigns(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Play play = Play.calm(trial).cutAll().pass(700);
            // Slower timeouts than the suggested ones are allowed.
            if (!asksAgain(Claims.notEndless(play.seen()))) play.pass(3_300);
            Seen run = Claims.notEndless(play.seen());
            Claims.leaderless(run, "server-leads-without-majority", "A server leads without a majority.",
                    "It could not reach any other server.");
            if (asksAgain(run)) return;
            if (run.sent(Duration.ZERO).isEmpty()) {
                throw Claims.missing("nobody-asks-votes", "Nobody asks for votes.",
                        "In 4 s, no server has sent a message to another.", play, Duration.ZERO,
                        "no server sent a message");
            }
            Event last = run.sent(Duration.ZERO).getLast();
            throw Claims.missing("candidates-give-up", "Candidates give up after one election.",
                    "The requests were lost, and nobody asked again.", play,
                    Duration.ofNanos(last.time()), "no server asked again").because(last, "This was the last request for votes.");
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "The checks do not go by your `role` field. How do they learn that a server has won?",
            "A candidate calls `leads(term)` once, when it has votes from a majority. The first election is for term 1.",
            "In `onVote`, call `leads(currentTerm)` right where the role becomes `LEADER`. `startElection` must have incremented the "
                    + "term by then."})
    @DisplayName("The winner of an election calls leads(term)")
    void announces(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            // Not play.leader(), which fails on a flood of messages: these hints would not fit that.
            Play play = Play.calm(trial).pass(350);
            if (play.seen().leaders().isEmpty()) play.pass(1_650);
            if (!play.seen().leaders().isEmpty()) trial.tested();
            else if (!play.seen().isEndless()) noUnannouncedLeader(trial);
        });
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "Follow one election in the run. Does the request carry a new term? Is the vote granted? Is it counted?",
            "Random timeouts let one server ask first. Its later term frees the others to vote, and with a majority, its own vote "
                    + "included, it wins (rules 1 to 3).",
            "Check that timeouts are random, that `startElection` increments the term and sets the role, that `adoptTerm` stores the "
                    + "term and clears `votedFor`, that `onRequestVote` replies, and that `onVote` adds the voter and calls "
                    + "`leads(currentTerm)` at a majority."})
    @DisplayName("There is a leader within 2 s")
    void elects(Trials<Node<?>> trials) {
        trials.each(Elections::soon);
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "After the crash, does a follower's election timer fire? If so, why does that server not win?",
            "A heartbeat restarts the election timer; it does not stop it. The survivors can vote again in a new term, and a majority "
                    + "of all servers is enough (rules 1 to 5).",
            "Check that `onAppendEntries` calls `resetElectionTimer()`, that only a leader sends heartbeats, that `adoptTerm` clears "
                    + "`votedFor`, and that a candidate counts its own vote."})
    @DisplayName("When the leader crashes, another server takes over")
    void failsOver(Trials<Node<?>> trials) {
        trials.each(Elections::crash);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Step forward from the first win. Which timers fire, and what does each server hear in between?",
            "A leader's election timer is off. It sends heartbeats at once and then every 50 ms. Each one resets a follower's timer, "
                    + "and so does granting a vote (rules 4 and 5).",
            "Check that the winner calls `cancel(new ElectionTimeout())` and `sendHeartbeats()`, which sets a `Heartbeat` timer every "
                    + "time. `onAppendEntries` must accept an equal term and reset the timer to at least 150 ms; a granted vote resets "
                    + "it too."})
    @DisplayName("Heartbeats keep the leader in place")
    void keepsLeader(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            Elections.stays(ElectionExercise.once(trial, "calm", Elections::quiet));
            Elections.waits(ElectionExercise.once(trial, "slow", Elections::slow));
        });
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "The old leader cannot hear the new one. Who else could tell it that its term is over, and does it listen?",
            "A request from an earlier term is refused, and the refusal carries the later term. A node that sees one becomes a "
                    + "follower, and followers send no heartbeats (rules 1 and 4).",
            "If `m.term() < currentTerm`, `onAppendEntries` replies with an `Appended` that carries `currentTerm`. `adoptTerm` sets the "
                    + "role to `FOLLOWER`, `sendHeartbeats` returns unless the role is `LEADER`, and `onAppended` is empty."})
    @DisplayName("An old leader learns of the later term from a follower, and stops")
    void stepsDown(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            Elections.answered(trial);
            // The run to watch: this time all links work again.
            Play play = Play.calm(trial);
            int old = play.leader();
            if (old >= 0 && play.cut(old).leader() >= 0) Claims.notEndless(play.pass(20).heal().pass(120).seen());
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Compare two elections of one server. Which fields change, and how long does it wait each time?",
            "A candidate increments its term and votes for itself. Every timeout is drawn at random (rule 2).",
            "`startElection` sets `role`, `currentTerm` and `votedFor`. `resetElectionTimer` calls "
                    + "`random().nextInt(150)` every time."})
    @DisplayName("Each election has a new term and a new random timeout")
    void startsAfresh(Trials<Node<?>> trials) {
        trials.each(trial -> {
            ElectionDrills.isolation(trial);
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow one request for a vote. What does the voter change and reply, and what does the candidate make of "
                    + "it?",
            "A voter adopts a later term before it replies, and resets its timer if it grants the vote. More than half "
                    + "of all servers are enough to win (rules 1, 3 and 5).",
            "`adoptTerm` sets the term and the role, and clears `votedFor`. `onRequestVote` calls "
                    + "`resetElectionTimer()` when it grants a vote. `onVote` counts the candidate itself, and needs more than "
                    + "`servers().size() / 2` votes."})
    @DisplayName("Voters adopt the term and wait, and a majority of them is enough")
    void votesByTheRules(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            ElectionDrills.bareMajority(trial);
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Look at the heartbeats in the story. Who sends them, in which term, and what do they change?",
            "Only a leader sends heartbeats, beginning as soon as it wins. One of the current term makes a follower, "
                    + "which keeps its vote; one of an earlier term changes nothing (rules 4 and 5).",
            "`onVote` calls `sendHeartbeats`, which returns unless the server leads. `onAppendEntries` compares the "
                    + "terms before it resets the timer, and leaves `votedFor` alone."})
    @DisplayName("Only the current leader's heartbeats count, and followers keep their vote")
    void followsTheLeader(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            if (trial.size() >= 5) Elections.deaf(trial);
            else ElectionDrills.changeOfLeader(trial);
        });
    }

    private static boolean asksAgain(Seen run) {
        List<Event> sent = run.sent(Duration.ZERO);
        return sent.stream().map(e -> List.of(e.from(), e.time())).distinct().count() > sent.stream().map(Event::from).distinct().count();
    }

    /** Nobody has announced a win, so the stage fails anyway. This only looks for a more helpful reason than a failed election. */
    private static void noUnannouncedLeader(Trial<Node<?>> trial) {
        Play play = Play.recorded(trial, trial.size()).pass(2_000);
        Seen run = play.seen();
        for (Event e : run.trace().events()) {
            if (Seen.line(e).equals("leads term 0")) {
                throw Claims.shown("leads-term-zero", e.node() + " called leads(0).", "Terms count from 1.", run, e);
            }
        }
        String why = "That call is how the checks know who has won.";
        List<Event> sent = run.sent(play.now().minusSeconds(1));
        List<NodeId> beating = run.trace().nodes().stream().filter(server -> sendsHeartbeats(server, sent, run.size())).toList();
        if (beating.size() == 1) {
            NodeId leader = beating.getFirst();
            Event heartbeat = sent.stream().filter(e -> e.from().equals(leader)).findFirst().orElseThrow();
            throw Claims.shown("heartbeats-unannounced", leader + " sends heartbeats but never called leads(term).", why, run, heartbeat);
        }
        for (Event e : run.trace().events()) {
            if (!"LEADER".equals(run.trace().changes().getOrDefault(e.seq(), Map.of()).get("role"))) continue;
            throw Claims.shown("win-unannounced", e.node() + " became the leader but never called leads(term).", why, run, e);
        }
    }

    /** Followers repeat themselves too, but only to one server. */
    private static boolean sendsHeartbeats(NodeId server, List<Event> sent, int size) {
        List<Event> own = sent.stream().filter(e -> e.from().equals(server)).toList();
        if (own.stream().map(Event::to).distinct().count() < size - 1) return false;
        return Collections.frequency(own.stream().map(Event::payload).toList(), own.getLast().payload()) >= HEARTBEATS * (size - 1);
    }
}
