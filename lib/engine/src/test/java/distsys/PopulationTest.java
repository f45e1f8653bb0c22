package distsys;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.DecodedHtml;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class PopulationTest {

    private static final String STATE = "{ripe?ripe:green}";

    /** Node i ripens after i + 1 seconds, or at random if there are many. */
    static class Fruit extends Node<String> {
        boolean ripe;
        int number = id().index();

        @Override protected void start() {
            after(seconds(1 + (size() > 10 ? random().nextInt(20) : number)), "ripen");
        }

        @Override protected void receive(NodeId from, String message) {
            ripe = true;
        }
    }

    private static void says(String words, Object text) {
        assertTrue(text.toString().contains(words), text::toString);
    }

    private static void refuses(String words, Executable call) {
        says(words, assertThrows(IllegalArgumentException.class, call).getMessage());
    }

    @Test
    void aTraceThatIsCutOffGivesTheSamePictureAsAWholeOne() {
        var orchard = cluster(10, Fruit::new).fault(new Fault.Crash(seconds(3), seconds(7), 0));
        var cut = orchard.keeping(5).withoutFields().run();
        assertTrue(cut.trace().isCutOff());
        says("at 5 s: 5 “green”, 4 “ripe”, 1 “down”", cut.population(STATE));
        says("at 7 s: 4 “green”, 6 “ripe”, 0 “down”", cut.population(STATE).at(seconds(7)));
        assertEquals(orchard.replay(orchard.run().trace()).population(STATE).text(), cut.population(STATE).text());
    }

    @Test
    void twoRunsOpenWhenTheFirstHasFinished() {
        var few = cluster(3, Fruit::new).run().population(STATE);
        var both = cluster(10, Fruit::new).run().population(STATE).beside(few, "Many", "Few");
        says("Many at 3 s: 7 “green”, 3 “ripe”. Few at 3 s: 0 “green”, 3 “ripe”.", both);
        refuses("at most two runs", () -> both.beside(few, "a", "b"));
    }

    @Test
    void anEmptyRunIsAStillAndFurtherStatesShareALook() {
        var run = cluster(6, Fruit::new).run(ms(1));
        says("6 “ripe = false”", run.population("ripe"));
        says("1 “number = 2”, 3 “other states”", run.population("number"));
        assertEquals("", DecodedHtml.of(run.population("ripe").html()).frames());
    }

    @Test
    void badInputGetsOneSentence() {
        var run = cluster(3, Fruit::new).run();
        refuses("no node has a field \"rype\"; choose from number, ripe", () -> run.population("rype"));
        refuses("at most 200 samples; try one every 100 ms", () -> run.population("ripe", ms(1)));
        refuses("at most 200 samples", () -> run.population("ripe", ms(0)));
        refuses("at most 20,000 nodes", () -> cluster(20_001, Fruit::new).keeping(1).withoutFields().run(ms(1)).population("ripe"));
    }

    @Test
    void markupStaysText() {
        var one = cluster(2, Fruit::new).run().population("{ripe?<evil>:</script><evil>}", seconds(1));
        String html = one.beside(one, "<evil>", "\"><evil>").title("<evil>").html();
        says("&lt;evil", html);
        DecodedHtml.of(html).assertPlaysAsText("<evil");
    }

    @Test
    @Tag("slow")
    void twoRunsOfTenThousandNodesFitIntoAnOutput() {
        var one = cluster(10_000, Fruit::new).withoutFields().run().population(STATE);
        says("10,000 “ripe”", one.at(seconds(20)));
        var both = one.beside(one, "a", "b").at(seconds(10));
        int bytes = both.html().length() + both.png().length * 4 / 3;
        assertTrue(bytes < 200_000, bytes + " bytes");
    }
}
