package distsys.algo.raft;

import distsys.model.Disk;
import distsys.model.NodeId;
import distsys.run.manual.ManualNode;
import distsys.run.manual.NodeEffect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** One server, n0, and a test that plays the others, the network and time. */
final class Alone {

    private final ManualNode<Raft> server;
    /** What it has sent since the last event. */
    private final List<NodeEffect.Send> sent = new ArrayList<>();
    Duration now = Duration.ZERO;
    Raft raft;

    Alone(int servers, Options options) {
        this(servers, () -> new Raft(options));
    }

    Alone(int servers, Supplier<? extends Raft> factory) {
        server = new ManualNode<Raft>(n(0), IntStream.range(0, servers).mapToObj(NodeId::of).toList(), factory, effect -> {
            if (effect instanceof NodeEffect.Send send) sent.add(send);
        }).withClock(() -> now);
        start();
    }

    private void start() {
        server.start();
        raft = server.node();
    }

    static NodeId n(int index) {
        return NodeId.of(index);
    }

    /** Entries with these terms, from index 1 on: each puts its own index. */
    static List<Entry> entries(int... terms) {
        return IntStream.range(0, terms.length).mapToObj(i -> new Entry(terms[i], new Raft.Put("x", i + 1))).toList();
    }

    /** A message comes from the node with this index. */
    Alone hears(int from, Raft.Msg msg) {
        sent.clear();
        server.deliver(n(from), msg);
        return this;
    }

    /** The leader, n1, sends a log with these terms, which are all that it has. */
    Alone copies(int term, int... terms) {
        return hears(1, new Raft.AppendEntries(term, 0, 0, entries(terms), 0));
    }

    /** This timer, which must be set, fires. */
    Alone fires(Raft.Msg timer) {
        sent.clear();
        server.fire(timer);
        return this;
    }

    /** It stands for election, and n1 and n2 vote for it. */
    Alone leads() {
        fires(new Raft.Election());
        for (int voter = 1; voter <= 2; voter++) if (raft.role() != Role.LEADER) hears(voter, new Raft.RequestVoteReply(raft.term(), true));
        if (raft.role() != Role.LEADER) throw new AssertionError("it does not lead");
        return this;
    }

    /** It crashes and starts again; of its unsynced writes these have reached the disk. */
    Alone restarts(String... kept) {
        server.crash(Set.of(kept));
        start();
        return this;
    }

    boolean isSet(Raft.Msg timer) {
        return server.timers().containsKey(timer);
    }

    Duration delay(Raft.Msg timer) {
        return server.timers().get(timer);
    }

    /** All that it sent last, in order. */
    List<Object> sent() {
        return sent.stream().map(NodeEffect.Send::message).toList();
    }

    /** What it sent last to the node with this index; it must be one message. */
    Object sentTo(int index) {
        List<Object> all = sent.stream().filter(send -> send.to().equals(n(index))).map(NodeEffect.Send::message).toList();
        if (all.size() != 1) throw new AssertionError("to " + n(index) + " it sent " + all);
        return all.getFirst();
    }

    /** The terms of its log. */
    List<Integer> terms() {
        return IntStream.rangeClosed(raft.log().snapshotIndex() + 1, raft.log().lastIndex()).mapToObj(raft.log()::termAt).toList();
    }

    Disk disk() {
        return server.disk();
    }
}
