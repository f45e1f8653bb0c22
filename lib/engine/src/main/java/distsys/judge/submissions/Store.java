package distsys.judge.submissions;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Verdict;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results that are kept, a file each. Several runs may share the folder, on one machine or on many: a file is there as a whole or not
 * at all.
 */
final class Store {

    private static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    private static final int LONGEST_NAME = 60;

    private static String library;

    private final Path folder;

    Store(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
    }

    /** Of all that a result depends on: equal keys, equal results. @param names see {@link OwnAnswers#of} */
    static String key(Task task, Scope scope, List<String> names) throws IOException {
        return digest(library() + "|" + task.submission().work() + "|" + task.exercise().id() + "|" + task.name() + "|" + scope
                + (names.isEmpty() ? "" : "|" + names));
    }

    /** Of what was handed in: what another library says of the same stays until somebody asks for it anew. */
    static String work(Task task) {
        return digest(task.submission().work() + "|" + task.name());
    }

    Path file(Task task) {
        return folder.resolve(task.file() + ".json");
    }

    /** Null if there is none, or only half of one. */
    Result read(Task task) {
        try {
            return JSON.readValue(Files.readAllBytes(file(task)), Result.class);
        } catch (IOException halfWritten) {
            return null;
        }
    }

    void write(Task task, Result result) throws IOException {
        whole(file(task), JSON.writeValueAsBytes(result));
    }

    /** What is there by now. */
    Set<String> names() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(f -> f.getFileName().toString()).filter(name -> name.endsWith(".json"))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    /** The exercises that any run has recorded as due. The results alone are not enough: an exercise may have only unreadable files. */
    Set<String> dueExercises() {
        return Exercises.ids().stream().filter(id -> Files.exists(dueMarker(id))).collect(Collectors.toSet());
    }

    /** Adds to {@link #dueExercises}. Each gets an empty file of its own, so that runs that share the folder need no lock. */
    void recordAsDue(Set<String> exercises) throws IOException {
        for (String id : exercises) whole(dueMarker(id), new byte[0]);
    }

    private Path dueMarker(String exercise) {
        return folder.resolve(safe(exercise) + ".due");
    }

    /** A result that may stand: of this very work, by this library on these seeds. */
    static boolean isGood(Result kept, String key) {
        return kept != null && kept.key().equals(key) && kept.verdict() != Verdict.FAULT;
    }

    /** Whoever opens it meanwhile, or interrupts us, finds the old one or the new one. */
    static void whole(Path file, byte[] content) throws IOException {
        Path draft = file.resolveSibling("." + file.getFileName() + "." + UUID.randomUUID());
        try {
            Files.write(draft, content);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** A name for a file: short enough for every system, and another for another name. */
    static String safe(String name) {
        String plain = name.replaceAll("[^\\p{L}\\p{N}._-]", "_");
        if (plain.length() > LONGEST_NAME) plain = plain.substring(0, LONGEST_NAME);
        return plain.equals(name) ? plain : plain + "-" + digest(name).substring(0, 8);
    }

    /** Of the library that grades: what another one has graded is graded again. */
    private static synchronized String library() throws IOException {
        if (library != null) return library;
        try {
            Path place = Path.of(Store.class.getProtectionDomain().getCodeSource().getLocation().toURI());
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            try (Stream<Path> files = Files.walk(place)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    digest.update(place.relativize(file).toString().getBytes(StandardCharsets.UTF_8));
                    digest.update(Files.readAllBytes(file));
                }
            }
            library = HexFormat.of().formatHex(digest.digest());
            return library;
        } catch (URISyntaxException | NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    static String digest(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
