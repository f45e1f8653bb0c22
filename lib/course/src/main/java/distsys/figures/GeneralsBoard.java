package distsys.figures;

import static distsys.Lab.explore;

import distsys.GameLevel;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.play.NodeCard;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The boards of "Byzantine generals". The loyal generals are the lesson's own, and the reader plays
 * the traitor, whose possible lies are timers.
 *
 * @param <G>        the lesson's class of loyal generals
 * @param valuesOf   the orders that a general has heard, by sender
 * @param decisionOf null until he has decided
 */
public record GeneralsBoard<G extends Node<?>>(Function<G, Map<NodeId, Order>> valuesOf,
        Function<G, Order> decisionOf) {

    /** What an army can do. */
    public enum Order { ATTACK, RETREAT }

    /** From the commander: "my order is …". */
    public record Command(Order order) {}

    /** From a lieutenant: "the commander said …". */
    public record Relay(Order order) {}

    private record Tell(NodeId whom, Order order) {}

    /** Tells each loyal lieutenant one order, whichever the reader picks. */
    private static final class Traitor extends Node<Object> {
        private final Map<NodeId, Order> told = new TreeMap<>();

        @Override protected void start() {
            for (NodeId whom : peers()) {
                if (whom.index() == 0) continue;
                told.put(whom, null);
                for (Order order : Order.values()) {
                    after(Duration.ofMillis(1), new Tell(whom, order));
                }
            }
        }

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Tell(NodeId whom, Order order))) return;
            told.put(whom, order);
            for (Order other : Order.values()) cancel(new Tell(whom, other));
            send(whom, id().index() == 0 ? new Command(order) : new Relay(order));
        }
    }

    private static final String HOW = "Choose your words with the buttons on your card, and press "
            + "each message to deliver it.";
    private static final String FIRST_ORDER = "commander Tell(L1,ATTACK)";
    /** Any attempt to split the army begins like this, whatever the lieutenants are called. */
    private static final String TWO_ORDERS = FIRST_ORDER + "; commander Tell(L2,RETREAT); "
            + "commander>L1 Command(ATTACK); commander>L2 Command(RETREAT)";

    /** Three generals, of whom the reader is L2. */
    public GameLevel<Node<?>> misquote(Supplier<G> general) {
        return army(3, 2, general).named("generals-misquote", "Three generals: you are L2")
                .story("The loyal commander has ordered an attack. L1 will compare that order "
                        + "with your report of it, and retreat if they differ. " + HOW)
                .goal("Can you make L1 disobey a loyal commander?")
                .nudge("L1 cannot check what the commander told you.")
                .reasons("Two loyal generals outvote one traitor.",
                        "L1 has heard the order from the commander himself.")
                .moral("L1 has one word against another, and cannot tell who is lying. He "
                        + "retreats, although his commander is loyal and ordered an attack.");
    }

    /** Three generals, whose lieutenants settle a tie by obeying the reader, their commander. */
    public GameLevel<Node<?>> equivocate(Supplier<G> general) {
        return army(3, 0, general).after(FIRST_ORDER)
                .named("generals-equivocate", "Three generals: you are the commander")
                .story("Now a lieutenant who hears two different orders believes the commander. "
                        + "But the commander is you, and you have told L1 to attack. " + HOW)
                .goal("Can you make one lieutenant attack and the other retreat?")
                .nudge("Must L2 get the same order as L1?")
                .reasons("The lieutenants compare their orders.",
                        "Both lieutenants follow the same rule.")
                .moral("Look at L1’s card: attack from the commander, retreat from L2. That is "
                        + "just what he saw when L2 was the traitor. Then he had to attack, and "
                        + "now attacking splits the army.");
    }

    /** Four generals, of whom the reader is the commander. */
    public GameLevel<Node<?>> outvoted(Supplier<G> general) {
        return army(4, 0, general).after(TWO_ORDERS)
                .named("generals-outvoted", "Four generals: you are the commander")
                .story("Each lieutenant relays your order, and follows the majority of his three "
                        + "values. You have told L1 to attack and L2 to retreat. Choose what to "
                        + "tell L3, and deliver the messages. If you think that no lie works, "
                        + "press “It’s impossible”.")
                .goal("Can you make one lieutenant attack and another retreat?")
                .nudge("Deliver every message, and then compare the lieutenants’ cards.")
                .reasons("The lieutenants find out who the traitor is, and ignore him.",
                        "Each lieutenant obeys the order that he was sent.",
                        "All three lieutenants vote on the same three values.")
                .impossible(3, "The lieutenants relay truthfully, so each of your three orders "
                        + "reaches all of them. They count the same values, and get the same "
                        + "majority. You can choose what the army does, but you cannot split it.");
    }

    /** An army of n with one traitor, in which the reader wins by violating either condition. */
    public GameLevel<Node<?>> army(int n, int traitor, Supplier<G> general) {
        Function<Integer, Supplier<Node<?>>> role = i -> i == traitor ? Traitor::new : general::get;
        var army = explore(1, role.apply(0));
        for (int i = 1; i < n; i++) army = army.with(1, role.apply(i));
        return army.names(ByzantineFigures.ranks(n))
                .always("agreement and validity", s -> isConsistent(s.nodes()))
                .play().actions(Tell.class).code("accept", "decide")
                .cards((node, card) -> describe(node, card, n))
                .label(Tell.class, "violet", m -> m.whom() + ": " + word(m.order()))
                .label(Command.class, "orange", m -> ifIs(Order.ATTACK, m.order()))
                .label(Command.class, "blue", m -> ifIs(Order.RETREAT, m.order()))
                .label(Relay.class, "orange", m -> ifIs(Order.ATTACK, m.order()))
                .label(Relay.class, "blue", m -> ifIs(Order.RETREAT, m.order()));
    }

    /** The fewest generals, up to five, whom no single traitor defeats; otherwise -1. */
    public int smallestSafeArmy(Supplier<G> general) {
        for (int n = 3; n <= 5; n++) {
            if (army(n, n - 1, general).solution().isEmpty()
                    && army(n, 0, general).solution().isEmpty()) {
                return n;
            }
        }
        return -1;
    }

    /** A loyal commander always orders an attack. */
    private boolean isConsistent(List<? extends Node<?>> nodes) {
        List<Order> decisions = nodes.stream().filter(node -> !(node instanceof Traitor))
                .map(node -> decisionOf.apply(loyal(node))).filter(Objects::nonNull).toList();
        return nodes.getFirst() instanceof Traitor ? ByzantineFigures.agree(decisions)
                : !decisions.contains(Order.RETREAT);
    }

    private void describe(Node<?> node, NodeCard card, int n) {
        if (node instanceof Traitor traitor) {
            card.status("traitor", "violet");
            traitor.told.forEach((whom, order) -> card.row("told " + whom, word(order)));
        } else if (card.name().equals("commander")) {
            card.status("loyal", "gray").row("order", word(Order.ATTACK));
        } else {
            describeLieutenant(loyal(node), card, n);
        }
    }

    /** Row i is the order that lieutenant i got, so that equal values make equal cards. */
    private void describeLieutenant(G lieutenant, NodeCard card, int n) {
        switch (decisionOf.apply(lieutenant)) {
            case null -> card.status("loyal", "gray");
            case ATTACK -> card.status("attacking", "orange");
            case RETREAT -> card.status("retreating", "blue");
        }
        for (int i = 1; i < n; i++) {
            boolean isOwn = card.name().equals("L" + i);
            Order value = valuesOf.apply(lieutenant).get(NodeId.of(isOwn ? 0 : i));
            card.row(isOwn ? "order" : "via L" + i, word(value));
        }
    }

    @SuppressWarnings("unchecked") // every node but the traitor comes from a Supplier<G>
    private G loyal(Node<?> node) {
        return (G) node;
    }

    private static String ifIs(Order wanted, Order order) {
        return order == wanted ? word(order) : null;
    }

    private static String word(Order order) {
        return order == null ? null : order.name().toLowerCase(Locale.ROOT);
    }
}
