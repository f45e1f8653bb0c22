package distsys.problems.variants;

import static distsys.Lab.explore;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Lesson 15's Lamport clock (Lamport, 1978, "Logical Clocks"), in processes that crash and restart.
 */
final class DurableStamps {

    record Message(int stamp) {}
    record LocalStep() {}
    record TimeToSend() {}

    private static final String COUNTER = "counter";
    private static final String LAST_STAMP = "last stamp";

    private static final Baseline LAMPORT = new Baseline(
            "Processes stamp their events (local steps, sends and receipts) with Lamport clocks. "
                    + "Each has a counter, which starts at 0 and never overflows.",
            List.of("At every event, a process adds one to its counter. The result is the event’s "
                            + "stamp.",
                    "A message carries the stamp of its sending. If that is larger than the "
                            + "receiver’s counter, the receiver first raises its counter to it. "
                            + "Then it stamps the receipt by rule 1.",
                    "At every event, the process syncs the new counter to disk before the event "
                            + "takes effect. After a restart, it continues from the saved value."),
            "Messages may be delayed, reordered, duplicated or lost. A process may crash and "
                    + "restart with only what it had synced. It is then still the same process, "
                    + "so its earlier events happened before its later ones.",
            "If event a happened before event b, then a has a smaller stamp than b.");

    static class Stamper extends Node<Object> {
        int counter;
        /** Only the claim reads it: the largest stamp of the last event's direct causes. */
        int mustExceed;

        Stamper(int eventsSoFar) {
            counter = eventsSoFar;
        }

        @Override protected void start() {
            if (disk().keys().isEmpty()) disk().write(LAST_STAMP, counter);
            else counter = afterRestart(disk().read(COUNTER, 0));
            save();
            after(ms(10), new LocalStep());
            after(ms(10), new TimeToSend());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Message(int stamp)) {
                stampEvent(stamp);
                return;
            }
            stampEvent(0);
            if (message instanceof TimeToSend) broadcast(new Message(counter));
            after(ms(10), message);
        }

        private void stampEvent(int received) {
            counter = Math.max(base(), received) + 1;
            // Only the claim uses the last stamp, to see across a crash. It needs no sync, since
            // the explorer also tries the crash that an unsynced write survives.
            mustExceed = Math.max(disk().read(LAST_STAMP, 0), received);
            disk().write(LAST_STAMP, counter);
            if (savesThisEvent()) save();
        }

        private void save() {
            disk().write(COUNTER, counter);
            disk().sync();
        }

        /** The value from which rules 1 and 2 start. */
        int base() {
            return counter;
        }

        boolean savesThisEvent() {
            return true;
        }

        int afterRestart(int saved) {
            return saved;
        }
    }

    static final class SavesRarely extends Stamper {
        private static final int INTERVAL = 100;
        int unsavedEvents;

        SavesRarely(int eventsSoFar) {
            super(eventsSoFar);
        }

        @Override boolean savesThisEvent() {
            unsavedEvents = (unsavedEvents + 1) % INTERVAL;
            return unsavedEvents == 0;
        }

        @Override int afterRestart(int saved) {
            return saved + INTERVAL;
        }
    }

    /** The control of {@link RaisedToWallClock}: it also follows the wall clock backwards. */
    static class SetToWallClock extends Stamper {
        SetToWallClock(int eventsSoFar) {
            super(eventsSoFar);
        }

        /** A wall clock that may be set at any time can show anything, so a draw stands for it. */
        @Override int base() {
            return random().pick(List.of(0, 1_000));
        }
    }

    static final class RaisedToWallClock extends SetToWallClock {
        RaisedToWallClock(int eventsSoFar) {
            super(eventsSoFar);
        }

        @Override int base() {
            return Math.max(counter, super.base());
        }
    }

    private DurableStamps() {}

    static Variant hundredthEvent() {
        return Variant.unsafe("hundredth-event", LAMPORT,
                "A sync at every event is slow. A colleague changes rule 3: a process syncs its "
                        + "counter only at every hundredth event since it last started. To make "
                        + "up for that, a restarted process sets its counter to the saved value "
                        + "(0 if there is none) plus 100, and syncs that before its next event.",
                "B’s receipt has stamp 502, but its next event has stamp 101.",
                "At the start, A has taken 500 local steps, so its counter is 500, and B has had "
                        + "no event. Fewer than 100 events go unsaved, but a single receipt can "
                        + "raise the counter by any amount. If the process crashes before its next "
                        + "sync, adding 100 does not make up for that jump. (In the run, "
                        + "only our check of the guarantee uses mustExceed.)",
                List.of("A receipt makes a counter jump, so that it gets more than 100 ahead of "
                                + "the saved value.",
                        "That process crashes before its next sync, and restarts with a lower "
                                + "counter than it had.",
                        "A new event gets a stamp that is no larger than that of an event that "
                                + "happened before it."),
                search(SavesRarely::new), search(Stamper::new));
    }

    static Variant wallClock() {
        return Variant.safe("wall-clock-stamps", LAMPORT,
                "Operators want stamps that look like times. A colleague adds a step at the start "
                        + "of every event: the process reads its wall clock, in milliseconds, and "
                        + "raises its counter to the reading if that is larger. Rules 1 to 3 then "
                        + "apply as before. The wall clocks are not synchronized, and any of them "
                        + "may be set forward or back by hours at any time.",
                "The new step never lowers a counter, whatever the wall clock shows. Every event "
                        + "still adds one, and its stamp is synced before it takes effect, so a "
                        + "process’s stamps grow, even across a restart. A receipt still gets a "
                        + "larger stamp than the message carries. If a happened before b, a chain "
                        + "of these two kinds of step leads from a to b, and the stamp grows at "
                        + "each. A wrong wall clock only makes the stamps a poor guide to the "
                        + "time.",
                List.of("A process’s stamps still grow: no reading or restart takes its counter "
                                + "below its last stamp, and each event adds one.",
                        "A receipt still has a larger stamp than its sending, whatever the two "
                                + "wall clocks show.",
                        "Happened-before consists of chains of these two kinds of step, so that "
                                + "is enough."),
                search(RaisedToWallClock::new), search(SetToWallClock::new));
    }

    private static VariantSearch search(IntFunction<Stamper> process) {
        return VariantSearch.explored(() -> explore(1, () -> process.apply(500))
                .with(1, () -> process.apply(0)).names("A", "B")
                .timeouts(2).duplicates(1).crashes(1).restarts(1)
                .always("clock condition", s -> s.nodes().stream().map(Stamper.class::cast)
                        .allMatch(p -> p.mustExceed == 0 || p.counter > p.mustExceed)));
    }
}
