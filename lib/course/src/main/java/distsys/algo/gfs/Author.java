package distsys.algo.gfs;

import distsys.algo.gfs.Primary.Append;
import distsys.algo.gfs.Primary.Done;
import distsys.algo.gfs.Primary.Failed;
import distsys.algo.gfs.Primary.Write;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;

/**
 * A client of a few {@link Replica}s, small enough for the explorer. It writes two blocks at the beginning of chunk 0, one after the other
 * as the file system's client does with a long write (§3.1), or it appends one block. Both have the author's name.
 */
public final class Author extends Node<Object> implements ClientNode {

    private final boolean appends;
    private int tries, written;
    private int offset = -1;
    private boolean failed;

    /** @param tries so often it asks for the same block before it gives up */
    public Author(boolean appends, int tries) {
        this.appends = appends;
        this.tries = tries;
    }

    /** Whether it was told that all it wanted is written. */
    public boolean succeeded() {
        return written >= (appends ? 1 : 2);
    }

    /** Whether it has given up. */
    public boolean failed() {
        return failed;
    }

    /** Where its last block is; -1 as long as there is none. */
    public int offset() {
        return offset;
    }

    @Override protected void start() {
        var data = new Data(id().name(), 1);
        send(members().getFirst(), appends ? new Append(0, data) : new Write(0, written, data));
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Done done -> {
                offset = done.offset();
                written++;
                if (!succeeded()) start();
            }
            case Failed again -> {
                tries--;
                if (tries > 0) start();
                else failed = true;
            }
            default -> throw new IllegalArgumentException("an author does not understand " + message);
        }
    }
}
