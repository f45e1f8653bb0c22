package distsys.figures;

import static distsys.Lab.ms;
import static distsys.Lab.replay;
import static distsys.Lab.seconds;
import static distsys.figures.ReliableBroadcastFigures.busyGrid;
import static distsys.figures.ReliableBroadcastFigures.timeToHeal;
import static distsys.figures.ReliableBroadcastFigures.westCutOff;

import distsys.Cluster;
import distsys.algo.broadcast.AntiEntropy;
import distsys.algo.broadcast.Incident;
import distsys.algo.broadcast.Retrying;
import distsys.algo.broadcast.Spread;
import distsys.model.Node;
import distsys.see.SpaceTime;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/** The pictures of the exit test in "Broadcast when the network breaks". */
public final class BroadcastExitTestFigures {

    private record Configuration(String name, Supplier<? extends Node<?>> node) {}

    private static final List<Configuration> CONFIGURATIONS = List.of(
            new Configuration("A  retry, every 1 s", Retrying::new),
            new Configuration("B  retry, 0.25–8 s", () -> new Retrying(ms(250), seconds(8))),
            new Configuration("C  anti-entropy, 0.25 s", () -> AntiEntropy.alone(ms(250))),
            new Configuration("D  anti-entropy, 1 s", () -> AntiEntropy.alone(seconds(1))),
            new Configuration("E  flood + anti-entropy, 0.5 s",
                    () -> AntiEntropy.behindFlood(ms(500))),
            new Configuration("F  flood + anti-entropy, 4 s",
                    () -> AntiEntropy.behindFlood(seconds(4))));

    private BroadcastExitTestFigures() {}

    /** The recorded run, without its quiet first second. */
    public static SpaceTime theIncident() {
        return incident().between(ms(950).toNanos(), ms(3_950).toNanos()).byStep()
                .title("The incident: find the value, the event and the cause");
    }

    /** Its last half second. */
    public static SpaceTime endOfIncident() {
        return incident().between(ms(3_400), ms(3_950))
                .title("The network has healed, and messages cross between the two sides again");
    }

    private static SpaceTime incident() {
        return replay(Incident.text()).withArguments().numbered().withFields();
    }

    /** How each configuration spreads 80 values on a healthy network. */
    public static List<Spread> healthyDays() {
        return CONFIGURATIONS.stream().map(each -> watched(busyGrid(each.node()))).toList();
    }

    /** The same, with a partition from 5 s to 15 s. */
    public static List<Spread> cutDays() {
        return CONFIGURATIONS.stream()
                .map(each -> watched(westCutOff(busyGrid(each.node()), seconds(10)))).toList();
    }

    private static Spread watched(Cluster<Node<?>> grid) {
        return grid.until(seconds(40)).seeds(1, 1).map(run -> Spread.of(run.trace(), 25))
                .getFirst();
    }

    /** The seconds that each value takes to reach every node, in ascending order. */
    public static double[] delays(Spread day) {
        return day.values().stream()
                .mapToDouble(value -> day.everywhere(value).minus(day.told(value)).toMillis() / 1e3)
                .sorted().toArray();
    }

    /** The cost and the speed of each configuration on a healthy day. */
    public static Table healthyDayTable() {
        var days = healthyDays();
        return Table.create("A healthy day: 80 values in 16 s, seed 1").addColumns(names(),
                numbers("messages per value", days, day -> day.messages() / 80.0),
                numbers("characters per value", days, day -> day.bytes() / 80.0),
                numbers("time to reach all: median (s)", days, day -> delays(day)[40]),
                numbers("slowest (s)", days, day -> delays(day)[79]));
    }

    /** The cost, the losses and the time to heal of each configuration on a day with a cut. */
    public static Table cutDayTable() {
        var days = cutDays();
        return Table.create("A day with a cut from 5 s to 15 s: the same values, seed 1")
                .addColumns(names(),
                        numbers("messages per value", days, day -> day.messages() / 80.0),
                        numbers("values lost", days, day -> day.lost().size()),
                        numbers("time to heal (s)", days, day -> timeToHeal(day, seconds(15))));
    }

    private static StringColumn names() {
        String[] names = CONFIGURATIONS.stream().map(Configuration::name).toArray(String[]::new);
        return StringColumn.create("configuration", names);
    }

    /** A column with two decimal places. */
    private static DoubleColumn numbers(String name, List<Spread> days,
                                        ToDoubleFunction<Spread> value) {
        return DoubleColumn.create(name,
                days.stream().mapToDouble(value).map(v -> Math.rint(100 * v) / 100).toArray());
    }
}
