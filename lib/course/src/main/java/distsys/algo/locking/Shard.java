package distsys.algo.locking;

import distsys.model.Node;
import java.util.List;

/** A server that stores some of a database's keys, and takes part in the transactions that use them. Every key is 0 at first. */
public abstract class Shard extends Node<Object> {

    /** Asks for a key's value. With {@code forUpdate}, the attempt may later write the key. */
    public record Read(Txn txn, String key, boolean forUpdate) {
        /** Whether two different attempts want the same key, and at least one of them for update. */
        public boolean conflictsWith(Read other) {
            return key.equals(other.key) && (forUpdate || other.forUpdate) && !txn.equals(other.txn);
        }
    }

    /** The reply to a {@link Read}. */
    public record Value(Txn txn, String key, long value) {}

    /** A new value for a key that was read for update; part of a {@link Prepare}. */
    public record Write(String key, long value) {}

    /** Asks whether the attempt can commit, and lists its reads and writes at this shard. */
    public record Prepare(Txn txn, List<Read> reads, List<Write> writes) {}

    /** The shard votes yes: from now on only the client may abort the attempt. */
    public record Prepared(Txn txn) {}

    /** The shard has aborted the attempt. As a reply to a {@link Prepare}, this is a vote of no. */
    public record Aborted(Txn txn) {}

    /** The client's decision to commit, taken at {@code time} (in microseconds) after every shard has voted yes. */
    public record Commit(Txn txn, long time) {}

    /** The client's decision to abort. */
    public record Abort(Txn txn) {}
}
