package distsys.exercise.replica;

import distsys.algo.replica.Replica;
import distsys.exercise.replica.Seen.Led;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.see.Shown;
import distsys.see.view.Description;
import distsys.trace.Event;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Part A of lab 46: leaders, and no log yet. The Raft paper, §5.2. */
@Asks(id = "46-raft-election", title = "46 A · a leader", type = Replica.class, answer = "MyRaft",
        explanation = "One vote per server and term, and a majority to win: two majorities share a server, so no term has two leaders, "
                + "however slow the messages are. Timeouts only decide how soon there is one. What is missing: the winner may know "
                + "nothing of what was agreed on before. That is part B.",
        visible = @Runs(seeds = 12, length = 3, nodes = {3, 5}), submission = @Runs(seeds = 60, length = 3, nodes = {3, 5}))
@Stage(id = "candidates", title = "Candidates", in = ElectionStages.class, checks = {"campaigns", "startsAfresh"}, seeds = 2,
        shows = "Your isolated servers campaign in term after term",
        task = "Write `begin`, `resetElectionTimer` and `startElection`, so that a server that hears nothing starts one election after "
                + "another. The servers are isolated in this stage, so leave the other methods alone.",
        calls = {
                "begin(): starts the election timer",
                "resetElectionTimer(): sets an ElectionTimeout for 150 to 300 ms, drawn again every time",
                "startElection(): rule 2. Become a candidate, increment the term, forget earlier votes, vote for yourself (votedFor and "
                        + "votes), reset the timer, and send the others RequestVote(currentTerm, 0, 0)",
                "after(ms(n), new ElectionTimeout()): sets the timer, or restarts it",
                "random().nextInt(150): a number from 0 to 149",
                "send(to, message): sends a message; others() lists the other servers, and id() is this one"},
        rules = {
                @Rule(value = "A server starts its election timer", mutant = "NeverStarts"),
                @Rule(value = "It holds one election after another", mutant = "AsksOnce"),
                @Rule(value = "Timeouts are random", mutant = "AllAlike"),
                @Rule(value = "Each one is drawn again", mutant = "DrawsOnce"),
                @Rule(value = "A candidate increments its term", mutant = "KeepsItsTerm"),
                @Rule(value = "It votes for itself", mutant = "VotesForARival")})
@Stage(id = "votes", title = "A first leader", in = ElectionStages.class,
        checks = {"announces", "elects", "oneLeader", "votesByTheRules"}, seeds = 4,
        shows = "Your servers elect their first leader",
        task = "Write `adoptTerm`, `onRequestVote` and `onVote`. A candidate with votes from a majority becomes the leader and calls "
                + "`leads(currentTerm)`. It sends no heartbeats yet, so it will soon be replaced.",
        calls = {
                "adoptTerm(later): rule 1. Take the term, clear votedFor, and become a follower. Nothing else clears votedFor",
                "onRequestVote(from, m): rules 1 and 3. Grant the vote if m.term() is your term and you have voted for nobody else; "
                        + "only then record it and reset the timer. Always reply with Vote(currentTerm, granted)",
                "onVote(from, m): rule 3. Only a candidate counts, and only granted votes of its current term. Each voter "
                        + "counts once, and startElection must have forgotten earlier votes",
                "servers().size(): the number of servers; a majority is more than half",
                "leads(currentTerm): announces the win. Without it, the checks see no leader"},
        rules = {
                @Rule(value = "A later term is adopted first", mutant = "AdoptsTooLate"),
                @Rule(value = "It clears the vote", mutant = "KeepsItsVote"),
                @Rule(value = "Nothing else does, not even a heartbeat", mutant = "ClearsItsVote"),
                @Rule(value = "A server votes once per term", mutant = "VotesForAll"),
                @Rule(value = "Granting a vote resets the timer", mutant = "VotesAndStands"),
                @Rule(value = "Only a candidate counts", mutant = "WinsAgain"),
                @Rule(value = "It counts only granted votes", mutant = "CountsRefusals"),
                @Rule(value = "They must be of its current term", mutant = "CountsOldVotes"),
                @Rule(value = "Votes of earlier elections are forgotten", mutant = "CollectsVotes"),
                @Rule(value = "Each voter counts once", mutant = "CountsAnswers"),
                @Rule(value = "A majority is more than half", mutant = "HalfIsEnough"),
                @Rule(value = "A majority is enough", mutant = "NeedsAllVotes"),
                @Rule(value = "The winner calls leads", mutant = "WinsSilently")})
@Stage(id = "heartbeats", title = "Heartbeats", in = ElectionStages.class,
        checks = {"failsOver", "keepsLeader", "followsTheLeader"}, seeds = 2,
        shows = "Your leader crashes, and another takes over",
        task = "Write `sendHeartbeats` and `onAppendEntries`, so that a leader stays until it crashes. In `onVote`, the winner stops "
                + "its election timer and sends its first heartbeats at once. Followers need not reply yet.",
        calls = {
                "sendHeartbeats(): rule 4. If you still lead, send the others AppendEntries(currentTerm, 0, 0, List.of(), 0), and set "
                        + "the heartbeat timer",
                "onAppendEntries(from, m): rules 4 and 5. Unless m.term() is earlier than yours, become a follower and reset the "
                        + "election timer. Keep votedFor",
                "after(ms(50), new Heartbeat()): calls sendHeartbeats() once more, 50 ms later",
                "cancel(new ElectionTimeout()): stops the election timer"},
        rules = {
                @Rule(value = "The winner stops its election timer", mutant = "KeepsItsTimer"),
                @Rule(value = "It sends its first heartbeats immediately", mutant = "BeatsLater"),
                @Rule(value = "It repeats them", mutant = "NoHeartbeats"),
                @Rule(value = "Only a leader sends them", mutant = "HeartbeatsGoOn"),
                @Rule(value = "A heartbeat resets the election timer", mutant = "Impatient"),
                @Rule(value = "One of an earlier term does not", mutant = "ListensToOldLeaders"),
                @Rule(value = "A follower keeps votedFor", mutant = "ClearsItsVoteLater"),
                @Rule(value = "A candidate follows the leader of its term", mutant = "KeepsCampaigning")})
@Stage(id = "step-down", title = "Stepping down", in = ElectionStages.class, checks = {"stepsDown", "again"}, seeds = 2,
        shows = "Your old leader returns and steps down",
        task = "An isolated leader does not know that it has been replaced. Refuse its heartbeats, so that it learns the later term, "
                + "and restart its election timer when it steps down. Then all of part A is checked.",
        calls = {
                "onAppendEntries(from, m): rule 1. Answer an earlier term with Appended(currentTerm, false, 0), and do nothing else",
                "onAppended(from, m): make it empty; hear has already adopted the reply's term",
                "adoptTerm(later): rules 4 and 5. Only if this server was the leader, restart its election timer"},
        rules = {
                @Rule(value = "An old leader's heartbeat is refused", mutant = "IgnoresOldLeaders"),
                @Rule(value = "The refusal makes it step down", mutant = "IgnoresTermsInAnswers"),
                @Rule(value = "It then restarts its election timer", mutant = "StepsDownWithoutTimer"),
                @Rule(value = "A reply triggers no message", mutant = "AnswersAnswers")})
public final class ElectionExercise implements LabPart {

    /** A heartbeat every 50 ms and its answer are 40. */
    private static final int BUDGET = 50;
    /** More elections than this in a calm run of 1.5 s are no coincidence. */
    private static final int UNSTABLE = 3;
    private static final String MINORITY = "A server leads without a majority.";

    @Override public Shown picture(Trace failing, List<Description.Mark> marks) {
        return marks.isEmpty() || failing.changes().isEmpty() ? null : TermsPicture.of(failing, marks.getLast());
    }

    @Override public Search<?, ?> search() {
        return Search.of(RaftSearch::elections).steps(80_000).checking("oneLeader", RaftSearch::electsOne)
                .checking("soon", RaftSearch::hasALeader);
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "A server votes for one candidate per term", mutant = "VotesForAll"),
            @Rule(value = "A candidate votes for itself", mutant = "VotesForARival"),
            @Rule(value = "Only a majority of all servers makes a leader", mutant = "HalfIsEnough"),
            @Rule(value = "A vote that arrives twice counts once", mutant = "CountsAnswers"),
            @Rule(value = "Only votes for the current term count", mutant = "CountsOldVotes"),
            @Rule(value = "Each election begins with no votes but the candidate's own", mutant = "CollectsVotes"),
            @Rule(value = "A refusal is no vote", mutant = "CountsRefusals"),
            @Rule(value = "An election is won once", mutant = "WinsAgain")}, hints = {
            "Go to the last call to `leads` in the run. Which servers had really voted for that server, in that term?",
            "A server votes once per term, and a candidate's vote goes to itself. A candidate wins once, with granted votes of its "
                    + "current term from more than half of all servers (rules 1 to 3).",
            "Check three places. Starting an election increments the term, clears `votes` and sets `votedFor`. A voter tests the term "
                    + "and `votedFor`, which only a later term clears. Counting tests the role, the term and `granted`, and needs a set "
                    + "larger than `servers().size() / 2`."})
    @DisplayName("A leader needs a majority, and no term has two leaders")
    void oneLeader(Trials<Node<?>> trials) {
        trials.andOnce(trial -> RuleNotes.find(trial, Storms.ELECTIONS).ifPresent(trials::note));
        trials.andThen(Storms.ELECTIONS.check(Claims::oneLeader));
        trials.untestedIf(Play.NO_LEADER).ifNever("did one of your servers call leads(…)").each(trial -> {
            halves(trial);
            Claims.oneLeader(once(trial, "rivals", Elections::rivals));
            Claims.oneLeader(once(trial, "late", Elections::late));
            Claims.oneLeader(once(trial, "slow", Elections::slow));
            Claims.leaderless(once(trial, "turns", Elections::turns), "server-leads-without-majority", MINORITY,
                    "Of five servers, n0 and n1 could hear each other at first, and n0 and n2 after 600 ms: never three.");
        });
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "Election timeouts are random", mutant = "AllAlike"),
            @Rule(value = "A candidate that neither wins nor hears of a leader holds another election", mutant = "AsksOnce"),
            @Rule(value = "In a new term a server can vote again", mutant = "KeepsItsVote"),
            @Rule(value = "Terms are compared as numbers, however many there were", mutant = "ComparesObjects"),
            @Rule(value = "The timeout stays short, however long the outage was", mutant = "BacksOffWithoutLimit")}, hints = {
            "Follow the last election in the run. Where does it stop: at the timeout, the requests, the votes, or the call to `leads`?",
            "Every server but a leader needs a running election timer, drawn at random each time. Each timeout starts a new term, in "
                    + "which everyone can vote again (rules 1 to 3).",
            "Check that `begin` and every election set a fresh timeout of 150 to 300 ms, that a later term clears `votedFor` before the "
                    + "request is handled, that terms are compared as `int`, and that the winner calls `leads(currentTerm)`."})
    @DisplayName("There is a leader within 2 s, even if every server was isolated before")
    void soon(Trials<Node<?>> trials) {
        trials.andOnce(Elections::afterMinutes).each(Elections::soon);
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "A leader sends heartbeats", mutant = "NoHeartbeats"),
            @Rule(value = "It does so for as long as it leads", mutant = "Tires"),
            @Rule(value = "A heartbeat puts off the next election", mutant = "Impatient"),
            @Rule(value = "So does a vote that a server gives", mutant = "VotesAndStands"),
            @Rule(value = "A candidate that hears from the leader of its term follows it", mutant = "KeepsCampaigning"),
            @Rule(value = "A leader that steps down does not stand for election at once", mutant = "StandsAtOnce")}, hints = {
            "Find the server that started the unnecessary election. When was its timer last reset, and what has it heard since?",
            "A leader sends heartbeats at once, and for as long as it leads. A heartbeat of the current term resets the election timer, "
                    + "and so does granting a vote (rules 4 and 5).",
            "Check that the winner cancels its election timer, that each round of heartbeats schedules the next in 50 ms, that "
                    + "heartbeats and granted votes reset the timer to at least 150 ms, and that a replaced leader waits a full "
                    + "timeout."})
    @DisplayName("While nothing goes wrong, the leader stays")
    void stays(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).ifNever("did one of your servers call leads(…)").each(trial -> {
            Elections.stays(once(trial, "calm", Elections::quiet));
            // This run is expensive, and a leader that tires does so on any seed.
            if (trial.size() == 3 && trial.length() == 3 && trial.seed() % 2 == 0) Elections.stays(Elections.lasting(trial));
            Elections.waits(once(trial, "slow", Elections::slow));
            Elections.notAgain(trial, once(trial, "back", Elections::back));
        });
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "A server that hears of a later term adopts it first, and then handles the message", mutant = "AdoptsTooLate"),
            @Rule(value = "A majority is enough to win", mutant = "NeedsAllVotes"),
            @Rule(value = "A server draws a new timeout every time", mutant = "DrawsOnce"),
            @Rule(value = "A leader of an earlier term does not put off an election", mutant = "ListensToOldLeaders"),
            @Rule(value = "A leader that steps down waits for the next leader, like all others", mutant = "NeverRunsAgain"),
            @Rule(value = "It does so even if it hears of the later term in an answer", mutant = "StepsDownWithoutTimer")}, hints = {
            "Look at the servers that can still reach each other. Does each have an election timer, and what happens when it fires?",
            "A leader that steps down needs its election timer again. A heartbeat from an earlier term must not reset that timer, and a "
                    + "majority is enough to win (rules 1 to 5).",
            "Check that `adoptTerm` restarts a leader's timer before it changes the role, that `onAppendEntries` refuses an earlier "
                    + "term before it resets the timer, that each timeout is a new draw, and that a candidate with a majority, itself "
                    + "included, calls `leads`."})
    @DisplayName("When the leader crashes or is isolated, another one leads within 2 s, however often that happens")
    void again(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            needsAStableLeader(trial, "whether a crashed leader is replaced");
            if (trial.size() == 3 && trial.length() == 1) Elections.bothDeposed(trial);
            else Elections.crash(trial);
            Elections.inTurn(trial);
            if (trial.size() >= 5) Elections.deaf(trial);
        });
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "Followers get heartbeats about every 50 ms, and answer each once", mutant = "AnswersAnswers"),
            @Rule(value = "A leader that hears of a later term stops its heartbeats", mutant = "HeartbeatsGoOn"),
            @Rule(value = "It does so even if it hears of that term in an answer", mutant = "IgnoresTermsInAnswers")}, hints = {
            "Look at the last second of the run. Who keeps sending, and what triggers each message?",
            "Only the current leader sends heartbeats, about every 50 ms, and each gets at most one reply. An old leader learns the "
                    + "later term from a refusal, and stops (rules 1 and 4).",
            "Check that `sendHeartbeats` returns unless the server leads and waits 50 ms between rounds, that a heartbeat of an earlier "
                    + "term gets a reply with `currentTerm`, and that a reply can end a leader's term but never triggers another "
                    + "message."})
    @DisplayName("While nothing goes wrong, there are at most " + BUDGET + " messages per second and follower, and an old leader "
            + "falls silent")
    void few(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).ifNever("did your servers say anything to each other").each(trial -> {
            needsAStableLeader(trial, "what a leader's heartbeats cost");
            few(trial, once(trial, "calm", Elections::quiet));
            few(trial, once(trial, "back", Elections::back));
            Elections.answered(trial);
        });
    }

    /** Without heartbeats, elections never stop and cost few messages: that must not earn the points for failover or the budget. */
    private static void needsAStableLeader(Trial<Node<?>> trial, String question) {
        Seen calm = once(trial, "calm", Elections::quiet);
        if (calm.leaders().size() <= UNSTABLE) return;
        String detail = "Nothing went wrong in this run, yet %d elections were won. Until a leader stays, no run can show %s."
                .formatted(calm.leaders().size(), question);
        Led second = calm.leaders().get(1);
        throw new Stories(calm).replacement(Claims.shown("leader-keeps-changing", "The leader keeps changing.",
                detail, calm, second.at()), second).against("stays");
    }

    /** If half of the servers elect a leader, a second run without duplicates tells a wrong threshold from a vote counted twice. */
    private static void halves(Trial<Node<?>> trial) {
        Seen twice = once(trial, "halves", t -> Elections.halves(t, 1));
        if (twice.leaders().isEmpty()) return;
        String split = "This run has %d servers, split into two halves of %d".formatted(twice.size(), twice.size() / 2);
        Claims.leaderless(once(trial, "plain halves", t -> Elections.halves(t, 0)), "half-servers-enough-elect-leader",
                "Half of the servers are enough to elect a leader.",
                split + ". Neither half is a majority.");
        Claims.leaderless(twice, "server-leads-without-majority", MINORITY, split + ", and every message arrived twice.");
    }

    /** The same run for several properties. */
    static Seen once(Trial<Node<?>> trial, String name, Function<Trial<Node<?>>, Seen> play) {
        Seen run = trial.once(name, () -> Claims.notEndless(play.apply(trial)));
        if (!run.leaders().isEmpty() || !run.sent(Duration.ZERO).isEmpty()) trial.acted();
        if (!run.leaders().isEmpty()) trial.tested();
        return run;
    }

    static void few(Trial<Node<?>> trial, Seen run) {
        Duration second = Duration.ofSeconds(1), since = Duration.ofNanos(run.trace().end()).minus(second);
        if (run.leaders().isEmpty()) return;
        List<Event> sent = run.sent(since);
        long each = Math.round(sent.size() / (trial.size() - 1.0));
        if (each <= BUDGET) return;
        String detail = "In the last second before %s nothing went wrong, and the servers sent %d messages, %d per follower."
                .formatted(Claims.at(run.trace().events().getLast()), sent.size(), each);
        long elections = run.leaders().stream().filter(led -> led.at().seq() >= sent.getFirst().seq()).count();
        if (elections > 0) detail += " They also elected a new leader " + (elections == 1 ? "once." : elections + " times.");
        throw new Stories(run).chain(Claims.shown("too-many-messages", "Too many messages.", detail, run, sent.getFirst()), sent.getFirst())
                .because(sent.getFirst(), "In the next second, the servers sent " + sent.size() + " messages.")
                .expected("at most " + BUDGET, each);
    }
}
