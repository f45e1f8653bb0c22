package distsys.exercise.mapreduce;

import distsys.algo.mapreduce.Split;
import distsys.run.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A job, its workers, and what happens to them. The workers are n2, n3 and so on. The plans here reach the sizes and the instants that
 * random ones miss. A worker that joins late makes it certain which worker has a task, whichever one the master prefers.
 */
record Plan(int workers, List<Split> input, int parts, List<Fault> faults) {

    private static final int FIRST = 2;
    private static final long MEGABYTE = 1_000_000;
    /** To map so many megabytes takes 5 s, and to reduce them 25 s. */
    private static final int LARGE = 200;

    /** The smallest job there is. */
    static Plan smallest(int workers) {
        return new Plan(workers, input(1, 4), 1, List.of());
    }

    /** A job that is short enough to watch, in which a worker needs a second map task. */
    static Plan small() {
        return new Plan(2, input(3, 4), 2, List.of());
    }

    /** More map tasks than Java has shared Integer objects. */
    static Plan manyMaps() {
        return new Plan(3, input(132, 1), 1, List.of());
    }

    /** The same for reduce tasks. */
    static Plan manyParts() {
        return new Plan(3, input(1, 1, 132), 132, List.of());
    }

    /** More workers than a long has bits. Their first tasks take 5 s, so that a worker without one is noticed. */
    static Plan manyWorkers() {
        int workers = 66;
        List<Fault> slow = IntStream.range(0, workers).mapToObj(worker -> slowAtFirst(FIRST + worker, 400)).toList();
        return new Plan(workers, input(workers + 1, 1), 2, slow);
    }

    /** More reduce tasks than map tasks, and more than ten workers for them. */
    static Plan manyReducers() {
        return new Plan(12, input(2, LARGE, 6), 12, List.of());
    }

    /** n2 has the only task, and is silent for 19.85 s after its heartbeat at 5 s. */
    static Plan nearlyDead() {
        return new Plan(2, input(1, 4), 1, List.of(slowAtFirst(FIRST, 600), join(2_000, FIRST + 1),
                new Fault.Pause(ms(9_000), ms(24_850), FIRST)));
    }

    /** n2 crashes in the only reduce task, after its heartbeat at 10 s. The heartbeats of n3 wake the master just after the 20 s. */
    static Plan diesReducing() {
        return new Plan(2, input(1, LARGE), 1, List.of(join(10_300, FIRST + 1), new Fault.Crash(ms(12_000), null, FIRST)));
    }

    /** n2 crashes after its map task and before n3 has finished the other, so n3 cannot fetch its regions. */
    static Plan diesBeforeShuffle() {
        return new Plan(2, input(2, LARGE), 2, List.of(join(2_000, FIRST + 1), new Fault.Crash(ms(5_500), null, FIRST)));
    }

    /** The same, but n3 is declared dead while it waits. Its next message is Failed, at 37.5 s, well before a heartbeat. */
    static Plan failedFromTheDead() {
        return new Plan(2, input(2, 275), 2, List.of(join(2_000, FIRST + 1), new Fault.Crash(ms(7_000), null, FIRST),
                new Fault.Cut(ms(11_000), ms(37_300), List.of(0), List.of(FIRST + 1), false)));
    }

    /** n2 has completed the map task. n3 is declared dead at about 30 s, while n2 runs the reduce task and n4 is free. */
    static Plan bystanderDies() {
        return new Plan(3, input(1, 300), 1, List.of(join(10_300, FIRST + 1), new Fault.Crash(ms(11_000), null, FIRST + 1),
                join(12_000, FIRST + 2)));
    }

    /** n3 completes its map task and crashes, before n2 has completed the other. A reduce task fails, but n2's output is not lost. */
    static Plan fetchFails() {
        return new Plan(2, input(2, LARGE), 2, List.of(join(2_000, FIRST + 1), new Fault.Straggler(ms(2_000), ms(3_000), FIRST, 4),
                new Fault.Crash(ms(9_000), null, FIRST + 1)));
    }

    /** n2 reports its map task at 72 s, after n4's backup but before n3's other map task. Then only n2 survives. */
    static Plan mappedTwice() {
        return new Plan(3, input(2, LARGE, 3), 3, List.of(slowAtFirst(FIRST, 35), join(30_000, FIRST + 1),
                new Fault.Straggler(ms(30_000), ms(32_000), FIRST + 1, 24), join(40_000, FIRST + 2),
                new Fault.Crash(ms(85_000), null, FIRST + 1), new Fault.Crash(ms(85_000), null, FIRST + 2)));
    }

    /** n3 completes the backup of n2's reduce task, and crashes during the other part. n2 reports later, and has to do that part. */
    static Plan backupDies() {
        return new Plan(2, input(1, LARGE), 2, List.of(new Fault.Straggler(ms(3_000), ms(50_000), FIRST, 10), join(70_000, FIRST + 1),
                new Fault.Crash(ms(90_000), null, FIRST + 1)));
    }

    /** n2 is late with its map task, restarts, and gets it again. n3 joins while that execution is still young. */
    static Plan restartsLate() {
        return new Plan(2, input(1, LARGE), 1, List.of(slowAtFirst(FIRST, 40), new Fault.Crash(ms(65_000), ms(66_000), FIRST),
                join(67_000, FIRST + 1)));
    }

    /** n2 reports its map task at 8.4 s, and is then silent for 19.1 s. That is 22.5 s since its last heartbeat. */
    static Plan silentAfterDone() {
        return new Plan(1, input(1, 420), 1, List.of(new Fault.Pause(ms(9_800), ms(27_500), FIRST)));
    }

    /** n2 needs 45 s for its map task. n3 and n4 complete the other two, and n3 crashes while no task is waiting. */
    static Plan diesIdle() {
        return new Plan(3, input(3, 4), 1, List.of(slowAtFirst(FIRST, 900), join(2_000, FIRST + 1), join(2_000, FIRST + 2),
                new Fault.Crash(ms(10_000), null, FIRST + 1)));
    }

    /** n2 completes the map task, and then needs minutes for the reduce task. n3 joins in time for the backup. */
    static Plan slowReducer() {
        return new Plan(2, input(1, LARGE), 1, List.of(join(10_300, FIRST + 1), new Fault.Straggler(ms(3_000), ms(50_000), FIRST, 8)));
    }

    /** n2 crashes between the two halves of its file, which are due at 26 s and 28 s. */
    static Plan diesWriting() {
        return new Plan(2, input(1, LARGE), 1, List.of(join(10_300, FIRST + 1), new Fault.Crash(ms(27_500), null, FIRST)));
    }

    /** The only worker crashes at the same point, and is back before a timeout could notice. */
    static Plan restartsWriting() {
        return new Plan(1, input(1, LARGE), 1, List.of(new Fault.Crash(ms(27_500), ms(29_500), FIRST)));
    }

    /** The only worker is cut off, so its Done is lost. It returns with Alive at 40 s. */
    static Plan shortOutage() {
        return new Plan(1, input(1, LARGE), 1, List.of(cut(3_000, 39_000)));
    }

    /** The only worker restarts immediately, 20 times during its map task and 12 times during its reduce task. */
    static Plan restarts() {
        var crashes = new ArrayList<Fault>();
        for (int i = 1; i <= 32; i++) {
            Duration at = ms(400 + (i <= 20 ? 3_000L * i : 60_000 + 12_000L * (i - 20)));
            crashes.add(new Fault.Crash(at, at.plusMillis(2), FIRST));
        }
        return new Plan(1, input(1, LARGE), 1, crashes);
    }

    /** The only worker is cut off, returns with Alive at 40 s, and is cut off again until 999 s. */
    static Plan longOutage() {
        return new Plan(1, input(1, LARGE), 1, List.of(cut(3_000, 39_000), cut(43_000, 999_000)));
    }

    /** The only worker is considered dead, and the first thing that it says afterwards is Done, at about 42 s. */
    static Plan doneFromTheDead() {
        return new Plan(1, input(1, 4), 1, List.of(slowAtFirst(FIRST, 840), cut(3_000, 41_000)));
    }

    /** Each of the first workers gets a map task that takes over eight minutes. As many healthy workers join at this time. */
    static Plan stragglers(int slow, long joinMillis) {
        var faults = new ArrayList<Fault>();
        for (int worker = 0; worker < slow; worker++) {
            faults.add(new Fault.Straggler(Duration.ZERO, null, FIRST + worker, 10_000));
            faults.add(join(joinMillis, FIRST + slow + worker));
        }
        return new Plan(2 * slow, input(slow, 4), 1, faults);
    }

    /** Both reduce tasks take over a minute. The shorter one is done twice before the longer one is done once. */
    static Plan reducedTwice() {
        return new Plan(4, IntStream.range(0, 4).mapToObj(map -> new Split("text" + map, map == 0 ? "a" : "b", 550 * MEGABYTE)).toList(),
                2, List.of());
    }

    static List<Split> input(int maps, int megabytes) {
        return input(maps, megabytes, 2);
    }

    /** The words have consecutive hash codes, so that they fill the parts evenly. */
    private static List<Split> input(int maps, int megabytes, int words) {
        return IntStream.range(0, maps).mapToObj(map -> new Split("text" + map, IntStream.range(map * words, (map + 1) * words)
                .mapToObj(word -> "" + (char) ('a' + word / 31) + (char) ('A' + word % 31)).collect(Collectors.joining(" ")),
                megabytes * MEGABYTE)).toList();
    }

    /** Work that has begun keeps its pace, so only the first read is slow. At full speed it takes 12.5 ms per megabyte. */
    private static Fault slowAtFirst(int node, double times) {
        return new Fault.Straggler(Duration.ZERO, ms(2_000), node, times);
    }

    private static Fault join(long millis, int node) {
        return new Fault.Join(ms(millis), node);
    }

    private static Fault cut(long fromMillis, long toMillis) {
        return new Fault.Cut(ms(fromMillis), ms(toMillis), List.of(0), List.of(FIRST), false);
    }

    private static Duration ms(long millis) {
        return Duration.ofMillis(millis);
    }
}
