package distsys.classroom.reports;

import distsys.classroom.files.Digest;
import distsys.classroom.intake.HandMark;
import distsys.classroom.intake.Intake;
import distsys.classroom.intake.StudentWork;
import distsys.classroom.intake.Task;
import distsys.classroom.intake.WrittenAnswer;
import distsys.classroom.marks.Entry;
import distsys.classroom.marks.HandInTime;
import distsys.classroom.marks.Mark;
import distsys.classroom.marks.Reason;
import distsys.classroom.marks.Score;
import distsys.classroom.results.LastMark;
import distsys.classroom.roster.Student;
import distsys.classroom.week.Catalogue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/** The marks of the last run that finished, and whether the answers behind them are still there. */
final class LastRun {

    /** In a {@link LastMark#basis}. With {@code ALL} it lists each attempt, and else the best. */
    private static final String NO_ANSWER = "none", ALL = "+";

    final boolean exists;
    /** By key and exercise. */
    final Map<List<String>, LastMark> marks = new LinkedHashMap<>();

    private final Intake intake;

    LastRun(Intake intake) {
        this.intake = intake;
        Optional<List<LastMark>> saved = LastMark.load(intake.store);
        exists = saved.isPresent();
        for (LastMark mark : saved.orElse(List.of())) {
            List<String> keys = intake.students.lookUp(mark.student())
                    .map(named -> named.students().stream().map(Student::key).toList())
                    .orElse(List.of(mark.student()));
            keys.forEach(key -> marks.put(List.of(key, mark.exercise()), mark));
        }
    }

    /** As the gradebook had it; empty if it had none. */
    String text(Student student, String id) {
        LastMark was = marks.get(List.of(student.key(), id));
        return was == null ? "" : was.mark();
    }

    /** This entry, or one that waits because its answer is not the one that was marked. */
    Entry checked(StudentWork own, Entry entry) {
        LastMark was = marks.get(List.of(own.student().key(), entry.exercise()));
        Optional<Reason> doubt = was == null ? Optional.empty() : doubt(own, entry, was);
        return doubt.map(reason -> new Entry(entry.exercise(), entry.outOf(), entry.due(),
                List.of(new Entry.Attempt(new Score.Unknown(reason), HandInTime.ANY)),
                OptionalDouble.empty())).orElse(entry);
    }

    private Optional<Reason> doubt(StudentWork own, Entry entry, LastMark was) {
        String id = entry.exercise();
        HandMark given = intake.byHand(own.student(), id);
        // A platform's download has only the latest hand-in. A folder has what was put there.
        boolean isGone = entry.attempts().isEmpty() && intake.inbox.layout().isPlatform()
                && !own.student().uploads().isEmpty();
        if (given == null || given.points() == null) {
            boolean hadAnswer = !was.basis().endsWith(NO_ANSWER) && !was.mark().equals("0");
            return Optional.of(Reason.GONE).filter(_ -> isGone && hadAnswer);
        }
        String prefix = prefix(given);
        if (!was.basis().startsWith(prefix)
                || intake.newMarks().contains(List.of(given.student(), id))) {
            return Optional.empty();
        }
        if (isGone) {
            // The late penalty of a written answer must not vanish with its file.
            return Optional.of(Reason.GONE)
                    .filter(_ -> !was.mark().equals(Mark.text(given.points())));
        }
        return Optional.of(Reason.CHANGED)
                .filter(_ -> hasChanged(own, id, was.basis().substring(prefix.length())));
    }

    private static boolean hasChanged(StudentWork own, String id, String marked) {
        WrittenAnswer written = own.written().get(id);
        if (written != null) {
            // A saved basis may have no digest for an answer that is only a PDF.
            boolean isUnknown = marked.equals(NO_ANSWER) && !written.hasText();
            return !isUnknown && !marked.startsWith(written.digest());
        }
        if (marked.contains(ALL)) return !answers(own, id).stream().allMatch(marked::contains);
        List<String> attempts = own.attemptsAt(id).stream().map(Task::work).toList();
        return !attempts.isEmpty() && !attempts.contains(marked);
    }

    private static List<String> answers(StudentWork own, String id) {
        if (own.written().containsKey(id)) return List.of(own.written().get(id).digest());
        List<String> attempts = own.attemptsAt(id).stream().map(Task::work).toList();
        if (!attempts.isEmpty()) return attempts;
        return own.unread().stream().filter(file -> file.mayAnswer(id) && !Catalogue.isWritten(id))
                .map(file -> "unread" + file.digest()).distinct().toList();
    }

    /** See {@link LastMark#basis}. */
    String basis(StudentWork own, String id) {
        HandMark given = intake.byHand(own.student(), id);
        if (given == null || given.points() == null) {
            // A file that could not be read may have been about something else.
            return own.attemptsAt(id).isEmpty() && !own.written().containsKey(id) ? NO_ANSWER : "";
        }
        String answers = answers(own, id).stream().map(digest -> digest + ALL)
                .collect(Collectors.joining());
        if (!answers.isEmpty()) return prefix(given) + answers;
        LastMark was = marks.get(List.of(own.student().key(), id));
        boolean isKept = was != null && was.basis().startsWith(prefix(given))
                && was.basis().endsWith(ALL);
        return isKept ? was.basis() : prefix(given) + ALL + NO_ANSWER;
    }

    private static String prefix(HandMark given) {
        return Digest.of(given.points() + given.comment()) + " ";
    }
}
