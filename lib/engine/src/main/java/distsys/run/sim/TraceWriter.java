package distsys.run.sim;

import static distsys.run.sim.Simulation.NOBODY;

import distsys.model.NodeId;
import distsys.run.Settings;
import distsys.run.tape.Tape;
import distsys.run.world.Recorder;
import distsys.trace.Canon;
import distsys.trace.Detail;
import distsys.trace.Event;
import distsys.trace.Immutable;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import java.util.List;

/**
 * Passes each event to the {@link Recorder} and the {@link Invariants}. Writing a value as text is
 * most of an event's cost, so it does that only where the trace or the digest needs it.
 */
final class TraceWriter {

    final Recorder recorder;
    /** Null unless the debugger is replaying. */
    final Tape tape;
    /** The messages that were sent after the last event that was kept. */
    final SendCounts laterSends = new SendCounts();

    private final Settings settings;
    private final CurrentEvent event;
    private final Said.Classes classes = new Said.Classes();
    private final Invariants invariants = Invariants.ARE_ON ? new Invariants() : null;

    TraceWriter(Settings settings, List<NodeId> ids, CurrentEvent event) {
        this.settings = settings;
        this.event = event;
        tape = settings.keep() > 0 ? Tape.open() : null;
        recorder = new Recorder(settings, ids, tape);
    }

    Said.Known classOf(Object value) {
        return classes.of(value);
    }

    /** Whether the message's text must be compared on arrival, to see that nobody changed it. */
    boolean mayChange(Said.Known known, Object message) {
        return !known.said.isFixed() && !settings.changing() && !Immutable.is(message);
    }

    /** What a message that is being sent carries along. */
    Said sending(Said.Known known, Object message, boolean mayChange) {
        boolean needsText = recorder.needsText() || mayChange
                || settings.changing() && recorder.defers();
        Said said = needsText ? known.written(message, settings.strict()) : known.said;
        if (!recorder.keeps()) laterSends.add(known, message);
        return said;
    }

    /** What a timer that is being set carries along. */
    Said setting(Object value) {
        Said.Known known = classes.of(value);
        boolean needsText = recorder.needsText()
                || recorder.defers() && !known.said.isFixed() && !Immutable.is(value);
        return needsText ? known.written(value, settings.strict()) : known.said;
    }

    /** Records an event of a message or a timer, and returns its number. */
    long record(Kind kind, int node, int from, int to, long cause, Said said, Object value) {
        long now = event.now;
        long number;
        if (recorder.defers()) {
            number = recorder.add(now, kind, node, from, to, cause, said.digested(), value,
                    said.text());
        } else if (!recorder.needsText() || said.isWhole() && !recorder.keeps()) {
            number = recorder.addToDigest(now, kind, node, from, to, said.digested());
        } else {
            number = recorder.add(now, kind, node, from, to, cause, said.digested(),
                    said.isWhole() ? null : value, said.text());
        }
        if (Invariants.ARE_ON) invariants.check(number, now, kind, node, cause, null);
        return number;
    }

    /** @param value equals the timer's, but may read differently, so its hash is computed anew */
    void cancelled(Item timer, Object value) {
        String text = recorder.keeps() ? timer.said.text() : null;
        long number = recorder.add(event.now, Kind.CANCEL, timer.node, NOBODY, NOBODY, timer.cause,
                classes.of(timer.what).said.digested(), value, text);
        if (Invariants.ARE_ON) {
            invariants.check(number, event.now, Kind.CANCEL, timer.node, timer.cause, null);
        }
    }

    void log(SimNode node, String text) {
        var line = new LogLine(node.now(), text);
        boolean needsText = recorder.needsText() || recorder.defers();
        add(Kind.LOG, node.index, Event.NONE, line, needsText ? Canon.text(line) : null);
    }

    /** Records an event that has no value, and returns its number. */
    long note(Kind kind, int node, Detail detail) {
        long number = recorder.note(event.now, kind, node, detail);
        if (Invariants.ARE_ON) invariants.check(number, event.now, kind, node, Event.NONE, detail);
        return number;
    }

    /** The same for a node's failure. @param cause the number of its handler's event, if any */
    long failed(int node, long cause, String sentence) {
        return add(Kind.FAIL, node, cause, null, recorder.keeps() ? Canon.text(sentence) : null);
    }

    private long add(Kind kind, int node, long cause, Object value, String text) {
        long number = recorder.add(event.now, kind, node, NOBODY, NOBODY, cause, value, text);
        if (Invariants.ARE_ON) invariants.check(number, event.now, kind, node, cause, null);
        return number;
    }
}
