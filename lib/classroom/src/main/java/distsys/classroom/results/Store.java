package distsys.classroom.results;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.classroom.files.Digest;
import distsys.classroom.files.PrivateFiles;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Verdict;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The results that are kept, a file each. Several runs may share the folder, on one machine or on many: a file is there as a whole or not
 * at all.
 */
public final class Store {

    /**
     * Its name in the results folder. Besides a JSON file for each result, it holds the last
     * finished run's marks, a copy of the list of students, and the digests of the written files.
     */
    public static final String FOLDER = "results";

    private static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    private static final int LONGEST_NAME = 60;

    private static String library;

    private final Path folder;

    /** The folder need not exist yet. */
    public Store(Path folder) {
        this.folder = folder;
    }

    /**
     * Of all that a result depends on: equal keys, equal results. It is the library's digest, a colon, and the digest of everything else.
     * Before weeks had settings, it was one digest of both.
     *
     * @param work  the digest of what was handed in
     * @param names what the list of students calls its author, if the answer depends on that
     */
    public static String key(String work, String exercise, Scope scope, List<String> names) throws IOException {
        return library() + ":" + Digest.of(work + "|" + exercise + "|" + scope.cohort() + "|" + names);
    }

    /** Whether only the library differs between these two keys. */
    public static boolean areAlike(String key, String other) {
        return key.contains(":") && other.endsWith(key.substring(key.indexOf(':')));
    }

    /** Whether it is a mark for this very work, from a release that did not record the cohort. Marks that blamed the machine are none. */
    public static boolean isOfEarlierRelease(Result kept, String work) {
        boolean blamedTheMachine = kept.ended().contains("the grader's memory") || kept.ended().startsWith("used up its budget");
        return !kept.key().contains(":") && (kept.work() == null || kept.work().equals(work)) && kept.verdict() != Verdict.FAULT
                && !blamedTheMachine;
    }

    /** Null if there is none, or only half of one. @param name of its file, without the ending */
    public Result read(String name) {
        try {
            return JSON.readValue(Files.readAllBytes(folder.resolve(name + ".json")), Result.class);
        } catch (IOException halfWritten) {
            return null;
        }
    }

    public void write(String name, Result result) throws IOException {
        save(name + ".json", result);
    }

    /** Something else that a run has saved; empty if none has. */
    public <T> Optional<T> load(String file, TypeReference<T> type) {
        try {
            return Optional.of(JSON.readValue(folder.resolve(file).toFile(), type));
        } catch (IOException firstRun) {
            return Optional.empty();
        }
    }

    public void save(String file, Object value) throws IOException {
        PrivateFiles.write(folder.resolve(file), JSON.writeValueAsBytes(value));
    }

    /** A name for a file: short enough for every system, and another for another name. */
    public static String safe(String name) {
        String plain = name.replaceAll("[^\\p{L}\\p{N}._-]", "_");
        if (plain.length() > LONGEST_NAME) plain = plain.substring(0, LONGEST_NAME);
        return plain.equals(name) ? plain : plain + "-" + Digest.of(name).substring(0, 8);
    }

    /** Of the library that grades: what another one has graded is graded again. */
    private static synchronized String library() throws IOException {
        if (library != null) return library;
        var digests = new StringBuilder();
        // The engine, the exercises and this module are two jars, or else three folders of classes.
        Class<?> exercise = Exercises.named(Exercises.ids().getFirst()).getClass();
        for (Class<?> type : List.of(Scope.class, exercise, Store.class)) {
            URL location = type.getProtectionDomain().getCodeSource().getLocation();
            Path place = Path.of(URI.create(location.toString()));
            try (Stream<Path> files = Files.walk(place)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    digests.append(place.relativize(file)).append(Digest.of(Files.readAllBytes(file)));
                }
            }
        }
        library = Digest.of(digests.toString());
        return library;
    }
}
