package distsys.trace;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What an engine knows about the event of a fault. The event's payload is derived from it, and only
 * {@link DetailText} reads such a payload back: from a file, or from a step of the explorer, whose
 * labels are text so that they can be sorted and shared.
 */
public sealed interface Detail permits Sides, Detail.None, Detail.Halt, Detail.Spared,
        Detail.Disturbance, Detail.StillPaused {

    Detail NONE = new None();

    /** As a trace file has it. */
    String text();

    /** There is nothing to add to the event's kind. */
    record None() implements Detail {
        @Override public String text() {
            return "";
        }
    }

    /** A crash inside a handler, with what it prevented. */
    sealed interface Halt extends Detail {}

    record BeforeSync() implements Halt {
        @Override public String text() {
            return DetailText.BEFORE_SYNC;
        }
    }

    /**
     * @param message  its canonical text
     * @param receiver its name
     */
    record BeforeSending(String message, String receiver) implements Halt {

        public static BeforeSending of(Object message, Object receiver) {
            return new BeforeSending(Canon.text(message), receiver.toString());
        }

        @Override public String text() {
            return DetailText.BEFORE_SENDING + message + DetailText.TO + receiver;
        }
    }

    /** A crash for which the explorer has chosen the unsynced writes that reach the disk. */
    record Spared(SortedSet<String> keys) implements Detail {

        public Spared {
            keys = Collections.unmodifiableSortedSet(new TreeSet<>(keys));
        }

        @Override public String text() {
            return DetailText.of(this);
        }
    }

    /**
     * Any fault but a crash, a pause or a partition. Like a message, it is a value whose fields
     * {@link Event#message} gives.
     *
     * @param text its canonical text, which is the same where it begins and where it ends
     */
    record Disturbance(String text, Course course) implements Detail {}

    /** How a {@link Disturbance} ends. */
    enum Course {
        /** With a {@link Kind#CALM}, if at all. */
        LASTING,
        /** At once, as a clock's jump does. */
        INSTANT,
        /** With the crash inside a handler that it makes possible, or else with a calm. */
        UNTIL_CRASH
    }

    /** The end of a pause that leaves its node paused, since another one lasts. */
    record StillPaused() implements Detail {
        @Override public String text() {
            return "still paused";
        }
    }
}
