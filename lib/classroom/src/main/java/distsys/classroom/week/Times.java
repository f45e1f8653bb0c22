package distsys.classroom.week;

import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads times. Each method throws an {@link IllegalArgumentException} for what is not one. */
public final class Times {

    /**
     * A day, then perhaps a time and a zone. The longest form is that of nbgrader's timestamp.txt,
     * 2026-12-01 18:00:00.123456 UTC: timestamp_format in its exchange/abc/exchange.py.
     */
    private static final DateTimeFormatter TYPED = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .optionalStart().appendPattern("['T'][ ]").append(DateTimeFormatter.ISO_LOCAL_TIME)
            .optionalEnd().appendPattern("[ ][VV][XX][X][z]")
            .toFormatter(Locale.ENGLISH).withResolverStyle(ResolverStyle.STRICT);

    /**
     * Moodle writes strftimedaydatetime of the user's language, such as {@code Friday, 18 December
     * 2026, 4:00 PM}: col_timesubmitted in mod/assign/gradingtable.php of moodle/moodle. Sites also
     * put the month first, and a spreadsheet may have turned it into numbers.
     */
    private static final List<DateTimeFormatter> IN_TABLES = Stream.concat(
            Stream.of("d.M.uuuu", "d/M/uuuu", "M/d/uuuu", "d-M-uuuu", "M-d-uuuu", "uuuu/M/d",
                    "uuuu-M-d").flatMap(day -> formats(day, "en")),
            Stream.of("en", "en-GB", "de", "fr", "es", "it", "nl", "pt", "sv").flatMap(language ->
                    Stream.of("d[.] ['de' ]MMMM ['de' ]uuuu", "d[.] MMM[.] uuuu", "MMMM d uuuu",
                                    "MMM[.] d uuuu")
                            .flatMap(day -> formats("[EEEE ][EEE[.] ]" + day, language))))
            .toList();

    private Times() {}

    private static Stream<DateTimeFormatter> formats(String day, String language) {
        // Some of Moodle's languages write both 24 hours and PM, in English.
        return Stream.of("H", "h").map(hour -> new DateTimeFormatterBuilder()
                .parseCaseInsensitive().appendPattern(day + " " + hour + "[:]['h']mm[:ss][ ]")
                .optionalStart().appendText(ChronoField.AMPM_OF_DAY, Map.of(0L, "AM", 1L, "PM"))
                .toFormatter(Locale.forLanguageTag(language))
                .withResolverStyle(ResolverStyle.STRICT));
    }

    private static TemporalAccessor typed(String text) {
        try {
            // An offset may have one digit, as in 18:00 GMT+1.
            return TYPED.parse(text.strip().replaceFirst("(:.*[+-])(\\d)$", "$10$2:00"));
        } catch (DateTimeException unreadable) {
            throw new IllegalArgumentException(text.strip() + " is not a time; write it like "
                    + "2026-12-01 or 2026-12-01T18:00");
        }
    }

    /** The zone that this time names, or else the usual one. */
    public static ZoneId zone(String text, ZoneId usual) {
        return Objects.requireNonNullElse(typed(text).query(TemporalQueries.zone()), usual);
    }

    /** A time such as 2026-12-01T18:00. A day on its own stands for its last instant. */
    public static Instant at(String text, ZoneId usual) {
        TemporalAccessor time = typed(text);
        LocalTime clock = time.query(TemporalQueries.localTime());
        return LocalDate.from(time).atTime(clock == null ? LocalTime.MAX : clock)
                .atZone(zone(text, usual)).toInstant();
    }

    /** The last instant that is on time: 23:59:20 is in time for 23:59. */
    public static Instant deadline(String text, ZoneId usual) {
        if (!typed(text).isSupported(ChronoField.HOUR_OF_DAY)) return at(text, usual);
        boolean hasSeconds = text.strip().startsWith(":", "2026-12-01T18:00".length());
        return at(text, usual).plusSeconds(hasSeconds ? 1 : 60).minusNanos(1);
    }

    /** A cell of a table. One in which the day and the month could be swapped is refused. */
    public static Instant inTable(String text, ZoneId zone) {
        String plain = text.replaceAll("[,\\s\\h]+", " ").strip()
                .replaceFirst("(?i)([ap])\\. ?m\\.$", "$1m");
        var readings = new HashSet<LocalDateTime>();
        for (DateTimeFormatter format : IN_TABLES) {
            if (format.parseUnresolved(plain, new ParsePosition(0)) == null) continue;
            try {
                readings.add(LocalDateTime.parse(plain, format));
            } catch (DateTimeException otherFormat) {
                // such as 18/12/2026 with the month first
            }
        }
        return readings.size() == 1 ? readings.iterator().next().atZone(zone).toInstant()
                : at(text, zone);
    }
}
