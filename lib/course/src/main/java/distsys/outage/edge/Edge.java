package distsys.outage.edge;

import static distsys.outage.Briefing.Part.SUSTAINER;
import static distsys.outage.Briefing.Part.TRIGGER;
import static distsys.outage.Briefing.Part.WEAKNESS;
import static distsys.outage.Scenario.key;

import distsys.algo.oncall.EdgeSoftware;
import distsys.outage.Briefing;
import distsys.outage.Briefing.Fold;
import distsys.outage.RoutineLog;
import distsys.outage.Scenario;
import distsys.outage.Site;
import distsys.outage.Tally;
import distsys.outage.edge.Variant.Change;
import distsys.outage.edge.Variant.Rollout;
import distsys.outage.edge.Variant.Weakness;
import java.util.List;

/** Proxies that depend on a generated file. At first they fail for 10 s in every 30, so almost any action seems to have helped. */
public final class Edge implements Scenario<EdgeSoftware> {

    @Override public Briefing briefing() {
        return new Briefing("Errors come in waves across all sites, and traffic is spiking.", "users bots", "proxies", "builder database")
                .link("users", "proxies", "get", "Users on three networks reach three proxies. One request in five is from an app.")
                .link("bots", "proxies", "get", "Each kind of client has a fingerprint. Proxies refuse those of known bots with error 403.")
                .link("proxies", "database", "report", "Proxies report new bots to the database's three replicas, db-1 to db-3.")
                .link("builder", "database", "query", "Every 10 s, the builder reads the list of bots from one of the replicas.")
                .link("builder", "proxies", "publish", "It turns the list into a file of rules, and sends that to every proxy.")
                .panel("requests", "Requests per second, by network", Fold.PER_SECOND)
                .panel("errors", "Error responses per second", Fold.PER_SECOND)
                .panel("cpu", "Processor load (%)", Fold.MEAN)
                .panel("query", "Database query time (ms)", Fold.MEAN)
                .action("restart", "Restart all proxies, or all replicas.", "proxies", "database")
                .action("rollback", "Return the proxies to yesterday's release, one after another; or cancel today's database changes, "
                        + "which a replica that already has them drops at its next restart.", "proxies", "database")
                .action("add-capacity", "Move the proxies to the largest machines, whose processors are a third faster.", "proxies")
                .action("challenge", "Make clients on a network prove that they are browsers. Bots and users' apps cannot, and get "
                        + "error 401. This ends any challenge on another network.", Proxy.NETWORKS.toArray(String[]::new))
                .action("narrow", "From now on, challenge only fingerprints that first appeared in the last " + Proxy.NEW + " s.")
                .action("lift", "End the challenge.")
                .action("drain", "Send a replica's queries to the next one. A replica that was drained before returns to service.",
                        "db-1", "db-2", "db-3")
                .action("pause", "Stop building files. The proxies keep the one that they have.", "builder")
                .action("resume", "End a pause.", "builder")
                .action("restore", "Publish the file that was in use at 0:00 again. The next file will replace it.")
                .option(TRIGGER, "attack", "A botnet began to flood the proxies.")
                .option(TRIGGER, "crowd", "A customer's sale drew a crowd of real users.")
                .option(TRIGGER, "grants", "A change of permissions reached a replica.")
                .option(TRIGGER, "import", "An import of old records reached a replica.")
                .option(TRIGGER, "release", "A new release reached the proxies.")
                .option(WEAKNESS, "balance", "One proxy gets far more than its share of the requests.")
                .option(WEAKNESS, "cost", "A larger file makes every request take longer.")
                .option(WEAKNESS, "delay", "A new bot is served like a user until a file lists it.")
                .option(WEAKNESS, "limit", "A proxy cannot work at all with a file above a fixed size.")
                .option(WEAKNESS, "locks", "A proxy stops serving while it loads any new file.")
                .option(SUSTAINER, "disguises", "A hostile client kept returning with a new fingerprint.")
                .option(SUSTAINER, "expiry", "The proxies' cached pages kept expiring together.")
                .option(SUSTAINER, "leak", "The proxies kept running out of memory and restarting.")
                .option(SUSTAINER, "retries", "Users' retries kept the proxies overloaded after the trigger had gone.")
                .option(SUSTAINER, "rotation", "The builder kept taking turns among replicas whose responses differed.");
    }

    @Override public EdgeSoftware shipped() {
        return () -> "";
    }

    @Override public void build(Site<EdgeSoftware> site) {
        Variant variant = Variant.of(site);
        site.add("users", () -> new Visitors(site, variant));
        site.add("bots", () -> new Bots(site, variant));
        site.add(Builder.NAME, () -> new Builder(site, variant));
        for (int rank : List.of(0, 1, 2)) {
            site.add(Proxy.nameOf(rank), () -> new Proxy(site, variant, rank));
            site.add(Replica.nameOf(rank), () -> new Replica(site, variant, rank));
        }
        // Every seed has every suspect, so that the log alone convicts none of them.
        String pace = " One replica every " + Variant.ROLLOUT_GAP + " s.";
        site.change(-100_000, "Security bulletin: a botnet has been attacking other providers in short bursts.");
        site.change(-2_400, "Proxies: release 58 deployed (TLS library, page cache).");
        site.change(-600, "A large customer began a one-day sale.");
        site.change(-180, "Database change 771 scheduled: explicit permissions for service accounts." + pace);
        site.change(-120, "Database change 772 scheduled: import of archived records." + pace);
        site.change(38, "The status page, which another company hosts, is unreachable.");
    }

    @Override public Culprit culprit(long seed) {
        Variant variant = Variant.of(seed);
        String eager = Proxy.NETWORKS.get(variant.eager()), hostile = Proxy.NETWORKS.get(variant.hostile());
        if (variant.isAttack()) {
            return new Culprit(List.of("attack", "delay", "disguises"), "This time it really was an attack. A botnet on " + hostile
                    + " flooded the proxies until the next file listed its fingerprint. About 20 s later it returned with a new one, as "
                    + "the proxies' warnings show. The files all had the same size, and each wave ended because of one, so pausing the "
                    + "builder would make the flood permanent. The smaller spikes on " + eager + " were users' retries. A challenge on "
                    + hostile + " stops the flood, but also blocks the apps there, which send about 7% of all users' requests. "
                    + "Narrowing it to new fingerprints lets the apps back in, and still holds off each bot until a file lists it.",
                    List.of("challenge " + hostile, "narrow"), Variant.ATTACK_BEGINS);
        }
        Rollout rollout = variant.suspect();
        String replica = Replica.nameOf(rollout.first());
        String story = (rollout.change() == Change.GRANTS
                ? "New permissions (change 771) let the builder's query see three more schemas on " + replica
                : "An import (change 772) added three more copies of each record to " + replica)
                + ", so it returned 240 rows instead of 60, as the files' traces show. " + (variant.weakness() == Weakness.LIMIT
                ? "The proxies had room for 200 rules, and panicked on every request while they had such a file. "
                : "With such a file, each request took four times as long, and the proxies had to shed load. ")
                + "The builder queries the replicas in turn, so at first every third file was bad, and the next could make any action "
                + "look like a cure. Left alone, the change reaches the other replicas and the waves merge. There was no attack: "
                + "the spikes on " + eager + " were users' retries, always with the same fingerprint.";
        List<String> diagnosis = List.of(key(rollout.change()), key(variant.weakness()), "rotation");
        return new Culprit(diagnosis, story, List.of("pause builder", "restore"), rollout.second());
    }

    @Override public String goal() {
        return "The list begins with 48 to 64 bots, all still active, and gains one every 20 s. By 0:35, new permissions or an import "
                + "make one or two of the replicas return every bot three to five times. The proxies' machines can hold 200 or 1,000 "
                + "rules, but even a file that fits may overload them. With no operator, at least 98% of users' requests must succeed "
                + "from 0:15 on. No proxy may reserve more memory than its machine has, or serve a bot more than " + Bots.GRACE
                + " s after that bot first appeared.";
    }

    @Override public String describe(Site<EdgeSoftware> exam) {
        Variant variant = Variant.of(exam);
        Rollout rollout = variant.suspect();
        String cause = rollout.change() == Change.GRANTS ? "new permissions" : "an import";
        return "The list began with " + variant.bots() + " bots, and " + cause + " made "
                + (rollout.reach() == 1 ? "one replica" : "two replicas") + " return each " + variant.copies()
                + " times. A proxy's machine could hold " + (variant.weakness() == Weakness.COST ? "1,000" : "200")
                + " rules, and each rule added " + Proxy.MILLIS_PER_RULE + " ms to a request.";
    }

    @Override public String shortfall(Tally tally) {
        return tally.below(98, 15);
    }

    @Override public String evidenceAgainst(long seed, String key) {
        return Clues.against(Variant.of(seed), key);
    }

    @Override public List<RoutineLog> routineLogs() {
        return Clues.ROUTINE;
    }

    @Override public Postmortem postmortem() {
        return new Postmortem("Cloudflare, 18 November 2025", "https://blog.cloudflare.com/18-november-2025-outage/",
                "A change of permissions was being rolled out across a ClickHouse cluster. On updated nodes, the query behind Bot "
                + "Management's feature file returned duplicate rows. The limit was 200 features, and about 60 were in use. "
                + "The larger file made the newer proxies panic, while the older ones gave all traffic a bot score of zero. "
                + "A file was generated every five minutes, so the network failed and recovered until "
                + "all nodes were updated. Engineers first suspected an attack, partly because their status page went down by "
                + "coincidence. They stopped the generation of files, distributed a good one and restarted the proxies. The change was "
                + "made at 11:05 UTC, and core traffic had largely recovered by 14:30.",
                "Our file lists fingerprints instead of a model's features, and is built every 10 s from replicas in strict rotation. "
                + "The import, the slow proxies, the eager retries and the real attack are our inventions.",
                List.of("1-the-problem/12-fallacies", "1-the-problem/14-failure-modes", "1-the-problem/11-young-bloods"));
    }

    @Override public Layout layout() {
        return new Layout(List.of("users bots", "proxy-1 proxy-2 proxy-3", "builder", "db-1 db-2 db-3"),
                List.of("rules", "applied", "isPaused", "disguise"), List.of("Get", "Got", "Sighting"));
    }
}
