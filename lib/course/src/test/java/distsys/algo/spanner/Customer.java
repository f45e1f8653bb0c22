package distsys.algo.spanner;

import distsys.algo.spanner.Spanserver.Commit;
import distsys.algo.spanner.Spanserver.Committed;
import distsys.algo.spanner.Spanserver.Places;
import distsys.algo.spanner.Spanserver.Read;
import distsys.algo.spanner.Spanserver.Value;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** A client of {@link Spanserver}s: one transaction after another, with a pause between them, so that none waits for an earlier one. */
public final class Customer extends Node<Object> {

    private record Next() {}

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Places places;
    private final int groups, touched;
    private final List<Double> millis = new ArrayList<>();
    private Duration begun;

    /**
     * @param groups  that there are
     * @param touched by each transaction: neighbours, which are spread evenly over the machines; 0: it reads from one instead
     */
    public Customer(Places places, int groups, int touched) {
        if (touched > groups) throw new IllegalArgumentException(touched + " groups of " + groups);
        this.places = places;
        this.groups = groups;
        this.touched = touched;
    }

    /** How long each transaction took, in milliseconds. */
    public List<Double> millis() {
        return List.copyOf(millis);
    }

    @Override protected void start() {
        after(Duration.ZERO, new Next());
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Next() -> {
                begun = now();
                if (touched == 0) read(random().nextInt(groups));
                else commit();
            }
            case Committed _, Value _ -> {
                millis.add(now().minus(begun).toNanos() / 1e6);
                after(PAUSE, new Next());
            }
            default -> throw new IllegalArgumentException("a customer does not understand " + message);
        }
    }

    private void read(int group) {
        send(members().get(places.leader(group)), new Read(group));
    }

    private void commit() {
        int first = random().nextInt(groups);
        var chosen = IntStream.range(0, touched).mapToObj(i -> (first + i) % groups).toList();
        var leaders = new TreeSet<Integer>();
        for (int group : chosen) leaders.add(places.leader(group));
        for (int leader : leaders) send(members().get(leader), new Commit(millis.size(), chosen));
    }
}
