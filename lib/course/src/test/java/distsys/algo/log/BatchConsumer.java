package distsys.algo.log;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/**
 * Commits once for each batch. After it, a crash makes somebody do a part of the batch again: <em>at least once</em> (§3.3). Before it, a
 * crash loses that part: at most once.
 */
public final class BatchConsumer extends LogConsumer {

    private final transient boolean commitsFirst;
    private final TreeSet<Integer> working = new TreeSet<>(), leaving = new TreeSet<>();

    /**
     * @param work         what a message costs the processor
     * @param most         how many bytes of messages are in a batch
     * @param commitsFirst whether it commits before it has done the batch
     */
    public BatchConsumer(Duration work, long most, boolean commitsFirst) {
        super(work, most);
        this.commitsFirst = commitsFirst;
    }

    @Override protected void assigned(int partition, long offset) {
        poll(partition, offset);
    }

    @Override protected void polled(int partition, List<Entry> batch) {
        working.add(partition);
        if (commitsFirst) commit(partition, batch.getLast().next());
        process(partition, batch);
    }

    @Override protected void done(int partition, Entry message, int left) {
        if (left > 0) return;
        working.remove(partition);
        if (!commitsFirst) commit(partition, message.next());
        if (leaving.remove(partition)) release(partition);
        else poll(partition, message.next());
    }

    // What is begun is finished first: at any time one consumer alone works on a partition (§3.2).
    @Override protected void revoked(int partition) {
        if (working.contains(partition)) leaving.add(partition);
        else release(partition);
    }
}
