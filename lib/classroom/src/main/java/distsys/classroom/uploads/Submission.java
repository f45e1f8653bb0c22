package distsys.classroom.uploads;

import distsys.judge.source.JavaFiles;
import distsys.judge.source.Work;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A notebook, a text, or Java files that belong together.
 *
 * @param owner      as the submissions call the student or the group
 * @param assignment the exercise that its place names; empty if it names none
 * @param work       its code; null for a file of text
 * @param javaFiles  empty for anything else
 * @param prose      by written question, its answer: see {@link Prose}
 */
public record Submission(String owner, String assignment, String place, Stamp stamp, Work work,
                         List<JavaFile> javaFiles, Map<String, String> prose) {

    /** The key in {@code prose} of a text that does not say which question it answers. */
    public static final String UNASSIGNED = "";

    /** Whether it is what the student has typed into a platform's text box. */
    public boolean isTextEntry() {
        return work == null && place.endsWith("text.html")
                && !String.join("", prose.values()).isEmpty();
    }

    /** The class for this exercise, of those that answer no other. */
    public Optional<String> spareClassFor(String exercise) {
        var spare = new JavaFiles();
        javaFiles.stream().filter(file -> Collections.disjoint(file.classes(),
                work.answers().values())).filter(file -> !JavaFiles.isTest(file.text()))
                .forEach(file -> spare.add(file.text()));
        return spare.classFor(exercise);
    }

    /** Of the file that declares this class, or else its own. */
    public String placeOf(String className) {
        return filesFor(className).stream().findFirst().map(JavaFile::place).orElse(place);
    }

    /** Of the files that this class needs. Another exercise's file must not make it late. */
    public List<Stamp> stampsOf(String className) {
        List<Stamp> stamps = filesFor(className).stream().map(JavaFile::stamp).toList();
        return stamps.isEmpty() ? List.of(stamp) : stamps;
    }

    private List<JavaFile> filesFor(String className) {
        String outer = className.split("\\.")[0];
        return javaFiles.stream().filter(file -> file.classes().contains(outer)).findFirst()
                .map(file -> file.withWhatItUses(javaFiles)).orElse(List.of());
    }
}
