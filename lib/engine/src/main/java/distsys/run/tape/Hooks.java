package distsys.run.tape;

import distsys.run.tape.Recording.Assigned;
import distsys.run.tape.Recording.Returned;
import distsys.run.tape.Recording.Target;

/** What probed code calls. The {@link Call} is null in a method whose source is not registered. */
public final class Hooks {

    /** Whether any replay is running. Not volatile: it matters only to the thread that set it, and to threads which that one starts. */
    public static boolean on;

    private Hooks() {}

    /** Whether the method that begins should run with probes. */
    public static boolean isWanted() {
        Track track = Track.current();
        return track != null && track.wantsCall();
    }

    /** A method begins; {@code self} is null if it is static. */
    public static Call enter(Object self, Class<?> type, String table, String method, int line) {
        Track track = Track.current();
        Source source = track == null ? null : track.tape.source(type, table, line);
        return source == null ? null : new Call(track, self, type, source, method, line);
    }

    /** Code of this line follows; {@code position} grows through the method. */
    public static void line(int line, int position, Call call) {
        if (call != null) call.reach(line, position, true);
    }

    /** Branches meet, or a loop begins again. */
    public static void join(int line, int position, Call call) {
        if (call != null) call.reach(line, position, false);
    }

    /** A parameter or local variable has received a value. */
    public static void local(Object value, String name, Call call) {
        if (isRecording(call)) call.local(name, value);
    }

    /** A field has received a value; {@code owner} is null if it is static. */
    public static void field(Object owner, Object value, String name, Call call) {
        if (isRecording(call)) call.field(owner, name, value);
    }

    /** An element of this array has received a value. */
    public static void element(Object array, Call call) {
        if (isRecording(call)) call.element(array);
    }

    /** A value was written to the disk. */
    public static void disk(String key, Object value, Call call) {
        if (isRecording(call)) call.note(new Assigned(Target.DISK, Values.shorten(key), call.text(value)));
    }

    /** A conditional jump is about to compare these. */
    public static void jump(int left, int right, int id, Call call) {
        if (isRecording(call)) call.jump(id, Integer.compare(left, right), left, right);
    }

    /** A conditional jump is about to compare these references. */
    public static void jump(Object left, Object right, int id, Call call) {
        if (isRecording(call)) call.jump(id, left == right ? 0 : 1, call.text(left), call.text(right));
    }

    /** The next jump tests the result of comparing these durations. */
    public static void durations(Object left, Object right, Call call) {
        if (isRecording(call)) call.compared(call.text(left), call.text(right));
    }

    /** Replaces {@code lcmp}. */
    public static int compare(long left, long right, Call call) {
        if (isRecording(call)) call.compared(left, right);
        return Long.compare(left, right);
    }

    /** Replaces {@code fcmpl} and {@code fcmpg}, which differ in their result for NaN (JVMS section 6.5). */
    public static int compare(float left, float right, int unordered, Call call) {
        if (isRecording(call)) call.compared(left, right);
        return compare((double) left, right, unordered, null);
    }

    /** Replaces {@code dcmpl} and {@code dcmpg}. */
    public static int compare(double left, double right, int unordered, Call call) {
        if (isRecording(call)) call.compared(left, right);
        return left < right ? -1 : left > right ? 1 : left == right ? 0 : unordered;
    }

    /** The method is about to return this. */
    public static void result(Object value, Call call) {
        if (isRecording(call)) call.note(new Returned(call.text(value)));
    }

    /** The method returns. */
    public static void exit(Call call) {
        if (call != null) call.exit();
    }

    /** A catch or finally block begins. */
    public static void caught(Throwable thrown, Call call) {
        if (isRecording(call)) call.threw(thrown);
    }

    /** An exception ends the method. */
    public static void threw(Throwable thrown, Call call) {
        caught(thrown, call);
        exit(call);
    }

    private static boolean isRecording(Call call) {
        return call != null && call.isRecording();
    }
}
