package distsys.algo.spanner;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The leader of one group of replicas: it commits transactions and answers reads. Corbett et al. 2012, §4.2.1. Each node is the leader
 * of a group of its own; the replicas behind it, and their log, are only a delay here.
 *
 * <p>What is written here is the protocol's frame. A transaction is nothing but its name, which it writes into each group that it
 * touches. All times are in microseconds since the run began. <b>What a leader does about time is left to subclasses; this one trusts
 * its clock</b>, and waits for nothing.
 */
public class GroupLeader extends Node<Object> {

    /** From a client: commit this here, and in the groups with these indices. The receiver coordinates. */
    public record Commit(String transaction, List<Integer> others) {
        public Commit(String transaction, Integer... others) {
            this(transaction, List.of(others));
        }
    }

    /** To the client and to the participants: it has committed, and this is its timestamp. */
    public record Committed(String transaction, long stamp) {}

    /** From the coordinator: can you commit this? */
    public record Prepare(String transaction) {}

    /** A participant's yes. The transaction's timestamp must not be smaller than this. */
    public record Prepared(String transaction, long stamp) {}

    /** What was there at this time? Answered without a lock. */
    public record ReadAt(long at) {}

    public record Found(long at, List<String> transactions) {}

    /** What is there now? Answered when no transaction has a lock here. */
    public record ReadNewest() {}

    public record Newest(List<String> transactions) {}

    /** Somebody who waits for the answer to a {@link ReadAt}. */
    public record Read(NodeId reader, long at) {}

    /** When it is due, by this machine's clock. */
    private record Look(long due) {}

    /** A participant's log has its promise. */
    private record Logged(NodeId coordinator, Prepared promise) {}

    private record Version(long stamp, String transaction) {}

    /** Whom to answer, whom to tell, and what they have said. */
    private record Open(NodeId client, List<NodeId> participants, Map<NodeId, Long> prepared) {}

    private final List<Version> versions = new ArrayList<>();
    /** Transactions that this leader coordinates and has not answered. */
    private final Map<String, Open> open = new TreeMap<>();
    /** Transactions that hold locks here. */
    private final Set<String> locked = new LinkedHashSet<>();
    private final List<Read> reads = new ArrayList<>();
    private final List<NodeId> newest = new ArrayList<>();

    /** A participant is asked whether it can commit. It says yes; what is returned goes with it. */
    protected long prepare(String transaction) {
        return clock();
    }

    /** The coordinator may commit: all participants have said yes, with these stamps. */
    protected void commit(String transaction, List<Long> prepared) {
        long stamp = clock();
        release(transaction, stamp);
        reply(transaction, stamp);
    }

    /** A participant hears that the transaction has committed. */
    protected void committed(String transaction, long stamp) {
        release(transaction, stamp);
    }

    /** Somebody wants to know what was there at {@code read.at()}. */
    protected void read(Read read) {
        answer(read);
    }

    /** Called after each of the other four, and when the time is over that was given to {@link #lookAgain}. */
    protected void look() {}

    /** What this machine's clock shows. */
    protected final long clock() {
        return now().toNanos() / 1_000;
    }

    /** It is this time or later, for certain. Never less than 0, the beginning of the run. */
    protected final long earliest() {
        return trueTime().earliest().toNanos() / 1_000;
    }

    /** It is this time or earlier, for certain. */
    protected final long latest() {
        return (trueTime().latest().toNanos() + 999) / 1_000;
    }

    /** {@link #look()} is called after so many microseconds. Who asks several times for the same moment gets one call. */
    protected final void lookAgain(long micros) {
        long delay = Math.max(0, micros) + 1;                               // one more, so that what was to be over then is over
        after(micros(delay), new Look(clock() + delay));                    // an equal timer that is pending is only set again
    }

    /** Makes visible here what the transaction wrote, with this timestamp, and gives up its locks. */
    protected final void release(String transaction, long stamp) {
        if (!locked.remove(transaction)) {
            throw new IllegalArgumentException("release(…): " + transaction + " holds no locks here");
        }
        versions.add(new Version(stamp, transaction));
        log("releases " + transaction + " with " + stamp);
    }

    /** Tells the client and all participants that the transaction has committed. Only for its coordinator. */
    protected final void reply(String transaction, long stamp) {
        Open it = open.remove(transaction);
        if (it == null) {
            throw new IllegalArgumentException("reply(…): this leader does not coordinate " + transaction + ", or has replied");
        }
        send(it.client, new Committed(transaction, stamp));
        for (NodeId participant : it.participants) send(participant, new Committed(transaction, stamp));
    }

    /** Answers with all that is visible here and has a timestamp up to {@code read.at()}. */
    protected final void answer(Read read) {
        if (!reads.remove(read)) throw new IllegalArgumentException("answer(…): " + read + " is not open");
        send(read.reader, new Found(read.at, visible(read.at)));
    }

    private List<String> visible(long at) {
        return versions.stream().filter(v -> v.stamp <= at).sorted(Comparator.comparingLong(Version::stamp)).map(Version::transaction)
                .toList();
    }

    @Override protected final void receive(NodeId from, Object message) {
        switch (message) {
            case Commit(String transaction, List<Integer> others) -> {
                var participants = others.stream().map(members()::get).toList();
                locked.add(transaction);
                open.put(transaction, new Open(from, participants, new TreeMap<>()));
                for (NodeId participant : participants) send(participant, new Prepare(transaction));
                decide(transaction);
            }
            case Prepare(String transaction) -> {
                locked.add(transaction);
                var promise = new Prepared(transaction, prepare(transaction));
                after(random().delay(ms(1), ms(4)), new Logged(from, promise));
            }
            case Logged(NodeId coordinator, Prepared promise) -> send(coordinator, promise);
            case Prepared(String transaction, long stamp) -> {
                open.get(transaction).prepared.put(from, stamp);
                decide(transaction);
            }
            case Committed(String transaction, long stamp) -> committed(transaction, stamp);
            case ReadAt(long at) -> {
                var read = new Read(from, at);
                reads.add(read);
                read(read);
            }
            case ReadNewest() -> newest.add(from);
            case Look _ -> {}
            default -> throw new IllegalArgumentException("a leader does not understand " + message);
        }
        if (!(message instanceof Logged)) look();
        if (locked.isEmpty()) {
            for (NodeId reader : newest) send(reader, new Newest(visible(Long.MAX_VALUE)));
            newest.clear();
        }
    }

    private void decide(String transaction) {
        Open it = open.get(transaction);
        if (it.prepared.size() == it.participants.size()) commit(transaction, List.copyOf(it.prepared.values()));
    }
}
