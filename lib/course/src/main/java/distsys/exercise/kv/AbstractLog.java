package distsys.exercise.kv;

import distsys.algo.replica.internal.LogProtocol.Acknowledge;
import distsys.algo.replica.internal.LogProtocol.Entry;
import distsys.algo.replica.internal.LogProtocol.Follow;
import distsys.algo.replica.internal.LogProtocol.Lead;
import distsys.algo.replica.internal.LogProtocol.Move;
import distsys.algo.replica.internal.LogProtocol.Proposed;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * One node that stands in for Raft. It keeps Raft's guarantees (the paper, figure 3) and nothing
 * more: any server may win at any moment, what is not committed may be lost, and each server may
 * hear of a commit or of a new leader arbitrarily late.
 *
 * <p>An election is one message here, so a short run has coincidences that real servers, which wait
 * for timeouts, seldom produce.
 */
final class AbstractLog extends Node<Object> {

    private record Tick() {}

    /** A server as the log sees it. */
    private static final class Server {
        final NodeId id;
        /** Whether it hears of its own commits, and of other leaders. */
        boolean hearsAcknowledgements = true, hearsLeader = true;
        /** The last commit of its latest term as a leader; null if there is none. */
        Acknowledge commit;
        /** The last of each kind that it was sent. */
        Move acknowledged, followed;

        Server(NodeId id) {
            this.id = id;
        }
    }

    /** Milliseconds between two changes, at most. Clients need some time to make use of each. */
    private static final int LONGEST_PAUSE = 40;

    private final transient List<Server> servers = new ArrayList<>();
    private transient Server leader;
    /** The leader's, as far as it has reported it. */
    private final List<Entry> log = new ArrayList<>();
    private int term, committed;
    /** Whether the leader reaches a majority. */
    private boolean commits;

    AbstractLog(int size) {
        for (int server = 0; server < size; server++) servers.add(new Server(NodeId.of(server)));
    }

    @Override protected void start() {
        elect();
        inform();
        after(ms(LONGEST_PAUSE), new Tick());
    }

    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Tick) {
            change();
            after(ms(1 + random().nextInt(LONGEST_PAUSE)), message);
        } else if (message instanceof Proposed proposed) {
            append(proposed);
        }
        // §5.4.2: only an entry of the leader's own term commits those before it.
        if (commits && log.size() > committed && log.getLast().term() == term) {
            committed = log.size();
            leader.commit = new Acknowledge(term, committed);
        }
        inform();
    }

    /** A leader's log only grows (figure 3), so a report that adds nothing is an old one. */
    private void append(Proposed report) {
        int known = log.size() - report.after();
        if (report.term() != term || known < 0 || known >= report.entries().size()) return;
        log.addAll(report.entries().subList(known, report.entries().size()));
    }

    private void change() {
        Server any = random().pick(servers);
        switch (random().nextInt(8)) {
            case 0, 1 -> elect();
            case 2, 3 -> leader.hearsAcknowledgements = !leader.hearsAcknowledgements;
            case 4, 5 -> any.hearsAcknowledgements = true;
            case 6 -> any.hearsLeader = !any.hearsLeader;
            default -> commits = !commits;
        }
    }

    private void elect() {
        // A leader that is replaced has usually been cut off.
        if (leader != null) leader.hearsLeader = random().chance(0.25);
        leader = random().pick(servers);
        leader.hearsAcknowledgements = true;
        commits = true;
        // The term in between is the one in which the winner stepped down, if it was leading.
        term += 2;
        log.subList(committed + random().nextInt(log.size() - committed + 1), log.size()).clear();
        send(leader.id, new Lead(term, List.copyOf(log), random().nextInt(committed + 1)));
    }

    /** Tells each server the news that can reach it. */
    private void inform() {
        var follow = new Follow(term, List.copyOf(log), committed);
        for (Server server : servers) {
            if (server.hearsAcknowledgements && server.commit != server.acknowledged) {
                server.acknowledged = server.commit;
                send(server.id, server.commit);
            }
            if (server != leader && server.hearsLeader && !follow.equals(server.followed)) {
                server.followed = follow;
                send(server.id, follow);
            }
        }
    }
}
