package distsys.judge.grade;

import distsys.progress.Progress;
import distsys.run.JavaText;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The steps in putting a class on top of the learner's answer to an earlier exercise. */
public final class EarlierAnswer {

    private static final String TYPE = "\\b(?:class|record|enum|interface)\\s+";

    private EarlierAnswer() {}

    /** The last source that passed the final stage of an exercise; empty if there is none. */
    public static String source(Progress progress, String exercise) {
        Stage last = List.of(Exercises.named(exercise).getClass().getAnnotationsByType(Stage.class)).getLast();
        return progress.stages(exercise).getOrDefault(last.id(), "");
    }

    /** Also drops a package that precedes the name. */
    public static String renamed(String source, String from, String to) {
        return source.replaceAll("\\b(?:[a-z]+\\.)*" + Pattern.quote(from) + "\\b", Matcher.quoteReplacement(to));
    }

    /**
     * The earlier answer, with a prefix on each of its types that would hide one which the later class imports.
     * A Raft may well call a message {@code Append}, which is also one of the store's calls.
     *
     * @param answer the earlier answer's class, which keeps its name
     */
    public static String withoutClashes(String earlier, String answer, String later) {
        String result = earlier;
        String code = JavaText.code(later);
        String declarations = JavaText.code(earlier);
        for (Matcher found = Pattern.compile(TYPE + "([A-Z]\\w*)").matcher(declarations); found.find(); ) {
            int depth = declarations.chars().limit(found.start()).map(c -> c == '{' ? 1 : c == '}' ? -1 : 0).sum();
            // The later class sees top-level types, and inherits direct members.
            if (depth > 1 || found.group(1).equals(answer)) continue;
            String name = "\\b" + found.group(1) + "\\b";
            boolean isImported = Pattern.compile("(?<!\\.)" + name).matcher(code).find()
                    && !Pattern.compile(TYPE + name).matcher(code).find();
            if (isImported) result = result.replaceAll("(?<!Map\\.)" + name, "My$0");
        }
        return result;
    }

    /**
     * The two classes were written separately, so a package-private method that both declare is an accident.
     *
     * @param name what the learner calls {@code type}
     * @return advice on the first such method
     */
    public static Optional<String> overriddenHelper(Class<?> type, String name) {
        for (Method helper : type.getSuperclass().getDeclaredMethods()) {
            if ((helper.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED | Modifier.PRIVATE | Modifier.STATIC)) != 0) continue;
            for (Method own : type.getDeclaredMethods()) {
                if (own.getName().equals(helper.getName()) && Arrays.equals(own.getParameterTypes(), helper.getParameterTypes())) {
                    return Optional.of("Rename the method " + own.getName() + " in " + name + ": it would override the one in "
                            + type.getSuperclass().getSimpleName() + ".");
                }
            }
        }
        return Optional.empty();
    }
}
