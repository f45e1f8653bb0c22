package distsys.exercise.log;

import distsys.algo.log.Entry;
import distsys.algo.log.LogConsumer;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong answers to 25-consumer. */
@Mutants(value = "25-consumer", shows = {"a crash", "asked while it works", "asked while it waits"})
final class ConsumerMutants {

    private ConsumerMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends LogConsumer {
        final TreeSet<Integer> working = new TreeSet<>(), leaving = new TreeSet<>();

        @Override protected void assigned(int partition, long offset) {
            poll(partition, offset);
        }

        @Override protected void polled(int partition, List<Entry> batch) {
            working.add(partition);
            process(partition, batch);
        }

        @Override protected void done(int partition, Entry message, int left) {
            if (left > 0) return;
            working.remove(partition);
            commits(partition, message);
            if (leaving.remove(partition)) release(partition);
            else goesOn(partition, message);
        }

        void commits(int partition, Entry message) {
            commit(partition, message.next());
        }

        void goesOn(int partition, Entry message) {
            poll(partition, message.next());
        }

        @Override protected void revoked(int partition) {
            if (working.contains(partition)) leaving.add(partition);
            else release(partition);
        }
    }

    @Mutant(value = "is content with one batch", fails = "finishes", hints = {
            "A batch was done, and the partition has more messages. Who asks for them?",
            "Poll again when the last message of a batch is done, from message.next() on."})
    static final class OneBatch extends Base {
        @Override void goesOn(int partition, Entry message) {}
    }

    @Mutant(value = "asks only when a partition is new to it: what comes back is not read", fails = "finishes", hints = {
            "The consumer had this partition before, and got it back. What did it do then?",
            "Each time assigned is called, poll from the offset that it gives you."})
    static final class KnowsIt extends Base {
        private final TreeSet<Integer> known = new TreeSet<>();

        @Override protected void assigned(int partition, long offset) {
            if (known.add(partition)) super.assigned(partition, offset);
        }
    }

    @Mutant(value = "commits before it processes", fails = "commitsDone", hints = {
            "The consumer committed a batch. Had it processed the messages by then?",
            "Commit in done, not in polled: if the consumer crashes in between, its successor skips the batch."})
    static final class CommitsFirst extends Base {
        @Override protected void polled(int partition, List<Entry> batch) {
            commit(partition, batch.getLast().next());
            super.polled(partition, batch);
        }

        @Override void commits(int partition, Entry message) {}
    }

    @Mutant(value = "commits the whole batch when its first message is done", fails = "commitsDone", hints = {
            "One message of the batch was done. Which offset was committed?",
            "Commit the message that is done, message.next(), or wait until left is 0."})
    static final class CommitsEarly extends Base {
        private final Map<Integer, Long> ends = new TreeMap<>();

        @Override protected void polled(int partition, List<Entry> batch) {
            ends.put(partition, batch.getLast().next());
            super.polled(partition, batch);
        }

        @Override protected void done(int partition, Entry message, int left) {
            commit(partition, ends.get(partition));
            super.done(partition, message, left);
        }
    }

    @Mutant(value = "takes an offset for a number of messages", fails = "inOrder", hints = {
            "Look at the offset that was committed. Does a message begin there?",
            "An offset counts bytes, not messages. message.next() is where the next one begins."})
    static final class Counts extends Base {
        private final Map<Integer, Long> counts = new TreeMap<>();

        @Override protected void assigned(int partition, long offset) {
            counts.put(partition, offset);
            super.assigned(partition, offset);
        }

        @Override protected void done(int partition, Entry message, int left) {
            counts.merge(partition, 1L, Long::sum);
            super.done(partition, message, left);
        }

        @Override void commits(int partition, Entry message) {
            commit(partition, counts.get(partition));
        }

        @Override void goesOn(int partition, Entry message) {
            poll(partition, counts.get(partition));
        }
    }

    @Mutant(value = "reads each partition from the beginning that it gets", fails = "inOrder", hints = {
            "The consumer got a partition, and processed its first messages again. Where should it begin?",
            "assigned gives you the offset: poll from there."})
    static final class FromTheBeginning extends Base {
        @Override protected void assigned(int partition, long offset) {
            poll(partition, 0);
        }
    }

    @Mutant(value = "goes on where it was itself, not where the group is", fails = "inOrder", hints = {
            "Another consumer had this partition in the meantime. How far has the group come?",
            "Forget your own position when you release a partition. The offset that comes with assigned is the right one."})
    static final class OwnPlace extends Base {
        private final Map<Integer, Long> places = new TreeMap<>();

        @Override protected void assigned(int partition, long offset) {
            poll(partition, places.getOrDefault(partition, offset));
        }

        @Override void commits(int partition, Entry message) {
            places.put(partition, message.next());
            super.commits(partition, message);
        }
    }

    @Mutant(value = "skips a gap: goes on a message's length after the end", fails = "inOrder", hints = {
            "Between two messages that were processed there is one that was not. How did you compute the next offset?",
            "message.next() is already behind the message: add nothing to it."})
    static final class Skips extends Base {
        @Override void goesOn(int partition, Entry message) {
            poll(partition, message.next() + message.bytes());
        }
    }

    @Mutant(value = "commits the last message's own offset: it is done again", fails = "commitsAll", hints = {
            "A consumer committed, and its last message will be processed again. Which offset did it commit?",
            "Commit message.next(), not message.offset()."})
    static final class LastOffset extends Base {
        @Override void commits(int partition, Entry message) {
            commit(partition, message.offset());
        }
    }

    @Mutant(value = "commits when it gives a partition back, and not before", fails = "commitsAll", hints = {
            "The consumer polled again without a commit. What does its successor do if it crashes now?",
            "Commit each time a batch is done, before you poll."})
    static final class CommitsInTheEnd extends Base {
        @Override void commits(int partition, Entry message) {
            if (leaving.contains(partition)) super.commits(partition, message);
        }
    }

    @Mutant(value = "releases a partition while it works on it", fails = "handsOver", hints = {
            "The consumer released a partition, and was still processing it. What did the next owner do?",
            "If you have a batch of this partition, remember that it is leaving, and release it when left is 0."})
    static final class AtOnce extends Base {
        @Override protected void revoked(int partition) {
            release(partition);
        }
    }

    @Mutant(value = "releases a partition and goes on reading it", fails = "handsOver", hints = {
            "The consumer released a partition. What did it do with it after that?",
            "When a batch is done, either release the partition or poll it again, not both."})
    static final class ReadsOn extends Base {
        @Override protected void done(int partition, Entry message, int left) {
            boolean leaves = left == 0 && leaving.contains(partition);
            super.done(partition, message, left);
            if (leaves) goesOn(partition, message);
        }
    }

    @Mutant(value = "keeps what it has", fails = "handsOver", hints = {
            "Another consumer is waiting for this partition. What has to happen before it gets it?",
            "Call release: immediately if you have no batch of this partition, otherwise when the batch is done."})
    static final class Keeps extends Base {
        @Override protected void revoked(int partition) {}
    }

    @Mutant(value = "waits for one more batch, which may never come", fails = "handsOver", hints = {
            "The consumer was waiting for messages when it was asked for the partition. What if none ever come?",
            "If you have no batch of this partition, release it immediately."})
    static final class OneMore extends Base {
        @Override protected void revoked(int partition) {
            leaving.add(partition);
        }
    }

    @Mutant(value = "releases a partition, and commits after that", fails = "commitsAll", hints = {
            "What had the consumer committed when it released the partition? Where does the next owner begin?",
            "Commit first, and release after that."})
    static final class ReleasesFirst extends Base {
        @Override protected void done(int partition, Entry message, int left) {
            if (left == 0 && leaving.contains(partition)) release(partition);
            super.done(partition, message, left);
        }
    }

    @Mutant(value = "has one flag for all partitions: whichever is done next is released", fails = "handsOver", hints = {
            "Which partition was the consumer asked for, and which one did it release?",
            "Remember for each partition whether it is leaving: a set of partitions, not one flag."})
    static final class OneFlag extends Base {
        private boolean leaves;

        @Override protected void done(int partition, Entry message, int left) {
            if (left == 0 && leaves) {
                leaving.clear();
                leaving.add(partition);
                leaves = false;
            }
            super.done(partition, message, left);
        }

        @Override protected void revoked(int partition) {
            super.revoked(partition);
            leaves |= !leaving.isEmpty();
        }
    }

    @Mutant(value = "never forgets that it was asked for a partition: it releases it again and again", fails = "handsOver", hints = {
            "The consumer was asked for this partition once, and got it back later. What does it still remember?",
            "Take the partition out of leaving when you release it: remove, not contains."})
    static final class StaysLeaving extends Base {
        private final TreeSet<Integer> asked = new TreeSet<>();

        @Override protected void done(int partition, Entry message, int left) {
            if (asked.contains(partition)) leaving.add(partition);
            super.done(partition, message, left);
        }

        @Override protected void revoked(int partition) {
            asked.add(partition);
            super.revoked(partition);
        }
    }

    @Mutant(value = "polls once more before it releases a partition", fails = "handsOver", hints = {
            "The consumer had been asked for the partition, and polled it again. Who is to process those messages?",
            "When a batch is done, either release the partition or poll it again, not both."})
    static final class PollsFirst extends Base {
        @Override void commits(int partition, Entry message) {
            super.commits(partition, message);
            if (leaving.contains(partition)) goesOn(partition, message);
        }
    }

    @Mutant(value = "drops a batch that comes a minute after its poll", fails = "finishes", hints = {
            "No message was published for a long time. What did the consumer do with the batch that came then?",
            "A poll does not expire: process every batch that polled(…) gives you."})
    static final class Stale extends Base {
        private Duration polled;

        @Override void goesOn(int partition, Entry message) {
            polled = now();
            super.goesOn(partition, message);
        }

        @Override protected void polled(int partition, List<Entry> batch) {
            if (polled == null || now().minus(polled).toMinutes() < 1) super.polled(partition, batch);
        }
    }

    @Mutant(value = "keeps the offset that it is given in an int", fails = "inOrder", hints = {
            "Look at the offset at which the consumer had to begin. Does it fit into an int?",
            "Offsets count bytes, and grow beyond two billion. Keep them as long."})
    static final class IntOffsets extends Base {
        @Override protected void assigned(int partition, long offset) {
            poll(partition, (int) offset);
        }
    }

    @Mutant(value = "keeps its busy partitions as the bits of a long", fails = "handsOver", hints = {
            "There are more than 64 partitions. Does your consumer confuse two of them?",
            "Keep the partitions in a Set<Integer>, which has room for any number."})
    static final class Bits extends Base {
        @Override protected void done(int partition, Entry message, int left) {
            if (left == 0) working.removeIf(other -> 1L << other == 1L << partition);
            super.done(partition, message, left);
        }
    }

    @Mutant(value = "remembers across a crash that a partition is leaving", fails = "handsOver", hints = {
            "The consumer was asked for this partition before it crashed. Does that request still count?",
            "After a crash the broker assigns all partitions again. Keep leaving in a field, not on the disk."})
    static final class LeavingOnDisk extends Base {
        @Override protected void assigned(int partition, long offset) {
            if (disk().read("leaving", List.of()).contains(partition)) leaving.add(partition);
            super.assigned(partition, offset);
        }

        @Override protected void done(int partition, Entry message, int left) {
            super.done(partition, message, left);
            save();
        }

        @Override protected void revoked(int partition) {
            super.revoked(partition);
            save();
        }

        private void save() {
            if (disk().read("leaving", List.of()).equals(List.copyOf(leaving))) return;
            disk().write("leaving", List.copyOf(leaving));
            disk().sync();
        }
    }

    @Right("takes only the first message of each batch, and polls again for the rest")
    static final class OneAtATime extends Base {
        @Override protected void polled(int partition, List<Entry> batch) {
            super.polled(partition, batch.subList(0, 1));
        }
    }
}
