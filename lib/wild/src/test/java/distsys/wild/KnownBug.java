package distsys.wild;

import static distsys.Lab.check;
import static distsys.Lab.cluster;
import static distsys.Lab.linearizable;
import static distsys.Lab.ms;
import static distsys.Lab.register;
import static distsys.Lab.seconds;

import distsys.Cluster;
import distsys.Run;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Publicly reported bugs: a release that has each, a release with the fix, a scenario, and the symptom. */
enum KnownBug {

    /** A non-voter confirms a deposed leader's read: https://github.com/MicroRaft/MicroRaft/commit/c768342 */
    LEARNER("0.5", "0.7"),
    /** In an idle cluster, the old leader never catches up: https://github.com/MicroRaft/MicroRaft/pull/54 */
    SNAPSHOT("0.7", "0.9"),
    /** An isolated leader never resigns (KAFKA-15489): https://github.com/apache/kafka/pull/14428 */
    ZOMBIE("3.6.2", "3.7.0"),
    /** A bulkhead drops waiting calls: https://github.com/failsafe-lib/failsafe/issues/365 */
    BULKHEAD("3.3.1", "3.3.2");

    static final String MICRORAFT = "io.microraft:microraft:", KRAFT = "org.apache.kafka:kafka-raft:";
    static final int SEEDS = 300;

    record Outcome(long seed, boolean symptom, String digest) {}

    final String before, after;

    KnownBug(String before, String after) {
        this.before = before;
        this.after = after;
    }

    Cluster<Node<?>> scenario(String version) {
        return switch (this) {
            case LEARNER -> withClients(4, servers(MICRORAFT + version).voters(3), seconds(20))
                    .faults(seed -> oneSplit(seed, 4)).until(seconds(20));
            case SNAPSHOT -> withClients(3, servers(MICRORAFT + version).snapshotEvery(5), seconds(8))
                    .faults(seed -> oneSplit(seed, 3)).until(seconds(30));
            case ZOMBIE -> withClients(3, servers(KRAFT + version), seconds(15)).faults(seed -> oneSplit(seed, 3)).until(seconds(15));
            case BULKHEAD -> cluster(1, Backend::new).with(1, callers(version)).until(seconds(30));
        };
    }

    boolean showsIn(Run<Node<?>> run) {
        List<RaftServer> servers = run.orThrow().nodesOf(RaftServer.class);
        long leaders = servers.stream().filter(RaftServer::leads).count();
        return switch (this) {
            case LEARNER -> !isLinearizable(run);
            case SNAPSHOT -> leaders > 0 && servers.stream().map(server -> server.committed).distinct().count() > 1;
            case ZOMBIE -> leaders > 1;
            case BULKHEAD -> run.nodesOf(Backend.class).getFirst().served < Backend.CALLS;
        };
    }

    List<Outcome> sweep(String version) {
        return scenario(version).strict().seeds(1, SEEDS).map(run -> new Outcome(run.seed(), showsIn(run), run.digest()));
    }

    /** The second JVM: prints the outcomes for the named bug, before and after its fix. */
    public static void main(String[] arguments) {
        KnownBug bug = valueOf(arguments[0]);
        for (String version : List.of(bug.before, bug.after)) bug.sweep(version).forEach(System.out::println);
    }

    static boolean isLinearizable(Run<Node<?>> run) {
        return check(run.history(), linearizable(register())).passes();
    }

    static Cluster<Node<?>> withClients(int count, Release.Servers servers, Duration until) {
        return cluster(count, servers).client("writer", RaftServer.writer(until)).client("reader", RaftServer.reader(until));
    }

    static Release.Servers servers(String coordinates) {
        try {
            return Release.of(RealSystems::store, coordinates).servers();
        } catch (Release.Unavailable unavailable) {
            return RealSystems.skipOutsideCi(unavailable.getMessage());
        }
    }

    @SuppressWarnings("unchecked")
    private static Supplier<Node<?>> callers(String version) {
        try {
            return (Supplier<Node<?>>) ReleaseLoader.of(RealSystems.store(), "failsafe-" + version, List.of("failsafe-caller.txt"))
                    .loadClass("distsys.wild.failsafe.FailsafeCaller").getMethod("factory", int.class).invoke(null, Backend.CALLS);
        } catch (Missing missing) {
            return RealSystems.skipOutsideCi(missing.getMessage());
        } catch (IOException | ReflectiveOperationException broken) {
            throw new AssertionError(broken);
        }
    }

    /** Splits the servers at random, from between 3 and 8 s until 16 s: long enough that every correct leader has noticed by 15 s. */
    private static List<Fault> oneSplit(long seed, int servers) {
        var random = new SplittableRandom(seed);
        int mask = random.nextInt(1, (1 << servers) - 1);
        var sides = IntStream.range(0, servers).boxed().collect(Collectors.partitioningBy(i -> (mask >> i & 1) == 1));
        return List.of(new Fault.Cut(ms(random.nextInt(3000, 8000)), seconds(16), sides.get(false), sides.get(true), false));
    }

    /** Echoes each call after 20 to 60 ms. */
    private static final class Backend extends Node<Object> {
        static final int CALLS = 8;

        private record Finish(NodeId caller, Object call) {}

        int served;

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Finish(NodeId caller, Object call)) {
                served++;
                send(caller, call);
            } else {
                after(random().delay(ms(20), ms(60)), new Finish(from, message));
            }
        }
    }
}
