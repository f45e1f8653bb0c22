package distsys.algo.incremental;

import distsys.algo.incremental.WordCounter.Ask;
import distsys.algo.incremental.WordCounter.Count;
import distsys.algo.incremental.WordCounter.Crawled;
import distsys.algo.incremental.WordCounter.Ok;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Brings pages to the machines that remember them, one after the other, and asks in the end how often each word is there. */
public final class Crawler extends Asking {

    private record Next() {}

    /** Between two pages: time for a page to be counted where no message is lost. */
    private static final Duration PAUSE = Duration.ofMillis(40);
    /** Before it asks for the words: time for what was lost to be sent again, forty times if need be. */
    private static final Duration REST = Asking.PATIENCE.multipliedBy(40);

    private final transient int machines;
    private final transient List<Page> pages;
    private final transient List<String> words;
    private final SortedMap<String, Integer> counts = new TreeMap<>();
    private int brought;

    /**
     * @param machines how many word counters there are; they are the first nodes
     * @param pages    in the order in which it brings them
     * @param words    that it asks for in the end
     */
    public Crawler(int machines, List<Page> pages, List<String> words) {
        this.machines = machines;
        this.pages = List.copyOf(pages);
        this.words = List.copyOf(words);
    }

    /** By word, how often it is there; those that have been answered. */
    public SortedMap<String, Integer> counts() {
        return new TreeMap<>(counts);
    }

    @Override protected void start() {
        after(PAUSE, new Next());
    }

    @Override void hear(NodeId from, Object message) {
        switch (message) {
            case Next() when brought < pages.size() -> {
                Page page = pages.get(brought++);
                ask(machineOf(page.url()), new Crawled(next(), page));
                after(brought < pages.size() ? PAUSE : REST, new Next());
            }
            case Next() -> words.forEach(word -> ask(machineOf(word), new Ask(next(), word)));
            case Ok ok -> isNews(ok);
            case Count count -> {
                if (isNews(count)) counts.put(count.word(), count.count());
            }
            default -> throw new IllegalArgumentException("a crawler does not understand " + message);
        }
    }

    private NodeId machineOf(String name) {
        return WordCounter.machineOf(name, members().subList(0, machines));
    }
}
