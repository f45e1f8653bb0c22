package distsys.exercise.order;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.order.Orderer;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trials;
import distsys.model.NodeId;
import distsys.trace.Times;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Total order broadcast from consensus. Chandra and Toueg, "Unreliable failure detectors for reliable distributed systems", 1996, section
 * 7.
 */
@Asks(id = "48-total-order", title = "48 · one order for all", type = Orderer.class, answer = "MyOrderer",
        explanation = "Places are agreed on one at a time, and delivered in order. If a text does not get a place, it is proposed for the "
                + "next one, by every server that knows it. So it does not matter if the server that wanted it crashes.",
        visible = @Runs(seeds = 60, length = 1, nodes = {2, 3, 4}), submission = @Runs(seeds = 600, length = 1, nodes = {2, 3, 4}))
public final class OrderExercise implements Exercise {

    private static final String DELIVERED = "did a server deliver a text";

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "A text is delivered when its place is decided, not when a server hears of it", mutant = "AtOnce"),
            @Rule(value = "Texts are delivered by place, in whatever order the decisions arrive", mutant = "AsTheyCome")})
    @DisplayName("All servers deliver in the same order")
    void same(Trials<Orderer> trials) {
        trials.ifNever(DELIVERED).each(trial -> {
            var run = Deliveries.of(trial);
            if (!run.deliveries.isEmpty()) trial.acted();
            if (run.crashed != null) trial.saw("a server that crashes");
            for (NodeId a : run.servers) {
                for (NodeId b : run.servers) {
                    List<String> one = run.of(a), other = run.of(b);
                    for (int i = 0; i < Math.min(one.size(), other.size()); i++) {
                        if (one.get(i).equals(other.get(i))) continue;
                        throw broken("Two orders.", a + " delivers " + one.subList(0, i + 1) + ", and " + b + " delivers "
                                + other.subList(0, i + 1) + ".")
                                .upTo(run.trace, run.deliveries.get(a).get(i).event(), run.deliveries.get(b).get(i).event());
                    }
                }
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Each text is delivered once, even if it has two places", mutant = "Twice"),
            @Rule(value = "Only a text that a server has wanted is delivered", mutant = "DeliversFillers")})
    @DisplayName("Each text is delivered once, and only if a server wanted it")
    void once(Trials<Orderer> trials) {
        trials.ifNever(DELIVERED).each(trial -> {
            var run = Deliveries.of(trial);
            if (!run.deliveries.isEmpty()) trial.acted();
            for (NodeId server : run.servers) {
                var seen = new TreeSet<String>();
                for (Deliveries.Delivery d : run.deliveries.getOrDefault(server, List.of())) {
                    if (!run.wanted.contains(d.text())) {
                        throw broken("No server wanted that.", server + " delivers " + d.text() + ".").upTo(run.trace, d.event());
                    }
                    if (seen.add(d.text())) continue;
                    throw broken("A text is delivered twice.", server + " delivers " + d.text() + " a second time, at "
                            + Times.text(d.event().time()) + ".")
                            .upTo(run.trace, d.event());
                }
            }
        });
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 4, rules = {
            @Rule(value = "A text that does not get its place is proposed for another one", mutant = "GivesUp"),
            @Rule(value = "No place is left out", mutant = "Holes"),
            @Rule(value = "The others are told of a text as soon as it is wanted", mutant = "TellsNoServer"),
            @Rule(value = "A server proposes the texts of others, too", mutant = "OnlyOwn")})
    @DisplayName("Every text that a server wanted is delivered on all servers that stay up")
    void all(Trials<Orderer> trials) {
        trials.each(trial -> {
            var run = Deliveries.of(trial);
            if (run.endless) throw broken("The servers talk without end.", "This is how the run begins.").beginning(run.trace, 60);
            for (NodeId server : run.alive()) {
                var missing = new TreeSet<>(run.wanted);
                missing.removeAll(run.of(server));
                if (missing.isEmpty()) continue;
                String crash = run.crashed == null ? "." : ". " + run.crashed + " had crashed.";
                throw broken("A text is never delivered.", "When the run ended, after " + Times.text(Deliveries.END) + ", " + server
                        + " had not delivered " + missing + crash).in(run.trace);
            }
        });
    }
}
