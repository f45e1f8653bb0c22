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

/** Part A of lab 60: what a client asks for is done, and done once. The Raft paper, §8. */
@Asks(id = "60-kv-once", title = "60 A · done once", type = Replica.class, answer = "MyStore",
        explanation = "A request may stand in the log twice, and that does no harm: all servers see the second one at the same place, "
                + "and pass it over. So the table of who was answered what is no cache of the leader's. It is part of the state on "
                + "which all agree.",
        visible = @Runs(seeds = 12, length = 4, nodes = {3, 5}), submission = @Runs(seeds = 60, length = 8, nodes = {3, 5}))
public final class KvOnceExercise implements Exercise {

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 6, hints = {
            "A client did not hear the answer and asks again. By what do you know that this is an old request? And who else must know?",
            "Late, an older request of the client comes once more. Its number is lower than the last one that was done.",
            "You keep whom to answer by index. Does the command that is committed there belong to that client?"})
    @DisplayName("What was answered is done: once, in the client's order, whatever crashes or comes late")
    void once(Trials<Node<?>> trials) {
        trials.ifNever("did your store answer a client").each(trial -> {
            for (Weather weather : Weather.values()) Claims.once(trial, Serving.apart(trial, weather, 1 + trial.length()));
        });
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 4, hints = {
            "A leader was deposed, and what it had proposed is gone. The client asks again, also here. What do you do with a request "
                    + "that you have seen but not carried out?",
            "A request was carried out, but its answer was lost. What does the client hear when it asks again?"})
    @DisplayName("While a majority is there, every client is answered within 2 s, also after a change of leaders")
    void answered(Trials<Node<?>> trials) {
        trials.each(trial -> {
            for (Weather weather : Weather.values()) Claims.served(trial, Serving.apart(trial, weather, 1 + trial.length()));
        });
    }
}
