package distsys.incident;

import distsys.exercise.oncall.OnCall;
import distsys.outage.Shift;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The class that a repair starts from: the record of a shift, and the code that was running, ready to be edited. */
final class Starter {

    /** Comments are wrapped to this many columns, which the exercise screen's editor shows on a laptop without wrapping them again. */
    private static final int WIDTH = 70;
    private static final Pattern JAVADOC = Pattern.compile("^( *)/\\*\\*(.*?)\\*/\n", Pattern.MULTILINE | Pattern.DOTALL);

    private Starter() {}

    /** The source of a class that compiles in the lesson, and behaves like the code that was running. */
    static String of(OnCall<?> exercise, Shift shift) {
        String[] parts = running(exercise.type()).split("public interface .*\n", 2);
        // The class inherits records and constants. A second declaration would hide them, so they are only quoted.
        String members = parts[1].replaceAll("(?m)^    (record .*|\\w+ [A-Z_]+ = .*)$", "    //   $1")
                .replaceAll("(?m)^    default ", "    @Override\n    public ");
        return comment("", "Goal: " + exercise.scenario().goal()) + "//\n" + plainComments(parts[0].substring(parts[0].indexOf("/**")))
                + "class " + exercise.answer() + " implements " + exercise.type().getSimpleName() + " {\n"
                + comment("    ", "Your shift, for the diagnosis and mitigation points. Leave it as is.")
                + "    public String record() {\n        return \"" + shift + "\";\n    }\n" + plainComments(members).stripTrailing();
    }

    /** Adds the repair task and the class to a page. */
    static Page handover(Page page, OnCall<?> exercise, Shift shift) {
        return page.heading("Now repair the code")
                .say("This class has the record of your shift and the code that was running. Put it in the lesson's exercise cell, and "
                        + "edit it until it meets the goal. The goal is the same for everyone, even if their shift had another cause.")
                .lines("starter", of(exercise, shift).lines().toList());
    }

    private static String plainComments(String source) {
        return JAVADOC.matcher(source).replaceAll(found -> Matcher.quoteReplacement(comment(found.group(1),
                found.group(2).replaceAll("\n *\\*", " ").replaceAll("\\{@\\w+ #?([^}]*)}", "`$1`"))));
    }

    private static String comment(String indent, String text) {
        var out = new StringBuilder(indent).append("//");
        for (String word : text.strip().split("\\s+")) {
            if (out.length() - out.lastIndexOf("\n") + word.length() > WIDTH) out.append('\n').append(indent).append("//");
            out.append(' ').append(word);
        }
        return out.append('\n').toString();
    }

    /** The library's jar carries its sources: see lib/course/pom.xml. */
    private static String running(Class<?> software) {
        try (InputStream in = Starter.class.getResourceAsStream("/META-INF/sources/" + software.getName().replace('.', '/') + ".java")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
