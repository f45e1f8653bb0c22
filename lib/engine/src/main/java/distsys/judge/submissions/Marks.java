package distsys.judge.submissions;

import distsys.judge.grade.Verdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Who gets how many points for what: the one table from which all others are written. */
final class Marks {

    /** What stands in place of points. */
    static final String UNREAD = "not graded", FAULT = "grader fault", AWAITED = "not yet";

    /** One hand-in and its result, which is null if there is none yet. */
    record Graded(Task task, Result result) {}

    /**
     * One exercise of one student.
     *
     * @param state  empty if there are points, else what stands in their place
     * @param graded the hand-in that counts; null if none was read
     * @param points what is left of them where it came late
     * @param late   so many days too late
     * @param free   so many of them free
     * @param files  so many files hand it in
     */
    record Mark(String state, Graded graded, double points, int late, int free, int files) {

        String text() {
            return state.isEmpty() ? Marks.text(points) : state;
        }

        Result result() {
            return graded == null ? null : graded.result();
        }

        /** Whether being late has cost points. */
        boolean isPenalized() {
            return late > 0 && points < result().points();
        }
    }

    private final Deadlines deadlines;
    private final SortedMap<String, SortedMap<String, Mark>> students = new TreeMap<>();
    private final SortedSet<String> exercises = new TreeSet<>();
    private final Set<String> absent;

    /**
     * @param missing by student, the exercises that were handed in and could not be read
     * @param others  students who are in the class and have handed in nothing
     */
    Marks(List<Graded> all, Map<String, ? extends Collection<String>> missing, Collection<String> others, Deadlines deadlines) {
        this.deadlines = deadlines;
        absent = Set.copyOf(others);
        for (String student : others) students.put(student, new TreeMap<>());
        missing.forEach((student, ids) -> {
            var own = students.computeIfAbsent(student, _ -> new TreeMap<>());
            for (String id : ids) own.put(id, new Mark(UNREAD, null, 0, 0, 0, 0));
            exercises.addAll(ids);
        });
        var handIns = new TreeMap<String, SortedMap<String, List<Graded>>>();
        for (Graded g : all) {
            handIns.computeIfAbsent(g.task().student(), _ -> new TreeMap<>())
                    .computeIfAbsent(g.task().exercise().id(), _ -> new ArrayList<>()).add(g);
            exercises.add(g.task().exercise().id());
        }
        handIns.forEach((student, own) -> mark(student, students.computeIfAbsent(student, _ -> new TreeMap<>()), own));
    }

    private void mark(String student, SortedMap<String, Mark> marks, SortedMap<String, List<Graded>> handIns) {
        var byDeadline = new ArrayList<>(handIns.keySet());
        byDeadline.sort(Comparator.comparing(exercise -> deadlines.due(student, exercise)));
        int free = deadlines.free();
        for (String exercise : byDeadline) {
            List<Graded> files = handIns.get(exercise);
            Graded best = files.stream().filter(g -> g.result() != null).max(Comparator.comparingDouble(this::worth)
                    .thenComparing(g -> g.task().submission().at(), Comparator.reverseOrder())).orElse(null);
            if (best == null || files.stream().map(Graded::result).anyMatch(Objects::isNull)) {
                marks.put(exercise, new Mark(AWAITED, best, 0, 0, 0, files.size()));
                continue;
            }
            int late = late(best), given = Math.min(free, late);
            free -= given;
            double left = Math.max(0, best.result().points() - deadlines.cost(late - given, best.result().outOf()));
            // The 0 may be that of an untouched copy, while the answer is in a file that could not be read.
            boolean isInDoubt = best.result().points() == 0 && marks.containsKey(exercise);
            String state = best.result().verdict() == Verdict.FAULT ? FAULT : isInDoubt ? UNREAD : "";
            marks.put(exercise, new Mark(state, best, Math.round(left * 10) / 10.0, late, given, files.size()));
        }
    }

    /** Of several hand-ins the one that is worth most counts, of equal ones the first. */
    private double worth(Graded g) {
        return g.result().verdict() == Verdict.FAULT ? -1
                : Math.max(0, g.result().points() - deadlines.cost(late(g), g.result().outOf()));
    }

    private int late(Graded g) {
        return deadlines.late(g.task().student(), g.task().exercise().id(), g.task().submission().at());
    }

    Collection<String> students() {
        return students.keySet();
    }

    /** Whether this student is in the class and has handed in nothing. */
    boolean isAbsent(String student) {
        return absent.contains(student);
    }

    SortedSet<String> exercises() {
        return exercises;
    }

    SortedMap<String, Mark> of(String student) {
        return students.getOrDefault(student, new TreeMap<>());
    }

    /** All marks for one exercise, by student. */
    SortedMap<String, Mark> forExercise(String id) {
        var all = new TreeMap<String, Mark>();
        students.forEach((student, own) -> {
            if (own.containsKey(id)) all.put(student, own.get(id));
        });
        return all;
    }

    /** Empty if a student has no marks, or if one of them is still to come. */
    String total(String student) {
        Collection<Mark> own = of(student).values();
        if (own.isEmpty() || own.stream().anyMatch(m -> !m.state().isEmpty())) return "";
        return text(own.stream().mapToDouble(Mark::points).sum());
    }

    /** What an exercise has to give, as far as anybody was graded for it. */
    int outOf(String exercise) {
        return students.values().stream().map(own -> own.get(exercise)).filter(m -> m != null && m.result() != null)
                .mapToInt(m -> m.result().outOf()).max().orElse(0);
    }

    /** What an instructor can do about an exercise that has a column but no marks. */
    String remedy(String exercise) {
        List<String> states = forExercise(exercise).values().stream().map(Mark::state).toList();
        if (states.contains(AWAITED)) return "its files have yet to be graded, with --exercise " + exercise + " or by another --share run.";
        if (states.contains(FAULT)) return "the grader failed; see class.html.";
        return "replace the answers that could not be read, remove stray files and empty folders, then grade the exercise again.";
    }

    static String text(double points) {
        return points == Math.rint(points) ? Long.toString(Math.round(points)) : String.format(Locale.ROOT, "%.1f", points);
    }
}
