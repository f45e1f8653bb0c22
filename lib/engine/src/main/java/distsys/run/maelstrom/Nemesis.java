package distsys.run.maelstrom;

import distsys.model.Draws;
import distsys.model.Keyed;
import distsys.run.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What goes wrong, and when, until the time limit, when everything heals. A plan is plain data, so processes and simulation suffer the
 * same.
 */
public final class Nemesis {

    /** The faults that can be asked for. */
    public static final List<String> NAMES = List.of("partition", "kill", "pause");

    private static final long PURPOSE = 0x6e656d;

    private Nemesis() {}

    /** When faults come and go. */
    public enum Rhythm {
        /** All is well for one interval, then everything strikes for one interval, and so on: what an experiment compares stands still. */
        STEADY,
        /**
         * Maelstrom's, for a test that nobody is to foresee: each fault strikes as soon as the load begins, and ends, and strikes
         * again, after gaps drawn between nothing and twice the interval.
         *
         * @see <a href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/nemesis/combined.clj">partition-package</a>
         * @see <a href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/generator.clj">stagger</a>
         */
        RANDOM
    }

    /** In virtual time a plan counts from the start; nodes are first told their neighbours: that takes no time, and must not meet a kill. */
    private static final Duration AT_ONCE = Duration.ofMillis(1);

    /**
     * A plan for {@code nodes} nodes, each fault's turns in their order.
     *
     * @param names    of the faults; each strikes nodes of its own
     * @param interval how long calm and trouble last, {@link Rhythm#RANDOM} on average
     * @param limit    when the last of it is over
     */
    public static List<Fault> plan(List<String> names, Rhythm rhythm, int nodes, Duration interval, Duration limit, long seed) {
        for (String name : names) {
            if (!NAMES.contains(name)) throw new IllegalArgumentException("there is no nemesis \"" + name + "\"; there is " + String.join(", ", NAMES));
        }
        var faults = new ArrayList<Fault>();
        if (rhythm == Rhythm.STEADY) {
            Draws draws = Keyed.stream(seed, PURPOSE, 0);
            for (Duration at = interval; at.compareTo(limit) < 0; at = at.plus(interval.multipliedBy(2))) {
                for (String name : names) strike(faults, name, at, least(at.plus(interval), limit), nodes, draws);
            }
        } else {
            for (String name : NAMES) {                                         // in this order: who is to be paused must not be killed
                if (!names.contains(name)) continue;
                Draws draws = Keyed.stream(seed, PURPOSE, 1 + NAMES.indexOf(name));
                for (Duration at = AT_ONCE, end; at.compareTo(limit) < 0; at = end.plus(gap(interval, draws))) {
                    end = at.plus(gap(interval, draws));
                    strike(faults, name, at, least(end, limit), nodes, draws);
                }
            }
        }
        return List.copyOf(faults);
    }

    /** Whether it kills a node that has only just started, and so has nothing to lose. */
    public static boolean killsAtOnce(Fault fault) {
        return fault instanceof Fault.Crash && fault.at().compareTo(AT_ONCE) <= 0;
    }

    /** Up to twice the interval, and never nothing: a fault has a beginning and an end, and a plan ends. */
    private static Duration gap(Duration interval, Draws draws) {
        return Duration.ofNanos(1 + (long) (2.0 * interval.toNanos() * draws.nextDouble()));
    }

    private static Duration least(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    private static void strike(List<Fault> faults, String name, Duration at, Duration until, int nodes, Draws draws) {
        switch (name) {
            case "partition" -> partition(faults, at, until, nodes, draws);
            case "kill" -> { for (int node : some(nodes, draws)) faults.add(new Fault.Crash(at, until, node)); }
            default -> {
                List<Integer> up = IntStream.range(0, nodes).filter(node -> isUp(faults, node, at)).boxed().toList();
                List<Integer> able = some(nodes, draws).stream().filter(up::contains).toList();
                for (int node : able.isEmpty() ? up.stream().limit(1).toList() : able) faults.add(new Fault.Pause(at, until, node));
            }
        }
    }

    /** Who was killed cannot be paused. */
    private static boolean isUp(List<Fault> faults, int node, Duration at) {
        return faults.stream().noneMatch(f -> f instanceof Fault.Crash crash && crash.node() == node
                && crash.at().compareTo(at) <= 0 && at.compareTo(crash.until()) < 0);
    }

    /** The name under which a fault of a plan was asked for. */
    public static String name(Fault fault) {
        return switch (fault) {
            case Fault.Crash _ -> "kill";
            case Fault.Pause _ -> "pause";
            default -> "partition";
        };
    }

    /** Whether a fault of a plan is in effect at any time from {@code from} to {@code to}, in nanoseconds of the plan. */
    public static boolean strikesBetween(List<Fault> faults, long from, long to) {
        return faults.stream().anyMatch(fault -> fault.at().toNanos() <= to && from <= fault.until().toNanos());
    }

    /** A fault of a plan, this much later. */
    static Fault delayed(Fault fault, Duration by) {
        Duration at = fault.at().plus(by), until = fault.until().plus(by);
        return switch (fault) {
            case Fault.Crash crash -> new Fault.Crash(at, until, crash.node());
            case Fault.Pause pause -> new Fault.Pause(at, until, pause.node());
            case Fault.Cut cut -> new Fault.Cut(at, until, cut.from(), cut.to(), cut.oneWay());
            default -> throw new IllegalArgumentException("processes cannot suffer a " + fault.getClass().getSimpleName());
        };
    }

    /** One node, a minority or a majority: each as likely. */
    private static List<Integer> some(int nodes, Draws draws) {
        int minority = (nodes - 1) / 2, majority = nodes / 2 + 1;
        int count = Math.clamp(switch (draws.nextInt(3)) {
            case 0 -> 1;
            case 1 -> minority;
            default -> majority;
        }, 1, nodes);
        return draws.shuffled(IntStream.range(0, nodes).boxed().toList()).subList(0, count).stream().sorted().toList();
    }

    /** One of four shapes, each as likely: one node alone; two halves; a minority third; majorities in a ring, where no two nodes see the same. */
    private static void partition(List<Fault> faults, Duration at, Duration until, int nodes, Draws draws) {
        if (nodes < 2) return;
        List<Integer> order = draws.shuffled(IntStream.range(0, nodes).boxed().toList());
        int alone = switch (draws.nextInt(nodes < 4 ? 3 : 4)) {
            case 0 -> 1;
            case 1 -> nodes / 2;
            case 2 -> Math.max(1, nodes / 3);
            default -> 0;
        };
        if (alone > 0) {
            faults.add(new Fault.Cut(at, until, order.subList(0, alone), order.subList(alone, nodes), false));
            return;
        }
        int each = (nodes / 2 + 1) / 2;                                         // neighbours on either side that make a majority with oneself
        for (int i = 0; i < nodes; i++) {
            var far = new ArrayList<Integer>();
            for (int j = i + 1; j < nodes; j++) {
                int distance = Math.min(j - i, nodes - (j - i));
                if (distance > each) far.add(order.get(j));
            }
            if (!far.isEmpty()) faults.add(new Fault.Cut(at, until, List.of(order.get(i)), far, false));
        }
    }
}
