package distsys.exercise.consensus;

import distsys.algo.consensus.Logbook;
import distsys.algo.consensus.Logbook.Decides;
import distsys.algo.consensus.Logbook.Line;
import distsys.algo.consensus.Logbook.Proposes;
import distsys.algo.consensus.Logbook.Stops;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Logs for checkers to judge. */
final class Logbooks {

    /** What processes propose in a run: any int. */
    private static final List<List<Integer>> VALUES = List.of(List.of(0, 1, 2), List.of(1_000, 0, 2_000), List.of(-1, 0, 5),
            List.of(Integer.MIN_VALUE, Integer.MAX_VALUE, -1));
    /** Values that are equal in a float, in a short, in a byte, or without their sign. */
    private static final List<List<Integer>> ALIKE = List.of(List.of(Integer.MAX_VALUE, Integer.MAX_VALUE - 1, Integer.MIN_VALUE + 1),
            List.of(7, 7 + (1 << 16), -7), List.of(0, Integer.MIN_VALUE, 1 << 8));
    private static final int SMALL_LOGS = 90;
    /** More processes than a byte can count, and few enough for a checker that looks at all triples of lines. */
    private static final int MANY = 140;
    private static final int CROWD = 1_100;

    private Logbooks() {}

    /** The log of an ordinary run. */
    static Logbook of(Trial<?> trial) {
        return made(trial.size(), trial.length(), trial.draws(1), trial.draws(2).pick(VALUES));
    }

    /** Logs without lines, with one process or very many, and with values that are easily confused; the small ones first. */
    static List<Logbook> extreme(Draws draws) {
        var logs = new ArrayList<>(List.of(new Logbook(1, List.of()), new Logbook(3, List.of())));
        for (int i = 0; i < SMALL_LOGS; i++) {
            int n = List.of(1, 2, 3, 4, 12).get(5 * i / SMALL_LOGS);
            logs.add(made(n, 2 * n + 2, draws, ALIKE.get(i % ALIKE.size())));
        }
        for (int n : List.of(MANY, CROWD)) {
            // Only the last line is wrong, and what makes it so is far back. Few decide in the crowd, for that is what takes time.
            for (Line last : List.of(new Decides(n - 1, input(n - 1)), new Decides(n - 1, -1), new Decides(0, input(0)))) {
                logs.add(large(n, n == MANY ? 1 : CROWD / 3, last));
            }
        }
        logs.add(large(MANY, 1, new Decides(MANY - 2, input(0))));
        return logs;
    }

    /** All propose different values. Then one process in {@code every} decides the first of them, and most of the others stop. */
    private static Logbook large(int n, int every, Line last) {
        var lines = new ArrayList<Line>(List.of(new Proposes(0, input(0)), new Decides(0, input(0))));
        IntStream.range(1, n).forEach(p -> lines.add(new Proposes(p, input(p))));
        List<Integer> silent = List.of(9, 10, 33, 70, n - 5);
        for (int p = 1; p < n - 1; p++) {
            if (!silent.contains(p)) lines.add(p % every == 0 ? new Decides(p, input(0)) : new Stops(p));
        }
        lines.add(last);
        return new Logbook(n, lines);
    }

    private static int input(int process) {
        return 1_000 + process;
    }

    /** A log in which anything can happen, except that a process acts after it has stopped, or decides before it begins. */
    private static Logbook made(int n, int length, Draws draws, List<Integer> real) {
        int values = 2 + draws.nextInt(2), usual = draws.nextInt(values);
        var lines = new ArrayList<Line>();
        var inputs = new ArrayList<Integer>();
        var input = new Integer[n];
        var decided = new Integer[n];
        var stopped = new boolean[n];
        for (int left = n + length + draws.nextInt(3); left > 0; left--) {
            int p = draws.nextInt(n);
            if (stopped[p]) continue;
            if (input[p] == null) {
                input[p] = draws.chance(0.4) ? usual : draws.nextInt(values);
                inputs.add(input[p]);
                lines.add(new Proposes(p, input[p]));
            } else if (draws.chance(decided[p] == null ? 0.15 : 0.5)) {
                stopped[p] = true;
                lines.add(new Stops(p));
            } else if (decided[p] == null || draws.chance(0.4)) {
                boolean again = decided[p] != null && draws.chance(0.5);
                decided[p] = again ? decided[p] : draws.chance(0.5) ? Integer.valueOf(usual) : draws.chance(0.6) ? draws.pick(inputs)
                        : Integer.valueOf(draws.nextInt(values));
                lines.add(new Decides(p, decided[p]));
            }
        }
        return new Logbook(n, lines.stream().map(line -> valued(line, real)).toList());
    }

    /** The line with the real value in place of 0, 1 or 2. */
    private static Line valued(Line line, List<Integer> real) {
        return switch (line) {
            case Proposes(int p, int v) -> new Proposes(p, real.get(v));
            case Decides(int p, int v) -> new Decides(p, real.get(v));
            case Stops _ -> line;
        };
    }
}
