package distsys.trace;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.Depth;
import distsys.Fixtures.Counting;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.text.Cut;
import distsys.see.text.Down;
import distsys.trace.TraceDetails.Loss;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A fault is drawn for as long as it lasted")
class FaultIntervalsTest {

    static final class Beating extends Node<String> {
        @Override protected void start() {
            after(ms(20), "beat");
        }

        @Override protected void receive(NodeId from, String word) {
            if (!word.equals("beat")) return;
            broadcast("alive");
            after(ms(20), "beat");
        }
    }

    private static final Cluster<Beating> THREE = cluster(3, Beating::new).until(seconds(1));

    private static List<Long> millis(long... nanos) {
        return Arrays.stream(nanos).mapToObj(time -> time / 1_000_000).toList();
    }

    @Test void equalPartitionsThatOverlapHealWithTheLast() {
        Trace trace = THREE.partition(ms(100), ms(300), 0).partition(ms(200), ms(600), 0)
                .partition(ms(700), ms(800), 0).run().trace();
        assertEquals(List.of(List.of(100L, 300L), List.of(200L, 600L),
                        List.of(700L, 800L)),
                trace.faults().stream().map(f -> millis(f.begin().time(), f.endOr(-1))).toList());
        assertEquals(List.of(List.of(100L, 600L), List.of(700L, 800L)), Cut.of(trace).stream()
                .map(cut -> millis(cut.cut().time(), cut.heal().time())).toList());
    }

    @Test void pausesThatOverlapEndWithTheLast() {
        Trace trace = THREE.fault(new Fault.Pause(ms(100), ms(300), 0),
                new Fault.Pause(ms(200), ms(600), 0)).run().trace();
        assertEquals(List.of(List.of(100L, 200L), List.of(200L, 600L)),
                Down.of(trace, NodeId.of(0)).stream().map(d -> millis(d.from(), d.to())).toList());
    }

    @Test void aCrashOutlastsTheEndOfAnEarlierPause() {
        Trace trace = THREE.fault(new Fault.Pause(ms(100), ms(300), 0)).crash(0, ms(200), ms(500))
                .run().trace();
        assertEquals(List.of(new Down(100_000_000, 200_000_000, true),
                new Down(200_000_000, 500_000_000, false)), Down.of(trace, NodeId.of(0)));
    }

    @Test void aPauseAfterACrashOutlastsTheEndOfOneBeforeIt() {
        Trace trace = THREE.fault(new Fault.Pause(ms(100), ms(500), 0),
                new Fault.Pause(ms(300), ms(800), 0)).crash(0, ms(200), ms(250)).run().trace();
        assertEquals(new Down(300_000_000, 800_000_000, true),
                Down.of(Trace.parse(trace.toText()), NodeId.of(0)).getLast());
    }

    @Test void aJumpTakesNoTimeAndAnArmedCrashEndsWithTheCrash() {
        Trace trace = THREE.fault(new Fault.ClockJump(ms(50), 1, ms(5)),
                new Fault.CrashInside(ms(90), ms(200), 0, 1)).run().trace();
        assertEquals(List.of(List.of(50L, 50L), List.of(90L, 100L), List.of(100L, 200L)),
                trace.faults().stream().map(f -> millis(f.begin().time(), f.endOr(-1))).toList());
    }

    @Test void aNodeRestartsAlthoughAnotherCrashIsArmedWhileItIsDown() {
        var cluster = THREE.fault(new Fault.CrashInside(ms(90), ms(200), 0, 1),
                new Fault.CrashInside(ms(150), ms(300), 0, 0));
        Trace trace = cluster.run().trace();
        assertEquals(List.of(new Down(100_000_000, 200_000_000, false)),
                Down.of(trace, NodeId.of(0)));
        assertEquals(trace.digest(), cluster.replay(trace).trace().digest());
    }

    @Test void aReplayFailsWhereAFaultOrAChangedMessageFailedTheRun() {
        class Changing extends Node<List<String>> {
            @Override protected void start() {
                var words = new ArrayList<String>();
                broadcast(words);
                words.add("too late");
            }

            @Override protected void receive(NodeId from, List<String> words) {}
        }
        for (var failing : List.of(cluster(2, Changing::new),
                THREE.fault(new Fault.ClockJump(ms(50), 1, ms(-60))))) {
            var run = failing.run();
            assertTrue(run.failed());
            assertEquals(run.failure(), failing.replay(run.trace()).failure());
        }
    }

    @Test void aReplaySkipsNoFaultForOneThatDidNothing() {
        var faulty = THREE.fault(new Fault.Pause(ms(5), ms(25), 0)).crash(0, ms(15))
                .partition(ms(25), ms(45), 1);
        Trace trace = faulty.run().trace();
        assertEquals(trace.digest(), faulty.replay(trace).trace().digest());
    }

    @Test void aReplayFollowsARunInWhichAFaultDuplicatedMessages() {
        var faulty = cluster(2, Counting::new).fault(new Fault.Weather(ms(0), ms(50), 0, 1, ms(0)))
                .fault(new Fault.Join(ms(1), 0));
        Trace trace = faulty.run().trace();
        assertTrue(trace.ofKind(Kind.DELIVER).size() > trace.ofKind(Kind.SEND).size());
        assertEquals(trace.digest(), faulty.replay(trace).trace().digest());
    }

    @Test void aReplayWithOtherFaultsIsRefused() {
        Trace trace = THREE.partition(ms(25), ms(45), 1).withoutFields().run().trace();
        assertThrows(IllegalArgumentException.class,
                () -> THREE.partition(ms(15), ms(25), 1).replay(trace));
    }

    @Test void everyMessageLostToAPartitionLiesInsideADrawnOne() {
        int losses = 0;
        for (int seed = 0; seed < Depth.of(100, 3_000); seed++) {
            Trace trace = THREE.randomFaults(seconds(1)).seed(seed).run().trace();
            List<Cut> cuts = Cut.of(trace);
            TraceDetails details = TraceDetails.of(trace);
            for (Event drop : trace.ofKind(Kind.DROP)) {
                if (!details.reason(drop).equals(Optional.of(Loss.PARTITION))) continue;
                losses++;
                long sent = trace.event(drop.cause()).time();
                assertTrue(cuts.stream().anyMatch(cut -> (cut.during(sent)
                        || cut.during(drop.time()))
                        && cut.sides().separates(drop.from(), drop.to())), seed + ": " + drop);
            }
        }
        assertTrue(losses > 100, "too few losses to tell: " + losses);
    }
}
