package distsys.algo.replica;

/**
 * What the clients of a key-value store say, and are told. They number their requests, so that one that is sent again can be told from a
 * new one: §8 of the Raft paper.
 */
public interface Calls {

    /**
     * Do this once, however often I say it.
     *
     * @param number one more than that of the client's last request, which is over
     */
    record ClientRequest(int number, Call call) {}

    /** This came of the request with this number. */
    record ClientReply(int number, Answer answer) {}

    /** What a client may want. */
    sealed interface Call {}

    /** Let {@code key} have {@code value}. The answer is {@link Done}. */
    record Put(String key, String value) implements Call {}

    /** Let {@code text} follow what {@code key} has. The answer is {@link Done}. */
    record Append(String key, String text) implements Call {}

    /** What does {@code key} have? The answer is a {@link Value}. */
    record Get(String key) implements Call {}

    /** What came of an operation. */
    sealed interface Answer {}

    /** It is done. */
    record Done() implements Answer {}

    /** What the key has; the empty text if it has nothing. */
    record Value(String value) implements Answer {}
}
