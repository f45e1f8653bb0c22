package distsys.figures;

import static distsys.Lab.explore;

import distsys.Exploration;
import distsys.GameLevel;
import distsys.algo.fallacies.Report.Alarm;
import distsys.algo.fallacies.Report.Sale;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.play.NodeCard;
import distsys.trace.Canon;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Supplier;

/**
 * The boards of "Eight fallacies", on which a till reports its day to an office. Both are classes
 * of the lesson, so their fields are read by name: the till's {@code done}, and the office's
 * {@code cents} and {@code closed}.
 */
public final class TillBoard {

    /** To the office: the day is over, and it had this many sales. */
    public record Close(int sales) {}

    /** To the till: the books are closed. */
    public record Closed() {}

    /** A button: from now on, the office reads amounts as cents. */
    public record Upgrade() {}

    /** A button: the office leaves its address. */
    public record Move() {}

    private record Forge() {}

    /** An attacker, who can tell the till what it is waiting to hear. */
    private static final class Mallory extends Node<Forge> implements ClientNode {
        private boolean hasForged;

        @Override protected void start() {
            after(Duration.ofMillis(1), new Forge());
        }

        @Override protected void receive(NodeId from, Forge button) {
            hasForged = true;
            send(members().getFirst(), new Closed());
        }
    }

    private static final long CENTS_SOLD = 1_200;

    private TillBoard() {}

    /** A till and an office that trust the network. */
    public static GameLevel<Node<?>> trustingDay(Supplier<Node<?>> till, Supplier<Node<?>> office) {
        return board(day(till, office).duplicates(1)).code("report", "book", "close")
                .named("till-trusting", "A till that trusts the network")
                .story("The till has sent two sales, and then “close the books”. You are the "
                        + "network: press a message to deliver it, or +1 to duplicate it. To delay "
                        + "it, deliver another first. To lose it, press × or never deliver it.")
                .nudge("What does the office know about a sale that has not arrived?")
                .reasons("The till sends both sales before it asks to close.",
                        "The office books every sale that it gets.")
                .moral("The till is done, the books are wrong, and neither node has noticed. The "
                        + "code assumes that each message arrives, once, and before the next one. "
                        + "There are three ways to win: lose a sale, delay it, or duplicate it.");
    }

    /** The same day with the lesson's three rules, which the network alone cannot defeat. */
    public static GameLevel<Node<?>> carefulDay(Supplier<Node<?>> till, Supplier<Node<?>> office) {
        return board(day(till, office).duplicates(1).timeouts(1)).code("report", "book", "close")
                .named("till-careful", "The same day, with three rules")
                .story("Now the till resends when it times out. The office books each number "
                        + "once, and closes only when it has every sale. Lose, delay and duplicate "
                        + "as before. If you think that nothing works, press “It’s impossible”.")
                .nudge("What must the office hold before it says “closed”?")
                .reasons("The till resends, so every message arrives in time.",
                        "The office closes only when it has booked each sale once.",
                        "The office ignores whatever the till resends.")
                .impossible(2, "A duplicate has a number that is already booked, and a lost or "
                        + "late sale keeps the books open. You can make the till wait, but you "
                        + "cannot make the total wrong.");
    }

    /** The careful day again, with an attacker, and an office that can move and be upgraded. */
    public static GameLevel<Node<?>> sharedDay(Supplier<Node<?>> till, Supplier<Node<?>> office) {
        var day = day(till, office).with(1, Mallory::new).names("till", "office", "Mallory");
        return board(day.timeouts(1)).actions(Forge.class, Upgrade.class, Move.class)
                .code("report", "book", "close", "centsIn")
                .named("till-shared", "The same rules, and other people")
                .story("The three rules are still in force, but the till is not alone on the "
                        + "network. Mallory can forge a message, and the office’s administrator "
                        + "can upgrade it or move it to another address. Try each new button.")
                .nudge("How does the till know who wrote “closed”? And what does the 5 in a sale "
                        + "mean?")
                .reasons("The office closes only when it has booked each sale once.",
                        "The till resends until it hears “closed”.")
                .moral("All three rules were obeyed, and they did not help. The till believes any "
                        + "“closed”, from any sender, and assumes that the office reads an amount "
                        + "as it was meant. So there are two ways to win: forge, or upgrade.");
    }

    private static Exploration<Node<?>> day(Supplier<Node<?>> till, Supplier<Node<?>> office) {
        return explore(1, till).with(1, office).names("till", "office");
    }

    private static GameLevel<Node<?>> board(Exploration<Node<?>> day) {
        return day.always("right books", s -> !isSet(s.node(0), "done")
                        || centsAt(s.node(1)) == CENTS_SOLD)
                .play().goal("Can the till finish while the books do not say €12?")
                .cards(TillBoard::describe)
                .label(Sale.class, "blue", sale -> "€" + sale.amount() + " | sale " + sale.number())
                .label(Close.class, "orange", m -> "close the books | " + m.sales() + " sales")
                .label(Closed.class, "green", _ -> "closed")
                .label(Alarm.class, "gray", _ -> "Time out")
                .label(Forge.class, "violet", _ -> "Forge “closed”")
                .label(Upgrade.class, "violet", _ -> "Upgrade")
                .label(Move.class, "violet", _ -> "Move");
    }

    private static void describe(Node<?> node, NodeCard card) {
        if (node instanceof Mallory mallory) {
            card.status("attacker", "violet").row("forgeries", mallory.hasForged ? 1 : 0);
        } else if (card.name().equals("office")) {
            describeOffice(node, card);
        } else {
            boolean isDone = isSet(node, "done");
            card.status(isDone ? "done" : "waiting", isDone ? "green" : "gray")
                    .row("sold", euros(CENTS_SOLD));
        }
    }

    private static void describeOffice(Node<?> office, NodeCard card) {
        if (isSet(office, "moved")) card.status("gone", "gray");
        else if (!isSet(office, "closed")) card.status("open", "blue");
        else if (centsAt(office) == CENTS_SOLD) card.status("closed", "green");
        else card.status("closed, wrong", "red");
        card.row("books", euros(centsAt(office)));
        Map<String, String> fields = Canon.fields(office);
        if (fields.containsKey("booked")) {
            card.row("has sales", fields.get("booked").replaceAll("[^\\d, ]", ""));
        }
        if (fields.containsKey("upgraded")) {
            card.row("reads", isSet(office, "upgraded") ? "cents" : "euros");
        }
    }

    private static boolean isSet(Node<?> node, String field) {
        return "true".equals(Canon.fields(node).get(field));
    }

    private static long centsAt(Node<?> office) {
        return Long.parseLong(Canon.fields(office).get("cents"));
    }

    private static String euros(long cents) {
        return cents % 100 == 0 ? "€" + cents / 100
                : String.format(Locale.ROOT, "€%.2f", cents / 100.0);
    }

    /** In how many orders of its three messages the first board's day ends with the right books. */
    public static int rightOrders(Supplier<Node<?>> till, Supplier<Node<?>> office) {
        var board = board(day(till, office));
        var messages = List.of("Sale(1,5)", "Sale(2,7)", "Close(2)");
        int right = 0;
        for (int first = 0; first < messages.size(); first++) {
            for (int step : List.of(1, 2)) {
                var moves = new StringJoiner("; ");
                for (int i = 0; i < messages.size(); i++) {
                    moves.add("till>office " + messages.get((first + i * step) % messages.size()));
                }
                if (centsAt(board.replay(moves.toString()).node(1)) == CENTS_SOLD) right++;
            }
        }
        return right;
    }
}
