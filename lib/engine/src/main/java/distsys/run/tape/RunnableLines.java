package distsys.run.tape;

import distsys.model.Node;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the lines that the debugger may mark as not run if they have no visit.
 *
 * <p>A tape holds only what handlers did. A method that none of them entered may still have run,
 * for example to build the cluster, so it counts only if it is one of a node's own.
 */
final class RunnableLines {

    private record Entered(Class<?> type, String method) {}

    /** The line is counted as in the class file. */
    private record Visited(Class<?> type, int line) {}

    private final Tape tape;
    private final Set<Entered> entered = new HashSet<>();
    private final Set<Visited> visited = new HashSet<>();

    RunnableLines(Tape tape) {
        this.tape = tape;
        for (HandlerLog log : tape.logs) {
            for (Pass pass : log.passes) {
                if (pass.entered() != null) entered.add(new Entered(pass.type(), pass.entered()));
                visited.add(new Visited(pass.type(), pass.line() + pass.source().linesAbove()));
            }
        }
    }

    /** In ascending order, counted from 1 within the source. */
    List<Integer> of(Source source) {
        var runnable = new TreeSet<Integer>();
        var uncertain = new HashSet<Integer>();
        tape.classes.forEach((type, probed) -> {
            if (!probed.sources().contains(source)) return;
            var table = new ProbeTable(probed.table());
            uncertain.addAll(table.unprobed);
            for (ProbeTable.Method method : table.methods) {
                // A lambda's first line is also one of the method around it, which decides.
                boolean isLambda = method.name().startsWith(Outline.LAMBDA);
                if (!mayRunUnseen(source, type, method)) runnable.addAll(method.lines());
                else if (!isLambda) uncertain.addAll(method.lines());
            }
        });
        runnable.removeAll(uncertain);
        long last = source.text().lines().count();
        return runnable.stream().map(line -> line - source.linesAbove())
                .filter(line -> 1 <= line && line <= last).toList();
    }

    private boolean mayRunUnseen(Source source, Class<?> type, ProbeTable.Method method) {
        boolean isNode = Node.class.isAssignableFrom(type);
        // A project's other classes, such as its tests, also run outside the simulation.
        if (!isNode && source.name().endsWith(".java")) return true;
        // A tape of calls has every call that the check made, not only those from handlers.
        if (tape.isOfCalls() || isNode && !method.isStatic()) return false;
        return !wasEntered(type, method);
    }

    /** Overloads share a name, and lambdas share lines with their method, so both must match. */
    private boolean wasEntered(Class<?> type, ProbeTable.Method method) {
        return entered.contains(new Entered(type, method.name())) && method.lines().stream()
                .anyMatch(line -> visited.contains(new Visited(type, line)));
    }
}
