package distsys.figures;

import static distsys.Lab.chart;
import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.sketch;

import distsys.ClusterView;
import distsys.Exploration;
import distsys.Run;
import distsys.Sketch;
import distsys.algo.commit.TwoPhase;
import distsys.algo.entity.Buyer;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.see.Chart;
import distsys.see.Shown;
import distsys.see.StateTimeline;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The pictures of "Life beyond distributed transactions". */
public final class EntityFigures {

    private EntityFigures() {}

    /** The pieces that all buyers of a run have bought. */
    public static int sold(Run<?> run) {
        return run.nodesOf(Buyer.class).stream().flatMap(buyer -> buyer.bought().values().stream())
                .mapToInt(pieces -> pieces).sum();
    }

    /** Entities, and the layer that routes messages between them. */
    public static Sketch entitiesAndRouting() {
        return sketch("Each transaction stays inside one entity; messages connect the entities",
                        "order-7", "routing", "tables chairs")
                .subtitle("a sketch of the first half of an order; "
                        + "the responses return in the same way")
                .role("order-7", "entity, machine A").role("tables", "entity, machine B")
                .role("chairs", "entity, machine C")
                .role("routing", "finds the machine").holds("routing", "key → machine")
                .holds("order-7", "3 tables, 3 chairs")
                .holds("tables chairs", "stock, reservations")
                .arrow("order-7", "routing", "two Reserves", "One local transaction stores "
                        + "the order and two messages, addressed to keys.")
                .arrow("routing", "tables", "Reserve", "The routing layer finds the machine. "
                        + "A second transaction sets tables aside.")
                .arrow("routing", "chairs", "Reserve",
                        "A third transaction, independent of the second, sets chairs aside.");
    }

    /** The outbox repeats a request, and the receiver recognizes it. */
    public static Sketch requestArrivesTwice() {
        return sketch("The request arrives twice, and takes effect once", "order-7", "tables")
                .subtitle("a sketch; beside each entity is what it has committed before arrow 3")
                .holds("order-7", "outbox: Reserve 3").holds("tables", "17 free; order-7: Reserved")
                .arrow("order-7", "tables", "Reserve 3, ID order-7",
                        "One transaction at the stock sets three aside and records the ID.")
                .lostArrow("tables", "order-7", "Reserved",
                        "This response would have acknowledged the request.")
                .arrow("order-7", "tables", "Reserve 3, ID order-7",
                        "The request is still in the outbox, so it is sent again.")
                .arrow("tables", "order-7", "Reserved", "The stock knows the ID, "
                        + "and only repeats its response. The order clears its outbox.");
    }

    /** An order above its two stocks, with short labels. It reads the field phase. */
    public static ClusterView cards(ClusterView view) {
        return view.tiers("order", "tables chairs").colour("phase")
                .label("Reserve", "Reserve {pieces}").label("Reserved", "Reserved")
                .label("Refused", "Refused").label("Confirm", "Confirm").label("Cancel", "Cancel")
                .label("Done", "Done");
    }

    /** A title that gives the order's phase, and the pieces that are free. */
    public static String saleInWords(Enum<?> phase, int tables, int chairs) {
        return "The order is %s; %d tables and %d chairs are free"
                .formatted(phase.name().toLowerCase(Locale.ROOT), tables, chairs);
    }

    private static String inWords(MessageText message) {
        if (message.type().equals("Reserve")) return "Reserve " + message.text("pieces");
        return message.type();
    }

    /** How long Bob waits for the tables. The chairs are left out. */
    public static StateTimeline bars(Run<?> run) {
        var bob = run.events().stream()
                .filter(e -> e.isMessage() && e.node() != null && e.node().name().equals("Bob"))
                .toList();
        Duration asked = Duration.ofNanos(bob.getFirst().time());
        Duration answered = Duration.ofNanos(bob.getLast().time());
        return run.timeline().rows("order", "tables", "Bob").states("{phase}")
                .bar("Bob", asked, answered, "waits")
                .messages(e -> e.to().name().equals("order") ? "" : inWords(e.message()))
                .tone("harm", "all locked").between(ms(0), ms(330))
                .title("Bob waits " + answered.minus(asked).toMillis() + " ms");
    }

    /** A run in which the stocks do not match the order, or else the search's verdict. */
    public static Shown drawn(Exploration<Node<?>> search, Function<Run<Node<?>>, String> title) {
        if (!search.hasViolation()) return search.verdict();
        var run = search.replay("the stocks match the order");
        return run.spaceTime().labelling(EntityFigures::inWords).rows("tables", "order", "chairs")
                .withoutFields()
                .violation(run.trace().ofKind(Kind.DELIVER).getLast().seq(),
                        "the stocks do not match the order")
                .title(title.apply(run))
                .subtitle("a run in which the stocks do not match the order, "
                        + "found by the model checker");
    }

    /** How many of 100 two-phase commits succeed, if each machine is down so often. */
    public static double commits(int machines, double percentDown) {
        return cluster(machines, TwoPhase::new).faults(seed -> {
            var draws = new SplittableRandom(seed);
            return IntStream.range(0, machines).filter(_ -> 100 * draws.nextDouble() < percentDown)
                    .<Fault>mapToObj(i -> new Fault.Crash(ms(1), seconds(3), i)).toList();
        }).withoutFields().until(ms(100)).seeds(1, 100)
                .count("commits", run -> Boolean.TRUE.equals(run.node(0).finished())).hits();
    }

    /** The share of commits for each number of machines, and the chance that all are up. */
    public static Chart commitChart(double percentDown, double... machines) {
        double[] allUp = Arrays.stream(machines)
                .map(n -> 100 * StrictMath.pow(1 - percentDown / 100, n)).toArray();
        double[] measured = Arrays.stream(machines).map(n -> commits((int) n, percentDown))
                .toArray();
        return chart("How often does two-phase commit succeed?")
                .subtitle("each machine is down " + percentDown
                        + "% of the time, independently; 100 transactions per point")
                .x("machines in the transaction").y("transactions that commit (%)")
                .yFrom(0).yTo(100).xFrom(0)
                .paper("chance that all are up", machines, allUp)
                .points("measured", machines, measured);
    }
}
