package distsys.judge.grade;

import distsys.slips.RunTimeSlips;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** Rewords a failure in a cell's code for a report. The simulator's own sentence must stay as it is, because it is part of the trace. */
final class OwnCode {

    private static final List<String> HANDLERS = List.of("start", "receive");

    private static final int MOST_METHODS = 3;

    private OwnCode() {}

    /** Names the learner's method instead of a handler that a base class provides, or that merely called a stub. */
    static String named(String sentence, Throwable thrown, boolean isStub) {
        var own = new ArrayList<String>();
        for (StackTraceElement frame : thrown.getStackTrace()) {
            String method = frame.getMethodName();
            boolean isOwn = frame.getClassName().startsWith("REPL.");
            if (HANDLERS.contains(method)) {
                return own.isEmpty() || isOwn && !isStub ? sentence : sentence.replaceFirst("\\bin (start|receive)\\(.*?\\): ",
                        Matcher.quoteReplacement("in " + withCallers(own, isStub ? 1 : MOST_METHODS) + ": "));
            }
            if (isOwn && !method.contains("$") && !method.startsWith("<")) own.add(method);
        }
        return sentence;
    }

    /** A small helper, such as a log's {@code get}, throws for a mistake of its caller. */
    private static String withCallers(List<String> innermostFirst, int most) {
        return innermostFirst.stream().distinct().limit(most).map(method -> method + "()")
                .collect(Collectors.joining(", called from "));
    }

    /** How to fix a common exception, as a sentence with a space before it; otherwise empty. */
    static String advice(Throwable thrown, String message) {
        String advice = RunTimeSlips.advice(thrown.getClass().getName(), message);
        return advice.isEmpty() ? "" : " " + advice + ".";
    }
}
