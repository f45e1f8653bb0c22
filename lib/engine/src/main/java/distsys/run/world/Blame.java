package distsys.run.world;

import distsys.model.Disk;
import distsys.model.NodeId;
import distsys.model.Steps;
import distsys.platform.Platform;
import distsys.run.Script;
import distsys.trace.Canon;
import distsys.trace.Times;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/** Says in one sentence what a handler did wrong: who, when, in answer to what, and what to do about it. */
public final class Blame {

    /** Says which line of a notebook's cell a frame of a stack trace is, and what stands there; empty where there is no notebook. */
    private static volatile Function<StackTraceElement, String> lines = frame -> "";

    private static volatile BinaryOperator<String> comments = (type, method) -> "";

    private Blame() {}

    /** The notebook knows its classes: {@code known} answers {@link #comment} from now on. */
    public static void comments(BinaryOperator<String> known) {
        comments = known;
    }

    /** The Javadoc of a method that this class declares or inherits; empty if it has none, or outside a notebook. */
    public static String comment(String type, String method) {
        return comments.apply(type, method);
    }

    /** The notebook knows its cells: {@code places} gives "line 3: return 1 / n;" for a frame in one of them, and "" for others. */
    public static void lines(Function<StackTraceElement, String> places) {
        lines = places;
    }

    /** Where in a cell it was thrown, or from where the cell called what threw: " (line 3: return 1 / n;)". */
    public static String line(Throwable thrown) {
        for (StackTraceElement frame : thrown.getStackTrace()) {
            String line = lines.apply(frame);
            if (!line.isEmpty()) return " (" + line + ")";
        }
        return "";
    }

    /**
     * @param type of the node; null if its constructor failed
     * @param msg  what the handler was called with; null if it was {@code start()} or the fields are to blame
     */
    public static String sentence(NodeId id, Class<?> type, Object msg, long now, Throwable thrown) {
        return at(id, now, inHandler(type, msg, thrown));
    }

    /** The same for a run without time. */
    public static String sentence(NodeId id, Class<?> type, Object msg, Throwable thrown) {
        return id + ", " + inHandler(type, msg, thrown);
    }

    /** A message without the classes that JShell wraps around a cell's code, and without the JVM's remark on their class loaders. */
    public static String unwrapped(String message) {
        if (message == null || !message.contains("$JShell$")) return message;
        return message.replaceAll("(REPL[./])?\\$JShell\\$\\d+[A-Z]*[$.]?| \\([^()]*in unnamed module[^()]*\\)", "")
                .replaceAll("(?<=\\w)\\$(?=[A-Z])", ".");
    }

    /** Why the stack overflowed in {@code method}. */
    public static String overflow(String method) {
        return Platform.current().whyStackOverflows(method).orElse(method + " calls itself without end");
    }

    /** Says of what {@link #inHandler} said which node it was, and when. */
    public static String at(NodeId id, long now, String what) {
        return id + " at " + Times.text(now) + (what.startsWith("in ") ? ", " : ": ") + what;
    }

    /** What the author of this class, which may be null, calls the handler of a message, or of the start if {@code msg} is null. */
    public static String handler(Class<?> type, String msg) {
        if (type == null) return msg == null ? "start()" : "receive(" + msg + ")";
        if (type == Script.class) return "its script";
        if (!type.getName().equals("distsys.hosting.HostNode")) return handler(type.getSuperclass(), msg);
        return msg == null ? "boot()" : msg.startsWith("Task(name=") ? msg : "handle(" + msg + ")";
    }

    /** The sentence without who and when, for those who know neither: {@code in receive(Go): …}. */
    public static String inHandler(Class<?> type, Object msg, Throwable thrown) {
        return "in " + handler(type, msg == null ? null : text(msg)) + ": " + switch (thrown) {
            case Steps.StepsExhausted e -> "the handler " + e.excess() + "; a loop in it does not end";
            case StackOverflowError e -> overflow("a method");
            case OutOfMemoryError e -> "the handler asked for more memory than there is";
            case ClassCastException e when msg != null && isForeign(msg, e) -> "a " + type.getSimpleName()
                    + " does not understand " + Canon.name(msg.getClass()) + "; add it to the messages of that node, or send it to another";
            case UnsupportedOperationException e when "not written yet".equals(said(e)) -> "this part is not written yet";
            case Disk.Full e -> said(e);
            case IllegalArgumentException e -> unwrapped(said(e)) + line(e);
            case IllegalStateException e -> unwrapped(said(e)) + line(e);
            case Spoken _ -> said(thrown).replaceFirst("\\.$", "");
            default -> thrown.getClass().getSimpleName() + (said(thrown) == null ? "" : ": " + unwrapped(said(thrown))) + line(thrown);
        };
    }

    /**
     * What is wrong with a message that was sent as {@code sent} and arrives as {@code now}; null if it is the same. Sender and receiver share
     * its memory here, so what is changed after sending reaches the receiver, as it would over no network.
     */
    public static String changed(String sent, NodeId from, Object now) {
        String arrives;
        try {
            String text = Canon.text(now);
            if (text.equals(sent)) return null;
            arrives = "it arrives as " + text + "; send records that hold copies, such as List.copyOf(…)";
        } catch (RuntimeException unreadable) {
            arrives = "it holds a view of another collection, such as list.subList(…), or is still being changed; send a copy: List.copyOf(…)";
        }
        return "the message " + sent + " from " + from + " was changed after it was sent: " + arrives;
    }

    /** The cast that failed is the one the compiler puts before {@code receive}: it names the message's class. */
    private static boolean isForeign(Object msg, ClassCastException e) {
        return said(e) != null && said(e).startsWith("class " + msg.getClass().getName() + " cannot be cast");
    }

    /** What it says of itself: in a class of the learner's, that is the learner's code. */
    private static String said(Throwable t) {
        try (var _ = Steps.scope(Steps.HANDLER_BUDGET)) {
            return t.getMessage();
        } catch (Steps.Stopped stopped) {
            throw stopped;
        } catch (Throwable unsaid) {
            return null;
        }
    }

    /** Its text, or its class name if it cannot be read. */
    public static String text(Object msg) {
        try {
            return Canon.text(msg);
        } catch (RuntimeException | Steps.StepsExhausted unreadable) {  // a learner's record has accessors that take steps, too
            return Canon.name(msg.getClass());
        }
    }

    /** For a claim that has taken a node for one of another class. The JVM's remarks on modules and class loaders are left out. */
    public static String wrongClass(ClassCastException e) {
        return String.valueOf(e.getMessage()).replaceFirst(" \\(.*", "").replaceAll("class (\\S*[.$])?", "")
                + ". It sees every node, including those that were added after it, so ask instanceof first";
    }
}
