package distsys.exercise.entity;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.entity.Stock;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Plural;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reads a run of one stock, the first node, and compares each of its answers with what was agreed before. */
final class Ledger {

    private final Trace trace;
    /**
     * By order, how many pieces are its own; 0 for one that was refused or cancelled. More than one such map is possible after the stock
     * has crashed in the middle of a message: it may or may not have written down what it did.
     */
    private List<Map<String, Integer>> possible = List.of(Map.of());
    private final Set<String> cancelled = new HashSet<>();
    /** By order, its last answer. */
    private final Map<String, Event> answers = new HashMap<>();

    /** When the stock moved last; null if it has not. */
    private Event moved;

    private Ledger(Trace trace) {
        this.trace = trace;
    }

    /** The first answer that is wrong; null if all are right. */
    static Violation wrong(Trace trace) {
        var ledger = new Ledger(trace);
        MessageText asked = null;
        for (Event e : trace.events()) {
            if (e.node() == null || e.node().index() != 0) continue;                // not the stock's
            Violation wrong = null;
            switch (e.kind()) {
                case DELIVER -> asked = e.message();
                case SEND -> {
                    if (asked == null || !isAnswer(asked, e.message())) continue;
                    wrong = ledger.answered(asked, e);
                    asked = null;
                }
                case CRASH -> {
                    if (asked != null) ledger.crashed(asked);
                    asked = null;
                    ledger.moved = e;
                }
                default -> { }
            }
            if (wrong != null) return wrong;
        }
        return null;
    }

    /** A learner's stock may send other things, too. */
    private static boolean isAnswer(MessageText asked, MessageText said) {
        return switch (asked.type()) {
            case "Reserve" -> said.type().equals("Reserved") || said.type().equals("Refused");
            case "HowMany" -> said.type().equals("Free") && said.has("pieces");
            default -> said.type().equals("Done");
        };
    }

    private Violation answered(MessageText asked, Event answer) {
        return switch (asked.type()) {
            case "Reserve" -> reserved(asked.text("order"), (int) asked.number("pieces"), answer);
            case "Cancel" -> {
                cancelled.add(asked.text("order"));
                possible = possible.stream().map(own -> with(own, asked.text("order"), 0)).toList();
                yield null;
            }
            case "HowMany" -> counted((int) answer.message().number("pieces"), answer);
            default -> null;
        };
    }

    private void crashed(MessageText asked) {
        if (!asked.type().equals("Reserve") && !asked.type().equals("Cancel")) return;
        String order = asked.text("order");
        int pieces = asked.type().equals("Cancel") ? 0 : (int) asked.number("pieces");
        var either = new ArrayList<>(possible);
        for (var own : possible) {
            if (pieces == 0 || !own.containsKey(order)) either.add(with(own, order, pieces <= free(own) ? pieces : 0));
        }
        // Otherwise each crash could double the list.
        possible = either.stream().distinct().toList();
    }

    private Violation reserved(String order, int pieces, Event answer) {
        boolean yes = answer.type().equals("Reserved");
        var fits = new ArrayList<Map<String, Integer>>();
        for (var own : possible) {
            int has = own.containsKey(order) ? own.get(order) : pieces <= free(own) ? pieces : 0;
            if (has > 0 == yes) fits.add(with(own, order, has));
        }
        if (fits.isEmpty()) return wrong(order, pieces, answer, yes);
        possible = fits;
        answers.put(order, answer);
        return null;
    }

    private Violation wrong(String order, int pieces, Event answer, boolean yes) {
        var own = possible.getFirst();
        String at = Times.text(answer.time()), wanted = Plural.of(pieces, "piece");
        Event before = answers.get(order);
        Violation wrong;
        if (yes && cancelled.contains(order)) {
            wrong = broken("cancelled-order-got-pieces", "A cancelled order got its pieces.",
                    "Order " + order + " had been cancelled. At " + at + " its reservation came"
                    + (before == null ? "" : " again") + ", and reserve(…) returned true." + move());
        } else if (before != null && own.containsKey(order)) {
            wrong = broken(yes ? "no-became-yes" : "yes-became",
                    yes ? "No became yes." : "Yes became no.",
                    "Order " + order + " wanted " + wanted + ", and at "
                    + Times.text(before.time()) + " reserve(…) returned " + !yes + ". At " + at + " the same order asked again, and got "
                    + yes + "." + move());
        } else {
            wrong = broken(yes ? "more-promised" : "order-refused-without-need",
                    yes ? "More was promised than there is." : "An order was refused without need.",
                    "Order " + order + " wanted "
                    + wanted + " at " + at + ", when " + free(own) + " were free, and reserve(…) returned " + yes + "." + move());
        }
        return withRequests(wrong.expected(!yes, yes), answer, own.containsKey(order) ? order : null);
    }

    /** Tells the story from the last move and the last few requests: those of one order, or of all if it is null. */
    private Violation withRequests(Violation wrong, Event answer, String order) {
        List<Event> requests = trace.ofKind(Kind.DELIVER).reversed().stream()
                .filter(e -> e.seq() < answer.seq() && e.node().index() == 0 && e.message().has("order"))
                .filter(e -> order == null || e.message().text("order").equals(order)).limit(4).toList();
        Violation told = wrong.upTo(trace, answer);
        for (Event request : requests) told = told.because(request, "");
        return moved == null ? told : told.because(moved, "The stock moves, and may lose what it has not synced.");
    }

    private Violation counted(int free, Event answer) {
        var fits = possible.stream().filter(own -> free(own) == free).toList();
        if (fits.isEmpty()) {
            var own = new TreeMap<>(possible.getFirst());
            own.values().removeIf(pieces -> pieces == 0);
            var held = own.entrySet().stream().map(order -> order.getKey() + " holds " + order.getValue()).toList();
            Violation wrong = broken("pieces-not-add-up", "The pieces do not add up.", "Of " + Stock.PIECES + " pieces, "
                    + (held.isEmpty() ? "no order holds any" : "order " + String.join(", ", held)) + ". At "
                    + Times.text(answer.time()) + " free() returned " + free + "." + move()).expected(free(possible.getFirst()), free);
            return withRequests(wrong, answer, null);
        }
        possible = fits;
        return null;
    }

    private String move() {
        return moved == null ? "" : " The stock had moved at " + Times.text(moved.time())
                + ": its fields were new, and only its synced writes were safe.";
    }

    private static int free(Map<String, Integer> own) {
        return Stock.PIECES - own.values().stream().mapToInt(pieces -> pieces).sum();
    }

    private static Map<String, Integer> with(Map<String, Integer> own, String order, int pieces) {
        if (own.getOrDefault(order, -1) == pieces) return own;
        var changed = new HashMap<>(own);
        changed.put(order, pieces);
        return changed;
    }
}
