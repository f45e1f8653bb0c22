package distsys.classroom.roster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.classroom.files.Csv.Row;
import distsys.classroom.week.Layout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("No student vanishes from a list, or is taken for another, without notice")
class RosterMatchingTest {

    private static Roster roster(String lines) {
        return Roster.of(lines.replace('/', '\n'));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            `OrgDefinedId,Username,End-of-Line Indicator/#007,#ana,#/#008,#ben,#`  | 007; 008              |
            `Username,First Name,Last Name/#ana,Ana,Diaz/#ben,Ben,Ito`             | Ana Diaz; Ben Ito     |
            `#ana/#ben`                                                            | ana; ben              |
            `ID,Name/#7,Ana Diaz/8,Ben Ito/9,Cy Orr`                               | Ben Ito; Cy Orr       | skipped row 2 (“#7,
            `1001/#1002/1003`                                                      | 1001; 1003            | skipped row 2 (“#1002”)
            `1001/#1002`                                                           | 1001                  | skipped row 2 (“#1002”)
            `#1001/#1002/1003`                                                     | 1001; 1002; 1003      | are students, not comments
            `# autumn/#1001`                                                       | 1001                  | skipped row 1 (“# autumn”)
            `# autumn/Ana Diaz/Ben Ito`                                            | Ana Diaz; Ben Ito     | skipped row 1 (“# autumn”)
            `ana/#ben/cy`                                                          | ana; cy               | skipped row 2 (“#ben”)
            Name,ID/---,---/Li Na,7                                                | Li Na                 | skipped row 2
            Li Na/Li Na                                                            | Li Na (#1); Li Na (#2) |
            Li Na/LI NA                                                            | Li Na (#1); LI NA (#2) |
            Name,Group/Li Na,2/Li Na,2                                             | Li Na (#1); Li Na (#2) |
            Name,ID/Li Na,7/Li Na,7                                                | Li Na                 | which repeats row 2
            LastName,FirstName,ID,Section/,Sukarno,7,A/Ito,Ben,8,A                 | Sukarno; Ito, Ben     |
            Name,Room/Ana,"1/Ben,2/Cy,3"/Di,4                                      | Ana; Di               | spans several lines
            """)
    void everyRowIsAStudentOrIsNamed(String lines, String students, String notice) {
        Roster roster = roster(lines);
        assertEquals(students, String.join("; ", Rosters.names(roster)));
        if (notice == null) assertFalse(roster.description().contains("skipped"), roster.description());
        else assertTrue(roster.description().contains(notice), roster.description());
    }

    @Test void rowsWithTheSameIdAreNamedOnce() {
        Roster roster = roster("Name,ID,Email/Ana Diaz,7,a@x.edu/Ben Ito,8,-/Cy Orr,,-/Di Wu,,/Ana Dias,7,A@x.edu");
        assertTrue(roster.description().endsWith("”); rows 2 and 6 have the same ID, but count as two students"), roster.description());
        assertTrue(roster.isAmbiguous("7"));
    }

    @Test void aPartnerIsNotTheStudent() {
        Roster roster = roster("First name,Last name,Lab partner/Ana,Diaz,Ben Ito/Ben,Ito,Cy Orr");
        assertEquals("Ben Ito", roster.name(roster.row("Ben Ito")));
        assertNull(roster.row("Cy Orr"));
        assertEquals(List.of("Ben", "Ito"), roster.ownCells(roster.row("Ben Ito")));
    }

    @Test void creditsAreNotAStudentsNumber() {
        assertNull(roster("Name,Credits,Quiz Points Grade/Ana Diaz,30,30").row("orrcy_30"));
    }

    @Test void aMatchThatMayBeACoincidenceIsNone() {
        Roster roster = roster("Name,ID,GitHub/Ana Diaz,30,adz/Ben Ito,123456,bito");
        assertEquals(List.of("stranger", "orrcy_30"), Rosters.strangers(roster,
                List.of("Ana Diaz", "diazana_30", "30", "hw_123456", "Ben Ito_9", "stranger", "orrcy_30", "bito")));
        assertEquals(List.of("bito as Ben Ito"), new ClassList(List.of("30", "bito"), Layout.STUDENT, roster).matchedByLogin());
    }

    @Test void aWholeCellBeatsTheStartOfAnotherStudentsAddress() {
        Roster roster = roster("Name,Email,GitHub/Bo Kim,bkim@x.edu,bok/Bea Kim,bea@x.edu,bkim");
        assertEquals("Bea Kim", roster.name(roster.row("bkim")));
        assertEquals(List.of("bkim as Bea Kim"), new ClassList(List.of("bea", "bkim"), Layout.STUDENT, roster).matchedByLogin());
    }

    @Test void canvassLoginsAndStudentNumbersAreKnownColumns() {
        Roster roster = roster("Student,ID,SIS User ID,SIS Login ID,Section/Points Possible,,,,/Ana Diaz,7,s81,adz,A");
        assertEquals(List.of(), Rosters.strangers(roster, List.of("adz", "s81")));
        assertEquals(List.of(), new ClassList(List.of("adz", "s81"), Layout.STUDENT, roster).matchedByLogin());
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Name,Group/LI NA,1/Li Na,2/Li Na,3                   | Li Na (#1)      | 3
            Name,Group/LI NA,1/Li Na,2/Li Na,3                   | Li Na (#2)      | 4
            Name,Group/LI NA,1/Li Na,2/Li Na,3                   | LI NA (#3)      | 2
            Name,Group/Li Na,2/Li Na,2/Li Na,3                   | Li Na (#1)      | 2
            Name,Group/Li Na,2/Li Na,2/Li Na,3                   | Li Na (#2)      | 4
            Name,Group/Li Na,2/Li Na,2/Li Na,3                   | Li Na (#3)      | 3
            Name,ID,Group/LI NA,7,1/LI NA,8,1/Li Na,,2/Li Na,,3  | Li Na (#1)      | 4
            Name,SIS Login ID/Li Na,lna/Li Na,nli                | Li Na (#2)      | 3
            Name,SIS User ID,Email/Li Na,7,a@x.edu/Li Na,8,b@x.edu | Li Na (b@x.edu) | 3
            Name,OrgDefinedId,Username/Li Na,7,lna/Li Na,8,nli   | Li Na (nli)     | 3
            Name,ID/Li Na,#7/Li Na,#8                            | Li Na (#8)      | 3
            Name,ID/Li Na,#2/Li Na,#1                            | Li Na (#1)      | 3
            SIS Login ID,Username/lna,lina/nli,nali              | nli, nali       | 3
            """)
    void namesakesKeepTheNamesOfEarlierReleases(String lines, String name, int number) {
        Roster roster = roster(lines);
        Row row = roster.row(name);
        assertEquals(number, row.number());
        assertEquals(name, roster.name(row));
    }

    @Test void aNamesakeIsFoundByAnyOfTheirIds() {
        Roster roster = roster("Name,SIS User ID,Email/Li Na,7,a@x.edu/Li Na,8,b@x.edu");
        for (String folder : List.of("8", "Li Na_8", "b@x.edu")) assertEquals(3, roster.row(folder).number(), folder);
    }

    private record Student(String first, String last, int id) {
        String name() {
            return first + " " + last;
        }

        String cell(String title, Student other, String mark) {
            return switch (title) {
                case "Name" -> name();
                case "First name" -> first;
                case "Last name" -> last;
                case "OrgDefinedId" -> mark + id;
                case "Partner", "Buddy" -> other.name();
                default -> Integer.toString(other.id);
            };
        }
    }

    @Test @DisplayName("with namesakes, marked ids, and columns that hold other students' names and numbers")
    void randomClasses() {
        var random = new Random(1);
        for (int round = 0; round < Depth.of(150, 5_000); round++) {
            List<Student> school = IntStream.range(10, 18).mapToObj(id -> new Student(List.of("Ana", "Ben", "Li").get(random.nextInt(3)),
                    List.of("Diaz", "Ito", "Na", "Orr").get(random.nextInt(4)), id)).toList();
            List<Student> listed = school.subList(0, 2 + random.nextInt(4));
            var titles = new ArrayList<>(random.nextBoolean() ? List.of("Name") : List.of("First name", "Last name"));
            for (String more : List.of("OrgDefinedId", "Partner", "Buddy", "Credits", "Seat")) if (random.nextBoolean()) titles.add(more);
            Collections.shuffle(titles, random);
            String mark = random.nextBoolean() ? "#" : "";
            var text = new StringBuilder(String.join(",", titles));
            for (Student student : listed) {
                Student other = school.get(random.nextInt(school.size()));
                text.append('\n').append(titles.stream().map(title -> student.cell(title, other, mark)).collect(Collectors.joining(",")));
            }
            assertAllAccountedFor(text.toString(), school, listed);
        }
    }

    private static void assertAllAccountedFor(String text, List<Student> school, List<Student> listed) {
        Roster roster = Roster.of(text);
        assertEquals(listed.size(), Set.copyOf(Rosters.names(roster)).size(), text);
        for (Row row : roster.rows()) assertEquals(row, roster.row(roster.name(row)), text);
        for (Student student : school) {
            long namesakes = listed.stream().filter(other -> other.name().equals(student.name())).count();
            if (listed.contains(student) && namesakes == 1) {
                assertEquals(roster.rows().get(listed.indexOf(student)), roster.row(student.name()), text);
            }
            String number = "_" + student.id;
            for (String folder : List.of(student.name(), student.name() + number, student.last + student.first + number)) {
                Row row = roster.ownerOf(folder, Layout.STUDENT);
                boolean isRight = row == null || listed.get(roster.rows().indexOf(row)).name().equals(student.name());
                assertTrue(isRight, folder + " in\n" + text);
            }
        }
    }
}
