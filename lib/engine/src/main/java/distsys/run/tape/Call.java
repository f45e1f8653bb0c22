package distsys.run.tape;

import distsys.model.Node;
import distsys.model.Steps;
import distsys.run.tape.Recording.Assigned;
import distsys.run.tape.Recording.Target;
import distsys.run.tape.Recording.Threw;
import distsys.trace.Canon;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;

/** One running call of a probed method, which keeps this in a local variable. */
public final class Call {

    final int depth;
    private final Track track;
    private final Tape tape;
    private final Call caller;
    private final Class<?> type;
    private final Source source;
    /** Of the node, or of the object that the library has called; null if there is neither. */
    private final FieldWatch fields;
    private int line, position = -1;
    private Pass pass;
    /** The operands of a comparison of longs, floating-point numbers or durations, whose result the next jump tests. */
    private Object left, right;
    private Throwable lastThrown;
    /** The local variables that hold arrays; null if none has. */
    private Map<String, Object> arrays;

    Call(Track track, Object self, Class<?> type, Source source, String method, int line) {
        this.track = track;
        this.type = type;
        this.source = source;
        this.line = line;
        tape = track.tape;
        caller = track.top;
        depth = caller == null ? 0 : caller.depth + 1;
        if (caller != null) caller.noteChanges();
        else if (tape.isOfCalls()) tape.beginCall();
        FieldWatch outer = caller == null ? null : caller.fields;
        boolean isSubject = caller == null ? self != null : self instanceof Node && (outer == null || !(outer.owner instanceof Node));
        fields = isSubject ? new FieldWatch(self, track) : outer;
        track.top = this;
        visit(method);
    }

    boolean isRecording() {
        return tape.log != null && tape.log.isRecording();
    }

    void reach(int reached, int at, boolean runsLine) {
        boolean isNew = at <= position || runsLine && (reached != line || position < 0);
        position = at;
        if (!isNew) return;
        noteChanges();
        line = reached;
        visit(null);
    }

    private void visit(String entered) {
        if (tape.log != null) tape.log.countVisit();
        if (isRecording()) {
            add(entered, false);
            if (fields != null) fields.start();
        } else {
            arrays = null;
            if (fields != null) fields.stop();
        }
    }

    private void add(String entered, boolean resumes) {
        pass = new Pass(type, source, line - source.linesAbove(), depth, entered, resumes, new ArrayList<>(2));
        tape.log.passes.add(pass);
        tape.grow(1);
    }

    /** Adds one of the things that {@link Pass#notes} holds. */
    void note(Object note) {
        if (!isRecording()) return;
        if (tape.log.passes.isEmpty() || tape.log.passes.getLast() != pass) add(null, true);
        pass.notes().add(note);
        tape.grow(1);
    }

    String text(Object value) {
        String text = track.read(() -> Values.text(value), null);
        return text == null ? Values.opaque(value) : text;
    }

    void local(String name, Object value) {
        if (arrays != null) arrays.remove(name);
        if (value != null && value.getClass().isArray()) {
            if (arrays == null) arrays = new LinkedHashMap<>();
            arrays.put(name, value);
        }
        note(new Assigned(Target.LOCAL, name, text(value)));
    }

    /** Of several names for the array, the oldest is the one most likely still in scope. */
    void element(Object array) {
        if (arrays == null) return;
        arrays.entrySet().stream().filter(variable -> variable.getValue() == array).findFirst()
                .ifPresent(variable -> note(new Assigned(Target.LOCAL, variable.getKey(), text(array))));
    }

    void field(Object owner, String name, Object value) {
        boolean isOwn = fields != null && owner == fields.owner;
        if (isOwn) fields.assigned(name);
        note(new Assigned(isOwn ? Target.FIELD : Target.OTHER_FIELD, name, text(value)));
    }

    void compared(Object first, Object second) {
        left = first;
        right = second;
    }

    void jump(int id, int sign, Object first, Object second) {
        note(left == null ? new Pass.Comparison(id, sign, first, second) : new Pass.Comparison(id, sign, left, right));
        left = null;
    }

    void threw(Throwable thrown) {
        Class<?> kind = thrown.getClass();
        // Engines unwind a handler with errors of their own, for example when its node crashes.
        if (thrown == lastThrown || thrown instanceof Error && kind.getName().startsWith("distsys.run.") && !Sources.isKnown(kind)) return;
        lastThrown = thrown;
        noteChanges();
        String message = track.read(thrown::getMessage, null);
        String what = thrown instanceof Steps.StepsExhausted ? message : Canon.name(kind) + (message == null ? "" : ": " + message);
        note(new Threw(Values.shorten(what.replaceAll("REPL\\.\\$JShell\\$\\w+[$.]", ""))));
    }

    void exit() {
        noteChanges();
        track.top = caller;
        if (caller == null && tape.isOfCalls()) tape.closeLog();
    }

    void noteChanges() {
        if (fields != null && isRecording()) fields.changes((name, value) -> note(new Assigned(Target.FIELD, name, text(value))));
    }
}
