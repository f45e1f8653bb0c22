package distsys.exercise.order;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.order.Orderer;
import distsys.exercise.order.Deliveries.Decision;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trials;
import distsys.model.NodeId;
import distsys.trace.Times;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Total order broadcast from consensus. Chandra and Toueg, "Unreliable failure detectors for reliable distributed systems", 1996, section
 * 7.
 */
@Asks(id = "48-total-order", title = "48 · one order for all", type = Orderer.class, answer = "MyOrderer",
        explanation = "Places are agreed on one at a time, and delivered in order. If a text does not get a place, it is proposed for the "
                + "next one, by every server that knows it. So it does not matter if the server that wanted it crashes.",
        visible = @Runs(seeds = 60, length = 1, nodes = {2, 3, 4}), submission = @Runs(seeds = 400, length = 1, nodes = {2, 3, 4}))
public final class OrderExercise implements Exercise {

    private static final String DELIVERED = "did a server deliver a text";
    /** A report lists no more texts than this. */
    private static final int MOST = 12;

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "A text is delivered when its place is decided, not when a server hears of it", mutant = "AtOnce"),
            @Rule(value = "Texts are delivered by place, in whatever order the decisions arrive", mutant = "AsTheyCome"),
            @Rule(value = "A decision can be late by any length of time", mutant = "SkipsALatePlace")},
            hints = {
                "Look at the two marked deliveries. Which decisions had each server received by then?",
                "Only the decided places define the order, and decisions can arrive in any order.",
                "Store each decision in places. Deliver only the text of place next, and then advance next. Wait at a gap, however long "
                        + "it takes."})
    @DisplayName("All servers deliver in the same order")
    void same(Trials<Orderer> trials) {
        safety(trials, OrderExercise::sameOrder);
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Each text is delivered once, even if it has two places", mutant = "Twice"),
            @Rule(value = "That holds however many texts were delivered in between", mutant = "RemembersAHundred"),
            @Rule(value = "Only a text that a server has wanted is delivered", mutant = "DeliversFillers")},
            hints = {
                "Where did the marked text come from, and for which places was it decided?",
                "A text can win more than one place. Deliver only its first, and only texts that a server wanted.",
                "Deliver only in decided(…), and only a text that is not yet in done; add it there for good. Advance next either way. "
                        + "Propose no texts of your own making."})
    @DisplayName("Each text is delivered once, and only if a server wanted it")
    void once(Trials<Orderer> trials) {
        safety(trials, OrderExercise::eachOnce);
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 4, rules = {
            @Rule(value = "A text that does not get its place is proposed for another one", mutant = "GivesUp"),
            @Rule(value = "No place is left out", mutant = "Holes"),
            @Rule(value = "One decision can make several texts ready for delivery", mutant = "OneAtATime"),
            @Rule(value = "Any number of decisions may arrive early", mutant = "KeepsAHundredPlaces"),
            @Rule(value = "The others are told of a text as soon as it is wanted", mutant = "TellsNoServer"),
            @Rule(value = "A server may be the only one that is up", mutant = "LeavesItToOthers"),
            @Rule(value = "A server proposes the texts of others, too", mutant = "OnlyOwn")},
            hints = {
                "Follow a missing text. Who heard of it, for which places was it proposed, and what was decided there?",
                "Every server that knows a text must keep proposing it until it has a place. One decision can unblock several later "
                        + "places.",
                "Call tellOthers for a wanted text. Put undelivered texts, wanted or told, in open and propose them for next. In "
                        + "decided(…), deliver all ready places, remove their texts from open, and propose one that remains."})
    @DisplayName("Every text that a server wanted is delivered on all servers that stay up")
    void all(Trials<Orderer> trials) {
        trials.andOnce(trial -> everyText(Scenes.crowded(trial))).each(trial -> {
            // First, because here a server that mishandles early decisions fails on nearly every seed, which its hints rely on.
            everyText(Scenes.uneven(trial));
            Deliveries run = Scenes.usual(trial);
            if (run.endless) {
                throw broken("servers-talk-without-end", "The servers talk without end.",
                        "This is how the run begins.").beginning(run.trace, 60);
            }
            everyText(run);
        });
    }

    private static void safety(Trials<Orderer> trials, Consumer<Deliveries> judge) {
        trials.ifNever(DELIVERED).andOnce(trial -> judge.accept(Scenes.crowded(trial))).each(trial -> {
            Deliveries run = Scenes.usual(trial);
            if (!run.deliveries.isEmpty()) trial.acted();
            if (!run.crashed.isEmpty()) trial.saw("a server that crashes");
            judge.accept(run);
            judge.accept(Scenes.uneven(trial));
        });
    }

    private static void sameOrder(Deliveries run) {
        for (NodeId a : run.deliveries.keySet()) {
            for (NodeId b : run.deliveries.keySet()) {
                List<String> one = run.of(a), other = run.of(b);
                for (int i = 0; i < Math.min(one.size(), other.size()); i++) {
                    if (one.get(i).equals(other.get(i))) continue;
                    throw broken("two-orders", "Two orders.", a + " delivers " + listed(one.subList(0, i + 1)) + ", and " + b + " delivers "
                            + listed(other.subList(0, i + 1)) + "." + run.setting)
                            .upTo(run.trace, run.deliveries.get(a).get(i).event(), run.deliveries.get(b).get(i).event());
                }
            }
        }
    }

    private static void eachOnce(Deliveries run) {
        for (NodeId server : run.servers) {
            var seen = new TreeSet<String>();
            for (Deliveries.Delivery d : run.deliveries.getOrDefault(server, List.of())) {
                if (!run.wanted.contains(d.text())) {
                    throw broken("no-server-wanted", "No server wanted that.",
                            server + " delivers " + d.text() + "." + run.setting).upTo(run.trace, d.event());
                }
                if (seen.add(d.text())) continue;
                throw broken("text-delivered-twice", "A text is delivered twice.", server + " delivers " + d.text() + " a second time, at "
                        + Times.text(d.event().time()) + "." + run.setting).upTo(run.trace, d.event());
            }
        }
    }

    private static void everyText(Deliveries run) {
        // The text doesn't forbid filling one place after another forever, and such an answer uses up the events of a long run.
        if (run.partial) return;
        for (NodeId server : run.alive()) {
            var missing = new TreeSet<>(run.wanted);
            run.of(server).forEach(missing::remove);
            if (missing.isEmpty()) continue;
            noneHeldBack(run, server, missing);
            String crash = run.crashed.isEmpty() || !run.setting.isEmpty() ? ""
                    : " " + String.join(", ", run.crashed.stream().map(NodeId::name).toList()) + " had crashed.";
            throw broken("text-never-delivered", "A text is never delivered.", "When the run ended, " + server + " had not delivered "
                    + listed(List.copyOf(missing)) + "." + crash + run.setting).in(run.trace);
        }
    }

    /** Names the cause if the server had every decision that it needed for a missing text. */
    private static void noneHeldBack(Deliveries run, NodeId server, Set<String> missing) {
        List<Decision> heard = run.decisions(server);
        Decision stuck = heard.stream().filter(d -> missing.contains(d.text())).min(Comparator.comparing(Decision::place)).orElse(null);
        if (stuck == null) return;
        Decision last = heard.stream().filter(d -> d.place() <= stuck.place()).toList().getLast();
        String order = last == stuck ? "" : " The decision for place " + stuck.place() + " arrived before the one for place "
                + last.place() + ".";
        throw broken("decided-text-never-delivered", "A decided text is never delivered.",
                server + " had the decisions for all places up to " + stuck.place()
                + ", but never delivered " + stuck.text() + ", the text of that place." + order + run.setting)
                .in(run.trace, last.event());
    }

    private static String listed(List<String> texts) {
        if (texts.size() <= MOST) return texts.toString();
        return texts.size() + " texts, ending with " + texts.subList(texts.size() - MOST, texts.size());
    }
}
