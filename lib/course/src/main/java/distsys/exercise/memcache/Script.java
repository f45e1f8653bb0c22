package distsys.exercise.memcache;

import distsys.algo.memcache.Cache;
import distsys.judge.grade.Trial;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What web servers send to the cache, at fixed times. It reaches what their ordinary traffic does not: the last microsecond of a lease, a
 * value that is days late, a thousand leases at a time. There is no database: each deletion raises the key's value by one.
 */
final class Script {

    static final int SERVERS = 3;
    /** Every message takes this long, so the cache gets them at the intervals at which they were sent. */
    static final Duration LINK = Duration.ofNanos(100);
    /** The value of a key that has not changed; it does not fit into an int. */
    static final long FIRST = 10_000_000_000L;

    private static final Duration TICK = Duration.ofNanos(1_000);
    /** More milliseconds than an int can hold. */
    private static final Duration LONGEST = Duration.ofDays(30);
    private static final int STEPS = 14, MANY = 1_030;
    private static final List<Integer> KEYS = List.of(0, 1_000, -1, 1 << 16, Integer.MAX_VALUE, Integer.MIN_VALUE);

    private enum Action { GET, PUT, DELETE }

    /** @param value what the key has in the database at that time */
    private record Step(Duration at, int server, Action action, int key, long value) {}

    private record Next() {}

    /** Takes its steps. It skips a put if it has no token, and uses each token once. */
    private static final class Actor extends Node<Object> {
        private final transient List<Step> steps;
        private final transient Map<Integer, Cache.Put> fetched = new HashMap<>();
        private transient int done;

        Actor(List<Step> steps) {
            this.steps = steps;
        }

        @Override protected void start() {
            if (done < steps.size()) after(steps.get(done).at().minus(now()), new Next());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Cache.Miss(int key, long token) && done > 0) {
                fetched.put(key, new Cache.Put(key, steps.get(done - 1).value(), token));
            }
            if (!(message instanceof Next)) return;
            Step step = steps.get(done++);
            Object request = switch (step.action()) {
                case GET -> new Cache.Get(step.key());
                case PUT -> fetched.remove(step.key());
                case DELETE -> new Cache.Delete(step.key());
            };
            if (request != null) send(members().getFirst(), request);
            start();
        }
    }

    private final List<Step> steps = new ArrayList<>();
    private final Map<Integer, Long> values = new HashMap<>();
    private Duration now = Duration.ZERO;

    private Script() {}

    /** Steps in a random order on one key, a few on another, and pauses of all lengths. */
    static Script drawn(Trial<Cache> trial) {
        Keyed draws = trial.draws(3);
        List<Integer> keys = draws.shuffled(KEYS);
        var script = new Script().get(0, keys.getFirst());
        if (draws.chance(0.3)) {
            // Random steps seldom leave a voided lease alone for long.
            script.delete(keys.getFirst()).resumeAt(trial.ranges().between("late", Duration.ZERO, LONGEST));
            script.put(0, keys.getFirst()).get(1, keys.getFirst());
        }
        Duration asked = script.now;
        for (int i = script.steps.size(); i < STEPS; i++) {
            int server = draws.nextInt(SERVERS), key = keys.get(draws.chance(0.9) ? 0 : 1);
            if (draws.chance(0.4)) {
                Duration end = asked.plus(Cache.LEASE), gap = trial.ranges().between("gap " + i, Duration.ZERO, LONGEST);
                script.resumeAt(draws.pick(List.of(end.minus(TICK), end.plus(TICK), script.now.plus(gap))));
            }
            switch (draws.pick(List.of(Action.values()))) {
                case GET -> asked = script.get(server, key).now;
                case PUT -> asked = script.put(server, key).get(draws.nextInt(SERVERS), key).now;
                case DELETE -> script.delete(key);
            }
        }
        return script;
    }

    /** Exceeds any plausible limit on the leases, tokens or deletions that a cache remembers, and on how long it does. */
    static Script crowded() {
        var script = new Script().get(0, 0).delete(0).get(0, 1);
        for (int key = 2; key < MANY; key++) {
            script.get(1, key);
            // Tokens that repeat after 1,000 or 1,024 leases come back to the first key here.
            if (key == MANY - 40) for (int i = 0; i < 40; i++) script.get(1, 0).delete(0);
        }
        script.get(2, 1).put(0, 1).get(2, 1);
        for (int key = 2; key < MANY; key++) script.delete(key);
        script.put(0, 0).get(0, 0).delete(0);
        for (int i = 0; i < MANY / 4; i++) script.get(1, 0).delete(0);
        script.get(1, 0).put(0, 0).get(2, 0).put(1, 0).get(2, 0).get(0, 2).delete(2);
        script.resumeAt(LONGEST);
        return script.put(0, 2).get(1, 2);
    }

    /** A node that takes the steps of this server, from 0. The cache must be the first node. */
    Node<Object> actor(int server) {
        return new Actor(steps.stream().filter(step -> step.server() == server).toList());
    }

    /** By then every step has had its answer. */
    Duration end() {
        return now.plus(TICK);
    }

    /** The next step comes at this time, unless that has passed. */
    private void resumeAt(Duration time) {
        if (time.compareTo(now) > 0) now = time.minus(TICK);
    }

    private Script get(int server, int key) {
        return add(server, Action.GET, key);
    }

    private Script put(int server, int key) {
        return add(server, Action.PUT, key);
    }

    private Script delete(int key) {
        values.put(key, values.getOrDefault(key, FIRST) + 1);
        return add(SERVERS - 1, Action.DELETE, key);
    }

    private Script add(int server, Action action, int key) {
        now = now.plus(TICK);
        steps.add(new Step(now, server, action, key, values.getOrDefault(key, FIRST)));
        return this;
    }
}
