package distsys.algo.byzantine;

import java.util.Set;
import java.util.TreeSet;

/**
 * SM(m): a lieutenant who sees an order for the first time signs it and passes it on. Section 4 of the paper.
 *
 * @deprecated This solves the exercise {@code 17-signed}, whose check refuses answers that use it. Write your own {@link Signer}.
 */
@Deprecated
public final class SignedMessages implements Signer {

    private final Set<Boolean> seen = new TreeSet<>();
    private final Seal seal;

    /** One with this seal. */
    public SignedMessages(Seal seal) {
        this.seal = seal;
    }

    @Override public void heard(int round, SignedOrder order) {
        // In round r a right order has r signatures. With fewer it was held back, and others may never see it.
        if (!order.genuine() || order.hands() < round) return;
        if (seen.add(order.attack()) && round <= seal.traitors()) seal.passOn(order);
    }

    @Override public boolean attacks() {
        return seen.equals(Set.of(true));                                       // two orders: the commander is a traitor, and all know it
    }
}
