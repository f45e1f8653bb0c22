package distsys.classroom.week;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import distsys.classroom.files.WrongUse;
import distsys.classroom.week.Week.Setting;
import distsys.classroom.week.Week.Table;
import distsys.judge.source.SavedText;
import distsys.model.CourseCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A {@link Week} as TOML (https://toml.io/en/v1.0.0) in the results folder. Paths are relative to
 * that folder, so that it can be moved or mounted together with the submissions.
 */
public final class WeekFile {

    public static final String NAME = "week.toml";

    private static final String EXERCISES = "exercises";

    private WeekFile() {}

    /**
     * Null if the folder has none.
     *
     * @throws IllegalArgumentException if it cannot be read, with the line or the setting
     */
    public static Week read(Path out) {
        Path file = out.resolve(NAME);
        if (!Files.isRegularFile(file)) return null;
        String why;
        try {
            var week = new Week();
            new TomlMapper().readTree(SavedText.of(Files.readAllBytes(file))).properties()
                    .forEach(entry -> take(week, entry.getKey(), entry.getValue(), out));
            return week;
        } catch (JsonProcessingException malformed) {
            why = (malformed.getLocation() == null ? "it"
                    : "line " + malformed.getLocation().getLineNr())
                    + " is not valid TOML; give each setting once, like due = \"2026-12-18T18:00\"";
        } catch (IOException unreadable) {
            why = "it cannot be read";
        } catch (IllegalArgumentException wrong) {
            why = wrong.getMessage();
        }
        throw WrongUse.because(file + ": " + why);
    }

    private static void take(Week week, String key, JsonNode value, Path out) {
        Setting setting = Setting.withKey(key);
        Table table = Stream.of(Table.values()).filter(t -> t.key.equals(key)).findAny()
                .orElse(null);
        if (key.equals(EXERCISES)) {
            if (!value.isArray()) {
                throw new IllegalArgumentException("exercises is a list, such as [\"15-lock\"]");
            }
            value.forEach(id -> week.exercises().add(Catalogue.known(id.asText())));
        } else if (table != null) {
            if (!value.isObject()) {
                throw new IllegalArgumentException("write " + key + " as [" + key + "]");
            }
            value.properties()
                    .forEach(row -> week.set(table, row.getKey(), row.getValue().asText()));
        } else if (setting == null) {
            throw new IllegalArgumentException("there is no setting “" + key + "”");
        } else if (value.isContainerNode()) {
            throw new IllegalArgumentException(key + " has one value, not several");
        } else {
            boolean isRelative = isPath(setting) && !value.asText().equals(Week.NONE);
            week.set(setting, isRelative ? out.resolve(value.asText()).toString() : value.asText());
        }
    }

    private static boolean isPath(Setting setting) {
        return setting == Setting.SUBMISSIONS || setting == Setting.STUDENTS;
    }

    public static String text(Week week, Path out) {
        var text = new StringBuilder("""
                # The settings of this week, which %s reads and saves on every run.
                # You can edit them too. Keep this file from students: it has the cohort's words.

                """.formatted(CourseCommand.of("grade")));
        for (Setting setting : Setting.values()) {
            String value = week.get(setting);
            if (value == null) continue;
            text.append(setting.key()).append(" = ").append(switch (setting) {
                case SUBMISSIONS, STUDENTS -> quoted(relative(week.path(setting), out));
                case LATE -> value + "  # percent of the maximum for each day late";
                case LATE_DAYS -> value + "  # free days for each student";
                case BUDGET -> value + "  # seconds for each submission";
                case CANVAS_LATE -> value + "  # days for whatever Canvas calls late";
                case PER_STUDENT, WITHOUT_ISOLATION -> value;
                default -> quoted(value);
            }).append('\n');
        }
        text.append(EXERCISES).append(week.exercises().stream().map(WeekFile::quoted)
                .collect(Collectors.joining(", ", " = [", "]")));
        text.append("  # what is due; [] for whatever is handed in\n");
        for (Table table : Table.values()) table(text, table, week.table(table));
        return text.toString();
    }

    /** Whether writing the file again would lose no comment. @param ours as {@link #text} has it */
    public static boolean hasOnlyOurComments(Path file, String ours) throws IOException {
        return SavedText.of(Files.readAllBytes(file)).lines().filter(line -> line.contains("#"))
                .allMatch(line -> ours.contains(line.substring(line.lastIndexOf('#')).strip()));
    }

    private static String relative(Path path, Path out) {
        String relative = out.toAbsolutePath().normalize().relativize(path).toString();
        return relative.isEmpty() ? "." : relative;
    }

    private static void table(StringBuilder text, Table table, Map<String, String> times) {
        text.append("\n[").append(table.key).append("]\n");
        String example = table == Table.DEADLINES ? "15-lock" : "Jane Doe";
        if (times.isEmpty()) text.append("# " + quoted(example) + " = \"2026-12-08T18:00\"\n");
        times.forEach((key, time) -> text.append(quoted(key) + " = " + quoted(time) + "\n"));
    }

    private static String quoted(String value) {
        var text = new StringBuilder("\"");
        value.chars().forEach(c -> text.append(c == '"' || c == '\\' ? "\\" + (char) c
                : Character.isISOControl(c) ? "\\u%04X".formatted(c) : String.valueOf((char) c)));
        return text.append('"').toString();
    }
}
