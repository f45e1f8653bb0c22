package distsys.algo.hashing;

import distsys.model.NodeId;
import java.util.List;

/** Says on which servers a key lies, while servers come and go. Whoever has the same servers in it gets the same answers. */
public interface Directory {

    /** A server has come. With weight 2 it shall get twice as many keys as one with weight 1. */
    void add(NodeId server, int weight);

    /** A server has gone. */
    void remove(NodeId server);

    /**
     * The servers that keep a key, its owner first.
     *
     * @param key   the key's hash: any number, each as likely as any other
     * @param count so many different servers, or all if there are fewer
     */
    List<NodeId> replicas(long key, int count);
}
