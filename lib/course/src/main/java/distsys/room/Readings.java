package distsys.room;

import distsys.see.Grid;
import distsys.see.Grid.Cell;
import distsys.see.Shown;
import distsys.trace.Plural;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** All texts that the course reads, to be searched. */
public final class Readings {

    /**
     * A text.
     *
     * @param lesson    the number of the lesson that reads it; 70 if none does
     * @param minutes   how long it takes
     * @param afterwards what one can do then
     */
    public record Reading(String lesson, int minutes, String title, String who, String address, String afterwards) {}

    private static final List<Reading> ALL = lines("readings.txt").map(line -> {
        String[] part = line.split("\t");
        return new Reading(part[0], Integer.parseInt(part[1]), part[2], part[3], part[4], part[5]);
    }).toList();

    private Readings() {}

    static java.util.stream.Stream<String> lines(String resource) {
        try (InputStream file = Readings.class.getResourceAsStream(resource)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Every text. */
    public static List<Reading> all() {
        return ALL;
    }

    /**
     * Those that have all these words somewhere: in the title, the authors, the lesson's number or what one can do afterwards. All, if no
     * word is given.
     */
    public static Shown about(String... words) {
        List<Reading> found = ALL.stream().filter(reading -> Arrays.stream(words).flatMap(word -> Arrays.stream(word.split("\\s+")))
                .allMatch(word -> text(reading).contains(word.toLowerCase(Locale.ROOT)))).toList();
        int minutes = found.stream().mapToInt(Reading::minutes).sum();
        Grid table = Grid.of(Plural.of(found.size(), "text") + ", " + minutes / 60 + " h " + minutes % 60 + " min",
                words.length == 0 ? "texts without a lesson of their own are listed under lesson 70" : "about "
                        + String.join(" ", words))
                .heads("title", List.of("who", "minutes", "lesson", "afterwards you can", "address"));
        for (Reading r : found) {
            table = table.row(r.title(),
                    List.of(Cell.wide(r.who()), Cell.of(Integer.toString(r.minutes())), Cell.of(r.lesson()), Cell.wide(r.afterwards()),
                    Cell.link(r.address())));
        }
        return table;
    }

    private static String text(Reading r) {
        return String.join(" ", r.lesson(), r.title(), r.who(), r.afterwards()).toLowerCase(Locale.ROOT);
    }

    /** Whether the course has this text, for those who look for one that it lacks: the title, or a part of it that is not too short. */
    public static String has(String title) {
        String wanted = title == null ? "" : plain(title);
        if (wanted.length() < 8) return "Give more of the title.";
        return ALL.stream().filter(r -> plain(r.title()).contains(wanted) || wanted.contains(plain(r.title()))).findFirst()
                .map(r -> "It is here: " + r.title() + ", " + r.who() + (r.lesson().equals("70") ? "." : ", lesson " + r.lesson() + "."))
                .orElse("The course does not have it: you have found a new one.");
    }

    private static String plain(String title) {
        return title.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]+", " ").strip();
    }
}
