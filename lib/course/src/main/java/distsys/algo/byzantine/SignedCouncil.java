package distsys.algo.byzantine;

import distsys.algo.byzantine.Council.Outcome;
import distsys.model.Draws;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The council with signatures. Traitors sign for each other, hold orders back, send them to some only, and forge; what they do is drawn.
 * They cannot sign for a loyal general.
 */
public final class SignedCouncil {

    /** @param sent what was signed with it in this round */
    private record Signet(int me, int traitors, List<SignedOrder> sent) implements Seal {
        @Override public void passOn(SignedOrder order) {
            sent.add(order.by(me));
        }
    }

    private SignedCouncil() {}

    /**
     * As {@link Council#hold}; traitors do what {@code draws} say.
     *
     * @param told gets a line for each order that a loyal lieutenant hears
     */
    public static Outcome hold(int generals, int most, Collection<Integer> who, boolean order, Function<Seal, ? extends Signer> make,
            Draws draws, Consumer<String> told) {
        Map<Integer, Signer> loyal = new TreeMap<>();
        var signets = new ArrayList<Signet>();
        for (int general = 1; general < generals; general++) {
            if (who.contains(general)) continue;
            var signet = new Signet(general, most, new ArrayList<>());
            signets.add(signet);
            loyal.put(general, make.apply(signet));
        }
        int letters = 0;
        var mail = new ArrayList<SignedOrder>();
        var stock = new ArrayList<SignedOrder>();                               // what traitors can show, and is genuine
        if (who.contains(0)) {
            for (boolean attack : new boolean[] {true, false}) stock.add(new SignedOrder(attack, List.of(0), true));
        } else {
            mail.add(new SignedOrder(order, List.of(0), true));
        }
        for (int round = 1; round <= most + 1; round++) {
            var next = new ArrayList<SignedOrder>();
            for (Map.Entry<Integer, Signer> one : loyal.entrySet()) {
                for (SignedOrder sent : mail) {
                    if (sent.signers().contains(one.getKey())) continue;
                    letters++;
                    hear(one.getKey(), one.getValue(), round, sent, told);
                }
                if (who.isEmpty()) continue;
                for (int times = draws.nextInt(3); times > 0; times--) {
                    letters++;
                    hear(one.getKey(), one.getValue(), round, lie(stock, who, order, round, draws), told);
                }
            }
            if (!who.isEmpty()) stock.addAll(mail);
            for (Signet signet : signets) {
                next.addAll(signet.sent());
                signet.sent().clear();
            }
            mail.clear();
            mail.addAll(next);
        }
        var attacks = new TreeMap<Integer, Boolean>();
        loyal.forEach((general, signer) -> attacks.put(general, signer.attacks()));
        return new Outcome(attacks, letters);
    }

    private static void hear(int general, Signer signer, int round, SignedOrder order, Consumer<String> told) {
        told.accept("round " + round + ": " + general + " hears " + order);
        signer.heard(round, order);
    }

    /** Something that the traitors have, signed by some more of them; perhaps by one twice, perhaps forged. */
    private static SignedOrder lie(List<SignedOrder> stock, Collection<Integer> who, boolean order, int round, Draws draws) {
        if (stock.isEmpty() || draws.nextInt(6) == 0) {
            var signers = new ArrayList<>(List.of(0));
            who.stream().filter(general -> general > 0).limit(round - 1L).forEach(signers::add);
            return new SignedOrder(!order, signers, who.contains(0));
        }
        SignedOrder lie = stock.get(draws.nextInt(stock.size()));
        for (int general : who) {
            if (lie.signers().size() < round && !lie.signers().contains(general) && draws.nextInt(4) > 0) {
                lie = lie.by(general);
            }
        }
        while (lie.signers().size() < round && draws.nextInt(2) == 0) lie = lie.by(who.iterator().next());
        return lie;
    }
}
