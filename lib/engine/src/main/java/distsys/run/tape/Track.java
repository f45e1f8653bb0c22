package distsys.run.tape;

import java.util.function.Supplier;

/** One thread's part in a tape: its stack of recorded calls. */
final class Track {

    /** Deeper calls run without probes, so that a stack never overflows inside the recorder. */
    private static final int MAX_DEPTH = 200;
    private static final ThreadLocal<Track> CURRENT = new ThreadLocal<>();

    final Tape tape;
    /** A script's method may begin before the window and continue inside it. */
    private final boolean isScript;
    Call top;
    private boolean reading;

    Track(Tape tape, boolean isScript) {
        this.tape = tape;
        this.isScript = isScript;
    }

    static Track current() {
        return CURRENT.get();
    }

    /** Makes {@code track}, which may be null, the current thread's, and returns the previous one. */
    static Track swap(Track track) {
        Track previous = CURRENT.get();
        CURRENT.set(track);
        return previous;
    }

    boolean wantsCall() {
        if (reading) throw new IllegalStateException("reading a value must not run the program's code");
        if (tape.isMuted()) return false;
        if (top == null || top.depth < MAX_DEPTH) return isScript || tape.isOfCalls() || tape.log != null;
        if (tape.log != null) tape.log.tooDeep();
        return false;
    }

    /** Reads the program's data. If that would run its code, say the comparator of a map's view, it ends before a step is counted. */
    <T> T read(Supplier<T> reader, T otherwise) {
        reading = true;
        try {
            return reader.get();
        } catch (RuntimeException | LinkageError unreadable) {
            return otherwise;
        } finally {
            reading = false;
        }
    }
}
