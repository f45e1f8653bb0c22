package distsys.kernel;

import distsys.run.CellSources;
import distsys.run.slips.Slip;
import distsys.run.slips.Slips;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;

/** Words slips in three lines each: the advice, the code, and carets. It is a class of its own so that a tab loads it only on error. */
final class SlipText {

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
            lines.addAll(lines(slip, sources.firstLine(snippet), slip.advice() == null ? otherwise.apply(slip.compiler()) : slip.advice()));
        }
        return lines;
    }

    private static List<String> lines(Slip slip, int firstLine, String message) {
        var lines = new ArrayList<>(slip.excerpt());
        lines.addFirst("line " + (firstLine + slip.line() - 1) + ": " + message);
        return lines;
    }
}
