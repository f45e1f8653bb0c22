package distsys.algo.spanner;

import distsys.model.Machine;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Work;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A machine that holds replicas of many groups, and what a commit costs there. Corbett et al. 2012, §2.1, §4.2.1, and tables 3, 4 and 6.
 *
 * <p>There are some zones, with as many machines each. A group has a replica in each zone, on the machines with the same number. A record
 * is in a group's log when a majority of the replicas has written it to its disk.
 *
 * <p>Simplified: leaders are fixed and nobody crashes, so there is no election; no transaction waits for a lock; and the participants'
 * last record, for which no client waits, is not written.
 *
 * <p>This is a cost model fitted to table 3, which adds the commit wait to the time for Paxos. Spanner itself starts the wait when it
 * chooses the timestamp, so that the two typically overlap (§4.2.1); lesson 58 shows that.
 */
public final class Spanserver extends Node<Object> {

    /** From the client, to each machine that leads a group which the transaction touches. The first group coordinates (§4.2.1). */
    public record Commit(int transaction, List<Integer> groups) {}

    public record Committed(int transaction) {}

    /** From a participant's leader to the coordinator: a group's log has its promise. */
    public record Prepared(int transaction) {}

    /** For a group's log, which gets one record of each transaction: the promise to commit it, or the commit itself. */
    public record Append(int group, int transaction) {}

    public record Appended(int group, int transaction) {}

    public record Read(int group) {}

    public record Value(int group) {}

    private record Written(Append entry) {}

    private record Waited(int transaction) {}

    private record Open(Commit what, NodeId client) {}

    /** Where the groups are. The leaders are in the first zones, in turn. */
    public record Places(int zones, int machines, int leading) {

        /** The index of the machine that has the group's replica in this zone. */
        public int replica(int group, int zone) {
            return zone * machines + group % machines;
        }

        public int leader(int group) {
            return replica(group, group / machines % leading);
        }
    }

    /** Its disk needs 5 ms to find a place. Fitted, with {@link #MORE}, to the 9 ms that a write takes one replica in table 3. */
    public static final Machine MACHINE = Machine.PLAIN.withDisks(1, Duration.ofMillis(5), Work.RATE);

    /** What the disk needs for a record after that, on average; it is drawn anew for each. */
    private static final Duration MORE = Duration.ofMillis(4);

    private final Places places;
    private final Duration wait;
    private final Map<Integer, Open> open = new TreeMap<>();
    /** How many replicas have the record. */
    private final Map<Append, Integer> copies = new LinkedHashMap<>();
    /** For each transaction that a group of this machine coordinates: how many groups are ready, that one included. */
    private final Map<Integer, Integer> ready = new TreeMap<>();

    /** @param wait between the commit record and the answer: the commit wait, 2ε */
    public Spanserver(Places places, Duration wait) {
        this.places = places;
        this.wait = wait;
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Read(int group) -> send(from, new Value(group));
            case Commit what -> {
                open.put(what.transaction, new Open(what, from));
                int first = what.groups.getFirst();
                for (int group : what.groups) if (group != first && leads(group)) append(group, what.transaction);
                if (leads(first)) isReady(what.transaction);
            }
            case Prepared(int transaction) -> isReady(transaction);
            case Append entry -> write(entry);
            case Written(Append entry) -> send(members().get(places.leader(entry.group)), new Appended(entry.group, entry.transaction));
            case Appended(int group, int transaction) -> {
                int copies = this.copies.merge(new Append(group, transaction), 1, Integer::sum);
                if (copies == places.zones / 2 + 1) logged(group, open.get(transaction).what);
            }
            case Waited(int transaction) -> send(open.get(transaction).client, new Committed(transaction));
            default -> throw new IllegalArgumentException("a spanserver does not understand " + message);
        }
    }

    private boolean leads(int group) {
        return places.leader(group) == id().index();
    }

    private void append(int group, int transaction) {
        for (int zone = 0; zone < places.zones; zone++) send(members().get(places.replica(group, zone)), new Append(group, transaction));
    }

    /** The disk does other things, too, so no two records take equally long. Here this is expressed in bytes. */
    private void write(Append entry) {
        double seconds = random().exponential(MORE).toNanos() / 1e9;
        after(Work.disk((long) (seconds * Work.RATE)), new Written(entry));
    }

    private void logged(int group, Commit what) {
        int first = what.groups.getFirst();
        if (group == first) after(wait, new Waited(what.transaction));
        else send(members().get(places.leader(first)), new Prepared(what.transaction));
    }

    private void isReady(int transaction) {
        int groups = ready.merge(transaction, 1, Integer::sum);
        Open it = open.get(transaction);
        if (it != null && groups == it.what.groups.size()) append(it.what.groups.getFirst(), transaction);
    }
}
