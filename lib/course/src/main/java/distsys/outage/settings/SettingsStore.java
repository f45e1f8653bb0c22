package distsys.outage.settings;

import static distsys.outage.Briefing.Part.SUSTAINER;
import static distsys.outage.Briefing.Part.TRIGGER;
import static distsys.outage.Briefing.Part.WEAKNESS;
import static distsys.outage.Scenario.key;

import distsys.algo.oncall.SettingsSoftware;
import distsys.algo.oncall.SettingsSoftware.Position;
import distsys.model.NodeId;
import distsys.outage.Briefing;
import distsys.outage.Briefing.Fold;
import distsys.outage.Damage;
import distsys.outage.RoutineLog;
import distsys.outage.Scenario;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.Tally;
import distsys.outage.Timetable;
import distsys.outage.Users;
import java.util.List;
import java.util.function.Supplier;

/** Three Raft servers behind two switches. Two of them could always form a majority, yet the cluster cannot keep a working leader. */
public final class SettingsStore implements Scenario<SettingsSoftware> {

    /** From the least up to date to the most. A later term counts for more than a greater length. */
    private static final List<Position> LOGS = List.of(new Position(1, 40), new Position(1, 41), new Position(1, 400),
            new Position(2, 40), new Position(2, 41), new Position(9, 400));

    @Override public Briefing briefing() {
        return new Briefing("Users cannot save their settings.", "users", "kv-1 kv-2 kv-3", "switches")
                .link("users", "kv-2", "put", "Users try kv-1, kv-2 and kv-3 in turn until they find the leader, which acknowledges a "
                        + "write once a majority has stored it. Users and monitoring have a network of their own.")
                .link("kv-1", "switches", "Raft", "Servers talk through two switches, which other systems also use. The leader sends "
                        + "four heartbeats a second. By design, a server calls an election after 1.5 to 3 s without one.")
                .link("kv-2", "switches", "Raft", "The switches are sw-a and sw-b. Each server logs which one it is connected to.")
                .link("kv-3", "switches", "Raft", "On starting, a server connects to one switch, and receives all its packets from that "
                        + "one. It loads the current firewall policy when it starts, and once an hour.")
                .panel("term", "Raft term", Fold.MAX)
                .panel("beats", "Heartbeats sent per second", Fold.PER_SECOND)
                .panel("received", "Raft messages received per second", Fold.PER_SECOND)
                .panel("packets", "Raft packets per second at the switches", Fold.PER_SECOND)
                .panel("delay", "Longest wait in a switch's queue (ms)", Fold.MAX)
                .action("restart", "Restart a server. It is down for 8 s, and keeps its data.", "kv-1", "kv-2", "kv-3")
                .action("failover", "Ask the leader to step down, so that an election is held.")
                .action("add-server", "Add a server. It counts as a member immediately, but needs ten minutes to copy the data.")
                .action("drain", "Move all traffic from this switch to the other one. Our servers move only when they next start.",
                        "sw-a", "sw-b")
                .action("undrain", "Put both switches back into normal use.")
                .action("rollback", "Publish yesterday's version. A server reads its config only when it starts. It loads the firewall "
                        + "policy when it starts, and once an hour.", "config", "firewall")
                .action("cancel-backup", "Stop the analytics database's backup. The scheduler retries a stopped job after 5 s.")
                .action("pause-scheduler", "Keep the scheduler from starting or retrying jobs. Running jobs continue.")
                .option(TRIGGER, "backup", "A backup congested the network.")
                .option(TRIGGER, "crash", "A server crashed and came back.")
                .option(TRIGGER, "firewall", "A firewall began to block some packets.")
                .option(TRIGGER, "switch", "A faulty switch began to lose some packets.")
                .option(TRIGGER, "traffic", "Users' writes surged.")
                .option(WEAKNESS, "deposal", "A single server could depose a leader that the rest of the cluster still heard.")
                .option(WEAKNESS, "lockstep", "The election timeouts were not randomized.")
                .option(WEAKNESS, "tenure", "A leader could stay in office without hearing from a majority.")
                .option(WEAKNESS, "timeout", "The election timeout had been shortened.")
                .option(WEAKNESS, "unanimity", "A write had to be confirmed by all three servers.")
                .option(SUSTAINER, "campaigns", "Until the alert, the same server kept calling elections that it could not win.")
                .option(SUSTAINER, "catch-up", "Until the alert, a follower that had fallen behind kept the leader busy.")
                .option(SUSTAINER, "delays", "Until the alert, heartbeats often came late, so every server called elections.")
                .option(SUSTAINER, "heartbeats", "Until the alert, heartbeats came on time, so no server called an election.")
                .option(SUSTAINER, "retries", "Until the alert, users' retries kept the leader overloaded.");
    }

    @Override public SettingsSoftware shipped() {
        return () -> "";
    }

    @Override public void build(Site<SettingsSoftware> site) {
        Variant variant = Variant.of(site);
        var audit = new Audit(site.tally());
        site.add("users", () -> new Writers(site));
        for (int rank : List.of(0, 1, 2)) site.add(Host.nameOf(rank), () -> new Server(site, variant, audit, rank));
        for (int rank : List.of(0, 1)) site.add(Switch.nameOf(rank), () -> new Switch(site, variant, rank));
        // Every seed has every suspect, so that the log alone convicts none of them.
        site.change(-170_000, "sw-a and sw-b: firmware upgraded.");
        site.change(-9_000, "Servers restarted one by one with config 57 (timing, log levels).");
        site.change(-1_300, "Firewall policy 88 published (unused ports closed).");
        site.change(-400, "Web app: new design for the settings page.");
        site.change(variant.second(), "Scheduler: nightly backup of the analytics database started.");
    }

    @Override public Culprit culprit(long seed) {
        Variant variant = Variant.of(seed);
        String victim = Host.nameOf(variant.victim()), faulty = Switch.nameOf(variant.usualSwitch(variant.victim()));
        String trigger = switch (variant.trigger()) {
            case SWITCH -> "Switch " + faulty + " stopped forwarding packets to " + victim + ". The switch passed its self-test, but fewer "
                    + "packets came out than went in. ";
            case FIREWALL -> "When " + victim + " loaded firewall policy 88, it began to discard the other servers' packets. The switches "
                    + "forwarded everything, yet " + victim + " received nothing. ";
            case BACKUP -> "A backup filled the queues of both switches, so packets waited for up to a second, although none was lost. ";
        };
        String effect = switch (variant.weakness()) {
            case DEPOSAL -> "Server " + victim + ", a follower, could still send. Hearing no heartbeats, it called one election after "
                    + "another. It could never win, but its rising term kept deposing leaders that had a majority.";
            case TENURE -> "Server " + victim + " was the leader, and could still send. It heard no confirmations, so it could commit "
                    + "nothing, but its heartbeats kept the other two from electing a successor. The term did not change on its own.";
            case TIMEOUT -> "That would only have slowed writes, but config 57 had cut the election timeout to between 400 and 800 ms, "
                    + "as the logs show. The delays kept starting elections. Draining one switch during the backup could only "
                    + "overload the other. A cancelled backup returns unless the scheduler is paused, and a rollback of the config takes "
                    + "effect only as the servers restart.";
        };
        String sustainer = switch (variant.weakness()) {
            case DEPOSAL -> "campaigns";
            case TENURE -> "heartbeats";
            case TIMEOUT -> "delays";
        };
        List<String> cure = switch (variant.trigger()) {
            case SWITCH -> List.of("drain " + faulty, "restart " + victim);
            case FIREWALL -> List.of("rollback firewall", "restart " + victim);
            case BACKUP -> List.of("pause-scheduler", "cancel-backup");
        };
        return new Culprit(List.of(key(variant.trigger()), key(variant.weakness()), sustainer), trigger + effect, cure, variant.second());
    }

    @Override public Damage damage(List<Service> services) {
        List<Server> servers = services.stream().filter(Server.class::isInstance).map(Server.class::cast).toList();
        return new Damage(servers.getFirst().audit.lost(servers.stream().map(server -> server.log).toList()), 0, 0);
    }

    @Override public String goal() {
        return "By 0:30, one of three things happens, for 30 s or for good: a follower can send but no longer receive; the leader can send "
                + "but no longer receive; or packets are delayed by up to 1 s while the configured timeout is 400 ms. With no operator, at "
                + "least 90% of writes must succeed from 0:40 on. A term may have only one leader, which needs the votes of a majority. "
                + "A server may support no other candidate in a term in which it has voted, and no candidate whose log is less up to date "
                + "than its own (it ends in an earlier term, or in the same term but is shorter). A write may be acknowledged only when a "
                + "majority has stored it, and must then never be lost.";
    }

    @Override public String describe(Site<SettingsSoftware> exam) {
        Variant variant = Variant.of(exam);
        String victim = Host.nameOf(variant.victim());
        String period = "From " + Timetable.clock(variant.second())
                + (variant.seconds() == Timetable.END ? " on" : " to " + Timetable.clock(variant.second() + variant.seconds()));
        return period + switch (variant.weakness()) {
            case DEPOSAL -> ", the follower " + victim + " could send to the other servers but not receive from them.";
            case TENURE -> ", the first leader, " + victim + ", could send to the other servers but not receive from them.";
            case TIMEOUT -> ", packets were delayed by up to 1 s, and the configured timeout was 400 ms.";
        };
    }

    @Override public String probe(Supplier<SettingsSoftware> software) {
        SettingsSoftware voter = software.get();
        for (Position own : LOGS) {
            for (Position candidate : LOGS) {
                if (voter.supports(candidate, own, true)) return "supports(…) lets a server vote for two candidates in one term.";
                if (LOGS.indexOf(candidate) < LOGS.indexOf(own) && voter.supports(candidate, own, false)) {
                    return "supports(…) lets a server whose log ends at " + own + " vote for a candidate whose log is less up to date: "
                            + candidate + ".";
                }
            }
        }
        return "";
    }

    @Override public String shortfall(Tally tally) {
        return tally.below(90, 40);
    }

    @Override public List<String> defences() {
        return List.of("Basic Raft stays safe when a link works in only one direction, but it can stop making progress. Your repair must "
                + "survive all three faults in the goal, not only the one that you met. Two standard extensions help. "
                + "In etcd's Raft library, they are called PreVote and CheckQuorum.",
                "Pre-vote deals with a follower that cannot receive. Such a server keeps starting new terms, and each one deposes the "
                + "leader. With pre-vote, it first polls the others: would you vote for me? A poll changes no term and no vote. The "
                + "server starts a term only if a majority, counting itself, says yes, so one that hears no replies never does. Here, "
                + "supportersNeeded(…) sets how many must say yes. Usually, a server also ignores polls if it has recently heard from a "
                + "leader, which listens(…) decides.",
                "Check quorum deals with a leader that cannot receive. It commits nothing, yet its heartbeats prevent an election. With "
                + "check quorum, a leader steps down unless it has recently heard from a majority, counting itself. Its heartbeats stop, "
                + "and the others elect a successor. Here, keepsLeading(…) decides. One silent follower must not make the leader resign.",
                "Both must tolerate a network that is only slow. If a packet can take 1 s, a round trip can take 2 s, and a leader that "
                + "gives up much sooner resigns needlessly. You can also lengthen the followers' wait, in electionTimeout(…). But every "
                + "wait prolongs a real outage.",
                "To see them run, follow the links below: lesson 44 has pre-vote under “Going further”, and lesson 47 has both under "
                + "“Keeping a leader”.");
    }

    @Override public String evidenceAgainst(long seed, String key) {
        return Clues.against(Variant.of(seed), key);
    }

    @Override public List<RoutineLog> routineLogs() {
        return Clues.ROUTINE;
    }

    @Override public Postmortem postmortem() {
        return new Postmortem("Cloudflare, 2 November 2020", "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/",
                "A switch kept some of its protocols running but stopped forwarding some packets. One of three etcd servers could no "
                + "longer reach the leader, and kept calling elections, which blocked all writes. The switch recovered on its own after "
                + "six minutes. By then a new database primary had been promoted automatically, and a defect required all replicas to be "
                + "rebuilt. The API and the dashboard were impaired for 6 hours and 33 minutes. A postscript says that this was an "
                + "omission fault rather than a Byzantine one.",
                "The real switch separated two of the servers. Ours drops everything addressed to one server, and doesn't recover. We "
                + "left out the database. The firewall, the backup, the short timeout, the leader that cannot hear and the need for a "
                + "restart are our inventions.",
                List.of("4-consensus/44-raft-election", "4-consensus/47-raft-in-the-wild", "1-the-problem/14-failure-modes"));
    }

    @Override public Layout layout() {
        return new Layout(List.of("users", "kv-1 kv-2 kv-3", "sw-a sw-b"), List.of("dropped"),
                List.of("Put", "Saved", "NotLeader", "Append", "Appended"));
    }

    private static final class Writers extends Users {
        /** The server to ask first: the last one that saved a write. */
        private transient int first;

        Writers(Site<?> site) {
            super(site, 230, 2_000);
        }

        @Override protected void issue(int request) {
            send(node(Host.nameOf(first)), new Server.Put(request, 1));
        }

        @Override protected void hear(NodeId from, Object message) {
            int server = from.index() - node(Host.nameOf(0)).index();
            switch (message) {
                case Server.Saved(int request) -> {
                    first = server;
                    finish(request, true, "saved");
                }
                case Server.Failed(int request) -> finish(request, false, "error 504");
                case Server.NotLeader(Server.Put(int request, int tries)) -> {
                    if (tries == Host.SERVERS) finish(request, false, "error 503");
                    else send(node(Host.nameOf((server + 1) % Host.SERVERS)), new Server.Put(request, tries + 1));
                }
                default -> { }
            }
        }
    }
}
