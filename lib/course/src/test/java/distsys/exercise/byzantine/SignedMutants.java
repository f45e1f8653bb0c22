package distsys.exercise.byzantine;

import distsys.algo.byzantine.SignedOrder;
import distsys.algo.byzantine.Seal;
import distsys.algo.byzantine.Signer;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import java.util.ArrayList;
import java.util.List;

/** Wrong answers to 17-signed. */
@Mutants(value = "17-signed", shows = "two who are loyal, and a traitor who commands")
final class SignedMutants {

    private SignedMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements Signer {
        final Seal seal;
        final List<Boolean> seen = new ArrayList<>();

        Base(Seal seal) {
            this.seal = seal;
        }

        @Override public void heard(int round, SignedOrder order) {
            if (!isGood(round, order) || seen.contains(order.attack())) return;
            seen.add(order.attack());
            if (round <= last()) seal.passOn(order);
        }

        boolean isGood(int round, SignedOrder order) {
            return order.genuine() && order.hands() >= round;
        }

        int last() {
            return seal.traitors();
        }

        @Override public boolean attacks() {
            return seen.equals(List.of(true));
        }
    }

    @Mutant(value = "believes every signature", fails = "obey", hints = {
            "One of the orders that this general heard is marked as forged. How does he notice?",
            "Ignore an order unless order.genuine() is true."})
    static final class Believes extends Base {
        Believes(Seal seal) { super(seal); }

        @Override boolean isGood(int round, SignedOrder order) {
            return order.hands() >= round;
        }
    }

    @Mutant(value = "takes an order that was held back, with too few signatures", fails = "unite", hints = {
            "In which round did this general hear the second order, and who had signed it by then?",
            "In round r an order has gone through r hands. If order.hands() is smaller, a traitor held it back: ignore it."})
    static final class TooFew extends Base {
        TooFew(Seal seal) { super(seal); }

        @Override boolean isGood(int round, SignedOrder order) {
            return order.genuine();
        }
    }

    @Mutant(value = "counts a signature twice that is there twice", fails = "unite", hints = {
            "Look at the signatures of the orders that came late. How many different generals have signed each?",
            "A traitor can sign twice. order.hands() counts each general once; the length of signers() does not."})
    static final class CountsTwice extends Base {
        CountsTwice(Seal seal) { super(seal); }

        @Override boolean isGood(int round, SignedOrder order) {
            return order.genuine() && order.signers().size() >= round;
        }
    }

    @Mutant(value = "passes nothing on in the last round but one", fails = "unite", hints = {
            "One general saw an order that another never saw. In which round could he still have passed it on?",
            "There are m + 1 rounds, and what is passed on in round m arrives in the last one. Pass on while round <= "
                    + "seal.traitors()."})
    static final class StopsEarly extends Base {
        StopsEarly(Seal seal) { super(seal); }

        @Override int last() {
            return seal.traitors() - 1;
        }
    }

    @Mutant(value = "does what he was told first", fails = "unite", hints = {
            "Two generals saw both orders, in a different order. What did each of them do?",
            "Whoever has seen both orders knows that the commander is a traitor. All of them must then do the same, for instance "
                    + "retreat."})
    static final class FirstWins extends Base {
        FirstWins(Seal seal) { super(seal); }

        @Override public boolean attacks() {
            return !seen.isEmpty() && seen.getFirst();
        }
    }

    @Mutant(value = "passes on every order that is good, however often it comes", fails = "once", hints = {
            "How often did each general pass on the same order?",
            "Pass an order on only when you see it for the first time: seen.add(…) returns false for one that was there already."})
    static final class PassesAll extends Base {
        PassesAll(Seal seal) { super(seal); }

        @Override public void heard(int round, SignedOrder order) {
            if (!isGood(round, order)) return;
            if (!seen.contains(order.attack())) seen.add(order.attack());
            if (round <= last()) seal.passOn(order);
        }
    }

    @Mutant(value = "passes on only the first order", fails = "unite", hints = {
            "This general saw a second, different order. Who else has seen it?",
            "Pass on each order that is new to you, the second one as well. Two are all there can be."})
    static final class PassesOne extends Base {
        PassesOne(Seal seal) { super(seal); }

        @Override public void heard(int round, SignedOrder order) {
            boolean first = seen.isEmpty();
            if (!isGood(round, order) || seen.contains(order.attack())) return;
            seen.add(order.attack());
            if (first && round <= last()) seal.passOn(order);
        }
    }

    @Mutant(value = "never asks for more than three signatures", fails = "unite", hints = {
            "How many traitors are there in this run? In which round did the late order arrive, and how many generals had signed it?",
            "In round r an order must have gone through r hands, however large r is."})
    static final class ThreeAreEnough extends Base {
        ThreeAreEnough(Seal seal) { super(seal); }

        @Override boolean isGood(int round, SignedOrder order) {
            return super.isGood(Math.min(round, 3), order);
        }
    }

    @Mutant(value = "passes on every order that differs from the first", fails = "once", hints = {
            "This general was shown both orders several times. Which of them does he remember having passed on?",
            "Pass an order on only when you see it for the first time: seen.add(…) returns false for one that was there already."})
    static final class RepeatsTheSecond extends Base {
        RepeatsTheSecond(Seal seal) { super(seal); }

        @Override public void heard(int round, SignedOrder order) {
            boolean again = seen.indexOf(order.attack()) == 1;
            if (again && isGood(round, order) && round <= last()) seal.passOn(order);
            else super.heard(round, order);
        }
    }

    @Mutant(value = "ignores an order once it has seen a forged copy of it", fails = "obey", hints = {
            "A forged order arrived before the genuine one. What did your code remember of it?",
            "Check an order first. One that does not count must leave no trace."})
    static final class ForgeryBlocks extends Base {
        private final List<Boolean> forged = new ArrayList<>();

        ForgeryBlocks(Seal seal) {
            super(seal);
        }

        @Override boolean isGood(int round, SignedOrder order) {
            if (!order.genuine()) forged.add(order.attack());
            return !forged.contains(order.attack()) && super.isGood(round, order);
        }
    }

    @Mutant(value = "counts the signatures in the bits of a long", fails = "unite", hints = {
            "How many generals have signed this order, and how many does your code count?",
            "There can be more generals than a long has bits. Use order.hands()."})
    static final class Bits extends Base {
        Bits(Seal seal) {
            super(seal);
        }

        @Override boolean isGood(int round, SignedOrder order) {
            long bits = 0;
            for (int general : order.signers()) bits |= 1L << general;
            return order.genuine() && Long.bitCount(bits) >= round;
        }
    }

    @Mutant(value = "does not pass on an order with many signatures, even if they are the same ones", fails = "unite", hints = {
            "One lieutenant accepted the order and did not pass it on. Who has signed it, and how often?",
            "A traitor can sign as often as he likes. Let the round decide whether to pass an order on."})
    static final class TooLong extends Base {
        TooLong(Seal seal) {
            super(seal);
        }

        @Override public void heard(int round, SignedOrder order) {
            if (!isGood(round, order) || seen.contains(order.attack())) return;
            seen.add(order.attack());
            if (order.signers().size() <= last()) seal.passOn(order);
        }
    }
}
