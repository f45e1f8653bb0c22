package distsys.wild;

import distsys.platform.Platform;
import distsys.see.Shown;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs an experiment on a {@link Release}, or plays its recording where the jars are unavailable.
 *
 * <p>The experiment returns one picture or text; what it prints is not recorded. Such cells share
 * methods, not runs. What a cell does depends on where it is:
 *
 * <ul>
 *   <li>In a learner's notebook with the jars, or with {@code ./course build --vary}, it runs, with
 *       any edits.
 *   <li>In a tab, or on a machine that cannot get the jars, it plays the recording, labels it as
 *       one, and says what running needs.
 *   <li>{@code ./course build} and CI always play it, so the notebook does not depend on the jars.
 *   <li>{@code ./course build 47b --samples} runs it, and writes the recording to
 *       {@code lib/wild/src/main/resources/distsys/wild/recordings/}.
 *   <li>{@code ./course test --all --fresh} runs it, and fails if the result's text differs from
 *       the recording's.
 * </ul>
 *
 * <p>Check a lesson's prose against {@link #textOf}, and put claims that need further runs under
 * {@code if (!Recordings.onlyPlays())}. A course of your own can borrow such a lesson, but cannot
 * add recordings.
 */
public final class Recordings {

    /** Learners {@code RUN}. The build chooses one of the others: tools/course/authoring/samples.py. */
    enum Mode { RUN, PLAY, VERIFY, RECORD }

    private final Mode mode;
    private final Path folder;

    /** @param folder where the recordings are, or null for those in this module's jar */
    Recordings(Mode mode, Path folder) {
        this.mode = mode;
        this.folder = folder;
    }

    /**
     * Returns the result of the experiment. If a release that it needs is unavailable, returns the recording with this name, labelled as
     * a recording, or one sentence if there is none. Any other exception of the experiment reaches the caller.
     */
    public static Shown runOrPlay(String name, Supplier<?> experiment) {
        return here().show(name, experiment);
    }

    /** The text of a recording, for a lesson's check cells. Throws an {@link IllegalArgumentException} if there is no such recording. */
    public static String textOf(String name) {
        return here().find(name).orElseThrow(() -> new IllegalArgumentException("there is no recording named " + name)).text();
    }

    /** Whether experiments are played without an attempt to run them, as in a tab or an ordinary build. */
    public static boolean onlyPlays() {
        return here().mode == Mode.PLAY;
    }

    private static Recordings here() {
        if (Platform.current().whyNoRealSystems().isPresent()) return new Recordings(Mode.PLAY, null);
        String folder = System.getProperty("distsys.recordings.folder");
        return new Recordings(Mode.valueOf(System.getProperty("distsys.recordings", "RUN")), folder == null ? null : Path.of(folder));
    }

    Shown show(String name, Supplier<?> experiment) {
        if (mode == Mode.RUN) {
            try {
                return shown(experiment.get());
            } catch (Release.Unavailable unavailable) {
                return play(name, unavailable.getMessage());
            }
        }
        if (mode == Mode.RECORD) save(name, RecordedOutput.of(shown(experiment.get())));
        if (mode == Mode.VERIFY) verify(name, shown(experiment.get()).text());
        return play(name, "Running this cell needs the installed course, which downloads the library.");
    }

    private static Shown shown(Object result) {
        return result instanceof Shown shown ? shown : new Sentence(String.valueOf(result));
    }

    private Shown play(String name, String why) {
        return find(name).map(output -> output.labelled("A recording: edits don't change it. " + why)).orElse(new Sentence(why));
    }

    /** A picture's text describes its data. Its HTML is not compared, so a change of style does not outdate a recording. */
    private void verify(String name, String text) {
        if (find(name).filter(output -> output.text().equals(text)).isEmpty()) {
            throw new IllegalStateException("the recording " + name + " is out of date; build its lesson with --samples. Now: " + text);
        }
    }

    private void save(String name, RecordedOutput output) {
        // PNG shading and compression vary between machines, which is no reason to change a file.
        if (find(name).filter(old -> old.text().equals(output.text()) && old.html().equals(output.html())).isPresent()) return;
        try {
            Files.write(Files.createDirectories(folder).resolve(name + ".bin"), output.packed());
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }

    private Optional<RecordedOutput> find(String name) {
        try (InputStream in = open(name + ".bin")) {
            return in == null ? Optional.empty() : Optional.of(RecordedOutput.read(in));
        } catch (IOException cause) {
            throw new UncheckedIOException("the recording " + name + " cannot be read", cause);
        }
    }

    private InputStream open(String file) throws IOException {
        if (folder == null) return Recordings.class.getResourceAsStream("/distsys/wild/recordings/" + file);
        return Files.exists(folder.resolve(file)) ? Files.newInputStream(folder.resolve(file)) : null;
    }
}
