package distsys.exercise.byzantine;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.byzantine.Seal;
import distsys.algo.byzantine.SignedOrder;
import distsys.algo.byzantine.Signer;
import distsys.judge.grade.Trial;
import distsys.see.Grid;
import distsys.see.Grid.Cell;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Two loyal lieutenants among traitors, who give both the same order and later show one of them the opposite. Traitors who act at random
 * seldom choose the one round and number of signatures that an answer gets wrong, so all of them are tried.
 */
final class HeldBack {

    private static final int MOST_TRAITORS = 5;
    /** More signatures than a long has bits, and beyond 127, up to which {@code ==} works on {@code Integer}s. */
    private static final int MANY_TRAITORS = 130;
    /** More orders than a window of 1,024 holds. */
    private static final int FLOOD = 1_100;
    /** A report shows the first and the last so many orders. */
    private static final int SHOWN = 12;

    /** @param sent what the lieutenant has passed on and what has not been delivered yet */
    private record Signet(int traitors, List<SignedOrder> sent) implements Seal {
        @Override public void passOn(SignedOrder order) {
            sent.add(order);
        }
    }

    private record Heard(int round, int general, SignedOrder order) {
        @Override public String toString() {
            return "round " + round + ": " + general + " hears " + order;
        }
    }

    private HeldBack() {}

    /** The two must do the same, whenever the opposite order comes and however many have signed it. */
    static void unite(Trial<Signer> trial) {
        for (int traitors = 1; traitors <= MOST_TRAITORS; traitors++) {
            for (int round = 1; round <= traitors + 1; round++) {
                for (int hands = 1; hands <= Math.min(round, traitors); hands++) {
                    for (boolean attack : new boolean[] {true, false}) {
                        hold(trial, traitors, round, order(attack, hands, hands));
                        if (hands < round) hold(trial, traitors, round, order(attack, hands, round));
                    }
                }
            }
        }
        for (boolean attack : new boolean[] {true, false}) tricks(trial, attack);
        for (int round = 2; round <= MANY_TRAITORS + 1; round++) {
            hold(trial, MANY_TRAITORS, round, order(false, round - 1, round - 1));
            if (round <= MANY_TRAITORS) hold(trial, MANY_TRAITORS, round, order(false, round, round));
        }
    }

    /** Orders with more signatures than they need, orders after worthless copies of them, and orders after a silent first round. */
    private static void tricks(Trial<Signer> trial, boolean attack) {
        int traitors = 3;
        List<SignedOrder> opposite = List.of(order(!attack, 1, 1));
        for (int round = 1; round <= traitors + 1; round++) {
            for (int hands = 1; hands <= traitors; hands++) {
                SignedOrder late = order(attack, hands, hands), forged = forged(attack, round);
                hold(trial, traitors, round, opposite, List.of(late), List.of());
                hold(trial, traitors, round, opposite, List.of(order(attack, hands, traitors + 2)), List.of());
                hold(trial, traitors, round, List.of(), List.of(late), List.of());
                for (SignedOrder worthless : List.of(forged, order(attack, 1, 1))) {
                    hold(trial, traitors, round, opposite, List.of(worthless, late), List.of());
                    hold(trial, traitors, round, opposite, List.of(late), List.of(worthless));
                }
            }
        }
        hold(trial, traitors, 2, opposite, List.of(order(attack, 2, 2)), Collections.nCopies(FLOOD, forged(attack, 2)));
    }

    /** Forgeries arrive before a loyal commander's order and in each round after it, some with more signatures than they need. */
    static void obey(Trial<Signer> trial) {
        for (int traitors : List.of(0, 1, 2, 12, MANY_TRAITORS)) {
            for (boolean attack : new boolean[] {true, false}) {
                Signer signer = trial.make(new Signet(traitors, new ArrayList<>()));
                var heard = new ArrayList<Heard>();
                if (traitors > 0) for (boolean lie : new boolean[] {!attack, attack}) hear(traitors + 1, signer, 1, forged(lie, 1), heard);
                hear(traitors + 1, signer, 1, order(attack, 1, 1), heard);
                for (int round = 1; traitors > 0 && round <= traitors + 1; round++) {
                    hear(traitors + 1, signer, round, forged(!attack, round), heard);
                    hear(traitors + 1, signer, round, forged(!attack, traitors + 1), heard);
                }
                if (signer.attacks() == attack) continue;
                throw broken("loyal-lieutenant-not-obey", "A loyal lieutenant does not obey.",
                        "The commander is loyal, and seal.traitors() is " + traitors + ".\n"
                        + listed(heard)).expected(OralExercise.word(attack), OralExercise.word(!attack));
            }
        }
    }

    /** A lieutenant who is shown both orders again and again may pass on each of them once. */
    static void once(Trial<Signer> trial) {
        once(trial, MOST_TRAITORS);
        once(trial, MANY_TRAITORS);
    }

    private static void once(Trial<Signer> trial, int traitors) {
        var signet = new Signet(traitors, new ArrayList<>());
        Signer signer = trial.make(signet);
        var heard = new ArrayList<Heard>();
        for (int round = 1; round <= traitors; round++) {
            for (boolean attack : new boolean[] {true, false, true, false}) {
                hear(traitors, signer, round, order(attack, round, round), heard);
                if (signet.sent().stream().map(SignedOrder::attack).distinct().count() == signet.sent().size()) continue;
                throw broken("order-passed-twice", "An order was passed on twice.", told(traitors, heard))
                        .expected("each order at most once", signet.sent());
            }
        }
    }

    /** Signed by the first so many generals; the commander signs again until there are so many signatures. */
    private static SignedOrder order(boolean attack, int hands, int signatures) {
        return new SignedOrder(attack, IntStream.range(0, signatures).map(i -> i < hands ? i : 0).boxed().toList(), true);
    }

    private static SignedOrder forged(boolean attack, int hands) {
        return new SignedOrder(attack, IntStream.range(0, hands).boxed().toList(), false);
    }

    static void hold(Trial<Signer> trial, int traitors, int when, SignedOrder late) {
        hold(trial, traitors, when, List.of(order(!late.attack(), 1, 1)), List.of(late), List.of());
    }

    /**
     * The traitors are the generals below {@code traitors}; the next two are loyal. Both get {@code first} in round 1. In round
     * {@code when}, each gets some orders of his own.
     */
    static void hold(Trial<Signer> trial, int traitors, int when, List<SignedOrder> first, List<SignedOrder> toOne,
            List<SignedOrder> toOther) {
        trial.illustrate(null);
        var signets = List.of(new Signet(traitors, new ArrayList<>()), new Signet(traitors, new ArrayList<>()));
        List<Signer> loyal = List.of(trial.make(signets.get(0)), trial.make(signets.get(1)));
        var heard = new ArrayList<Heard>();
        List<List<SignedOrder>> mail = List.of(first, first);
        for (int round = 1; round <= traitors + 1; round++) {
            for (int i = 0; i < 2; i++) for (SignedOrder order : mail.get(i)) hear(traitors + i, loyal.get(i), round, order, heard);
            if (round == when) {
                for (SignedOrder order : toOne) hear(traitors, loyal.get(0), round, order, heard);
                for (SignedOrder order : toOther) hear(traitors + 1, loyal.get(1), round, order, heard);
            }
            mail = List.of(post(signets.get(1), traitors + 1, traitors), post(signets.get(0), traitors, traitors + 1));
        }
        boolean one = loyal.get(0).attacks(), other = loyal.get(1).attacks();
        if (one == other) {
            trial.illustrate(() -> picture(heard, one));
            return;
        }
        throw broken("loyal-lieutenants-not-same", "Loyal lieutenants do not do the same.",
                told(traitors, heard)).expected("all loyal lieutenants do the same",
                traitors + ": " + OralExercise.word(one) + ", " + (traitors + 1) + ": " + OralExercise.word(other));
    }

    private static Grid picture(List<Heard> heard, boolean attack) {
        Grid grid = Grid.of("Both loyal lieutenants " + OralExercise.word(attack), "The commander, general 0, is a traitor.")
                .heads("round", List.of("general", "hears [signed by]"));
        for (Heard one : heard) grid = grid.row("" + one.round, List.of(Cell.of("" + one.general), Cell.of(one.order.toString())));
        return grid;
    }

    /** Takes what one lieutenant has passed on, with his signature, unless the other has signed it already. */
    private static List<SignedOrder> post(Signet signet, int from, int to) {
        var mail = new ArrayList<SignedOrder>();
        for (SignedOrder order : signet.sent()) {
            var signers = new ArrayList<>(order.signers());
            signers.add(from);
            if (!signers.contains(to)) mail.add(new SignedOrder(order.attack(), signers, order.genuine()));
        }
        signet.sent().clear();
        return mail;
    }

    private static void hear(int general, Signer signer, int round, SignedOrder order, List<Heard> heard) {
        heard.add(new Heard(round, general, order));
        signer.heard(round, order);
    }

    private static String told(int traitors, List<Heard> heard) {
        String who = traitors > MOST_TRAITORS ? "Generals 0 to " + (traitors - 1) + " are traitors. General 0 is the commander."
                : OralExercise.who(new TreeSet<>(IntStream.range(0, traitors).boxed().toList()), true);
        return who + "\n" + listed(heard);
    }

    private static String listed(List<Heard> heard) {
        if (heard.size() <= 2 * SHOWN) return heard.stream().map(Heard::toString).collect(Collectors.joining("\n"));
        return listed(heard.subList(0, SHOWN)) + "\n…\n" + listed(heard.subList(heard.size() - SHOWN, heard.size()));
    }
}
