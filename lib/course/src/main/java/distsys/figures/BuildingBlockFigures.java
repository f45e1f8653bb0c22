package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.micros;
import static distsys.Lab.ms;
import static distsys.Lab.sketch;

import distsys.ClusterView;
import distsys.Run;
import distsys.Sketch;
import distsys.algo.proxy.Backend;
import distsys.algo.proxy.Collapsing;
import distsys.algo.proxy.Viewer;
import distsys.model.Machine;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Work;
import distsys.see.Queues;
import distsys.see.StateTimeline;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.stream.IntStream;

/** The pictures of "Building blocks". */
public final class BuildingBlockFigures {

    private BuildingBlockFigures() {}

    private record Request(int id, int picture, boolean upload) {}

    /** Sends 150 requests a second to the first node. Every tenth is an upload. */
    private static final class Visitors extends Node<Object> {
        private int sent;

        @Override protected void start() {
            after(micros(1_000_000 / 150), "next");
        }

        @Override protected void receive(NodeId from, Object msg) {
            int picture = (int) (1_000 * StrictMath.pow(random().nextDouble(), 3));
            sent++;
            send(members().getFirst(), new Request(sent, picture, sent % 10 == 0));
            start();
        }
    }

    /** Gives the disk a job for each request. */
    private static final class Server extends Node<Request> {
        @Override protected void receive(NodeId from, Request request) {
            if (from.equals(id())) return;
            after(Work.disk(request.upload() ? 2_000_000 : 200_000), request);
        }
    }

    /** A machine whose disk takes 5 ms for each job, plus 10 ms for each megabyte. */
    public static Machine oneDisk() {
        return Machine.PLAIN.withDisks(1, ms(5), 100e6);
    }

    /** The queue of a server that gets more requests than its disk can handle. */
    public static Queues everyPictureTooLate() {
        return cluster(1, Server::new).names("server").machine(oneDisk()).with(1, Visitors::new)
                .latency(constant(ms(1))).withoutFields().run(ms(1_500))
                .queues().expires(ms(200))
                .title("After one second, every picture comes too late")
                .subtitle("150 requests a second; a visitor leaves after 200 ms");
    }

    /** The names read0, read1, … and then upload0, upload1, … */
    public static String[] machineNames(int readers, int uploaders) {
        return IntStream.range(0, readers + uploaders)
                .mapToObj(i -> i < readers ? "read" + i : "upload" + (i - readers))
                .toArray(String[]::new);
    }

    /** For how many seconds the busiest disk works in this run. */
    public static double busiestDiskSeconds(Run<?> run) {
        double[] seconds = new double[run.nodes().size()];
        for (var job : run.uses()) seconds[job.node().index()] += (job.ends() - job.begins()) / 1e9;
        return Arrays.stream(seconds).max().orElseThrow();
    }

    /** A row for each request that reached the disk. */
    public static StateTimeline diskJobs(Run<?> run) {
        var bars = run.timeline();
        var rows = new ArrayList<String>();
        long pictures = run.trace().ofKind(Kind.SEND, "Request").stream()
                .map(e -> e.message().number("picture")).distinct().count();
        for (var job : run.uses()) {
            String row = "request " + (rows.size() + 1);
            Duration begins = Duration.ofNanos(job.begins());
            if (job.asked() < job.begins()) {
                bars = bars.bar(row, Duration.ofNanos(job.asked()), begins, "waits");
            }
            String which = rows.isEmpty() ? "first read" : "read again";
            bars = bars.bar(row, begins, Duration.ofNanos(job.ends()),
                    pictures > 1 ? "read" : which);
            rows.add(row);
        }
        return bars.rows(rows.toArray(String[]::new))
                .tone("good", "first").tone("wait", "waits").tone("harm", "read again")
                .title("Disk reads for %s: %d".formatted(
                        pictures == 1 ? "one picture" : pictures + " pictures", rows.size()))
                .subtitle(run.sent("Request") + " requests to a server with a cache");
    }

    /** A run in which three visitors ask the library's proxy for the same picture. */
    public static Run<Node<?>> threeVisitors() {
        return cluster(1, Collapsing::new).with(3, () -> new Viewer(1, 1, ms(2)))
                .with(1, () -> new Backend(0)).names("proxy", "Ann", "Bob", "Cem", "store")
                .latency(constant(ms(5))).withoutFields().run();
    }

    /** The messages of {@link #threeVisitors}. */
    public static ClusterView threeRequestsOneFetch() {
        return threeVisitors().view().tiers("Ann Bob Cem", "proxy", "store")
                .clients("Ann Bob Cem").role("proxy", "knows who is waiting")
                .label("Ask", "Ask").label("Fetch", "Fetch")
                .label("Fetched", "picture").label("Answer", "picture")
                .note("Ask", "Three visitors ask for the same picture.")
                .note("Fetch", "Only the first request causes a fetch.")
                .note("Fetched", "The store reads the picture once.")
                .note("Answer", "The proxy answers all three, and keeps no copy.")
                .title("Collapsed forwarding: three requests, one fetch")
                .subtitle("a proxy in front of the store").diagram();
    }

    /** One read through a load balancer, an application server, a cache and a database. */
    public static Sketch readThroughLargeSite() {
        return sketch("One read through a large site", "Ann", "balancer", "app", "cache database")
                .icon("Ann", "person")
                .arrow("Ann", "balancer", "get cat 7",
                        "Ann knows only one address, that of the load balancer.")
                .arrow("balancer", "app", "get cat 7",
                        "The balancer picks one of many identical application servers.")
                .arrow("app", "cache", "cat 7?", "The application server looks in the cache first.")
                .arrow("cache", "app", "miss", "The picture is not there.")
                .arrow("app", "database", "read cat 7",
                        "So it asks the database server whose shard contains picture 7.")
                .arrow("database", "app", "picture", "That server reads the picture from its disk.")
                .arrow("app", "cache", "keep it",
                        "The picture goes into the cache, for the next visitor.")
                .arrow("app", "balancer", "picture",
                        "The response returns the way the request came.")
                .arrow("balancer", "Ann", "picture", "To Ann, the site looks like one machine.")
                .role("balancer", "spreads requests").role("app", "one of many")
                .role("cache", "in memory").role("database", "sharded, on disk");
    }

    /** How many authors above this many followers the average user follows, by a power law. */
    public static double extraLookups(double limit) {
        double users = 150e6;
        return IntStream.range(0, 150_000)
                .mapToDouble(rank -> 15 * StrictMath.pow((rank + 0.5) / users, -1 / 1.1))
                .map(followers -> Math.min(31e6, followers))
                .filter(followers -> followers > limit).sum() / users;
    }
}
