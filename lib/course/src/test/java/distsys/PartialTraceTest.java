package distsys;

import static distsys.Lab.cluster;
import static distsys.Lab.compare;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.broadcast.Spread;
import distsys.algo.clock.MutualExclusion;
import distsys.algo.clock.Stamps;
import distsys.algo.consensus.Decisions;
import distsys.algo.detect.Arrivals;
import distsys.algo.failure.View;
import distsys.algo.hunt.Stay;
import distsys.algo.store.Asked;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Work;
import distsys.see.Shown;
import distsys.trace.Divergence;
import distsys.trace.Kind;
import distsys.trace.Orders;
import distsys.trace.Trace;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A trace that is cut off")
class PartialTraceTest {

    record Broadcast(int message) {}

    enum Status { ALIVE, SUSPECT }

    static final class Talker extends Node<Object> {
        final Map<NodeId, Status> beliefs = new TreeMap<>();
        int heard;

        @Override protected void start() {
            broadcast(new Broadcast(7));
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (!(msg instanceof Broadcast)) return;
            beliefs.put(from, ++heard % 2 == 0 ? Status.ALIVE : Status.SUSPECT);
            log("decides " + heard);
            after(Work.compute(ms(1)), heard);
            if (heard < 25) send(from, msg);
        }
    }

    private static final Cluster<Talker> TALKERS = cluster(2, Talker::new).latency(constant(ms(5)));
    private static final Run<Talker> WHOLE = TALKERS.run(), CUT = TALKERS.keeping(40).run();
    private static final NodeId FIRST = NodeId.of(0);
    private static final long LATE = ms(100).toNanos();

    /** Sends each of these 50 times. */
    private static Run<Node<Object>> sending(Object... messages) {
        return Lab.<Node<Object>>cluster(2, () -> new Node<Object>() {
            @Override protected void start() {
                for (int i = 0; i < 25; i++) for (Object message : messages) broadcast(message);
            }

            @Override protected void receive(NodeId from, Object msg) {}
        }).keeping(10).run();
    }

    @Test @DisplayName("still counts all records and enum constants that were sent, and refuses to count other messages")
    void counts() {
        var run = sending(new Broadcast(1), new Broadcast(2), Status.ALIVE, Status.SUSPECT);
        assertEquals(List.of(100L, 50L, 0L), List.of(run.sent("Broadcast"), run.sent("ALIVE"), run.sent("Other")));
        assertThrows(IllegalArgumentException.class, () -> sending(1, 2).sent("1"));
    }

    @Test @DisplayName("refuses what depends on the rest, and following its advice helps")
    void refuses() {
        List<Function<Run<Talker>, Object>> questions = List.of(r -> r.logBook().lines(), Run::uses,
                r -> r.logBook().sortedByClock().lines(), r -> r.why("n0", "heard"), r -> r.why("n0", "heard", ms(100)),
                r -> r.why("n0", "heard", 100), r -> r.trace().event(100), r -> r.trace().ofKind(Kind.SEND), r -> r.trace().lastBy(LATE),
                r -> r.trace().state(FIRST, 100), r -> Orders.of(r.trace()), r -> Divergence.of(r.trace(), WHOLE.trace()),
                r -> TALKERS.replay(r.trace()), r -> Spread.of(r.trace(), 2).messages(), r -> Spread.of(r.trace(), 2).bytes(),
                r -> Spread.of(r.trace(), 2).carried(), r -> Spread.of(r.trace(), 2).lost(), r -> Spread.of(r.trace(), 3).everywhere(7),
                r -> Spread.of(r.trace(), 3).share(7, ms(100)), r -> MutualExclusion.owners(r.trace()),
                r -> MutualExclusion.violation(r.trace()), r -> MutualExclusion.unserved(r.trace()), r -> Stamps.inversions(r.trace()),
                r -> Decisions.of(r.trace()), r -> Arrivals.of(r.trace()), r -> View.of(r.trace(), FIRST), r -> Stay.in(r.trace()),
                r -> Stay.waiting(r.trace()), r -> Asked.of(r.trace()));
        int total = (int) CUT.trace().total();
        Run<Talker> advised = TALKERS.keeping(total).run();
        for (var question : questions) {
            String said = assertThrows(IllegalArgumentException.class, () -> question.apply(CUT), "question " + questions.indexOf(question))
                    .getMessage();
            assertTrue(said.startsWith("the trace keeps only 40 of " + total) && said.endsWith(".keeping(" + total + ")"), said);
            question.apply(advised);
        }
        assertEquals(CUT.sent(), advised.sent("Broadcast"));
        assertEquals(CUT.digest(), advised.digest());
        assertTrue(assertThrows(IllegalArgumentException.class, CUT::history).getMessage().contains(".keeping("));
        assertThrows(IllegalArgumentException.class, () -> TALKERS.keeping(0));
    }

    @Test @DisplayName("answers what its beginning settles")
    void answers() {
        List<Function<Trace, Object>> questions = List.of(t -> t.state(FIRST, 39), t -> t.lastBy(ms(6).toNanos()),
                t -> Spread.of(t, 2).everywhere(7), t -> Spread.of(t, 2).share(7, ms(100)),
                t -> Divergence.of(t, TALKERS.latency(constant(ms(6))).run().trace()).place());
        for (var question : questions) assertEquals(question.apply(WHOLE.trace()), question.apply(CUT.trace()));
        assertEquals(CUT.trace().keptOfKind(Kind.SEND), CUT.trace().asFarAsKept().ofKind(Kind.SEND));
    }

    @Test @DisplayName("is still drawn, and each picture says that it is partial")
    void pictures() {
        List<Function<Run<Talker>, Shown>> pictures = List.of(Run::spaceTime, Run::story, Run::beliefs, Run::busy, Run::throughput,
                Run::listing, Run::logBook, r -> r.spaceTime().subtitle("mine"), r -> r.story().subtitle("mine"),
                r -> r.beliefs().subtitle("mine"), r -> r.busy().subtitle("mine"), r -> r.why("n0", "heard", 20), r -> compare(r, WHOLE),
                r -> r.spaceTime().without(e -> e.seq() > 20));
        for (var picture : pictures) {
            Shown cut = picture.apply(CUT);
            assertTrue(cut.text().contains("were not kept"), cut.text());
            String html = cut.html();
            assertTrue(html == null || html.contains("were not kept"), cut.text());
            assertFalse(picture.apply(WHOLE).text().contains("not kept"), cut.text());
        }
        assertTrue(compare(CUT, WHOLE).text().contains("The runs are the same for 40 events. Later events were not kept"));
        assertTrue(CUT.text().endsWith("Its trace keeps only the first 40 events."), CUT.text());
    }

    @Test @DisplayName("is not what a picture has that leaves out the last events of a whole run")
    void abridged() {
        Run<Talker> whole = TALKERS.run();
        assertEquals(List.of(), whole.spaceTime().without(_ -> true).trace().ofKind(Kind.LOG));
        assertEquals(whole.trace().ofKind(Kind.LOG), whole.spaceTime().without(e -> e.kind() != Kind.LOG).trace().ofKind(Kind.LOG));
        assertTrue(CUT.spaceTime().without(e -> e.kind() != Kind.LOG).trace().isCutOff());
    }
}
