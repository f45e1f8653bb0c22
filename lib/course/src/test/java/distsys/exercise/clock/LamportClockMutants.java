package distsys.exercise.clock;

import distsys.algo.clock.LogicalClock;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;

/** Wrong Lamport clocks. */
@Mutants(value = "15-lamport-clock", shows = {
        "a message from behind", "a message from ahead", "a message of equal stamp", "concurrent events"})
final class LamportClockMutants {

    private LamportClockMutants() {}

    /** What all of them start from. */
    abstract static class Base implements LogicalClock {
        long time;

        @Override public long tick() {
            return ++time;
        }

        @Override public long receive(long stamp) {
            return time = Math.max(time, stamp) + 1;
        }
    }

    @Mutant(value = "an arrival takes the greater stamp and is not counted", fails = "messageOrder", hints = {
            "The arrival has the same stamp as the event before it, or as the sending. Is the arrival an event of its own?",
            "Take the larger of the two stamps, then add one for the arrival itself."})
    static final class NoPlusOne extends Base {
        @Override public long receive(long stamp) {
            return time = Math.max(time, stamp);
        }
    }

    @Mutant(value = "an arrival from ahead takes over the message's stamp, and is not counted", fails = "messageOrder", hints = {
            "The arrival has the same stamp as the sending. What did receive(stamp) count?",
            "An arrival is an event, whatever stamp comes with it: take the larger of the two stamps, and add one."})
    static final class AheadUncounted extends Base {
        @Override public long receive(long stamp) {
            return time = stamp > time ? stamp : time + 1;
        }
    }

    @Mutant(value = "returns the time before it counts the event", fails = "processOrder", hints = {
            "The clock moved with each event, but two events have the same stamp. Which of the two values does time++ return?",
            "Count first, and return the new time: ++time."})
    static final class CountsAfterwards extends Base {
        @Override public long tick() {
            return time++;
        }
    }

    @Mutant(value = "the message's stamp is passed over", fails = "messageOrder", hints = {
            "The message carried a stamp that was ahead of the clock of its receiver. What did receive(stamp) do with it?",
            "Rule IR2: after an arrival the clock is greater than the message's stamp *and* greater than it was. Take the larger "
                    + "of the two, and add one."})
    static final class PassesOver extends Base {
        @Override public long receive(long stamp) {
            return ++time;
        }
    }

    @Mutant(value = "the message's stamp is taken also when it is behind", fails = "processOrder", hints = {
            "A message with a small stamp arrived, and the clock went back. Which of the two numbers should have counted?",
            "Take the larger of the two: the clock's own time, or the stamp of the message. Then add one."})
    static final class SetBack extends Base {
        @Override public long receive(long stamp) {
            return time = stamp + 1;
        }
    }

    @Mutant(value = "an arrival from behind is not counted", fails = "processOrder", hints = {
            "The message's stamp was smaller than the clock. How far did the clock move on its arrival?",
            "An arrival is an event, whatever stamp comes with it. Take the larger of the two stamps first, and then add one."})
    static final class CountsAheadOnly extends Base {
        @Override public long receive(long stamp) {
            return time = Math.max(time, stamp + 1);
        }
    }

    @Mutant(value = "an arrival returns the right stamp and does not keep it", fails = "processOrder", hints = {
            "receive(stamp) returned the right stamp. What does the next tick() start from?",
            "Store the new time in the field before you return it."})
    static final class Forgets extends Base {
        @Override public long receive(long stamp) {
            return Math.max(time, stamp) + 1;
        }
    }

    @Mutant(value = "only arrivals are counted", fails = "processOrder", hints = {
            "Two events of one process have the same stamp. Which of your two methods leaves the clock where it was?",
            "Rule IR1: tick() moves the clock by one before it returns the stamp."})
    static final class TickStandsStill extends Base {
        @Override public long tick() {
            return time;
        }
    }

    @Mutant(value = "one counter for all processes, in a static field", fails = "onlyThePast")
    static final class Shared implements LogicalClock {
        static long time;

        @Override public long tick() {
            return ++time;
        }

        @Override public long receive(long stamp) {
            return ++time;
        }
    }

    @Mutant(value = "keeps its time in an int", fails = "messageOrder", hints = {
            "Look at the size of the stamp. Does your arithmetic hold numbers like this?",
            "Stamps are longs. Leave out every int and every cast to int."})
    static final class Ints extends Base {
        @Override public long receive(long stamp) {
            return time = Math.max((int) time, (int) stamp) + 1;
        }
    }

    @Mutant(value = "begins with the time of day", fails = "onlyThePast", hints = {
            "The process's first events have this stamp already. Where does the number come from?",
            "The clock starts at 0, and only events and arriving stamps move it. It has nothing to do with the time of day."})
    static final class TimeOfDay extends Base {
        TimeOfDay() {
            time = 1_773_561_600_000L;                          // what System.currentTimeMillis() said
        }
    }

    @Mutant(value = "an arrival adds the message's stamp", fails = "onlyThePast", hints = {
            "Compare the new stamp with the previous one, and with that of the message. What does receive(stamp) do with the two?",
            "Take the larger of the two stamps; do not add them up. Then add one for the arrival."})
    static final class Adds extends Base {
        @Override public long receive(long stamp) {
            return time = time + stamp + 1;
        }
    }

    @Mutant(value = "an arrival counts two", fails = "onlyThePast", hints = {
            "Compare the new stamp with the stamps that it was made from. How much does each event add?",
            "tick() adds one. receive(stamp) takes the larger of the two stamps and adds one."})
    static final class CountsTwo extends Base {
        @Override public long receive(long stamp) {
            return time = Math.max(time, stamp) + 2;
        }
    }

    @Mutant(value = "an arrival ticks first, and then adds one more", fails = "onlyThePast", hints = {
            "Compare the new stamp with the stamps that it was made from. How often was this arrival counted?",
            "Count an arrival once: take the larger of the two stamps as they are, and then add one."})
    static final class TicksFirst extends Base {
        @Override public long receive(long stamp) {
            time = Math.max(tick(), stamp) + 1;
            return time;
        }
    }

    @Mutant(value = "returns a long, and stores an int", fails = "processOrder", hints = {
            "Look at the size of the stamp. Can your field hold numbers like this?",
            "Stamps are longs. Leave out every int and every cast to int."})
    static final class StoresInt extends Base {
        @Override public long receive(long stamp) {
            long next = super.receive(stamp);
            time = (int) next;
            return next;
        }
    }

    @Mutant(value = "takes the larger stamp as a double", fails = "onlyThePast", hints = {
            "Look at the size of the stamp. Does your arithmetic keep all its digits?",
            "A double holds whole numbers exactly only up to 2^53. Calculate with longs throughout."})
    static final class Doubles extends Base {
        @Override public long receive(long stamp) {
            time = (long) Math.max((double) time, stamp) + 1;
            return time;
        }
    }
}
