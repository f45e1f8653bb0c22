package distsys.classroom.roster;

import distsys.classroom.files.Csv.Row;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Moodle's grading worksheet, in English or German. Its columns and statuses are those of
 * mod/assign/gradingtable.php in moodle/moodle, and its words are in that plugin's language files.
 */
public record Worksheet(List<String> titles) {

    public enum Column {
        ID("Identifier|ID"),
        STATUS("Status"),
        GROUP("Group|Gruppe"),
        /** Only if the assignment has overrides. */
        DUE("Due date|Fälligkeitsdatum|Abgabetermin|Abgabeende"),
        GRADE("Grade|Bewertung"),
        /** Only if the assignment is graded in points. */
        MAXIMUM("Maximum grade|Bestwertung"),
        WORKFLOW("Marking workflow state|Status des Bewertungsworkflows"),
        HANDED_IN("Last modified \\(submission\\)|Zuletzt geändert \\(Abgabe\\)"),
        GRADED("Last modified \\(grade\\)|Zuletzt geändert \\(Bewertung\\)"),
        TEXT("Feedback.*|Scale|Skala|Online text|Texteingabe.*");

        private final Pattern titles;

        Column(String titles) {
            this.titles = Pattern.compile(titles, Pattern.CASE_INSENSITIVE);
        }

        boolean isCalled(String title) {
            return titles.matcher(title).matches();
        }

        /** Its index; -1 if there is none. */
        public int in(List<String> all) {
            return IntStream.range(0, all.size()).filter(i -> isCalled(all.get(i))).findFirst()
                    .orElse(-1);
        }
    }

    /** What the first part of a status says. */
    public enum State { SUBMITTED, DRAFT, REOPENED, OTHER }

    /** Moodle writes only the two largest units, so the truth may be up to this much more. */
    public record Lateness(Duration atLeast, Duration rounding) {}

    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,4}) (\\p{L}+)");

    /** By how their names begin. */
    private static final Map<String, Duration> UNITS = Map.of(
            "year|jahr", Duration.ofDays(365), "day|tag", Duration.ofDays(1),
            "hour|stunde", Duration.ofHours(1), "min", Duration.ofMinutes(1),
            "sec|sek", Duration.ofSeconds(1));

    /** An import needs these: init() in mod/assign/feedback/offline/importgradeslib.php. */
    static boolean isOne(List<String> titles) {
        return Stream.of(Column.ID, Column.GRADE, Column.GRADED).allMatch(c -> c.in(titles) >= 0);
    }

    /** Whether Moodle, and a program such as unzip that garbles accents, could make this of it. */
    static boolean mayBeSpelled(String name, String inDownload) {
        int at = 0;
        for (char c : name.replaceAll("[^\\p{Alnum}]", "").toCharArray()) {
            at = inDownload.indexOf(c, at) + 1;
            if (at == 0) return false;
        }
        return true;
    }

    public boolean has(Column column) {
        return column.in(titles) >= 0;
    }

    /** Empty if there is no such column. */
    public String cell(Row row, Column column) {
        return row.cell(column.in(titles));
    }

    public State state(Row row) {
        String status = cell(row, Column.STATUS);
        if (status.matches("(?s)(Submitted for grading|Zur Bewertung abgegeben).*")) {
            return State.SUBMITTED;
        }
        if (status.matches("(?s)(Draft|Entwurf) \\(.*")) return State.DRAFT;
        return status.matches("(?s)(Reopened|Erneut geöffnet).*") ? State.REOPENED : State.OTHER;
    }

    private Stream<String> parts(Row row) {
        return Stream.of(cell(row, Column.STATUS).split(" - ")).map(String::strip);
    }

    /** As in “1 day 1 hour late”; empty if the status does not say that it is late. */
    public Optional<Lateness> lateness(Row row) {
        return parts(row).filter(part -> AMOUNT.matcher(part).lookingAt()).findFirst().map(part -> {
            Duration late = AMOUNT.matcher(part).results()
                    .map(amount -> unit(amount.group(2))
                            .multipliedBy(Long.parseLong(amount.group(1))))
                    .reduce(Duration.ZERO, Duration::plus);
            return new Lateness(late, Duration.ofHours(late.toDays() >= 365 ? 24
                    : Math.min(1, late.toDays())));
        });
    }

    private static Duration unit(String word) {
        return UNITS.entrySet().stream().filter(e -> word.matches("(?i)(" + e.getKey() + ").*"))
                .map(Map.Entry::getValue).findAny().orElse(Duration.ZERO);
    }

    /** The date in “Extension granted until: …”, which is the only one that a status can have. */
    public Optional<String> extension(Row row) {
        return parts(row).filter(part -> part.matches("[^:]+: .*\\d{4}.*\\d:\\d\\d.*")).findFirst()
                .map(part -> part.substring(part.indexOf(':') + 1));
    }
}
