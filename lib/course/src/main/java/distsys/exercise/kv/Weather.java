package distsys.exercise.kv;

import distsys.model.Draws;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What goes wrong while customers are served. Whatever it is, a majority is there again from {@link #CALM} on. */
enum Weather {

    /** Now and then all replies to customers are lost, from whichever server they come. */
    MUTE,
    /** Every message comes twice, and any of them may be late: answers, and questions that were answered long ago. */
    LATE,
    /** A minority, perhaps with the leader, is cut off for a while. Customers still reach all servers, but some requests are late. */
    CUT,
    /** Servers crash and come back, one after the other, and at last all at once. */
    CRASH;

    /** When the first leader has been elected, mostly. */
    static final Duration BEGIN = Duration.ofMillis(300);
    static final Duration CALM = Duration.ofMillis(1_600);

    private static final int TURN = 400;

    Settings on(Settings calm, int servers, Draws draws) {
        return switch (this) {
            case MUTE -> calm.withFaults(silences(servers, draws));
            case LATE -> calm.withDuplication(1).withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(40)))
                    .withFaults(delays(draws));
            case CUT -> calm.withFaults(Stream.concat(cuts(servers, draws).stream(), delays(draws).stream()).toList());
            case CRASH -> calm.withFaults(crashes(servers, draws));
        };
    }

    private static List<Fault> silences(int servers, Draws draws) {
        var faults = new ArrayList<Fault>();
        List<Integer> all = IntStream.range(0, servers).boxed().toList();
        for (Duration at = BEGIN; at.plusMillis(100).compareTo(CALM) < 0; at = at.plusMillis(250 + draws.nextInt(100))) {
            faults.add(new Fault.Cut(at, at.plusMillis(100), all, Serving.customers(servers), true));
        }
        return faults;
    }

    /** Now and then a request is so late that its client has asked elsewhere, and for something else since. */
    private static List<Fault> delays(Draws draws) {
        var faults = new ArrayList<Fault>();
        for (Duration at = BEGIN; at.compareTo(CALM) < 0; at = at.plusMillis(100 + draws.nextInt(60))) {
            faults.add(new Fault.Late(at, at.plusMillis(40), "ClientRequest", Duration.ofMillis(300)));
        }
        return faults;
    }

    /** Three times less than half of them are apart, others each time. */
    private static List<Fault> cuts(int servers, Draws draws) {
        var faults = new ArrayList<Fault>();
        List<Integer> all = draws.shuffled(IntStream.range(0, servers).boxed().toList());
        for (int turn = 0; turn < 3; turn++) {
            int from = turn;
            List<Integer> apart = IntStream.range(0, servers / 2).mapToObj(i -> all.get((from + i) % servers)).toList();
            List<Integer> others = all.stream().filter(s -> !apart.contains(s)).toList();
            Duration at = BEGIN.plusMillis((long) turn * TURN + draws.nextInt(60));
            faults.add(new Fault.Cut(at, at.plusMillis(TURN - 70), apart, others, false));
        }
        return faults;
    }

    private static List<Fault> crashes(int servers, Draws draws) {
        var faults = new ArrayList<Fault>();
        List<Integer> all = draws.shuffled(IntStream.range(0, servers).boxed().toList());
        for (int turn = 0; turn < 3; turn++) {
            Duration at = BEGIN.plusMillis((long) turn * TURN + draws.nextInt(60));
            Duration back = at.plusMillis(TURN - 70);
            int server = all.get(turn);
            faults.add(draws.chance(0.5) ? new Fault.Crash(at, back, server) : new Fault.CrashInside(at, back, server, draws.nextInt(6)));
        }
        for (int server : all) faults.add(new Fault.Crash(CALM.minusMillis(20), CALM, server));
        return faults;
    }
}
