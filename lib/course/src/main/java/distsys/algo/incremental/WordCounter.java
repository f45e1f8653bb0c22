package distsys.algo.incremental;

import distsys.model.NodeId;
import java.util.List;

/**
 * One of the machines that share an index of words. Each page has a machine that remembers it, and each word has one that counts it; which
 * one, their names decide. Whatever one machine tells another is sent again until it is acknowledged.
 */
public abstract class WordCounter extends Asking {

    /** A crawler has this page, and wants to hear {@code Ok}. */
    public record Crawled(int number, Page page) implements Numbered {}
    /** A machine has a delta for the one that counts the word. */
    public record Add(int number, Delta delta) implements Numbered {}
    public record Ok(int number) implements Numbered {}
    /** How often is this word on all pages together? */
    public record Ask(int number, String word) implements Numbered {}
    public record Count(int number, String word, int count) implements Numbered {}

    /** A page of this machine was crawled. It may be one that you know, or even an older one. */
    protected abstract void crawled(Page page);

    /** Some machine, perhaps this one, told a delta for a word that this machine counts. It may come more than once. */
    protected abstract void told(Delta delta);

    /** Somebody asks how often this word is on all pages together. This machine counts it. */
    protected abstract int count(String word);

    /** Tells the machine that counts this word that there are so many more of it, or fewer. The ticket is a name for what you tell. */
    protected final void tell(String word, int by, String ticket) {
        var delta = new Delta(word, by, ticket);
        ask(machineOf(word, group()), new Add(next(), delta));
    }

    /** The machine that remembers this page, or counts this word. */
    static NodeId machineOf(String name, List<NodeId> machines) {
        return machines.get(Math.floorMod(name.hashCode(), machines.size()));
    }

    @Override final void hear(NodeId from, Object message) {
        switch (message) {
            case Crawled(int number, Page page) -> {
                crawled(page);
                send(from, new Ok(number));
            }
            case Add(int number, Delta delta) -> {
                told(delta);
                send(from, new Ok(number));
            }
            case Ask(int number, String word) -> send(from, new Count(number, word, count(word)));
            case Ok ok -> isNews(ok);
            default -> throw new IllegalArgumentException("a word counter does not understand " + message);
        }
    }
}
