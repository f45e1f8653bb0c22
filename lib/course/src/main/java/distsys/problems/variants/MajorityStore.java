package distsys.problems.variants;

import static distsys.Lab.explore;

import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Lesson 14's store (Gifford, 1979, section 3), with other quorums, and with recovery from peers
 * instead of a disk (Michael, Ports, Sharma and Szekeres, 2017, "Recovering Shared Objects Without
 * Stable Storage"). A version stands for its value, too.
 */
final class MajorityStore {

    record Write(int version) {}
    record Ack(int version) {}
    record Read() {}
    record Value(int version) {}
    record Recover() {}
    record Copy(int version) {}

    private static final int REPLICAS = 3;
    private static final String VERSION = "version";
    /** Tells a restart from the first start, as an operator or a start script would. */
    private static final String HAS_RUN = "has run";

    private static final Baseline STORE = new Baseline(
            "Three replicas, r0, r1 and r2, store a value and its version, both 0 at first. A "
                    + "single client writes and reads the value, and finishes each operation "
                    + "before it begins the next.",
            List.of("The client sends each request to all replicas, and may resend it. It counts "
                            + "only responses to its current operation, and each replica only "
                            + "once.",
                    "Each write has the next version. A replica stores it if that version is "
                            + "higher than its own, and syncs it to disk. Either way, it then "
                            + "acknowledges.",
                    "A write is complete when two replicas have acknowledged it.",
                    "A replica responds to a read with its value and version. When two have "
                            + "responded, the client returns the value with the highest version."),
            "Messages may be delayed, reordered, duplicated or lost. In a whole run, at most one "
                    + "replica crashes, and only once. It may restart, with only what it had "
                    + "synced. The client does not crash.",
            "A read returns the value of the latest complete write, if there is one.");

    static class Keeper extends Node<Object> {
        int version;

        Keeper(int version) {
            this.version = version;
        }

        @Override protected void start() {
            if (disk().read(HAS_RUN, false)) {
                restart();
                return;
            }
            disk().write(HAS_RUN, true);
            save();
            disk().sync();
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Read) send(from, new Value(version));
            if (!(message instanceof Write write)) return;
            if (write.version() > version) {
                version = write.version();
                save();
            }
            send(from, new Ack(write.version()));
        }

        void save() {
            disk().write(VERSION, version);
            disk().sync();
        }

        void restart() {
            version = disk().read(VERSION, 0);
        }
    }

    static final class DisklessKeeper extends Keeper {
        final TreeSet<NodeId> awaited = new TreeSet<>();

        DisklessKeeper(int version) {
            super(version);
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Copy copy) {
                if (awaited.remove(from)) version = Math.max(version, copy.version());
            } else if (awaited.isEmpty()) {
                if (message instanceof Recover) send(from, new Copy(version));
                else super.receive(from, message);
            }
        }

        @Override void save() {}

        @Override void restart() {
            version = 0;
            awaited.addAll(members().subList(0, REPLICAS));
            awaited.remove(id());
            awaited.forEach(replica -> send(replica, new Recover()));
        }
    }

    /** Writes version 1, and then reads. If the explorer restarts it, it just does so again. */
    static class Owner extends Node<Object> implements ClientNode {
        final TreeSet<NodeId> acks = new TreeSet<>();
        final TreeSet<NodeId> responses = new TreeSet<>();
        int highest;

        @Override protected void start() {
            broadcast(new Write(1));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Ack && !isWritten()) {
                acks.add(from);
                if (isWritten()) broadcast(new Read());
            }
            if (message instanceof Value(int version) && isWritten() && !isRead()) {
                responses.add(from);
                highest = Math.max(highest, version);
            }
        }

        boolean isWritten() {
            return acks.size() >= 2;
        }

        boolean isRead() {
            return responses.size() >= 2;
        }

        static boolean hasR0(TreeSet<NodeId> replicas) {
            return replicas.stream().anyMatch(replica -> replica.index() == 0);
        }
    }

    /** Starts with r0's acknowledgement in hand, which keeps the run short. */
    static final class MidWriteOwner extends Owner {
        @Override protected void start() {
            acks.add(members().getFirst());
            members().subList(1, REPLICAS).forEach(replica -> send(replica, new Write(1)));
        }
    }

    /** The control of {@link FavoursR0}: it changes the reads, but not the writes. */
    static class ReadsR0Alone extends Owner {
        @Override boolean isRead() {
            return hasR0(responses) || super.isRead();
        }
    }

    static final class FavoursR0 extends ReadsR0Alone {
        @Override boolean isWritten() {
            return hasR0(acks) && super.isWritten();
        }
    }

    private MajorityStore() {}

    static Variant recoverFromPeers() {
        return Variant.unsafe("recover-from-peers", STORE,
                "Syncs are slow, and the other replicas have copies anyway. A colleague has the "
                        + "replicas keep everything in memory. A replica that restarts asks both "
                        + "of the others for their values and versions, waits for both responses, "
                        + "and takes the one with the highest version. Until then, it ignores the "
                        + "client.",
                "The write of version 1 is complete, but the read returns version 0.",
                "At the start, the client is writing version 1. Only r0 has received it, and the "
                        + "client has r0’s acknowledgement; our run begins as it resends the "
                        + "write to the others. Recovery restores every write that was complete "
                        + "at the crash, but it can miss one that is still in progress. The client "
                        + "goes on counting the acknowledgement from before the crash, so the "
                        + "write completes although only one replica has it.",
                List.of("A replica acknowledges a write, crashes, and recovers from responses that "
                                + "the other two sent before they had that write.",
                        "The write completes with that acknowledgement and one more.",
                        "A read hears from the restarted replica and the third one, neither of "
                                + "which has the write."),
                search(DisklessKeeper::new, 1, MidWriteOwner::new),
                search(Keeper::new, 1, MidWriteOwner::new));
    }

    static Variant nearbyReplica() {
        return Variant.safe("nearby-replica", STORE,
                "Reads are frequent, and r0 is much closer to the client than the others are. A "
                        + "colleague changes rules 3 and 4. A write is complete when r0 and at "
                        + "least one of r1 and r2 have acknowledged it. A read returns as soon as "
                        + "r0 has responded, even alone, or else when both r1 and r2 have. It "
                        + "still takes the highest version among its responses.",
                "A complete write is on r0, and on at least one of r1 and r2. These replicas "
                        + "synced it before they acknowledged, and their versions never fall, so "
                        + "they keep it until the next write, even across a crash. A later read "
                        + "hears from r0, or from both r1 and r2, so in either case from a replica "
                        + "that has the write. No higher version exists yet, so the read returns "
                        + "that write. What matters is that every read quorum overlaps every write "
                        + "quorum, and w + r > n is only one way to ensure that.",
                List.of("A read that hears from r0 sees the write, since r0 has acknowledged "
                                + "every complete write.",
                        "A read that hears from r1 and r2 sees it, since one of them has "
                                + "acknowledged it too, and the highest version wins.",
                        "A replica that has acknowledged a write never goes back to an older one, "
                                + "even after a crash."),
                search(Keeper::new, 0, FavoursR0::new), search(Keeper::new, 0, ReadsR0Alone::new));
    }

    private static VariantSearch search(IntFunction<Keeper> replica, int versionAtR0,
            Supplier<Owner> client) {
        return VariantSearch.explored(() -> explore(1, () -> replica.apply(versionAtR0))
                .with(REPLICAS - 1, () -> replica.apply(0)).with(1, client)
                .names("r0", "r1", "r2", "client").duplicates(1).crashes(1).restarts(1)
                .always("no stale read", s -> s.nodes().stream().noneMatch(
                        node -> node instanceof Owner o && o.isRead() && o.highest == 0)));
    }
}
