package distsys.kernel;

import distsys.judge.grade.CellClasses;
import distsys.judge.grade.Drafts;
import distsys.model.Steps;
import distsys.progress.Progress;
import distsys.run.CellSources;
import distsys.run.world.Blame;
import distsys.see.Shown;
import distsys.see.touch.ErrorViews;
import distsys.see.touch.Responders;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.EvalException;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import jdk.jshell.TypeDeclSnippet;
import jdk.jshell.VarSnippet;
import org.dflib.jjava.jupyter.kernel.BaseKernel;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;

/**
 * Around the evaluation of each cell: the doors that {@link KernelHooks} opens lead here. Public because the kernel's
 * class calls it; not for cells.
 */
public final class Evaluation {

    /** A cell that gives marks. An autograder may take anything on stderr for a failed cell, so there it all goes to stdout. */
    private static final Pattern MARKED = Pattern.compile("\\bsubmit\\s*\\(\\s*\"");
    /** {@code display(x)} returns a random id, which is nobody's result even where it stands last. */
    private static final Pattern DISPLAY_LAST = Pattern.compile("(?m)^\\s*display\\(.*\\)\\s*;?\\s*\\z");

    private static final CellSources SOURCES = new CellSources();
    private static final Map<String, String> RESET = new TreeMap<>();                      // variable -> class redefined
    private static final Map<String, DeclarationSnippet> UNRESOLVED = new TreeMap<>();     // name -> snippet
    private static final Set<String> DEFINED = new TreeSet<>();                            // classes, by the cell that runs
    private static final MadeWith MADE = new MadeWith();
    private static final Discarded DISCARDED = new Discarded();
    private static final Overloads OVERLOADS = new Overloads();
    private static final Update UPDATE = Update.ofThisLibrary();
    private static final Map<String, String> COMMENTS = new ConcurrentHashMap<>(); // a check asks again for each failing run
    private static Explain explain;
    private static Method evaluate;
    private static JShell jshell;
    private static String cell = "";
    private static volatile String cellId = "";
    private static int depth;
    private static volatile CappedOutput printed; // by the cell that runs
    private static CellError inner; // of an evaluation inside a cell (a magic): the outer one must not explain it again

    private Evaluation() {}

    /** Evaluates a cell, or a piece of code for a magic inside one. */
    public static Object eval(Object evaluator, JShell jshell, String source) {
        if (WarmUp.defers(source)) return null;
        await();
        if (evaluate == null) listen(evaluator, jshell);
        if (WarmUp.isRunningHere()) return evalQuietly(evaluator, jshell, source);
        return depth > 0 ? evalInside(evaluator, jshell, source) : evalCell(evaluator, jshell, source);
    }

    /** Waits until the warm-up is over: JShell must not be asked two things at once. */
    public static void await() {
        WarmUp.await();
    }

    /** The same before a class path is set, but not for the empty one that the kernel sets at its start. */
    public static void awaitUnlessBlank(String path) {
        if (path != null && !path.isBlank()) WarmUp.await();
    }

    /** What was printed before a picture comes before it. */
    public static void beforePicture() {
        CappedOutput before = printed;
        if (before != null) before.publishBoth();
    }

    /** Why a declaration does not compile yet, or null if all do. {@code ./course jshell} asks at the end of each file. */
    public static String firstUnresolved() {
        return jshell.snippets().filter(snippet -> isUnresolved(jshell.status(snippet))).findFirst()
                .map(snippet -> explain.missing((DeclarationSnippet) snippet)).orElse(null);
    }

    private static boolean isUnresolved(Snippet.Status status) {
        return status == Snippet.Status.RECOVERABLE_DEFINED || status == Snippet.Status.RECOVERABLE_NOT_DEFINED;
    }

    /** Whoever knows what cells have defined; null before the first was evaluated. */
    static JShell jshell() {
        await();
        return jshell;
    }

    /**
     * A cell has been asked for. From now on the stop button is meant for it, even while it waits for the warm-up.
     *
     * @param id the front end's id of the cell; empty if it sends none
     */
    public static void nextCell(String id) {
        cellId = id;
        Steps.beginCell();
    }

    /** See {@link Overloads#keepOnly}. */
    static void keepOnly(Map<?, ?> sources) {
        if (jshell() != null) OVERLOADS.keepOnly(jshell, sources);
    }

    /** An error as the lines to show: what the kernel asks for when a cell has failed. */
    public static List<String> format(Object kernel, Throwable thrown) {
        StopOnError.failed();
        return (thrown instanceof CellError error ? error : Explain.other(thrown)).lines();
    }

    private static Object evalCell(Object evaluator, JShell jshell, String source) {
        SOURCES.begin(source);
        cell = source;
        inner = null;
        DEFINED.clear();
        COMMENTS.clear();
        Watch.cellBegins();
        PrintStream out = System.out;
        PrintStream err = System.err;
        PrintStream notes = Terminal.IS_USED ? Terminal.err() : MARKED.matcher(source).find() ? out : err;
        var cappedOut = new CappedOutput(out);
        var cappedErr = new CappedOutput(notes, cappedOut);
        printed = cappedOut;
        System.setOut(Terminal.IS_USED ? Terminal.out() : cappedOut.stream());
        System.setErr(Terminal.IS_USED ? notes : cappedErr.stream());
        depth++;
        try {
            Progress.here().runs(source);
            Responders.within(source);
            ErrorViews.begin();
            OVERLOADS.cellBegins(jshell, cellId, source);
            Object value = invoke(evaluator, jshell, source);
            Steps.meter().poll(); // a cell that only declares runs no code that would notice the stop, and Run All would go on
            return DISPLAY_LAST.matcher(source).find() ? null : rendered(value);
        } catch (Throwable e) { // errors too: a StackOverflowError in a learner's toString must not end the kernel
            CellError error = inner != null && mentions(e) ? inner : explain.explain(e);
            String why = error.getMessage().lines().findFirst().orElse("");
            String fate = Explain.isOfCompiler(e) ? "did not compile: " : "was not reached, since its cell ended before it: ";
            Drafts.failed(source, fate + why);
            Supplier<? extends Shown> view = ErrorViews.of((e.getCause() instanceof EvalException cause ? cause : e).getMessage());
            ErrorViews.FailedRun run = ErrorViews.failedRun();
            // A run that has ended early trips up the code that reads it, whose error would hide the learner's own.
            if (run != null && view == null && Explain.mayFollowFrom(run.sentence(), e)) {
                error = error.after(run.sentence());
                view = run.view();
            }
            showView(view);
            throw error;
        } finally {
            ErrorViews.end();
            DEFINED.forEach(Drafts::defined);
            depth--;
            System.out.flush();
            System.err.flush();
            System.setOut(out);
            System.setErr(err);
            printed = null;
            cappedOut.finish();
            definitions(jshell);
            OVERLOADS.cellEnds(jshell);
            MADE.cellEnds();
            DISCARDED.cellEnds();
            String update = UPDATE.note();
            if (!update.isEmpty()) Notes.add("update", update);
            cappedErr.finish();
            Notes.flush(notes);
        }
    }

    /** If a handler's failure has ended the cell, shows the debugger at that step. */
    private static void showView(Supplier<? extends Shown> view) {
        if (view == null) return;
        try {
            Steps.beginCell();
            BaseKernel.notebookKernel().display((DisplayData) rendered(view.get()));
        } catch (RuntimeException | Error e) { // the cell's own error matters more
            Notes.add("debugger", "the failing run cannot be shown: " + Explain.other(e).getMessage());
        }
    }

    /** For the warm-up: the first cell may be waiting with its own output streams in place already. */
    private static Object evalQuietly(Object evaluator, JShell jshell, String source) {
        try {
            return invoke(evaluator, jshell, source);
        } catch (Throwable e) {
            throw explain.explain(e);
        }
    }

    private static Object evalInside(Object evaluator, JShell jshell, String source) {
        SOURCES.enter(source);
        depth++;
        try {
            return invoke(evaluator, jshell, source);
        } catch (Throwable e) {
            inner = explain.explain(e);
            throw inner;
        } finally {
            SOURCES.leave();
            depth--;
        }
    }

    private static boolean mentions(Throwable outer) {
        return String.valueOf(outer.getMessage()).contains(String.valueOf(inner.getMessage()));
    }

    private static Object invoke(Object evaluator, JShell jshell, String source) throws Throwable {
        try {
            return evaluate.invoke(evaluator, jshell, source);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** Draws the value here, where an error in a learner's {@code toString} or picture is still the cell's. */
    private static Object rendered(Object value) {
        if (value == null || value instanceof DisplayData) return value;
        Watch.order(value, "this cell");
        return CappedResult.of(BaseKernel.notebookKernel().getRenderer().render(value));
    }

    private static void listen(Object evaluator, JShell jshell) {
        Evaluation.jshell = jshell;
        try {
            evaluate = evaluator.getClass().getMethod("eval", JShell.class, String.class);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
        explain = new Explain(jshell, SOURCES, MADE);
        Blame.lines(SOURCES::line);
        Blame.comments(Evaluation::comment);
        jshell.onSnippetEvent(event -> heard(event));
        jshell.onSnippetEvent(event -> {
            if (event.causeSnippet() == null && event.snippet() instanceof TypeDeclSnippet type && event.status().isActive()) {
                CellClasses.defined(type.name(), cell, () -> load(evaluator, type));
            }
        });
        jshell.onSnippetEvent(MADE::heard);
        jshell.onSnippetEvent(event -> DISCARDED.heard(jshell, event));
        Drafts.uses(MADE::used);
        CellClasses.snippets(() -> jshell().snippets().filter(snippet -> jshell().status(snippet).isActive()).toList());
    }

    private static String comment(String type, String method) {
        try {
            return COMMENTS.computeIfAbsent(type + "." + method, _ -> Members.comment(jshell, type, method));
        } catch (RuntimeException | LinkageError unavailable) { // a tab that is offline may lack the sources
            return "";
        }
    }

    /** Null while it needs something that is not defined. JShell gives it a new wrapper whenever a class that it uses changes. */
    private static Class<?> load(Object evaluator, TypeDeclSnippet type) {
        if (!jshell.status(type).isDefined()) return null;
        try {
            var loader = (ClassLoader) evaluator.getClass().getMethod("getClassLoader").invoke(evaluator);
            return Class.forName(jshell.sourceCodeAnalysis().wrapper(type).fullClassName() + "$" + type.name(), false, loader);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("class " + type.name() + " cannot be loaded", e);
        }
    }

    private static void heard(SnippetEvent event) {
        Snippet snippet = event.snippet();
        explain.heard(event);
        OVERLOADS.heard(jshell, event);
        if (event.causeSnippet() == null && event.status() != Snippet.Status.DROPPED) SOURCES.seen(snippet);
        SOURCES.compiled(jshell, snippet);
        if (snippet instanceof DeclarationSnippet changed && event.status().isActive()) Drafts.unresolved(changed.name(), "");
        if (event.causeSnippet() == null && snippet instanceof TypeDeclSnippet type && event.status().isDefined()) {
            DEFINED.add(type.name());
            Drafts.defined(type.name()); // at once: the cell may go on with grade(…)
        }
        if (event.causeSnippet() == null && snippet instanceof VarSnippet variable) RESET.remove(variable.name());
        if (snippet instanceof VarSnippet variable && event.causeSnippet() instanceof DeclarationSnippet cause
                && !cause.name().equals(variable.name())) {
            RESET.put(variable.name(), cause.name()); // null again, or, declared with var, gone
        } else if (snippet instanceof DeclarationSnippet declared && isUnresolved(event.status())) {
            UNRESOLVED.put(declared.name(), declared);
        }
    }

    /** Notes on definitions as they stand when the cell ends: what a later line of the cell repaired needs no note. */
    private static void definitions(JShell jshell) {
        var variables = new TreeMap<String, List<String>>();
        RESET.forEach((variable, type) -> variables.computeIfAbsent(type, t -> new ArrayList<>()).add(variable));
        RESET.clear();
        variables.forEach((type, names) -> Notes.add("reset", type, (names.size() == 1 ? "variable " : "variables ")
                + String.join(", ", names) + (names.size() == 1 ? " has" : " have") + " lost the value, because " + type
                + " was defined again; run the cell that sets " + (names.size() == 1 ? "it" : "them") + " once more"));
        UNRESOLVED.forEach((name, snippet) -> {
            if (isUnresolved(jshell.status(snippet))) {
                String why = explain.missing(snippet);
                if (why.startsWith("line ")) Drafts.unresolved(name, "In " + name + ", " + why.lines().findFirst().orElseThrow());
                else why.lines().skip(1).findFirst().ifPresent(unfit -> Drafts.unresolved(name, unfit)); // below "no longer fits"
                Notes.add("unresolved", name, why);
            }
        });
        UNRESOLVED.clear();
    }
}
