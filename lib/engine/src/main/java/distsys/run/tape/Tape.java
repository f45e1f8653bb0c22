package distsys.run.tape;

import distsys.run.tape.Recording.Caused;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What is recorded of one simulation, or of one walk along an explorer's path. Its engine reports handlers and events. */
public final class Tape {

    /** Visits and notes. A note has a few hundred characters at most. */
    private static final int MAX_SIZE = 300_000;

    /** See {@link Tape#mute}. */
    public interface Muted extends AutoCloseable {
        @Override void close();
    }

    record Probed(List<Source> sources, String table) {}

    final Map<Class<?>, Probed> classes = new LinkedHashMap<>();
    final List<HandlerLog> logs = new ArrayList<>();
    /** Null unless a handler inside the window is running. */
    HandlerLog log;
    /** Why some node's code cannot be shown; may be empty. */
    String refusal = "";
    private final Session session;
    private final Track main = new Track(this, false);
    private Track outer;
    private long calls;
    private int size;
    private boolean muted, differs, partial;

    Tape(Session session) {
        this.session = session;
    }

    /** A tape for the run that begins on this thread; null unless a replay is looking for its run. */
    public static Tape open() {
        Session session = Hooks.on ? Session.current() : null;
        return session != null && session.isSearching() ? new Tape(session) : null;
    }

    /** Wraps a client script, so that its thread writes to the tape of the handler that is running now, if there is one. */
    public static Runnable sharedWith(Runnable script) {
        Track track = Hooks.on ? Track.current() : null;
        if (track == null || track.tape.isOfCalls()) return script;
        return () -> {
            Track.swap(new Track(track.tape, true));
            script.run();
        };
    }

    /** Forgets the running handler's visits so far: the explorer runs a script from its beginning to get back to where it waited. */
    public static void rewind() {
        Track track = Hooks.on ? Track.current() : null;
        if (track != null && track.tape.log != null && !track.tape.isOfCalls()) track.tape.openLog(track.tape.log.number);
    }

    /** The explorer's script waits here. What it does while it is unwound is not part of the run. */
    public static void suspend() {
        Track track = Hooks.on ? Track.current() : null;
        if (track != null && !track.tape.muted && !track.tape.isOfCalls()) track.tape.closeLog();
    }

    /**
     * Until this is closed, calls into the program are not recorded: an engine makes them, say to copy or print a message.
     *
     * @return null if nothing is being recorded, which try-with-resources allows
     */
    public static Muted mute() {
        Track track = Hooks.on ? Track.current() : null;
        if (track == null || track.tape.muted) return null;
        track.tape.muted = true;
        return () -> track.tape.muted = false;
    }

    /** Takes output in UTF-8 if this thread is part of a replay, and returns whether it did. */
    public static boolean takes(byte[] bytes, int from, int length) {
        if (!Hooks.on || Session.current() == null) return false;
        Track track = Track.current();
        if (track != null && track.top != null && track.top.isRecording() && !track.tape.muted) {
            track.top.note(new String(bytes, from, length, StandardCharsets.UTF_8));
            track.tape.grow(length / Values.MAX_LENGTH);
        }
        return true;
    }

    /** The handler of this event begins on this thread. */
    public void begin(long event) {
        outer = Track.swap(main);
        main.top = null;
        // A run that moves to the watchdog's thread creates a node on one thread and starts it on the other.
        if (!logs.isEmpty() && logs.getLast().number == event) log = logs.removeLast();
        else openLog(event);
    }

    /** A node of this class takes part. */
    public void meet(Class<?> node) {
        if (refusal.isEmpty()) refusal = Sources.refusal(node);
    }

    /** The handler has ended, in whatever way. */
    public void end() {
        closeLog();
        Track.swap(outer);
    }

    /** An event has happened, at {@code time} in nanoseconds. */
    public void event(long seq, long time, Kind kind) {
        differs = differs || !session.expects(seq, time, kind);
        if (log != null && kind != Kind.FAIL) caused(seq, kind == Kind.CRASH);
    }

    /** The running line causes this event. After a crash, nothing more of the handler counts. */
    public void caused(long seq, boolean isCrash) {
        Track track = Track.current();
        if (track != null && track.tape == this && track.top != null) {
            if (isCrash) track.top.noteChanges();
            track.top.note(new Caused(seq));
        }
        if (isCrash) closeLog();
    }

    /** The run is over, and this is its trace. */
    public void finish(Trace trace) {
        closeLog();                                                 // a blocked handler never ends
        if (!differs) session.offer(this, trace);
    }

    void beginCall() {
        openLog(calls++);
    }

    private void openLog(long number) {
        partial |= !session.includes(number);
        log = differs || isFull() || !session.includes(number) ? null : new HandlerLog(number, session.visitsOf(number));
    }

    void closeLog() {
        if (log != null && !log.passes.isEmpty()) logs.add(log);
        log = null;
    }

    /** The source that holds this line of the class file; null if none is registered. */
    Source source(Class<?> type, String table, int line) {
        Probed probed = classes.get(type);
        if (probed == null) {
            probed = new Probed(Sources.of(type), table);
            classes.put(type, probed);
        }
        Source nearest = null;
        for (Source source : probed.sources()) {
            if (source.linesAbove() < line && (nearest == null || source.linesAbove() > nearest.linesAbove())) nearest = source;
        }
        return nearest;
    }

    void grow(int items) {
        size += items;
        if (isFull() && log != null) log.stop();
    }

    boolean isFull() {
        return size > MAX_SIZE;
    }

    boolean isMuted() {
        return muted;
    }

    /** Whether some handler was outside the window. */
    boolean isPartial() {
        return partial;
    }

    boolean isOfCalls() {
        return session.isOfCalls();
    }

    long calls() {
        return calls;
    }

    /** The visits of each handler whose end only another replay can record. */
    Map<Long, Long> longHandlers() {
        var visits = new HashMap<Long, Long>();
        for (HandlerLog each : logs) if (each.isLong()) visits.put(each.number, each.visits());
        return visits;
    }
}
