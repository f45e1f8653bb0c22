package distsys.classroom.intake;

import distsys.classroom.files.Digest;
import distsys.classroom.roster.Student;
import distsys.classroom.uploads.Stamp;
import distsys.classroom.uploads.Submission;
import distsys.classroom.uploads.UnreadFile;
import distsys.classroom.week.Catalogue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Everything that counts as one student's.
 *
 * @param tasks   whether their exercises are due or not
 * @param written by question
 */
public record StudentWork(Student student, List<Submission> files, List<Task> tasks,
                          List<UnreadFile> unread, Map<String, WrittenAnswer> written) {

    /** @param due see {@link WrittenAnswer#among} */
    public StudentWork withAnswers(Predicate<String> due) {
        var answers = new TreeMap<String, WrittenAnswer>();
        for (String id : Catalogue.written().keySet()) {
            WrittenAnswer.among(files, unread, id, due.test(id))
                    .ifPresent(answer -> answers.put(id, answer));
        }
        return new StudentWork(student, files, tasks, unread, answers);
    }

    /** Without what the instructor has added, and with every written answer that it may hold. */
    StudentWork fromPlatform() {
        Predicate<Stamp> isOwn = stamp -> stamp.source().isPlatform();
        return new StudentWork(student, files.stream().filter(f -> isOwn.test(f.stamp())).toList(),
                tasks.stream().filter(task -> isOwn.test(task.submission().stamp())).toList(),
                unread.stream().filter(file -> isOwn.test(file.stamp())).toList(), Map.of())
                .withAnswers(_ -> true);
    }

    /** Of what is in the files, whatever their names and times. */
    String digest() {
        var all = new TreeSet<String>();
        files.forEach(file -> all.add(Digest.of(file.work() + "|" + new TreeMap<>(file.prose()))));
        unread.stream().map(UnreadFile::digest).filter(one -> !one.isEmpty()).forEach(all::add);
        return Digest.of(all.toString());
    }

    /** With every written answer that the files may hold, whether it is due or not. */
    List<Answer> answers() {
        var all = new ArrayList<Answer>();
        for (Task task : tasks) {
            task.submission().stampsOf(task.name()).forEach(stamp ->
                    all.add(new Answer(task.exercise().id(), task.work(), stamp)));
        }
        withAnswers(_ -> true).written().forEach((id, answer) ->
                answer.stamps().forEach(stamp -> all.add(new Answer(id, answer.digest(), stamp))));
        return all;
    }

    boolean has(Stamp.Source source) {
        return stamps().anyMatch(stamp -> stamp.source() == source);
    }

    Stream<Stamp> stamps() {
        return Stream.concat(files.stream().map(Submission::stamp),
                unread.stream().map(UnreadFile::stamp));
    }

    public List<Task> attemptsAt(String exercise) {
        return tasks.stream().filter(task -> task.exercise().id().equals(exercise)).toList();
    }

    /** The exercises that this work says it answers. */
    public SortedSet<String> exercises() {
        var ids = new TreeSet<>(written.keySet());
        tasks.forEach(task -> ids.add(task.exercise().id()));
        unread.stream().map(UnreadFile::assignment).filter(id -> !id.isEmpty()).forEach(ids::add);
        return ids;
    }
}
