package distsys.figures;

import distsys.Run;
import distsys.see.canvas.Tone;
import distsys.see.interactive.Loads;
import distsys.see.interactive.Loads.Machine;
import distsys.see.interactive.Loads.Outcome;
import distsys.see.interactive.Loads.Share;
import distsys.see.interactive.Setting;
import distsys.see.scene.Caption;
import distsys.trace.Kind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The picture of "Building blocks" in which the reader moves a site's bottleneck. */
public final class SiteLoads {

    /** Sends a site many requests, slowly enough for it to serve them all. */
    @FunctionalInterface
    public interface Site {
        Run<?> run(int readers, int uploaders);
    }

    private record Design(Site site, int readers, int uploaders) {}

    /** Seconds of one disk's work for each request to the site. */
    private record Disk(String name, double favourite, double otherReads, double uploads) {

        double work() {
            return favourite + otherReads + uploads;
        }

        Machine at(int rate) {
            return new Machine(name, List.of(
                    new Share("reads", Tone.ID1, rate * otherReads),
                    new Share("reads of the most popular cat", Tone.ID3, rate * favourite),
                    new Share("uploads", Tone.ID2, rate * uploads)));
        }
    }

    private static final String READERS = "read machines", UPLOADERS = "upload machines";
    private static final String CACHE = "cache", RATE = "requests a second";
    /** In nanoseconds. A job that takes longer is an upload. */
    private static final double LONGEST_READ = 15e6;

    private SiteLoads() {}

    /** Starts with one machine for reads and one for uploads. */
    public static Loads addMachines(Site site) {
        return picture(_ -> site).tier(READERS, 1, 4, 1).tier(UPLOADERS, 0, 1, 1)
                .choice(RATE, List.of("100", "200", "500"), "200")
                .subtitle("A bar is the work that a disk is given, and the longest sets the "
                        + "limit. Add and remove machines with + and −.");
    }

    /** Starts with four shards whose caches are on, and which gain nothing by it. */
    public static Loads addCache(Site plain, Site caching) {
        return picture(setting -> setting.choice(CACHE).equals("on") ? caching : plain)
                .tier(READERS, 2, 4, 4).tier(UPLOADERS, 1, 2, 1)
                .choice(RATE, "500", "700").choice(CACHE, List.of("off", "on"), "on")
                .subtitle("A cache spares the disks some reads, but no uploads. "
                        + "Switch it off and on, and add an upload machine.");
    }

    private static Loads picture(Function<Setting, Site> site) {
        var measured = new HashMap<Design, List<Disk>>();
        return Loads.of(setting -> outcome(setting, measured.computeIfAbsent(
                        new Design(site.apply(setting), setting.value(READERS),
                                setting.value(UPLOADERS)), SiteLoads::measure)))
                .title("Which disk limits the site?");
    }

    private static List<Disk> measure(Design design) {
        Run<?> run = design.site().run(design.readers(), design.uploaders()).orThrow();
        return IntStream.range(0, design.readers() + design.uploaders())
                .mapToObj(node -> disk(run, node)).toList();
    }

    /** A disk finishes its jobs in order, so its n-th job belongs to its n-th DiskDone. */
    private static Disk disk(Run<?> run, int node) {
        var jobs = run.uses().stream().filter(job -> job.node().index() == node).iterator();
        var finished = run.trace().ofKind(Kind.FIRE, "DiskDone").stream()
                .filter(event -> event.node().index() == node).iterator();
        double favourite = 0;
        double otherReads = 0;
        double uploads = 0;
        while (jobs.hasNext()) {
            var job = jobs.next();
            long nanos = job.ends() - job.begins();
            boolean isFavourite = finished.hasNext()
                    && finished.next().payload().contains("picture=0,");
            if (nanos > LONGEST_READ) uploads += nanos;
            else if (isFavourite) favourite += nanos;
            else otherReads += nanos;
        }
        double scale = 1e9 * run.sent("Request");
        return new Disk(run.trace().nodes().get(node).name(), favourite / scale,
                otherReads / scale, uploads / scale);
    }

    private static Outcome outcome(Setting setting, List<Disk> disks) {
        int rate = Integer.parseInt(setting.choice(RATE));
        int readers = setting.value(READERS);
        List<Machine> machines = disks.stream().map(disk -> disk.at(rate)).toList();
        return new Outcome(caption(disks, rate, readers > 1),
                List.of(machines.subList(0, readers), machines.subList(readers, machines.size())));
    }

    private static Caption caption(List<Disk> disks, int rate, boolean isSharded) {
        Disk busiest = disks.stream().max(Comparator.comparingDouble(Disk::work)).orElseThrow();
        long capacity = Math.round(1 / busiest.work());
        boolean isHot = isSharded && busiest.favourite() > busiest.work() / 10;
        String name = busiest.name() + (isHot ? ", which holds the most popular cat," : "");
        if (capacity >= rate) {
            return Caption.good("The site keeps up.", "With more visitors, %s would fill first, "
                    .formatted(name) + "at %d requests a second.".formatted(capacity));
        }
        return Caption.bad("Requests pile up.", "The disk of %s is given more than it can do. "
                .formatted(name) + "It limits the site to %d requests a second."
                .formatted(capacity));
    }
}
