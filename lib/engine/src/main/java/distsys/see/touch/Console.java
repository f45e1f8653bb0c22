package distsys.see.touch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.see.canvas.Sheet;
import distsys.see.html.Scripts;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * A live element whose card and answers come from another package: an incident's dashboard, or the two editors. That package fills in the
 * answer to each question; for the first answer, the question is empty.
 */
public final class Console implements Responders.Responder {

    private final Supplier<String> script;
    private final BiConsumer<JsonNode, ObjectNode> answers;

    private Console(Supplier<String> script, BiConsumer<JsonNode, ObjectNode> answers) {
        this.script = script;
        this.answers = answers;
    }

    /** A dashboard. Its name begins with "room", by which a browser tab knows that its questions need the learner's progress. */
    public static String html(String identity, String html, BiConsumer<JsonNode, ObjectNode> answers) {
        return new Console(Console::roomScript, answers).element(Responders.name("room", identity), "take the call", html);
    }

    /**
     * An element that belongs to the cell that is running.
     *
     * @param script as for {@link Scripts#ofControl}
     * @param action what a reader can do once there is an engine
     */
    public static String inCell(String script, String action, String html, BiConsumer<JsonNode, ObjectNode> answers) {
        return new Console(() -> Scripts.ofControl(script), answers).element(Responders.nameInCell(script, html), action, html);
    }

    private static String roomScript() {
        return Scripts.ofControls(Sheet.resource("room/room.css"), "live/elements", "live/attempt", "touch/asking", "room/common",
                "room/charts", "room/evidence", "room/controls", "room/console", "room/room");
    }

    private String element(String name, String action, String html) {
        Responders.register(name, this);
        return Responders.element(name, action, html);
    }

    @Override public ObjectNode hello() {
        return answer(Responders.object()).put("script", script.get());
    }

    @Override public ObjectNode answer(JsonNode question) {
        ObjectNode answer = Responders.object();
        answers.accept(question, answer);
        return answer;
    }
}
