package distsys.model;

import java.time.Duration;

/**
 * So much of one part of a node's machine, as in {@code after(Work.disk(64_000_000), new Loaded(chunk))}. What a part is asked for it does
 * in order, so that work may have to wait. The sizes are those of the run's machines; where there are none, in live runs, it takes as long
 * as {@link #alone} says.
 *
 * @param part  which one
 * @param takes how long it takes a processor of speed 1; zero for a disk
 * @param bytes how many a disk reads or writes; 0 for a processor
 * @param seeks whether the disk has to move its heads first
 */
public record Work(Part part, Duration takes, long bytes, boolean seeks) {

    /** Something of which a machine has one or a few. */
    public enum Part { PROCESSOR, DISK }

    /** What a hard disk needs to find a place, and how many bytes a second it reads from there. */
    public static final Duration SEEK = Duration.ofMillis(10);
    public static final double RATE = 100e6;

    public Work {
        if (takes.isNegative() || bytes < 0) {
            throw new IllegalArgumentException("work cannot take less than nothing: " + takes + ", " + bytes + " bytes");
        }
    }

    /** What a processor of speed 1 does in this time. */
    public static Work compute(Duration takes) {
        return new Work(Part.PROCESSOR, takes, 0, false);
    }

    /** Reads or writes so many bytes somewhere on a disk. */
    public static Work disk(long bytes) {
        return new Work(Part.DISK, Duration.ZERO, bytes, true);
    }

    /** Reads or writes so many bytes where the disk is already: the next ones of a file, or the end of a log. */
    public static Work stream(long bytes) {
        return new Work(Part.DISK, Duration.ZERO, bytes, false);
    }

    /** How long it takes if nothing else is to be done. */
    public Duration alone() {
        return seconds(seeks ? SEEK : Duration.ZERO, bytes / RATE).plus(takes);
    }

    /** What to say where a node asks for work that ends as another does which it waits for. */
    public static String twice(String message) {
        return "this node waits already for something that ends in " + message
                + "; give each work a message of its own, with a number perhaps";
    }

    private static Duration seconds(Duration first, double more) {
        return first.plusNanos((long) StrictMath.ceil(more * 1e9));
    }
}
