package distsys.wild;

import distsys.wild.Said.Word;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A kind of line in a system's log: what it means, and how it reads. Its first group, if it has one, is the member that it is about. */
record Form(Word word, Pattern pattern) {

    /**
     * What the line says about members, by the first form that it has; null if nothing.
     *
     * @param before what the program puts before each line
     */
    static Said read(String line, List<Form> forms, Pattern before) {
        for (Form form : forms) {
            Matcher found = form.pattern.matcher(line);
            if (!found.matches()) continue;
            return new Said(form.word, found.groupCount() == 0 ? null : found.group(1), before.matcher(line).replaceFirst("").strip());
        }
        return null;
    }
}
