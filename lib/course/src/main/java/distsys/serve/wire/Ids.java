package distsys.serve.wire;

import distsys.model.NodeId;
import java.util.List;
import java.util.stream.IntStream;

/** A client's id names the server process in which it lives, so replies need no routing table. */
public final class Ids {

    public static final int MAX_SERVERS = 8;
    /** The number of calls that one server has in progress at most. */
    public static final int SESSIONS = 64;

    private Ids() {}

    public static List<NodeId> servers(int count) {
        return IntStream.range(0, count).mapToObj(NodeId::of).toList();
    }

    /**
     * A client that is new in each start of its server, counted from 1. Otherwise the store would
     * take its first requests for duplicates.
     */
    public static NodeId client(int server, int start, int session) {
        return of((start * SESSIONS + session) * MAX_SERVERS + server);
    }

    /** Clients are named {@code cSERVER.START.SESSION}. */
    public static NodeId of(int index) {
        if (index < MAX_SERVERS) return NodeId.of(index);
        int serial = index / MAX_SERVERS;
        String name = "c" + index % MAX_SERVERS + "." + serial / SESSIONS + "." + serial % SESSIONS;
        return new NodeId(index, name);
    }

    public static boolean isClient(NodeId id) {
        return id.index() >= MAX_SERVERS;
    }

    /** The index of the process in which this server or client lives. */
    public static int home(NodeId id) {
        return id.index() % MAX_SERVERS;
    }
}
