package distsys.exercise.snapshot;

import distsys.algo.snapshot.Branch;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/** A customer who asks for a snapshot while the first branch begins one: no branch, one, all of them, or one twice. */
final class Asker extends Node<Object> {

    private record Now(NodeId branch) {}

    /** When the first branch begins, in milliseconds. */
    private static final int BEGIN = 100;

    private final transient List<Now> asks = new ArrayList<>();
    private final transient int at;

    Asker(Trial<Branch> trial) {
        Draws draws = trial.draws(1);
        at = BEGIN - 40 + draws.nextInt(60);
        int one = draws.nextInt(trial.size());
        switch (draws.nextInt(4)) {
            case 0 -> { }
            case 1 -> asks.add(new Now(NodeId.of(one)));
            case 2 -> {
                for (int branch = 0; branch < trial.size(); branch++) asks.add(new Now(NodeId.of(branch)));
            }
            default -> {
                for (int times = 0; times < 2; times++) asks.add(new Now(NodeId.of(one)));
            }
        }
    }

    @Override protected void start() {
        for (int i = 0; i < asks.size(); i++) after(ms(at + 5 * i), asks.get(i));
    }

    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Now(NodeId branch)) send(branch, new Branch.Begin());
    }
}
