package distsys.run.tape;

import distsys.run.tape.MarkedSource.Mark;
import distsys.run.tape.Recording.Range;
import java.util.BitSet;
import java.util.regex.Pattern;

/**
 * Where the debugger may leave out a condition: see "Conditions" in docs/debugger-inside.md. Bytecode has only line numbers, so an
 * obstacle affects its whole group of lines: those from a statement's start to the end of its condition, and any that overlap them.
 */
final class Omissions {

    private static final Pattern CONSTANT_COMPARISON = Pattern.compile("(\\d|LIMIT) \\S+ (\\d|LIMIT)");
    /** The grammar has two kinds: the body of anyMatch, and the test before the early return in forEach. */
    private static final Pattern CONDITION_IN_LAMBDA = Pattern.compile("anyMatch|return;");

    private final String text;
    /** Positions in the text. A line break within a header does not end a group. */
    private final BitSet obstacles = new BitSet(), headers = new BitSet();

    Omissions(MarkedSource source) {
        text = source.plain();
        for (Mark mark : source.marks()) {
            Range range = mark.range();
            if (mark.kind() == 'x' || CONSTANT_COMPARISON.matcher(text).region(range.from(), range.to()).matches()) {
                obstacles.set(range.from(), range.to());
            }
            if (isStatement(mark)) addHeaders(mark, range.from());
        }
    }

    private void addHeaders(Mark parent, int statement) {
        for (Mark child : parent.children()) {
            if (child.kind() == 't' || child.kind() == 'c') headers.set(startOfHeader(statement, child.range().from()), child.range().to());
            else if (!isStatement(child)) addHeaders(child, statement);
        }
    }

    private int startOfHeader(int statement, int condition) {
        if (text.startsWith("do ", statement)) return condition;
        return text.startsWith("switch ", statement) ? text.lastIndexOf("case ", condition) : statement;
    }

    boolean mayOmit(Range condition) {
        int from = condition.from(), to = condition.to();
        while (!endsGroup(from - 1)) from--;
        while (!endsGroup(to)) to++;
        return !obstacles.get(from, to).isEmpty() || CONDITION_IN_LAMBDA.matcher(text).region(from, to).results().count() > 1;
    }

    /** After {@code ==} or {@code !=}, the bytecode of a {@code ?:} does not tell numbers from booleans. */
    boolean mayOmitValues(Mark comparison) {
        Mark left = comparison.children().getFirst(), right = comparison.children().getLast();
        String operator = text.substring(left.range().to(), right.range().from()).strip();
        boolean isTernary = text.charAt(right.range().from()) == '(' && right.children().getFirst().kind() == '?';
        return isTernary && (operator.equals("==") || operator.equals("!="));
    }

    private boolean endsGroup(int position) {
        return text.charAt(position) == '\n' && !headers.get(position);
    }

    private static boolean isStatement(Mark mark) {
        return mark.kind() == 's' || mark.kind() == 'd';
    }
}
