package distsys.run.tape;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/** The methods and conditions of a source, and which jump belongs to which operand. Lines are counted from 1 within the source. */
final class Outline {

    static final String LAMBDA = "lambda$";
    private static final Map<Source, Outline> PARSED = new WeakHashMap<>();

    record Match(ProbeTable.Jump jump, Operand operand) {}

    record Placed(int line, Operand operand) {}

    /** The code of one method or lambda, or the initializers of one class. */
    static final class Body {
        final String name;
        /** In the order of their jumps. */
        final List<Placed> operands = new ArrayList<>();
        /** The lines that may have jumps, and those with jumps that the source does not show. */
        final BitSet jumping = new BitSet(), unclear = new BitSet();
        /** A jump may carry the number of any earlier line of its statement, so these lines form a group with the one above. */
        final BitSet continued = new BitSet();

        Body(String name) {
            this.name = name;
        }
    }

    final List<Recording.Method> methods = new ArrayList<>(), constructors = new ArrayList<>();
    final List<Body> bodies = new ArrayList<>();

    /** Empty if the runtime has no compiler. */
    static synchronized Outline of(Source source) {
        try {
            return PARSED.computeIfAbsent(source, _ -> OutlineScanner.parse(source.text()));
        } catch (LinkageError | StackOverflowError noParser) {
            return new Outline();
        }
    }

    /** The first line of the innermost method of this name around {@code line}; that line itself if there is none. */
    int header(String name, int line) {
        int header = line;
        boolean isConstructor = name.equals("<init>");
        for (Recording.Method method : isConstructor ? constructors : methods) {
            if ((isConstructor || method.name().equals(name)) && method.first() <= line && line <= method.last()) header = method.first();
        }
        return header;
    }

    /** Pairs jumps with operands in order, in each group of lines where their numbers and kinds agree. */
    List<Match> match(ProbeTable.Method method, int linesAbove) {
        String name = method.name().startsWith(LAMBDA) ? LAMBDA : method.name();
        List<Body> candidates = bodies.stream().filter(body -> body.name.equals(name)).toList();
        var matches = new ArrayList<Match>();
        for (Body body : candidates) {
            var unclear = (BitSet) body.unclear.clone();
            for (Body other : candidates) if (other != body) unclear.or(other.jumping);
            int first = body.jumping.nextSetBit(0);
            while (first >= 0) {
                int end = body.continued.nextClearBit(first + 1);
                if (unclear.get(first, end).isEmpty()) matches.addAll(pair(body, method, first, end, linesAbove));
                first = body.jumping.nextSetBit(end);
            }
        }
        return matches;
    }

    private static List<Match> pair(Body body, ProbeTable.Method method, int first, int end, int linesAbove) {
        var operands = new ArrayList<Operand>();
        for (Placed placed : body.operands) if (first <= placed.line() && placed.line() < end) operands.add(placed.operand());
        var matches = new ArrayList<Match>();
        for (ProbeTable.Jump jump : method.jumps()) {
            if (jump.line() < first + linesAbove || jump.line() >= end + linesAbove) continue;
            if (matches.size() == operands.size() || !operands.get(matches.size()).fits(jump)) return List.of();
            matches.add(new Match(jump, operands.get(matches.size())));
        }
        return matches.size() == operands.size() ? matches : List.of();
    }
}
