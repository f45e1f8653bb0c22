package distsys.algo.byzantine;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * An order with signatures, the first of them the commander's.
 *
 * @param signers who has signed it, in order
 * @param genuine whether each of them has really signed this order
 */
public record SignedOrder(boolean attack, List<Integer> signers, boolean genuine) {

    public SignedOrder {
        signers = List.copyOf(signers);
    }

    /** How many different generals have signed. */
    public int hands() {
        return new HashSet<>(signers).size();
    }

    SignedOrder by(int general) {
        var more = new ArrayList<>(signers);
        more.add(general);
        return new SignedOrder(attack, more, genuine);
    }

    @Override public String toString() {
        return (attack ? "attack" : "retreat") + " " + signers + (genuine ? "" : " (forged)");
    }
}
