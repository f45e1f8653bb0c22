package distsys.figures;

import static distsys.Lab.ms;
import static distsys.Lab.seconds;

import distsys.figures.OverloadFigures.LoadGenerator;
import distsys.figures.OverloadFigures.Outage;
import distsys.model.Node;
import distsys.see.canvas.Tone;
import distsys.see.interactive.Loads;
import distsys.see.interactive.Loads.Machine;
import distsys.see.interactive.Loads.Outcome;
import distsys.see.interactive.Loads.Share;
import distsys.see.interactive.Setting;
import distsys.see.scene.Caption;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The picture of "Overload" in which the reader starts a retry storm, and ends it. */
public final class StormLoads {

    /** Makes a web server. */
    @FunctionalInterface
    public interface WebServer {
        LoadGenerator of(int demand, int attempts);
    }

    /** What one database is sent in one second, and what it sends back. */
    private record Second(long firstTries, long retries, long inTime, long late) {

        static Second of(Outage outage, int second) {
            Function<String, Long> count = name -> Math.round(outage.perSecond(name)[second]);
            long requests = count.apply("requests");
            long inTime = count.apply("replies in time");
            return new Second(requests, count.apply("queries sent") - requests, inTime,
                    count.apply("replies") - inTime);
        }

        long queries() {
            return firstTries + retries;
        }

        List<Machine> bars(double capacity) {
            return List.of(
                    new Machine("queries", List.of(
                            new Share("first tries", Tone.ID1, firstTries / capacity),
                            new Share("retries", Tone.WAIT, retries / capacity))),
                    new Machine("replies", List.of(
                            new Share("in time", Tone.DONE, inTime / capacity),
                            new Share("too late", Tone.HARM, late / capacity))));
        }
    }

    private static final String OUTAGE = "outage (ms)", RETRIES = "retries";
    private static final String DATABASES = "databases", SHEDDING = "shedding";
    /** In seconds after the repair. */
    private static final int LATER = 10;

    private StormLoads() {}

    /** Databases share the users evenly and nothing else, so one run stands for each of them. */
    public static Loads retryStorm(int demand, WebServer web,
            Supplier<? extends Node<?>> database) {
        return picture(setting -> outcome(setting, web, demand / (1 + setting.index(DATABASES)),
                        database, Integer.parseInt(setting.choice(OUTAGE))))
                .choice(OUTAGE, List.of("950", "1050", "2000"), "2000")
                .choice(DATABASES, "1", "2")
                .title("Does the overload outlive the outage?")
                .subtitle("What each database is sent, and what it answers. With retries on, a "
                        + "query with no reply after 1 s is sent again. Change the settings.");
    }

    /** The same after an outage of 2 s, with a choice of databases that starts at the last. */
    public static Loads shedLoad(int demand, WebServer web,
            Map<String, ? extends Supplier<? extends Node<?>>> designs) {
        var names = List.copyOf(designs.keySet());
        return picture(setting -> outcome(setting, web, demand,
                        designs.get(setting.choice(SHEDDING)), 2_000))
                .choice(SHEDDING, names, names.getLast())
                .title("Which kinds of load shedding bring the site back?")
                .subtitle("The outage lasts 2 s. Choose which queries the database gives up.");
    }

    private static Loads picture(Function<Setting, Outcome> run) {
        return Loads.of(run).upTo(2).tier("before the outage", 2, 2, 2)
                .tier("just after the repair", 2, 2, 2).tier(LATER + " s later", 2, 2, 2)
                .choice(RETRIES, List.of("off", "on"), "on");
    }

    private static Outcome outcome(Setting setting, WebServer web, int demand,
            Supplier<? extends Node<?>> database, int millis) {
        int attempts = setting.choice(RETRIES).equals("on") ? 2 : 1;
        int repaired = 3 + Math.ceilDiv(millis, 1_000);
        Outage outage = OverloadFigures.site(() -> web.of(demand, attempts), database, ms(millis),
                seconds(repaired + LATER + 1));
        int capacity = NodeFields.number(outage.run().node(1), "capacity");
        List<Second> moments = Stream.of(1, repaired, repaired + LATER)
                .map(second -> Second.of(outage, second)).toList();
        return new Outcome(caption(moments.getLast(), capacity),
                moments.stream().map(second -> second.bars(capacity)).toList());
    }

    private static Caption caption(Second last, int capacity) {
        String traffic = "%d queries arrive each second, and the database can serve %d"
                .formatted(last.queries(), capacity);
        if (last.inTime() >= 0.9 * last.firstTries()) {
            return Caption.good("The site is back.", last.retries() == 0
                    ? "Replies come in time, so nothing feeds the loop: " + traffic + "."
                    : "Some queries are still given up and retried, but the replies come in time.");
        }
        if (last.queries() < capacity) {
            return Caption.open("The site is recovering, slowly.",
                    "Replies are still late, but the queue shrinks: " + traffic + ".");
        }
        return Caption.bad("The site stays down.", "Late replies cause retries: " + traffic
                + ". So the queue stays long, and the next replies are late too.");
    }
}
