package distsys.see.touch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.see.html.Scripts;
import distsys.see.view.Calls;

/** Answers for the Code button of a report that has no run. The calls are recorded when it is clicked. */
public final class OfferedCalls implements Responders.Responder {

    private final Calls calls;

    private OfferedCalls(Calls calls) {
        this.calls = calls;
    }

    /** Makes the calls known, for an {@link #element} with the same identity. */
    public static void register(String identity, Calls calls) {
        Responders.register(Responders.name("calls", identity), new OfferedCalls(calls));
    }

    /** The place for the button, which stays empty unless calls with this identity have been registered. */
    public static String element(String identity) {
        return Responders.element(Responders.name("calls", identity), "", "");
    }

    @Override public ObjectNode hello() {
        return Responders.object().put("script", Scripts.ofControl("calls"));
    }

    @Override public ObjectNode answer(JsonNode question) {
        return Responders.object().put("html", calls.html());
    }
}
