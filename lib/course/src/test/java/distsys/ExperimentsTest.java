package distsys;

import static distsys.Lab.cluster;
import static distsys.Lab.explore;
import static distsys.Lab.micros;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.raft.Raft;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.Chart;
import distsys.see.StateTimeline;
import distsys.trace.Kind;
import distsys.trace.Span;
import java.time.Duration;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The calls with which a lesson's experiment stays short, and draws something true whatever happens in its run. */
class ExperimentsTest {

    enum Light { OFF, ON }

    /** Node i comes on 100 (i + 1) ms after it starts. */
    static final class Lamp extends Node<String> {
        Light light = Light.OFF;
        Duration drawn;

        @Override protected void start() {
            drawn = random().delay(ms(150), ms(151), micros(1));
            after(ms(100L * (id().index() + 1)), "on");
        }

        @Override protected void receive(NodeId from, String message) {
            light = Light.ON;
        }
    }

    @Test void aSpanEndsWithAChangeACrashOrTheRun() {
        List<Span> spans = cluster(2, Lamp::new).crash(0, ms(150), ms(160)).run(ms(300)).spans("light");
        assertEquals(List.of("n0 OFF 0-100", "n1 OFF 0-200", "n0 ON 100-150", "n0 OFF 160-260", "n1 ON 200-260", "n0 ON 260-260"),
                spans.stream().map(s -> s.node() + " " + s.get("light") + " " + s.from().toMillis() + "-" + s.to().toMillis()).toList());
        assertTrue(spans.get(2).is(Light.ON));
        assertEquals(ms(40), spans.get(1).overlap(spans.get(3)));
        assertEquals(Duration.ZERO, spans.getFirst().overlap(spans.get(3)));
        assertEquals("no node has a field \"lihgt\"; choose from drawn, light",
                assertThrows(IllegalArgumentException.class, () -> cluster(1, Lamp::new).run().spans("lihgt")).getMessage());
    }

    @Test @Tag("slow") void aTimelineStaysSmallWhateverTheRun() {
        for (int seed : Depth.isFull() ? new int[] {1, 2, 3, 4, 5, 6} : new int[] {1, 6}) {
            StateTimeline timeline = cluster(3 * seed, Raft::new).seed(seed).randomFaults(ms(500)).run(ms(seed == 1 ? 1 : 600))
                    .timeline("role", "currentTerm");
            assertTrue(timeline.text().contains("n0: follower, currentTerm 0 from 0 ms"), timeline.text());
            assertTrue(timeline.html().length() + timeline.png().length * 4 / 3 < 200_000);
        }
    }

    @Test void aPartitionStrikesTheNodeThatHasTheRole() {
        Run<Lamp> run = cluster(3, Lamp::new).crash(0, ms(1)).partition(lamp -> lamp.light == Light.ON, ms(250), ms(280)).run();
        assertEquals(List.of("n1 / n0 n2"), run.trace().ofKind(Kind.CUT).stream().map(e -> e.payload()).toList());
    }

    @Test void timeUntilIgnoresCrashedNodesAndKeepsUnfinishedTrials() {
        Cluster<Lamp> lamps = cluster(2, Lamp::new).crash(0, ms(150));
        for (int end : List.of(300, 180)) {
            double expected = end == 300 ? 50 : Double.POSITIVE_INFINITY;
            assertArrayEquals(new double[] {expected, expected},
                    lamps.until(ms(end)).seeds(1, 2).timeUntil(ms(150), up -> up.stream().anyMatch(lamp -> lamp.light == Light.ON)));
        }
    }

    @Test void aDistributionWithUnfinishedTrialsEndsBelowAll() {
        String text = Chart.cdf("Outages").x("time (ms)").cdfUpTo(100, "some", 10, 20, 30, Double.POSITIVE_INFINITY)
                .cdfUpTo(100, "none", Double.POSITIVE_INFINITY).text();
        assertTrue(text.contains("some (median 20 ms): from 0% at 10 ms to 75% at 100 ms"), text);
        assertTrue(text.contains("none (median over 100 ms): from 0% at 10 ms to 0% at 100 ms"), text);
    }

    @Test void aDelayCanBeFinerThanAMillisecond() {
        double[] drawn = cluster(1, Lamp::new).seeds(1, 50).measure("ms", run -> run.node(0).drawn.toNanos() / 1e6).values("ms");
        assertTrue(DoubleStream.of(drawn).allMatch(delay -> delay >= 150 && delay < 151) && DoubleStream.of(drawn).distinct().count() > 40);
    }

    @Test void aVerdictShowsACounterexampleTheCoverageOrThatItIsUnknown() {
        Exploration<Raft> raft = explore(3, Raft::new).timeouts(1).always("true", _ -> true);
        assertInstanceOf(ClusterView.class, raft.always("term 0", s -> Lab.every(s, server -> server.term() == 0)).verdict());
        assertTrue(raft.verdict().text().startsWith("No violation in any of the "));
        String stopped = raft.budget(5).verdict().text();
        assertTrue(stopped.startsWith("Unknown") && !stopped.contains("✓"), stopped);
        assertTrue(raft.sometimes("false", _ -> false).verdict().text().startsWith("“false” happens in none"));
    }

    @Test void aStoryToleratesAMessageThatWasNeverSent() {
        var story = cluster(3, Raft::new).run(ms(400)).story().violation(e -> e.kind() == Kind.DELIVER, "here");
        assertEquals(story.text(), story.show("InstallSnapshot").text());
        assertFalse(story.html().equals(story.withoutNumbers().html()));
    }
}
