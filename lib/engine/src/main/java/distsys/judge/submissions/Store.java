package distsys.judge.submissions;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The results that are kept, a file each. Several runs may share the folder, on one machine or on many: a file is there as a whole or not
 * at all.
 */
final class Store {

    /**
     * Its name in the results folder. Besides a JSON file for each result, it holds the last
     * finished run's marks, a copy of the list of students, and the digests of the written files.
     */
    static final String FOLDER = "results";

    private static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    private static final int LONGEST_NAME = 60;

    private static String library;

    private final Path folder;

    /** The folder need not exist yet. */
    Store(Path folder) {
        this.folder = folder;
    }

    /**
     * Of all that a result depends on: equal keys, equal results. It is the library's digest, a colon, and the digest of everything else.
     * Before weeks had settings, it was one digest of both.
     *
     * @param names see {@link OwnAnswers#of}
     */
    static String key(Task task, Scope scope, List<String> names) throws IOException {
        return library() + ":" + digest(work(task) + "|" + task.exercise().id() + "|" + scope.cohort() + "|" + names);
    }

    /** Whether only the library differs between these two keys. */
    static boolean areAlike(String key, String other) {
        return key.contains(":") && other.endsWith(key.substring(key.indexOf(':')));
    }

    /** Whether it is a mark for this very work, from a release that did not record the cohort. Marks that blamed the machine are none. */
    static boolean isOfEarlierRelease(Result kept, Task task) {
        boolean blamedTheMachine = kept.ended().contains("the grader's memory") || kept.ended().startsWith("used up its budget");
        return !kept.key().contains(":") && (kept.work() == null || kept.work().equals(work(task))) && kept.verdict() != Verdict.FAULT
                && !blamedTheMachine;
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

    /** Whoever opens it meanwhile, or interrupts us, finds the old one or the new one. */
    static void whole(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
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
        return digest(text.getBytes(StandardCharsets.UTF_8));
    }

    static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
