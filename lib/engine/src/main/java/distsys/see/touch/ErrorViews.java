package distsys.see.touch;

import distsys.see.Shown;
import distsys.see.html.HtmlCard;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The views that explain the exceptions of the running cell. JShell gives the kernel an exception's message but not the object, so they are
 * found by message. Outside a cell, nothing is kept.
 */
public final class ErrorViews {

    /** Each thread of a sweep may throw several times before the sweep ends. */
    private static final int MOST = 256;
    /** Null while no cell runs. */
    private static Map<String, Supplier<? extends Shown>> views;
    private static FailedRun failedRun;

    /** A run in which a handler failed. The view is null if there is no line of the learner's to show. */
    public record FailedRun(String sentence, Supplier<? extends Shown> view) {}

    private ErrorViews() {}

    /** A cell begins. */
    public static synchronized void begin() {
        views = new HashMap<>();
    }

    /** The cell has ended. */
    public static synchronized void end() {
        views = null;
        failedRun = null;
    }

    /** Notes a run that has failed without throwing. */
    public static synchronized void runFailed(String sentence, Supplier<? extends Shown> view) {
        if (views != null) failedRun = new FailedRun(sentence, view);
    }

    /** The latest such run of the running cell; null if there is none. */
    public static synchronized FailedRun failedRun() {
        return failedRun;
    }

    /** Returns the exception. The view is made only if it ends the cell. */
    public static synchronized <E extends RuntimeException> E attach(E thrown, Supplier<? extends Shown> view) {
        if (views != null && views.size() < MOST) views.put(thrown.getMessage(), view);
        return thrown;
    }

    /** Gives {@code successor} the view of the exception that it replaces, below a sentence, and returns it. */
    public static <E extends RuntimeException> E introduced(E thrown, E successor, String sentence) {
        Supplier<? extends Shown> view = of(thrown.getMessage());
        return view == null ? successor : attach(successor, () -> new Introduced(sentence, view.get()));
    }

    private record Introduced(String sentence, Shown view) implements Shown {
        @Override public String text() {
            return view.text();
        }

        @Override public String html() {
            String html = view.html();
            return html == null ? null : HtmlCard.sentence(sentence) + html;
        }

        @Override public String toString() {
            return text();
        }
    }

    /** The view for the exception with this message; null if it has none. */
    public static synchronized Supplier<? extends Shown> of(String message) {
        return views == null ? null : views.get(message);
    }
}
