package distsys.algo.gossip;

import distsys.algo.gossip.Item.Version;
import java.util.List;
import java.util.SortedMap;

/** Push-pull anti-entropy in six words: what clients ask of a node that keeps a copy, and what two such nodes say to each other. */
public sealed interface Sync {

    /** A timer: time to call somebody. */
    record Round() implements Sync {}

    /** Let {@code key} have {@code value}, or none if that is null. The answer is an {@link Answer}. */
    record Write(String key, Object value) implements Sync {}

    /** What does {@code key} have? The answer is an {@link Answer}. */
    record Read(String key) implements Sync {}

    /** @param value what the key has now; null if nothing */
    record Answer(Object value) implements Sync {}

    /** I have these keys, in these versions, and no others. */
    record Digest(SortedMap<String, Version> versions) implements Sync {}

    /** Here is what you lack or have older. @param wanted keys that I lack or have older */
    record Items(SortedMap<String, Item> items, List<String> wanted) implements Sync {}
}
