package distsys.serve.files;

import distsys.serve.wire.Packet;
import java.util.Map;

/** One entry of a {@link Journal}: an input of a server, or a fact that its reader wants to know. */
public sealed interface Input {

    /** @param slow how many times slower than real time the node's clock runs */
    record Started(String program, int servers, long seed, int slow, Map<String, Object> disk) implements Input {}

    record Received(Packet packet) implements Input {}

    record Fired(Object timer) implements Input {}

    /** One of the server's client sessions has sent a request, perhaps not for the first time. */
    record Requested(Packet packet) implements Input {}

    record Linked(int peer, boolean isUp) implements Input {}

    record Elected(int term) implements Input {}

    record Failed(String sentence) implements Input {}
}
