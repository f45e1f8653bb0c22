package distsys.exercise.consensus;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.consensus.Checkers;
import distsys.algo.consensus.Logbook;
import distsys.algo.consensus.Logbook.Decides;
import distsys.algo.consensus.Logbook.Proposes;
import distsys.algo.consensus.Logbook.Stops;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.trace.Plural;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Judge a run of consensus from its log: four properties, of which three are violated by a line.
 *
 * <p>Each checker on logs of right and wrong runs; the truth is worked out from the definitions as they are written, by looking at all
 * pairs of lines.
 */
@Asks(id = "40-checkers", title = "40 · the checkers", type = Checkers.class, answer = "MyCheckers",
        explanation = "Agreement, validity and decide-once are safety properties: a line violates them, and nothing that comes later "
                + "repairs that. Termination is a liveness property: no line violates it, for the decision may still come. Only a run "
                + "that is over can be judged.",
        visible = @Runs(seeds = 100, length = 10, nodes = {3, 4}), submission = @Runs(seeds = 400, length = 12, nodes = {3, 4, 5}))
public final class CheckersExercise implements Exercise {

    private static final int NONE = -1;
    /** Of a longer log, only the lines near its ends are told. */
    private static final int LINES = 60, ENDS = 6;

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "No two processes decide differently, whether or not one of them stops afterwards", mutant = "ForgetsStopped"),
            @Rule(value = "Only the first decision of a process counts", mutant = "LastCounts"),
            @Rule(value = "A value can be any int", mutant = "ByIdentity"),
            @Rule(value = "Large values that differ by one are different", mutant = "AsFloats"),
            @Rule(value = "The result is the number of a line, from 0", mutant = "CountsDecisions")},
            hints = {
                "In the report's log, mark each process's first decision. Where do two differ, and what does your code do on that line?",
                "Only a process's first decision counts, and it still counts after the process stops. Any int can be a value.",
                "Go through log.lines() by index, with a local map from process to first decision. Skip a process that has one. Return "
                        + "the index if the value differs from one in the map (use equals), and −1 at the end."})
    @DisplayName("agreement(log) is the first line that is the first decision of its process and differs from another process's")
    void agreement(Trials<Checkers> trials) {
        judge(trials, "agreement", checkers -> checkers::agreement,
                log -> first(log, i -> log.lines().get(i) instanceof Decides(int p, int v) && isFirst(log, i)
                && before(log, i).anyMatch(j -> log.lines().get(j) instanceof Decides(int q, int w) && q != p && w != v
                && isFirst(log, j))));
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "A value that is decided was proposed by some process, not necessarily by the one that decides",
                    mutant = "OwnInput"),
            @Rule(value = "It was proposed before", mutant = "ProposedLater"),
            @Rule(value = "It may have been proposed any number of lines before", mutant = "LastThousand"),
            @Rule(value = "Every decision counts, even a second one", mutant = "FirstDecisions")},
            hints = {
                "For each decision in the report's log, look for a proposal of that value before it. Where does your code disagree?",
                "Any process may have proposed the value, even one that has stopped, but on an earlier line. Second decisions must be "
                        + "valid, too.",
                "In one pass, add each proposed value to a local set. Return the index of the first Decides whose value is not in the "
                        + "set yet, or −1."})
    @DisplayName("validity(log) is the first line that decides a value that no process has proposed before")
    void validity(Trials<Checkers> trials) {
        judge(trials, "validity", checkers -> checkers::validity, log -> first(log, i -> log.lines().get(i) instanceof Decides(_, int v)
                && before(log, i).noneMatch(j -> log.lines().get(j) instanceof Proposes(_, int w) && w == v)));
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "No process decides a second time; several may decide the same value", mutant = "ByValue"),
            @Rule(value = "There may be any number of processes", mutant = "ProcessesInBits"),
            @Rule(value = "Not even the same value may be decided again", mutant = "SameAgain")},
            hints = {
                "In the report's log, count the decisions of each process. Is there a second one, and on which line, counting from 0?",
                "A second decision by the same process is a violation, even for the same value. Decisions by different processes never "
                        + "are.",
                "Keep a local set of the processes that have decided. Return the loop index of the first Decides whose process is "
                        + "already in it, or −1."})
    @DisplayName("once(log) is the first line in which a process decides that has decided before")
    void once(Trials<Checkers> trials) {
        judge(trials, "once", checkers -> checkers::once,
                log -> first(log, i -> log.lines().get(i) instanceof Decides && !isFirst(log, i)));
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "Every process owes a decision, not only one of them", mutant = "OneIsEnough"),
            @Rule(value = "The numbers are in increasing order", mutant = "SortsAsText"),
            @Rule(value = "A process that has stopped owes none", mutant = "WantsAll"),
            @Rule(value = "A process that has not begun has not stopped either", mutant = "ProposersOnly")},
            hints = {
                "Compare the two lists in the report. If a process is in only one, which lines does the log have for it?",
                "Every process must decide unless it has stopped, even one that never appears in the log. The result is in increasing "
                        + "order.",
                "Fill a TreeSet with 0 to log.processes() − 1. Remove the process of each Decides and Stops line, and return the rest "
                        + "as a list."})
    @DisplayName("termination(log) is every process that has neither stopped nor decided")
    void termination(Trials<Checkers> trials) {
        judge(trials, "termination", checkers -> checkers::termination, log -> IntStream.range(0, log.processes())
                .filter(p -> log.lines().stream()
                .noneMatch(line -> line.process() == p && (line instanceof Decides || line instanceof Stops))).boxed().toList());
    }

    private static <R> void judge(Trials<Checkers> trials, String name, Function<Checkers, Function<Logbook, R>> asked,
            Function<Logbook, R> truth) {
        trials.andOnce(trial -> {
            // One object judges all of these logs, so it must remember nothing from one to the next.
            Function<Logbook, R> checker = asked.apply(trial.make());
            for (Logbook log : Logbooks.extreme(trial.draws(3))) {
                compare(name, log, truth.apply(log), checker.apply(log), " The same object had judged other logs before.");
            }
        }).each(trial -> {
            Logbook log = Logbooks.of(trial);
            saw(trial, log);
            R right = truth.apply(log), said = asked.apply(trial.make()).apply(log);
            trial.saw(name + (right.equals(NONE) || right.equals(List.of()) ? " holds" : " is broken"));
            compare(name, log, right, said, "");
        });
    }

    private static void compare(String name, Logbook log, Object right, Object said, String more) {
        if (right.equals(said)) return;
        throw broken("wrong-on-log",
                name + "(…) is wrong on this log.", name + "(…) of " + Plural.of(log.processes(), "process") + ", lines "
                + told(log) + more).expected(right, said);
    }

    private static int first(Logbook log, IntPredicate breaks) {
        return IntStream.range(0, log.lines().size()).filter(breaks).findFirst().orElse(NONE);
    }

    private static IntStream before(Logbook log, int line) {
        return IntStream.range(0, line);
    }

    /** Whether this decision is its process's first. */
    private static boolean isFirst(Logbook log, int line) {
        return before(log, line).noneMatch(j -> log.lines().get(j) instanceof Decides(int p, _) && p == log.lines().get(line).process());
    }

    private static void saw(Trial<Checkers> trial, Logbook log) {
        if (IntStream.range(0, log.processes()).anyMatch(p -> log.lines().stream().noneMatch(line -> line.process() == p))) {
            trial.saw("a process that has not begun");
        }
        if (log.lines().stream().anyMatch(line -> line instanceof Stops(int p)
                && log.lines().stream().anyMatch(d -> d instanceof Decides && d.process() == p))) {
            trial.saw("a process that decides and stops");
        }
    }

    private static String told(Logbook log) {
        int size = log.lines().size();
        if (size > LINES) return told(log, 0, ENDS) + " · … · " + told(log, size - ENDS, size) + ".";
        return size == 0 ? "none." : told(log, 0, size) + ".";
    }

    private static String told(Logbook log, int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> i + ": process " + log.lines().get(i)).collect(Collectors.joining(" · "));
    }
}
