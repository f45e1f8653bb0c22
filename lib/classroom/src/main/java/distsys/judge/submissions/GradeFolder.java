package distsys.judge.submissions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.classroom.GradeCommand;
import java.util.Set;

/**
 * Grades a class where there is only Java, as in a container or an autograder. It takes the
 * arguments of {@code ./course grade}, and passes them on as the request that the command sends.
 */
public final class GradeFolder {

    private static final Set<String> FLAGS = Set.of("--json", "--latest", "--per-student",
            "--replace-grades", "--without-isolation");

    private GradeFolder() {}

    public static void main(String[] args) throws Exception {
        System.exit(GradeCommand.run(request(args)));
    }

    /** A word that is neither an option nor its value is the place. */
    public static JsonNode request(String... words) {
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < words.length; i++) {
            String word = words[i];
            if (FLAGS.contains(word)) {
                request.put(word.substring(2), true);
            } else if (word.startsWith("--")) {
                request.withArray(word.substring(2)).add(++i < words.length ? words[i] : null);
            } else {
                request.withArray("place").add(word);
            }
        }
        return request;
    }
}
