package distsys.outage.chat;

import distsys.model.Draws;
import distsys.outage.Scenario;
import distsys.outage.Site;
import java.util.List;

/**
 * What a seed decides.
 *
 * @param job     the one that reaches the cache hosts; the other works on the database hosts, where it is harmless
 * @param cache   the first of the two caches that the job visits, from 0 to 2
 * @param shard   the slow one, if that is the weakness
 * @param second  when the job reaches the first cache
 * @param isFatal whether the two hosts fail for good, and not just their agents for a moment
 * @param isEndless whether the job keeps returning, and sooner, in the test of a repair
 */
record Variant(Job job, Weakness weakness, int cache, int shard, int second, boolean isFatal, boolean isEndless) {

    /** SPARE is the look-alike: the caches stay cold and the app will not load, but nothing is overloaded. */
    enum Weakness { SCATTER, SHARD, SPARE }

    /** Routine work that goes from host to host, and silences each host's agent for a few seconds. */
    enum Job {
        ROLLOUT("rollout", "INFO agent 1.9 installed, restarting it"), SCAN("scan", "INFO security scan of this host started");

        /** In seconds. */
        static final int BETWEEN_HOSTS = 6, BETWEEN_BATCHES = 90;

        final String key, logLine;

        Job(String key, String logLine) {
            this.key = key;
            this.logLine = logLine;
        }

        Job other() {
            return this == ROLLOUT ? SCAN : ROLLOUT;
        }
    }

    static Variant of(long seed) {
        Draws draws = Scenario.draws(seed);
        Job job = draws.pick(List.of(Job.values()));
        Weakness weakness = draws.chance(0.45) ? Weakness.SPARE : draws.pick(List.of(Weakness.SCATTER, Weakness.SHARD));
        return new Variant(job, weakness, draws.nextInt(Cache.COUNT), draws.nextInt(Shard.COUNT), 21 + draws.nextInt(4), false, false);
    }

    /** No code can fix the look-alike, so the test of a repair takes the other two in turn, with brief and permanent failures. */
    static Variant of(Site<?> site) {
        Variant drawn = of(site.seed());
        if (site.mode() != Site.Mode.EXAM) return drawn;
        return new Variant(drawn.job, Math.floorMod(site.seed(), 4) < 2 ? Weakness.SCATTER : Weakness.SHARD, drawn.cache, drawn.shard,
                drawn.second, site.seed() % 2 != 0, false);
    }

    Variant endless() {
        return new Variant(Job.ROLLOUT, weakness, cache, shard, second, false, true);
    }

    /** In seconds. */
    int betweenBatches() {
        return isEndless ? 20 : Job.BETWEEN_BATCHES;
    }

    /** The second of the two caches that the job visits. */
    int nextCache() {
        return (cache + 1) % Cache.COUNT;
    }

    boolean isShardedByUser() {
        return weakness == Weakness.SCATTER;
    }
}
