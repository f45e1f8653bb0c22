package distsys.kernel;

import distsys.judge.grade.Drafts;
import distsys.model.Steps;
import distsys.platform.Platform;
import distsys.run.CellSources;
import distsys.run.world.Frames;
import distsys.slips.RunTimeSlips;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.Diag;
import jdk.jshell.EvalException;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import jdk.jshell.UnresolvedReferenceException;

/** Errors in the learner's terms: what happened, then where, with none of the kernel's or JShell's own frames. */
final class Explain {

    private static final int FRAMES = 6;
    /** A run that failed says by itself who did what, and when. */
    private static final String NODE_FAILURE = "distsys.Run$NodeFailure";
    /** What no class or library is said to lack, but the notebook. */
    private static final Pattern MISSING = Pattern.compile(
            "cannot find symbol: (?:class|variable|method) ([\\p{L}\\p{N}_$]+)(?:\\([^)]*\\))?");

    private final JShell jshell;
    private final CellSources sources;
    private final MadeWith made;
    /** The declarations that compiled until something else changed, with the name of what changed. */
    private final Map<DeclarationSnippet, String> broken = new LinkedHashMap<>();

    Explain(JShell jshell, CellSources sources, MadeWith made) {
        this.made = made;
        this.jshell = jshell;
        this.sources = sources;
    }

    /** Call for every event of JShell. */
    void heard(SnippetEvent event) {
        if (!(event.snippet() instanceof DeclarationSnippet declared) || declared.kind() == Snippet.Kind.VAR) return;
        if (event.status() == Snippet.Status.VALID || !event.status().isActive()) broken.remove(declared);
        else if (event.previousStatus() == Snippet.Status.VALID && event.causeSnippet() instanceof DeclarationSnippet cause) {
            broken.put(declared, cause.name());
        }
    }

    /** Whatever evaluating a cell threw, as the error to show. */
    CellError explain(Throwable thrown) {
        if (thrown instanceof CellError error) return error;
        Throwable cause = thrown.getCause();
        if (cause instanceof EvalException exception) return runtime(exception);
        if (cause instanceof UnresolvedReferenceException exception) return unresolved(exception);
        // The kernel's own exceptions are not on our compile path.
        return switch (thrown.getClass().getSimpleName()) {
            case "CompilationException" -> compile((SnippetEvent) get(thrown, "getBadSnippetCompilation"));
            case "IncompleteSourceException" -> incomplete();
            case "InternalError" -> {
                List<String> lines = ifAvailable(() -> SlipText.crashing(sources));
                yield lines.isEmpty() ? other(thrown) : error(lines);
            }
            case "EvaluationInterruptedException" -> new CellError("stopped", List.of());
            case "EvaluationTimeoutException" -> new CellError("this cell took longer than the kernel allows", List.of());
            default -> String.valueOf(thrown.getMessage()).startsWith("No result with key")
                    ? new CellError("return works only inside a method; a cell's value is its last expression", List.of())
                    : other(thrown);
        };
    }

    /** Whether the code was never run. */
    static boolean isOfCompiler(Throwable thrown) {
        return List.of("CompilationException", "IncompleteSourceException", "InternalError").contains(thrown.getClass().getSimpleName());
    }

    /** Whether running code threw this, and it reports neither that failure of a run nor another. */
    static boolean mayFollowFrom(String failure, Throwable thrown) {
        return thrown.getCause() instanceof EvalException exception && !exception.getExceptionClassName().equals(NODE_FAILURE)
                && !String.valueOf(exception.getMessage()).contains(failure);
    }

    /** An error that did not come through JShell: a magic, a picture that cannot be drawn, a toString that throws. */
    static CellError other(Throwable thrown) {
        var where = new ArrayList<String>();
        for (StackTraceElement frame : thrown.getStackTrace()) {
            if (frame.getClassName().startsWith("REPL.") && where.size() < FRAMES) {
                String line = "    in " + Names.place(frame.getClassName(), frame.getMethodName());
                if (!where.contains(line)) where.add(line);
            }
        }
        return new CellError(sentence(thrown.getClass().getName(), thrown.getMessage(), List.of()), where);
    }

    private CellError runtime(EvalException exception) {
        if (exception.getExceptionClassName().endsWith("SPIResolutionException")) return unresolvedIn(exception);
        List<String> where = frames(exception.getStackTrace());
        String sentence = sentence(exception.getExceptionClassName(), exception.getMessage(), where);
        var lines = new ArrayList<>(where);
        Set<Throwable> seen = new LinkedHashSet<>();
        for (Throwable cause = exception.getCause(); cause != null && seen.add(cause) && seen.size() < 4; cause = cause.getCause()) {
            if (cause instanceof UnresolvedReferenceException missing) return unresolved(missing);
            if (cause instanceof EvalException inner && isMagic(exception)) return runtime(inner);
            if (cause instanceof EvalException inner) {
                List<String> from = frames(inner.getStackTrace());
                if (from.isEmpty() && inner.getMessage() != null && sentence.contains(inner.getMessage())) continue;       // all is said
                lines.add("caused by " + sentence(inner.getExceptionClassName(), inner.getMessage(), List.of()));
                lines.addAll(from);
            }
        }
        EvalException root = exception.getCause() instanceof EvalException inner ? inner : exception;
        String said = root.getMessage() == null || root.getMessage().equals("null") ? "" : Names.plain(root.getMessage());
        List<String> unfit = brokenInUse(); // a run survives its broken nodes, and only what reads it throws
        lines.addAll(unfit);
        if (unfit.isEmpty() && root.getExceptionClassName().startsWith("java.")) {
            lines.addAll(ifAvailable(() -> RunTimeSlips.advice(root.getExceptionClassName(), said).lines().map(s -> s + ".").toList()));
        }
        return new CellError(sentence, lines);
    }

    private List<String> brokenInUse() {
        if (broken.isEmpty()) return List.of();
        Set<String> used = made.usedBy(sources.current().source());
        return broken.keySet().stream().filter(one -> used.contains(one.name())).flatMap(one -> missing(one).lines()).toList();
    }

    /** A tab that is offline may be unable to download the classes that explain slips. The error must be shown all the same. */
    private static List<String> ifAvailable(Supplier<List<String>> explanation) {
        try {
            return explanation.get();
        } catch (RuntimeException | Error e) {
            return List.of();
        }
    }

    /** The kernel wraps what a magic throws; what counts is inside. */
    private static boolean isMagic(EvalException exception) {
        return String.valueOf(exception.getMessage()).startsWith("Exception running ");
    }

    private static String sentence(String type, String message, List<String> where) {
        String said = message == null || message.equals("null") ? "" : Names.plain(message); // the kernel turns null into "null"
        if (type.equals(Steps.Stopped.class.getName())) return "stopped";
        if (type.equals(Steps.StepsExhausted.class.getName()) || type.equals(Watch.ExitRefused.class.getName())
                || type.equals(CellError.class.getName()) || type.equals(NODE_FAILURE)
                || type.endsWith(".UndefinedMagicException")) return said;
        String first = where.isEmpty() ? "a method" : where.getFirst().strip().replaceFirst("^in ", "").replaceFirst(", line.*", "");
        return switch (type) {
            case "java.lang.StackOverflowError" -> "StackOverflowError: " + overflow(first.startsWith("line") ? "a method" : first);
            case "java.lang.AssertionError" -> said.isEmpty() ? asserted(where) : "AssertionError: " + said;
            case "java.lang.OutOfMemoryError" -> "OutOfMemoryError: the memory is full; does something grow without bound?";
            case "java.lang.ClassCastException" -> "ClassCastException: " + said + stale(said);
            default -> simpleName(type) + (said.isEmpty() ? "" : ": " + said);
        };
    }

    private static String overflow(String method) {
        return Platform.current().whyStackOverflows(method).orElse(method + " calls itself without an end?");
    }

    /** An assertion without words: what it says in Java is what does not hold. */
    private static String asserted(List<String> where) {
        String line = where.isEmpty() ? "" : where.getFirst();
        int at = line.indexOf("assert ");
        return "AssertionError: this does not hold"
                + (at < 0 ? "" : ": " + line.substring(at + "assert ".length()).replaceFirst(";.*$", ""));
    }

    /** "class B cannot be cast to class B": one of the two is from before the class was defined again. */
    private static String stale(String said) {
        String[] words = said.split(" cannot be cast to ");
        return words.length == 2 && words[0].equals(words[1])
                ? "; the object was made before its class was defined again: run the cell that makes it once more" : "";
    }

    private static String simpleName(String type) {
        return type.startsWith("REPL.") ? Names.type(type) : type.substring(type.lastIndexOf('.') + 1).replace('$', '.');
    }

    private List<String> frames(StackTraceElement[] trace) {
        var lines = new LinkedHashSet<String>(); // a recursion shows each of its frames once
        for (StackTraceElement frame : trace) {
            String file = frame.getFileName();
            if (file == null || !file.startsWith("#") || lines.size() == FRAMES) continue;
            StackTraceElement original = Frames.original(frame);
            if (original.getLineNumber() < 1) continue;         // JShell would translate an unknown line into the first
            String version = sources.version(original), snippet = version.isEmpty() ? file.substring(1) : version;
            String line = sources.line(file.substring(1), frame.getLineNumber(), original);
            if (line.isEmpty()) continue;
            String place = Names.place(frame.getClassName(), original.getMethodName());
            lines.add("    " + (place.equals("this cell")
                    ? sources.isCurrent(snippet) ? line : "in an earlier cell, " + line
                    : "in " + place + ", " + line));
        }
        return new ArrayList<>(lines);
    }

    private CellError unresolved(UnresolvedReferenceException exception) {
        return new CellError(missing(exception.getSnippet()), frames(exception.getStackTrace()));
    }

    /** The exception travelled through library code, and JShell lost track of whose body it was: name all candidates. */
    private CellError unresolvedIn(EvalException exception) {
        String sentence = jshell.snippets()
                .filter(s -> s instanceof DeclarationSnippet d && jshell.status(s) == Snippet.Status.RECOVERABLE_DEFINED
                        && (broken.containsKey(d) || jshell.unresolvedDependencies(d).findAny().isPresent()))
                .map(s -> missing((DeclarationSnippet) s)).sorted().collect(Collectors.joining("\n"));
        return new CellError(sentence.isEmpty() ? "your code uses a name that is not defined (yet)" : sentence,
                frames(exception.getStackTrace()));
    }

    /** Only a line of the running cell starts with "line", since the site's editor underlines those. */
    String missing(DeclarationSnippet snippet) {
        if (!sources.isCurrent(snippet.id())) {
            String unfit = unfit(snippet);
            if (!unfit.isEmpty()) return unfit;
            String known = Drafts.unresolved(snippet.name());
            return known.isEmpty() ? missingNames(snippet) : known;
        }
        List<String> lines = ifAvailable(() -> SlipText.of(jshell, sources, snippet,
                message -> diagnosis(message) + cure(diagnosis(message))));
        return lines.isEmpty() ? missingNames(snippet) : String.join("\n", lines);
    }

    /** The lines of an earlier cell that a change has broken; empty if there are none. */
    private String unfit(DeclarationSnippet snippet) {
        String name = snippet.name(), changed = broken.get(snippet);
        // If what changed doesn't compile itself, the mistake is there.
        if (jshell.snippets().noneMatch(s -> s instanceof DeclarationSnippet d && d.name().equals(changed)
                && jshell.status(s).isDefined())) return "";
        List<String> lines = ifAvailable(() -> SlipText.of(jshell, sources, snippet, Explain::diagnosis));
        if (lines.isEmpty()) return "";
        return name + (changed.equals(name) ? " no longer compiles" : " no longer fits " + changed)
                + "; correct these lines, and run their cell again:\n" + lines.stream()
                .map(line -> line.startsWith("line ") ? "In " + name + ", " + line : line).collect(Collectors.joining("\n"));
    }

    private String missingNames(DeclarationSnippet snippet) {
        List<String> names = jshell.unresolvedDependencies(snippet).map(Explain::dependency).sorted().distinct().toList();
        String user = switch (snippet.kind()) {
            case METHOD -> "your method " + snippet.name();
            case TYPE_DECL -> "your class " + snippet.name();
            default -> snippet.name();
        };
        if (names.isEmpty()) return user + " waits for a type that is not complete; run its cell again when it is";
        return user + " uses " + String.join(" and ", names) + ", which " + (names.size() == 1 ? "is" : "are")
                + " not defined (yet): a typo, or a cell still to be run?";
    }

    private static String dependency(String said) { // "variable foo", "method foo(int)", "class Foo"
        return "`" + said.replaceFirst("^(?:variable|class|interface|enum|record|method) ", "") + "`";
    }

    private CellError compile(SnippetEvent event) {
        Snippet snippet = event.snippet();
        var lines = new ArrayList<>(ifAvailable(() -> SlipText.unbalanced(sources)));
        if (!lines.isEmpty()) return error(lines);
        Diag first = jshell.diagnostics(snippet).filter(Diag::isError).findFirst().orElse(null);
        if (first == null) {
            return error((snippet instanceof DeclarationSnippet own ? missing(own) : "this cell does not compile").lines().toList());
        }
        String message = diagnosis(first.getMessage(Locale.ENGLISH));
        lines.addAll(ifAvailable(() -> SlipText.of(jshell, sources, snippet, said -> diagnosis(said) + CellSources.remedy(said))));
        if (lines.isEmpty()) {
            long above = snippet.source().chars().limit(Math.max(0, first.getPosition())).filter(c -> c == '\n').count();
            lines.add("line " + (sources.firstLine(snippet) + above) + ": " + message);
        }
        if (!lines.getFirst().contains(": write ")) lines.addAll(Math.min(3, lines.size()), remedy(message));
        return error(lines);
    }

    private static CellError error(List<String> lines) {
        return new CellError(lines.getFirst(), lines.subList(1, lines.size()));
    }

    /** A name that no cell has defined so far: after a restart that is every name of the notebook. */
    private List<String> remedy(String message) {
        Matcher missing = MISSING.matcher(message);
        if (!missing.matches()) return List.of();
        String name = missing.group(1);
        String draft = Drafts.why(name), lost = made.lost(name);
        if (!lost.isEmpty()) return List.of(lost);
        Optional<Snippet> waiting = jshell.snippets().filter(s -> s instanceof DeclarationSnippet d && d.name().equals(name)
                && jshell.status(s) == Snippet.Status.RECOVERABLE_NOT_DEFINED).findAny();
        if (waiting.isPresent()) return List.of(missing((DeclarationSnippet) waiting.get()));
        return List.of(!draft.isEmpty() ? "The last version of " + name + " " + draft : LibraryImports.adviceOn(name).orElse(
                "No cell that has run defines " + name + ". Run the cells above once, as after each restart; or is it a typo?"));
    }

    /** What follows the diagnosis of an unknown name inside a class or a method. */
    private static String cure(String diagnosis) {
        Matcher missing = MISSING.matcher(diagnosis);
        return (missing.lookingAt() ? LibraryImports.adviceOn(missing.group(1)) : Optional.<String>empty()).map(advice -> ". " + advice)
                .orElse("; check the spelling, declare it, or run the cell that defines it");
    }

    /** javac's message on one line, without its remarks about JShell's wrappers. */
    private static String diagnosis(String message) {
        var out = new StringBuilder();
        for (String line : Names.plain(message).lines().map(String::strip).toList()) {
            if (line.isEmpty() || line.matches("location: class( this cell)?")) continue;
            String part = line.replaceFirst("^symbol: +", "").replaceFirst("^location: +", "in ");
            out.append(out.isEmpty() ? "" : part.startsWith("(") ? " " : out.charAt(out.length() - 1) == ':' ? " " : line.startsWith("symbol") ? ": " : ", ").append(part);
        }
        return out.toString();
    }

    private CellError incomplete() {
        List<String> lines = ifAvailable(() -> SlipText.unbalanced(sources));
        if (lines.isEmpty()) lines = ifAvailable(() -> SlipText.unfinished(sources));
        return error(lines.isEmpty() ? List.of("this cell is unfinished: a bracket, a quote or a semicolon is missing") : lines);
    }

    private static Object get(Object holder, String getter) {
        try {
            return holder.getClass().getMethod(getter).invoke(holder);
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }
}
