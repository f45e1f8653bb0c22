package distsys.exercise.kv;

import distsys.algo.replica.Replica;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Part B of lab 60: reads that are never old. The Raft paper, §8. */
@Asks(id = "60-kv-reads", title = "60 B · reads that are never old", type = Replica.class, answer = "MyStore",
        explanation = "A server cannot know alone that it still leads: the others may have elected another one since it heard of them. "
                + "A read that goes through the log asks them. It costs an entry; lesson 45 has two ways to read that cost less.",
        visible = @Runs(seeds = 12, length = 4, nodes = {3, 5}), submission = @Runs(seeds = 60, length = 6, nodes = {3, 5}))
public final class KvReadsExercise implements Exercise {

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 7, hints = {
            "Who has answered this read? Did that server lead just then, and how could it know?",
            "What does a write do before it is answered? Let a read do the same."})
    @DisplayName("Reads and writes of all clients are linearizable, also while a leader is cut off")
    void linearizable(Trials<Node<?>> trials) {
        trials.ifNever("did your store answer a client").each(trial -> {
            for (Weather weather : Weather.values()) Claims.linearizable(trial, Serving.together(trial, weather));
        });
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 3, hints = {
            "Nobody writes any more. What does a read wait for, and who makes that happen?"})
    @DisplayName("While a majority is there, a read is answered within 2 s, also when nobody writes")
    void answered(Trials<Node<?>> trials) {
        trials.each(trial -> {
            for (Weather weather : Weather.values()) Claims.served(trial, Serving.together(trial, weather));
        });
    }
}
