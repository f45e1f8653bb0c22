package distsys.classroom.sandbox;

import distsys.judge.grade.Exercise;
import distsys.judge.grade.LearnersFault;
import distsys.judge.question.OwnRun;
import distsys.judge.question.Question.Mark;
import distsys.judge.question.Question.Marked;
import distsys.judge.source.Work;
import distsys.run.JavaText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The answers in a notebook to questions about its author's own run, marked here. What the notebook showed counts for nothing: the run is
 * made again from the submitted class and the name, and the class does what it always does in its own process, it answers calls. The
 * simulation, the questions and the marks stay on this side.
 *
 * @param exercise its id
 * @param name     under which the questions were asked, as it stands in the notebook
 * @param marked   an answer for each question; empty if there is a problem
 * @param problem  why nothing could be marked, in a sentence; else empty
 */
record OwnAnswers(String exercise, String name, List<Marked> marked, String problem) {

    private static final String STRING = "\"((?:\\\\.|[^\"\\\\\n])*+)\"", VALUE = "(?:\"(?:\\\\.|[^\"\\\\\n])*+\"|\\d+)";
    private static final Pattern EACH = Pattern.compile(STRING + "|(\\d+)");

    OwnAnswers {
        marked = List.copyOf(marked);
    }

    /** How many answers are right. */
    int right() {
        return (int) marked.stream().filter(m -> m.mark() == Mark.RIGHT).count();
    }

    /** How many questions there were; 0 if nothing could be marked. */
    int of() {
        return marked.size();
    }

    /** In a line, for the notes of a result. */
    String note() {
        return "own run" + (problem.isEmpty() ? ", as “" + name + "”: " + right() + " of " + of() + " answers are right" : ": "
                + problem.replaceFirst("\\.$", ""));
    }

    /** For a student's page: each question, what was answered, and what became of it. */
    String text() {
        if (!problem.isEmpty()) return problem;
        return marked.stream().map(m -> (m.mark() == Mark.RIGHT ? "✓ " : "✗ ") + m.question().text()
                + (m.given().isEmpty() ? " Not answered." : " “" + m.given() + "”: " + m.said())).collect(Collectors.joining("\n"));
    }

    /**
     * Marks what this work answers about a run of its class.
     *
     * @param answer the class, after it was graded and before its process ends
     * @param names  what the instructor's table says of this student, cell by cell, who must have asked under a name that stands there;
     *               empty if any will do
     * @return null if the notebook asks nothing about this exercise, or if the questions were left out
     */
    static OwnAnswers of(Exercise exercise, Work work, RemoteSubject<?> answer, Collection<String> names) {
        String code = work.cells().stream().map(JavaText::withoutComments).collect(Collectors.joining("\n"));
        String name = last(code, "questions\\s*\\(\\s*\"" + exercise.id() + "\"\\s*,\\s*[\\w$.\\s]+\\.\\s*class\\s*,\\s*" + STRING
                + "\\s*\\)");
        String answers = last(code, "answers\\s*\\(\\s*\"" + exercise.id() + "\"((?:\\s*,\\s*" + VALUE + ")*)\\s*\\)");
        if (name == null && answers == null || name != null && name.isBlank() && isLeftOut(answers)) return null;
        if (name == null || !isName(name, unescaped(name))) return unmarked(exercise, "", "The questions were asked under no name.");
        if (!names.isEmpty() && !isOneOf(name, names)) {
            return unmarked(exercise, name, "The questions were asked as “" + name + "”, and that is not this student's name.");
        }
        if (answers == null) return unmarked(exercise, name, "The questions were asked, and not answered.");
        if (!answer.isDefined()) return unmarked(exercise, name, "There is no run of the class, for it cannot be used.");
        try {
            OwnRun own = OwnRun.of(exercise, answer, unescaped(name));
            return new OwnAnswers(exercise.id(), name, own.mark(each(answers)), own.questions().problem());
        } catch (LearnersFault fault) {
            return unmarked(exercise, name, "There is no run of the class. " + fault.getMessage());
        }
    }

    /** The note for an answer whose task was chosen by a name, such as an incident. @param names as for {@link #of} */
    static String authorNote(String author, Collection<String> names) {
        if (author.isBlank()) return "played without a name, so on the seed that everyone shares";
        return "played as “" + author + "”" + (names.isEmpty() || isOneOf(author, names) ? "" : ", which is not this student's name");
    }

    /** Whether nobody wrote anything into the cells that ask. */
    private static boolean isLeftOut(String answers) {
        return answers == null || each(answers).stream().allMatch(String::isBlank);
    }

    private static OwnAnswers unmarked(Exercise exercise, String name, String problem) {
        return new OwnAnswers(exercise.id(), name, List.of(), problem);
    }

    /** A table may have the first name in one column and the last name in another. */
    private static boolean isOneOf(String given, Collection<String> names) {
        return names.stream().anyMatch(known -> isName(given, known)
                || names.stream().anyMatch(other -> !other.equals(known) && isName(given, known + " " + other)));
    }

    /** Platforms put a number behind a name. */
    private static boolean isName(String given, String known) {
        return OwnRun.isSame(unescaped(given), known) || OwnRun.isSame(unescaped(given), known.replaceFirst("_\\d+$", ""));
    }

    /** What the last such call holds; null if there is none. */
    private static String last(String code, String call) {
        String found = null;
        for (Matcher m = Pattern.compile("\\b" + call).matcher(code); m.find(); ) found = m.group(1);
        return found;
    }

    private static List<String> each(String answers) {
        var all = new ArrayList<String>();
        for (Matcher m = EACH.matcher(answers); m.find(); ) all.add(m.group(2) != null ? m.group(2) : unescaped(m.group(1)));
        return all;
    }

    /** As Java reads it. What is no escape stays as it is. */
    private static String unescaped(String literal) {
        try {
            return literal.translateEscapes();
        } catch (IllegalArgumentException wrong) {
            return literal;
        }
    }
}
