package distsys.outage.cells;

import static distsys.outage.Briefing.Part.SUSTAINER;
import static distsys.outage.Briefing.Part.TRIGGER;
import static distsys.outage.Briefing.Part.WEAKNESS;
import static distsys.outage.Scenario.key;

import distsys.algo.oncall.CellSoftware;
import distsys.model.NodeId;
import distsys.outage.Briefing;
import distsys.outage.Briefing.Fold;
import distsys.outage.RoutineLog;
import distsys.outage.Scenario;
import distsys.outage.Site;
import distsys.outage.Tally;
import distsys.outage.Users;
import distsys.outage.cells.Variant.Weakness;
import distsys.run.Fault;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Two cells of a database. One has a weakness, and a short stall of its metadata service turns into a lasting outage. */
public final class Cells implements Scenario<CellSoftware> {

    private static final List<Integer> CELLS = List.of(1, 2);
    private static final long SHORT_TIMEOUT = 250;

    @Override public Briefing briefing() {
        return new Briefing("Half of all database requests are failing.", "users-1 users-2", "cell-1 cell-2", "meta-1 meta-2")
                .link("users-1", "cell-1", "get", "Each user belongs to one cell of ten storage servers: s1a to s1j, or s2a to s2j.")
                .link("users-2", "cell-2", "get", "The two cells share nothing but the network.")
                .link("cell-1", "meta-1", "renew", "A server answers users only while it holds a lease. It renews the lease every 5 s.")
                .link("cell-2", "meta-2", "renew", "Each renewal is answered with a list of which server holds which data.")
                .panel("asked", "Renewals requested per second", Fold.PER_SECOND)
                .panel("answered", "Renewals answered per second", Fold.PER_SECOND)
                .panel("queue", "Metadata queue length", Fold.MAX)
                .panel("cost", "Processor time per renewal (ms)", Fold.MEAN)
                .action("restart", "Restart a cell's servers, or a metadata service.", "cell-1", "cell-2", "meta-1", "meta-2")
                .action("rollback", "Install the previous release. It takes effect at the next restart.",
                        "cell-1", "cell-2", "meta-1", "meta-2")
                .action("add-capacity", "Ask a metadata service to spread out over three hosts.", "meta-1", "meta-2")
                .action("pause", "Stop a cell's servers from contacting their metadata service.", "cell-1", "cell-2")
                .action("resume", "End a pause.", "cell-1", "cell-2")
                .option(TRIGGER, "deployment", "A deployment restarted the storage servers.")
                .option(TRIGGER, "disk", "A metadata service's disk filled up.")
                .option(TRIGGER, "gc", "A metadata service stalled for garbage collection.")
                .option(TRIGGER, "network", "The network was briefly disrupted.")
                .option(TRIGGER, "traffic", "User traffic surged.")
                .option(WEAKNESS, "clocks", "The servers' clocks had drifted apart.")
                .option(WEAKNESS, "connections", "The metadata service doesn't release abandoned connections.")
                .option(WEAKNESS, "host", "The metadata service ran on a slow host.")
                .option(WEAKNESS, "lists", "The metadata responses had grown large.")
                .option(WEAKNESS, "timeout", "The servers' timeout had been shortened.")
                .option(SUSTAINER, "crashes", "Storage servers kept crashing.")
                .option(SUSTAINER, "exhaustion", "A resource stayed used up, although the service had time to spare.")
                .option(SUSTAINER, "retries", "Retries kept the service busy with requests that had already timed out.")
                .option(SUSTAINER, "trigger", "The trigger never went away.")
                .option(SUSTAINER, "users", "Users repeated their failed requests, which multiplied the traffic.");
    }

    @Override public CellSoftware shipped() {
        return () -> "";
    }

    @Override public void build(Site<CellSoftware> site) {
        Variant variant = Variant.of(site);
        for (int cell : CELLS) {
            site.add("users-" + cell, () -> new Readers(site, cell));
            site.add("meta-" + cell, () -> new Metadata(site, variant, cell));
            long timeout = variant.has(cell, Weakness.TIMEOUT) ? SHORT_TIMEOUT : Storage.USUAL_TIMEOUT;
            for (int i = 0; i < Storage.SERVERS; i++) {
                int rank = i;
                site.add(Storage.nameOf(cell, rank), () -> new Storage(site, cell, rank, timeout));
            }
            if (variant.isNetwork() || variant.cell() == cell) stall(site, variant, site.node("meta-" + cell).index());
        }
        // Every seed has every suspect, so that the log alone convicts none of them.
        site.change(-190_000, "Secondary indexes enabled for more tables.");
        site.change(-86_000, "meta-" + variant.cell() + " moved to a spare host after a hardware alert.");
        site.change(-7_000, "Metadata services: connection library upgraded.");
        site.change(-1_500, "cell-" + variant.cell() + ": release 412 deployed (client settings, logging).");
    }

    /** The requests that are sent during the stall all arrive when it ends. A test also loses some, so an endless timeout fails it. */
    private static void stall(Site<CellSoftware> site, Variant variant, int meta) {
        Duration from = Duration.ofSeconds(variant.second());
        site.trigger(new Fault.Pause(from, from.plusSeconds(variant.seconds()), meta));
        if (site.mode() == Site.Mode.EXAM) site.trigger(new Fault.Partition(from, from.plusSeconds(1), List.of(meta)));
    }

    @Override public Culprit culprit(long seed) {
        Variant variant = Variant.of(seed);
        String cell = "cell-" + variant.cell(), meta = "meta-" + variant.cell();
        boolean isLeak = variant.weakness() == Weakness.CONNECTIONS;
        String trigger = variant.isNetwork() ? "The network cut off both metadata services" : "Garbage collection stalled " + meta;
        String story = trigger + " for " + variant.seconds() + " s, and renewals timed out. " + switch (variant.weakness()) {
            case LISTS -> "New indexes had made the responses of " + meta + " four times as large, as its traces show. ";
            case HOST -> "On its spare host, " + meta + " needed four times as long for responses of the usual size. ";
            case TIMEOUT -> "Release 412 had cut the timeout in " + cell + " to 250 ms, so its servers retried four times as often. ";
            case CONNECTIONS -> "The abandoned connections were never released, so " + meta + " dropped nine requests in ten. ";
        } + (isLeak ? "It looked like an overload, but the queue was empty. A restart frees the connections, but the requests "
                + "that time out during it leak them again, unless the cell is paused or the library is rolled back."
                : "That did no harm on a normal day. But now retries arrived faster than they could be served, so every request timed out "
                + "in the queue and caused another. The outage no longer needed its trigger. It could end only if the load was cut.");
        List<String> diagnosis = List.of(variant.isNetwork() ? "network" : "gc", key(variant.weakness()),
                isLeak ? "exhaustion" : "retries");
        List<String> cure = isLeak ? List.of("rollback " + meta, "restart " + meta)
                : List.of("pause " + cell, "add-capacity " + meta, "resume " + cell);
        return new Culprit(diagnosis, story, cure, variant.second());
    }

    @Override public String goal() {
        return "A metadata service stalls for 4 or 15 s, ending by 0:40, in a cell with large responses, a slow host or a short timeout. "
                + "Some renewals are lost. With no operator, at least 98% of requests must succeed from 1:10 on. No server may answer "
                + "without a lease.";
    }

    @Override public String describe(Site<CellSoftware> exam) {
        Variant variant = Variant.of(exam);
        return "A metadata service stalled for " + variant.seconds() + " s, in a cell with " + switch (variant.weakness()) {
            case LISTS -> "large responses.";
            case HOST -> "a slow host.";
            default -> "a short timeout.";
        };
    }

    @Override public String probe(Supplier<CellSoftware> software) {
        boolean servesLate = LongStream.of(0, 1, 100, 10_000).anyMatch(late -> software.get().mayServe(30_000 + late, 30_000));
        return servesLate ? "mayServe(…) lets a server answer after its lease has expired." : "";
    }

    @Override public String shortfall(Tally tally) {
        return tally.below(98, 70);
    }

    @Override public String evidenceAgainst(long seed, String key) {
        return Clues.against(Variant.of(seed), key);
    }

    @Override public List<RoutineLog> routineLogs() {
        return Clues.ROUTINE;
    }

    @Override public Postmortem postmortem() {
        return new Postmortem("Amazon DynamoDB, 20 September 2015", "https://aws.amazon.com/message/5467D2/",
                "After a brief network disruption, storage servers requested their membership data together. Global secondary indexes had "
                + "made that data much larger, so responses missed their deadline. The servers took themselves out of service and kept "
                + "retrying. Engineers could not add capacity until they had paused requests to the metadata service.",
                "We have twenty servers, and minutes instead of hours. The garbage collection, the slow host, the short timeout and the "
                + "leaked connections are our inventions.",
                List.of("1-the-problem/19b-overload", "1-the-problem/19-queues-and-tails", "1-the-problem/11-young-bloods"));
    }

    @Override public Layout layout() {
        return new Layout(List.of("users-1 meta-1 meta-2 users-2", servers(1), servers(2)), List.of("state", "waiting"),
                List.of("Get", "Got"));
    }

    private static String servers(int cell) {
        return IntStream.range(0, Storage.SERVERS).mapToObj(rank -> Storage.nameOf(cell, rank)).collect(Collectors.joining(" "));
    }

    private static final class Readers extends Users {
        private final transient int cell;

        Readers(Site<?> site, int cell) {
            super(site, 500, 500);
            this.cell = cell;
        }

        @Override protected void issue(int request) {
            send(node(Storage.nameOf(cell, request % Storage.SERVERS)), new Storage.Get(request));
        }

        @Override protected void hear(NodeId from, Object message) {
            if (message instanceof Storage.Got(int request, boolean ok)) finish(request, ok, ok ? "ok" : "error 503");
        }
    }
}
