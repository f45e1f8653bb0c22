package distsys.exercise.cache;

import static distsys.exercise.cache.Filled.JUST_BACK;
import static distsys.exercise.cache.Filled.KNOWN;
import static distsys.exercise.cache.Filled.KNOWN_ALONE;
import static distsys.exercise.cache.Filled.ROOM;
import static distsys.exercise.cache.Filled.keys;
import static distsys.judge.grade.Violation.broken;

import distsys.exercise.cache.Filled.Look;
import distsys.exercise.cache.Filled.Stage;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The cache at the ends of its ranges: one member or many, odd keys and values, many requests, long waits, and faults that happen again.
 * Most runs have one or two members, which is cheap, and at most {@link Filled#ROOM} keys, so that none may be evicted.
 */
final class Extremes {

    /** Keys that share their hash code or their letters, or whose hash code is zero or the smallest int. */
    private static final List<String> ODD_KEYS = List.of("Aa", "BB", "aa", "", " ", "polygenelubricants", "k1", "k10",
            "a-key-that-is-longer-than-most-others-1", "a-key-that-is-longer-than-most-others-2");
    private static final List<Integer> ODD_VALUES = List.of(0, -1, Integer.MIN_VALUE, Integer.MAX_VALUE, 1);
    private static final List<String> KEYS = keys("k", ROOM);
    /** So many rounds of puts are more than a byte can count. */
    private static final int ROUNDS = 14;
    private static final int CROWD = 34;
    private static final Duration SECOND = Duration.ofSeconds(1), LONG = Duration.ofMinutes(11);
    private static final long PURPOSE = 20;

    private Extremes() {}

    static void routes(Trial<Node<?>> trial) {
        Draws draws = trial.draws(PURPOSE);
        findsAll(new Filled(trial, 2, run -> {
            // Each round follows reads at every member, so it also shows a member that keeps what it has passed on.
            for (int round = 0; round < ODD_VALUES.size(); round++) {
                run.look(Stage.PUT, ODD_KEYS, run.all());
                for (int i = 0; i < ODD_KEYS.size(); i++) {
                    run.put(ODD_KEYS.get(i), ODD_VALUES.get((i + round) % ODD_VALUES.size()), draws.nextInt(2));
                }
                run.pause(JUST_BACK);
            }
            run.look(Stage.PUT, repeated(ODD_KEYS, 30), List.of(0), Duration.ZERO);
            return List.of();
        }), "Keys with odd names got odd values several times, and at the end n0 got 300 requests at the same moment.");
        findsAll(new Filled(trial, CROWD, run -> {
            run.put(KEYS, run.all(), draws);
            run.pause(JUST_BACK);
            run.look(Stage.PUT, KEYS, List.of(0, 2, 10, 16, CROWD - 1));
            return List.of();
        }), "There are " + CROWD + " members.");
        findsAll(new Filled(trial, 1, run -> {
            run.put(KEYS.subList(0, 3), run.all(), draws);
            run.pause(LONG);
            run.look(Stage.PUT, KEYS.subList(0, 3), run.all());
            return List.of();
        }), "There is one member, and nothing has happened for " + LONG.toMinutes() + " minutes.");
    }

    /** In a cluster of one it is known which member holds a key, so the entries can be counted exactly. */
    static void room(Trial<Node<?>> trial) {
        Draws draws = trial.draws(PURPOSE + 1);
        for (int count : List.of(ROOM, ROOM + 1, 7 * ROOM)) {
            List<String> keys = keys("k", count);
            var run = new Filled(trial, 1, script -> {
                script.put(keys, script.all(), draws);
                // Neither a miss nor a new value for a known key needs room.
                script.look(Stage.HELD, List.of("never"), script.all());
                script.put(List.of(keys.getLast()), script.all(), draws);
                script.look(Stage.PUT, keys, script.all());
                return List.of();
            });
            List<Look> found = run.looks(Stage.PUT).stream().filter(l -> l.found() != null).toList();
            for (Look l : found) if (!l.isRight()) throw run.wrong("wrong-value-found", CacheExercise.WRONG, l);
            if (found.size() == ROOM) continue;
            throw broken(found.size() > ROOM ? "member-holds-too-much" : "entries-lost-although-room",
                    found.size() > ROOM ? "A member holds too much." : "Entries are lost although there is room.",
                    "A client put " + count + " keys into a cache with a single member, asked for a key that is not there, and put the "
                            + "last key again. Then it found " + found.size() + " keys.").expected(ROOM, found.size()).in(run.trace());
        }
    }

    /** Of two members the survivor knows every stamp, so the other can get new values as soon as it has spoken to it. */
    static void comebacks(Trial<Node<?>> trial) {
        Draws draws = trial.draws(PURPOSE + 2);
        findsAll(new Filled(trial, 2, run -> {
            run.put(KEYS, run.all(), draws);
            Fault first = comeback(run, 1, KNOWN, 1, draws), second = comeback(run, 1, LONG, ROUNDS, draws);
            Fault third = comeback(run, 0, KNOWN, 1, draws);
            Duration crash = run.pause(SECOND);
            run.pause(JUST_BACK);
            run.put(KEYS, List.of(1), draws);
            run.pause(KNOWN);
            run.look(Stage.PUT, KEYS, run.all());
            return List.of(first, second, third, new Fault.Crash(crash, crash.plusMillis(2), 1));
        }), "The two members crash and come back several times: after 40 s, after " + LONG.toMinutes() + " minutes, and immediately.");
    }

    private static Fault comeback(Filled run, int member, Duration down, int rounds, Draws draws) {
        Duration crash = run.pause(SECOND);
        run.pause(down);
        run.put(repeated(KEYS, rounds), List.of(1 - member), draws);
        Duration back = run.pause(SECOND);
        run.pause(JUST_BACK);
        run.put(draws.shuffled(KEYS).subList(0, ROOM / 3), List.of(member), draws);
        run.pause(KNOWN);
        run.look(Stage.PUT, KEYS, run.all());
        return new Fault.Crash(crash, back, member);
    }

    /** Two partitions. In each, one side takes many more puts than the other, so that its stamps are far ahead. */
    static Filled partitions(Trial<Node<?>> trial) {
        Draws draws = trial.draws(PURPOSE + 3);
        return new Filled(trial, 2, run -> {
            var faults = new ArrayList<Fault>();
            for (int busy = 0; busy < 2; busy++) {
                Duration cut = run.pause(SECOND);
                run.pause(busy == 0 ? KNOWN_ALONE : LONG.dividedBy(2));
                run.put(repeated(KEYS, ROUNDS / 2), List.of(busy), draws);
                run.putOnBothSides(KEYS, List.of(0), List.of(1), draws);
                faults.add(new Fault.Cut(cut, run.pause(SECOND), List.of(0), List.of(1), false));
                run.pause(KNOWN);
                if (busy == 1) run.look(Stage.BACK, KEYS, run.all());
                run.put(KEYS, run.all(), draws);
                run.pause(busy == 0 ? SECOND : KNOWN_ALONE);
                run.look(Stage.PUT, KEYS, run.all());
            }
            return faults;
        });
    }

    private static List<String> repeated(List<String> keys, int times) {
        return Stream.generate(() -> keys).limit(times).flatMap(List::stream).toList();
    }

    /** @param story what kind of run it is, in a sentence for the report */
    static void findsAll(Filled run, String story) {
        if (run.isEndless()) return;                                        // a right member may set timers as often as it likes
        for (Look l : run.looks(Stage.PUT)) {
            if (!l.isRight()) {
                throw run.wrong("wrong-answer", l.found() == null ? CacheExercise.NOTHING : CacheExercise.WRONG, story + " ", l);
            }
        }
    }
}
