package distsys.classroom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.classroom.files.Digest;
import distsys.classroom.files.WrongUse;
import distsys.classroom.intake.Changes;
import distsys.classroom.intake.EarlierRelease;
import distsys.classroom.intake.HandMarks;
import distsys.classroom.intake.Task;
import distsys.classroom.week.Catalogue;
import distsys.classroom.week.Week;
import distsys.classroom.week.Week.Setting;
import distsys.classroom.week.WeekFile;
import distsys.judge.grade.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What an instructor asks of {@code ./course grade FOLDER}.
 *
 * @param week     the saved settings, changed by the options
 * @param saved    the settings as they were; null on a first run
 * @param found    {@link #inputs} when they were read
 * @param cohort   of the seeds that only instructors know
 * @param parallel the number of submissions at a time
 * @param json     whether each result is also a line on standard output
 * @param share    which part of the work this run does
 * @param runs     the most seeds to try
 */
record GradeOrder(Path out, Week week, Week saved, String found, long cohort, int parallel, boolean json, Changes changes,
                  Share share, int runs) {

    /** The part with this number, of so many. Together they do everything, and each hand-in belongs to one of them. */
    record Share(int part, int of) {

        static final Share ALL = new Share(1, 1);

        static Share of(String text) {
            var parts = text.matches("\\d{1,6}/\\d{1,6}") ? text.split("/") : new String[] {"0", "0"};
            var share = new Share(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
            if (share.part < 1 || share.part > share.of) {
                throw new IllegalArgumentException("share is a part and their number, such as 3/40, not " + text);
            }
            return share;
        }

        boolean has(int index) {
            return index % of == part - 1;
        }
    }

    /**
     * Changes no file.
     *
     * @param request has the {@code place} of the submissions, or of a results folder that knows where they are, and each option under its
     *                own name, with a value or a list of them
     * @throws IllegalArgumentException for what cannot be meant, with a sentence about it
     */
    static GradeOrder of(JsonNode request) {
        Path place = null, out = null;
        var options = new ArrayList<Map.Entry<String, String>>();
        for (Map.Entry<String, JsonNode> option : request.properties()) {
            for (JsonNode value : option.getValue().isArray() ? option.getValue() : List.of(option.getValue())) {
                if (value.isNull()) throw WrongUse.because("--" + option.getKey() + " needs a value");
                if (place != null && option.getKey().equals("place")) throw WrongUse.because("what is " + value.asText() + "?");
                switch (option.getKey()) {
                    case "place" -> place = Path.of(value.asText());
                    case "out" -> out = Path.of(value.asText());
                    default -> options.add(Map.entry(option.getKey(), value.asText()));
                }
            }
        }
        if (place == null) throw WrongUse.because("name the folder of submissions");
        boolean isResults = Files.isRegularFile(place.resolve(WeekFile.NAME));
        if (!isResults && out == null && EarlierRelease.wrote(place)) {
            throw WrongUse.because(place + " has the results of an earlier release, which did not save where the submissions are; "
                    + "name them once more, with --out " + place);
        }
        if (isResults && out != null && !absolute(out).equals(absolute(place))) {
            throw WrongUse.because(place + " is a results folder already; leave out --out, or name the submissions instead");
        }
        if (out == null) out = isResults ? place : beside(place);
        if (Files.exists(out) && !Files.isDirectory(out)) {
            throw WrongUse.because(out + " is a file; name a folder for the results with --out DIR");
        }
        String found = inputs(out);
        Week saved = WeekFile.read(out), week = saved == null ? new Week() : saved.copy();
        if (!isResults) week.set(Setting.SUBMISSIONS, place.toString());
        checkSubmissions(week.path(Setting.SUBMISSIONS), isResults ? null : place, out);
        return of(out, week, saved, found, options);
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private static Path beside(Path place) {
        Path named = place.normalize();
        if (named.getFileName() == null || named.toString().isEmpty() || named.endsWith("..")) named = absolute(place);
        String name = String.valueOf(named.getFileName());
        return named.resolveSibling((Files.isDirectory(place) ? name : name.replaceFirst("(?i)\\.zip$", "")) + "-graded");
    }

    /** @param typed null if they were not named in this run */
    private static void checkSubmissions(Path submissions, Path typed, Path out) {
        if (typed != null && !Files.exists(submissions)) throw WrongUse.because(typed + " is not a folder");
        if (submissions == null || !Files.exists(submissions)) {
            throw WrongUse.because("the submissions are no longer " + (submissions == null ? "known" : "at " + submissions)
                    + "; name them, with --out " + out);
        }
        if (absolute(out).equals(submissions)) {
            throw WrongUse.because("the results need a folder of their own, not the folder of submissions");
        }
    }

    private static GradeOrder of(Path out, Week week, Week saved, String found, List<Map.Entry<String, String>> options) {
        List<String> keys = options.stream().map(Map.Entry::getKey).toList();
        var given = new Changes(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(),
                keys.contains("replace-grades"), keys.contains("latest"));
        boolean json = false;
        int parallel = 2;
        Share share = Share.ALL;
        for (var option : options) {
            String key = option.getKey(), value = option.getValue();
            try {
                switch (key) {
                    case "json" -> json = true;
                    case "replace-grades", "latest" -> { }
                    case "parallel" -> parallel = Math.clamp(Week.wholeNumber(key, value), 1, 16);
                    case "share" -> share = Share.of(value);
                    case "exercise" -> given.exercises().add(Catalogue.known(value));
                    case "drop" -> given.dropped().add(Catalogue.known(value));
                    case "mark" -> given.marks().add(value);
                    case "marks" -> given.markFiles().add(Path.of(value));
                    default -> change(week, key, value);
                }
            } catch (IllegalArgumentException wrong) {
                throw WrongUse.because((wrong.getMessage().startsWith(key) ? "--" : "") + wrong.getMessage());
            }
        }
        if (!week.deadlines().exist() && keys.contains("extension") && !week.table(Week.Table.EXTENSIONS).isEmpty()) {
            throw WrongUse.because("--extension needs a deadline to extend; add --due"
                    + (saved == null ? ". " + Changes.NAME_THE_WEEK : ""));
        }
        String words = week.get(Setting.COHORT);
        return new GradeOrder(out, week, saved, found, words == null ? Scope.OPEN_COHORT : cohort(words), parallel, json, given,
                share, Integer.MAX_VALUE);
    }

    private static void change(Week week, String key, String value) {
        int equals = value.lastIndexOf('=');
        Week.Table table = Stream.of(Week.Table.values()).filter(each -> each.option.equals(key)).findAny().orElse(null);
        if (table != null && equals > 0) {
            week.set(table, value.substring(0, equals), value.substring(equals + 1));
        } else if (table != null && table != Week.Table.DEADLINES) {
            throw new IllegalArgumentException(key + " is STUDENT=TIME or STUDENT/EXERCISE=TIME, not " + value);
        } else if (Setting.withKey(key) != null) {
            week.set(Setting.withKey(key), value);
        } else {
            throw new IllegalArgumentException("what is --" + key + "?");
        }
    }

    /** Any words make a cohort. */
    static long cohort(String secret) {
        return HexFormat.fromHexDigitsToLong(Digest.of(secret).substring(0, 15)) + 2;        // neither 0 nor the open one
    }

    /** A digest of the settings and the marks by hand in this folder, which a person or another run may change at any time. */
    static String inputs(Path out) {
        var digests = new StringBuilder();
        for (String name : List.of(WeekFile.NAME, HandMarks.NAME)) {
            try {
                digests.append(Digest.of(Files.readAllBytes(out.resolve(name))));
            } catch (IOException missing) {
                digests.append('-');
            }
        }
        return digests.toString();
    }

    /** The request for the same run, once its options have been saved. It names no exercise that has since been dropped. */
    JsonNode again() {
        ObjectNode request = JsonNodeFactory.instance.objectNode().put("place", out.toString()).put("parallel", parallel)
                .put("share", share.part + "/" + share.of);
        if (json) request.put("json", true);
        if (changes.replacesGrades()) request.put("replace-grades", true);
        Week now = WeekFile.read(out);
        changes.exercises().stream().filter(id -> now == null || now.exercises().contains(id)).forEach(request.putArray("exercise")::add);
        return request;
    }

    /** The time that one submission may compute or block. */
    Duration budget() {
        return Duration.ofSeconds(week.number(Setting.BUDGET));
    }

    /** Whether this run names the exercise, or names none. */
    boolean asksFor(String exercise) {
        return changes.exercises().isEmpty() || changes.exercises().contains(exercise);
    }

    /** On which seeds this one is graded. */
    Scope scope(Task task) {
        long own = week.is(Setting.PER_STUDENT) ? cohort(cohort + "|" + task.owner()) : cohort;
        Scope all = task.exercise().submission().withCohort(own);
        return all.withRuns(Math.min(runs, all.runs()));
    }
}
