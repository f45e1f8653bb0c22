package distsys.exercise.replica;

import distsys.algo.replica.Replica;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.trace.Event;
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
public final class ElectionExercise implements Exercise {

    /** A heartbeat every 50 ms and its answer are 40. */
    private static final int BUDGET = 50;
    private static final String MINORITY = "A server leads without a majority.";

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "A server votes for one candidate per term", mutant = "VotesForAll"),
            @Rule(value = "A candidate votes for itself", mutant = "VotesForARival"),
            @Rule(value = "Only a majority of all servers makes a leader", mutant = "HalfIsEnough"),
            @Rule(value = "A vote that arrives twice counts once", mutant = "CountsAnswers"),
            @Rule(value = "Only votes for the current term count", mutant = "CountsOldVotes"),
            @Rule(value = "Each election begins with no votes but the candidate's own", mutant = "CollectsVotes"),
            @Rule(value = "A refusal is no vote", mutant = "CountsRefusals"),
            @Rule(value = "An election is won once", mutant = "WinsAgain")})
    @DisplayName("A leader needs a majority, and no term has two leaders")
    void oneLeader(Trials<Node<?>> trials) {
        trials.ifNever("did one of your servers call leads(…)").each(trial -> {
            halves(trial);
            Claims.oneLeader(once(trial, "rivals", Elections::rivals));
            Claims.oneLeader(once(trial, "late", Elections::late));
            Claims.oneLeader(once(trial, "slow", Elections::slow));
            Claims.leaderless(once(trial, "turns", Elections::turns), MINORITY,
                    "Of five servers, n0 and n1 could hear each other at first, and n0 and n2 after 600 ms: never three.");
        });
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "Election timeouts are random", mutant = "AllAlike"),
            @Rule(value = "A candidate that neither wins nor hears of a leader holds another election", mutant = "AsksOnce"),
            @Rule(value = "In a new term a server can vote again", mutant = "KeepsItsVote"),
            @Rule(value = "Terms are compared as numbers, however many there were", mutant = "ComparesObjects"),
            @Rule(value = "The timeout stays short, however long the outage was", mutant = "BacksOffWithoutLimit")})
    @DisplayName("There is a leader within 2 s, even if every server was isolated before")
    void soon(Trials<Node<?>> trials) {
        trials.andOnce(Elections::afterMinutes).each(Elections::soon);
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "A server that hears of a later term adopts it first, and then handles the message", mutant = "AdoptsTooLate"),
            @Rule(value = "A majority is enough to win", mutant = "NeedsAllVotes"),
            @Rule(value = "A server draws a new timeout every time", mutant = "DrawsOnce"),
            @Rule(value = "A leader of an earlier term does not put off an election", mutant = "ListensToOldLeaders"),
            @Rule(value = "A leader that steps down waits for the next leader, like all others", mutant = "NeverRunsAgain"),
            @Rule(value = "It does so even if it hears of the later term in an answer", mutant = "StepsDownWithoutTimer")})
    @DisplayName("When the leader crashes or is isolated, another one leads within 2 s, however often that happens")
    void again(Trials<Node<?>> trials) {
        trials.each(trial -> {
            if (trial.size() == 3 && trial.length() == 1) Elections.bothDeposed(trial);
            else Elections.crash(trial);
            Elections.inTurn(trial);
            if (trial.size() >= 5) Elections.deaf(trial);
        });
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "A leader sends heartbeats", mutant = "NoHeartbeats"),
            @Rule(value = "It does so for as long as it leads", mutant = "Tires"),
            @Rule(value = "A heartbeat puts off the next election", mutant = "Impatient"),
            @Rule(value = "So does a vote that a server gives", mutant = "VotesAndStands"),
            @Rule(value = "A candidate that hears from the leader of its term follows it", mutant = "KeepsCampaigning"),
            @Rule(value = "A leader that steps down does not stand for election at once", mutant = "StandsAtOnce")})
    @DisplayName("While nothing goes wrong, the leader stays")
    void stays(Trials<Node<?>> trials) {
        trials.ifNever("did one of your servers call leads(…)").each(trial -> {
            Elections.stays(once(trial, "calm", Elections::quiet));
            // This run is expensive, and a leader that tires does so on any seed.
            if (trial.size() == 3 && trial.length() == 3 && trial.seed() % 2 == 0) Elections.stays(Elections.lasting(trial));
            Elections.waits(once(trial, "slow", Elections::slow));
            Elections.notAgain(trial, once(trial, "back", Elections::back));
        });
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "Followers get heartbeats about every 50 ms, and answer each once", mutant = "AnswersAnswers"),
            @Rule(value = "A leader that hears of a later term stops its heartbeats", mutant = "HeartbeatsGoOn"),
            @Rule(value = "It does so even if it hears of that term in an answer", mutant = "IgnoresTermsInAnswers")})
    @DisplayName("While nothing goes wrong, there are at most " + BUDGET + " messages per second and follower, and an old leader "
            + "falls silent")
    void few(Trials<Node<?>> trials) {
        trials.ifNever("did your servers say anything to each other").each(trial -> {
            few(trial, once(trial, "calm", Elections::quiet));
            few(trial, once(trial, "back", Elections::back));
            Elections.answered(trial);
        });
    }

    /** If half of the servers elect a leader, a second run without duplicates tells a wrong threshold from a vote counted twice. */
    private static void halves(Trial<Node<?>> trial) {
        Seen twice = once(trial, "halves", t -> Elections.halves(t, 1));
        if (twice.leaders().isEmpty()) return;
        String split = "This run has %d servers, split into two halves of %d".formatted(twice.size(), twice.size() / 2);
        Claims.leaderless(once(trial, "plain halves", t -> Elections.halves(t, 0)), "Half of the servers are enough to elect a leader.",
                split + ". Neither half is a majority.");
        Claims.leaderless(twice, MINORITY, split + ", and every message arrived twice.");
    }

    /** The same run for several properties. */
    static Seen once(Trial<Node<?>> trial, String name, Function<Trial<Node<?>>, Seen> play) {
        Seen run = trial.once(name, () -> Claims.notEndless(play.apply(trial)));
        if (!run.leaders().isEmpty() || !run.sent(Duration.ZERO).isEmpty()) trial.acted();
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
        throw Claims.shown("Too many messages.", detail, run, sent.getFirst()).expected("at most " + BUDGET, each);
    }
}
