package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;

import distsys.Cluster;
import distsys.ClusterView;
import distsys.Run;
import distsys.algo.order.Orderer;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.see.Shown;
import distsys.see.SpaceTime;
import distsys.trace.MessageText;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** The pictures of "Atomic broadcast". */
public final class AtomicBroadcastFigures {

    private AtomicBroadcastFigures() {}

    /** Two replicas and a sequencer, whose first message to B is late by this much. */
    public static Cluster<Node<?>> withSequencer(Supplier<Node<?>> account,
                                                 Supplier<Node<?>> sequencer, Duration lateBy) {
        return cluster(2, account).with(1, sequencer).names("A", "B", "sequencer")
                .latency(constant(ms(10)))
                .fault(new Fault.Lag(ms(0), ms(14), List.of(2), List.of(1), lateBy));
    }

    /** The last value of the field crowns, for each node that has it. */
    public static List<Double> balances(Run<?> run) {
        var trace = run.trace();
        long end = trace.events().getLast().seq();
        var balances = trace.nodes().stream().map(node -> trace.state(node, end).get("crowns"))
                .filter(Objects::nonNull).map(Double::valueOf).toList();
        if (balances.isEmpty()) {
            throw new IllegalArgumentException(
                    "no node in this run has a field \"crowns\" with its balance");
        }
        return balances;
    }

    /** The changes on their way, under a title that gives both balances. */
    public static SpaceTime accountChart(Run<?> run) {
        return run.spaceTime().withoutFields().toScale()
                .title("A ends with %s crowns, and B with %s".formatted(balances(run).toArray()))
                .saying(AtomicBroadcastFigures::inWords);
    }

    private static String inWords(String text) {
        var message = MessageText.of(text);
        if (!message.type().equals("Numbered")) return text.replace("\"", "");
        return "slot " + message.number("slot") + ": " + message.text("change");
    }

    /** Each server's field history over time. The title gives that of the last leader. */
    public static Shown histories(Run<?> run, List<String> ofLastLeader) {
        return run.timeline().states("{history}").rows("n0", "n2", "n1").between(ms(0), ms(60))
                .message("NewEpoch", "asks").message("AckEpoch", "reports")
                .message("NewLeader", "epoch {epoch}")
                .tone("wait", "x = 1").tone("harm", "y = 7, x = 2")
                .subtitle("each bar is a server's history")
                .title("The last leader's history is " + String.join(", ", ofLastLeader));
    }

    /** Shows each Zab server's role, epoch and history, and words the messages. */
    public static ClusterView cards(ClusterView view) {
        return view.colour("role").badge("epoch {acceptedEpoch}")
                .log("history", "{change}", "{delivered.size}")
                .row("last zxid", "history.last.zxid").row("delivered", "delivered").timers()
                .label("NewEpoch", "NewEpoch {epoch}")
                .label("Propose", "Propose {txn.zxid}: {txn.change}")
                .label("AckEpoch", "AckEpoch up to {history.last.zxid} | AckEpoch, empty")
                .label("NewLeader", "NewLeader up to {history.last.zxid} | NewLeader, empty")
                .label("Ack", "Ack slot {length}").label("Commit", "Commit slot {length}");
    }

    /** What each server has delivered. */
    public static List<List<String>> deliveries(Run<?> run) {
        return run.nodesOf(Orderer.class).stream().map(Orderer::delivered).toList();
    }

    /** Whether the run has failed, or two servers' deliveries differ. */
    public static boolean disagrees(Run<?> run) {
        return run.failed() || deliveries(run).stream().distinct().count() > 1;
    }
}
