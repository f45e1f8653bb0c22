package distsys.exercise.byzantine;

import static distsys.exercise.byzantine.OralExercise.word;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.byzantine.Seal;
import distsys.algo.byzantine.SignedOrder;
import distsys.algo.byzantine.Signer;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.see.Grid;
import distsys.see.Grid.Cell;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link SignedExercise}: one trick at a time, with a single traitor. */
final class SignedStages {

    /** For a lieutenant whose relays do not matter. */
    private record Unheard(int traitors) implements Seal {
        @Override public void passOn(SignedOrder order) {}
    }

    private static SignedOrder signed(boolean attack, Integer... signers) {
        return new SignedOrder(attack, List.of(signers), true);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Only one of the three orders is genuine. Which of them ended up in `seen`?",
            "A forgery must leave no trace, even if it arrives first.",
            "In `heard`, return unless `order.genuine()`, and add `order.attack()` to `seen`. `attacks` is true if "
                    + "`seen` holds only true."})
    @DisplayName("A lieutenant obeys the genuine order among forged ones")
    void forgeries(Trials<Signer> trials) {
        trials.each(trial -> {
            Grid grid = Grid.of("A lieutenant among forgers", "The commander is loyal.")
                    .heads("order", List.of("he hears", "decision"));
            for (boolean attack : new boolean[] {true, false}) {
                Signer signer = trial.make(new Unheard(1));
                var orders = List.of(new SignedOrder(!attack, List.of(0), false), new SignedOrder(attack, List.of(0), false),
                        signed(attack, 0));
                orders.forEach(order -> signer.heard(1, order));
                String heard = String.join("; ", orders.stream().map(SignedOrder::toString).toList());
                if (signer.attacks() != attack) {
                    throw broken("loyal-lieutenant-not-obey", "A loyal lieutenant does not obey.", "He hears: " + heard + ".")
                            .expected(word(attack), word(!attack));
                }
                grid = grid.row(word(attack), List.of(Cell.wide(heard), Cell.kept(word(attack), "")));
            }
            Grid picture = grid;
            trial.illustrate(() -> picture);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Has each lieutenant seen both orders by the end of round 2? If so, why do they decide differently?",
            "Every new order is passed on, even the second one. The decision depends only on the set of orders seen.",
            "Call `seal.passOn(order)` if `seen.add(order.attack())` is true and `round <= seal.traitors()`. Attack "
                    + "if `seen` holds only true."})
    @DisplayName("Lieutenants agree although the commander signs both orders")
    void twoOrders(Trials<Signer> trials) {
        trials.each(trial -> {
            for (boolean attack : new boolean[] {true, false}) {
                HeldBack.hold(trial, 1, 1, signed(attack, 0));
                HeldBack.hold(trial, 1, 1, List.of(), List.of(signed(attack, 0)), List.of(signed(!attack, 0)));
            }
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "One lieutenant gets a new order in the last round. How many different generals have signed it?",
            "An order that is passed on promptly gains one signer per round. One with fewer was held back.",
            "Ignore an order if `order.hands() < round`, before you record it."})
    @DisplayName("Lieutenants agree although one of them gets a new order in the last round")
    void heldBack(Trials<Signer> trials) {
        trials.each(trial -> {
            for (boolean attack : new boolean[] {true, false}) {
                HeldBack.hold(trial, 1, 2, signed(attack, 0));
                HeldBack.hold(trial, 1, 2, signed(attack, 0, 0));
            }
        });
    }
}
