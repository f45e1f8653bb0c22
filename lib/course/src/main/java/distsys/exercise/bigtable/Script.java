package distsys.exercise.bigtable;

import distsys.algo.bigtable.Tablet.Compact;
import distsys.algo.bigtable.Tablet.Read;
import distsys.algo.bigtable.Tablet.Write;
import distsys.exercise.bigtable.Customer.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Requests that random runs don't make: many keys, many files, unusual texts, and times that are very close or very far apart. */
final class Script {

    /** Keys and values that an answer might confuse with each other, with a deletion, or with a file's name. */
    private static final List<String> UNUSUAL = List.of("", "log", "null", "a", "A", "ab", "a b=c", "Aa", "BB");
    /** With this pace the longest script ends before the file names that the text suggests run out of digits. */
    private static final Duration SLOW = Duration.ofSeconds(1_000), BRISK = Duration.ofNanos(10_000);
    private static final int KEYS = 140, WRITES = 300, FILES = 70;

    /** From one request to the next. */
    final Duration pace;
    final List<Step> steps = new ArrayList<>();
    /** Whether the run is short enough to record the tablet's fields. */
    boolean showsFields;

    private Script(Duration pace) {
        this.pace = pace;
    }

    /** Unusual keys and values, with all requests within a few milliseconds. */
    static Script unusual(boolean compacts) {
        var script = new Script(BRISK);
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < UNUSUAL.size(); i++) {
                script.write(UNUSUAL.get(i), round == 1 && i % 2 == 0 ? null : UNUSUAL.get((i + round) % UNUSUAL.size()));
            }
            if (compacts) script.compact(round == 2);
            UNUSUAL.forEach(script::read);
        }
        return script;
    }

    /** A long log, and then the power fails. */
    static Script longLog() {
        var script = new Script(SLOW);
        UNUSUAL.forEach(text -> script.write(text, text));
        for (int i = 0; i < WRITES; i++) script.write(key(i % KEYS), "v" + i);
        script.steps.add(new Step(new Read(key(0)), 0));
        UNUSUAL.forEach(script::read);
        for (int key = 0; key < KEYS; key += 7) script.read(key(key));
        script.read(key((WRITES - 1) % KEYS));
        return script;
    }

    /** The power fails in a write, and again at each point of the recovery. Chance decides what survives, so each point comes twice. */
    static Script recoveries() {
        var script = new Script(Duration.ofSeconds(1));
        int keys = 3, points = 12;
        for (int key = 0; key < keys; key++) script.write(key(key), "v" + key);
        for (int i = 0; i < 2 * points; i++) {
            var unsynced = new Step(new Write(key(keys), "w" + i), 2);
            unsynced.again = 1 + i % points;
            script.steps.add(unsynced);
            for (int key = 0; key < keys; key++) script.read(key(key));
        }
        return script;
    }

    /** One large file and many small ones, which a major compaction merges. */
    static Script manyFiles() {
        var script = new Script(SLOW);
        for (int key = 0; key < KEYS; key++) script.write(key(key), "v" + key);
        for (int file = 0; file < FILES; file++) {
            script.write(key(file % 5), file % 3 == 0 ? null : "w" + file);
            script.compact(false);
        }
        List.of(0, 1, 2, 3, 4, 5, KEYS - 1).forEach(key -> script.read(key(key)));
        script.compact(true);
        for (int key = 0; key < KEYS; key++) script.read(key(key));
        return script;
    }

    /** Each of twelve files has a tombstone for a key of the file before it. The power fails after so many operations of the merge. */
    static Script chain(int power) {
        var script = new Script(Duration.ofSeconds(1));
        int files = 12;
        for (int file = 0; file < files; file++) {
            script.write(key(file), "v" + file);
            if (file > 0) script.write(key(file - 1), null);
            script.compact(false);
        }
        script.steps.add(new Step(new Compact(true), power));
        for (int key = 0; key < files; key++) script.read(key(key));
        return script;
    }

    /** The power fails at various points of a compaction. A later major compaction has to clear away what that left behind. */
    static Script leftovers() {
        var script = new Script(Duration.ofSeconds(1));
        for (int power = 1; power < 14; power++) {
            script.write("a", "v" + power);
            script.compact(false);
            script.write("b", "v" + power);
            script.steps.add(new Step(new Compact(power % 2 == 0), power));
            script.write("a", null);
            script.compact(true);
        }
        return script;
    }

    /** The beginning of a stage's short story. */
    static Script story() {
        var script = new Script(Duration.ofMillis(10));
        script.showsFields = true;
        return script;
    }

    Script write(String key, String value) {
        return add(new Write(key, value), Customer.NEVER);
    }

    Script read(String key) {
        return add(new Read(key), Customer.NEVER);
    }

    Script compact(boolean all) {
        return add(new Compact(all), Customer.NEVER);
    }

    /** The power fails after this many disk operations of the last request, or else when that request is done. */
    Script crashAfter(int operations) {
        return add(steps.removeLast().request, operations);
    }

    private Script add(Object request, int power) {
        steps.add(new Step(request, power));
        return this;
    }

    private static String key(int number) {
        return "k" + number;
    }
}
