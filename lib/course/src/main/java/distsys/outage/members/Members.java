package distsys.outage.members;

import static distsys.outage.Briefing.Part.SUSTAINER;
import static distsys.outage.Briefing.Part.TRIGGER;
import static distsys.outage.Briefing.Part.WEAKNESS;
import static distsys.outage.Scenario.key;

import distsys.algo.oncall.MemberSoftware;
import distsys.outage.Briefing;
import distsys.outage.Briefing.Fold;
import distsys.outage.Damage;
import distsys.outage.RoutineLog;
import distsys.outage.Scenario;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.Tally;
import distsys.outage.members.Variant.Weakness;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A replicated store of counters. Members are killed during a checkpoint, and come back with the right log and the wrong data. */
public final class Members implements Scenario<MemberSoftware> {

    @Override public Briefing briefing() {
        return new Briefing("Some reads are returning wrong values.", "users", "gateway", "members", "disks")
                .link("users", "gateway", "add, get", "Users increment and read ten counters, and check each value against their own "
                        + "records. They resend an increment until it is acknowledged.")
                .link("gateway", "members", "add, get, probe", "Increments go to the leader, which replicates its log to the others. Reads "
                        + "go to m1, m2 and m3 in turn. A cache stands in for a member that has not answered probes for 5 s. The "
                        + "gateway's cache and its list of such members survive a restart.")
                .link("members", "disks", "save", "Each member applies the log to its own database, and saves the counters and its applied "
                        + "index every ten entries. After a restart, it replays the rest of its log.")
                .panel("log", "Last log index", Fold.MAX)
                .panel("applied", "Applied index", Fold.MAX)
                .panel("leader", "Is the leader (1 = yes)", Fold.MAX)
                .panel("reads", "Reads answered per second", Fold.PER_SECOND)
                .panel("memory", "Memory in use (%)", Fold.MAX)
                .action("restart", "Shut a process down cleanly, and start it again.", "m1", "m2", "m3", "gateway")
                .action("rollback", "Install the previous release. The members then restart one by one; the gateway switches at its next "
                        + "restart.", "members", "gateway")
                .action("checksum", "Have every member log a checksum of its counters, at the same index.")
                .action("promote", "Transfer the leadership to a member.", "m1", "m2", "m3")
                .action("rebuild", "Erase a follower's database, and install a snapshot of the leader's. It is down for 10 s.",
                        "m1", "m2", "m3", "m4")
                .action("add-member", "Start the spare, m4, from a snapshot of the leader's database. It serves reads but does not vote.")
                .option(TRIGGER, "deployment", "A deployment killed the members' processes.")
                .option(TRIGGER, "disk", "A disk returned corrupt data.")
                .option(TRIGGER, "memory", "The members ran out of memory.")
                .option(TRIGGER, "partition", "A partition isolated the leader.")
                .option(TRIGGER, "power", "The members' machines lost power.")
                .option(WEAKNESS, "data", "A member saves its counters before the applied index that goes with them.")
                .option(WEAKNESS, "duplicates", "The leader logs an increment again if a user resends it.")
                .option(WEAKNESS, "index", "A member saves its applied index before the counters that go with it.")
                .option(WEAKNESS, "probes", "The gateway stops probing a member that doesn't respond.")
                .option(WEAKNESS, "sync", "The leader acknowledges an increment before it is in any log on disk.")
                .option(SUSTAINER, "cache", "Reads were answered from a cache that was never refreshed.")
                .option(SUSTAINER, "crashes", "Members kept crashing, and each crash did new damage.")
                .option(SUSTAINER, "divergence", "The databases differed, and applying the same entries preserved the difference.")
                .option(SUSTAINER, "lag", "A member never caught up with the leader's log.")
                .option(SUSTAINER, "leaders", "Two members acted as leader, and each accepted increments.");
    }

    @Override public MemberSoftware shipped() {
        return () -> "";
    }

    @Override public void build(Site<MemberSoftware> site) {
        Variant variant = Variant.of(site);
        site.add(Clients.NAME, () -> new Clients(site));
        site.add(Gateway.NAME, () -> new Gateway(site, variant));
        IntStream.rangeClosed(0, Replica.VOTERS).forEach(rank -> site.add(Replica.nameOf(rank), () -> new Member(site, variant, rank)));
        // Every seed has every suspect, so that the log alone convicts none of them.
        site.change(-260_000, "m2: disk replaced after a hardware alert.");
        site.change(-90_000, "Members: storage settings tuned for throughput.");
        site.change(-8_000, "Gateway: release 31 (new connection library) deployed.");
        site.change(variant.second() - 15, "Export job started on the members.");
        site.change(variant.isMemory() ? -1_500 : variant.second() - 1, "Members: release 58 (new metrics) deployed, one after another.");
    }

    @Override public Culprit culprit(long seed) {
        Variant variant = Variant.of(seed);
        boolean isGateway = variant.weakness() == Weakness.PROBES;
        String story = (variant.isMemory() ? "An export filled each member's memory, and the kernel killed them in turn. "
                : "The deployment of release 58 killed each member in turn, without a clean shutdown. ")
                + (isGateway ? cacheStory(variant) : checkpointStory(variant));
        List<String> diagnosis = List.of(variant.isMemory() ? "memory" : "deployment", key(variant.weakness()),
                isGateway ? "cache" : "divergence");
        var cure = new ArrayList<>(List.of("checksum"));
        if (isGateway) cure.addAll(List.of("rollback gateway", "restart gateway"));
        if (variant.torn().contains(variant.leader())) cure.add("promote " + Replica.nameOf(intact(variant)));
        variant.torn().forEach(rank -> cure.add("rebuild " + Replica.nameOf(rank)));
        return new Culprit(diagnosis, story, cure, variant.second());
    }

    private static int intact(Variant variant) {
        return IntStream.range(0, Replica.VOTERS).filter(rank -> !variant.torn().contains(rank)).findFirst().orElseThrow();
    }

    private static String cacheStory(Variant variant) {
        String slow = Replica.nameOf(variant.slow());
        return "All of them recovered correctly, but " + slow + " took so long that the gateway fell back on its cache and never probed it "
                + "again. It looked like a damaged database, but " + slow + " was answering no reads, and checksums would all have "
                + "matched. The gateway's release 31 was at fault, and a restart alone would not make it probe " + slow + ": it needed a "
                + "rollback and then a restart. The members were lucky that no kill came during a checkpoint; your repair must survive "
                + "one.";
    }

    private static String checkpointStory(Variant variant) {
        String torn = variant.torn().stream().map(Replica::nameOf).collect(Collectors.joining(" and "));
        return "This caught " + torn + " halfway through a checkpoint. " + (variant.weakness() == Weakness.INDEX
                ? "The applied index was on disk but the counters were not, so recovery skipped ten entries and left the counters "
                + "too low. "
                : "The counters were on disk but the applied index was not, so recovery applied ten entries again and left the counters "
                + "too high. (The gateway's cache, which stands in for a silent member, can also give answers that are too low.) ")
                + "The logs and applied indexes agreed, and a restart would only have loaded the same wrong counters. Checksums can show "
                + "that databases differ, but not which is right; for that, search the traces for each member's reads. "
                + (variant.torn().size() > 1 ? "The majority was wrong: only " + Replica.nameOf(intact(variant)) + " had the right data. "
                        : "")
                + (variant.torn().contains(variant.leader()) ? "The leader's snapshot would have spread the damage, so another member "
                        + "had to take over before any rebuild." : "As it was the leader, the others could be rebuilt from its snapshot.");
    }

    @Override public Damage damage(List<Service> services) {
        return new Damage(0, services.stream().mapToInt(service -> service instanceof Member member ? member.wrongCounters() : 0).sum(), 0);
    }

    @Override public String goal() {
        return "One member is killed once, or all three are killed three times each, during or between checkpoints. A checkpoint may be "
                + "forced at any entry, even if none is due, and isIndexFirst may be true or false. With no operator, at least 98% of "
                + "requests must succeed from 2:05 on. No read may return a wrong value, and at the end every member's counters must match "
                + "its log. A write must be in two logs before it is acknowledged. A member may apply at most " + Member.MOST_ENTRIES
                + " entries without a checkpoint, and replay at most " + Member.MOST_ENTRIES + " after a restart.";
    }

    @Override public String describe(Site<MemberSoftware> exam) {
        return switch (Variant.severity(exam)) {
            case 0 -> "The leader was killed once, during a forced checkpoint";
            case 1 -> "A follower was killed once, during a forced checkpoint";
            default -> "Each member was killed three times, during or soon after a forced checkpoint";
        } + ", and isIndexFirst was " + (Variant.of(exam).weakness() == Weakness.INDEX) + ".";
    }

    @Override public String shortfall(Tally tally) {
        return tally.below(98, 125);
    }

    @Override public String evidenceAgainst(long seed, String key) {
        return Clues.against(Variant.of(seed), key);
    }

    @Override public List<RoutineLog> routineLogs() {
        return Clues.ROUTINE;
    }

    @Override public Postmortem postmortem() {
        return new Postmortem("etcd 3.5, report of 20 April 2022",
                "https://github.com/etcd-io/etcd/blob/main/Documentation/postmortems/v3.5-data-inconsistency.md",
                "After a refactoring in etcd 3.5.0, a periodic commit could save the index of a log entry before that entry's changes. A "
                + "member that crashed in between skipped the entry when it recovered. Reports described members that ran out of memory. "
                + "The check that compared the members' hashes was experimental, and could pass wrongly. The bug was released in June 2021 "
                + "and fixed in 3.5.3, in April 2022. The maintainers knew of no corruption in production.",
                "Our store has ten counters and no elections, and our kills are timed to hit a window that was small in reality. The "
                + "deployment, the opposite order of writes, the damaged majority and the gateway's cache are our inventions.",
                List.of("4-consensus/45b-raft-as-a-service", "5-consistency/60-lab-kv", "5-consistency/54b-two-stores"));
    }

    @Override public Layout layout() {
        return new Layout(List.of("users gateway", "m1 m2 m3 m4"), List.of("isLeader", "applied", "total"),
                List.of("Get", "Got", "Add", "Added", "Append", "Ack", "Probe", "Alive"));
    }
}
