package distsys.classroom.roster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.classroom.roster.Roster.Kind;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A list of students")
class RosterTest {

    private record Student(String first, String last, int id) {

        String fill(String template) {
            return template.replace("$F", first).replace("$L", last).replace("$N", Integer.toString(id));
        }
    }

    /** Templates, with | between cells, for the header, a student's row, their name in the gradebook, and their folder. */
    private record Format(Kind kind, String header, String row, String name, String folder) {}

    private static final List<Format> FORMATS = List.of(
            new Format(Kind.CANVAS, "Student|ID|SIS Login ID|Section|Quiz (7)\n||||Manual Posting\n    Points Possible||||10,00",
                    "$L, $F|$N|u$N|Lab 1|7,50", "$L, $F", "name_$N"),
            new Format(Kind.CANVAS, "LastName|FirstName|ID|SIS Login ID|Section\n    Points Possible||||",
                    "$L|$F|$N|u$N|Lab 1", "$L, $F", "name_$N"),
            new Format(Kind.MOODLE, "Identifier|Full name|Grade|Last modified (grade)", "Participant $N|$F $L||-", "$F $L", "$F $L_$N"),
            new Format(Kind.MOODLE, "ID|Vollständiger Name|Bewertung|Zuletzt geändert (Bewertung)", "Teilnehmer/in$N|$F $L||-", "$F $L",
                    "$F $L_$N"),
            new Format(Kind.LIST, "First name|Last name|Email address|Role", "$F|$L|u$N@example.org|Student", "$F $L", "$F $L_11"),
            new Format(Kind.LIST, "Vorname|Nachname|ID-Nummer|E-Mail-Adresse", "$F|$L|$N|u$N@example.org", "$F $L", "$F $L_11"),
            new Format(Kind.LIST, "Nachname|Matrikelnummer|Vorname", "$L|$N|$F", "$L, $F", "$L, $F"),
            new Format(Kind.LIST, "OrgDefinedId|Username|Last Name|First Name|Quiz Points Grade|End-of-Line Indicator",
                    "#$N|#u$N|$L|$F|7|#", "$L, $F", "u$N"),
            new Format(Kind.LIST, "#|Name|Vorname", "$N|$L|$F", "$L, $F", "$L $F"),
            new Format(Kind.LIST, "|Matr.-Nr.|Name, Vorname", "|$N|$L, $F", "$L, $F", "$N"));
    private static final List<Student> STUDENTS = List.of(new Student("Jörg", "Beispiel", 11), new Student("Jürg", "Beispiel", 12),
            new Student("Jörg", "Groß", 13), new Student("Işık", "Deneme", 14), new Student("Mary Ann", "O'Doe-Roe", 15));

    @Test @DisplayName("is read correctly or refused with the cause, however Canvas, Moodle or Excel has saved it")
    void variants(@TempDir Path folder) throws IOException {
        var random = new Random(1);
        for (int i = 0; i < Depth.of(90, 900); i++) {
            Format format = FORMATS.get(i % FORMATS.size());
            var students = new ArrayList<>(STUDENTS);
            Collections.shuffle(students, random);
            students.subList(1 + random.nextInt(students.size()), students.size()).clear();
            String text = save(format, students, random), encoding = pick(random, "UTF-8", "UTF-8", "x-UTF-16LE-BOM", "windows-1252");
            Charset charset = Charset.forName(encoding);
            String mark = encoding.equals("UTF-8") ? pick(random, "", "\uFEFF") : "";
            Path file = Files.write(folder.resolve("list.csv"), (mark + text).getBytes(charset));
            boolean isIntact = charset.newEncoder().canEncode(text);
            if (!isIntact && format.kind() != Kind.CANVAS) {
                String message = assertThrows(IllegalArgumentException.class, () -> Roster.read(file), text).getMessage();
                assertTrue(message.contains("has lost letters"), message);
                continue;
            }
            Roster roster = Roster.read(file);
            assertEquals(format.kind(), roster.kind(), text);
            List<String> names = students.stream().map(s -> new String(s.fill(format.name()).getBytes(charset), charset)).toList();
            assertEquals(names, Rosters.names(roster), text);
            assertEquals(names, students.stream().map(s -> roster.name(roster.row(s.fill(format.folder())))).toList(), text);
            if (!isIntact) continue;
            assertEquals(names, students.stream().map(s -> s.fill("$F $L").toUpperCase(Locale.ROOT)).map(roster::row).map(roster::name)
                    .toList(), text);
        }
    }

    private static String save(Format format, List<Student> students, Random random) {
        String delimiter = pick(random, ",", ";", "\t"), end = pick(random, "\n", "\r\n", "\r"), padding = pick(random, "", "||");
        boolean quotesAll = random.nextBoolean();
        String table = pick(random, "", "Students\n", "Verteilte Systeme, Winter; Gruppe 1\n\n", "Kurs:|VS\nStand:|01.12.2026\n")
                + format.header() + "\n"
                + students.stream().map(s -> s.fill(format.row()) + pick(random, "\n", "\n", "\n||\n")).collect(Collectors.joining())
                + pick(random, "", "\n", "Summe||5", "Exported: 1 December");
        return pick(random, "", "", "sep=" + delimiter + end) + table.lines().map(line -> Arrays.stream((line + padding).split("\\|", -1))
                .map(cell -> quotesAll || cell.contains(delimiter) ? '"' + cell + '"' : cell).collect(Collectors.joining(delimiter)))
                .collect(Collectors.joining(end)) + pick(random, "", end);
    }

    private static String pick(Random random, String... options) {
        return options[random.nextInt(options.length)];
    }

    @ParameterizedTest(name = "{0}") @DisplayName("is refused if it is unclear:")
    @CsvSource(delimiter = '|', textBlock = """
            Doe;Jane/Nachname;Vorname/Roe;Bob    | row 1 (“Doe, Jane”) may be a student
            Nom;Numéro/Doe;11/Roe;12             | row 1 (“Nom, Numéro”) looks like neither
            Winter term/Doe;Jane/Roe;Bob         | row 1 (“Winter term”) looks like neither
            Name,ID/"Jane Doe,11/Bob Roe,12      | closing quotation mark
            Name,ID/Jane Doe,"11/Bob Roe,12      | closing quotation mark
            /                                    | is empty
            """)
    void refused(String lines, String cause) {
        String message = assertThrows(IllegalArgumentException.class, () -> Roster.of(lines.replace('/', '\n'))).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @ParameterizedTest @ValueSource(strings = {"name\nJane Doe\nRoe, Bob", "Jane Doe\nBob Roe\n",
            "\"Surname\";\"First name\"\nDoe;Jane\nRoe;Bob\n",
            "id\tname\n12\tJane Doe\n13\tBob  Roe", "email\njane doe@example.org\nbob roe@example.org"})
    @DisplayName("finds everybody in the class, whatever form it has")
    void forms(String text) {
        Roster roster = Roster.of(text);
        assertEquals(2, roster.rows().size());
        assertEquals(List.of("Kim Poe", "Jane Do"), Rosters.strangers(roster, List.of("Jane Doe_12", "bob roe", "Kim Poe", "Jane Do")));
    }

    @Test @DisplayName("is not looked for in a spreadsheet's own file")
    void noText(@TempDir Path place) throws Exception {
        Path file = Files.write(place.resolve("class.xlsx"), new byte[] {'P', 'K', 3, 4, 20, 0, 6, 0, 8, 0});
        var refused = assertThrows(IllegalArgumentException.class, () -> Roster.read(file));
        assertTrue(refused.getMessage().endsWith("save it as CSV UTF-8."), refused.getMessage());
    }

    @Test @DisplayName("says which row it took as the header")
    void description() {
        assertEquals("1 student in the list; the header is row 3 (“Name, Vorname”); skipped row 1 (“Winter term”)",
                Roster.of("Winter term\n\nName;Vorname\nDoe;Jane\n").description());
        assertEquals("2 students in the list; no header, so row 1 (“Jane Doe, Student”) is a student",
                Roster.of("Jane Doe,Student\nBob Roe,Student\n").description());
    }

    @Test @DisplayName("does not take a student for the header")
    void namedLikeATitle() {
        assertEquals(List.of("ann", "sid", "tom"), Rosters.names(Roster.of("ann\nsid\ntom")));
        assertEquals(List.of("Last, Jane", "Roe, Bob"), Rosters.names(Roster.of("Last;Jane\nRoe;Bob")));
        assertEquals(List.of("Roe, Bob"), Rosters.names(Roster.of("Last;First\nRoe;Bob")));
    }

    @Test @DisplayName("does not give a student's row to someone else whose folder happens to have the same number")
    void sameNumber() {
        Roster roster = Roster.of("First name,Last name,Login\nJane,Doe,jdoe12");
        assertEquals(List.of("Kim Poe_12", "poekim_12"), Rosters.strangers(roster, List.of("Kim Poe_12", "poekim_12", "doejane_12")));
    }

    @Test @DisplayName("keeps namesakes apart, and does not guess between them")
    void namesakes() {
        Roster roster = Roster.of("First name,Last name,ID\nJane,Doe,11\nJane,Doe,12\nBob,Roe,jane");
        assertEquals(List.of("Jane Doe (11)", "Jane Doe (12)", "Bob Roe"), Rosters.names(roster));
        assertNull(roster.row("Jane Doe"));
        assertEquals("Jane Doe (12)", roster.name(roster.row("Jane Doe_12")));
        assertEquals("Bob Roe", roster.name(roster.row("jane")), "a login counts for more than a first name");
    }
}
