package distsys.algo.gossip;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.function.ToDoubleFunction;

/**
 * Push-sum: every node learns the average of what all nodes measure, and nobody adds it up. D. Kempe, A. Dobra, J. Gehrke,
 * "Gossip-based computation of aggregate information", FOCS 2003, section 2.
 *
 * <p>A node has a sum and a weight. Once a second it keeps half of both, and gives the other half to a random peer. Nothing is made and
 * nothing vanishes, so the sums of all and the weights of all stay what they were (the paper's mass conservation), and sum over weight
 * becomes the same everywhere.
 *
 * <pre>{@code cluster(1_000, () -> new PushSum(id -> id.index())).run(seconds(30)).node(0).estimate()      // 499.5
 * cluster(1_000, PushSum::count).run(seconds(50)).node(0).estimate()                               // 1,000}</pre>
 *
 * <p>A lost message is lost mass: then all agree on a wrong number. A message on its way is mass that no node has.
 */
public final class PushSum extends Node<PushSum.Msg> {

    /** What nodes say, and the timer. */
    public sealed interface Msg {}
    record Round() implements Msg {}
    /** Half of what the sender had. */
    record Half(double sum, double weight) implements Msg {}

    private static final Duration ROUND = Duration.ofSeconds(1);

    private double sum, weight;

    /** One that learns the average of {@code value} over all nodes. */
    public PushSum(ToDoubleFunction<NodeId> value) {
        this(value, _ -> 1);
    }

    /** One that learns the sum of {@code value} over the sum of {@code weight}. */
    public PushSum(ToDoubleFunction<NodeId> value, ToDoubleFunction<NodeId> weight) {
        sum = value.applyAsDouble(id());
        this.weight = weight.applyAsDouble(id());
    }

    /** One that learns how many nodes there are: each is worth 1, and node 0 alone has weight. */
    public static PushSum count() {
        return new PushSum(_ -> 1, id -> id.index() == 0 ? 1 : 0);
    }

    @Override protected void start() {
        after(ROUND, new Round());
    }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Round() -> {
                sum /= 2;
                weight /= 2;
                send(anyPeer(), new Half(sum, weight));
                after(ROUND, new Round());
            }
            case Half(double more, double heavier) -> {
                sum += more;
                weight += heavier;
            }
        }
    }

    /** What it takes for the answer; NaN while no weight has reached it. */
    public double estimate() {
        return sum / weight;
    }

    /** Its part of the sum of all values. */
    public double sum() {
        return sum;
    }

    /** Its part of the weight of all nodes. */
    public double weight() {
        return weight;
    }
}
