package distsys.algo.gfs;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.algo.gfs.Primary.Mutation;
import distsys.algo.gfs.Primary.Put;
import distsys.algo.gfs.Primary.Stored;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A secondary")
class SecondaryTest {

    /** Stands for all primaries, and sends their mutations in the given order. */
    static final class Sender extends Node<Object> {
        private final List<Mutation> script;
        final List<Stored> answers = new ArrayList<>();

        Sender(List<Mutation> script) {
            this.script = script;
        }

        @Override protected void start() {
            for (int i = 0; i < script.size(); i++) {
                after(ms(10 * (i + 1)), new Put(script.get(i), i, new Data("a", 1)));
            }
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Put put) send(members().getLast(), put);
            if (message instanceof Stored stored) answers.add(stored);
        }
    }

    static final class Secondary extends Primary {
        @Override protected void append(NodeId client, int chunk, Data data) {}

        @Override protected void stored(Mutation mutation, boolean ok) {}
    }

    @Test @DisplayName("refuses the mutations that were waiting for one that it has refused (§4.5)")
    void answersEveryMutationOfAnOldLease() {
        Mutation first = new Mutation(7, 1, 1), second = new Mutation(7, 1, 2);
        Mutation newer = new Mutation(7, 2, 1), ofAnotherChunk = new Mutation(8, 1, 2);
        var run = cluster(1, () -> new Sender(List.of(second, ofAnotherChunk, newer, first)))
                .with(1, Secondary::new).latency(constant(ms(1))).run(ms(100));
        assertEquals(
                List.of(new Stored(newer, true), new Stored(first, false),
                        new Stored(second, false)),
                ((Sender) run.node(0)).answers);
    }
}
