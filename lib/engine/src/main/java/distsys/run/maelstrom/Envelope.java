package distsys.run.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.function.Predicate;

/** The rules for what a node writes (Maelstrom, doc/protocol.md, "Messages"): {@code src}, {@code dest} and a {@code body}. */
final class Envelope {

    private static final Set<String> KEYS = Set.of("src", "dest", "body", "id");

    private Envelope() {}

    /**
     * What is wrong with a message; empty if nothing is. A body is an object, and between nodes it may be any. A node may write in the
     * name of somebody else, as it does when it passes a client's request on.
     *
     * @param own      the name of the node that wrote it
     * @param members  whether this is a node or a client: it may stand as src and as dest
     * @param services whether this is a service: it may stand as dest
     */
    static String wrong(JsonNode envelope, String own, Predicate<String> members, Predicate<String> services) {
        if (!envelope.isObject()) return "wrote a message that is not an object";
        for (var p : envelope.properties()) {
            if (!KEYS.contains(p.getKey())) {
                return "wrote a message with the unknown key \"" + Spoken.shown(p.getKey())
                        + "\" beside src, dest and body";
            }
        }
        JsonNode src = envelope.path("src"), dest = envelope.path("dest"), body = envelope.path("body");
        if (!src.isTextual()) return "wrote a message without src, its own name";
        if (!src.textValue().equals(own) && !members.test(src.textValue())) {
            return "wrote a message whose src is " + Spoken.shown(src.toString()) + ", not its own name nor that of any node or client";
        }
        if (!dest.isTextual()) return "wrote a message without dest, the name of who is to get it";
        if (!body.isObject()) return body.isMissingNode() ? "wrote a message without body" : "wrote a message whose body is not an object";
        String to = dest.textValue();
        return members.test(to) || services.test(to) ? "" : "wrote a message to " + Spoken.shown(to) + ", which does not exist";
    }
}
