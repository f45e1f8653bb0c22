package distsys.run;

import distsys.run.tape.CellCode;
import distsys.run.tape.Source;
import distsys.run.tape.Sources;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;

/**
 * The text of the cells, to say which line of a cell a snippet's line is; JShell numbers lines per snippet. In the notebook's kernel, and
 * where a notebook that was handed in is read again.
 */
public final class CellSources {

    /** What the kernel makes of a magic. */
    private static final String MAGIC = "BaseNotebookStatics.";
    private static final String CELL_MAGIC = MAGIC + "cellMagic(";

    private static final Pattern WRAPPED = Pattern.compile("REPL\\.\\$JShell\\$(\\d+)[A-Z\\d_]*");
    /** So many lines JShell writes before a snippet's own: the package, the imports in one, the class, its modifiers. */
    private static final int WRAPPING = 4;

    /** Where a snippet came from: which cell, the line there on which it begins, and its text. */
    public record Origin(int cell, int firstLine, String source) {}

    /**
     * By snippet id, the latest version. A redefinition keeps the id but gets a new class, while old objects keep the old code. So each
     * version is also here under its class and the number of lines above it there, as in "REPL.$JShell$17B:4". A class may hold
     * several overloads.
     */
    private final Map<String, Origin> origins = new HashMap<>();
    private final Map<Snippet, Origin> versions = new HashMap<>();
    private final Deque<Text> texts = new ArrayDeque<>();
    private int cell;

    /** What is being evaluated: a cell, or inside it what a magic was given. */
    private static final class Text {
        final String text;
        final int linesBefore;
        int cursor;

        Text(String text, int linesBefore) {
            this.text = text;
            this.linesBefore = linesBefore;
        }
    }

    /** What to do about an error that only cells have; empty for all others. A notebook compiles one class after another. */
    public static String remedy(String diagnosis) {
        return diagnosis.contains("sealed class must have subclasses")
                ? "; in a notebook they are declared inside it: sealed interface Msg { record Hello() implements Msg {} }" : "";
    }

    /** A new cell is evaluated. */
    public void begin(String text) {
        cell++;
        texts.clear();
        texts.push(new Text(text, 0));
    }

    /** A magic evaluates code inside the cell; the body of a cell magic stands below the line with {@code %%}. */
    public void enter(String text) {
        texts.push(new Text(text, !texts.isEmpty() && texts.peek().text.contains(CELL_MAGIC) ? 1 : 0));
    }

    /** The text that is being evaluated; empty before the first cell. */
    public Origin current() {
        return texts.isEmpty() ? new Origin(cell, 1, "") : new Origin(cell, 1 + texts.peek().linesBefore, texts.peek().text);
    }

    /** The line of its cell on which a snippet begins; 1 if it is unknown. */
    public int firstLine(Snippet snippet) {
        return versions.containsKey(snippet) ? versions.get(snippet).firstLine : 1;
    }

    /** Back to what was evaluated before. */
    public void leave() {
        texts.pop();
    }

    /** A snippet of the running cell was evaluated or refused. */
    public void seen(Snippet snippet) {
        Text current = texts.peek();
        if (current == null) return;
        String source = snippet.source();
        int start = current.text.indexOf(source, current.cursor);
        // JShell completes a cell's last statement with a semicolon: COMPLETE_WITH_SEMI in SourceCodeAnalysis.Completeness.
        if (start < 0 && source.endsWith(";")) start = current.text.indexOf(source.substring(0, source.length() - 1), current.cursor);
        if (start < 0) start = current.text.indexOf(source);
        if (start < 0) return; // a snippet of the kernel's own
        current.cursor = start + source.length();
        int line = 1 + current.linesBefore + lineBreaks(current.text, start);
        origins.put(snippet.id(), new Origin(cell, line, source));
        versions.put(snippet, origins.get(snippet.id()));
    }

    /** JShell has compiled a snippet that was {@link #seen}, perhaps again because something that it uses has changed. */
    public void compiled(JShell jshell, Snippet snippet) {
        Origin origin = versions.get(snippet);
        if (origin == null || snippet.kind() == Snippet.Kind.IMPORT || !jshell.status(snippet).isDefined()) return;
        var wrapper = jshell.sourceCodeAnalysis().wrapper(snippet);
        Integer above = linesAbove(origin.source, wrapper.wrapped());
        origins.put(wrapper.fullClassName() + ":" + (above == null ? WRAPPING : above), origin);
        boolean hasMethods = origin.source.contains("{") || origin.source.contains("->");
        if (above == null || !hasMethods || origin.source.contains(MAGIC)) return;
        boolean isNamed = snippet instanceof DeclarationSnippet && snippet.subKind() != Snippet.SubKind.TEMP_VAR_EXPRESSION_SUBKIND;
        String name = isNamed ? ((DeclarationSnippet) snippet).name() : "cell";
        if (origin.source.contains("RULE")) CellCode.keepWrapped(wrapper.fullClassName(), wrapper.wrapped());
        Sources.register(null, wrapper.fullClassName(), new Source(name, origin.source, origin.firstLine, above));
    }

    /**
     * Null if the source is not found. Of a variable, only the initializer is copied in one piece. JShell's own mapping of positions
     * confuses overloads.
     */
    private static Integer linesAbove(String source, String wrapped) {
        int body = wrapped.indexOf("\nclass $JShell$") + 1, from = 0;
        do {
            String rest = source.substring(from).stripLeading(), code = rest.stripTrailing();
            if (code.endsWith(";")) code = code.substring(0, code.length() - 1);
            for (int at = body; at + code.length() <= wrapped.length(); at++) {
                if (isCopy(code, wrapped, at)) return lineBreaks(wrapped, at) - lineBreaks(source, source.length() - rest.length());
            }
            from = source.indexOf('=', from) + 1;
        } while (from > 0);
        return null;
    }

    /** JShell replaces comments and some modifiers with spaces (jdk.jshell.MaskCommentsAndModifiers). */
    private static boolean isCopy(String code, String wrapped, int at) {
        for (int i = 0; i < code.length(); i++) {
            if (wrapped.charAt(at + i) != code.charAt(i) && wrapped.charAt(at + i) != ' ') return false;
        }
        return !wrapped.substring(at, at + code.length()).isBlank();
    }

    private static int lineBreaks(String text, int end) {
        int count = 0;
        for (int at = text.indexOf('\n'); at >= 0 && at < end; at = text.indexOf('\n', at + 1)) count++;
        return count;
    }

    /** The version of a snippet that this frame runs, for use in place of a snippet id; empty if it is unknown. */
    public String version(StackTraceElement frame) {
        Matcher wrapped = WRAPPED.matcher(frame.getClassName());
        if (!wrapped.lookingAt()) return "";
        String prefix = wrapped.group() + ":", nearest = "";
        for (String version : origins.keySet()) {
            if (!version.startsWith(prefix) || linesAbove(version) >= frame.getLineNumber()) continue;
            if (nearest.isEmpty() || linesAbove(version) > linesAbove(nearest)) nearest = version;
        }
        return nearest;
    }

    private static int linesAbove(String version) {
        return Integer.parseInt(version.substring(version.indexOf(':') + 1));
    }

    /** By snippet; {@link #add} takes them in elsewhere. */
    public Map<String, Origin> origins() {
        return Map.copyOf(origins);
    }

    /** Where a snippet came from, as another of these has told. */
    public void add(String snippetId, Origin origin) {
        origins.put(snippetId, origin);
    }

    /** "line 3:  return 1 / n;", counted in the cell the snippet came from; empty if it is unknown. */
    public String line(String snippetId, int line) {
        Origin origin = origins.get(snippetId);
        if (origin == null || line < 1) return "";
        String text = origin.source.lines().skip(line - 1L).findFirst().orElse("").strip();
        if (text.contains(MAGIC)) text = ""; // a magic, as the kernel translated it
        return "line " + (origin.firstLine + line - 1) + (text.isEmpty() ? "" : ":  " + text);
    }

    /**
     * The same for a frame of a running program, whose class is still the one that JShell wrapped around the snippet:
     * "REPL.$JShell$17$Chatter" is of snippet 17. Empty if the frame is of no cell. If {@link #compiled} was never called, it
     * quotes the snippet's latest version.
     */
    public String line(StackTraceElement frame) {
        String version = version(frame);
        if (!version.isEmpty()) return line(version, frame.getLineNumber() - linesAbove(version)).replaceFirst(":  ", ": ");
        Matcher wrapped = WRAPPED.matcher(frame.getClassName());
        if (!wrapped.lookingAt() || origins.keySet().stream().anyMatch(key -> key.startsWith("REPL."))) return "";
        return line(wrapped.group(1), frame.getLineNumber() - WRAPPING).replaceFirst(":  ", ": ");
    }

    /**
     * The same for a frame that JShell has translated into {@code line} of a snippet. JShell knows only the latest version's lines, so
     * those of an earlier one are taken from the {@code original} frame.
     */
    public String line(String snippetId, int line, StackTraceElement original) {
        String version = version(original);
        if (version.isEmpty() || origins.get(version) == origins.get(snippetId)) return line(snippetId, line);
        return line(version, original.getLineNumber() - linesAbove(version));
    }

    /** Whether the snippet came from the cell that runs now. */
    public boolean isCurrent(String snippetId) {
        Origin origin = origins.get(snippetId);
        return origin != null && origin.cell == cell;
    }
}
