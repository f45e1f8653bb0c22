package distsys.exercise.kv;

import distsys.algo.replica.Calls.Append;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.exercise.kv.Customer.Errand;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.run.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Runs that outlast the limits that a store might set itself, on time, clients or tries. Heartbeats would make an hour far too expensive,
 * so every node sleeps through it. What these runs find hardly depends on the seed, so a check makes each of them once.
 */
final class LongRuns {

    private static final int SERVERS = 3;
    /** More than 128, and odd: every other customer is impatient, and the last one has to be. */
    private static final int CROWD = 141;
    private static final Duration HOUR = Duration.ofHours(1);
    private static final List<Integer> ALL = IntStream.range(0, SERVERS).boxed().toList();

    private LongRuns() {}

    /**
     * Many customers append to a key each, and read it an hour later. Then copies of three of those appends arrive: of the first
     * customer's, of the last one's, and of one whose customer has sent many requests since. The texts contain all sorts of characters.
     *
     * @param restarts whether the servers are down for that hour, and not just paused
     */
    static Serving crowd(Trial<Node<?>> trial, boolean restarts) {
        Duration sleeps = Duration.ofSeconds(9), wakes = sleeps.plus(HOUR), copies = wakes.plusSeconds(4);
        var errands = new ArrayList<List<Errand>>();
        var faults = new ArrayList<Fault>();
        for (int i = 0; i < CROWD; i++) {
            String key = "k" + i;
            Duration at = Serving.QUIET.plusMillis(i == 0 ? 0 : 500 + 20 * i);
            boolean isRepeated = i == 0 || i == 2 || i == CROWD - 1;
            var mine = new ArrayList<>(List.of(new Errand(at, new Append(key, text(i)))));
            if (i == 2) for (int n = 0; n < 130; n++) mine.add(new Errand(at, new Append(key, ".")));
            mine.add(new Errand(isRepeated ? copies.plusMillis(800) : wakes.plusMillis(600 + 20 * i), new Get(key)));
            errands.add(mine);
            // In this time the customer tries every server, so one of the copies reaches whichever leads an hour later.
            if (isRepeated) faults.add(new Fault.Lag(at, at.plusMillis(250), List.of(SERVERS + i), ALL, copies.minus(at)));
        }
        for (int node = 0; node < SERVERS + CROWD; node++) {
            faults.add(restarts && node < SERVERS ? new Fault.Crash(sleeps, wakes, node) : new Fault.Pause(sleeps, wakes, node));
        }
        return new Serving(trial, SERVERS, settings(trial, faults), errands)
                .described(CROWD + " clients use a key each. All servers " + (restarts ? "are down" : "pause")
                        + " for an hour, and afterwards late copies of some requests arrive.");
    }

    private static String text(int customer) {
        return switch (customer) {
            case 0 -> "a0";
            case 1 -> "long ".repeat(220);
            case 2 -> "c0";
            case 3 -> "é€😀\u2028";
            default -> "v" + (char) (customer - 4) + "w" + (char) (customer - 4);
        };
    }

    /**
     * The leader is cut off together with a reader, which keeps asking: for seconds, and again after an hour. The other servers have
     * acknowledged a newer write by then.
     */
    static Serving stranded(Trial<Node<?>> trial) {
        int servers = trial.size(), old = Serving.leader(trial);
        List<Integer> rest = IntStream.range(0, servers).filter(server -> server != old).boxed().toList();
        Duration cut = Serving.QUIET, sleeps = cut.plusSeconds(13), healed = sleeps.plus(HOUR).plusSeconds(2);
        var reader = List.of(new Errand(cut.minusMillis(200), new Get("x"), old), new Errand(cut.plusMillis(2_000), new Get("x"), old),
                new Errand(healed, new Get("x")));
        var writer = List.of(new Errand(cut.minusMillis(300), new Put("x", "a0"), old),
                new Errand(cut.plusMillis(600), new Put("x", "a1"), rest.getFirst()));
        var faults = new ArrayList<Fault>(List.of(new Fault.Cut(cut, healed, List.of(old, servers), rest, false),
                new Fault.Cut(cut, healed, List.of(servers + 1), List.of(old), false)));
        for (int node = 0; node < servers + 2; node++) faults.add(new Fault.Pause(sleeps, sleeps.plus(HOUR), node));
        return new Serving(trial, servers, settings(trial, faults), List.of(reader, writer));
    }

    /** Without the nodes' fields: reading them after each event would take most of the time. */
    private static Settings settings(Trial<?> trial, List<Fault> faults) {
        return trial.settings().withFaults(faults).withEvents(200_000).withKeep(Settings.KEEP, false);
    }
}
