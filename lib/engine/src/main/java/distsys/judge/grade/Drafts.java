package distsys.judge.grade;

import distsys.run.JavaText;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Classes of which the notebook's last version is not in force: its cell was run, and did not compile or ended before it. The name then
 * still means the version before, and a verdict on that one would be taken for one on what was just written.
 */
public final class Drafts {

    private static final Pattern TYPE = Pattern.compile("[{}]|\\b(?:class|record|enum|interface)\\s+([\\p{L}_$][\\p{L}\\p{N}_$]*)");

    private static final Map<String, String> FAILED = new TreeMap<>();
    private static final Map<String, String> UNRESOLVED = new TreeMap<>();
    private static final Map<String, Integer> CHANGES = new TreeMap<>();
    private static Function<String, Set<String>> uses = name -> Set.of();

    private Drafts() {}

    /**
     * A cell ended with an error. Those of its classes that were defined before that must be {@linkplain #defined told} after it.
     *
     * @param why what became of the others: {@code did not compile: line 3: …}
     */
    public static synchronized void failed(String cell, String why) {
        int depth = 0;
        for (Matcher m = TYPE.matcher(JavaText.code(cell)); m.find(); ) {
            if (m.group().equals("{")) depth++;
            else if (m.group().equals("}")) depth--;
            else if (depth == 0) FAILED.put(m.group(1), why);
        }
    }

    /** This class is now what its last version says. */
    public static synchronized void defined(String name) {
        FAILED.remove(name);
    }

    /** Records where a class or method that JShell has accepted uses an unknown name; empty if it no longer does. */
    public static synchronized void unresolved(String name, String where) {
        UNRESOLVED.put(name, where);
    }

    /** What was recorded for this class or method, or an empty string. */
    public static synchronized String unresolved(String name) {
        return UNRESOLVED.getOrDefault(name, "");
    }

    /** The same as a sentence, for the code that threw JShell's exception: a method, or a class such as "REPL.$JShell$17$Mine". */
    static String unresolvedIn(Throwable thrown) {
        StackTraceElement[] frames = thrown.getStackTrace();
        String[] parts = frames.length == 0 ? new String[0] : frames[0].getClassName().split("\\$");
        String where = parts.length < 3 ? "" : unresolved(parts.length > 3 ? parts[3] : frames[0].getMethodName());
        return where.isEmpty() ? "Your class uses a name that is not defined (yet): a typo, or a cell still to be run?" : ended(where);
    }

    static String ended(String sentence) {
        return sentence.endsWith("?") || sentence.endsWith(".") ? sentence : sentence + ".";
    }

    /** From now on this knows which of the notebook's classes a class uses, directly or through others. */
    public static synchronized void uses(Function<String, Set<String>> known) {
        uses = known;
    }

    /** What to say of a class whose last version is not in force, or that of a class it uses; empty if all are. */
    static synchronized String problem(Class<?> answer) {
        for (Class<?> c = answer; c != null; c = c.getEnclosingClass()) {
            String name = c.getSimpleName(), why = why(name);
            if (!why.isEmpty()) return "Your last version of " + name + " " + ended(why);
            for (String used : new TreeSet<>(uses.apply(name))) {
                if (!why(used).isEmpty()) return "Your last version of " + used + ", which " + name + " uses, " + ended(why(used));
            }
        }
        return "";
    }

    /** Why the last version of this class is not in force; empty if it is. */
    public static synchronized String why(String name) {
        return FAILED.getOrDefault(name, "");
    }

    /** This class, or one that it uses, was defined again with another text. */
    public static synchronized void changed(String name) {
        CHANGES.merge(name, 1, Integer::sum);
    }

    /** How often {@link #changed} was told of the class or one around it; 0 outside a notebook. */
    public static synchronized int changes(Class<?> answer) {
        int changes = 0;
        for (Class<?> c = answer; c != null; c = c.getEnclosingClass()) changes += CHANGES.getOrDefault(c.getSimpleName(), 0);
        return changes;
    }
}
