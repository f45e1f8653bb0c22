package distsys.classroom.results;

import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Finding;
import distsys.judge.grade.Report;
import distsys.judge.grade.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What is kept of one graded exercise of one student.
 *
 * @param key     of all that the result depends on: equal keys, equal results, so that an interrupted run can go on
 * @param work    of what was handed in; null in results of the first version
 * @param notes   what the student and the instructor should know
 * @param failing the properties that do not hold, by name
 * @param parts   what was earned for each property; null in results of the first version
 * @param page    the report as HTML; empty where it is left in its file
 * @param ended   why the grader ended it, as the words after "it"; empty if it did not, and in results of earlier versions
 */
public record Result(String key, String work, String student, String exercise, String title, Verdict verdict, int points, int outOf,
                     String why, List<String> notes, List<String> failing, List<Part> parts, String page, String ended) {

    private static final String NOT_GRADED = "This was not graded, because it ";

    public Result {
        if (ended == null) ended = "";
    }

    /** One property. */
    public record Part(String sentence, int points, int outOf, String why) {}

    public static Result of(String key, String work, String student, Exercise exercise, Report report, List<String> notes, String ended) {
        var failing = new ArrayList<String>();
        for (Finding f : report.findings()) if (f.verdict() == Verdict.FAIL && report.problem().isEmpty()) failing.add(f.sentence());
        List<Part> parts = report.findings().stream()
                .map(f -> new Part(f.sentence(), f.earned(), f.points(), explanation(f, report))).toList();
        return new Result(key, work, student, exercise.id(), exercise.title(), report.verdict(), report.points(), report.outOf(),
                report.why(), List.copyOf(notes), failing, parts, report.html(), ended);
    }

    private static String explanation(Finding finding, Report report) {
        if (finding.verdict() == Verdict.PASS) return "";
        String text = (finding.shownHeadline() + " " + finding.detail()).strip();
        if (text.isEmpty()) return report.problem().isEmpty() ? "This test was not run." : report.problem();
        return finding.expected().isEmpty() ? text : text + "\nExpected " + finding.expected() + ", got " + finding.got() + ".";
    }

    /** No mark: the grader failed outside of the checks. */
    public static Result fault(String key, String work, String student, Exercise exercise, Throwable ours) {
        return new Result(key, work, student, exercise.id(), exercise.title(), Verdict.FAULT, 0, 0,
                "The grader failed; this is our mistake and no mark: " + ours, List.of(), List.of(), List.of(), "", "");
    }

    /** No mark: it was ended for its time, or for what the machine lacks. @param ended as the words after "it" */
    public static Result unfinished(String key, String work, String student, Exercise exercise, String ended) {
        return new Result(key, work, student, exercise.id(), exercise.title(), Verdict.FAULT, 0,
                Exercises.points(exercise), NOT_GRADED + ended + ". That is not a mark.", List.of(),
                List.of(), List.of(), "", ended);
    }

    /** Whether it has no mark because of a mistake of ours. */
    public boolean isGraderFault() {
        return verdict == Verdict.FAULT && !why.startsWith(NOT_GRADED);
    }

    /** Whether it has points. */
    public boolean isMark() {
        return verdict != Verdict.FAULT;
    }

    /** Without the report, which is longer than everything else together. */
    public Result brief() {
        return new Result(key, work, student, exercise, title, verdict, points, outOf, why, notes, failing, parts, "", ended);
    }

    /** A line for other programs. */
    public Map<String, Object> row() {
        var row = new LinkedHashMap<String, Object>();
        row.put("student", student);
        row.put("exercise", exercise);
        row.put("verdict", verdict.name().toLowerCase(Locale.ROOT));
        row.put("points", verdict == Verdict.FAULT ? null : points);
        row.put("outOf", outOf);
        row.put("why", why);
        row.put("notes", notes);
        return row;
    }
}
