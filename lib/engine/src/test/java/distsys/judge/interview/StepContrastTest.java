package distsys.judge.interview;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StepContrastTest {

    private static final class Voter extends Node<String> {
        private final boolean syncsFirst;

        Voter(boolean syncsFirst) {
            this.syncsFirst = syncsFirst;
        }

        @Override protected void start() {
            if (id().index() == 1) send(members().getFirst(), "ask");
        }

        @Override protected void receive(NodeId from, String message) {
            if (!message.equals("ask")) return;
            disk().write("vote", from.index());
            if (syncsFirst) disk().sync();
            send(from, "vote");
            if (!syncsFirst) disk().sync();
        }
    }

    @Test void aCrashBetweenSyncAndSendIsNotToldAsSilence() {
        assertEquals("It saves its state, and syncs, before it sends.", contrast(1));
    }

    @Test void withoutACrashOnlyTheOrderDiffers() {
        assertEquals("It syncs before it sends.", contrast(2));
    }

    /** The voter crashes instead of going beyond this many sends and syncs. */
    private static String contrast(int effects) {
        Trace original = trace(true, effects), changed = trace(false, effects);
        Event step = original.events().stream().filter(e -> e.kind() == Kind.DELIVER)
                .findFirst().orElseThrow();
        return StepContrast.of(step, original, changed, Set.of("syncsFirst"));
    }

    private static Trace trace(boolean syncsFirst, int effects) {
        return cluster(2, () -> new Voter(syncsFirst))
                .fault(new Fault.CrashInside(ms(0), ms(500), 0, effects)).run().trace();
    }
}
