package distsys.run.rules;

import distsys.run.JavaText;
import distsys.run.tape.CellCode;
import distsys.run.tape.Source;
import distsys.run.tape.Sources;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A second copy of the classes that cells have defined, in which the lines marked {@code // RULE n} are gone. Only the snippets with
 * such a line are compiled again; subclasses and helpers link to them by name. The kernel makes the copies count steps, too.
 */
public final class WithoutRule extends ClassLoader {

    private static final Pattern WRAPPER = Pattern.compile("REPL[./]\\$JShell\\$\\w+");

    /** Causes can form a cycle. */
    private static final int MOST_CAUSES = 10;

    /** A line that was removed, and what its comment says after the number. */
    public record Line(String code, String name) {}

    private final TreeMap<String, byte[]> files = CellCode.files();
    private final List<Line> removed = new ArrayList<>();
    /** The snippets that call the switch. Their variable holds the switch itself, so it is not copied. */
    private final Set<String> callers = ConcurrentHashMap.newKeySet();
    /** One for all variables and lambdas, which may share objects. Guarded by this. */
    private final Transfer transfer = new Transfer(this);
    private volatile String refusal = "";

    /** Removes the rule from the code that this lambda can reach, which leaves out earlier versions of a class. */
    public WithoutRule(int rule, Object scenario) {
        super(scenario.getClass().getClassLoader());
        if (!files.containsKey(wrapperOf(scenario))) refuse("The rule switch works only in a cell of the course's kernel.");
        else for (String wrapper : reachedFrom(wrapperOf(scenario))) remove(rule, wrapper);
        if (removed.isEmpty()) {
            refuse("No line that this scenario uses is marked // RULE " + rule + ": restore the line, or choose another rule.");
        }
    }

    public List<Line> removed() {
        return List.copyOf(removed);
    }

    /** Why results of the copy must not be shown, or empty. Ask after running it, since variables are copied when they are first used. */
    public String refusal() {
        return refusal;
    }

    /** The same lambda, using the copies; null after a {@link #refusal}. */
    @SuppressWarnings("unchecked")
    public synchronized <F> F copyOf(F lambda) {
        callers.add(wrapperOf(lambda));
        try {
            return (F) transfer.copy(lambda);
        } catch (IOException | StackOverflowError e) {
            refuseToCopy("A local variable");
            return null;
        }
    }

    /**
     * Refuses if this, or one of its causes, says that the copies do not link. That is a fault of the copying, not an effect of the rule.
     * An exception in a static initializer can be an effect of the rule, so it does not count. Any thread may call this.
     *
     * @param thrown by the run without the rule
     */
    public void refuseIfUnlinked(Throwable thrown) {
        Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES)
                .filter(cause -> cause instanceof LinkageError && !isFromInitializer(cause)).findFirst()
                .ifPresent(error -> refuse("The classes cannot be loaded without the rule (" + error.getClass().getSimpleName()
                        + "): run the cells that define them again, and then this one."));
    }

    /** Each later use of such a class throws a {@link NoClassDefFoundError} (JLS section 12.4.2), whose cause is the first error. */
    private static boolean isFromInitializer(Throwable error) {
        return error instanceof ExceptionInInitializerError || error.getCause() instanceof ExceptionInInitializerError;
    }

    private void refuseToCopy(String variable) {
        refuse(variable + " cannot be copied to the run without the rule: create it inside the scenario, or in a method.");
    }

    private void refuse(String sentence) {
        if (refusal.isEmpty()) refusal = sentence;
    }

    private static String wrapperOf(Object lambda) {
        Matcher name = WRAPPER.matcher(lambda.getClass().getName());
        return name.lookingAt() ? name.group() : "";
    }

    /** A class file spells out the name of each class that it uses (JVMS section 4.4.1). */
    private List<String> reachedFrom(String start) {
        var reached = new ArrayList<>(List.of(start));
        for (int i = 0; i < reached.size(); i++) {
            for (byte[] file : files.subMap(reached.get(i), reached.get(i) + "$" + Character.MAX_VALUE).values()) {
                WRAPPER.matcher(new String(file, StandardCharsets.ISO_8859_1)).results().map(name -> name.group().replace('/', '.'))
                        .filter(name -> !reached.contains(name)).forEach(reached::add);
            }
        }
        return reached;
    }

    /** A line is emptied, so that the others keep their numbers in errors and in the debugger. */
    private void remove(int rule, String wrapper) {
        Pattern mark = Pattern.compile("// *RULE " + rule + "\\b:?(.*)\\s*");
        String wrapped = CellCode.wrapped(wrapper), changed = null;
        String[] unit = wrapped == null ? null : wrapped.split("\n", -1);
        for (Source source : Sources.ofCell(wrapper)) {
            String[] lines = source.text().split("\n", -1);
            for (MatchResult comment : JavaText.commentsAndLiterals(source.text())) {
                Matcher marked = mark.matcher(comment.group());
                if (unit == null || !marked.matches()) continue;
                String[] before = source.text().substring(0, comment.start()).split("\n", -1);
                int line = before.length - 1;
                if (before[line].isBlank()) continue;
                removed.add(new Line(before[line].strip(), marked.group(1).strip()));
                lines[line] = "// rule " + rule + " is off";
                unit[source.linesAbove() + line] = "";
                changed = source.name();
            }
            Sources.register(this, wrapper, new Source(source.name(), String.join("\n", lines), source.firstLine(), source.linesAbove()));
        }
        if (changed == null) return;
        String failure = changed + " does not compile without rule " + rule;
        Recompiler.compile(String.join("\n", unit), files).ifPresent(error -> refuse(failure + " (" + error + ")."));
    }

    @Override protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Class<?> type = findLoadedClass(name);
        if (type != null) return type;
        if (name.startsWith("REPL.") && !files.containsKey(name)) CellCode.files().forEach(files::putIfAbsent);   // from a later cell
        byte[] file = files.get(name);
        if (file == null) return super.loadClass(name, resolve);
        boolean outer = CellCode.DEFINES_COPY.get();
        CellCode.DEFINES_COPY.set(true);
        try {
            type = defineClass(name, file, 0, file.length);
        } finally {
            CellCode.DEFINES_COPY.set(outer);
        }
        if (WRAPPER.matcher(name).matches() && !callers.contains(name)) copyVariables(type);
        return type;
    }

    /** JShell keeps a variable in a static field of its snippet's class. */
    private void copyVariables(Class<?> wrapper) throws ClassNotFoundException {
        for (Field original : getParent().loadClass(wrapper.getName()).getFields()) {
            try {
                Field copy = wrapper.getField(original.getName());
                original.setAccessible(true);
                copy.setAccessible(true);
                copy.set(null, transfer.copy(original.get(null)));
            } catch (IOException | ReflectiveOperationException | StackOverflowError e) {
                refuseToCopy("The variable " + original.getName());
            }
        }
    }
}
