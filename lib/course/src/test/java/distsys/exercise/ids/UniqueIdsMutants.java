package distsys.exercise.ids;

import distsys.algo.ids.Issuer;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.ArrayList;
import java.util.List;

/** Wrong id generators. */
@Mutants(value = "03-unique-ids", shows = {"ids before and after a crash", "a millisecond that comes twice"})
final class UniqueIdsMutants {

    private UniqueIdsMutants() {}

    @Mutant(value = "the time of day in milliseconds", fails = "unique", hints = {
            "Two requests came in the same millisecond. What else could tell their ids apart?",
            "Leave the time out: use id().name() and a count."})
    static final class Milliseconds extends Issuer {
        @Override protected Object nextId() {
            return now().toMillis();
        }
    }

    @Mutant(value = "counts, and every machine counts alike", fails = "unique", hints = {
            "Two machines gave out the same id. Which part of your id should tell them apart? Work it out for each of the two names.",
            "Begin the id with id().name(), the whole of it: it is different on each machine."})
    static final class Counts extends Issuer {
        private int made;

        @Override protected Object nextId() {
            return ++made;
        }
    }

    /** The parts of a right id, one of which each mutant spoils. */
    abstract static class Base extends Issuer {
        int life, made;

        @Override protected void start() {
            life = disk().read("life", 0) + 1;
            disk().write("life", life);
            disk().sync();
        }

        Object machine() {
            return id().name();
        }

        @Override protected Object nextId() {
            return machine() + "-" + life + "-" + ++made;
        }
    }

    @Mutant(value = "the machine is its name's hash modulo 16", fails = "unique", hints = {
            "Two machines gave out the same id. Which part of your id should tell them apart? Work it out for each of the two names.",
            "Begin the id with id().name(), the whole of it: it is different on each machine."})
    static final class HashedName extends Base {
        @Override Object machine() {
            return Math.floorMod(id().name().hashCode() * 31, 16);
        }
    }

    @Mutant(value = "the machine is the name's last letter", fails = "unique", hints = {
            "Two machines gave out the same id. Which part of your id should tell them apart? Work it out for each of the two names.",
            "Begin the id with id().name(), the whole of it: it is different on each machine."})
    static final class LastLetter extends Base {
        @Override Object machine() {
            return id().name().substring(id().name().length() - 1);
        }
    }

    @Mutant(value = "nothing between name and number: n1 and 11, n11 and 1", fails = "unique", hints = {
            "Read the id aloud: where does the machine's name end, and where does the count begin?",
            "Put something between them: id().name() + \"-\" + made."})
    static final class NoSeparator extends Base {
        @Override protected Object nextId() {
            return id().name() + ++made + "-" + life;
        }
    }

    @Mutant(value = "16 random bits", fails = "unique", hints = {
            "How many different ids can your machines draw, and how many do they need?",
            "Chance is not enough with so few bits. Count, and put id().name() in front."})
    static final class FewBits extends Issuer {
        @Override protected Object nextId() {
            return random().nextLong() >>> 48;
        }
    }

    @Mutant(value = "30 random bits", fails = "restart", hints = {
            "How many different ids can your machine draw? After about how many draws does section 5 expect the first collision?",
            "Ids of b random bits collide after about 2^(b/2) draws. Use far more bits, or the name, the number of the life and a count."})
    static final class ThirtyBits extends Issuer {
        @Override protected Object nextId() {
            return random().nextInt(1 << 30);
        }
    }

    @Mutant(value = "name and count, in memory only", fails = "restart", hints = {
            "After a crash, every field starts afresh. What does the machine find on its disk, and who wrote it there?",
            "Keep a number for each life on the disk: read it in start(), add one, write it back and sync."})
    static final class NotPersisted extends Issuer {
        private int made;

        @Override protected Object nextId() {
            return id().name() + "-" + ++made;
        }
    }

    @Mutant(value = "writes the life's number and does not sync", fails = "restart", hints = {
            "The number of the life was written before the crash, and was gone afterwards. When is a write safe?",
            "Call disk().sync() after disk().write(…), before you give out an id."})
    static final class NotSynced extends Base {
        @Override protected void start() {
            life = disk().read("life", 0) + 1;
            disk().write("life", life);
        }
    }

    @Mutant(value = "reads the life's number and never writes it", fails = "restart", hints = {
            "After a crash, every field starts afresh. What does the machine find on its disk, and who wrote it there?",
            "Keep a number for each life on the disk: read it in start(), add one, write it back and sync."})
    static final class NeverWritten extends Base {
        @Override protected void start() {
            life = disk().read("life", 0) + 1;
        }
    }

    @Mutant(value = "leaves room for a thousand ids between two lives", fails = "restart", hints = {
            "The machine gave out this id in two lives, with different counts. Which life and which count made it each time?",
            "Keep the two numbers apart, whatever their size: life + \"-\" + made."})
    static final class ThousandEach extends Base {
        @Override protected Object nextId() {
            return id().name() + "/" + (1_000 * life + ++made);
        }
    }

    @Mutant(value = "nothing between life and count: life 1 and 11, life 11 and 1", fails = "restart", hints = {
            "The machine gave out this id in two lives, with different counts. Which life and which count made it each time?",
            "Keep the two numbers apart, whatever their size: life + \"-\" + made."})
    static final class LifeGluedToCount extends Base {
        @Override protected Object nextId() {
            return id().name() + "-" + life + ++made;
        }
    }

    @Mutant(value = "keeps the life's number in a byte", fails = "restart", hints = {
            "Two lives of the machine have the same number. How many lives can it have before that happens?",
            "Count the lives on the disk, in an int: read the number, add one, write it, sync."})
    static final class LifeInAByte extends Base {
        @Override protected void start() {
            super.start();
            life = (byte) life;
        }
    }

    @Mutant(value = "draws a number of five digits for each life", fails = "restart", hints = {
            "Two lives of the machine have the same number. How many lives can it have before that happens?",
            "Count the lives on the disk, in an int: read the number, add one, write it, sync."})
    static final class DrawnLife extends Base {
        @Override protected void start() {
            life = random().nextInt(100_000);
        }
    }

    @Mutant(value = "saves the count after every tenth id", fails = "restart", hints = {
            "The machine crashed after it had given out ids that were not on the disk yet. What did it read when it restarted?",
            "Reserve ids before you give them out: write and sync the end of the block first, and start behind it after a crash."})
    static final class SavesTooLate extends Issuer {
        private int made;

        @Override protected void start() {
            made = disk().read("made", 0);
        }

        @Override protected Object nextId() {
            if (++made % 10 == 0) {
                disk().write("made", made);
                disk().sync();
            }
            return id().name() + "-" + made;
        }
    }

    @Mutant(value = "reserves ten ids at a time, and begins again at the one on the disk", fails = "restart", hints = {
            "The machine crashed after it had given out ids that were not on the disk yet. What did it read when it restarted?",
            "Reserve ids before you give them out: write and sync the end of the block first, and start behind it after a crash."})
    static final class OffByOneBlock extends Issuer {
        private int made, reserved;

        @Override protected void start() {
            made = disk().read("reserved", 0) - 1;
            reserved = made;
        }

        @Override protected Object nextId() {
            if (++made > reserved) {
                reserved = made + 9;
                disk().write("reserved", reserved);
                disk().sync();
            }
            return id().name() + "-" + made;
        }
    }

    @Mutant(value = "draws its name at each start, from three of its own", fails = "restart", hints = {
            "After a crash, a new object is made, and every field starts afresh. Where can the machine look up what it did before?",
            "Keep a number for each life on the disk: read it in start(), add one, write it and sync."})
    static final class ForgetfulName extends Issuer {
        private final int name = 3 * id().index() + random().nextInt(3);
        private int made;

        @Override protected Object nextId() {
            return name + "-" + ++made;
        }
    }

    /** Milliseconds, machine, and a number within the millisecond. */
    abstract static class ByTime extends Issuer {
        long millis, sequence;

        abstract void tick(long now);

        @Override protected Object nextId() {
            tick(now().toMillis());
            return millis << 22 | (long) id().index() << 12 | sequence;
        }
    }

    @Mutant(value = "restarts its sequence in every new millisecond, even in an earlier one", fails = "clock", hints = {
            "The clock was set back, and showed a time that it had shown before. What else was the same in both ids?",
            "The time does not count. Use a number that only grows: ++made, and never reset it."})
    static final class ResetsWhenOther extends ByTime {
        @Override void tick(long now) {
            sequence = now == millis ? sequence + 1 : 0;
            millis = now;
        }
    }

    @Mutant(value = "life, millisecond, and a number that restarts in every new millisecond", fails = "clock", hints = {
            "The clock was set back, and showed a time that it had shown before. What else was the same in both ids?",
            "The time does not count. Use a number that only grows: ++made, and never reset it."})
    static final class LifeAndTime extends Base {
        private long last, same;

        @Override protected Object nextId() {
            long now = now().toMillis();
            same = now == last ? same + 1 : 0;
            last = now;
            return id().name() + "-" + life + "-" + now + "-" + same;
        }
    }

    @Mutant(value = "machine and time, to the nanosecond", fails = "clock", hints = {
            "The clock showed the same time twice. Was it set back, or did two requests arrive at the same moment?",
            "However fine it is, the time does not count. Use a number that only grows: ++made."})
    static final class Nanoseconds extends Issuer {
        @Override protected Object nextId() {
            return id().name() + "-" + now().toNanos();
        }
    }

    @Mutant(value = "notices that the clock was set back, but not that it stands still", fails = "clock", hints = {
            "Two requests arrived at the same moment. What is different in their ids?",
            "The time does not count. Use a number that grows with each id: ++made."})
    static final class NewEpoch extends Base {
        private long last, epoch;

        @Override protected Object nextId() {
            long now = now().toNanos();
            if (now < last) epoch++;
            last = now;
            return id().name() + "-" + life + "-" + epoch + "-" + now;
        }
    }

    @Mutant(value = "never lets its time go back, and remembers that in memory only", fails = "together", hints = {
            "The clock was set back and the machine restarted. Which part of the id could still tell the two lives apart?",
            "Only the disk survives a crash. Keep the number of the life there, and leave the clock out of the id."})
    static final class RemembersInMemory extends ByTime {
        @Override void tick(long now) {
            sequence = now > millis ? 0 : sequence + 1;
            millis = Math.max(millis, now);
        }
    }

    @Mutant(value = "takes the time of its start for the number of its life", fails = "together", hints = {
            "The clock was set back and the machine restarted. Which part of the id could still tell the two lives apart?",
            "Only the disk survives a crash. Keep the number of the life there, and leave the clock out of the id."})
    static final class BornAt extends Issuer {
        private long born, made;

        @Override protected void start() {
            born = now().toNanos();
        }

        @Override protected Object nextId() {
            return id().name() + "-" + born + "-" + ++made;
        }
    }

    @Mutant(value = "gives out nothing while the clock is behind", fails = "available", hints = {
            "The machine was running, and gave out no id. What was it waiting for?",
            "If the id does not depend on the clock, there is nothing to wait for."})
    static final class Refuses extends Base {
        private long last;

        @Override protected Object nextId() {
            long now = now().toMillis();
            if (now < last) return null;
            last = now;
            return super.nextId();
        }
    }

    @Mutant(value = "throws while the clock is behind", fails = "available")
    static final class Throws extends Base {
        private long last;

        @Override protected Object nextId() {
            long now = now().toMillis();
            if (now < last) throw new IllegalStateException("the clock moved backwards");
            last = now;
            return super.nextId();
        }
    }

    @Mutant(value = "gives out nothing for a while after a restart, until its clock is ahead for certain", fails = "available", hints = {
            "The machine had just restarted, and gave out no id. What was it waiting for?",
            "Everything that start() needs is on the disk. Give out ids from the first request on."})
    static final class WaitsAfterStart extends Base {
        private boolean waits;

        @Override protected void start() {
            super.start();
            waits = life > 1;
        }

        @Override protected Object nextId() {
            boolean waited = waits;
            waits = false;
            return waited ? null : super.nextId();
        }
    }

    @Mutant(value = "syncs three times at each start", fails = "sparing", hints = {
            "How often does start() sync the disk? Two syncs are allowed.",
            "Write everything first, then sync once."})
    static final class SyncsThrice extends Base {
        @Override protected void start() {
            super.start();
            disk().sync();
            disk().sync();
        }
    }

    @Mutant(value = "saves the count for each id", fails = "sparing", hints = {
            "How many ids did the machine give out per sync? Must every single id be on the disk?",
            "Write only what changes at each start: the number of the life."})
    static final class SyncsEachTime extends Issuer {
        @Override protected Object nextId() {
            int made = disk().read("made", 0) + 1;
            disk().write("made", made);
            disk().sync();
            return id().name() + "-" + made;
        }
    }

    @Mutant(value = "a counter that all machines of one JVM share", fails = "repeatable", hints = {
            "Which of your fields do all machines share? Real machines share no memory.",
            "Make it a field without static, and put id().name() in the id."})
    static final class StaticCounter extends Issuer {
        private static long made;

        @Override protected Object nextId() {
            return ++made;
        }
    }

    @Mutant(value = "a UUID drawn outside of the run", fails = "repeatable", hints = {
            "The same run gave other ids the second time. Where do they come from?",
            "UUID.randomUUID() and Math.random() draw from outside the machine. Use a count, or the machine's own random()."})
    static final class FromElsewhere extends Issuer {
        @Override protected Object nextId() {
            return java.util.UUID.randomUUID().toString();
        }
    }

    @Mutant(value = "nothing between name and life: n1 in life 11, n11 in life 1", fails = "unique", hints = {
            "Work out the id for each of the two machines. Where does the name end, and where does the number of the life begin?",
            "Put something between all the parts: id().name() + \"-\" + life + \"-\" + made."})
    static final class NameGluedToLife extends Base {
        @Override protected Object nextId() {
            return id().name() + life + "-" + ++made;
        }
    }

    @Mutant(value = "syncs once for every nine ids", fails = "sparing", hints = {
            "Divide the ids in the report by the syncs. How many ids does the machine give out per sync?",
            "Reserve at least ten ids with each sync, or write only the number of the life, once per start."})
    static final class BlocksOfNine extends Base {
        @Override protected Object nextId() {
            if (++made % 9 == 0) disk().sync();
            return id().name() + "-" + life + "-" + made;
        }
    }

    @Mutant(value = "leaves room for a million ids between two machines", fails = "unique", hints = {
            "Work out the id for each of the two machines. Where does the name end, and where does the number of the life begin?",
            "Put something between all the parts: id().name() + \"-\" + life + \"-\" + made."})
    static final class MillionEach extends Base {
        @Override protected Object nextId() {
            return 1_000_000L * id().index() + 2_000L * life + ++made;
        }
    }

    @Mutant(value = "names a life by its start time, and avoids only the name of the last one", fails = "together", hints = {
            "The clock was set back and the machine restarted. Which part of the id could still tell the two lives apart?",
            "Only the disk survives a crash. Keep the number of the life there, and leave the clock out of the id."})
    static final class RemembersOneStart extends Base {
        @Override protected void start() {
            life = (int) now().toMillis();
            if (life == disk().read("life", -1)) life++;
            disk().write("life", life);
            disk().sync();
        }
    }

    @Mutant(value = "reserves its next block of a hundred one id too late", fails = "restart", hints = {
            "The machine crashed just after it had used up a block. Was its last id covered by what the disk held?",
            "Reserve the next block before you give out its first id, or write only the number of the life, once per start."})
    static final class ReservesOneLate extends Issuer {
        private long next, limit;

        @Override protected void start() {
            next = disk().read("limit", 0L);
            reserve();
        }

        private void reserve() {
            limit = next + 100;
            disk().write("limit", limit);
            disk().sync();
        }

        @Override protected Object nextId() {
            if (next > limit) reserve();
            return id().name() + "-" + next++;
        }
    }

    @Mutant(value = "has ten bits for the ids of one millisecond", fails = "clock", hints = {
            "Many requests arrived at the same moment. Which part of the id tells them apart, and how far can it count?",
            "Let the count grow for the whole life: id().name() + \"-\" + life + \"-\" + made."})
    static final class TenBitSequence extends Base {
        private long latest;

        @Override protected Object nextId() {
            latest = Math.max(latest, now().toMillis());
            return id().name() + "-" + life + "-" + latest + "-" + ++made % 1_024;
        }
    }

    @Mutant(value = "names a life by its start time, and avoids the names of the last hundred", fails = "together", hints = {
            "The clock was set back and the machine restarted. Which part of the id could still tell the two lives apart?",
            "Only the disk survives a crash. Keep the number of the life there, and leave the clock out of the id."})
    static final class RemembersRecentStarts extends Base {
        @Override protected void start() {
            var recent = new ArrayList<>(disk().read("lives", List.<Integer>of()));
            life = (int) now().toMillis();
            while (recent.contains(life)) life++;
            recent.add(life);
            if (recent.size() > 100) recent.removeFirst();
            disk().write("lives", List.copyOf(recent));
            disk().sync();
        }
    }

    @Mutant(value = "has no more ids after 1,024 in one life", fails = "available", hints = {
            "How many ids had the machine given out since it started? What does nextId() do then?",
            "A life may need 1,200 ids. Let the count grow, and never return null."})
    static final class RunsOut extends Base {
        @Override protected Object nextId() {
            return made < 1_024 ? super.nextId() : null;
        }
    }

    @Mutant(value = "syncs for each id while its clock is behind", fails = "sparing", hints = {
            "The clock of this machine was set back. What does your generator do differently then?",
            "A life and a count need no clock. Write only the number of the life, once per start."})
    static final class SyncsWhileBehind extends Base {
        private long latest;

        @Override protected Object nextId() {
            if (now().toMillis() < latest) disk().sync();
            latest = Math.max(latest, now().toMillis());
            return super.nextId();
        }
    }

    @Right("reserves blocks of ten when it needs them, and gives out numbers")
    static final class BlocksOfTen extends Issuer {
        private long next, limit;

        @Override protected void start() {
            limit = disk().read("limit", 0L);
            next = limit;
        }

        @Override protected Object nextId() {
            if (next == limit) {
                limit += 10;
                disk().write("limit", limit);
                disk().sync();
            }
            return 30 * next++ + id().index();
        }
    }
}
