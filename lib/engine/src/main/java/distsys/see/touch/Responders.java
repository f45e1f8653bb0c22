package distsys.see.touch;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.see.text.Markup;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/** The outputs of this JVM that can be asked something, by the names that their HTML carries. The least recently used are forgotten. */
public final class Responders {

    /** Answers the questions of one output. */
    public interface Responder {
        /** The first answer, with the {@code script} that asks the others; null if the output has nothing to offer after all. */
        ObjectNode hello();

        /** The answer to any later question. */
        ObjectNode answer(JsonNode question);
    }

    /** Far more than a lesson shows, and a bound on what a loop in a cell can keep alive. */
    private static final int MOST = 100;
    private static final Map<String, Responder> ALL = new Latest<>(MOST), PERMANENT = new HashMap<>();

    private static volatile String cell = "";

    private Responders() {}

    /** For the kernel: this cell begins to run. */
    public static void within(String source) {
        cell = source;
    }

    /** A name that is the same in every build. */
    static String name(String kind, Object... parts) {
        var text = new StringBuilder();
        for (Object part : parts) text.append(part).append('\n');
        return kind + "-" + HexFormat.of().toHexDigits(text.toString().hashCode());
    }

    /** The same for an output whose code is not in its picture. Two cells may well show the same picture of different classes. */
    static String nameInCell(String kind, Object... parts) {
        return name(kind, name(kind, parts), cell);
    }

    /** A cell that runs again takes over the name, so the code that answers is always the latest. */
    static synchronized void register(String name, Responder responder) {
        ALL.put(name, responder);
    }

    /** Registers one that belongs to no output, and is never forgotten. */
    public static synchronized void registerForGood(String name, Responder responder) {
        PERMANENT.put(name, responder);
    }

    /** Registers the responder of this HTML, and returns the element around it. */
    public static String offer(String kind, Responder responder, String html) {
        String name = nameInCell(kind, html);
        register(name, responder);
        return element(name, "", html);
    }

    static synchronized Responder find(String name) {
        return PERMANENT.getOrDefault(name, ALL.get(name));
    }

    /**
     * The element around an output.
     *
     * @param action what a reader can do once there is an engine, such as "change this run"; empty if the page should not offer it
     */
    static String element(String name, String action, String html) {
        return "<distsys-live name=\"" + name + "\" action=\"" + Markup.xml(action) + "\" style=\"display:block\">" + html
                + "</distsys-live>";
    }

    /**
     * Answers a page. Both texts are JSON objects; the answer is {@code {"unknown": true}} if no output has the question's {@code name}.
     * This runs learners' code, and passes on whatever that throws.
     *
     * @throws IllegalArgumentException if the question cannot be understood
     */
    public static String answer(String json) {
        JsonNode question;
        try {
            question = Reader.JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the page's question is not JSON", e);
        }
        Responder responder = find(question.path("name").asText());
        ObjectNode answer = responder == null ? null : question.has("hello") ? responder.hello() : responder.answer(question);
        return (answer == null ? object().put("unknown", true) : answer).toString();
    }

    /** The answer if {@link #answer} has thrown. */
    public static String problem(String sentence) {
        return object().put("problem", sentence).toString();
    }

    /** An empty answer. */
    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Made with the first question: most JVMs never get one. */
    private static final class Reader {
        static final ObjectMapper JSON = new ObjectMapper();
    }
}
