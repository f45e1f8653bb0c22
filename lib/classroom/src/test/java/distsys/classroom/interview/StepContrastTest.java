package distsys.classroom.interview;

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
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class StepContrastTest {

    private static class Voter extends Node<String> {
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

    @Test void aMessageIsNamedWithItsReceiver() {
        Trace voting = trace(true, 2), silent = trace(() -> new Voter(true) {
            @Override protected void receive(NodeId from, String message) {}
        }, 2);
        assertEquals("It sends \"vote\" to n1. It saves its state, and syncs.",
                StepContrast.of(asked(voting), voting, silent, Set.of()));
    }

    @Test void aBroadcastThatACrashCutsShortIsNoDifference() {
        Trace original = announcing(true), changed = announcing(false);
        assertEquals("It saves its state, and syncs.",
                StepContrast.of(asked(original), original, changed, Set.of()));
    }

    /** The node that is asked has time for two effects: both sends, or a sync and one send. */
    private static Trace announcing(boolean syncs) {
        return cluster(3, () -> new Voter(syncs) {
            @Override protected void receive(NodeId from, String message) {
                if (!message.equals("ask")) return;
                disk().write("term", 1);
                if (syncs) disk().sync();
                broadcast("vote for me");
                disk().sync();
            }
        }).fault(new Fault.CrashInside(ms(0), ms(500), 0, 2)).run().trace();
    }

    private static Event asked(Trace trace) {
        return trace.ofKind(Kind.DELIVER).getFirst();
    }

    /** The voter crashes instead of going beyond this many sends and syncs. */
    private static String contrast(int effects) {
        Trace original = trace(true, effects), changed = trace(false, effects);
        return StepContrast.of(asked(original), original, changed, Set.of("syncsFirst"));
    }

    private static Trace trace(boolean syncsFirst, int effects) {
        return trace(() -> new Voter(syncsFirst), effects);
    }

    private static Trace trace(Supplier<Voter> voter, int effects) {
        return cluster(2, voter).fault(new Fault.CrashInside(ms(0), ms(500), 0, effects)).run()
                .trace();
    }
}
