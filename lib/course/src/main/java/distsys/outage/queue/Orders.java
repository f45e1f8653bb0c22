package distsys.outage.queue;

import static distsys.outage.Briefing.Part.SUSTAINER;
import static distsys.outage.Briefing.Part.TRIGGER;
import static distsys.outage.Briefing.Part.WEAKNESS;

import distsys.algo.oncall.BrokerSoftware;
import distsys.outage.Briefing;
import distsys.outage.Briefing.Fold;
import distsys.outage.Damage;
import distsys.outage.Scenario;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.Tally;
import distsys.outage.Timetable;
import distsys.outage.queue.Variant.Trigger;
import java.util.List;

/** A shop keeps its orders in a log with three replicas. One follower disagrees with the rest: does it hold the truth, or garbage? */
public final class Orders implements Scenario<BrokerSoftware> {

    @Override public Briefing briefing() {
        String[] replicas = Replica.NAMES.toArray(String[]::new);
        return new Briefing("Customers cannot find orders that the shop has confirmed.", "customers", "shop", "log-2 log-1 log-3")
                .link("customers", "shop", "order, look up", "Customers place orders, which are numbered from 0 up, and look them up.")
                .link("shop", "log-1", "write, read", "New orders go to the leader, log-1. A lookup may go to any one replica.")
                .link("log-1", "log-2", "append", "The leader sends each order to its follower log-2.")
                .link("log-1", "log-3", "append", "It also goes to log-3, and is confirmed once two replicas have it.")
                .panel("missing", "Lookups that found nothing", Fold.SUM)
                .panel("written", "Entries in the log", Fold.MAX)
                .panel("synced", "Entries on disk", Fold.MAX)
                .action("restart", "Restart a replica's process. It keeps its log.", replicas)
                .action("rollback", "Return the shop to yesterday's release.", "shop")
                .action("promote", "Make a replica the leader. Replicas whose logs disagree with its log won't follow it.", replicas)
                .action("merge", "Add to the leader's log every entry that it lacks and this replica has, valid or not. This replica's "
                        + "own log doesn't change.", replicas)
                .action("replace-disk", "Give a replica a new disk and restart its process. It keeps its log, valid or not.", replicas)
                .action("rebuild", "Erase a follower's log for good. It then copies the leader's log and follows the leader. This needs "
                        + "a working disk.", replicas)
                .option(TRIGGER, "deployment", "A deployment restarted the shop.")
                .option(TRIGGER, "disk", "A disk malfunctioned.")
                .option(TRIGGER, "kernel", "The operating system crashed on some machines.")
                .option(TRIGGER, "network", "The network was briefly partitioned.")
                .option(TRIGGER, "power", "Some machines lost power.")
                .option(WEAKNESS, "checksums", "Replicas loaded garbled entries as if they were orders.")
                .option(WEAKNESS, "quorum", "The leader confirmed orders before any follower had them.")
                .option(WEAKNESS, "retention", "Replicas deleted their oldest orders to save space.")
                .option(WEAKNESS, "sync", "Replicas acknowledged orders that were only in memory, and then lost them.")
                .option(WEAKNESS, "votes", "Two replicas could be the leader at the same time.")
                .option(SUSTAINER, "cache", "The shop kept answering from a stale cache.")
                .option(SUSTAINER, "crashes", "Replicas kept crashing.")
                .option(SUSTAINER, "follower", "At the time of the alert, the leader had every order, but a follower had a bad copy.")
                .option(SUSTAINER, "leader", "At the time of the alert, the leader lacked some orders, which only a follower still had.")
                .option(SUSTAINER, "overload", "The replicas were too busy to answer in time.");
    }

    @Override public BrokerSoftware shipped() {
        return () -> "";
    }

    @Override public void build(Site<BrokerSoftware> site) {
        Variant variant = Variant.of(site);
        site.configure(settings -> settings.withFifo(true));
        for (String name : Replica.NAMES) site.add(name, () -> new Replica(site, variant));
        site.add(Shop.NAME, () -> new Shop(site));
        site.add(Customers.NAME, () -> new Customers(site));
        // Every seed has every suspect, so that the change log alone convicts none of them.
        site.change(-260_000, variant.other() + " moved to the same rack as log-1.");
        site.change(-90_000, "Kernel and disk firmware updated on all replicas.");
        site.change(-1_200, "shop: release 87 deployed (new order page).");
    }

    @Override public Culprit culprit(long seed) {
        Variant variant = Variant.of(seed);
        String odd = variant.odd();
        if (variant.trigger() == Trigger.DISK) {
            return new Culprit(List.of("disk", "checksums", "follower"), "A disk fault garbled the file of " + odd + ", which loaded it "
                    + "unchecked: its error message lists impossible order numbers. It stopped following the leader, but kept answering "
                    + "lookups. The leader had lost nothing, so the cure was a new disk and then a rebuild; a merge would only spread the "
                    + "garbage. It could have been worse: when the disk failed, most confirmed orders were not on any disk yet. That is "
                    + "why the second stage of your repair adds a power cut.",
                    List.of("replace-disk " + odd, "rebuild " + odd), variant.second());
        }
        boolean isPower = variant.trigger() == Trigger.POWER;
        return new Culprit(List.of(isPower ? "power" : "kernel", "sync", "leader"), (isPower ? "A power cut" : "A kernel panic")
                + " stopped log-1 and " + variant.other() + " together. Replicas acknowledged each order immediately but synced only "
                + "every two minutes, so both lost everything since 0:10: their logs shrank to what was on disk. They were still a "
                + "majority, and carried on. Only " + odd + " had the lost orders, and it stopped following, so it missed the new ones. "
                + "Its orders had to be merged first, because a rebuild on its own erases the last copy.",
                List.of("merge " + odd, "rebuild " + odd), variant.second());
    }

    /** The leader's log is the shop's official record. The replicas are the first services, and the customers the last. */
    @Override public Damage damage(List<Service> services) {
        List<List<Integer>> logs = services.stream().limit(Replica.NAMES.size()).map(replica -> ((Replica) replica).entries()).toList();
        int leader = Replica.NAMES.indexOf(((Replica) services.getFirst()).leader());
        return ((Customers) services.getLast()).damageIn(logs.get(leader), logs);
    }

    @Override public String goal() {
        return "A follower's disk garbles its log, or the leader loses power for 4 s, alone or with one or both followers. Stage 1 "
                + "replays only your own outage, and the points are for the power cuts. With no operator, at least 95% of all "
                + "requests must succeed, each within 1 s. At the end, every confirmed order must be in the leader's log. The shop must "
                + "never show an order that the replica did not find.";
    }

    @Override public String describe(Site<BrokerSoftware> exam) {
        Variant variant = Variant.of(exam);
        String victims = List.of("the leader", "the leader and one follower", "all three replicas").get(variant.victims().size() - 1);
        return "In this test, " + victims + " lost power at " + Timetable.clock(variant.second()) + ", just after an order was placed: "
                + "a replica could already have acknowledged that order, but could not have finished syncing it.";
    }

    @Override public String shortfall(Tally tally) {
        return tally.below(95, 0);
    }

    @Override public String evidenceAgainst(long seed, String key) {
        return Clues.against(Variant.of(seed), key);
    }

    @Override public Postmortem postmortem() {
        return new Postmortem("Jepsen: NATS 2.12.1, December 2025", "https://jepsen.io/analyses/nats-2.12.1",
                "Jepsen tested JetStream, the replicated log of the NATS messaging system. By default it acknowledged messages "
                + "immediately, but synced them to disk only every two minutes. Simulated power failures lost acknowledged messages, "
                + "131,418 of 930,005 in one run, and could leave replicas in lasting disagreement. Corrupting files on a minority of "
                + "nodes also lost messages. NATS then documented the risk of its default.",
                "This was a test, not an outage. JetStream uses Raft, while our leader changes only when you say so. The shop and your "
                + "actions are our inventions, and our garbled file does no lasting harm unless you spread it.",
                List.of("0-start-here/04-crash-broadcast-single", "4-consensus/46-lab-raft"));
    }

    @Override public Layout layout() {
        return new Layout(List.of("customers shop", "log-2 log-1 log-3"), List.of("leader", "written", "synced"),
                List.of("LookUp", "Result"));
    }
}
