package distsys.wild;

import distsys.run.ProcessTree;
import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A system's own client, in a JVM of its own. It gets each request as a line, words with tabs between them, and answers with one that
 * begins with the request's number. What else it prints is its log.
 */
final class Asked {

    /** How an answer begins when the client has ended. */
    static final String OVER = "refused: its client has ended";

    private static final String TAB = "\t", ENDED = "";

    private final Process process;
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private int number;
    private volatile String complaint = "";

    Asked(List<String> command) throws IOException {
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        Thread.ofVirtual().start(this::read);
    }

    private void read() {
        ProcessTree.readLines(process.inputReader(), line -> {
            if (line.matches("\\d+\t.*")) answers.add(line);
            else if (!line.isBlank()) complaint = line.strip();
        });
        answers.add(ENDED);
    }

    /** The answer to these words; null if it takes longer than that. */
    synchronized String ask(Duration patience, String... words) {
        number++;
        complaint = "";
        long end = System.nanoTime() + patience.toNanos();
        try {
            Writer requests = process.outputWriter();
            requests.write(number + TAB + String.join(TAB, words).replaceAll("[\r\n]+", " ") + "\n");
            requests.flush();
            while (true) {
                String answer = answers.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (answer == null) return null;
                if (answer.equals(ENDED)) {
                    answers.add(ENDED);                                     // for the next request
                    return OVER + (complaint.isEmpty() ? "" : " (" + complaint + ")");
                }
                if (answer.startsWith(number + TAB)) return answer.substring(answer.indexOf(TAB) + 1);
            }
        } catch (IOException ended) {
            return OVER;
        } catch (InterruptedException stopped) {
            throw Stop.pressed();
        }
    }

    /** The last line of its log since it was asked; empty if there is none. */
    String complaint() {
        return complaint;
    }

    void end() {
        process.destroyForcibly();
    }

    /** The same; if no answer comes in time, a sentence that says so. */
    String answer(Duration patience, String... words) {
        String answer = ask(patience, words);
        return answer == null ? "no answer within " + patience.toSeconds() + " s" : answer;
    }

    /** Lets it end by itself, with all that it has started, and ends it after 10 s. */
    void finish() {
        try {
            process.outputWriter().close();
            if (!process.waitFor(10, TimeUnit.SECONDS)) end();
        } catch (IOException gone) {
            end();
        } catch (InterruptedException stopped) {
            end();
            throw Stop.pressed();
        }
    }
}
