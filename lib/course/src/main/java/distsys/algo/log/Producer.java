package distsys.algo.log;

import distsys.algo.log.Broker.Publish;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Work;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Sends numbered messages to the first node, which is a broker, as fast as its processor can and without waiting for answers (§5, "Producer
 * test"). Its batches go to the partitions in turn.
 */
public final class Producer extends Node<Producer.Ready> {

    /** So many messages are packed up. */
    record Ready(int messages) {}

    /** What a request costs the processor, however many messages are in it. */
    public static final Duration REQUEST = Duration.ofNanos(18_000);
    /** What each message in it costs besides. */
    public static final Duration MESSAGE = Duration.ofNanos(2_000);
    /** As many bytes has a message (§5). */
    public static final int BYTES = 200;

    private final transient int batch, total, partitions;
    private int sent, requests;

    /**
     * @param batch      messages in a request
     * @param total      messages in all
     * @param partitions of the topic
     */
    public Producer(int batch, int total, int partitions) {
        this.batch = batch;
        this.total = total;
        this.partitions = partitions;
    }

    @Override protected void start() {
        int next = Math.min(batch, total - sent);
        if (next > 0) after(Work.compute(cost(next)), new Ready(next));
    }

    @Override protected void receive(NodeId from, Ready ready) {
        List<String> texts = IntStream.range(sent, sent + ready.messages).mapToObj(Integer::toString).toList();
        send(members().getFirst(), new Publish(requests++ % partitions, texts, BYTES));
        sent += ready.messages;
        start();
    }

    /** What a request with so many messages costs the processor. */
    public static Duration cost(int messages) {
        return REQUEST.plus(MESSAGE.multipliedBy(messages));
    }
}
