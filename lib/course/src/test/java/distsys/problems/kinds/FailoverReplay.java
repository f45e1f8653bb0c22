package distsys.problems.kinds;

import distsys.algo.failover.Controller;
import distsys.algo.failover.Server;
import distsys.model.Context;
import distsys.model.Lifecycle;
import distsys.model.NodeId;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Plays a failover problem's steps on real servers, delivering each message by hand. A is acknowledged, and B is at stake.
 * Reads, leases, epoch checks and the conditions in {@link #allows} are modelled here, because the servers have none.
 */
final class FailoverReplay {

    private static final int CONTROLLER = 0, OLD = 1, AHEAD = 2, BEHIND = 3, CLIENT = 4, LEASE = 10;
    private static final List<NodeId> IDS = IntStream.rangeClosed(0, CLIENT).mapToObj(NodeId::of).toList();

    private record Link(int from, int to) {}

    private final class Puppet extends Controller {
        void sendFence(int server) {
            fence(IDS.get(server), 2);
        }

        void sendPromote(int server) {
            promote(IDS.get(server), 2);
        }

        @Override protected void alive(NodeId server) {}

        @Override protected void look() {}

        @Override protected void fenced(NodeId server, int epoch, int end) {
            replies++;
            reports.putIfAbsent(server.index(), end);
        }
    }

    private final FailoverChange change;
    private final Map<Link, Object> lastSent = new HashMap<>();
    private final Map<Integer, Server> servers = new TreeMap<>();
    private final Map<Integer, Integer> reports = new TreeMap<>();
    private final Puppet controller = Lifecycle.create(context(CONTROLLER), Puppet::new);
    private final List<Object> acknowledged = new ArrayList<>();
    private int replies, successor, now, mayReadUntil;
    private boolean readWasStale, clientHasResponse;

    FailoverReplay(FailoverChange change) {
        this.change = change;
        for (int server = OLD; server <= BEHIND; server++) boot(server);
        write(OLD, "A");
        ship(OLD, AHEAD);
        if (change.startsWithEqualBackups()) ship(OLD, BEHIND);
        if (change.startsWithWriteInFlight()) write(OLD, "B");
    }

    boolean reachedGoal() {
        if (successor == 0) return false;
        List<String> log = servers.get(successor).log();
        return switch (change.goal) {
            case LOSS -> !log.stream().map(Server.Done::new).toList().containsAll(acknowledged);
            case STALE_READ -> readWasStale;
            case DUPLICATE -> Collections.frequency(log, "B") == 2;
        };
    }

    boolean allows(FailoverStep step) {
        return switch (step) {
            case FENCE_AHEAD, FENCE_BEHIND -> change != FailoverChange.COMPARES_FIRST || reports.size() == 2;
            case PROMOTE -> replies >= (change == FailoverChange.ONE_REPLY ? 1 : 2);
            case FAIL_OVER -> now >= LEASE;
            case WRITE, NOTICE -> successor > 0;
            case READ -> servers.get(OLD).isPrimary() && now < mayReadUntil;
            case RESPONSE -> isAcknowledged();
            case RETRY -> successor > 0 && !clientHasResponse;
            default -> true;
        };
    }

    void take(FailoverStep step) {
        switch (step) {
            case SHIP_AHEAD -> ship(OLD, AHEAD);
            case SHIP_BEHIND -> ship(OLD, BEHIND);
            case ASK_AHEAD -> reports.put(AHEAD, servers.get(AHEAD).log().size());
            case ASK_BEHIND -> reports.put(BEHIND, servers.get(BEHIND).log().size());
            case FENCE_AHEAD -> fenceBackup(AHEAD);
            case FENCE_BEHIND -> fenceBackup(BEHIND);
            case RESTART -> restartBehind();
            case PROMOTE -> promoteBest();
            case CHECK -> mayReadUntil = servers.get(BEHIND).epoch() == 1 ? Integer.MAX_VALUE : 0;
            case GRANT -> mayReadUntil = now + LEASE;
            case SHORT_WAIT -> now += 4;
            case LONG_WAIT -> now += 8;
            case FAIL_OVER -> List.of(FailoverStep.FENCE_AHEAD, FailoverStep.FENCE_BEHIND, FailoverStep.PROMOTE).forEach(this::take);
            case WRITE -> {
                write(successor, "B");
                ship(successor, successor == AHEAD ? BEHIND : AHEAD);
            }
            case RESPONSE -> clientHasResponse = true;
            case RETRY -> write(successor, "B");
            case NOTICE -> ship(successor, OLD);
            case READ -> readWasStale = isAcknowledged() && !servers.get(OLD).log().contains("B");
        }
    }

    private boolean isAcknowledged() {
        return acknowledged.contains(new Server.Done("B"));
    }

    private void boot(int server) {
        servers.put(server, Lifecycle.create(context(server), Server::new));
    }

    /** A real server has no disk, so its log is restored from the message that brought it. */
    private void restartBehind() {
        boolean hadLog = !servers.get(BEHIND).log().isEmpty();
        boot(BEHIND);
        if (hadLog) deliver(OLD, BEHIND);
    }

    private void write(int server, String value) {
        Lifecycle.receive(servers.get(server), IDS.get(CLIENT), new Server.Write(value));
    }

    private void ship(int from, int to) {
        deliver(from, to);
        boolean isRefused = servers.get(to).epoch() > servers.get(from).epoch();
        if (!isRefused) deliver(to, from);
    }

    private void fenceBackup(int server) {
        controller.sendFence(server);
        deliver(CONTROLLER, server);
        deliver(server, CONTROLLER);
    }

    private void promoteBest() {
        successor = Collections.max(reports.entrySet(), Map.Entry.comparingByValue()).getKey();
        controller.sendPromote(successor);
        deliver(CONTROLLER, successor);
    }

    private void deliver(int from, int to) {
        Lifecycle.receive(to == CONTROLLER ? controller : servers.get(to), IDS.get(from), lastSent.get(new Link(from, to)));
    }

    private Context context(int node) {
        return (Context) Proxy.newProxyInstance(Context.class.getClassLoader(), new Class<?>[] {Context.class},
                (_, method, arguments) -> switch (method.getName()) {
                    case "id" -> IDS.get(node);
                    case "members" -> IDS;
                    case "isActive" -> true;
                    case "log" -> null;
                    case "send" -> {
                        int to = ((NodeId) arguments[0]).index();
                        if (to == CLIENT) acknowledged.add(arguments[1]);
                        else lastSent.put(new Link(node, to), arguments[1]);
                        yield null;
                    }
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }
}
