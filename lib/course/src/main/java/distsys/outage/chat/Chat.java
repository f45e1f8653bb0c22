package distsys.outage.chat;

import static distsys.outage.Briefing.Part.SUSTAINER;
import static distsys.outage.Briefing.Part.TRIGGER;
import static distsys.outage.Briefing.Part.WEAKNESS;
import static distsys.outage.Scenario.key;

import distsys.algo.oncall.ChatSoftware;
import distsys.outage.Briefing;
import distsys.outage.Briefing.Fold;
import distsys.outage.RoutineLog;
import distsys.outage.Scenario;
import distsys.outage.Site;
import distsys.outage.Tally;
import distsys.outage.chat.Variant.Job;
import distsys.outage.chat.Variant.Weakness;
import java.util.List;
import java.util.stream.IntStream;

/** A chat service whose database copes only while the caches are warm. A routine job gets two of them replaced with empty ones. */
public final class Chat implements Scenario<ChatSoftware> {

    private final boolean isRolloutEndless;

    public Chat() {
        this(false);
    }

    private Chat(boolean isRolloutEndless) {
        this.isRolloutEndless = isRolloutEndless;
    }

    /** A harder test of a repair: the rollout returns to the same two caches before they can refill. */
    public static Chat withEndlessRollout() {
        return new Chat(true);
    }

    @Override public Briefing briefing() {
        return new Briefing("The chat app will not load for most users.", "users", "web manager", "db-1 db-2 db-3 cache-1 cache-2 cache-3")
                .link("users", "web", "start-up", "When the app starts, it needs the member lists of the user's nine channels.")
                .link("web", "cache-1", "get, put", "The web server first asks all three caches. Each covers a third of the channels.")
                .link("web", "db-3", "query", "It gets the rest from the database, which has three shards, and puts them in the caches.")
                .link("cache-3", "manager", "heartbeat", "Every host runs an agent. If a cache's agent falls silent, the manager moves "
                        + "that cache to a spare host.")
                .panel("requests", "Start-ups per second", Fold.PER_SECOND)
                .panel("caches", "How full each cache is, and the hit rate (%)", Fold.MEAN)
                .panel("busy", "Database utilization (%)", Fold.MEAN)
                .panel("wait", "Longest wait in the database's queue (ms)", Fold.MAX)
                .panel("cost", "Database time per channel queried (ms)", Fold.MEAN)
                .action("throttle", "Admit this percentage of start-ups, and reject the rest. 100 is normal.", "15", "30", "60", "100")
                .action("pause", "Stop the agent rollout, or the security scan, before its next batch of hosts.", "rollout", "scan")
                .action("replace", "Move a cache to a spare host, without its entries. Its old host becomes the next spare.",
                        "cache-1", "cache-2", "cache-3")
                .action("restart", "Restart all three cache processes. They keep their entries only in memory.", "caches")
                .action("add-capacity", "Give the caches twice as many hosts. Half of the keys are assigned to the new ones.", "caches")
                .action("failover", "Promote a shard's replica. That takes 5 s, and it runs at half speed for a minute.", "db-1", "db-2",
                        "db-3")
                .action("rollback", "Return the web server to yesterday's release. It is down for 8 s.", "web")
                .option(TRIGGER, "power", "Cache hosts lost power.")
                .option(TRIGGER, "release", "A web release changed the cache keys.")
                .option(TRIGGER, "rollout", "The agent rollout interrupted the caches' heartbeats.")
                .option(TRIGGER, "scan", "The security scan interrupted the caches' heartbeats.")
                .option(TRIGGER, "traffic", "Many more users than usual opened the app.")
                .option(WEAKNESS, "expiry", "Cache entries expired after only a few seconds.")
                .option(WEAKNESS, "scatter", "Every channel that missed the cache was looked up on every shard.")
                .option(WEAKNESS, "shard", "One shard ran on a slow host.")
                .option(WEAKNESS, "skew", "Most channels were stored on the same shard.")
                .option(WEAKNESS, "spare", "A spare cache host was faulty.")
                .option(SUSTAINER, "evictions", "The caches were full, and evicted entries as fast as they were stored.")
                .option(SUSTAINER, "heartbeats", "A cache that ignored most lookups stayed in service, because its heartbeats arrived.")
                .option(SUSTAINER, "locks", "Queries waited for each other's locks, although the database had time to spare.")
                .option(SUSTAINER, "misses", "Misses made the database too slow to refill the caches, so the misses continued.")
                .option(SUSTAINER, "retries", "Apps repeated their failed start-ups, which multiplied the traffic.");
    }

    @Override public ChatSoftware shipped() {
        return () -> "";
    }

    @Override public void build(Site<ChatSoftware> site) {
        Variant variant = isRolloutEndless && site.mode() == Site.Mode.EXAM ? Variant.of(site).endless() : Variant.of(site);
        site.add(Clients.NAME, () -> new Clients(site));
        site.add(Web.NAME, () -> new Web(site, variant));
        site.add(Manager.NAME, () -> new Manager(site));
        IntStream.range(0, Cache.COUNT).forEach(i -> site.add(Cache.nameOf(i), () -> new Cache(site, variant, i)));
        IntStream.range(0, Shard.COUNT).forEach(i -> site.add(Shard.nameOf(i), () -> new Shard(site, variant, i)));
        // Every seed has every suspect, so that the log alone convicts none of them.
        site.change(-520_000, "Agent rollout: steps 1 and 2 of 4 completed without incident.");
        site.change(-350_000, "Membership table migrated to a new schema.");
        site.change(-180_000, "Refurbished machines added to the pool of spare cache hosts.");
        site.change(-80_000, Shard.nameOf(variant.shard()) + " moved to another host for maintenance.");
        site.change(-2_400, "web: release 207 deployed (cache client, emoji search).");
        site.change(5, "Security scan started: a batch of hosts every " + Job.BETWEEN_BATCHES + " s.");
        site.change(10, "Agent rollout, step 3 of 4, started: a batch of hosts every " + variant.betweenBatches() + " s.");
    }

    @Override public Culprit culprit(long seed) {
        Variant variant = Variant.of(seed);
        String cache = Cache.nameOf(variant.cache()), job = variant.job().key;
        boolean isSpare = variant.weakness() == Weakness.SPARE;
        String story = "The " + job + " briefly silenced the agents of " + cache + " and " + Cache.nameOf(variant.nextCache())
                + ", and the manager replaced two warm caches with empty ones. " + switch (variant.weakness()) {
            case SCATTER -> "The table was sharded by user, so every shard had to look up every missing channel, as the traces show. ";
            case SHARD -> "On its new host, " + Shard.nameOf(variant.shard()) + " needed three times as long per channel as the others. ";
            case SPARE -> "The new host of " + cache + " lost most lookups: its receive errors rose, and start-ups timed out waiting "
                    + "for it. ";
        } + (isSpare ? "Its heartbeats still arrived, so the manager kept it. It looked like an overload, but the database had time to "
                + "spare, and a throttle could only turn more users away. Replacing the cache made the faulty host the next spare, so "
                + "the " + job + " had to be paused too, or its next batch would bring that host back."
                : "Warm caches had hidden that. Now most start-ups timed out before their queries were answered, so little was stored and "
                + "the misses continued. Pausing the " + job + " only kept it from emptying the caches again, and restarting them or "
                + "adding hosts would discard even more entries. A throttle let the caches refill, unless it was lifted too soon.");
        List<String> diagnosis = List.of(job, key(variant.weakness()), isSpare ? "heartbeats" : "misses");
        List<String> cure = isSpare ? List.of("replace " + cache, "pause " + job)
                : List.of("pause " + job, "throttle 15", "wait", "throttle 30", "wait", "throttle 60", "throttle 100");
        return new Culprit(diagnosis, story, cure, variant.second());
    }

    @Override public String goal() {
        return "By 0:30, two cache hosts either miss their heartbeats for 5 s or fail for good. The table is sharded by user, or one "
                + "shard is slow. With no operator, at least 95% of start-ups must succeed from 1:45 on. The app must never load with "
                + "channels or members missing, and no cache may be replaced less than 2 s after its last heartbeat.";
    }

    @Override public String describe(Site<ChatSoftware> exam) {
        Variant variant = Variant.of(exam);
        return "In this run, " + (variant.isShardedByUser() ? "the table was sharded by user" : "one shard was slow")
                + ", and two cache hosts " + (variant.isFatal() ? "failed for good." : "missed their heartbeats for 5 s.");
    }

    @Override public String shortfall(Tally tally) {
        return tally.below(95, 105);
    }

    @Override public String evidenceAgainst(long seed, String key) {
        return Clues.against(Variant.of(seed), key);
    }

    @Override public List<RoutineLog> routineLogs() {
        return Clues.ROUTINE;
    }

    @Override public Postmortem postmortem() {
        return new Postmortem("Slack, 22 February 2022", "https://slack.engineering/slacks-incident-on-2-22-22/",
                "Slack was upgrading its Consul agents, a quarter of the fleet at a time, and two steps had been harmless. In the third, "
                + "cache hosts left the service catalogue while their agents restarted, and were replaced with empty spares. On a "
                + "miss, one query that clients needed at start-up had to ask every database shard. Queries timed out, so the caches "
                + "could not refill, and pausing the rollout did not end the outage. A throttle on start-ups helped, but raising the limit "
                + "too far brought the overload back. Engineers changed the query to read only the missing data and to use replicas, and "
                + "raised the limit in small steps.",
                "We have three caches and three shards, and minutes instead of hours. Our apps don't retry, and we model only start-ups. "
                + "The security scan, the slow shard and the faulty spare are our inventions.",
                List.of("5-consistency/57-memcache", "1-the-problem/19b-overload", "1-the-problem/19-queues-and-tails",
                        "1-the-problem/18-consistent-hashing"));
    }

    @Override public Layout layout() {
        return new Layout(List.of("users web manager", "cache-1 cache-2 cache-3", "db-1 db-2 db-3"),
                List.of("throttle", "host", "entries", "waiting"), List.of("Open", "Loaded", "Get", "Got", "Heartbeat"));
    }
}
