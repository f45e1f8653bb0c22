package distsys.exercise.spanner;

import distsys.algo.spanner.GroupLeader;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong answers to 58-commit-wait. */
@Mutants(value = "58-commit-wait", shows = {"a transaction over two groups", "a read while a transaction is open"})
final class CommitWaitMutants {

    private CommitWaitMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends GroupLeader {
        final TreeMap<String, Long> coming = new TreeMap<>();
        final TreeSet<String> mine = new TreeSet<>();
        final List<Read> reads = new ArrayList<>();

        @Override protected long prepare(String transaction) {
            long promise = promise();
            coming.put(transaction, promise);
            return promise;
        }

        long promise() {
            return latest();
        }

        @Override protected void commit(String transaction, List<Long> prepared) {
            long stamp = stamp(prepared);
            coming.put(transaction, stamp);
            mine.add(transaction);
            lookAgain(stamp - earliest());
        }

        long stamp(List<Long> prepared) {
            return Math.max(latest(), prepared.stream().mapToLong(promise -> promise).max().orElse(0));
        }

        @Override protected void committed(String transaction, long stamp) {
            coming.remove(transaction);
            release(transaction, stamp);
        }

        @Override protected void read(Read read) {
            reads.add(read);
            lookAgain(read.at() - earliest());
        }

        @Override protected void look() {
            for (String transaction : List.copyOf(mine)) if (isOver(coming.get(transaction))) finish(transaction);
            for (Read read : List.copyOf(reads)) {
                if (!isSafe(read.at())) continue;
                reads.remove(read);
                answer(read);
            }
        }

        boolean isOver(long stamp) {
            return earliest() > stamp;
        }

        void finish(String transaction) {
            long stamp = coming.remove(transaction);
            mine.remove(transaction);
            release(transaction, stamp);
            reply(transaction, stamp);
        }

        boolean isSafe(long at) {
            return earliest() > at && coming.values().stream().allMatch(least -> least > at);
        }
    }

    @Mutant(value = "waits once and does not look again: a read behind a transaction is forgotten", fails = "answers", hints = {
            "A read waited for a transaction. What told your leader that the transaction had committed?",
            "When committed(…) is called, the transaction is no longer coming: remove it, so that look() can answer the reads behind it."})
    static final class Forgets extends Base {
        @Override protected void committed(String transaction, long stamp) {
            release(transaction, stamp);
        }
    }

    @Mutant(value = "waits without asking to be woken", fails = "answers", hints = {
            "Who calls look() when no message arrives?",
            "Call lookAgain(…) with the time that is left until the timestamp is over."})
    static final class Sleeps extends Base {
        @Override protected void commit(String transaction, List<Long> prepared) {
            coming.put(transaction, stamp(prepared));
            mine.add(transaction);
        }
    }

    @Mutant(value = "waits ε, not 2ε", fails = "inOrder", hints = {
            "Suppose that this clock is as fast as it can be, and the other one as slow. How far apart are they?",
            "Wait until earliest() > timestamp. The middle of the interval is not enough."})
    static final class WaitsHalf extends Base {
        @Override protected void commit(String transaction, List<Long> prepared) {
            super.commit(transaction, prepared);
            lookAgain((latest() - earliest()) / 2);
        }

        @Override boolean isOver(long stamp) {
            return (earliest() + latest()) / 2 >= stamp;
        }
    }

    @Mutant(value = "does not wait", fails = "inOrder", hints = {
            "When did the client hear of the transaction, and when was its timestamp over?",
            "That is the commit wait: release and reply only when earliest() > timestamp."})
    static final class Hurries extends Base {
        @Override boolean isOver(long stamp) {
            return true;
        }
    }

    @Mutant(value = "takes the earliest time for its timestamp", fails = "inOrder", hints = {
            "Is the timestamp before or after the true time at which it was chosen?",
            "Take latest(): it is certainly not before the true time."})
    static final class Earliest extends Base {
        @Override long stamp(List<Long> prepared) {
            return Math.max(earliest(), prepared.stream().mapToLong(promise -> promise).max().orElse(0));
        }
    }

    @Mutant(value = "takes the middle of the interval for its timestamp", fails = "inOrder", hints = {
            "The true time may be anywhere between earliest() and latest(). Is the middle certainly not before it?",
            "Take latest(): it is certainly not before the true time."})
    static final class Middle extends Base {
        @Override long stamp(List<Long> prepared) {
            return Math.max((earliest() + latest()) / 2, prepared.stream().mapToLong(promise -> promise).max().orElse(0));
        }
    }

    @Mutant(value = "releases the locks at once, and lets only the customer wait", fails = "inOrderOfSight", hints = {
            "From release(…) on, others can see what the transaction wrote. What may they do next, and at which leader?",
            "Call release(…) after the commit wait, like reply(…): whoever sees the transaction can begin another one."})
    static final class ReleasesEarly extends Base {
        @Override protected void commit(String transaction, List<Long> prepared) {
            super.commit(transaction, prepared);
            release(transaction, coming.get(transaction));
        }

        @Override void finish(String transaction) {
            mine.remove(transaction);
            reply(transaction, coming.remove(transaction));
        }
    }

    @Mutant(value = "takes its own latest time, though a participant has promised a later one", fails = "past", hints = {
            "A participant may answer reads because of its promise. Does the timestamp keep that promise?",
            "The timestamp is the largest of latest() and everything in prepared."})
    static final class BelowPromise extends Base {
        @Override long stamp(List<Long> prepared) {
            return latest();
        }
    }

    @Mutant(value = "heeds the promise of one participant only", fails = "past", hints = {
            "How many participants did the transaction have, and does its timestamp keep the promise of each?",
            "The timestamp is the largest of latest() and everything in prepared."})
    static final class FirstPromise extends Base {
        @Override long stamp(List<Long> prepared) {
            return prepared.isEmpty() ? latest() : Math.max(latest(), prepared.getFirst());
        }
    }

    @Mutant(value = "answers a read at once", fails = "past", hints = {
            "Could a transaction still get a timestamp up to the time of this read?",
            "Answer a read at t only when earliest() > t and nothing that is coming can get a timestamp up to t."})
    static final class ReadsAtOnce extends Base {
        @Override boolean isSafe(long at) {
            return true;
        }
    }

    @Mutant(value = "answers a read when its time is over, whatever is prepared", fails = "past", hints = {
            "The time of the read was over. Which transaction was still open, and which timestamp could it get?",
            "Remember what you promised as a participant. A read at t waits for each transaction here whose promise or timestamp is "
                    + "up to t."})
    static final class OnlyTime extends Base {
        @Override boolean isSafe(long at) {
            return earliest() > at;
        }
    }

    @Mutant(value = "answers a read when nothing is open, even if its time is still to come", fails = "past", hints = {
            "No transaction was open. Could a new one still get a timestamp up to the time of this read?",
            "A read at t also waits until t is over: earliest() > t."})
    static final class OnlyOpen extends Base {
        @Override boolean isSafe(long at) {
            return coming.values().stream().allMatch(least -> least > at);
        }
    }

    @Mutant(value = "forgets what it has promised as a participant", fails = "past", hints = {
            "The time of the read was over. Which transaction was still open, and which timestamp could it get?",
            "Remember what you promised as a participant. A read at t waits for each transaction here whose promise or timestamp is "
                    + "up to t."})
    static final class ForgetsPromise extends Base {
        @Override protected long prepare(String transaction) {
            return latest();
        }
    }

    @Mutant(value = "writes a participant's part with its own promise as the timestamp", fails = "past", hints = {
            "Which timestamp did the client hear, and with which one did this group release the transaction?",
            "Release with the stamp that comes with committed(…), not with your own promise."})
    static final class OwnStamp extends Base {
        @Override protected void committed(String transaction, long stamp) {
            release(transaction, coming.remove(transaction));
        }
    }

    @Mutant(value = "lets each read wait until nothing is open", fails = "quickly", hints = {
            "The read waited for a transaction. Which timestamps could that one still get?",
            "A read at t need not wait for a transaction whose promise is later than t."})
    static final class BlocksReads extends Base {
        @Override boolean isSafe(long at) {
            return earliest() > at && coming.isEmpty();
        }
    }

    @Mutant(value = "promises nothing that helps: the earliest time", fails = "quickly", hints = {
            "The read waited for a transaction that got a much later timestamp. What had this leader promised?",
            "Promise latest(): the coordinator will not choose less, and reads before that time need not wait."})
    static final class WeakPromise extends Base {
        @Override long promise() {
            return earliest();
        }
    }

    @Mutant(value = "waits twice as long as it must", fails = "quickly", hints = {
            "From when on was the timestamp over? What was your leader waiting for after that?",
            "The wait ends as soon as earliest() > timestamp."})
    static final class WaitsTwice extends Base {
        @Override protected void commit(String transaction, List<Long> prepared) {
            super.commit(transaction, prepared);
            lookAgain(coming.get(transaction) - earliest() + latest() - earliest());
        }

        @Override boolean isOver(long stamp) {
            return earliest() > stamp + latest() - earliest();
        }
    }

    @Mutant(value = "does not wait for a transaction whose promise is exactly the read's time", fails = "past", hints = {
            "Compare the time of the read with the timestamp. Could the transaction still get that timestamp when you answered?",
            "A transaction may get exactly the timestamp that was promised. A read at that time has to wait for it."})
    static final class ExactPromise extends Base {
        @Override boolean isSafe(long at) {
            return earliest() > at && coming.values().stream().allMatch(least -> least >= at);
        }
    }

    @Mutant(value = "repeats the commit wait as a participant", fails = "quickly", hints = {
            "What was your leader still waiting for at the earlier of the two times?",
            "When committed(…) is called, the coordinator has already waited until the timestamp was over. Release at once."})
    static final class ParticipantWaits extends Base {
        private final TreeMap<String, Long> told = new TreeMap<>();

        @Override protected void committed(String transaction, long stamp) {
            told.put(transaction, stamp);
            lookAgain(stamp - earliest());
        }

        @Override protected void look() {
            for (String transaction : List.copyOf(told.keySet())) {
                if (isOver(told.get(transaction))) super.committed(transaction, told.remove(transaction));
            }
            super.look();
        }
    }

    @Mutant(value = "adds a safety margin to its promise", fails = "quickly", hints = {
            "What was your leader still waiting for at the earlier of the two times?",
            "The commit wait lasts until the largest promise is over. Promise latest(), and no more."})
    static final class FarPromise extends Base {
        @Override long promise() {
            return latest() + (latest() - earliest());
        }
    }

    @Mutant(value = "answers reads in the order in which they arrived", fails = "quickly", hints = {
            "What was your leader still waiting for at the earlier of the two times?",
            "A read that has to wait must not hold up the others. In look(), answer every read that is safe."})
    static final class ReadsInTurn extends Base {
        @Override boolean isSafe(long at) {
            return super.isSafe(at) && reads.getFirst().at() == at;
        }
    }

    @Mutant(value = "keeps equal reads only once", fails = "answers", hints = {
            "A client sent the same read twice. How many answers did it get?",
            "Two reads may be equal. Keep them in a list, not in a set or in a map by time."})
    static final class MergesReads extends Base {
        @Override protected void read(Read read) {
            if (!reads.contains(read)) super.read(read);
        }
    }

    @Mutant(value = "has room for 100 waiting reads", fails = "answers", hints = {
            "How many reads were waiting at this leader when that one arrived?",
            "Keep every read until you have answered it, however many there are."})
    static final class KeepsFewReads extends Base {
        @Override protected void read(Read read) {
            if (reads.size() < 100) super.read(read);
        }
    }

    @Mutant(value = "keeps the time until a read is due in an int", fails = "answers", hints = {
            "How many microseconds ahead was the time of this read, and how large can an int be?",
            "An int counts the microseconds of only 35 minutes. Keep all times and waits in long values."})
    static final class WaitsInInts extends Base {
        @Override protected void read(Read read) {
            reads.add(read);
            lookAgain((int) (read.at() - earliest()));
        }
    }

    @Mutant(value = "ends the commit wait 150 microseconds early", fails = "inOrder", hints = {
            "The second transaction began only microseconds after the first had ended. Was the first timestamp over by then?",
            "Wait until earliest() > timestamp, to the microsecond: do not round, and do not count on messages taking time."})
    static final class CountsOnTheNetwork extends Base {
        @Override protected void commit(String transaction, List<Long> prepared) {
            super.commit(transaction, prepared);
            lookAgain(coming.get(transaction) - earliest() - 150);
        }

        @Override boolean isOver(long stamp) {
            return super.isOver(stamp - 150);
        }
    }

    @Mutant(value = "forgets a promise after a minute", fails = "past", hints = {
            "The coordinator's reply was very late. What did your leader know about the transaction when it answered the read?",
            "A promise never expires. Keep it until committed(…) is called, however long that takes."})
    static final class PromisesExpire extends Base {
        @Override boolean isSafe(long at) {
            return earliest() > at && coming.values().stream().allMatch(least -> least > at || least < earliest() - 60_000_000);
        }
    }

    @Right("looks at its clock every millisecond while a client waits")
    static final class Polls extends Base {
        @Override protected void commit(String transaction, List<Long> prepared) {
            coming.put(transaction, stamp(prepared));
            mine.add(transaction);
        }

        @Override protected void read(Read read) {
            reads.add(read);
        }

        @Override protected void look() {
            super.look();
            if (!mine.isEmpty() || !reads.isEmpty()) lookAgain(1_000);
        }
    }

    @Right("never gives out a time twice, as in the paper, and sets all its timers again in each look()")
    static final class Monotonic extends Base {
        private long last;

        @Override long promise() {
            last = Math.max(last + 1, latest());
            return last;
        }

        @Override long stamp(List<Long> prepared) {
            last = Math.max(last + 1, super.stamp(prepared));
            return last;
        }

        @Override protected void look() {
            super.look();
            for (String transaction : mine) lookAgain(coming.get(transaction) - earliest());
            for (Read read : reads) if (read.at() >= earliest()) lookAgain(read.at() - earliest());
        }
    }

    @Right("answers a read without waiting for its time, and then assigns only larger timestamps")
    static class StaysAboveReads extends Base {
        long last;

        @Override long promise() {
            last = Math.max(last + 1, latest());
            return last;
        }

        @Override long stamp(List<Long> prepared) {
            last = Math.max(last + 1, super.stamp(prepared));
            return last;
        }

        @Override boolean isSafe(long at) {
            if (coming.values().stream().anyMatch(least -> least <= at)) return false;
            last = Math.max(last, at);
            return true;
        }
    }

    @Right("promises just more than every timestamp that it has used, as the paper allows")
    static final class SmallestPromise extends StaysAboveReads {
        @Override long promise() {
            last++;
            return last;
        }
    }

    @Right("holds a read until latest() has reached its time, and then assigns only larger timestamps")
    static final class HoldsUntilLatest extends StaysAboveReads {
        @Override protected void read(Read read) {
            reads.add(read);
            lookAgain(read.at() - latest());
        }

        @Override boolean isSafe(long at) {
            return latest() >= at && super.isSafe(at);
        }
    }

    @Mutant(value = "answers a read as soon as latest() has reached its time", fails = "past", hints = {
            "Compare the time of the read with the timestamp. What was latest() when your leader answered?",
            "A transaction that arrives in the same microsecond can still get that timestamp. Wait until the read's time is over."})
    static final class AnswersAtLatest extends Base {
        @Override boolean isSafe(long at) {
            return latest() >= at && coming.values().stream().allMatch(least -> least > at);
        }
    }

    // ------------------------------------------------------------------ only for the rules of stages

    static final class RepliesEarly extends Base {
        @Override protected void commit(String transaction, List<Long> prepared) {
            super.commit(transaction, prepared);
            reply(transaction, coming.get(transaction));
        }

        @Override void finish(String transaction) {
            mine.remove(transaction);
            release(transaction, coming.remove(transaction));
        }
    }

    static final class NeverReleases extends Base {
        @Override void finish(String transaction) {
            mine.remove(transaction);
            reply(transaction, coming.remove(transaction));
        }
    }

    static final class KeepsOneTransaction extends Base {
        @Override protected void commit(String transaction, List<Long> prepared) {
            mine.clear();
            super.commit(transaction, prepared);
        }
    }

    static final class OnlyPromises extends Base {
        @Override long stamp(List<Long> prepared) {
            return prepared.stream().max(Long::compare).orElse(latest());
        }
    }

    static final class IgnoresItsOwn extends Base {
        @Override boolean isSafe(long at) {
            return latest() > at && coming.keySet().stream().allMatch(name -> mine.contains(name) || coming.get(name) > at);
        }
    }
}
