package distsys.problems.variants;

import static distsys.Lab.explore;

import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Lesson 20's record append (Ghemawat, Gobioff and Leung, 2003, section 3.3), and when an offset
 * may be used again. Unlike the paper's, these secondaries write in order of arrival, which is
 * enough as long as an offset belongs to a single record.
 */
final class AppendOffsets {

    record Append(String record) {}
    record Forward(int attempt, int offset, String record) {}
    record Confirm(int attempt) {}
    record Done(String record, int offset) {}
    record Failed(String record) {}
    record Timeout(int attempt) {}

    private static final int CS1 = 0, CS2 = 1, CS3 = 2;

    private static final Baseline APPEND = new Baseline(
            "In a simplified GFS, clients append records to one chunk, which never fills up. Its "
                    + "primary is always cs1, and its secondaries are cs2 and cs3. Each record "
                    + "takes one offset, and several appends may be in progress.",
            List.of("For each request, cs1 starts an attempt with a new number. It takes the next "
                            + "unused offset, writes the record there, and forwards the number, "
                            + "the offset and the record to both secondaries.",
                    "A secondary writes each forwarded record when it arrives, at the given "
                            + "offset, even if that leaves a gap or replaces something. Then it "
                            + "confirms the attempt, by its number.",
                    "Once both have confirmed the attempt, cs1 responds “done”, with the offset. "
                            + "If cs1 times out first, it responds “failed”, and ignores any later "
                            + "confirmation of that attempt.",
                    "A client that is told “failed” sends its record again."),
            "Messages may be delayed, reordered or lost, but not duplicated. No node crashes, and "
                    + "no disk fails.",
            "Once cs1 has responded “done”, all three replicas hold that record at that offset "
                    + "forever.");

    static final class Appender extends Node<Object> implements ClientNode {
        final String record;

        Appender(String record) {
            this.record = record;
        }

        @Override protected void start() {
            send(members().get(CS1), new Append(record));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Failed) send(from, new Append(record));
        }
    }

    static class ChunkCopy extends Node<Object> {
        final TreeMap<Integer, String> chunk = new TreeMap<>();

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Forward(int attempt, int offset, String record))) return;
            chunk.put(offset, record);
            send(from, new Confirm(attempt));
        }
    }

    static class FreshOffsets extends ChunkCopy {
        record Attempt(NodeId client, String record, int offset) {}

        final TreeMap<Integer, Attempt> open = new TreeMap<>();
        /** The secondaries that have confirmed each open attempt. */
        final TreeMap<Integer, TreeSet<NodeId>> confirmed = new TreeMap<>();
        /** Each record that is done, with its offset. Only the claim reads it. */
        final TreeMap<String, Integer> promised = new TreeMap<>();
        int attempts;
        int nextOffset;

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Append(String record) -> begin(from, record);
                case Confirm(int number) -> onConfirm(from, number);
                case Timeout(int number) -> fail(close(number));
                default -> {}
            }
        }

        void begin(NodeId client, String record) {
            int number = ++attempts;
            int offset = offsetFor(record);
            chunk.put(offset, record);
            open.put(number, new Attempt(client, record, offset));
            confirmed.put(number, new TreeSet<>());
            send(members().get(CS2), new Forward(number, offset, record));
            send(members().get(CS3), new Forward(number, offset, record));
            after(ms(50), new Timeout(number));
        }

        int offsetFor(String record) {
            return nextOffset++;
        }

        void onConfirm(NodeId secondary, int number) {
            if (!open.containsKey(number)) return;
            confirmed.get(number).add(secondary);
            if (confirmed.get(number).size() == 2) succeed(close(number));
        }

        void succeed(Attempt attempt) {
            promised.put(attempt.record(), attempt.offset());
            send(attempt.client(), new Done(attempt.record(), attempt.offset()));
        }

        void fail(Attempt attempt) {
            send(attempt.client(), new Failed(attempt.record()));
        }

        Attempt close(int number) {
            cancel(new Timeout(number));
            confirmed.remove(number);
            return open.remove(number);
        }
    }

    static final class TakesOffsetBack extends FreshOffsets {
        @Override void fail(Attempt attempt) {
            if (attempt.offset() == nextOffset - 1) nextOffset--;
            super.fail(attempt);
        }
    }

    static final class OffsetPerRecord extends FreshOffsets {
        final TreeMap<String, Integer> offsets = new TreeMap<>();
        /** The record of every attempt, open or not. */
        final TreeMap<Integer, String> records = new TreeMap<>();
        final TreeMap<String, TreeSet<NodeId>> holders = new TreeMap<>();

        @Override void begin(NodeId client, String record) {
            super.begin(client, record);
            records.put(attempts, record);
            holders.putIfAbsent(record, new TreeSet<>());
            finishIfStored(record);
        }

        @Override int offsetFor(String record) {
            return offsets.computeIfAbsent(record, _ -> nextOffset++);
        }

        @Override void onConfirm(NodeId secondary, int number) {
            holders.get(records.get(number)).add(secondary);
            finishIfStored(records.get(number));
        }

        private void finishIfStored(String record) {
            if (holders.get(record).size() < 2) return;
            promised.put(record, offsets.get(record));      // even if no attempt is open
            for (int number : List.copyOf(open.keySet())) {
                if (records.get(number).equals(record)) succeed(close(number));
            }
        }
    }

    private AppendOffsets() {}

    static Variant offsetTakenBack() {
        return Variant.unsafe("offset-taken-back", APPEND,
                "Failed attempts leave gaps and duplicates in the chunk. To avoid some, a "
                        + "colleague has cs1 take back the offset of an attempt that fails, "
                        + "provided that no higher offset is in use. The next attempt gets that "
                        + "offset, and a new number as usual, so it overwrites whatever the failed "
                        + "one has left there.",
                "cs1 has responded “done” for B at offset 0, but cs2 holds A there.",
                "A timeout ends an attempt at cs1, but it does not recall the messages that cs1 "
                        + "has forwarded. One of them can arrive after the next attempt’s, and "
                        + "overwrite that record. Attempt numbers don’t help, because only cs1 "
                        + "checks them.",
                List.of("An attempt times out while its forwarded record is still in flight to a "
                                + "secondary.",
                        "A different record gets the same offset, both secondaries confirm it, and "
                                + "cs1 responds “done”.",
                        "The delayed record reaches that secondary after the new one, and "
                                + "replaces it."),
                search(TakesOffsetBack::new), search(FreshOffsets::new));
    }

    static Variant offsetPerRecord() {
        return Variant.safe("offset-per-record", APPEND,
                "Failed attempts leave gaps and duplicates in the chunk. To avoid some, a "
                        + "colleague gives each record a unique ID, which cs1 never forgets. A "
                        + "retry goes to the offset of the record’s first attempt, even if higher "
                        + "offsets are in use by then. Late confirmations now count too: cs1 "
                        + "responds “done” once each secondary has confirmed some attempt for that "
                        + "record, not necessarily the same one.",
                "A new record still gets an unused offset, and a retry gets only its own record’s. "
                        + "So every write to an offset, on any replica and however late, carries "
                        + "the same record, and a replica that holds it once holds it forever. All "
                        + "attempts for a record use one offset, so a confirmation of any of them "
                        + "shows that this secondary holds the record there. cs1 wrote its own "
                        + "copy before it forwarded anything. So at “done” all three hold the "
                        + "record at that offset, and nothing can change it.",
                List.of("No offset is ever given to two different records.",
                        "So a late or repeated write can replace a record only with itself.",
                        "All attempts for a record share one offset, so a confirmation of any of "
                                + "them shows that this secondary holds it there."),
                search(OffsetPerRecord::new), search(TakesOffsetBack::new));
    }

    /** A lost message needs no step of its own: it looks like one that is very late. */
    private static VariantSearch search(Supplier<FreshOffsets> primary) {
        return VariantSearch.explored(() -> explore(1, primary).with(2, ChunkCopy::new)
                .with(1, () -> new Appender("A")).with(1, () -> new Appender("B"))
                .names("cs1", "cs2", "cs3", "Ann", "Bob").timeouts(1)
                .always("done means stored everywhere", s -> Stream.of(CS1, CS2, CS3).allMatch(
                        i -> holdsAll((ChunkCopy) s.node(i), (FreshOffsets) s.node(CS1)))));
    }

    private static boolean holdsAll(ChunkCopy replica, FreshOffsets primary) {
        return primary.promised.entrySet().stream()
                .allMatch(done -> done.getKey().equals(replica.chunk.get(done.getValue())));
    }
}
