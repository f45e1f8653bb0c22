package distsys.run.tape;

import distsys.model.Steps;
import distsys.trace.Edits;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.Map;
import java.util.Objects;

/** One replay: gives a tape to each run that it starts, also on new threads, and keeps the tape of the run that is shown. */
final class Session {

    private static final int MAX_CALLS = 300;
    /** Set if a check has edited the trace's fields. Its value is the type of message that was edited too: docs/failures.md. */
    private static final String ABRIDGED = "abridged";
    private static final String DIFFERS = "The run went differently when it was repeated, so its code cannot be shown;"
            + " if a variable or class has changed since, run it again.";
    private static final InheritableThreadLocal<Session> CURRENT = new InheritableThreadLocal<>();
    private static int running;

    /** Null if calls are recorded instead of a run. */
    private final Trace shown;
    private final long first, last;
    private final Map<Long, Long> visits;
    private volatile Tape found;
    private volatile boolean over;

    private Session(Trace shown, long first, long last, Map<Long, Long> visits) {
        this.shown = shown;
        this.first = first;
        this.last = last;
        this.visits = visits;
    }

    static Recording record(Trace shown, Runnable again, long first, long last) {
        Tape tape = new Session(shown, first, last, Map.of()).play(again);
        if (tape != null && !tape.longHandlers().isEmpty()) tape = new Session(shown, first, last, tape.longHandlers()).play(again);
        return tape == null ? Recording.refused(DIFFERS) : Transcript.of(tape);
    }

    static Recording recordCalls(Runnable again) {
        Tape tape = new Session(null, 0, MAX_CALLS - 1, Map.of()).play(again);
        long calls = tape.calls(), kept = MAX_CALLS;
        if (calls > kept) tape = new Session(null, calls - kept, calls, Map.of()).play(again);
        while (tape.isFull() && kept > 1) {                         // the last call matters most
            kept = Math.max(1, tape.logs.size() / 2);
            tape = new Session(null, calls - kept, calls, Map.of()).play(again);
        }
        if (!tape.longHandlers().isEmpty()) tape = new Session(null, calls - kept, calls, tape.longHandlers()).play(again);
        return tape.calls() == calls ? Transcript.of(tape) : Recording.refused(DIFFERS);
    }

    static Session current() {
        Session session = CURRENT.get();
        return session == null || session.over ? null : session;
    }

    private Tape play(Runnable again) {
        Session outer = CURRENT.get();
        if (isOfCalls()) found = new Tape(this);
        Track track = Track.swap(isOfCalls() ? new Track(found, false) : null);
        CURRENT.set(this);
        count(1);
        try {
            again.run();
        } catch (Steps.Stopped | OutOfMemoryError fatal) {
            throw fatal;
        } catch (RuntimeException | Error expected) {
            // A run that failed fails again. Its trace decides whether it was the same run.
        } finally {
            over = true;
            count(-1);
            CURRENT.set(outer);
            Track.swap(track);
        }
        Tape tape = found;
        found = null;                                               // a pool's thread may have inherited this session
        return tape;
    }

    private static synchronized void count(int change) {
        running += change;
        Hooks.on = running > 0;
        if (change > 0) Output.divert();
        else if (running == 0) Output.restore();
    }

    boolean isOfCalls() {
        return shown == null;
    }

    /** A check may make an equal run with its reference answer first, which leaves an empty tape. */
    boolean isSearching() {
        Tape tape = found;
        return !isOfCalls() && (tape == null || tape.logs.isEmpty());
    }

    boolean includes(long number) {
        return first <= number && number <= last;
    }

    Long visitsOf(long number) {
        return visits.get(number);
    }

    /** A quick test that lets other runs stop recording early. */
    boolean expects(long seq, long time, Kind kind) {
        if (seq >= shown.events().size()) return true;
        Event event = shown.events().get((int) seq);
        return event.seq() != seq || event.time() == time && event.kind() == kind;
    }

    /** The usual digest ignores payloads and fields, so those are compared too. */
    synchronized void offer(Tape tape, Trace trace) {
        if (!isSearching() || !Objects.equals(trace.digest(), shown.digest())) return;
        String abridged = shown.settings().get(ABRIDGED);
        Edits ours = new Edits(), theirs = new Edits();
        for (Event event : shown.events()) {
            if (abridged != null && abridged.equals(event.type())) continue;
            if (!trace.has(event.seq()) || !isSame(event, trace.event(event.seq()))) return;
            boolean haveFields = abridged == null && !shown.changes().isEmpty() && !trace.changes().isEmpty();
            if (haveFields && !ours.agrees(event.node(), shown.changes().getOrDefault(event.seq(), Map.of()), theirs,
                    trace.changes().getOrDefault(event.seq(), Map.of()))) {
                return;
            }
        }
        found = tape;
    }

    /** A failure's text depends on the stack. The grader replaces the placeholder for another process's message with its text. */
    private static boolean isSame(Event shown, Event again) {
        return shown.payload().equals(again.payload()) || again.kind() == Kind.FAIL
                || again.payload().startsWith("Foreign(number=") && !shown.payload().startsWith("Foreign(");
    }
}
