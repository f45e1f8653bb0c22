package distsys.exercise.byzantine;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.byzantine.Seal;
import distsys.algo.byzantine.SignedOrder;
import distsys.algo.byzantine.Signer;
import distsys.judge.grade.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Two loyal lieutenants among traitors, who give both the same order and later show one of them the opposite. Traitors who act at random
 * seldom choose the one round and number of signatures that an answer gets wrong, so all of them are tried.
 */
final class HeldBack {

    private static final int MOST_TRAITORS = 5;

    /** @param sent what the lieutenant has passed on and what has not been delivered yet */
    private record Signet(int traitors, List<SignedOrder> sent) implements Seal {
        @Override public void passOn(SignedOrder order) {
            sent.add(order);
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
    }

    /** A lieutenant who is shown both orders again and again may pass on each of them once. */
    static void once(Trial<Signer> trial) {
        var signet = new Signet(MOST_TRAITORS, new ArrayList<>());
        Signer signer = trial.make(signet);
        var heard = new ArrayList<String>();
        for (int round = 1; round <= MOST_TRAITORS; round++) {
            for (boolean attack : new boolean[] {true, false, true, false}) {
                hear(MOST_TRAITORS, signer, round, order(attack, round, round), heard);
                if (signet.sent().stream().map(SignedOrder::attack).distinct().count() == signet.sent().size()) continue;
                throw broken("An order was passed on twice.", told(MOST_TRAITORS, heard))
                        .expected("each order at most once", signet.sent());
            }
        }
    }

    /** Signed by the first so many generals; the commander signs again until there are so many signatures. */
    private static SignedOrder order(boolean attack, int hands, int signatures) {
        return new SignedOrder(attack, IntStream.range(0, signatures).map(i -> i < hands ? i : 0).boxed().toList(), true);
    }

    /** The traitors are the generals below {@code traitors}; the next two are loyal. */
    private static void hold(Trial<Signer> trial, int traitors, int when, SignedOrder late) {
        var signets = List.of(new Signet(traitors, new ArrayList<>()), new Signet(traitors, new ArrayList<>()));
        List<Signer> loyal = List.of(trial.make(signets.get(0)), trial.make(signets.get(1)));
        var heard = new ArrayList<String>();
        List<List<SignedOrder>> mail = List.of(List.of(order(!late.attack(), 1, 1)), List.of(order(!late.attack(), 1, 1)));
        for (int round = 1; round <= traitors + 1; round++) {
            for (int i = 0; i < 2; i++) for (SignedOrder order : mail.get(i)) hear(traitors + i, loyal.get(i), round, order, heard);
            if (round == when) hear(traitors, loyal.getFirst(), round, late, heard);
            mail = List.of(post(signets.get(1), traitors + 1, traitors), post(signets.get(0), traitors, traitors + 1));
        }
        boolean one = loyal.get(0).attacks(), other = loyal.get(1).attacks();
        if (one == other) return;
        throw broken("Loyal lieutenants do not do the same.", told(traitors, heard)).expected("all loyal lieutenants do the same",
                traitors + ": " + OralExercise.word(one) + ", " + (traitors + 1) + ": " + OralExercise.word(other));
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

    private static void hear(int general, Signer signer, int round, SignedOrder order, List<String> heard) {
        heard.add("round " + round + ": " + general + " hears " + order);
        signer.heard(round, order);
    }

    private static String told(int traitors, List<String> heard) {
        return OralExercise.who(new TreeSet<>(IntStream.range(0, traitors).boxed().toList()), true) + "\n" + String.join("\n", heard);
    }
}
