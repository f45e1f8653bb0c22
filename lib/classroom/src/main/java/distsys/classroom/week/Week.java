package distsys.classroom.week;

import distsys.classroom.marks.LatePolicy;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The settings on which a week's marks depend. Options and {@link WeekFile} both change them
 * through {@link #set}, so both are checked alike. Each check throws an
 * {@link IllegalArgumentException} whose message begins with the setting's name.
 */
public final class Week {

    /** Removes a setting that has no usual value, or a row of a table. */
    public static final String NONE = "none";
    /** For an assignment that has no due date in Moodle. */
    public static final String NEVER = "never";

    /** The settings that have one value. */
    public enum Setting {
        SUBMISSIONS(null), LAYOUT(null), STUDENTS(null), ASSIGNMENT(null),
        DUE(null), TIME_ZONE(null), LATE("10"), LATE_DAYS("0"),
        CANVAS_LATE(null), MOODLE_DUE(null), WITHOUT_ISOLATION(null),
        COHORT(null), PER_STUDENT("false"), BUDGET("600");

        private final String usual;

        Setting(String usual) {
            this.usual = usual;
        }

        /** In the file, and after {@code --} as an option. */
        public String key() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Null if there is none. */
        public static Setting withKey(String key) {
            return Arrays.stream(values()).filter(s -> s.key().equals(key)).findAny().orElse(null);
        }
    }

    /** The settings that give a time for each of several exercises or students. */
    public enum Table {
        DEADLINES("due", "due-for"), EXTENSIONS("extension", "extensions"),
        HANDED_IN("handed-in", "handed-in");

        /** After {@code --}, and in the file. */
        public final String option, key;

        Table(String option, String key) {
            this.option = option;
            this.key = key;
        }
    }

    private final Map<Setting, String> values = new EnumMap<>(Setting.class);
    private final SortedSet<String> exercises = new TreeSet<>();
    private final Map<Table, Map<String, String>> tables = new EnumMap<>(Table.class);

    public Week copy() {
        var copy = new Week();
        copy.values.putAll(values);
        copy.exercises.addAll(exercises);
        tables.forEach((table, times) -> copy.table(table).putAll(times));
        return copy;
    }

    /** Null if it is not set and has no usual value. */
    public String get(Setting setting) {
        return values.getOrDefault(setting, setting.usual);
    }

    public boolean is(Setting setting) {
        return Boolean.parseBoolean(get(setting));
    }

    public int number(Setting setting) {
        return Integer.parseInt(get(setting));
    }

    /** Absolute; null if it is not set. */
    public Path path(Setting setting) {
        return get(setting) == null ? null : Path.of(get(setting));
    }

    public void set(Setting setting, String value) {
        String key = setting.key();
        boolean isRemovable = List.of(Setting.DUE, Setting.STUDENTS, Setting.ASSIGNMENT,
                Setting.LAYOUT, Setting.CANVAS_LATE, Setting.MOODLE_DUE).contains(setting);
        if (isRemovable && value.equals(NONE)) {
            values.remove(setting);
            return;
        }
        values.put(setting, switch (setting) {
            case SUBMISSIONS, STUDENTS -> Path.of(value).toAbsolutePath().normalize().toString();
            case LAYOUT -> oneOf(key, value,
                    Stream.of(Layout.values()).map(Layout::option).toArray(String[]::new));
            case PER_STUDENT, WITHOUT_ISOLATION -> oneOf(key, value, "true", "false");
            case DUE -> time(key, value);
            case MOODLE_DUE -> value.equals(NEVER) ? value : time(key, value);
            case TIME_ZONE -> zone(value);
            case LATE -> String.valueOf(Math.min(100, wholeNumber(key, value.replace("%", ""))));
            case LATE_DAYS, CANVAS_LATE -> String.valueOf(wholeNumber(key, value));
            case BUDGET -> budget(value);
            case COHORT, ASSIGNMENT -> value;
        });
    }

    /** What is due. If it is empty, whatever code is handed in is graded, but not exported. */
    public SortedSet<String> exercises() {
        return exercises;
    }

    /** @param name an exercise's id for a deadline, else a {@link Target} */
    public void set(Table table, String name, String time) {
        String key = switch (table) {
            case DEADLINES -> Catalogue.known(name.strip());
            case EXTENSIONS, HANDED_IN -> Target.of(name).who();
        };
        Map<String, String> times = table(table);
        if (!time.strip().equals(NONE)) {
            times.put(key, time(table.option, time));
        } else if (times.remove(key) == null && !times.isEmpty()) {
            throw new IllegalArgumentException(table.option + ": there is none for “" + key
                    + "”, only for " + String.join("; ", times.keySet()));
        }
    }

    /** The times as they were written. */
    public Map<String, String> table(Table table) {
        return tables.computeIfAbsent(table, _ -> new TreeMap<>());
    }

    public ZoneId zone() {
        String zone = get(Setting.TIME_ZONE);
        return zone == null ? ZoneId.systemDefault() : ZoneId.of(zone);
    }

    /** Null if it is to be found out. */
    public Layout layout() {
        return Layout.named(get(Setting.LAYOUT));
    }

    public Deadlines deadlines() {
        var single = new HashMap<String, Instant>();
        table(Table.DEADLINES).forEach((id, time) -> single.put(id, Times.deadline(time, zone())));
        String common = get(Setting.DUE);
        return new Deadlines(single, common == null ? Instant.MAX : Times.deadline(common, zone()));
    }

    public LatePolicy latePolicy() {
        return new LatePolicy(number(Setting.LATE), number(Setting.LATE_DAYS));
    }

    /** A line for each setting that differs. The cohort's words are not among them. */
    public List<String> changesSince(Week before) {
        Map<String, String> old = before.described(), now = described();
        var names = new ArrayList<>(now.keySet());
        old.keySet().stream().filter(name -> !now.containsKey(name)).forEach(names::add);
        return names.stream().filter(name -> !Objects.equals(old.get(name), now.get(name)))
                .map(name -> name.equals(Setting.COHORT.key())
                        ? "cohort: changed, so all code is graded again"
                        : name + ": " + old.getOrDefault(name, NONE) + " → "
                                + now.getOrDefault(name, NONE))
                .toList();
    }

    private Map<String, String> described() {
        var all = new LinkedHashMap<String, String>();
        for (Setting setting : Setting.values()) {
            if (get(setting) != null) all.put(setting.key(), get(setting));
        }
        all.put("exercises", listed(exercises));
        tables.forEach((table, times) ->
                times.forEach((name, time) -> all.put(table.option + " for " + name, time)));
        return all;
    }

    private static String listed(Collection<String> exercises) {
        return exercises.isEmpty() ? "whatever is handed in" : String.join(", ", exercises);
    }

    public static int wholeNumber(String key, String value) {
        if (value.matches("\\d{1,6}")) return Integer.parseInt(value);
        throw new IllegalArgumentException(key + " is a whole number, not " + value);
    }

    private static String budget(String value) {
        int seconds = wholeNumber("budget", value);
        if (seconds > 0) return String.valueOf(seconds);
        throw new IllegalArgumentException(
                "budget is at least 1 second; every submission has a limit");
    }

    private static String oneOf(String key, String value, String... allowed) {
        if (List.of(allowed).contains(value)) return value;
        throw new IllegalArgumentException(
                key + " is " + String.join(" or ", allowed) + ", not " + value);
    }

    private static String time(String key, String value) {
        try {
            Times.at(value, ZoneOffset.UTC);
            return value.strip();
        } catch (IllegalArgumentException none) {
            throw new IllegalArgumentException(key + ": " + none.getMessage());
        }
    }

    private static String zone(String value) {
        try {
            return ZoneId.of(value).getId();
        } catch (DateTimeException unknown) {
            throw new IllegalArgumentException(
                    "time-zone is a name such as Europe/Berlin or America/New_York, not " + value);
        }
    }
}
