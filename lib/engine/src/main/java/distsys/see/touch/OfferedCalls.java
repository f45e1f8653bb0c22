package distsys.see.touch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.see.html.Scripts;
import distsys.see.view.Calls;

/** Answers for a report's button that shows the calls outside a run. They are recorded when it is clicked. */
public final class OfferedCalls implements Responders.Responder {

    private final String label;
    private final Calls calls;

    private OfferedCalls(String label, Calls calls) {
        this.label = label;
        this.calls = calls;
    }

    /**
     * Makes the calls known, and returns the place for their button.
     *
     * @param identity is the same in every build
     * @param table    the HTML of a {@link distsys.see.view.CallTable}, or an empty string
     */
    public static String offer(String identity, String label, Calls calls, String table) {
        String name = Responders.name("calls", identity);
        Responders.register(name, new OfferedCalls(label, calls));
        return Responders.element(name, "", table);
    }

    @Override public ObjectNode hello() {
        return Responders.object().put("label", label).put("script", Scripts.ofControl("calls"));
    }

    @Override public ObjectNode answer(JsonNode question) {
        return Responders.object().put("html", calls.html());
    }
}
