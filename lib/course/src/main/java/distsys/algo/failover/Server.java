package distsys.algo.failover;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * One of three servers: nodes 1 to 3; node 0 is the controller. The primary sends its log to the two others, and confirms a write when one
 * of them has it. A server obeys the highest epoch that it has heard of.
 *
 * <p>Which of two logs goes further is told by the last primary that each has followed, and only then by the length: an old primary may
 * come back with many entries that nobody has confirmed. So do B. Liskov and J. Cowling, "Viewstamped replication revisited", 2012, §4.2.
 */
public final class Server extends Node<Object> {

    /** A client wants this written. */
    public record Write(String what) {}

    /** It is written. */
    public record Done(String what) {}

    /** To the controller, twenty times a second. */
    public record Beat() {}

    /** From the controller: refuse all earlier epochs. */
    public record Fence(int epoch) {}

    /** The reply to a fence. A larger {@code end} means a more up-to-date log. */
    public record Fenced(int epoch, int end) {}

    /** From the controller: be the primary of this epoch. */
    public record Promote(int epoch) {}

    private record Tick() {}
    private record Ship(int epoch, List<String> log) {}
    private record Have(int epoch, int length) {}
    private record Refused(int epoch) {}

    private record Open(NodeId client, String what, int at) {}

    /** More entries than any log here has. */
    private static final int MANY = 100_000;

    private final List<String> log = new ArrayList<>();
    private final List<Open> open = new ArrayList<>();
    private int epoch = 1;
    /** The epoch of the last primary that this log is from: this server or the one that sent it. */
    private int followed = 1;
    private boolean primary = id().index() == 1;

    public boolean isPrimary() {
        return primary;
    }

    public int epoch() {
        return epoch;
    }

    public List<String> log() {
        return List.copyOf(log);
    }

    private List<NodeId> others() {
        return members().subList(1, 4).stream().filter(server -> !server.equals(id())).toList();
    }

    @Override protected void start() {
        after(ms(50), new Tick());
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Tick tick -> {
                send(members().getFirst(), new Beat());
                after(ms(50), tick);
            }
            case Write write -> {
                if (!primary) return;
                log.add(write.what());
                open.add(new Open(from, write.what(), log.size()));
                ship();
            }
            case Ship ship -> {
                if (!obeys(ship.epoch())) {
                    send(from, new Refused(epoch));
                    return;
                }
                if (ship.epoch() > followed || ship.log().size() > log.size() || !log.subList(0, ship.log().size()).equals(ship.log())) {
                    log.clear();
                    log.addAll(ship.log());
                }
                followed = ship.epoch();
                send(from, new Have(epoch, ship.log().size()));
            }
            case Have have -> {
                if (!primary || have.epoch() != epoch) return;
                for (Open done : open) if (done.at() <= have.length()) send(done.client(), new Done(done.what()));
                open.removeIf(done -> done.at() <= have.length());
            }
            case Refused refused -> obeys(refused.epoch());
            case Fence fence -> {
                if (obeys(fence.epoch())) send(from, new Fenced(epoch, followed * MANY + log.size()));
            }
            case Promote promote -> {
                if (!obeys(promote.epoch())) return;
                primary = true;
                followed = epoch;
                log("leads epoch " + epoch);
                ship();
            }
            default -> throw new IllegalArgumentException("a server does not understand " + message);
        }
    }

    private void ship() {
        for (NodeId other : others()) send(other, new Ship(epoch, List.copyOf(log)));
    }

    /** Whether this epoch is not over for this server; a newer one makes it forget that it was the primary. */
    private boolean obeys(int heard) {
        if (heard > epoch) {
            epoch = heard;
            primary = false;
            open.clear();
        }
        return heard == epoch;
    }
}
