package distsys.exercise.consensus;

import distsys.algo.consensus.Checkers;
import distsys.algo.consensus.Logbook;
import distsys.algo.consensus.Logbook.Decides;
import distsys.algo.consensus.Logbook.Line;
import distsys.algo.consensus.Logbook.Proposes;
import distsys.algo.consensus.Logbook.Stops;
import distsys.exercise.Answers;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong checkers of consensus. */
@Mutants(value = "40-checkers", shows = {
        "agreement holds", "agreement is broken", "validity holds", "validity is broken", "once holds", "once is broken",
        "termination holds", "termination is broken", "a process that decides and stops", "a process that has not begun"})
final class CheckersMutants {

    private static final String UNUSUAL = "Ordinary logs work. What is unusual about this one: its values, its length, or its processes?";
    private static final String ANY = "Keep ints in sets and maps that have no limit, and start afresh in each call.";

    private CheckersMutants() {}

    /** Right but for what a mutant says otherwise. */
    abstract static class Base implements Checkers {
        private final Checkers right = Answers.right("40-checkers", Checkers.class);

        @Override public int agreement(Logbook log) {
            return right.agreement(log);
        }

        @Override public int validity(Logbook log) {
            return right.validity(log);
        }

        @Override public int once(Logbook log) {
            return right.once(log);
        }

        @Override public List<Integer> termination(Logbook log) {
            return right.termination(log);
        }
    }

    @Mutant(value = "asks only processes that never stop: agreement among survivors", fails = "agreement", hints = {
            "A process decided and then stopped. Is its decision undone?",
            "Another process may already have acted on it: keep the first decision of each process, even after it stops."})
    static final class Survivors extends Base {
        @Override public int agreement(Logbook log) {
            var stopped = new TreeSet<Integer>();
            for (Line line : log.lines()) if (line instanceof Stops s) stopped.add(s.process());
            var first = new TreeMap<Integer, Integer>();
            for (int i = 0; i < log.lines().size(); i++) {
                if (!(log.lines().get(i) instanceof Decides(int process, int value)) || stopped.contains(process)
                        || first.containsKey(process)) continue;
                if (!first.isEmpty() && !first.containsValue(value)) return i;
                first.put(process, value);
            }
            return -1;
        }
    }

    @Mutant(value = "forgets a decision when its process stops", fails = "agreement", hints = {
            "A process decided and then stopped. Is its decision undone?",
            "Another process may already have acted on it: keep the first decision of each process, even after it stops."})
    static final class ForgetsStopped extends Base {
        @Override public int agreement(Logbook log) {
            var first = new TreeMap<Integer, Integer>();
            for (int i = 0; i < log.lines().size(); i++) {
                if (log.lines().get(i) instanceof Stops s) first.remove(s.process());
                if (!(log.lines().get(i) instanceof Decides(int process, int value)) || first.containsKey(process)) continue;
                if (!first.isEmpty() && !first.containsValue(value)) return i;
                first.put(process, value);
            }
            return -1;
        }
    }

    @Mutant(value = "takes one process that decides twice for two that disagree", fails = "agreement", hints = {
            "One process decided twice. Which of its decisions does your code compare, and with whose?",
            "Keep the first decision of each process, and skip a process that has one."})
    static final class WithItself extends Base {
        @Override public int agreement(Logbook log) {
            var values = new TreeSet<Integer>();
            for (int i = 0; i < log.lines().size(); i++) if (log.lines().get(i) instanceof Decides d && values.add(d.value())
                    && values.size() > 1) return i;
            return -1;
        }
    }

    @Mutant(value = "compares what was decided last", fails = "agreement", hints = {
            "One process decided twice. Which of its decisions does your code compare, and with whose?",
            "Keep the first decision of each process, and skip a process that has one."})
    static final class LastCounts extends Base {
        @Override public int agreement(Logbook log) {
            var last = new TreeMap<Integer, Integer>();
            for (int i = 0; i < log.lines().size(); i++) {
                if (!(log.lines().get(i) instanceof Decides(int process, int value))) continue;
                last.put(process, value);
                if (last.values().stream().distinct().count() > 1) return i;
            }
            return -1;
        }
    }

    @Mutant(value = "compares values by identity, which Java keeps for small numbers only", fails = "agreement", hints = {
            "Look at the values in this log. Which of them does your code treat differently from others?",
            "A value can be any int: none can stand for “nothing”, and two Integer objects are compared with equals, not with == or !=."})
    static final class ByIdentity extends Base {
        @Override public int agreement(Logbook log) {
            var first = new TreeMap<Integer, Integer>();
            for (int i = 0; i < log.lines().size(); i++) {
                if (!(log.lines().get(i) instanceof Decides(int process, int value)) || first.containsKey(process)) continue;
                Integer decided = value;
                if (first.values().stream().anyMatch(other -> other != decided)) return i;
                first.put(process, decided);
            }
            return -1;
        }
    }

    @Mutant(value = "writes -1 where nothing is decided yet, which may be a value", fails = "agreement", hints = {
            "Look at the values in this log. Which of them does your code treat differently from others?",
            "A value can be any int: none can stand for “nothing”, and two Integer objects are compared with equals, not with == or !=."})
    static final class MinusOneIsNothing extends Base {
        @Override public int agreement(Logbook log) {
            int common = -1;
            var decided = new TreeSet<Integer>();
            for (int i = 0; i < log.lines().size(); i++) {
                if (!(log.lines().get(i) instanceof Decides(int process, int value)) || !decided.add(process)) continue;
                if (common != -1 && common != value) return i;
                common = value;
            }
            return -1;
        }
    }

    @Mutant(value = "has room for the values 0 to 9", fails = "validity", hints = {
            "Look at the values in this log. For which of them is there room in your array?",
            "A value can be any int: use a set in place of an array."})
    static final class TenValues extends Base {
        @Override public int validity(Logbook log) {
            var proposed = new boolean[10];
            for (int i = 0; i < log.lines().size(); i++) {
                if (log.lines().get(i) instanceof Proposes p) proposed[p.value()] = true;
                if (log.lines().get(i) instanceof Decides d && !proposed[d.value()]) return i;
            }
            return -1;
        }
    }

    @Mutant(value = "counts decisions instead of lines", fails = "agreement", hints = {
            "Count the lines of this log from 0. Which one do you return?",
            "Return the position in log.lines(), not the number of decisions so far."})
    static final class CountsDecisions extends Base {
        @Override public int agreement(Logbook log) {
            return super.agreement(new Logbook(log.processes(), log.lines().stream().filter(line -> line instanceof Decides).toList()));
        }
    }

    @Mutant(value = "accepts a constant: 0 and 1 are always valid", fails = "validity", hints = {
            "Did any process propose the value that was decided?",
            "A value is valid only if a Proposes line before has it, whatever the value is."})
    static final class AcceptsConstant extends Base {
        @Override public int validity(Logbook log) {
            for (int i = 0; i < log.lines().size(); i++) if (log.lines().get(i) instanceof Decides d && d.value() != 0
                    && d.value() != 1) return i;
            return -1;
        }
    }

    @Mutant(value = "accepts what is proposed later", fails = "validity", hints = {
            "In which line was this value proposed, and in which was it decided?",
            "Go through the lines in order, and remember only what has been proposed so far."})
    static final class ProposedLater extends Base {
        @Override public int validity(Logbook log) {
            var lines = log.lines();
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i) instanceof Decides d && lines.stream()
                        .noneMatch(line -> line instanceof Proposes p && p.value() == d.value())) return i;
            }
            return -1;
        }
    }

    @Mutant(value = "asks for the decider's own input", fails = "validity", hints = {
            "The process decided a value that it had not proposed itself. Had any other process?",
            "The value may come from any process: remember all proposals in one set."})
    static final class OwnInput extends Base {
        @Override public int validity(Logbook log) {
            var lines = log.lines();
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i) instanceof Decides d && lines.stream()
                        .noneMatch(line -> line instanceof Proposes p && p.process() == d.process() && p.value() == d.value())) return i;
            }
            return -1;
        }
    }

    @Mutant(value = "asks only whether all that propose the same get it: Wikipedia's integrity", fails = "validity", hints = {
            "Different values were proposed. Is the one that was decided among them?",
            "Validity forbids every value that no process has proposed, even if the proposals differ."})
    static final class Unanimity extends Base {
        @Override public int validity(Logbook log) {
            var proposed = new TreeSet<Integer>();
            for (int i = 0; i < log.lines().size(); i++) {
                if (log.lines().get(i) instanceof Proposes p) proposed.add(p.value());
                if (log.lines().get(i) instanceof Decides d && proposed.size() == 1 && !proposed.contains(d.value())) return i;
            }
            return -1;
        }
    }

    @Mutant(value = "forgets the proposal of a process that has stopped", fails = "validity", hints = {
            "The process that proposed this value has stopped. Has the value been proposed?",
            "What has been proposed stays proposed, even after its process has stopped."})
    static final class InputStops extends Base {
        @Override public int validity(Logbook log) {
            var inputs = new TreeMap<Integer, Integer>();
            for (int i = 0; i < log.lines().size(); i++) {
                switch (log.lines().get(i)) {
                    case Proposes(int p, int v) -> inputs.put(p, v);
                    case Stops(int p) -> inputs.remove(p);
                    case Decides(_, int v) -> {
                        if (!inputs.containsValue(v)) return i;
                    }
                }
            }
            return -1;
        }
    }

    @Mutant(value = "minds a second decision only if it differs", fails = "once", hints = {
            "In the expected line, a process decides the same value again. What does your code do when it gets there?",
            "Any second decision of a process counts, whatever its value. Return its own number: indexOf finds the earlier, equal line."})
    static final class SameAgain extends Base {
        @Override public int once(Logbook log) {
            var decided = new TreeMap<Integer, Integer>();
            for (int i = 0; i < log.lines().size(); i++) {
                if (!(log.lines().get(i) instanceof Decides(int process, int value))) continue;
                Integer before = decided.putIfAbsent(process, value);
                if (before != null && before != value) return i;
            }
            return -1;
        }
    }

    @Mutant(value = "takes two that decide the same for one that decides twice", fails = "once", hints = {
            "Two processes decided the same value. Did one of them decide twice?",
            "Remember which processes have decided, not which values."})
    static final class ByValue extends Base {
        @Override public int once(Logbook log) {
            var values = new ArrayList<Integer>();
            for (int i = 0; i < log.lines().size(); i++) {
                if (!(log.lines().get(i) instanceof Decides d)) continue;
                if (values.contains(d.value())) return i;
                values.add(d.value());
            }
            return -1;
        }
    }

    @Mutant(value = "wants a decision from processes that have stopped, too", fails = "termination", hints = {
            "One of the processes that you return has stopped. Can it still decide?",
            "Leave out every process that has a Stops line."})
    static final class WantsAll extends Base {
        @Override public List<Integer> termination(Logbook log) {
            return super.termination(new Logbook(log.processes(), log.lines().stream().filter(line -> !(line instanceof Stops)).toList()));
        }
    }

    @Mutant(value = "asks only processes that have proposed", fails = "termination", hints = {
            "One process has no line in the log. Has it stopped?",
            "Begin with all numbers from 0 to log.processes() − 1, and take out those that have decided or stopped."})
    static final class ProposersOnly extends Base {
        @Override public List<Integer> termination(Logbook log) {
            return super.termination(log).stream().filter(p -> log.lines().stream().anyMatch(line -> line.process() == p)).toList();
        }
    }

    @Mutant(value = "is content when one process has decided", fails = "termination", hints = {
            "One process has decided. What about the others?",
            "Each process that has not stopped must decide: return all that have not."})
    static final class OneIsEnough extends Base {
        @Override public List<Integer> termination(Logbook log) {
            return log.lines().stream().anyMatch(line -> line instanceof Decides) ? List.of() : super.termination(log);
        }
    }

    @Mutant(value = "looks only at the first decision of each process", fails = "validity", hints = {
            "A process decided a second time. Had that value been proposed?",
            "Every decision must be valid. That it is a second one is a matter for once(…)."})
    static final class FirstDecisions extends Base {
        @Override public int validity(Logbook log) {
            var proposed = new TreeSet<Integer>();
            var decided = new TreeSet<Integer>();
            for (int i = 0; i < log.lines().size(); i++) {
                if (log.lines().get(i) instanceof Proposes p) proposed.add(p.value());
                if (log.lines().get(i) instanceof Decides d && decided.add(d.process()) && !proposed.contains(d.value())) return i;
            }
            return -1;
        }
    }

    @Mutant(value = "writes Integer.MIN_VALUE where nothing is decided yet, which may be a value", fails = "agreement", hints = {
            "Look at the values in this log. Which of them does your code treat differently from others?",
            "A value can be any int: none can stand for “nothing”, and two Integer objects are compared with equals, not with == or !=."})
    static final class LeastIsNothing extends Base {
        @Override public int agreement(Logbook log) {
            int common = Integer.MIN_VALUE;
            var decided = new TreeSet<Integer>();
            for (int i = 0; i < log.lines().size(); i++) {
                if (!(log.lines().get(i) instanceof Decides(int process, int value)) || !decided.add(process)) continue;
                if (common != Integer.MIN_VALUE && common != value) return i;
                common = value;
            }
            return -1;
        }
    }

    @Mutant(value = "compares a first decision with whatever was decided last", fails = "agreement", hints = {
            "With which decision of the other process do you compare? Was it that process's first one?",
            "Keep only the first decision of each process: a second one may differ, and that is a matter for once(…)."})
    static final class WithTheLast extends Base {
        @Override public int agreement(Logbook log) {
            Integer last = null;
            var decided = new TreeSet<Integer>();
            for (int i = 0; i < log.lines().size(); i++) {
                if (!(log.lines().get(i) instanceof Decides(int process, int value))) continue;
                if (decided.add(process) && last != null && last != value) return i;
                last = value;
            }
            return -1;
        }
    }

    @Mutant(value = "wants a value to be proposed by another process than the one that decides", fails = "validity", hints = {
            "The process decided the value that it had proposed itself. Had that value been proposed?",
            "The value may come from any process, the one that decides included."})
    static final class OthersInput extends Base {
        @Override public int validity(Logbook log) {
            var lines = log.lines();
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i) instanceof Decides d && lines.subList(0, i).stream()
                        .noneMatch(line -> line instanceof Proposes p && p.process() != d.process() && p.value() == d.value())) return i;
            }
            return -1;
        }
    }

    @Mutant(value = "compares values as floats", fails = "agreement", hints = {UNUSUAL, ANY})
    static final class AsFloats extends Base {
        @Override public int agreement(Logbook log) {
            return super.agreement(new Logbook(log.processes(), log.lines().stream()
                    .map(line -> line instanceof Decides(int p, int v) ? new Decides(p, (int) (float) v) : line).toList()));
        }
    }

    @Mutant(value = "looks for the proposal in the last thousand lines only", fails = "validity", hints = {UNUSUAL, ANY})
    static final class LastThousand extends Base {
        @Override public int validity(Logbook log) {
            var lines = log.lines();
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i) instanceof Decides d && lines.subList(Math.max(0, i - 1_000), i).stream()
                        .noneMatch(line -> line instanceof Proposes p && p.value() == d.value())) return i;
            }
            return -1;
        }
    }

    @Mutant(value = "keeps the processes in the bits of a long", fails = "once", hints = {UNUSUAL, ANY})
    static final class ProcessesInBits extends Base {
        @Override public int once(Logbook log) {
            return super.once(new Logbook(log.processes(), log.lines().stream()
                    .map(line -> line instanceof Decides(int p, int v) ? new Decides(p % Long.SIZE, v) : line).toList()));
        }
    }

    @Mutant(value = "sorts the numbers of processes as text", fails = "termination", hints = {UNUSUAL, ANY})
    static final class SortsAsText extends Base {
        @Override public List<Integer> termination(Logbook log) {
            return super.termination(log).stream().sorted(Comparator.comparing(String::valueOf)).toList();
        }
    }
}
