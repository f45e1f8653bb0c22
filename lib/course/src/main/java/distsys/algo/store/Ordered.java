package distsys.algo.store;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Every server has all data and answers reads at once. The first server puts all writes in one order and tells everybody; a server confirms
 * a write when it has made it itself. So all clients see the writes in one order, but not at one time: sequential consistency, with reads
 * that need no network (the "local read" algorithm of Attiya and Welch, "Sequential consistency versus linearizability", TOCS 1994).
 */
public final class Ordered extends Node<Ordered.Msg> {

    /** What its servers hear. */
    public sealed interface Msg permits Ask, Write, Made {}

    /** A server was asked for this write by a client. */
    public record Write(NodeId client, Ask ask) implements Msg {}

    /** The write with this number. */
    public record Made(int number, NodeId server, Write write) implements Msg {}

    private final Map<String, Object> data = new TreeMap<>();
    private final Map<Integer, Made> early = new TreeMap<>();
    private final int servers;
    private int last, made;

    /** One of this many servers, which are the first nodes. */
    public Ordered(int servers) {
        this.servers = servers;
    }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Ask ask when ask.onlyReads() -> answer(from, ask);
            case Ask ask -> send(members().getFirst(), new Write(from, ask));
            case Write write -> {
                last++;
                for (NodeId server : members().subList(0, servers)) send(server, new Made(last, from, write));
            }
            case Made next -> {
                early.put(next.number(), next);
                while (early.containsKey(made + 1)) make(early.remove(++made));
            }
        }
    }

    private void make(Made next) {
        List<Step> steps = SingleCopy.run(next.write().ask().steps(), data);
        if (next.server().equals(id())) send(next.write().client(), new Answer(next.write().ask().ticket(), true, steps));
    }

    private void answer(NodeId client, Ask ask) {
        send(client, new Answer(ask.ticket(), true, SingleCopy.run(ask.steps(), data)));
    }
}
