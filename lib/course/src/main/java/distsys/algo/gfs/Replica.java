package distsys.algo.gfs;

import distsys.model.NodeId;
import java.util.List;

/**
 * One of a few chunkservers with a chunk 0 and without a master: the first of them is its primary for good. Small enough for the explorer,
 * in which the last one's disk fails whenever it may.
 */
public class Replica extends Chunkserver {

    private int errors;

    /** @param errors at most so many writes of the last replica fail: each does, or does not, by chance */
    public Replica(int errors) {
        this.errors = errors;
    }

    @Override protected void start() {
        List<NodeId> all = group();
        if (id().equals(all.getFirst())) receive(id(), new Lease(0, 1, List.copyOf(all.subList(1, all.size())), 0));
        if (!id().equals(all.getLast())) errors = 0;
    }

    @Override boolean diskFails() {
        if (errors == 0 || random().nextInt(2) == 0) return false;
        errors--;
        return true;
    }

    /** Its runs are drawn, with every message: there is no room for more. */
    @Override void note(String text) {}
}
