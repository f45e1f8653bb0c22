package distsys.algo.crdt;

import distsys.algo.crdt.Asked.Add;
import distsys.algo.crdt.Asked.AddOk;
import distsys.algo.crdt.Asked.Read;
import distsys.algo.crdt.Asked.ReadOk;
import distsys.model.Node;
import distsys.model.NodeId;

/**
 * The workloads {@code g-counter} and {@code pn-counter} without a store beside the cluster: every node has a {@link PnCounter},
 * answers at once and tells the others what they lack. {@link distsys.algo.glomers.StoredCounter} does the same work with the help of
 * {@code seq-kv}.
 */
public final class CounterServer extends Node<CounterServer.Msg> {

    /** What it receives, and its timer. */
    public sealed interface Msg permits Asked, News, NewsOk, Round {}

    record News(long upTo, PnCounter counter) implements Msg {}
    record NewsOk(long upTo) implements Msg {}
    record Round() implements Msg {}

    private final Replica<PnCounter> counter = new Replica<>(disk(), PnCounter.ZERO);

    @Override protected void start() {
        if (size() > 1) after(SetServer.ROUND, new Round());
    }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Add(int msgId, int delta) -> {
                counter.learn(counter.value().addDelta(id(), delta), disk());
                send(from, new AddOk(msgId));
            }
            case Read(int msgId) -> send(from, new ReadOk(msgId, value()));
            case News(long upTo, PnCounter news) -> {
                counter.learn(news, disk());
                send(from, new NewsOk(upTo));
            }
            case NewsOk(long upTo) -> counter.confirm(from, upTo);
            case Round() -> {
                NodeId peer = anyPeer();
                var news = counter.newsFor(peer);
                if (news != null) send(peer, new News(news.upTo(), news.state()));
                after(SetServer.ROUND, new Round());
            }
        }
    }

    /** What the counter shows here. */
    public long value() {
        return counter.value().value();
    }
}
