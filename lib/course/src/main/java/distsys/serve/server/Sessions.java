package distsys.serve.server;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.ClientReply;
import distsys.algo.replica.Calls.ClientRequest;
import distsys.algo.replica.Calls.Done;
import distsys.algo.replica.Replica.NotLeader;
import distsys.model.NodeId;
import distsys.serve.files.Config;
import distsys.serve.wire.Ids;
import distsys.serve.wire.Packet;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A pool of lab 60's clients, each lent to a Redis connection for one call. They keep the lab's contract
 * (§8 of the Raft paper): requests are numbered from 1, and each is repeated until it has been answered,
 * even if its caller has been told of a timeout. Times are in nanoseconds since the server's start.
 */
final class Sessions {

    /** This and the next are on the node's clock, like the election that they wait for. */
    private static final long RETRY = Duration.ofMillis(300).toNanos();
    private static final long BACKOFF = Duration.ofMillis(40).toNanos();
    private static final int MAX_WAITING = 4 * Clients.MAX_CLIENTS;

    interface Network {
        boolean reaches(int server);

        void request(NodeId client, int server, ClientRequest request);
    }

    private record Caller(Call call, long deadline, Consumer<Optional<Answer>> then) {}

    private static final class Session {
        final NodeId id;
        ClientRequest request = new ClientRequest(0, null);
        /** Null once it has been told of a timeout. */
        Caller caller;
        int server;
        int attempts;
        long retryAt;

        Session(NodeId id) {
            this.id = id;
        }
    }

    private final Config config;
    private final Network network;
    /** A stack, so that the store has to remember as few sessions as possible. */
    private final Deque<Session> idle = new ArrayDeque<>();
    private final Map<NodeId, Session> busy = new LinkedHashMap<>();
    private final Queue<Caller> waiting = new ArrayDeque<>();
    private int presumedLeader;

    Sessions(Config config, int start, Network network) {
        this.config = config;
        this.network = network;
        presumedLeader = config.index();
        for (int i = 0; i < Ids.SESSIONS; i++) idle.add(new Session(Ids.client(config.index(), start, i)));
    }

    /** The request is sent in the next {@link #advance}, unless its deadline has passed by then. */
    void call(Call call, long deadline, Consumer<Optional<Answer>> then) {
        // Only callers that have hung up can make the queue this long.
        if (waiting.size() == MAX_WAITING) waiting.remove().then().accept(Optional.empty());
        waiting.add(new Caller(call, deadline, then));
    }

    void receive(Packet packet, long now) {
        Session session = busy.get(packet.to());
        if (session == null) return;
        int expected = session.request.number();
        if (packet.message() instanceof ClientReply(int number, Answer answer) && number == expected) {
            idle.push(busy.remove(session.id));
            // Any reply acknowledges a write, here and in the recorded history. An empty Optional would mean a timeout.
            if (session.caller != null) session.caller.then().accept(Optional.of(answer == null ? new Done() : answer));
        } else if (packet.message() instanceof NotLeader(int number) && number == expected
                && packet.from().index() == session.server) {
            session.retryAt = session.attempts < config.peers().size() ? now : now + BACKOFF * config.slow();
        }
    }

    /** Sends the requests that are new or due again, and reports timeouts. */
    void advance(long now) {
        for (int left = waiting.size(); left > 0; left--) {
            Caller caller = waiting.remove();
            if (caller.deadline() <= now) caller.then().accept(Optional.empty());
            else waiting.add(caller);
        }
        for (Session session : busy.values()) {
            if (session.caller != null && session.caller.deadline() <= now) {
                session.caller.then().accept(Optional.empty());
                session.caller = null;
            }
            // A leader without a majority would append these retries to its log for hours.
            if (session.caller == null && !reachesMajority()) continue;
            if (session.retryAt <= now || !network.reaches(session.server)) {
                if (session.server == presumedLeader) presumeNext();
                send(session, now);
            }
        }
        while (hasWork()) {
            Session session = idle.pop();
            session.caller = waiting.remove();
            session.request = new ClientRequest(session.request.number() + 1, session.caller.call());
            session.attempts = 0;
            busy.put(session.id, session);
            send(session, now);
        }
    }

    boolean hasWork() {
        return !waiting.isEmpty() && !idle.isEmpty();
    }

    private boolean reachesMajority() {
        return IntStream.range(0, config.peers().size()).filter(network::reaches).count() > config.peers().size() / 2;
    }

    private void presumeNext() {
        presumedLeader = (presumedLeader + 1) % config.peers().size();
    }

    private void send(Session session, long now) {
        while (!network.reaches(presumedLeader)) presumeNext();         // a server always reaches itself
        session.server = presumedLeader;
        session.attempts++;
        session.retryAt = now + RETRY * config.slow();
        network.request(session.id, session.server, session.request);
    }
}
