package distsys.exercise.fallacies;

import distsys.algo.fallacies.Report.Booked;
import distsys.algo.fallacies.Seal;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;

/** Forges just the letters that a till is waiting for, some of them with the seal of a genuine letter that it has overheard. */
final class Mimic extends Node<Object> {

    private record Again() {}

    private static final List<Integer> OVERHEARD = List.of(1, 2, 3);
    private static final List<List<Integer>> AWAITED = List.of(List.of(4, 5, 6), List.of(4), List.of(7), List.of(4, 5, 6, 7), List.of());
    private static final int ROUNDS = 20;

    private final NodeId till;
    private final String overheard;
    private int round;

    Mimic(NodeId till, String secret) {
        this.till = till;
        overheard = Seal.of(secret, OVERHEARD.toString());
    }

    @Override protected void start() {
        after(ms(30), new Again());
    }

    @Override protected void receive(NodeId from, Object msg) {
        if (!(msg instanceof Again)) return;
        for (List<Integer> numbers : AWAITED) {
            for (String seal : List.of(overheard, Seal.of("a guess", numbers.toString()), "")) send(till, new Booked(numbers, seal));
        }
        round++;
        if (round < ROUNDS) after(ms(40), msg);
    }
}
