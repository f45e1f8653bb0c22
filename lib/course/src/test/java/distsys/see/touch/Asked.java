package distsys.see.touch;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.see.Shown;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;

/** Asks an output what a page would ask it. In questions, single quotes stand in for double ones. */
record Asked(String name) {

    /** The first responder of an output, apart from the cluster view with which a report begins. */
    static Asked of(Shown output) {
        var names = Pattern.compile("<distsys-live name=\"(?!view|report)([^\"]+)\"").matcher(output.html()).results();
        return new Asked(names.findFirst().orElseThrow().group(1));
    }

    JsonNode ask(String fields) {
        try {
            return new ObjectMapper().readTree(Responders.answer(("{'name': '" + name + "', " + fields + "}").replace('\'', '"')));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    JsonNode hello() {
        return ask("'hello': true");
    }

    JsonNode after(String... changes) {
        return ask("'changes': [" + String.join(", ", changes) + "]");
    }

    /** A change to the first message of this type on this link; {@code millis} is null for no duration. */
    static String change(String kind, String type, int from, int to, Long millis) {
        return "{'kind': '%s', 'message': {'type': '%s', 'from': %d, 'to': %d, 'nth': 1}, 'lasts': %s}"
                .formatted(kind, type, from, to, millis == null ? null : millis * 1_000_000);
    }
}
