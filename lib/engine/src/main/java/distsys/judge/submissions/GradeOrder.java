package distsys.judge.submissions;

import distsys.judge.grade.Exercises;
import distsys.judge.grade.Scope;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * What an instructor asks of {@code ./course grade FOLDER}.
 *
 * @param cohort     of the seeds that only instructors know
 * @param perStudent whether each student has seeds of their own
 * @param parallel   so many submissions at a time
 * @param json       whether each result is also a line on standard output
 * @param exercises  only these; none for all
 * @param layout     null if it is to be found out
 * @param share      which part of the work this run does
 * @param roster     null if nobody said who is in the class
 * @param runs       at most so many seeds
 */
record GradeOrder(Path folder, Path out, long cohort, boolean perStudent, int parallel, boolean json, List<String> exercises, Layout layout,
                  Share share, Roster roster, Deadlines deadlines, Apart.Patience patience, int runs) {

    /** The part with this number, of so many. Together they do everything, and each hand-in belongs to one of them. */
    record Share(int part, int of) {

        static final Share ALL = new Share(1, 1);

        static Share of(String text) {
            var parts = text.matches("\\d{1,6}/\\d{1,6}") ? text.split("/") : new String[] {"0", "0"};
            var share = new Share(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
            if (share.part < 1 || share.part > share.of) {
                throw new IllegalArgumentException("grade: --share is a part and their number, such as 3/40, not " + text + ".");
            }
            return share;
        }

        boolean has(int index) {
            return index % of == part - 1;
        }
    }

    /** Everything of a folder, as an instructor who says nothing else. */
    static GradeOrder plain(Path folder, Path out, long cohort, int parallel, Apart.Patience patience, int runs) {
        return new GradeOrder(folder, out, cohort, false, parallel, false, List.of(), null, Share.ALL, null, Deadlines.NONE, patience,
                runs);
    }

    /** @throws IllegalArgumentException for what cannot be meant, with a sentence about it */
    static GradeOrder of(String... words) {
        Path folder = null, out = null;
        String cohort = null;
        boolean json = false, perStudent = false;
        int parallel = 2, free = 0, percent = 10;
        Layout layout = null;
        Share share = Share.ALL;
        Roster roster = null;
        Instant common = null;
        Apart.Patience patience = Apart.Patience.DEFAULT;
        var single = new HashMap<String, Instant>();
        var extensions = new ArrayList<Extension>();
        var asked = new ArrayList<String>();
        for (int i = 0; i < words.length; i++) {
            String word = words[i];
            if (!word.startsWith("-")) {
                if (folder != null) throw new IllegalArgumentException("grade: what is " + word + "?");
                folder = Path.of(word);
                continue;
            }
            if (word.equals("--json")) {
                json = true;
                continue;
            }
            if (word.equals("--per-student")) {
                perStudent = true;
                continue;
            }
            if (i + 1 == words.length) throw new IllegalArgumentException("grade: " + word + " needs a value.");
            String value = words[++i];
            switch (word) {
                case "--out" -> out = Path.of(value);
                case "--cohort" -> cohort = value;
                case "--parallel" -> parallel = Math.clamp(number(word, value), 1, 16);
                case "--budget" -> patience = patience.withWhole(budget(value));
                case "--exercise" -> asked.add(Exercises.named(value).id());
                case "--layout" -> layout = layout(value);
                case "--share" -> share = Share.of(value);
                case "--students" -> roster = Roster.read(Path.of(value));
                case "--late-days" -> free = number(word, value);
                case "--late" -> percent = Math.clamp(number(word, value.replace("%", "")), 0, 100);
                case "--extension" -> extensions.add(Extension.parse(value));
                case "--due" -> {
                    int at = value.indexOf('=');
                    if (at < 0) common = time(word, value);
                    else single.put(Exercises.named(value.substring(0, at)).id(), time(word, value.substring(at + 1)));
                }
                default -> throw new IllegalArgumentException("grade: what is " + word + "?");
            }
        }
        if (folder == null || !Files.isDirectory(folder)) {
            String what = folder == null ? "name the folder of submissions" : folder + " is not a folder";
            throw new IllegalArgumentException("grade: " + what + ".");
        }
        if (out == null) out = folder.toAbsolutePath().resolveSibling(folder.toAbsolutePath().getFileName() + "-graded");
        if (Files.exists(out) && !Files.isDirectory(out)) {
            throw new IllegalArgumentException("grade: " + out + " is a file; name a folder for the results with --out DIR.");
        }
        if (!extensions.isEmpty() && common == null && single.isEmpty()) {
            throw new IllegalArgumentException("grade: --extension needs a deadline to extend; add --due.");
        }
        var deadlines = new Deadlines(Map.copyOf(single), common, free, percent, List.copyOf(extensions));
        return new GradeOrder(folder, out, cohort == null ? Scope.OPEN_COHORT : cohort(cohort), perStudent, parallel, json,
                List.copyOf(asked), layout, share, roster, deadlines, patience, Integer.MAX_VALUE);
    }

    private static int number(String option, String value) {
        if (!value.matches("\\d{1,6}")) throw new IllegalArgumentException("grade: " + option + " is a whole number, not " + value + ".");
        return Integer.parseInt(value);
    }

    private static Duration budget(String value) {
        int seconds = number("--budget", value);
        if (seconds == 0) throw new IllegalArgumentException("grade: --budget is at least 1 second; every submission has a limit.");
        return Duration.ofSeconds(seconds);
    }

    static Instant time(String option, String value) {
        try {
            return Deadlines.time(value);
        } catch (IllegalArgumentException none) {
            throw new IllegalArgumentException("grade: " + option + ": " + none.getMessage() + ".");
        }
    }

    private static Layout layout(String first) {
        return switch (first) {
            case "student" -> new Layout(0, false);
            case "assignment" -> new Layout(0, true);
            case "single" -> Layout.SINGLE;
            default -> throw new IllegalArgumentException("grade: --layout is student or assignment, whichever comes first, or single, not "
                    + first + ".");
        };
    }

    /** Any words make a cohort. */
    static long cohort(String secret) {
        return HexFormat.fromHexDigitsToLong(Store.digest(secret).substring(0, 15)) + 2;        // neither 0 nor the open one
    }

    /** On which seeds this one is graded. */
    Scope scope(Task task) {
        long own = perStudent ? cohort(cohort + "|" + task.student()) : cohort;
        Scope all = task.exercise().submission().withCohort(own);
        return all.withRuns(Math.min(runs, all.runs()));
    }
}
