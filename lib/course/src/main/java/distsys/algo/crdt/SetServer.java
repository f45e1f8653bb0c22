package distsys.algo.crdt;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * The workload {@code g-set}, of whole numbers: {@link distsys.algo.glomers.GossipSet} sends all it has every time, this one what the
 * other lacks, and nothing when all have all.
 */
public final class SetServer extends Node<SetServer.Msg> {

    /** What it receives, and its timer. */
    public sealed interface Msg {}
    record Add(int msgId, int element) implements Msg {}
    record Read(int msgId) implements Msg {}
    record News(long upTo, GSet<Integer> set) implements Msg {}
    record NewsOk(long upTo) implements Msg {}
    record Round() implements Msg {}

    record AddOk(int inReplyTo) {}
    record ReadOk(int inReplyTo, List<Integer> value) {}

    /** Between two messages to others. */
    static final Duration ROUND = Duration.ofMillis(200);

    private final Replica<GSet<Integer>> set = new Replica<>(disk(), GSet.empty());

    @Override protected void start() {
        if (size() > 1) after(ROUND, new Round());
    }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Add(int msgId, int element) -> {
                set.learn(set.value().addDelta(element), disk());
                send(from, new AddOk(msgId));
            }
            case Read(int msgId) -> send(from, new ReadOk(msgId, set.value().elements()));
            case News(long upTo, GSet<Integer> news) -> {
                set.learn(news, disk());
                send(from, new NewsOk(upTo));
            }
            case NewsOk(long upTo) -> set.confirm(from, upTo);
            case Round() -> {
                NodeId peer = anyPeer();
                var news = set.newsFor(peer);
                if (news != null) send(peer, new News(news.upTo(), news.state()));
                after(ROUND, new Round());
            }
        }
    }
}
