package distsys.kernel;

import distsys.run.CellSources;
import distsys.run.JavaText;
import distsys.slips.Slip;
import distsys.slips.Slips;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;

/** Words slips in three lines each: the advice, the code, and carets. It is a class of its own so that a tab loads it only on error. */
final class SlipText {

    private static final Pattern MISFIT = Pattern.compile("(?:no suitable method found for|method) ([\\p{L}\\w$]+)(?:\\(| in )");
    private static final Pattern CALLED = Pattern.compile("(?<![\\p{L}\\w$.])(?!(?:if|for|while|switch)\\b)([\\p{L}\\w$]+)\\s*\\z");

    private SlipText() {}

    /** Empty if the brackets and quotes of the running cell match. */
    static List<String> unbalanced(CellSources sources) {
        return inCell(sources, Slips.unbalanced(sources.current().source(), sources.current().firstLine()));
    }

    /** Empty if we don't know why the compiler crashed. */
    static List<String> crashing(CellSources sources) {
        return inCell(sources, Slips.crashing(sources.current().source()));
    }

    static List<String> unfinished(CellSources sources) {
        return inCell(sources, Optional.of(Slips.unfinished(sources.current().source())));
    }

    private static List<String> inCell(CellSources sources, Optional<Slip> found) {
        return found.map(slip -> lines(slip, sources.current().firstLine(), slip.advice())).orElse(List.of());
    }

    /** @param otherwise words the compiler's message where we have no advice */
    static List<String> of(JShell jshell, CellSources sources, Snippet snippet, UnaryOperator<String> otherwise) {
        var lines = new ArrayList<String>();
        for (Slip slip : Slips.in(jshell, snippet)) {
            String advice = declaredBelow(jshell, sources, snippet, slip).orElse(slip.advice());
            lines.addAll(lines(slip, sources.firstLine(snippet), advice == null ? otherwise.apply(slip.compiler()) : advice));
        }
        return lines;
    }

    /** JShell waits for an unknown method, but not for an unknown overload. Converting the argument would call the wrong one. */
    private static Optional<String> declaredBelow(JShell jshell, CellSources sources, Snippet snippet, Slip slip) {
        String cell = sources.current().source();
        int start = cell.indexOf(snippet.source());
        if (start < 0 || jshell.status(snippet) != Snippet.Status.REJECTED) return Optional.empty();
        String below = " " + cell.substring(start + snippet.source().length());
        return misfitCall(slip).filter(name -> Overloads.declares(below, name)).or(() -> supertypeIn(below, slip))
                .map(name -> "the " + name + " further down is not known yet, because a cell is compiled from the top:"
                        + " if you mean that one, move it above this code");
    }

    /** A missing supertype, the slip without a message of javac, hides the error that keeps JShell from waiting for it. */
    private static Optional<String> supertypeIn(String below, Slip slip) {
        if (!slip.compiler().isEmpty()) return Optional.empty();
        String name = slip.source().substring(slip.start(), slip.end());
        return Pattern.compile("\\b(?:class|interface|record|enum)\\s+" + Pattern.quote(name) + "\\b")
                .matcher(JavaText.code(below)).find() ? Optional.of(name) : Optional.empty();
    }

    /** The name of the method whose arguments don't fit. javac names it, or else marks the one argument that is wrong. */
    private static Optional<String> misfitCall(Slip slip) {
        Matcher named = MISFIT.matcher(slip.compiler());
        if (named.lookingAt()) return Optional.of(named.group(1));
        if (!slip.compiler().startsWith("incompatible types")) return Optional.empty();
        String before = JavaText.code(slip.source().substring(0, slip.start()));
        for (int at = before.length() - 1, depth = 0; at >= 0; at--) {
            if (before.charAt(at) == ')') depth++;
            if (before.charAt(at) == '(' && depth-- == 0) {
                return CALLED.matcher(before.substring(0, at)).results().map(call -> call.group(1)).findFirst();
            }
        }
        return Optional.empty();
    }

    private static List<String> lines(Slip slip, int firstLine, String message) {
        var lines = new ArrayList<>(slip.excerpt());
        lines.addFirst("line " + (firstLine + slip.line() - 1) + ": " + message);
        return lines;
    }
}
