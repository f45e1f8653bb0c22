package distsys.outage.regions;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Writes in the order of their commits. Each post is written once, so two logs can be merged without conflicts. */
final class Log {

    record Write(int post, long committed) {}

    private final List<Write> writes = new ArrayList<>();
    private final BitSet posts = new BitSet();

    int size() {
        return writes.size();
    }

    Write get(int index) {
        return writes.get(index);
    }

    List<Write> from(int index) {
        return List.copyOf(writes.subList(index, writes.size()));
    }

    boolean has(int post) {
        return posts.get(post);
    }

    /** Does nothing if the post is already there. */
    void add(Write write) {
        if (has(write.post())) return;
        posts.set(write.post());
        writes.add(write);
    }

    void truncate(int size) {
        while (writes.size() > size) posts.clear(writes.removeLast().post());
    }
}
