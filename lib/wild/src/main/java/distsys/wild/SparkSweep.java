package distsys.wild;

import distsys.Elsewhere;
import distsys.platform.Platform;
import distsys.run.Thrown;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/** Sweeps whose seeds are divided over the executors of a Spark. The library finds this as a service. */
public final class SparkSweep implements Elsewhere {

    /** The address of a Spark that did not start. */
    static final String NOWHERE = "spark://" + SparkHome.HOST + ":0";
    private static final String MASTERS = "local\\[\\d+]|spark://(127\\.0\\.0\\.1|localhost):\\d+";

    /** The driver of the last sweep, kept for the next one, for it takes seconds to start. */
    private static volatile Driver last;
    private static volatile String whyNowhere = "it did not start";

    private record Driver(String master, SparkHome home, SparkJobs jobs) {
        void end() {
            jobs.stop();
            home.close();
        }
    }

    /** The address of a Spark that did not start; a sweep that is sent there gives this reason. */
    static String nowhere(String why) {
        whyNowhere = why;
        return NOWHERE;
    }

    /** For {@link java.util.ServiceLoader}. */
    public SparkSweep() {}

    @Override public <T> List<T> parts(String master, int parts, IntFunction<T> part) {
        Optional<String> why = Platform.current().whyNoRealSystems();
        if (why.isEmpty()) return parts(Store.here(), master, parts, part);
        System.out.println("The seeds run in this tab, because Spark " + why.get() + ".");
        return null;
    }

    static <T> List<T> parts(Store store, String master, int parts, IntFunction<T> part) {
        if (!master.matches(MASTERS)) {
            throw new IllegalArgumentException("onSpark(…) takes \"local[2]\" or the address of a Spark on this machine, such as "
                    + "spark://127.0.0.1:7077; not \"" + master + "\"");
        }
        SparkParcel.Sent job = SparkParcel.of(part);
        List<byte[]> parcels;
        try {
            parcels = driver(store, master).jobs.parts(job.bytes(), parts);
        } catch (Missing | IOException missing) {
            System.out.println("Spark does not run here, so the seeds run in this notebook (" + missing.getMessage() + ").");
            return null;
        } catch (InterruptedException stopped) {
            throw Stop.pressed();
        }
        return opened(parcels, job.cells());
    }

    @SuppressWarnings("unchecked")
    private static <T> List<T> opened(List<byte[]> parcels, ClassLoader cells) {
        var values = new ArrayList<T>();
        for (byte[] parcel : parcels) {
            var outcome = (SparkTask.Outcome) SparkArrival.home(parcel, cells);
            if (outcome.thrown() != null) throw Thrown.again(outcome.thrown());
            values.add((T) outcome.value());
        }
        return values;
    }

    private static synchronized Driver driver(Store store, String master) throws Missing, IOException, InterruptedException {
        Driver before = last;
        if (before != null && before.master.equals(master) && before.jobs.isAlive()) return before;
        if (before != null) before.end();
        last = null;
        var leftovers = new Leftovers(store.folder().resolve("processes"));
        leftovers.end();
        if (master.equals(NOWHERE)) throw new Missing(whyNowhere);
        SparkHome home = SparkHome.in(store, 1);
        if (!master.startsWith("local")) knock(master);
        Ending.once();
        var settings = new HashMap<>(Map.of("spark.master", master, "spark.app.name", "sweep"));
        if (master.startsWith("local")) settings.put("spark.authenticate", "true");
        settings.putAll(Spark.access(master));
        last = new Driver(master, home, new SparkJobs(home, home.settings(settings), leftovers, line -> { }));
        return last;
    }

    /** Spark's driver would try for a minute. */
    private static void knock(String master) throws Missing {
        int port = Integer.parseInt(master.substring(master.lastIndexOf(':') + 1));
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return;
        } catch (IOException | IllegalArgumentException nobody) {
            throw new Missing("nobody listens at " + master);
        }
    }

    /** Whoever works at this master goes, for it ends or is needed for something else. */
    static void leave(String master) {
        Driver driver = last;
        if (driver == null || !driver.master.equals(master)) return;
        last = null;
        driver.end();
    }

    /** Ends the driver with the notebook's kernel; if that is killed, the driver's input ends, and so does the driver. */
    private static final class Ending {
        static {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                Driver driver = last;
                if (driver != null) driver.end();
            }));
        }

        static void once() {}
    }
}
