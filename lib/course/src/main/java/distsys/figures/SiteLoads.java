package distsys.figures;

import distsys.Run;
import distsys.see.canvas.Tone;
import distsys.see.interactive.Loads;
import distsys.see.interactive.Loads.Machine;
import distsys.see.interactive.Loads.Outcome;
import distsys.see.interactive.Loads.Share;
import distsys.see.interactive.Setting;
import distsys.see.scene.Caption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;

/** The picture of "Building blocks" in which the reader moves a site's bottleneck. */
public final class SiteLoads {

    /** Sends a site many requests, slowly enough for it to serve them all. */
    @FunctionalInterface
    public interface Site {
        Run<?> run(int readers, int uploaders, boolean hasCache);
    }

    private record Design(int readers, int uploaders, boolean hasCache) {}

    /** Seconds of one disk's work for each request to the site. */
    private record Disk(String name, double reading, double storing) {}

    private static final String READERS = "read machines", UPLOADERS = "upload machines";
    private static final String CACHE = "cache", RATE = "requests a second";
    /** In nanoseconds. A job that takes longer is an upload. */
    private static final double LONGEST_READ = 15e6;

    private SiteLoads() {}

    public static Loads addMachines(Site site) {
        var measured = new HashMap<Design, List<Disk>>();
        return Loads.of(setting -> outcome(setting, measured.computeIfAbsent(
                        new Design(setting.value(READERS), setting.value(UPLOADERS),
                                setting.choice(CACHE).equals("on")),
                        design -> measure(site, design))))
                .tier(READERS, 1, 4, 4).tier(UPLOADERS, 0, 2, 1)
                .choice(RATE, List.of("100", "500", "700"), "500").choice(CACHE, "off", "on")
                .title("Which disk holds the site back?")
                .subtitle("A bar is the work that a disk is given. Add and remove machines.");
    }

    private static List<Disk> measure(Site site, Design design) {
        Run<?> run = site.run(design.readers(), design.uploaders(), design.hasCache());
        int count = design.readers() + design.uploaders();
        double[][] seconds = new double[count][2];
        for (var job : run.uses()) {
            long nanos = job.ends() - job.begins();
            seconds[job.node().index()][nanos > LONGEST_READ ? 1 : 0] += nanos / 1e9;
        }
        long requests = run.sent("Request");
        var disks = new ArrayList<Disk>();
        for (int node = 0; node < count; node++) {
            disks.add(new Disk(run.trace().nodes().get(node).name(), seconds[node][0] / requests,
                    seconds[node][1] / requests));
        }
        return disks;
    }

    private static Outcome outcome(Setting setting, List<Disk> disks) {
        int rate = Integer.parseInt(setting.choice(RATE));
        List<Machine> machines = disks.stream().map(disk -> new Machine(disk.name(), List.of(
                new Share("reads", Tone.ID1, rate * disk.reading()),
                new Share("uploads", Tone.ID2, rate * disk.storing())))).toList();
        Machine busiest = machines.stream().max(Comparator.comparingDouble(Machine::load))
                .orElseThrow();
        long capacity = Math.round(rate / busiest.load());
        String limit = "The bottleneck is %s, which limits the site to %d requests a second."
                .formatted(busiest.name(), capacity);
        int readers = setting.value(READERS);
        return new Outcome(capacity >= rate ? Caption.good("The site keeps up.", limit)
                : Caption.bad("Requests pile up.", limit),
                List.of(machines.subList(0, readers), machines.subList(readers, machines.size())));
    }
}
