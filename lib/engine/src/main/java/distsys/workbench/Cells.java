package distsys.workbench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.judge.source.SavedText;
import distsys.model.Node;
import distsys.run.Imports;
import distsys.run.JavaText;
import distsys.run.tape.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SourceCodeAnalysis;
import jdk.jshell.SourceCodeAnalysis.CompletionInfo;
import jdk.jshell.TypeDeclSnippet;

/**
 * The declarations in a notebook's cells, as one ordinary Java source. Only what the wanted class leans on is taken, by name: another
 * class in the notebook may be half written. Nothing is executed. Of a name declared twice the last declaration counts, as in the notebook.
 */
public final class Cells {

    private static final Pattern MAGIC = Pattern.compile("(?m)^[ \\t]*%.*$"), WORD = Pattern.compile("[\\p{L}_$][\\p{L}\\p{N}_$]*");
    private static final Pattern EXTENDS = Pattern.compile("\\bclass\\s+\\S+\\s+extends\\s+([\\p{L}\\p{N}_$.]+)");
    private static final Pattern IMPORT = Pattern.compile("import\\s+(?:static\\s+)?([\\w.]+)\\.(\\w+|\\*)");
    private static final Pattern TYPE = Pattern.compile("\\b(?:class|record|enum|interface)\\s+([\\p{L}_$][\\p{L}\\p{N}_$]*)");
    private static final Pattern LESSON = Pattern.compile("(?m)^// %%.*$");
    /** The class around them all. */
    public static final String AROUND = "Cells";

    /** A declaration, and where it stands. */
    private record Declaration(String name, String source, String where, int line) {}

    private final Map<String, Declaration> declarations = new LinkedHashMap<>();
    private final Set<String> variables = new HashSet<>();
    private final List<String> imports = new ArrayList<>(Imports.lines());
    private final List<String> origins = new ArrayList<>();
    private final List<Source> sources = new ArrayList<>();

    /** The cells of a notebook, or of a lesson's text. */
    static Cells read(Path file) throws IOException {
        var cells = new Cells();
        cells.add(file, "");
        return cells;
    }

    /** The declarations that a kernel has evaluated. Lines are counted within each one. */
    public static Cells of(List<Snippet> snippets) {
        var cells = new Cells();
        for (Snippet snippet : snippets) cells.take(snippet, name(snippet), 1);
        return cells;
    }

    /** Adds a notebook, a lesson, or a Java file as one cell. Errors will begin with {@code label}, which may be empty. */
    public void add(Path file, String label) throws IOException {
        boolean isNotebook = file.toString().endsWith(".ipynb");
        String text = isNotebook ? "" : SavedText.of(Files.readAllBytes(file));
        if (isNotebook || isLesson(text)) {
            String prefix = label.isEmpty() ? "cell " : label + ", cell ";
            add(isNotebook ? notebook(file) : List.of(LESSON.split(text)), i -> prefix + (i + 1));
        } else {
            add(NodeJar.PACKAGE.matcher(text).replaceFirst(""), label);
        }
    }

    /** Adds one cell. */
    public void add(String cell, String label) {
        add(List.of(cell), _ -> label);
    }

    private void add(List<String> cells, IntFunction<String> labels) {
        try (JShell shell = JShell.builder().executionEngine("local").build()) {
            for (int i = 0; i < cells.size(); i++) {
                cell(shell.sourceCodeAnalysis(), MAGIC.matcher(cells.get(i)).replaceAll(""), labels.apply(i));
            }
        }
    }

    /** Whether a Java file is made of cells, as lessons are. */
    static boolean isLesson(String source) {
        return LESSON.matcher(source).find();
    }

    private static List<String> notebook(Path file) throws IOException {
        JsonNode root;
        try {
            root = new ObjectMapper().readTree(Files.readAllBytes(file));
        } catch (com.fasterxml.jackson.core.JsonProcessingException e) {
            throw new IllegalArgumentException(file + " is not a notebook: it is not valid JSON");
        }
        var sources = new ArrayList<String>();
        for (JsonNode cell : root.path("cells")) {
            if (!cell.path("cell_type").asText().equals("code")) continue;
            var text = new StringBuilder();
            if (cell.path("source").isTextual()) text.append(cell.path("source").asText());
            for (JsonNode line : cell.path("source")) text.append(line.asText());
            sources.add(text.toString());
        }
        if (sources.isEmpty()) throw new IllegalArgumentException(file + " has no code cells");
        return sources;
    }

    private void cell(SourceCodeAnalysis analysis, String source, String where) {
        int line = 1;
        for (String rest = source; !rest.isBlank(); ) {
            CompletionInfo info = analysis.analyzeCompletion(rest);
            String statement = info.source() == null || info.source().isEmpty() ? rest : info.source();
            try {
                for (Snippet snippet : analysis.sourceToSnippets(statement)) take(snippet, where, line);
            } catch (InternalError stumbled) {
                // Nothing is imported here, and over some expressions of unknown types the compiler itself falls (JDK 25: ArgumentAttr).
                byName(statement, where, line);
            }
            if (info.remaining() == null || info.remaining().length() >= rest.length()) return;
            line += (int) rest.substring(0, rest.length() - info.remaining().length()).chars().filter(c -> c == '\n').count();
            rest = info.remaining();
        }
    }

    private void take(Snippet snippet, String where, int line) {
        String source = snippet.source();
        switch (snippet.kind()) {
            case IMPORT -> imports.add(JavaText.code(source).replaceAll("[\\s;]+", " ").strip() + ";");
            case TYPE_DECL, METHOD -> declare(name(snippet), source, where, line);
            case VAR -> {
                if (JavaText.code(source).strip().startsWith("var ")) return;
                declare(name(snippet), source, where, line);
                variables.add(name(snippet));
            }
            case ERRONEOUS -> byName(source, where, line);                       // the compiler says what is wrong
            default -> { }
        }
    }

    private void declare(String name, String source, String where, int line) {
        variables.remove(name);
        declarations.put(name, new Declaration(name, source, where, line));
    }

    /** Takes a statement that could not be analysed, if it names a type. */
    private void byName(String source, String where, int line) {
        Matcher type = TYPE.matcher(JavaText.code(source));
        if (type.find()) declare(type.group(1), source, where, line);
    }

    private static String name(Snippet snippet) {
        return switch (snippet) {
            case TypeDeclSnippet type -> type.name();
            case jdk.jshell.MethodSnippet m -> m.name();
            case jdk.jshell.VarSnippet v -> v.name();
            default -> "";
        };
    }

    /** The classes that extend Node, directly or through others, and are not abstract, in their order. */
    public List<String> nodes() {
        return declarations.keySet().stream().filter(name -> !header(name).matches("(?s).*\\babstract\\b.*")).filter(name -> {
            List<String> ancestry = ancestry(name);
            return ancestry.size() > 1 && isLibraryNode(superclass(ancestry.get(ancestry.size() - 2)));
        }).toList();
    }

    /** The simple names of this class and its superclasses, up to the first one that no cell declares. */
    public List<String> ancestry(String name) {
        var names = new ArrayList<>(List.of(name));
        for (String above = superclass(name); !above.isEmpty() && !names.contains(above); above = superclass(above)) {
            names.add(above.substring(above.lastIndexOf('.') + 1));
        }
        return names;
    }

    /** As it is written; empty if there is none, or if no cell declares this class. */
    private String superclass(String name) {
        Matcher found = EXTENDS.matcher(declarations.containsKey(name) ? header(name) : "");
        return found.find() ? found.group(1) : "";
    }

    /** What precedes a declaration's body, without comments, annotations' arguments and type parameters. */
    private String header(String name) {
        String header = JavaText.code(text(name)).replaceAll("\\([^()]*\\)", " ").split("\\{", 2)[0];
        for (String longer = ""; !header.equals(longer); header = header.replaceAll("<[^<>]*>", " ")) longer = header;
        return header;
    }

    private boolean isLibraryNode(String name) {
        var candidates = new ArrayList<>(List.of(name));
        for (Matcher found = IMPORT.matcher(String.join("\n", imports)); found.find(); ) {
            if (found.group(2).equals("*") || found.group(2).equals(name.split("\\.")[0])) candidates.add(found.group(1) + "." + name);
        }
        for (String candidate : candidates) {
            String binaryName = candidate.replaceAll("(\\b[A-Z]\\w*)\\.", "$1\\$");
            try {
                if (Node.class.isAssignableFrom(Class.forName(binaryName, false, Cells.class.getClassLoader()))) return true;
            } catch (ClassNotFoundException | LinkageError elsewhere) {
                // Another import may have it.
            }
        }
        return false;
    }

    /** @throws IllegalArgumentException if no cell declares this name */
    public String text(String name) {
        if (declarations.containsKey(name)) return declarations.get(name).source();
        throw new IllegalArgumentException("there is no class " + name + " in the cells; there is " + String.join(", ", nodes()));
    }

    /** Gives a declaration another text, in the same place. */
    public void replace(String name, String text) {
        Declaration old = declarations.get(name);
        declare(name, text, old.where(), old.line());
    }

    /** The declarations in the latest {@link #source}, for the debugger. */
    public List<Source> sources() {
        return List.copyOf(sources);
    }

    /** The source that holds this class and all it leans on. */
    String source(String wanted) {
        return source(wanted, Set.of());
    }

    /** The names of the top-level variables that have a declared type. */
    Set<String> variables() {
        return new HashSet<>(variables);
    }

    /** The source without these declarations. */
    String source(String wanted, Set<String> omitted) {
        var needed = new LinkedHashSet<String>(List.of(wanted));
        for (var todo = new ArrayList<>(needed); !todo.isEmpty(); ) {
            Matcher word = WORD.matcher(JavaText.code(text(todo.removeLast())));
            while (word.find()) {
                String name = word.group();
                if (declarations.containsKey(name) && !omitted.contains(name) && needed.add(name)) todo.add(name);
            }
        }
        var out = new StringBuilder();
        origins.clear();
        sources.clear();
        for (String line : imports) line(out, line, "");
        line(out, "final class " + AROUND + " {", "");
        for (Declaration d : declarations.values()) {
            if (!needed.contains(d.name())) continue;
            sources.add(new Source(d.name(), d.source(), d.line(), origins.size()));
            int number = d.line();
            boolean first = true;
            for (String line : d.source().split("\n", -1)) {
                boolean opens = first && !line.isBlank() && !line.strip().startsWith("//") && !line.strip().startsWith("@")
                        && !line.strip().startsWith("/*") && !line.strip().startsWith("*");
                line(out, opens ? nested(line) : line, d.where() + ", line " + number++);
                first &= !opens;
            }
        }
        line(out, "}", "");
        return out.toString();
    }

    private void line(StringBuilder out, String line, String origin) {
        out.append(line).append('\n');
        origins.add(origin);
    }

    /** In the notebook it stands by itself; here it must not need an instance of what is around it. */
    private static String nested(String line) {
        return line.matches("\\s*(public\\s+|private\\s+|protected\\s+)?(static\\s+|record\\b|interface\\b|enum\\b|sealed\\s+interface\\b).*") ? line
                : line.replaceFirst("^(\\s*)(public\\s+|private\\s+|protected\\s+)?", "$1$2static ");
    }

    /** Where line {@code n} of {@link #source}, counted from 1, stands in the notebook; empty for what was added. */
    String origin(long n) {
        return n >= 1 && n <= origins.size() ? origins.get((int) n - 1) : "";
    }
}
