package distsys.judge.source;

import distsys.run.CellSources;
import distsys.slips.Slips;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.Diag;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;

/**
 * Says why a snippet of a submission does not compile.
 *
 * @param files whether the submission is Java files, not the cells of a notebook
 */
record SnippetErrors(JShell shell, CellSources sources, boolean files) {

    /** What the compiler says where a method returns another type than it must. */
    private static final Pattern RESULT = Pattern.compile("(?s)^(\\w+)\\(.* return type "
            + "(\\S+(?:, ?\\S+)*)\\s+is not compatible with (\\S+(?:, ?\\S+)*)\\s*$");
    /** What it says of a name that it cannot find. */
    private static final Pattern SYMBOL = Pattern.compile("symbol:\\s+\\w+ (\\w+)");

    /** The first error, with its line, as the end of a sentence. */
    String diagnosis(Snippet snippet) {
        for (Diag error : shell.diagnostics(snippet).toList()) {
            // The compiler first says that the class does not override the method.
            Matcher result = RESULT.matcher(error.getMessage(Locale.ENGLISH).strip());
            if (result.find()) {
                return result.group(1) + " must return " + plain(result.group(3))
                        + ", yours returns " + plain(result.group(2)) + ".";
            }
        }
        return slip(snippet).map(slip -> slip + (slip.endsWith("?") ? "" : "."))
                .or(() -> shell.diagnostics(snippet).filter(Diag::isError).findFirst()
                        .map(error -> located(snippet, error)))
                .orElse("something in it is unfinished.");
    }

    private String located(Snippet snippet, Diag error) {
        String source = snippet.source(), message = error.getMessage(Locale.ENGLISH);
        int at = Math.clamp(error.getPosition(), 0, source.length());
        int line = 1 + (int) source.substring(0, at).chars().filter(c -> c == '\n').count();
        return (files ? inFile(snippet, line) : "line " + line + " of its cell: ")
                + message.lines().map(String::strip)
                        .reduce((a, b) -> a + (a.endsWith(";") ? " " : ", ") + b).orElse("")
                + (files ? "" : CellSources.remedy(message)) + ".";
    }

    /** The first slip with its fix, for a learner who checks a file. */
    Optional<String> slip(Snippet snippet) {
        if (!files) return Optional.empty();
        return Slips.unbalanced(snippet.source(), sources.firstLine(snippet))
                .or(() -> Slips.in(shell, snippet).stream().findFirst())
                .filter(slip -> slip.advice() != null)
                .map(slip -> inFile(snippet, slip.line()) + slip.advice());
    }

    private String inFile(Snippet snippet, int line) {
        return sources.line(snippet.id(), line).replaceFirst("(?s):.*", "") + " of its file: ";
    }

    /** What an accepted snippet still waits for, in JShell's words, such as "class Entry". */
    List<String> missing(Snippet snippet) {
        return snippet instanceof DeclarationSnippet declaration
                ? shell.unresolvedDependencies(declaration).sorted().toList() : List.of();
    }

    /** The simple names that the compiler could not find in a refused snippet. */
    List<String> unknownNames(Snippet snippet) {
        return shell.diagnostics(snippet)
                .map(error -> SYMBOL.matcher(error.getMessage(Locale.ENGLISH)))
                .filter(Matcher::find).map(symbol -> symbol.group(1)).toList();
    }

    /** A type without its packages and enclosing classes. */
    static String plain(String type) {
        return type.replaceAll("[\\w.$]*\\.", "");
    }
}
