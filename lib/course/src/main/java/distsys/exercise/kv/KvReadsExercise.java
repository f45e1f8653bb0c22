package distsys.exercise.kv;

import distsys.algo.replica.Replica;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Part B of lab 60: reads that are never stale. The Raft paper, §8. */
@Asks(id = "60-kv-reads", title = "60 B · reads that are never stale", type = Replica.class, answer = "MyStore",
        explanation = "A server cannot tell on its own that it still leads: the others may have elected a new leader in the meantime. "
                + "A read that goes through the log asks them. It costs an entry; lesson 45 has two ways to read that cost less.",
        visible = @Runs(seeds = 10, length = 4, nodes = {3, 5}), submission = @Runs(seeds = 30, length = 6, nodes = {3, 5}))
public final class KvReadsExercise implements Exercise {

    @Override public Search<?, ?> search() {
        return Search.of(StoreSearch::together).steps(StoreSearch.STEPS).checking("linearizable", Claims::linearizable)
                .checking("answered", Claims::served);
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 7, rules = {
            @Rule(value = "A leader may have been deposed without knowing it", mutant = "ReadsFromMemory"),
            @Rule(value = "That holds for a leader whose log is fully applied, too", mutant = "ReadsWhenIdle"),
            @Rule(value = "Safety does not depend on timing", mutant = "TrustsItsClock"),
            @Rule(value = "A leader can be cut off for any length of time", mutant = "LosesPatience"),
            @Rule(value = "A follower may be behind", mutant = "ReadsFromFollowers"),
            @Rule(value = "A new leader may not have applied every acknowledged write yet", mutant = "ReadsTooEarly"),
            @Rule(value = "A read that arrives again may not have been committed yet", mutant = "ReadsRepeats"),
            @Rule(value = "Another client's read may have been committed before this one began", mutant = "ReadsAlong"),
            @Rule(value = "A majority that confirms one read says nothing about a later one", mutant = "OneReadFreesAll"),
            @Rule(value = "Another command may be committed at the index of a read", mutant = "ReadsForAnother")},
            hints = {
                "Find the read whose value does not fit. Which server answered it, and what had that server applied?",
                "A server may be behind, or deposed without knowing it. A read needs confirmation from a majority after it began.",
                "Propose each Get like a write. Answer it only in applied(…), to the client and number in the command itself. Keep "
                        + "skipping duplicate writes."})
    @DisplayName("Reads and writes of all clients are linearizable, even while a leader is cut off")
    void linearizable(Trials<Node<?>> trials) {
        trials.andThen(AbstractRuns::linearizable);
        trials.ifNever("did your store answer a client").andOnce(KvReadsExercise::longRuns).each(trial -> {
            Claims.linearizable(trial, Serving.deposed(trial));
            for (Weather weather : Weather.values()) Claims.linearizable(trial, Serving.together(trial, weather));
        });
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "A read does not wait for a write", mutant = "WaitsForAWrite"),
            @Rule(value = "A read of a key that has no value is answered, too", mutant = "SaysNothingOfNothing")},
            hints = {
                "Follow the waiting client's request. Was it proposed, was it applied, and was a reply sent?",
                "A read must make progress without any write, and needs a reply even if its key has no value.",
                "Propose every request, including each Get, or send NotLeader if that returns 0. Always reply in applied(…), with an "
                        + "empty Value for a missing key."})
    @DisplayName("While a majority is up, a read is answered within 2 s, even if no client writes")
    void answered(Trials<Node<?>> trials) {
        trials.each(trial -> {
            for (Weather weather : Weather.values()) Claims.served(trial, Serving.together(trial, weather));
        });
    }

    private static void longRuns(Trial<Node<?>> trial) {
        Claims.linearizable(trial, LongRuns.stranded(trial));
        Claims.linearizable(trial, Serving.confirmedLate(trial));
        Claims.once(trial, LongRuns.crowd(trial, false));
    }
}
