package distsys.wild;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a short command prints. */
final class Told {

    /** A paused agent never answers. */
    private static final int PATIENCE_SECONDS = 2;
    /** A program that starts for the first time on a busy machine may need some. */
    private static final int START_SECONDS = 20;

    private Told() {}

    /**
     * The version that a program tells.
     *
     * @param form    how it tells it, with the number as its group
     * @param product what it should be
     * @throws Missing if it prints none, or does not answer in time
     */
    static String version(Path program, String argument, String product, Pattern form) throws Missing, IOException {
        String answer = by(List.of(program.toString(), argument), START_SECONDS);
        Matcher number = form.matcher(answer);
        if (number.find()) return number.group(1);
        throw new Missing(answer.isEmpty() ? program + " did not answer within " + START_SECONDS
                + " s; try again when the machine is less busy"
                : program + " is not " + product + ": it does not tell its version");
    }

    /** What it prints, without the last line's end; empty if it takes longer than 2 s. */
    static String by(List<String> command) throws IOException {
        return by(command, PATIENCE_SECONDS);
    }

    private static String by(List<String> command, int seconds) throws IOException {
        Process asked = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (InputStream words = asked.getInputStream()) {
            Thread.ofVirtual().start(() -> {
                try {
                    if (!asked.waitFor(seconds, TimeUnit.SECONDS)) asked.destroyForcibly();
                } catch (InterruptedException impossible) {
                    Thread.currentThread().interrupt();
                }
            });
            return new String(words.readAllBytes(), StandardCharsets.UTF_8).strip();
        } finally {
            asked.destroyForcibly();
        }
    }
}
