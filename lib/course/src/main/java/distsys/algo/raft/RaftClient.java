package distsys.algo.raft;

import distsys.model.Client;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * A client of the store, for scripts: it finds the leader, and sends a request until it is answered. The requests are numbered, so each is
 * carried out once (§8). {@code cluster(5, Raft::new).client("c", c -> new RaftClient(c, 5).put("x", 1))}
 *
 * <p>Simplified: servers know a client by its node, not by a number that the log gave it (thesis, 6.3). So a client that crashes must not
 * come back, nor may one script have two of these.
 */
public final class RaftClient {

    /** Longer than a leader needs on a calm network, shorter than an election. */
    private static final Duration PATIENCE = Duration.ofMillis(100);
    /** Between two tries where nobody leads. */
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Client client;
    private final int servers;
    private NodeId leader;
    private int sequenceNum;

    /** A client of the first {@code servers} nodes of its cluster. */
    public RaftClient(Client client, int servers) {
        this.client = client;
        this.servers = servers;
        leader = client.node(0);
    }

    /** Lets {@code key} have {@code value}. */
    public void put(String key, Object value) {
        call(new Raft.Put(key, value));
    }

    /** Lets {@code text} follow what {@code key} has. */
    public void append(String key, String text) {
        call(new Raft.Append(key, text));
    }

    /** What {@code key} has; the empty string where there is nothing. */
    public Object get(String key) {
        return ((Raft.Value) call(new Raft.Get(key))).value();
    }

    /**
     * Lets these nodes be the servers, and waits until they are (§6). In the run's history this is an operation, too; the store's own are
     * {@code run.history().only(o -> !o.f().equals("changeServers"))}.
     */
    public void changeServers(NodeId... next) {
        ask(new Raft.ChangeServers(List.of(next)), reply -> reply instanceof Raft.Ok);
    }

    private Raft.Reply call(Raft.Operation operation) {
        sequenceNum++;
        int number = sequenceNum;
        Object reply = ask(new Raft.ClientRequest(number, operation), r -> r instanceof Raft.ClientReply(int n, _) && n == number);
        return ((Raft.ClientReply) reply).reply();
    }

    /** Goes from server to server until one gives an answer of the right kind. Others may be late ones, to earlier requests. */
    private Object ask(Object request, Predicate<Object> isAnswer) {
        while (true) {
            try {
                Object reply = client.call(leader, request, PATIENCE);
                if (isAnswer.test(reply)) return reply;
                if (reply instanceof Raft.NotLeader(NodeId other) && other != null && !other.equals(leader)) {
                    leader = other;
                } else if (reply instanceof Raft.NotLeader) {
                    client.pause(PAUSE);
                    askAnother();
                } else if (reply instanceof Raft.NotNow) {
                    client.pause(PAUSE);
                }
            } catch (Client.TimedOut silent) {
                askAnother();
            }
        }
    }

    private void askAnother() {
        leader = client.node((leader.index() + 1) % servers);
    }
}
