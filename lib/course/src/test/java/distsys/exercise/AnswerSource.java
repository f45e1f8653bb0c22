package distsys.exercise;

import distsys.judge.edits.AnswerCode;
import distsys.run.Imports;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One top-level class, written as in a cell.
 *
 * @param text may begin with imports; those of every notebook are implied
 */
public record AnswerSource(String text) {

    private static final Pattern CLASS = Pattern.compile("(?m)^(?:final )?class (\\w+)");

    /** The same with one passage replaced. @throws IllegalArgumentException unless the text has that passage exactly once */
    public AnswerSource replace(String passage, String replacement) {
        int at = text.indexOf(passage);
        if (at < 0 || at != text.lastIndexOf(passage)) throw new IllegalArgumentException("not there exactly once: " + passage);
        return new AnswerSource(text.replace(passage, replacement));
    }

    /** The class, which counts its steps as a notebook's does. @throws IllegalArgumentException with the compiler's first error */
    public Class<?> load() {
        return Mechanical.countingSteps(code().compile());
    }

    /** The same for the library's compiler. */
    public AnswerCode code() {
        Matcher name = CLASS.matcher(text);
        if (!name.find()) throw new IllegalArgumentException("no line begins with \"class\"");
        return new AnswerCode(String.join(" ", Imports.lines()) + " ", text, "", name.group(1));
    }
}
