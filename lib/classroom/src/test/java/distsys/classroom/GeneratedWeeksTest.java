package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Makes weeks whose right marks it knows, and writes each as each platform would. */
@DisplayName("A generated week")
class GeneratedWeeksTest extends QuickWeek {

    private static final LocalDateTime DEADLINE = LocalDateTime.of(2026, 12, 18, 18, 0);
    private static final DateTimeFormatter MOODLE_TIME =
            DateTimeFormatter.ofPattern("EEEE, d MMMM yyyy, h:mm a", Locale.ENGLISH);
    private static final List<String> NAMES = List.of("Ann Ash", "Zoë Müller-O'Brien", "Sam Lee",
            "Sam Lee", "Li Na", "Işık Deneme", "Mary Ann de la Cruz", "李 娜");
    private static final List<String> FILES = List.of("clock_15_2_final", "Clock_2026_12_23",
            "work (1)", "Bob_7_assignsubmission_file", "LATE_anon_Xk3pQ_9_a", "ann", "Lösung");

    private enum Form { MOODLE, MOODLE_FLAT, CANVAS, FOLDERS, WRAPPED, NBGRADER, ASSIGNMENTS }

    /** @param points -1 for a damaged notebook */
    private record Work(String name, String exercise, int points) {}

    /** All of a student's files have one time. @param extension in days */
    private record Pupil(int number, String name, List<Work> files, int hoursLate, int extension) {

        String login() {
            return "u" + number;
        }

        LocalDateTime time() {
            return DEADLINE.plusHours(hoursLate);
        }

        LocalDateTime due() {
            return DEADLINE.plusDays(extension);
        }

        int best(String exercise) {
            return files.stream().filter(file -> file.exercise().equals(exercise))
                    .mapToInt(Work::points).max().orElse(-1);
        }

        /** With 20% a day and one free day, worked out without the grader's code. */
        String total() {
            if (files.isEmpty()) return "nothing handed in";
            int late = Math.max(0, Math.ceilDiv(hoursLate - 24 * extension, 24));
            int clock = best(CLOCK), lock = best(LOCK);
            if (files.stream().anyMatch(file -> file.points() < 0)) {
                return clock == 10 && lock == 10 && late == 0 ? "20" : "not graded";
            }
            if (clock < 0 && lock < 0) return "no answer to what is due";
            int free = Math.max(0, late - 1);
            return "" + Math.max(Math.max(0, clock - 2 * free) + Math.max(0, lock - 2 * late),
                    Math.max(0, clock - 2 * late) + Math.max(0, lock - 2 * free));
        }
    }

    private static List<Pupil> week(Random random) {
        var pupils = new ArrayList<Pupil>();
        for (String name : NAMES) {
            var files = new ArrayList<Work>();
            // The first two keep each layout and each exercise recognizable.
            if (pupils.size() < 2) {
                files.addAll(List.of(new Work("a", CLOCK, 5), new Work("b", LOCK, 5)));
            }
            for (int i = random.nextInt(4); i > 0; i--) files.add(work(random, files.size()));
            pupils.add(new Pupil(101 + pupils.size(), name, files,
                    random.nextBoolean() ? -5 : 1 + random.nextInt(100),
                    random.nextInt(4) == 0 ? 1 + random.nextInt(3) : 0));
        }
        return pupils;
    }

    private static Work work(Random random, int index) {
        String exercise = List.of(CLOCK, CLOCK, LOCK, LOCK, "44-vote").get(random.nextInt(5));
        return new Work(FILES.get(random.nextInt(FILES.size())) + index, exercise,
                random.nextInt(12) == 0 ? -1 : random.nextInt(11));
    }

    private static String path(Form form, Pupil pupil, Work file, int index) {
        String moodle = pupil.name().replace("'", "") + "_" + pupil.number()
                + "_assignsubmission_file";
        // A damaged file that is in an exercise's folder could not be for the other one.
        String folder = file.points() < 0 ? "more" : file.exercise();
        return switch (form) {
            case MOODLE -> moodle + "/";
            case MOODLE_FLAT -> moodle + "_";
            case CANVAS -> pupil.name().toLowerCase(Locale.ROOT).replaceAll("\\P{L}", "")
                    + (pupil.time().isAfter(pupil.due()) ? "_LATE_" : "_") + pupil.number() + "_"
                    + (9000 + index) + "_";
            case FOLDERS -> pupil.login() + "/";
            case WRAPPED -> "week 3/" + pupil.login() + "/";
            case NBGRADER -> pupil.login() + "/" + folder + "/";
            case ASSIGNMENTS -> folder + "/" + pupil.login() + "/";
        } + file.name() + ".ipynb";
    }

    private static String list(Form form, List<Pupil> pupils) {
        var rows = new ArrayList<>(List.of(switch (form) {
            case MOODLE, MOODLE_FLAT -> WORKSHEET.strip();
            case CANVAS -> "Student,ID,Section,Week 3 (7)\nPoints Possible,,,20";
            default -> "Name,ID,Login";
        }));
        for (Pupil pupil : pupils) {
            rows.add(switch (form) {
                case MOODLE, MOODLE_FLAT -> "Participant %d,%s,\"%s\",,20.00,\"%s\",-,".formatted(
                        pupil.number(), pupil.name(), status(pupil),
                        pupil.files().isEmpty() ? "-" : MOODLE_TIME.format(pupil.time()));
                case CANVAS -> pupil.name() + "," + pupil.number() + ",A,";
                default -> pupil.name() + "," + pupil.number() + "," + pupil.login();
            });
        }
        return String.join("\n", rows);
    }

    private static String status(Pupil pupil) {
        if (pupil.files().isEmpty()) return "No submission -  - ";
        long hours = ChronoUnit.HOURS.between(pupil.due(), pupil.time());
        return (pupil.number() % 3 == 0 ? "Draft (not submitted)" : "Submitted for grading")
                + (hours <= 0 ? "" : " - " + (hours < 24 ? "" : hours / 24 + " days ") + hours % 24
                        + " hours late")
                + (pupil.extension() == 0 ? ""
                        : " - Extension granted until: " + MOODLE_TIME.format(pupil.due()))
                + " -  - ";
    }

    /** Each student's total or reason, in the order of the list. */
    private List<String> graded(Form form, boolean isZipped, List<Pupil> pupils) throws Exception {
        Path top = Files.createTempDirectory(place, "week");
        in = top.resolve("in");
        out = top.resolve("out");
        var words = new ArrayList<Object>(List.of("--out", out, "--exercise", CLOCK,
                "--exercise", LOCK, "--due", DEADLINE, "--time-zone", "UTC", "--late", 20,
                "--late-days", 1, "--students",
                Files.writeString(top.resolve("list.csv"), list(form, pupils))));
        if (form == Form.CANVAS) words.addAll(List.of("--assignment", "Week 3"));
        for (Pupil pupil : pupils) {
            for (int i = 0; i < pupil.files().size(); i++) save(form, pupil, i);
            boolean isMoodle = form == Form.MOODLE || form == Form.MOODLE_FLAT;
            if (!isMoodle) words.addAll(List.of("--extension", pupil.number() + "=" + pupil.due()));
            if (form == Form.CANVAS && pupil.time().isAfter(pupil.due())) {
                words.addAll(List.of("--handed-in", pupil.number() + "=" + pupil.time()));
            }
        }
        words.addFirst(isZipped ? zip(in, "DS_2026_2_A.zip") : in);
        Terminal.Ending ending = Terminal.run(this::examine, words.toArray());
        if (ending.code() == 64) return List.of(ending.said());
        Map<String, String> totals = totals();
        List<String> found = pupils.stream().map(pupil -> totals.entrySet().stream()
                .filter(row -> row.getKey().equals(pupil.name())
                        || row.getKey().endsWith(pupil.number() + ")"))
                .map(Map.Entry::getValue).collect(Collectors.joining("|"))).toList();
        assertEquals(pupils.size(), totals.size(), ending.said());
        if (form.compareTo(Form.CANVAS) <= 0) assertSent(form, pupils, found);
        return found;
    }

    private void save(Form form, Pupil pupil, int index) throws IOException {
        Work work = pupil.files().get(index);
        Path file = in.resolve(path(form, pupil, work, index));
        Files.createDirectories(file.getParent());
        Files.writeString(file, work.points() < 0 ? "{" : answer(work.exercise(), work.points()));
        if (form == Form.NBGRADER) {
            Files.writeString(file.resolveSibling("timestamp.txt"), pupil.time() + " UTC");
        } else if (form.compareTo(Form.CANVAS) > 0) {
            Files.setLastModifiedTime(file, FileTime.from(pupil.time().toInstant(ZoneOffset.UTC)));
        }
    }

    private void assertSent(Form form, List<Pupil> pupils, List<String> totals) throws IOException {
        var expected = new TreeSet<String>();
        for (int i = 0; i < pupils.size(); i++) {
            if (!totals.get(i).matches("\\d+")) continue;
            Pupil pupil = pupils.get(i);
            expected.add(form == Form.CANVAS
                    ? pupil.name() + "," + pupil.number() + ",A," + totals.get(i)
                    : "Participant " + pupil.number() + "," + totals.get(i) + ",-");
        }
        String table = form == Form.CANVAS ? "canvas.csv" : "moodle.csv";
        assertEquals(expected, !Files.exists(out.resolve(table)) ? Set.of()
                : read(table).lines().skip(form == Form.CANVAS ? 2 : 1)
                        .collect(Collectors.toSet()));
    }

    static IntStream seeds() {
        return IntStream.range(0, Depth.of(2, 150));
    }

    @ParameterizedTest(name = "seed {0}") @MethodSource("seeds")
    void givesItsMarksInEveryLayoutOrStopsWithTheCause(int seed) throws Exception {
        List<Pupil> pupils = week(new Random(seed));
        List<String> right = pupils.stream().map(Pupil::total).toList();
        for (Form form : Form.values()) {
            for (boolean isZipped : new boolean[] {false, true}) {
                List<String> found = graded(form, isZipped, pupils);
                boolean hasStrayFolder = form == Form.ASSIGNMENTS && pupils.stream()
                        .anyMatch(pupil -> pupil.files().stream().anyMatch(f -> f.points() < 0));
                if (hasStrayFolder) assertHas(found.getFirst(), "--layout assignment");
                else assertEquals(right, found, form + " " + pupils);
            }
        }
    }

    @ParameterizedTest(name = "seed {0}") @MethodSource("seeds")
    void oneMoreUploadLowersNoTotalAndChangesNoClassmates(int seed) throws Exception {
        var random = new Random(seed);
        List<Pupil> pupils = week(random);
        Form form = Form.values()[seed % Form.ASSIGNMENTS.ordinal()];
        List<String> before = new ArrayList<>(graded(form, false, pupils));
        int who = random.nextInt(pupils.size());
        pupils.get(who).files().add(work(random, pupils.get(who).files().size()));
        List<String> after = new ArrayList<>(graded(form, false, pupils));
        String old = before.remove(who), now = after.remove(who);
        assertEquals(before, after);
        if ((old + now).matches("\\d+")) assertTrue(Integer.parseInt(now) >= Integer.parseInt(old));
    }
}
