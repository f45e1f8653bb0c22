package distsys.stores;

import distsys.Cluster;
import distsys.Lab;
import distsys.Run;
import distsys.algo.hat.Replica;
import distsys.algo.hat.Versions;
import distsys.algo.store.Asked;
import distsys.model.Node;
import distsys.trace.History;
import java.time.Duration;
import java.util.List;

/**
 * A run of a store in three regions, each with a server and a client that asks it.
 *
 * @param asked every question with how long it took
 */
public record Watch(Run<Node<?>> run, History history, List<Asked> asked) {

    /** Where a run has a cut, region 1 is alone between these times. */
    static final Duration CUT = Duration.ofMillis(400), HEALED = Duration.ofMillis(800);

    /** After so long a client gives a question up. */
    static final Duration PATIENCE = Duration.ofMillis(150);

    /** Enough questions to be asked before, during and after the cut. */
    static final int MANY = 50;

    private static final int CLIENT = 4;

    /** A run as the table has it: a message to another region takes 10 ms more, and region 1 is cut off for a while. */
    public static Watch of(Store store, long seed) {
        return of(store, 10, true, false, MANY, seed, true);
    }

    /**
     * @param far   what a message to another region takes more, in milliseconds
     * @param whole whether clients ask for several steps as one transaction
     */
    static Watch of(Store store, int far, boolean cut, boolean whole, int questions, long seed) {
        return of(store, far, cut, whole, questions, seed, false);
    }

    private static Watch of(Store store, int far, boolean cut, boolean whole, int questions, long seed, boolean fields) {
        var recorder = History.recorder();
        var way = Duration.ofMillis(far);
        Cluster<Node<?>> all = Lab.cluster(3, store.server()).with(3, store.client(recorder, whole, questions));
        if (store.behind() != null) all = all.with(3, store.behind());
        boolean two = store.behind() == null;
        all = all.latency(Lab.uniform(Duration.ofNanos(500_000), Duration.ofNanos(1_500_000)))
                .distances(new Duration[][] {{way, way, way}, {way, way, way}, {way, way, way}}, two ? new int[] {0, 1, 2, 0, 1, 2}
                : new int[] {0, 1, 2, 0, 1, 2, 0, 1, 2});
        if (cut) all = all.partition(CUT, HEALED, two ? new int[] {1, 4} : new int[] {1, 4, 7});
        var run = (fields ? all : all.withoutFields()).seed(seed).run(Duration.ofSeconds(3));
        History history = recorder.history();
        if (store.isHat() && whole) history = Versions.asLists(history, ((Replica) run.node(0)).versions());
        return new Watch(run, history, Asked.of(run.trace()));
    }

    /** How long the client of region 1 waited on average, in milliseconds; not a number if it was never answered. */
    double waited(boolean reads) {
        return asked.stream().filter(a -> a.client().index() == CLIENT && a.read() == reads && a.took() != null)
                .mapToLong(a -> a.took().toNanos())
                .average().orElse(Double.NaN) / 1e6;
    }

    /** Of what that client asked and, at the latest, gave up during the cut: how many were answered, and how many there were. */
    int[] duringCut(boolean reads) {
        var cut = asked.stream()
                .filter(a -> a.client().index() == CLIENT && a.read() == reads && a.at().compareTo(CUT) >= 0
                && a.at().plus(PATIENCE).compareTo(HEALED) <= 0)
                .toList();
        return new int[] {(int) cut.stream().filter(a -> a.took() != null).count(), cut.size()};
    }
}
