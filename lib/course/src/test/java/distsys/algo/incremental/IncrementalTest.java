package distsys.algo.incremental;

import static distsys.Lab.cluster;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import distsys.Cluster;
import distsys.Run;
import distsys.model.Node;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Machines that share an index of words")
class IncrementalTest {

    /** Tells each word of each page that comes, and adds whatever it is told: right as long as nothing changes and nothing is lost. */
    static final class Simple extends WordCounter {
        private final Map<String, Integer> counts = new TreeMap<>();

        @Override protected void crawled(Page page) {
            page.words().forEach((word, times) -> tell(word, times, page.url()));
        }

        @Override protected void told(Delta delta) {
            counts.merge(delta.word(), delta.by(), Integer::sum);
        }

        @Override protected int count(String word) {
            return counts.getOrDefault(word, 0);
        }
    }

    private static final List<Page> PAGES = List.of(new Page("a.org", 1, "to be or not to be"), new Page("b.org", 1, "to do"));

    private static final Cluster<Node<?>> MACHINES = cluster(3, Simple::new)
            .with(1, () -> new Crawler(3, PAGES, List.of("to", "be", "tea"))).until(seconds(5));

    private static Map<String, Integer> counts(Run<Node<?>> run) {
        return ((Crawler) run.orThrow().node(3)).counts();
    }

    @Test @DisplayName("a page says how often it has each word, and an empty one has none")
    void words() {
        assertEquals("{be=2, not=1, or=1, to=2}", PAGES.getFirst().words().toString());
        assertEquals(0, PAGES.getFirst().times("tea"));
        assertEquals(Map.of(), new Page("a.org", 2, "").words());
        assertThrows(NullPointerException.class, () -> new Delta("tea", 1, null));
    }

    @Test @DisplayName("say how often a word is on all pages")
    void counts() {
        assertEquals("{be=2, tea=0, to=3}", counts(MACHINES.run()).toString());
    }

    @Test @DisplayName("what is lost is sent again: so it can be heard twice")
    void again() {
        var heard = MACHINES.loss(0.3).seeds(1, 20).map(run -> counts(run).get("be"));
        assertEquals(2, Collections.min(heard));
        assertEquals(true, Collections.max(heard) > 2);
    }
}
