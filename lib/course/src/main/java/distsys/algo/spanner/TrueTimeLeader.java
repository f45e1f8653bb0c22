package distsys.algo.spanner;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * A leader that knows how wrong its clock may be, and waits it out. Corbett et al. 2012, §4.1.2 (start, commit wait) and §4.1.3 (safe
 * time).
 *
 * <p>Simplified: the paper's safe time is one number for the whole group, which its other replicas can use, too; here only the leader
 * answers reads.
 */
public class TrueTimeLeader extends GroupLeader {

    /** Transactions that will become visible here, and the least timestamp that each can get. */
    private final TreeMap<String, Long> coming = new TreeMap<>();
    /** Of these, the ones that wait here until their timestamp is over. */
    private final TreeMap<String, Long> waiting = new TreeMap<>();
    private final List<Read> reads = new ArrayList<>();

    @Override protected long prepare(String transaction) {
        coming.put(transaction, latest());
        return coming.get(transaction);
    }

    @Override protected void commit(String transaction, List<Long> prepared) {
        long stamp = latest();                                              // §4.1.2, start
        for (long least : prepared) stamp = Math.max(stamp, least);         // §4.2.1
        coming.put(transaction, stamp);
        waiting.put(transaction, stamp);
        lookAgain(stamp - earliest());
    }

    @Override protected void committed(String transaction, long stamp) {
        coming.remove(transaction);
        release(transaction, stamp);
    }

    @Override protected void read(Read read) {
        reads.add(read);
        lookAgain(read.at() - earliest());
    }

    /** Whether no transaction will ever become visible here with a timestamp up to {@code at}. */
    protected boolean isSafe(long at) {
        return earliest() > at && coming.values().stream().allMatch(least -> least > at);       // §4.1.3
    }

    @Override protected void look() {
        for (var each : List.copyOf(waiting.entrySet())) {
            if (earliest() <= each.getValue()) continue;                    // §4.1.2, commit wait
            waiting.remove(each.getKey());
            coming.remove(each.getKey());
            release(each.getKey(), each.getValue());
            reply(each.getKey(), each.getValue());
        }
        for (Read read : List.copyOf(reads)) {
            if (!isSafe(read.at())) continue;
            reads.remove(read);
            answer(read);
        }
    }
}
