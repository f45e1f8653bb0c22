package distsys.exercise.kv;

import distsys.algo.replica.Replica;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Part A of lab 60: what a client asks for is done, and done once. The Raft paper, §8. */
@Asks(id = "60-kv-once", title = "60 A · done once", type = Replica.class, answer = "MyStore",
        explanation = "A request may be in the log twice, and that does no harm: all servers see the second copy at the same index, and "
                + "skip it. So the table of last replies is not a cache of the leader's. It is part of the replicated state.",
        visible = @Runs(seeds = 10, length = 4, nodes = {3, 5}), submission = @Runs(seeds = 30, length = 8, nodes = {3, 5}))
@Stage(id = "reply", title = "Serve requests", checks = "replies", in = KvStages.class, seeds = 2,
        task = "Nothing fails yet. Write `request`, which proposes a client's request or replies `NotLeader`, and `applied`, which "
                + "executes it and replies. A missing key counts as the empty string.",
        calls = {"propose(command): returns the command's log index, or 0 if this server is not the leader",
            "new NotLeader(number): tells the client to try another server",
            "new ClientReply(number, answer): the answer is new Done(), or new Value(text) for a Get"},
        rules = {
            @Rule(value = "A server that cannot propose replies NotLeader", mutant = "KeepsQuiet"),
            @Rule(value = "A request is executed only when it is applied", mutant = "CannotWait"),
            @Rule(value = "A write is answered only then", mutant = "AnswersAtOnce"),
            @Rule(value = "Every request gets a reply", mutant = "NeverReplies"),
            @Rule(value = "A missing key counts as the empty string", mutant = "AnswersNull")})
@Stage(id = "duplicates", title = "Filter duplicates", checks = {"lostReply", "once", "answered"}, in = KvStages.class, seeds = 2,
        task = "Now servers crash, and messages are lost, late or duplicated. Keep a session for each client, so that every request is "
                + "executed once, however late a copy arrives, and every waiting client gets its reply.",
        rules = {
            @Rule(value = "Every request is executed once", mutant = "HasNoTable"),
            @Rule(value = "Each client has a session of its own", mutant = "OneSession"),
            @Rule(value = "A copy may arrive after later requests", mutant = "KnowsTheLastOnly"),
            @Rule(value = "It may be arbitrarily late", mutant = "ForgetsAfterAMinute"),
            @Rule(value = "A restart executes nothing twice", mutant = "AppliesAgain"),
            @Rule(value = "Every waiting client gets its reply", mutant = "AnswersOnce")})
public final class KvOnceExercise implements Exercise {

    @Override public Search<?, ?> search() {
        return Search.of(StoreSearch::apart).steps(StoreSearch.STEPS).checking("once", Claims::onceThoughStale)
                .checking("answered", Claims::served);
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 6, rules = {
            @Rule(value = "A request that arrives twice is executed once", mutant = "HasNoTable"),
            @Rule(value = "A late copy of an older request is not executed again", mutant = "KnowsTheLastOnly"),
            @Rule(value = "That holds for a Put, too", mutant = "RepeatsPuts"),
            @Rule(value = "A repeated Put does not undo what another client has written since", mutant = "RepeatsTheLastPut"),
            @Rule(value = "That holds however many requests a client has sent", mutant = "ComparesBoxes"),
            @Rule(value = "It holds however late the copy is", mutant = "ForgetsAfterAMinute"),
            @Rule(value = "It holds however many clients there are", mutant = "AHundredClients"),
            @Rule(value = "Every server knows which requests were executed", mutant = "ASecretOfTheLeader"),
            @Rule(value = "A request with a new number is new, even if its call is the same", mutant = "ComparesCalls"),
            @Rule(value = "Done() means that the write is committed", mutant = "AnswersAtOnce"),
            @Rule(value = "A client gets the reply to its own request", mutant = "AnswersForAnother"),
            @Rule(value = "The value of a key that has none is the empty text", mutant = "AnswersNull")},
            hints = {
                "Follow the requests for this key. How often is each in the log, how often was it executed, and when was it answered?",
                "A request can be in the log twice, or not at all: a new leader may put another command at its index. Every server must "
                        + "skip a repeat when it applies it, and reply only after applying that very request.",
                "Propose the client, number and call together. In applied(…), keep each client's last ClientReply, and execute only a "
                        + "higher number. Reply to the client in the command, not to the one that waits at its index. "
                        + "A missing key reads as \"\"."})
    @DisplayName("Each acknowledged request is executed exactly once, despite crashes and late messages")
    void once(Trials<Node<?>> trials) {
        trials.ifNever("did your store answer a client").andOnce(trial -> Claims.once(trial, LongRuns.crowd(trial, false))).each(trial -> {
            for (Weather weather : weathers(trial)) Claims.once(trial, Serving.apart(trial, weather, 1 + trial.length()));
            if (isScripted(trial)) {
                Claims.linearizable(trial, Serving.overtaken(trial));
                Claims.once(trial, Serving.reelected(trial));
            }
            if (hasLongRun(trial)) Claims.once(trial, Serving.regular(trial));
        });
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 4, rules = {
            @Rule(value = "A request that a deposed leader had proposed is executed when it is sent again", mutant = "ProposesOnce"),
            @Rule(value = "That holds if the same server is elected again, too", mutant = "TrustsItsProposal"),
            @Rule(value = "A request that was executed is answered again", mutant = "AnswersOnce"),
            @Rule(value = "A server that is not the leader replies NotLeader", mutant = "KeepsQuiet")},
            hints = {
                "Follow the waiting client's retries. What did each server do with them?",
                "A proposal can be lost with its leader, and a reply can be lost, too. So a retry needs an answer like any request.",
                "Propose every request, even a repeated one, and send NotLeader if propose(…) returns 0. In applied(…), reply to a "
                        + "duplicate with the stored reply."})
    @DisplayName("While a majority is up, every client gets its reply within 2 s, even after a change of leader")
    void answered(Trials<Node<?>> trials) {
        trials.andOnce(trial -> Claims.served(trial, LongRuns.crowd(trial, false))).each(trial -> {
            for (Weather weather : weathers(trial)) Claims.served(trial, Serving.apart(trial, weather, 1 + trial.length()));
            if (isScripted(trial)) {
                Claims.served(trial, Serving.overtaken(trial));
                Claims.served(trial, Serving.reelected(trial));
            }
            if (hasLongRun(trial)) Claims.refused(Serving.regular(trial));
        });
    }

    /** On half of the seeds, two short scripted runs take the place of the one in which replies are lost at random. */
    private static boolean isScripted(Trial<?> trial) {
        return Math.floorMod(trial.seed(), 4) >= 2;
    }

    private static Set<Weather> weathers(Trial<?> trial) {
        return isScripted(trial) ? EnumSet.complementOf(EnumSet.of(Weather.MUTE)) : EnumSet.allOf(Weather.class);
    }

    /** The long run costs more than the others together, and what it finds hardly depends on the seed. */
    private static boolean hasLongRun(Trial<?> trial) {
        return trial.seed() % 16 == 1;
    }
}
