package distsys.classroom.files;

import distsys.model.CourseCommand;
import java.nio.file.Path;
import java.util.List;

/** What a command tells the instructor, on standard error. */
public final class Console {

    /** The number of items that are named where a list could be long. */
    private static final int NAMED = 10;

    private Console() {}

    /** One line, whatever students have called their folders. */
    public static void say(String line) {
        System.err.println(line.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?"));
    }

    /** The first few, and how many more there are. */
    public static String some(List<String> all) {
        return String.join("; ", all.subList(0, Math.min(NAMED, all.size())))
                + (all.size() <= NAMED ? "" : "; and " + (all.size() - NAMED) + " more");
    }

    /** As one word for a shell. */
    public static String quoted(String word) {
        return word.matches("[\\w./:=-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** The command that grades the week in this results folder again. */
    public static String gradeAgain(Path out) {
        String word = out.toString();
        return CourseCommand.of("grade") + " " + quoted(word.startsWith("-") ? "./" + word : word);
    }
}
