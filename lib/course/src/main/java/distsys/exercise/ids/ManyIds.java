package distsys.exercise.ids;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.ids.Issuer;
import distsys.algo.ids.Issuer.Generate;
import distsys.algo.ids.Issuer.GenerateOk;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** One machine gives out so many ids that short random ones collide. No trace could hold the run, so the client compares the ids. */
final class ManyIds {

    /** With 30 random bits we expect 6.7 equal pairs among these, so there is at least one with a probability of 99.9%. */
    static final int IDS = 120_000;

    /** A request and its response take a millisecond. The machine restarts in a pause after the last request of each life. */
    private static final Duration ONE_WAY = Duration.ofNanos(500_000), LIFE = Duration.ofMillis(Script.MOST + 10);
    private static final int LIVES = IDS / Script.MOST, EVENTS_PER_ID = 10, EVENTS_KEPT = 25;
    /** The same in every check, so that a mark does not depend on the luck of a class's seeds. */
    private static final long SEED = 1;

    private ManyIds() {}

    /** @throws Violation if an id is given out twice */
    static void allDiffer(Trial<Issuer> trial) {
        List<Fault> restarts = IntStream.range(1, LIVES).mapToObj(LIFE::multipliedBy)
                .<Fault>map(next -> new Fault.Crash(next.minusMillis(2), next.minusMillis(1), 0)).toList();
        Settings settings = trial.settings().withSeed(SEED).withLatency(Distribution.constant(ONE_WAY)).withFaults(restarts)
                .withUntil(LIFE.multipliedBy(LIVES)).withEvents(IDS * EVENTS_PER_ID).withKeep(EVENTS_KEPT, false);
        List<Supplier<Node<?>>> nodes = List.of(trial.nodes(), Collector::new);
        var collector = (Collector) trial.<Node<?>>run(1, settings, nodes).nodes().getLast();
        if (collector.collision != null) throw collector.collision;
    }

    private static final class Collector extends Node<Object> {

        private record NextLife() {}

        /** For each id, the exchange that first gave it out. */
        private final transient Map<String, Excerpt.Exchange> seen = new HashMap<>();
        private transient Violation collision;
        private transient long askedAt;
        private int asked;

        @Override protected void start() {
            ask();
            if (asked + Script.MOST <= IDS) after(LIFE, new NextLife());
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (collision != null) return;
            if (msg instanceof NextLife) {
                start();
            } else if (msg instanceof GenerateOk(int request, Object id) && request == asked) {
                if (id instanceof Number || id instanceof String) compare(id);
                if (asked % Script.MOST != 0) ask();
            }
        }

        private void ask() {
            asked++;
            askedAt = now().toNanos();
            send(members().getFirst(), new Generate(asked));
        }

        private void compare(Object given) {
            String id = given.toString();
            var latest = new Excerpt.Exchange(asked, given, askedAt, now().toNanos());
            Excerpt.Exchange first = seen.putIfAbsent(id, latest);
            if (first == null || first.request() == asked) return;
            String detail = String.format(Locale.ROOT, "n0 restarted after every %,d ids. It gave out %s as id number %,d, and again as id "
                    + "number %,d.", Script.MOST, id, first.request(), asked);
            var found = broken("among-very-many-ids", "Among very many ids, two are equal.", detail).expected("another id", id);
            collision = new Excerpt(members().getFirst(), id(), ONE_WAY.toNanos()).explain(found, first, latest);
        }
    }
}
