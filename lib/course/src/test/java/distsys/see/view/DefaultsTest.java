package distsys.see.view;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.Run;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.canvas.Palette;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.html.Sizes;
import distsys.see.text.Words;
import distsys.trace.Kind;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What pictures show when their author has chosen nothing. */
class DefaultsTest {

    /** Node 0 broadcasts the time every 10 ms. It has no fields. */
    static class Ticker extends Node<Object> {
        @Override protected void start() {
            if (id().index() == 0) after(ms(10), "tick");
        }

        @Override protected void receive(NodeId from, Object message) {
            if (!message.equals("tick")) return;
            broadcast((int) now().toMillis());
            start();
        }
    }

    static final class Drinker extends Ticker {
        String drink = "none";

        @Override protected void receive(NodeId from, Object message) {
            drink = "tea";
            super.receive(from, message);
        }
    }

    private static Cluster<Ticker> tickers() {
        return cluster(3, Ticker::new).latency(constant(ms(1)));
    }

    private static Playback from(int millis, Run<?> run) {
        int begin = (int) run.events().stream().filter(e -> e.time() < ms(millis).toNanos()).count();
        return new Playback(run.trace(), Description.NONE, Extras.NONE, begin, run.events().size());
    }

    private static String still(Playback run) {
        var canvas = new SvgCanvas(Sheet.VIEW);
        new Architecture(run).draw(canvas, Sizes.WIDE, 0);
        return canvas.shapes();
    }

    private static void has(String text, String part) {
        assertTrue(text.contains(part), part + " is not in " + text);
    }

    @Test void aStateKeepsItsColourWhateverElseHappens() {
        var timeline = new Palette("phase", List.of("WORKING"), List.of("WORKING", "PREPARED", "COMMITTED", "ABORTED"), Map.of());
        var view = new Palette("", List.of("prepared"), List.of("aborted", "committed", "prepared"), Map.of());
        assertEquals(List.of(2, 3, 6), Stream.of("PREPARED", "COMMITTED", "ABORTED").map(timeline::look).toList());
        assertEquals(List.of(2, 3, 6), Stream.of("prepared", "committed", "aborted").map(view::look).toList());
        Run<?> run = cluster(2, Drinker::new).run(ms(60));
        assertEquals(from(0, run).palette.look("tea"), from(40, run).palette.look("tea"));
    }

    @Test void anEarlierPartitionIsDrawnUnlessItHasHealed() {
        String cut = still(from(8, tickers().partition(ms(1), ms(99), 2).run(ms(15))));
        assertTrue(cut.contains("class=\"tear\""));
        assertFalse(still(from(8, tickers().partition(ms(1), ms(5), 2).run(ms(15)))).contains("class=\"tear\""));
    }

    @Test void theStillReachesALateCrashOrMark() {
        has(tickers().crash(2, ms(305), ms(999)).run(ms(400)).view().routine("Nothing").text(), "1. n2 crashed.");
        has(tickers().run(ms(400)).view().routine("Nothing").mark(e -> e.payload().equals("300"), "Here.").text(), "Here.");
    }

    @Test void anOvertakenMessageIsPointedOut() {
        Run<?> run = tickers().fault(new Fault.Lag(ms(9), ms(12), List.of(0), List.of(2), ms(15))).run(ms(29));
        has(run.view().routine("Nothing").violation(e -> e.kind() == Kind.DELIVER && e.time() > ms(22).toNanos(), "Late.").text(),
                "The one to n2 was overtaken by message");
    }

    @Test void aNodeWithNothingToShowHasNoCard() {
        var canvas = new SvgCanvas(Sheet.VIEW);
        from(0, tickers().crash(2, ms(5), ms(9)).run(ms(15))).stages().forEach(stage -> stage.draw(canvas));
        assertFalse(canvas.shapes().contains("frame"));
    }

    @Test void captionsArePlainEnglish() {
        has(cluster(2, Drinker::new).run(ms(25)).view().colour("drink").text(), "n1 set drink to “tea”.");
        has(still(from(0, tickers().run(ms(15)))), ">value 10<");
        has(tickers().fault(new Fault.CrashInside(ms(5), ms(20), 0, 1)).run(ms(25)).spaceTime().svg(), "may crash mid-step");
        assertEquals(List.of("has not throttled", "has no token", "cannot vote", "not ready", "leads: no"),
                Stream.of("hasThrottled", "hasToken", "canVote", "isReady", "leads").map(flag -> Words.flag(flag, false)).toList());
    }
}
