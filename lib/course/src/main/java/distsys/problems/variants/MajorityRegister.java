package distsys.problems.variants;

import static distsys.Lab.explore;

import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Lesson 50's register (Attiya, Bar-Noy and Dolev, 1995, section 4), and two ways to save its
 * second round trip. The read in one round trip is Gryff's (Burke, Cheng and Lloyd, 2020,
 * section 5).
 */
final class MajorityRegister {

    /** The writer's name serves as the unique id, since each client writes at most once. */
    record Copy(int counter, String writer, int value) {
        boolean isNewerThan(Copy other) {
            if (counter != other.counter) return counter > other.counter;
            return writer.compareTo(other.writer) > 0;
        }
    }

    record Read() {}
    record Write(int value) {}
    record Done(int value) {}
    record Query(int op) {}
    record QueryWith(int op, Copy copy) {}
    record Reply(int op, Copy copy) {}
    record Store(int op, Copy copy) {}
    record Ack(int op) {}
    record AnnStores() {}

    private static final int REPLICAS = 3;
    private static final NodeId BOB = NodeId.of(REPLICAS);
    private static final Copy OLD = new Copy(1, "Ann", 12);
    private static final Copy NEW = new Copy(2, "Ann", 31);

    private static final Baseline REGISTER = new Baseline(
            "Exactly three replicas each hold a copy of a register: a value with a version. At "
                    + "first the copies are equal. A client sends each read or write to any one "
                    + "replica, its coordinator.",
            List.of("The coordinator queries the other two replicas for their copies. At the "
                            + "first reply, it picks the newer of that copy and its own.",
                    "A write gives its value the picked version’s counter plus one, and a unique "
                            + "id that breaks ties. It stores this copy, and then returns.",
                    "A read returns the picked value. If the two versions differed, it first "
                            + "stores the picked copy (the write-back).",
                    "To store a copy, the coordinator keeps it, sends it to the other two, and "
                            + "waits for one acknowledgement. They keep it and acknowledge it. "
                            + "Keeping a copy has no effect on a replica that has a newer one."),
            "Operations may overlap. Messages may be delayed, reordered or lost, but not "
                    + "duplicated. A reply or an acknowledgement counts only for its own "
                    + "operation. A replica may crash, and then stays down.",
            "The register is linearizable.");

    /** Bob reads or writes 31, and then reads, while Ann's write of 31 is in progress. */
    static final class Bob extends Node<Object> implements ClientNode {
        final List<Integer> results = new ArrayList<>();

        @Override protected void start() {
            ask(random().nextInt(2) == 0 ? new Read() : new Write(NEW.value()));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Done(int value))) return;
            results.add(value);
            if (results.size() == 1) ask(new Read());
        }

        private void ask(Object request) {
            send(members().get(random().nextInt(REPLICAS)), request);
        }
    }

    static class Replica extends Node<Object> {
        Copy copy = OLD;
        /** Numbers Bob's operations here. Ann's write is number 0, and its end is left out. */
        int op;
        Object querying;
        Copy storing;

        @Override protected void start() {
            if (id().index() == 0) storeForAnn();
        }

        final void storeForAnn() {
            keep(NEW);
            sendToOthers(new Store(0, NEW));
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Read _, Write _ -> begin(message);
                case Query(int number) -> send(from, new Reply(number, copy));
                case QueryWith(int number, Copy theirs) -> {
                    keep(theirs);
                    send(from, new Reply(number, copy));
                }
                case Reply(int number, Copy theirs) when number == op && querying != null ->
                        onReply(theirs);
                case Store(int number, Copy theirs) -> {
                    keep(theirs);
                    send(from, new Ack(number));
                }
                case Ack(int number) when number == op && storing != null -> respond(storing);
                default -> {}
            }
        }

        private void begin(Object request) {
            op++;
            querying = request;
            sendToOthers(request instanceof Read ? readQuery() : new Query(op));
        }

        private void onReply(Copy theirs) {
            Object request = querying;
            querying = null;
            if (request instanceof Write(int value)) finishWrite(newer(theirs), value);
            else finishRead(theirs);
        }

        Object readQuery() {
            return new Query(op);
        }

        void finishWrite(Copy picked, int value) {
            store(new Copy(picked.counter() + 1, "Bob", value));
        }

        void finishRead(Copy theirs) {
            if (theirs.equals(copy)) respond(copy);
            else store(newer(theirs));
        }

        private void store(Copy chosen) {
            keep(chosen);
            storing = chosen;
            sendToOthers(new Store(op, chosen));
        }

        final void keep(Copy other) {
            copy = newer(other);
        }

        final void respond(Copy result) {
            storing = null;
            send(members().get(BOB.index()), new Done(result.value()));
        }

        private Copy newer(Copy other) {
            return other.isNewerThan(copy) ? other : copy;
        }

        private void sendToOthers(Object message) {
            for (NodeId peer : peers()) {
                if (!peer.equals(BOB)) send(peer, message);
            }
        }
    }

    static final class SkipsEqualValue extends Replica {
        @Override void finishWrite(Copy picked, int value) {
            if (picked.value() == value) respond(picked);
            else super.finishWrite(picked, value);
        }
    }

    static class CopyInQuery extends Replica {
        /** Ann's write may reach this step in the middle of one of Bob's reads. */
        @Override protected void start() {
            if (id().index() == 0) send(id(), new AnnStores());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof AnnStores) storeForAnn();
            else super.receive(from, message);
        }

        @Override Object readQuery() {
            return new QueryWith(op, copy);
        }

        @Override void finishRead(Copy theirs) {
            keep(theirs);
            respond(theirs);
        }
    }

    static final class ForgetsReply extends CopyInQuery {
        @Override void finishRead(Copy theirs) {
            respond(theirs);
        }
    }

    static final class ReturnsOwnCopy extends CopyInQuery {
        @Override void finishRead(Copy theirs) {
            keep(theirs);
            respond(copy);
        }
    }

    private MajorityRegister() {}

    static Variant equalValue() {
        return Variant.unsafe("equal-value-write", REGISTER,
                "Clients often write a value that the register already holds. To save a round "
                        + "trip, a colleague changes rule 2: if the picked copy already has the "
                        + "value that is to be written, the write returns immediately. Other "
                        + "writes, and all reads, stay as they are.",
                "Bob’s write of 31 has returned, and his next read returns 12.",
                "At first all three replicas hold 12, with version 1. Ann’s write of 31 has "
                        + "finished its query at s1, which now begins to store it. Bob writes 31 "
                        + "too, and finds it there. But a value that one replica has is not yet "
                        + "on a majority, so his read can miss it. No client writes 12 again, so "
                        + "no order of the operations explains that read.",
                List.of("An unfinished write has left its value on only one replica.",
                        "A second write of the same value picks that copy, and returns without "
                                + "storing anything.",
                        "A later operation uses the other two replicas, so that a read returns a "
                                + "value that linearizability forbids, such as the old one."),
                search(SkipsEqualValue::new), search(Replica::new));
    }

    static Variant copyInQuery() {
        return Variant.safe("copy-in-query", REGISTER,
                "A colleague wants every read to take one round trip, and drops the write-back. "
                        + "Instead, a read’s query carries the coordinator’s copy. A replica keeps "
                        + "that copy, as in rule 4, and then replies with the copy that it now "
                        + "has. At the first reply, the coordinator likewise keeps the reply’s "
                        + "copy. It returns the reply’s value, even if its own copy is newer by "
                        + "then. Writes stay as they are.",
                "When a read returns a version, the replica that replied and the coordinator "
                        + "both have that version or a newer one, and neither ever goes back. Two "
                        + "of three are a majority, so every operation still leaves its version, "
                        + "or a newer one, on a majority before it returns. The reply holds the "
                        + "newer of two replicas’ copies, both taken after the read began, so a "
                        + "read still consults a majority, as a write does. Majorities overlap, "
                        + "so an operation finds at least the version of any that returned before "
                        + "it began, and a write picks a higher one. Ordering the writes by "
                        + "version, each followed by the reads that returned it in the order of "
                        + "their calls, therefore explains every read and agrees with real time.",
                List.of("When a read returns, the coordinator and the replica that replied have "
                                + "its version or a newer one for good, and they are a majority.",
                        "The reply is at least as new as the copies that both of them had when "
                                + "the read began.",
                        "Majorities overlap, so no operation misses the version of one that has "
                                + "returned, and the order of versions agrees with real time."),
                search(CopyInQuery::new),
                search(ForgetsReply::new).and(search(ReturnsOwnCopy::new)));
    }

    /**
     * Needs no faults: to the other nodes, a lost message or a crashed replica is only a slow one.
     * Every write is of 31, so the only history that is not linearizable is 31 and then 12.
     */
    private static VariantSearch search(Supplier<Replica> replica) {
        return VariantSearch.explored(() -> explore(REPLICAS, replica).with(1, Bob::new)
                .names("s1", "s2", "s3", "Bob")
                .always("linearizable", s -> !((Bob) s.node(BOB.index())).results
                        .equals(List.of(NEW.value(), OLD.value()))));
    }
}
