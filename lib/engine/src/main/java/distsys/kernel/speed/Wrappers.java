package distsys.kernel.speed;

import static distsys.kernel.speed.Shortcuts.call;
import static distsys.kernel.speed.Shortcuts.opened;
import static distsys.kernel.speed.Shortcuts.type;

import distsys.run.JavaText;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import jdk.jshell.JShell;
import jdk.jshell.MethodSnippet;
import jdk.jshell.Snippet;
import jdk.jshell.TypeDeclSnippet;

/**
 * Repairs how JShell names the classes that it wraps snippets in. Overloads that are compiled
 * together share a wrapper, which is named after all of them, as in {@code $JShell$5B_6}.
 */
final class Wrappers {

    private static final Method SET_WRAP, DEPENDENTS, CLASS_NAME, VERSION, REPLACE;
    private static final Field SNIPPET, OLD_SNIPPET, SHELL;

    static {
        try {
            SET_WRAP = opened(type("Unit").getDeclaredMethod("setWrap", Collection.class, Collection.class));
            DEPENDENTS = opened(type("SnippetMaps").getDeclaredMethod("getDependents", Snippet.class));
            CLASS_NAME = opened(Snippet.class.getDeclaredMethod("className"));
            VERSION = opened(Snippet.class.getDeclaredMethod("sequenceNumber"));
            REPLACE = opened(type("Unit").getDeclaredMethod("markForReplacement"));
            OLD_SNIPPET = opened(type("Unit").getDeclaredField("siOld"));
            SNIPPET = opened(type("Unit").getDeclaredField("si"));
            SHELL = opened(type("SnippetMaps").getDeclaredField("state"));
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private static final Pattern TYPE = Pattern.compile("\\b(static\\s[\\w\\s-]*?)?\\b(class|record|enum|interface)\\s+([\\p{L}\\w$]+)");
    private static final ThreadLocal<Boolean> NAMING = new ThreadLocal<>();

    private Wrappers() {}

    /** Initializes this class, so that a JDK that it doesn't fit is noticed before JShell is rewritten. */
    static void check() {}

    /**
     * JShell wraps a group in one pass, in which each unit imports the others by their current
     * names. An overload that comes later is then renamed, and the import leads to a class that is
     * stale or was never compiled. So the overloads get their names first.
     */
    static void nameOverloads(Object unit, Collection<?> except, Collection<?> group) throws Throwable {
        if (group.size() < 2 || NAMING.get() != null) return;
        NAMING.set(true);
        try {
            boolean isFirst = unit == group.iterator().next();
            String own = methodName(unit);
            for (Object other : group) {
                String name = methodName(other);
                // JShell wraps a broken method again by itself, but may compile another overload's copy of their wrapper.
                if (name != null && (isFirst || name.equals(own))) call(SET_WRAP, other, except, group);
            }
        } finally {
            NAMING.remove();
        }
    }

    /**
     * A shared wrapper keeps the old code of an edited or dropped overload, and stays imported for
     * the sake of the others. So they count as its dependents, and move to a new wrapper.
     */
    static List<Object> dependents(Object maps, Object snippet) throws Throwable {
        var all = new ArrayList<Object>((List<?>) call(DEPENDENTS, maps, snippet));
        if (!(snippet instanceof MethodSnippet method)) return all;
        for (MethodSnippet other : ((JShell) SHELL.get(maps)).methods().toList()) {
            if (other.name().equals(method.name()) && ((String) call(CLASS_NAME, other)).contains("_")) all.add(other);
        }
        return all;
    }

    /**
     * JShell first compiles an edited class under its old name. If a nested class has become
     * static, javac believes the class files of other snippets that it is still inner, and crashes
     * (openjdk/jdk#27665). Such a class would get a new name anyway, so we start with that.
     */
    static void renameIfNestingChanged(Object unit) throws Throwable {
        if (SNIPPET.get(unit) instanceof TypeDeclSnippet now && OLD_SNIPPET.get(unit) instanceof TypeDeclSnippet old && old != now
                && call(VERSION, now).equals(call(VERSION, old)) && !nestedTypes(now).equals(nestedTypes(old))) {
            call(REPLACE, unit);
        }
    }

    private static List<String> nestedTypes(Snippet snippet) {
        return TYPE.matcher(JavaText.code(snippet.source())).results().skip(1)
                .map(type -> (type.group(1) == null && type.group(2).equals("class") ? "inner " : "") + type.group(3)).toList();
    }

    private static String methodName(Object unit) throws IllegalAccessException {
        return SNIPPET.get(unit) instanceof MethodSnippet method ? method.name() : null;
    }
}
