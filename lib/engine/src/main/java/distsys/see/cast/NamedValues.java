package distsys.see.cast;

import distsys.see.canvas.Tone;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the values that a verdict is about, so that the picture of a failing run follows them. */
public final class NamedValues {

    /** A quotation, or a word such as {@code r2}, which cannot be an ordinary one. */
    private static final Pattern VALUE =
            Pattern.compile("“([^“”\"]{1,24})”|\\b\\p{L}{1,12}\\d[\\w-]{0,12}\\b");
    /** A verdict that lists more is about a whole collection. */
    private static final int MOST_TRIED = 12;

    private NamedValues() {}

    /**
     * The first three values that the text names and some message carries as a string. Nodes do not
     * count. Takes time linear in the size of the trace.
     */
    public static String[] in(String verdict, Trace trace) {
        List<String> nodes = trace.nodes().stream().map(node -> node.name()).toList();
        return VALUE.matcher(verdict).results()
                .map(found -> found.group(1) == null ? found.group() : found.group(1))
                .filter(value -> !value.isBlank() && !nodes.contains(value))
                .distinct().limit(MOST_TRIED).filter(value -> isSent('"' + value + '"', trace))
                .limit(Tone.IDENTITIES.size()).toArray(String[]::new);
    }

    private static boolean isSent(String literal, Trace trace) {
        return trace.keptOfKind(Kind.SEND).stream().anyMatch(e -> e.payload().contains(literal));
    }
}
