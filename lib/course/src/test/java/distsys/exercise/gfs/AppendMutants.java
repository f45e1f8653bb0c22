package distsys.exercise.gfs;

import distsys.algo.gfs.Chunk;
import distsys.algo.gfs.Data;
import distsys.algo.gfs.Primary;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Wrong answers to 20-append. */
@Mutants(value = "20-append", shows = {"several clients", "a disk that refuses", "a primary without a lease", "a record that does not fit"})
final class AppendMutants {

    private AppendMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends Primary {
        record Open(NodeId client, int chunk, Data data, int offset, int missing, boolean ok) {}

        final Map<Mutation, Open> open = new HashMap<>();

        @Override protected void append(NodeId client, int chunk, Data data) {
            if (!may(chunk)) send(client, new Failed(data));
            else if (!fits(chunk, data)) fill(client, chunk, data);
            else write(client, chunk, data, offset(chunk, data));
        }

        boolean may(int chunk) {
            return leads(chunk);
        }

        boolean fits(int chunk, Data data) {
            return offset(chunk, data) + data.blocks() <= Chunk.BLOCKS;
        }

        int offset(int chunk, Data data) {
            return length(chunk);
        }

        void fill(NodeId client, int chunk, Data data) {
            if (length(chunk) < Chunk.BLOCKS) {
                Data padding = Data.padding(Chunk.BLOCKS - length(chunk));
                int offset = length(chunk);
                put(chunk, offset, padding);
                forward(chunk, offset, padding);
            }
            send(client, new NextChunk(data));
        }

        void write(NodeId client, int chunk, Data data, int offset) {
            if (put(chunk, offset, data)) open.put(forward(chunk, offset, data), new Open(client, chunk, data, offset, 2, true));
            else send(client, new Failed(data));
        }

        @Override protected void stored(Mutation mutation, boolean ok) {
            Open known = open.remove(mutation);
            if (known == null) return;
            var now = new Open(known.client, known.chunk, known.data, known.offset, known.missing - 1, known.ok && ok);
            if (now.missing > 0) open.put(mutation, now);
            else answer(now);
        }

        void answer(Open all) {
            send(all.client, all.ok ? new Done(all.data, all.offset) : new Failed(all.data));
        }
    }

    @Mutant(value = "says nothing when a disk refuses", fails = "answers", hints = {
            "A client got no answer after a disk had refused to write. What does stored(…) do if ok is false?",
            "When both secondaries have answered, send Done if all could write, and Failed otherwise."})
    static final class Silent extends Base {
        @Override void answer(Open all) {
            if (all.ok) super.answer(all);
        }
    }

    @Mutant(value = "answers for each secondary", fails = "answers", hints = {
            "The client got two answers to one append. How many secondaries call stored(…)?",
            "Count the answers that are still missing, and answer the client with the last one."})
    static final class Twice extends Base {
        @Override protected void stored(Mutation mutation, boolean ok) {
            Open known = open.get(mutation);
            if (known != null) send(known.client, ok ? new Done(known.data, known.offset) : new Failed(known.data));
        }
    }

    @Mutant(value = "says Failed to all but the first of several clients", fails = "answers", hints = {
            "All disks were writing, and a client got Failed. What else was your primary doing at that moment?",
            "Several appends can be in progress at the same time: keep one Open for each Mutation."})
    static final class OneByOne extends Base {
        @Override boolean may(int chunk) {
            return super.may(chunk) && open.isEmpty();
        }
    }

    @Mutant(value = "says Done when it has written itself", fails = "everywhere", hints = {
            "Your primary said Done immediately. Could it know by then what the two other disks did?",
            "Send Done from stored(…), when both secondaries have answered with ok."})
    static final class AtOnce extends Base {
        @Override void write(NodeId client, int chunk, Data data, int offset) {
            boolean ok = put(chunk, offset, data);
            if (ok) forward(chunk, offset, data);
            send(client, ok ? new Done(data, offset) : new Failed(data));
        }
    }

    @Mutant(value = "says Done when a majority has the record", fails = "everywhere", hints = {
            "One replica does not have the record, and the client was told Done. How many replicas is Done about?",
            "There is no majority here: say Done only if all three have written, and Failed if one refused."})
    static final class Majority extends Base {
        @Override protected void stored(Mutation mutation, boolean ok) {
            Open known = open.get(mutation);
            if (known == null) return;
            if (!ok && known.ok) open.put(mutation, new Open(known.client, known.chunk, known.data, known.offset, 1, false));
            else answer(open.remove(mutation));
        }

        @Override void answer(Open all) {
            send(all.client, new Done(all.data, all.offset));
        }
    }

    @Mutant(value = "counts an answer to the first attempt for the second", fails = "everywhere", hints = {
            "A record was tried twice. To which of the two attempts does this call of stored(…) belong?",
            "Look an answer up by its Mutation, not by the record: forward(…) returns a different one each time."})
    static final class Mixed extends Base {
        private final Map<Data, Open> byData = new HashMap<>();
        private final Map<Mutation, Data> sent = new HashMap<>();

        @Override void write(NodeId client, int chunk, Data data, int offset) {
            if (put(chunk, offset, data)) {
                byData.put(data, new Open(client, chunk, data, offset, 2, true));
                sent.put(forward(chunk, offset, data), data);
            } else {
                send(client, new Failed(data));
            }
        }

        @Override protected void stored(Mutation mutation, boolean ok) {
            Open known = byData.remove(sent.get(mutation));
            if (known == null) return;
            var now = new Open(known.client, known.chunk, known.data, known.offset, known.missing - 1, ok);
            if (ok && now.missing > 0) byData.put(known.data, now);
            else answer(now);
        }
    }

    @Mutant(value = "tells mutations apart by their serial numbers, which begin at 1 in each chunk", fails = "everywhere", hints = {
            "Two clients appended to different chunks at the same time. Did their mutations have different serial numbers?",
            "Use the whole Mutation as the key of your map: chunk, version and serial together."})
    static final class BySerial extends Base {
        private final Map<Integer, Mutation> first = new HashMap<>();

        @Override void write(NodeId client, int chunk, Data data, int offset) {
            super.write(client, chunk, data, offset);
            for (Mutation mutation : List.copyOf(open.keySet())) {
                Mutation key = first.computeIfAbsent(mutation.serial(), _ -> mutation);
                if (!key.equals(mutation)) open.put(key, open.remove(mutation));
            }
        }

        @Override protected void stored(Mutation mutation, boolean ok) {
            super.stored(first.getOrDefault(mutation.serial(), mutation), ok);
        }
    }

    @Mutant(value = "gives the place of a record that failed to the next one", fails = "end", hints = {
            "A record failed, and the next one was written in its place. Is that place empty on all replicas?",
            "Always write at length(chunk). A record that failed stays where it is."})
    static final class Reuses extends Base {
        private final Map<Integer, Integer> ends = new TreeMap<>();

        @Override int offset(int chunk, Data data) {
            return ends.getOrDefault(chunk, length(chunk));
        }

        @Override void answer(Open all) {
            super.answer(all);
            if (all.ok) ends.remove(all.chunk);
            else ends.put(all.chunk, all.offset);
        }
    }

    @Mutant(value = "sends a second attempt to the place of the first", fails = "end", hints = {
            "The second attempt went to the place of the first. What may other clients have written there since?",
            "Forget where a record was tried before: each attempt goes to length(chunk)."})
    static final class SamePlace extends Base {
        private final Map<Data, Integer> failed = new HashMap<>();

        @Override int offset(int chunk, Data data) {
            return failed.getOrDefault(data, length(chunk));
        }

        @Override void answer(Open all) {
            super.answer(all);
            if (!all.ok) failed.put(all.data, all.offset);
        }
    }

    @Mutant(value = "pads its own replica only", fails = "fills", hints = {
            "Your replica is full, and the two others are not. Who tells them to pad?",
            "forward(…) the padding, too, from the same offset."})
    static final class PadsAlone extends Base {
        @Override void fill(NodeId client, int chunk, Data data) {
            if (length(chunk) < Chunk.BLOCKS) put(chunk, length(chunk), Data.padding(Chunk.BLOCKS - length(chunk)));
            send(client, new NextChunk(data));
        }
    }

    @Mutant(value = "pads nothing: a shorter record may still come", fails = "fills", hints = {
            "NextChunk was sent, and the chunk still has room at its end. What should be there now?",
            "Write Data.padding(left) to your replica and forward it. left is Chunk.BLOCKS - length(chunk)."})
    static final class PadsNothing extends Base {
        @Override void fill(NodeId client, int chunk, Data data) {
            send(client, new NextChunk(data));
        }
    }

    @Mutant(value = "keeps the last block free", fails = "fills", hints = {
            "The record would have filled the chunk exactly. Did it fit?",
            "It fits if length(chunk) + data.blocks() <= Chunk.BLOCKS."})
    static final class OffByOne extends Base {
        @Override boolean fits(int chunk, Data data) {
            return length(chunk) + data.blocks() < Chunk.BLOCKS;
        }
    }

    @Mutant(value = "takes its lease to last for ever", fails = "lease", hints = {
            "This chunkserver was the primary once. Is it still?",
            "Ask leads(chunk) each time, before you write anything: a lease expires without a message."})
    static final class ForEver extends Base {
        @Override boolean may(int chunk) {
            return !secondaries(chunk).isEmpty();
        }
    }

    @Mutant(value = "writes for whoever asks", fails = "lease", hints = {
            "This chunkserver wrote although it was not the primary. What should it check first?",
            "If leads(chunk) is false, write nothing, and answer Failed(data)."})
    static final class Obliging extends Base {
        @Override boolean may(int chunk) {
            return true;
        }
    }

    @Mutant(value = "has one set of fields for the append in progress", fails = "answers", hints = {
            "Two clients appended at the same time, and one of them was forgotten. Where do you keep what an answer needs?",
            "Keep an Open for each Mutation in the map, not one for the whole server."})
    static final class OneOpen extends Base {
        @Override void write(NodeId client, int chunk, Data data, int offset) {
            open.clear();
            super.write(client, chunk, data, offset);
        }
    }

    @Mutant(value = "answers with the padding instead of the record", fails = "answers", hints = {
            "The client cannot tell which record this answer is about. What does it contain?",
            "NextChunk needs the client's data, not the padding."})
    static final class NamesPadding extends Base {
        @Override void fill(NodeId client, int chunk, Data data) {
            if (length(chunk) == Chunk.BLOCKS) super.fill(client, chunk, data);
            else super.fill(client, chunk, Data.padding(Chunk.BLOCKS - length(chunk)));
        }
    }

    @Mutant(value = "recognizes a record that it has appended before, and appends nothing", fails = "end", hints = {
            "A client appended a record that was there already. What does the text say about a second attempt?",
            "Do not look for duplicates: append the record again, and answer with its new offset."})
    static final class Remembers extends Base {
        private final Map<Data, Done> done = new HashMap<>();

        @Override void write(NodeId client, int chunk, Data data, int offset) {
            if (done.containsKey(data)) send(client, done.get(data));
            else super.write(client, chunk, data, offset);
        }

        @Override void answer(Open all) {
            super.answer(all);
            if (all.ok) done.put(all.data, new Done(all.data, all.offset));
        }
    }

    @Mutant(value = "waits until the others have padded", fails = "fills", hints = {
            "The client waited for the padding. Does it need to know whether that succeeded?",
            "Send NextChunk as soon as you have forwarded the padding."})
    static final class WaitsForPadding extends Base {
        private final Map<Mutation, Open> padding = new HashMap<>();

        @Override void fill(NodeId client, int chunk, Data data) {
            int offset = length(chunk), left = Chunk.BLOCKS - offset;
            if (left == 0) {
                send(client, new NextChunk(data));
                return;
            }
            put(chunk, offset, Data.padding(left));
            padding.put(forward(chunk, offset, Data.padding(left)), new Open(client, chunk, data, offset, 2, true));
        }

        @Override protected void stored(Mutation mutation, boolean ok) {
            Open known = padding.remove(mutation);
            if (known == null) super.stored(mutation, ok);
            else if (known.missing == 1) send(known.client, new NextChunk(known.data));
            else padding.put(mutation, new Open(known.client, known.chunk, known.data, known.offset, 1, ok));
        }
    }

    @Mutant(value = "looks for room before it looks at its lease", fails = "lease", hints = {
            "The chunk had no room, and this chunkserver had no lease. Which of the two should decide the answer?",
            "Check leads(chunk) first, before you look for room or write any padding."})
    static final class RoomFirst extends Base {
        @Override protected void append(NodeId client, int chunk, Data data) {
            if (!fits(chunk, data)) fill(client, chunk, data);
            else super.append(client, chunk, data);
        }
    }

    @Mutant(value = "asks for its lease again when the others have answered", fails = "answers", hints = {
            "All three replicas have the record, and the client got Failed. What changed while your primary waited for the others?",
            "Ask leads(chunk) only before you write. Once all three have the record, the answer is Done."})
    static final class LeaseAgain extends Base {
        @Override void answer(Open all) {
            if (leads(all.chunk)) super.answer(all);
            else send(all.client, new Failed(all.data));
        }
    }

    @Mutant(value = "ignores a second attempt while the first is in progress", fails = "answers", hints = {
            "The client sent the same record again before it had an answer. What did your primary do with the second attempt?",
            "Do not look for duplicates: each attempt is appended, and gets its own answer."})
    static final class IgnoresRepeat extends Base {
        @Override void write(NodeId client, int chunk, Data data, int offset) {
            if (open.values().stream().noneMatch(other -> other.data.equals(data))) super.write(client, chunk, data, offset);
        }
    }

    @Mutant(value = "says Failed for each secondary that refuses", fails = "answers", hints = {
            "The client got Failed twice. How many disks refused this record?",
            "When you have answered the client, remove the Mutation from your map, so that a later call of stored(…) finds nothing."})
    static final class FailsTwice extends Base {
        @Override protected void stored(Mutation mutation, boolean ok) {
            Open known = open.get(mutation);
            if (ok || known == null) super.stored(mutation, ok);
            else send(known.client, new Failed(known.data));
        }
    }

    @Mutant(value = "says Failed if its disk refuses the padding", fails = "fills", hints = {
            "The record did not fit, and the client got Failed. Would another attempt in this chunk be of any use?",
            "If the record does not fit, the answer is NextChunk, whatever put(…) returns for the padding."})
    static final class PaddingFails extends Base {
        @Override void fill(NodeId client, int chunk, Data data) {
            int offset = length(chunk), left = Chunk.BLOCKS - offset;
            boolean ok = left == 0 || put(chunk, offset, Data.padding(left));
            if (ok && left > 0) forward(chunk, offset, Data.padding(left));
            send(client, ok ? new NextChunk(data) : new Failed(data));
        }
    }

    @Mutant(value = "has room for 1,024 appends in progress", fails = "answers", hints = {
            "A secondary was slow, and very many appends were in progress. What happened to this one?",
            "Keep each Open until its secondaries have answered, however many there are and however long they take."})
    static final class Bounded extends Base {
        @Override boolean may(int chunk) {
            return super.may(chunk) && open.size() < 1_024;
        }
    }

    @Mutant(value = "tells mutations apart by chunk and serial, which begins at 1 with each lease", fails = "answers", hints = {
            "Two records of the same chunk were in progress, under two leases. How do their mutations differ?",
            "Use the whole Mutation as the key of your map, including its version."})
    static final class NoVersion extends Base {
        @Override void write(NodeId client, int chunk, Data data, int offset) {
            super.write(client, chunk, data, offset);
            for (Mutation mutation : List.copyOf(open.keySet())) if (mutation.version() > 0) open.put(key(mutation), open.remove(mutation));
        }

        @Override protected void stored(Mutation mutation, boolean ok) {
            super.stored(key(mutation), ok);
        }

        private static Mutation key(Mutation mutation) {
            return new Mutation(mutation.chunk(), 0, mutation.serial());
        }
    }

    @Mutant(value = "says Done when a secondary has been silent for a minute", fails = "everywhere", hints = {
            "A secondary had not answered for a long time. What did your primary know about its replica?",
            "Use no timeout: say Done only when both secondaries have answered with ok."})
    static final class StopsWaiting extends Base {
        @Override void write(NodeId client, int chunk, Data data, int offset) {
            super.write(client, chunk, data, offset);
            open.forEach((mutation, known) -> {
                if (known.data.equals(data)) after(Duration.ofMinutes(1), mutation);
            });
        }

        @Override protected void hear(NodeId from, Object timer) {
            if (open.containsKey(timer)) answer(open.remove(timer));
        }
    }

    @Mutant(value = "takes no record of more than a quarter of a chunk", fails = "fills", hints = {
            "The chunk had room for this record. Why was it turned away?",
            "Only the remaining space decides: a record may fill a whole chunk."})
    static final class OnlySmall extends Base {
        @Override boolean fits(int chunk, Data data) {
            return super.fits(chunk, data) && data.blocks() <= Chunk.BLOCKS / 4;
        }
    }

    @Mutant(value = "fills the chunk with the beginning of the record", fails = "fills", hints = {
            "The record did not fit. What did your primary write in its place?",
            "Fill the remaining space with Data.padding(left), not with a part of the record."})
    static final class Truncates extends Base {
        @Override void fill(NodeId client, int chunk, Data data) {
            int offset = length(chunk), left = Chunk.BLOCKS - offset;
            if (left > 0 && put(chunk, offset, new Data(data.name(), left))) forward(chunk, offset, new Data(data.name(), left));
            send(client, new NextChunk(data));
        }
    }

    @Mutant(value = "has the secondaries pad a chunk whose lease has expired", fails = "lease", hints = {
            "The lease had expired, and a secondary wrote something. Who told it to?",
            "Without a lease, call neither put(…) nor forward(…)."})
    static final class ForwardsAnyway extends Base {
        @Override protected void append(NodeId client, int chunk, Data data) {
            int left = Chunk.BLOCKS - length(chunk);
            if (!leads(chunk) && left > 0 && !fits(chunk, data)) forward(chunk, length(chunk), Data.padding(left));
            super.append(client, chunk, data);
        }
    }

    @Right("says Failed at the first refusal, and forwards no padding that its own disk refused")
    static final class Brief extends Base {
        @Override void fill(NodeId client, int chunk, Data data) {
            int offset = length(chunk), left = Chunk.BLOCKS - offset;
            if (left > 0 && put(chunk, offset, Data.padding(left))) forward(chunk, offset, Data.padding(left));
            send(client, new NextChunk(data));
        }

        @Override protected void stored(Mutation mutation, boolean ok) {
            if (ok || !open.containsKey(mutation)) {
                super.stored(mutation, ok);
                return;
            }
            Open known = open.remove(mutation);
            send(known.client, new Failed(known.data));
        }
    }

    // Each of the following breaks one rule of a stage.

    static final class AtTheStart extends Base {
        @Override int offset(int chunk, Data data) {
            return 0;
        }
    }

    static final class NeverForwards extends Base {
        @Override void write(NodeId client, int chunk, Data data, int offset) {
            put(chunk, offset, data);
        }
    }

    static final class IgnoresOwnDisk extends Base {
        @Override void write(NodeId client, int chunk, Data data, int offset) {
            put(chunk, offset, data);
            open.put(forward(chunk, offset, data), new Open(client, chunk, data, offset, 2, true));
        }
    }

    static final class ForgetsRefusal extends Base {
        @Override protected void stored(Mutation mutation, boolean ok) {
            boolean isFirst = open.containsKey(mutation) && open.get(mutation).missing == 2;
            super.stored(mutation, ok || isFirst);
        }
    }

    static final class ExpectsOpen extends Base {
        @Override protected void stored(Mutation mutation, boolean ok) {
            super.stored(mutation, open.get(mutation).ok && ok);
        }
    }
}
