package distsys.algo.cache;

/** What clients ask of a cache, and what they are told. Whichever member they ask, the answer is the same. */
public sealed interface Asked {

    /** The key asked for. */
    String key();

    /** Keep this value under this key, instead of what is there. */
    record Put(int number, String key, int value) implements Asked {}

    /** What is there under this key? */
    record Get(int number, String key) implements Asked {}

    /** It is kept, until there is no more room or its owner crashes. {@code number} is the request's. */
    record PutOk(int number) {}

    /** What is there; null if nothing is. {@code number} is the request's. */
    record GetOk(int number, Integer value) {}
}
