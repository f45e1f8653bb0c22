package distsys.classroom.uploads;

import distsys.judge.source.JavaFiles;
import distsys.run.JavaText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One Java file of a student's.
 *
 * @param classes those at its top
 * @param answers the exercises that it would answer on its own
 */
record JavaFile(String place, Stamp stamp, String text, Set<String> classes, Set<String> answers) {

    private static final Pattern WORD = Pattern.compile("\\p{javaJavaIdentifierPart}+");

    /** More than are graded, so that the limit on attempts is what the instructor is told. */
    private static final int MOST_VERSIONS = 60;

    static JavaFile of(String place, Stamp stamp, String text) {
        var alone = new JavaFiles();
        alone.add(text);
        Set<String> answers = alone.read("").answers().keySet();
        return new JavaFile(place, stamp, text, alone.classNames(), answers);
    }

    /**
     * All files together, unless some are versions of each other. Then each version is an attempt
     * of its own, so that a draft cannot replace the final answer, or keep it from compiling.
     */
    static List<List<JavaFile>> projects(List<JavaFile> files) {
        List<JavaFile> clashing = sharing(files, JavaFile::classes);
        if (clashing.isEmpty() && sharing(files, JavaFile::answers).isEmpty()) {
            return List.of(files);
        }
        List<JavaFile> answers = files.stream().filter(file -> !file.answers.isEmpty()).toList();
        var projects = new LinkedHashSet<List<JavaFile>>();
        if (clashing.isEmpty()) projects.add(files);
        (answers.isEmpty() ? clashing : answers).stream().limit(MOST_VERSIONS).forEach(version -> {
            var project = new ArrayList<>(version.withWhatItUses(files));
            files.stream().filter(file -> JavaFiles.isTest(file.text)).forEach(project::add);
            projects.add(project);
        });
        return List.copyOf(projects);
    }

    private static List<JavaFile> sharing(List<JavaFile> files,
                                          Function<JavaFile, Set<String>> names) {
        Map<String, Long> counts = files.stream().flatMap(file -> names.apply(file).stream())
                .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        return files.stream()
                .filter(file -> names.apply(file).stream().anyMatch(name -> counts.get(name) > 1))
                .toList();
    }

    /** This file, and then those whose classes it needs. Of two versions, the nearer is meant. */
    List<JavaFile> withWhatItUses(List<JavaFile> files) {
        var byClass = new HashMap<String, JavaFile>();
        files.stream().sorted(Comparator.comparingInt(other -> -sharedPath(other)))
                .forEach(file -> file.classes.forEach(name -> byClass.putIfAbsent(name, file)));
        var used = new ArrayList<>(List.of(this));
        var declared = new HashSet<>(classes);
        for (int i = 0; i < used.size(); i++) {
            Matcher words = WORD.matcher(JavaText.withoutComments(used.get(i).text));
            while (words.find()) {
                JavaFile needed = byClass.get(words.group());
                if (needed == null || declared.contains(words.group())) continue;
                used.add(needed);
                declared.addAll(needed.classes);
            }
        }
        return used;
    }

    private int sharedPath(JavaFile other) {
        int differs = Arrays.mismatch(place.split("/"), other.place.split("/"));
        return differs < 0 ? Integer.MAX_VALUE : differs;
    }
}
