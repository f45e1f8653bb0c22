package distsys.slips;

import com.sun.source.tree.Tree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.Diag;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;

/** Finds the mistakes in code that JShell has rejected, or has accepted with unresolved references. */
public final class Slips {

    private static final int MOST = 5;

    private Slips() {}

    /** The snippet's first few mistakes. It compiles the snippet again, so call it only after an error. */
    public static List<Slip> in(JShell shell, Snippet snippet) {
        String source = snippet.source();
        List<Problem> problems = shell.diagnostics(snippet).filter(Diag::isError).map(d -> Problem.of(source, d.getCode(),
                d.getStartPosition(), d.getPosition(), d.getEndPosition(), d.getMessage(Locale.ENGLISH))).toList();
        List<Problem> syntax = problems.stream().filter(SyntaxSlips::covers).toList();
        if (!syntax.isEmpty()) return SyntaxSlips.in(source, syntax).stream().limit(MOST).toList();
        try (var code = new TypedSnippet(shell, snippet)) {
            var missing = new MissingTypes(shell, code);
            List<Slip> supertypes = missing.supertypes(snippet, problems);
            if (!supertypes.isEmpty()) return supertypes;
            var slips = new ArrayList<Slip>();
            for (Problem problem : problems.isEmpty() ? unresolved(shell, snippet, code) : problems) {
                if (problem.code().startsWith("not.exhaustive") && !slips.isEmpty()) continue; // a faulty case covers nothing
                Slip slip = problem.slip(source, missing.isWaiting(code.treeOf(problem)) ? null : advice(code, problem));
                // A misdeclared method is reported at its class too, and its own line is the more useful one.
                if (slip.advice() != null && problem.code().contains("override")) slips.removeIf(s -> slip.advice().equals(s.advice()));
                boolean isLineExplained = slips.stream().anyMatch(s -> s.line() == slip.line() && s.advice() != null);
                if (!isLineExplained && slips.size() < MOST) slips.add(slip);
            }
            return slips;
        } catch (IOException | RuntimeException e) { // javac makes no promises about the trees of erroneous code
            return problems.stream().limit(MOST).map(problem -> problem.slip(source, null)).toList();
        }
    }

    /** A missing or extra bracket or quote. It makes JShell split a cell in the wrong places, so look for it first. */
    public static Optional<Slip> unbalanced(String cell, int firstLine) {
        return Optional.ofNullable(Brackets.check(cell, firstLine));
    }

    /** Why JShell considers this text unfinished, although its brackets match. */
    public static Slip unfinished(String cell) {
        return SyntaxSlips.unfinished(cell);
    }

    /** The slip on which javac 25 crashes instead of reporting an error, if the cell has it. */
    public static Optional<Slip> crashing(String cell) {
        return SyntaxSlips.returnInForEach(cell);
    }

    /** JShell keeps only the names. We may miss more than it does, since we don't see jars that a cell has added. */
    private static List<Problem> unresolved(JShell shell, Snippet snippet, TypedSnippet code) {
        if (!(snippet instanceof DeclarationSnippet declared)) return List.of();
        List<String> names = shell.unresolvedDependencies(declared).map(name -> name.replaceAll("^\\S+ |\\(.*", "")).toList();
        return code.problems().stream().filter(problem -> problem.code().startsWith("cant.resolve")
                && names.contains(TypedSnippet.name(code.treeOf(problem)))).toList();
    }

    private static String advice(TypedSnippet code, Problem problem) {
        Tree tree = code.treeOf(problem);
        if (tree == null) return null;
        String advice = new NameSlips(code).advice(problem.code(), tree);
        if (advice == null) advice = new TypeSlips(code).advice(problem.code(), tree);
        return advice != null ? advice : new StructureSlips(code).advice(problem.code(), tree);
    }
}
