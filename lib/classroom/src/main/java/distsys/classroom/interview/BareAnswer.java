package distsys.classroom.interview;

import distsys.judge.edits.AnswerCode;
import distsys.judge.grade.Exercise;
import distsys.judge.source.Definitions;
import distsys.judge.source.Replay;
import distsys.run.Imports;
import distsys.run.JavaText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An answer and what it uses from the other cells or files, as one unit without comments. */
final class BareAnswer {

    /** The agent counts the steps of the classes below JShell's package. */
    private static final String PACKAGE = "REPL.interview";
    /** Holds the methods and variables that a notebook declares outside of any class. */
    private static final String HELPERS_BEGIN = "class Cells$ {\n", HELPERS_END = "}";
    /** A declaration's annotations and modifiers. */
    private static final Pattern PREFIX = Pattern.compile("^(?:@[\\w.]+(?:\\([^()]*\\))?\\s*"
            + "|(?:public|protected|private|static|final|abstract|sealed|non-sealed)\\s+)++");
    /** JShell ignores these at the top level, where a file does not allow them. */
    private static final String IGNORED = "\\b(?:static|private|protected)\\s+";
    /** A field cannot be a {@code var}. */
    private static final Pattern VAR = Pattern.compile("^(?:final\\s+)?var\\s+(\\w+)");

    private BareAnswer() {}

    /** @throws IllegalArgumentException with a clause, if no usable class has this name */
    static AnswerCode of(List<String> cells, String className, Exercise exercise) {
        String outer = className.split("\\.")[0];
        List<Replay.Piece> pieces =
                Definitions.pieces(cells.stream().map(BareAnswer::withoutComments).toList());
        List<Replay.Part> parts = Replay.of(pieces, outer);
        var imports = new ArrayList<>(Imports.lines());
        imports.add("import " + exercise.type().getPackageName() + ".*;");
        var types = new ArrayList<String>();
        for (Replay.Piece piece : Replay.members(pieces, outer)) {
            if (piece.mentions().isType()) types.add(declared(piece));
        }
        if (types.isEmpty()) throw new IllegalArgumentException("it has no class " + className);
        // As in a notebook, a later declaration replaces an earlier one.
        var helpers = new LinkedHashMap<String, String>();
        for (int at = 0; at < pieces.size(); at++) {
            Replay.Piece piece = pieces.get(at);
            if (piece.imports()) imports.add(piece.source().strip().replaceAll("\\s+", " "));
            boolean isHelper = !piece.mentions().isType() && !piece.declares().isEmpty();
            if (isHelper && parts.get(at) == Replay.Part.WHOLE) {
                Matcher untyped = VAR.matcher(declared(piece));
                if (untyped.find()) {
                    throw new IllegalArgumentException("we cannot tell the type of its variable "
                            + untyped.group(1) + "; replace var with the type");
                }
                helpers.put(declared(piece).split("[{=]")[0].strip(), "static " + declared(piece));
            }
        }
        imports.add("import static " + PACKAGE + ".Cells$.*;");
        return new AnswerCode("package " + PACKAGE + "; " + String.join(" ", imports) + " ",
                String.join("\n\n", types) + "\n",
                HELPERS_BEGIN + String.join("\n", helpers.values()) + HELPERS_END,
                PACKAGE + "." + className.replace('.', '$'));
    }

    /** Those methods and variables, for a listing. */
    static String helpersIn(AnswerCode code) {
        String tail = code.tail();
        return "\n" + tail.substring(HELPERS_BEGIN.length(), tail.length() - HELPERS_END.length());
    }

    private static String declared(Replay.Piece piece) {
        return PREFIX.matcher(piece.source().strip()).replaceFirst(
                prefix -> Matcher.quoteReplacement(prefix.group().replaceAll(IGNORED, "")));
    }

    /** A line that held only a comment is left out, and so are repeated blank lines. */
    private static String withoutComments(String cell) {
        return JavaText.withoutComments(cell.replaceAll("(?m)^[ \\t]*//(?!.*\\*/).*\\R", "")).lines()
                .map(line -> line.replace("\t", "    ").stripTrailing())
                .collect(Collectors.joining("\n")).replaceAll("\n{3,}", "\n\n");
    }
}
