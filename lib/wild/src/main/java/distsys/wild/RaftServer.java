package distsys.wild;

import distsys.hosting.HostNode;
import distsys.model.Client;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * A server that replicates one register with a real Raft library; {@link Release#servers()} creates them. The public fields are copies
 * of the library's state, for pictures and checks. They are up to date after every event.
 */
public abstract class RaftServer extends HostNode<Object> {

    /** Sets the register; the reply is {@link Ok}. */
    public record Write(int value) {}

    /** Reads the register; the reply is a {@link Value}. */
    public record Read() {}

    /** The write is committed. */
    public record Ok() {}

    /** @param value null before the first write */
    public record Value(Integer value) {}

    /** A {@link Write} or {@link Read}. A client counts its requests from 1. A retry keeps its number, and takes effect only once. */
    public record ClientRequest(int number, Object operation) {}

    /** The result of the request with this number. */
    public record ClientReply(int number, Object reply) {}

    /** Try another server. If this one was the leader when the request arrived, a write may still take effect. */
    public record NotLeader() {}

    /** The state machine's contents: the register, and the number of each client's last write, by the client's node index. */
    protected record Contents(Integer value, Map<Integer, Integer> lastWrites) {}

    /** "follower", "candidate" or "leader". A non-voter is a "learner" in MicroRaft and an "observer" in KRaft, which adds "resigned". */
    public String role = "follower";
    /** The current term, which Kafka calls an epoch. */
    public int term;
    /** The number of entries in the log, including those that a snapshot has replaced. */
    public long logEnd;
    /** The number of entries that this server knows to be committed. */
    public long committed;
    /** The number of entries that the latest snapshot covers; 0 if there is none. */
    public long snapshot;
    /** This server's copy of the register; null before the first write. */
    public Integer value;

    private transient Map<Integer, Integer> lastWrites = new HashMap<>();

    /** For adapters. */
    protected RaftServer() {}

    /** Whether this server believes that it is the leader. */
    public final boolean leads() {
        return role.equals("leader");
    }

    /**
     * The first {@code count} servers, or all of them for 0.
     *
     * @throws IllegalArgumentException if there are fewer
     */
    protected final List<NodeId> voters(int count) {
        if (count > group().size()) {
            throw new IllegalArgumentException("voters(" + count + ") needs " + count + " servers, but the cluster has " + group().size());
        }
        return count == 0 ? group() : group().subList(0, count);
    }

    /** Applies a committed write of the client with this node index, unless it is a retry of one that was applied already. */
    protected final void apply(int client, int number, int written) {
        if (number <= lastWrites.getOrDefault(client, 0)) return;
        lastWrites.put(client, number);
        value = written;
    }

    /** What a snapshot must hold. */
    protected final Contents contents() {
        return new Contents(value, Map.copyOf(lastWrites));
    }

    /** Replaces the state machine's contents with those of a snapshot. */
    protected final void restore(Contents contents) {
        value = contents.value();
        lastWrites = new HashMap<>(contents.lastWrites());
    }

    /** {@link #writer(int, Duration)} for three voters. */
    public static Consumer<Client> writer(Duration until) {
        return writer(3, until);
    }

    /**
     * A client that writes 1, 2, 3 and so on, 0.2 to 1 s apart, and sends nothing after {@code until}. It stays with a server until
     * that refuses a request or is silent for a second, and then retries at the next one.
     *
     * @param voters how many nodes it calls, starting with the cluster's first
     * @throws IllegalArgumentException if that is less than 1
     */
    public static Consumer<Client> writer(int voters, Duration until) {
        return client(voters, until, Write::new);
    }

    /** {@link #reader(int, Duration)} for three voters. */
    public static Consumer<Client> reader(Duration until) {
        return reader(3, until);
    }

    /** A client like {@link #writer(int, Duration)} that only reads. */
    public static Consumer<Client> reader(int voters, Duration until) {
        return client(voters, until, _ -> new Read());
    }

    private static Consumer<Client> client(int voters, Duration until, IntFunction<Object> operation) {
        if (voters < 1) throw new IllegalArgumentException("a client needs at least 1 voter to call, not " + voters);
        return client -> {
            int server = client.random().nextInt(voters), number = 1;
            while (client.now().compareTo(until) < 0) {
                if (succeeds(client, server, new ClientRequest(number, operation.apply(number)))) {
                    number++;
                    client.pause(client.random().delay(ms(200), seconds(1)));
                } else {
                    server = (server + 1) % voters;
                    client.pause(ms(200));
                }
            }
        };
    }

    private static boolean succeeds(Client client, int server, ClientRequest request) {
        try {
            return client.ask(client.node(server), request, seconds(1)) instanceof ClientReply;
        } catch (Client.TimedOut _) {
            return false;
        }
    }

    /** The error for a message that is neither a request nor one of the library's own. */
    protected static IllegalArgumentException unexpected(Object message) {
        return new IllegalArgumentException("a RaftServer takes a RaftServer.ClientRequest with a Write or a Read, not " + message);
    }
}
