package distsys.kernel.speed;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.VarSnippet;

/**
 * Spares JShell work that changes no class file and no error message. {@code web/jvm/natives/jshell.js} does the same in a tab.
 * Public because {@code ShortcutHooks} makes JShell call it; not for cells. JShell's own types are package-private, hence the reflection.
 */
public final class Shortcuts {

    private static final Method ANALYZE, SNIPPET, SET_DIAGNOSTICS, SET_STATUS, RECORD_ERRORS, WRAPPED;
    private static final Constructor<?> NO_DIAGNOSTICS;
    private static final Field SHELL, INFERRED_TYPE;

    static {
        try {
            Class<?> unit = type("Unit");
            ANALYZE = opened(type("TaskFactory").getDeclaredMethod("analyze", Collection.class, type("TaskFactory$Worker")));
            SNIPPET = opened(unit.getDeclaredMethod("snippet"));
            SET_DIAGNOSTICS = opened(unit.getDeclaredMethod("setDiagnostics", type("DiagList")));
            SET_STATUS = opened(unit.getDeclaredMethod("setStatus", type("TaskFactory$AnalyzeTask")));
            RECORD_ERRORS = opened(unit.getDeclaredMethod("smashingErrorDiagnostics", type("TaskFactory$CompileTask")));
            WRAPPED = opened(type("GeneralWrap").getDeclaredMethod("wrapped"));
            NO_DIAGNOSTICS = opened(type("DiagList").getDeclaredConstructor());
            SHELL = opened(type("OuterWrapMap").getDeclaredField("state"));
            INFERRED_TYPE = opened(VarSnippet.class.getDeclaredField("fullTypeName"));
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** Not methods: their analysis also finds the overloads that they replace. */
    private static final Set<Snippet.Kind> COMPILED_FIRST =
            Set.of(Snippet.Kind.VAR, Snippet.Kind.EXPRESSION, Snippet.Kind.STATEMENT, Snippet.Kind.TYPE_DECL);
    private static final Pattern EARLIER = Pattern.compile("import static REPL\\.\\$JShell\\$\\w+\\.([^;]+); {2}");
    /** A name can be spelled with Unicode escapes, and with characters that javac ignores (JLS sections 3.3 and 3.8). */
    private static final Pattern DISGUISE = Pattern.compile("\\\\u|\\p{javaIdentifierIgnorable}");
    private static final ThreadLocal<Analysis> POSTPONED = new ThreadLocal<>();

    static {
        Wrappers.check();
    }

    private record Analysis(Object factory, Collection<?> wraps, Object worker) {
        Object run() throws Throwable {
            return call(ANALYZE, factory, wraps, worker);
        }
    }

    private Shortcuts() {}

    /**
     * Replaces {@code TaskFactory.analyze}. JShell analyzes a snippet and then compiles it, which analyzes it again. We assume that a
     * single snippet is valid, and make up for the analysis if it {@linkplain #failed fails to compile}. Warnings are lost, but the kernel
     * shows none for a valid snippet.
     */
    public static Object analyze(Object factory, Collection<?> wraps, Object worker, Set<?> units) throws Throwable {
        POSTPONED.remove();
        var analysis = new Analysis(factory, wraps, worker);
        Object unit = units.iterator().next();
        if (units.size() > 1 || !COMPILED_FIRST.contains(((Snippet) call(SNIPPET, unit)).kind())) return analysis.run();
        call(SET_DIAGNOSTICS, unit, NO_DIAGNOSTICS.newInstance());
        call(SET_STATUS, unit, (Object) null); // only a method's status needs the task
        POSTPONED.set(analysis);
        return null;
    }

    /** Replaces {@code Unit.smashingErrorDiagnostics}. True makes JShell try again with the snippets that are still defined. */
    public static boolean failed(Object unit, Object task) throws Throwable {
        Analysis postponed = POSTPONED.get();
        if (postponed == null) return (boolean) call(RECORD_ERRORS, unit, task);
        POSTPONED.remove();
        postponed.run();
        return true;
    }

    /** The imports that these snippets need. JShell imports every earlier snippet, and javac reads the class file of each. */
    public static String imports(Object wrapMap, String imports, List<?> wraps) throws Throwable {
        if (isCompleting()) return imports;
        var text = new StringBuilder();
        for (Object wrap : wraps) text.append(call(WRAPPED, wrap));
        String source = text.toString();
        // JShell resolves a variable's inferred type among the imports of the snippet that uses the variable.
        for (VarSnippet variable : ((JShell) SHELL.get(wrapMap)).variables().toList()) {
            if (source.contains(variable.name()) && INFERRED_TYPE.get(variable) instanceof String type) text.append(type);
        }
        if (DISGUISE.matcher(text).find()) return imports;
        String names = text + EARLIER.matcher(imports).replaceAll(""); // a clash with another import must remain an error
        return EARLIER.matcher(imports).replaceAll(line -> names.contains(line.group(1)) ? "$0" : "");
    }

    /** Completion offers names that the text doesn't have yet. Its frame follows two of ours and two of {@code OuterWrapMap}. */
    private static boolean isCompleting() {
        return StackWalker.getInstance()
                .walk(frames -> frames.limit(5).anyMatch(frame -> frame.getClassName().equals("jdk.jshell.SourceCodeAnalysisImpl")));
    }

    /** Runs before {@code Unit.setWrap}. This is a repair: see {@link Wrappers}. */
    public static void wrapping(Object unit, Collection<?> except, Collection<?> group) throws Throwable {
        Wrappers.renameIfNestingChanged(unit);
        Wrappers.nameOverloads(unit, except, group);
    }

    /** Replaces {@code SnippetMaps.getDependents}. This is a repair: see {@link Wrappers}. */
    public static List<?> dependents(Object maps, Object snippet) throws Throwable {
        return Wrappers.dependents(maps, snippet);
    }

    static Object call(Method method, Object receiver, Object... arguments) throws Throwable {
        try {
            return method.invoke(receiver, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** The class of this name in {@code jdk.jshell}. */
    public static Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName("jdk.jshell." + name, false, JShell.class.getClassLoader());
    }

    static <T extends AccessibleObject> T opened(T member) {
        member.setAccessible(true);
        return member;
    }
}
