package distsys.classroom.roster;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * What a column in a list of students holds, judged by its English or German title. Canvas's titles are in csv_data in
 * lib/gradebook_exporter.rb of instructure/canvas-lms; Moodle's are those of its participant list and its grading worksheet;
 * Brightspace's are in https://community.d2l.com/brightspace/kb/articles/3538-importing-grades.
 */
enum RosterColumn {

    FIRST_NAME("firstname firstnames first givenname givennames forename vorname vornamen"),
    LAST_NAME("lastname last surname familyname nachname familienname"),
    NAME("name names fullname student students studentname vollständigername namevorname nachnamevorname"),
    IDENTIFIER("id identifier idnumber studentid studentnumber sid netid username login email emailaddress orgdefinedid "
            + "sisuserid sisloginid idnummer matrikelnummer matrikelnr matrnr mtknr anmeldename benutzername emailadresse"),
    /** A running number, a group or a score, which must not be mistaken for a student's number. */
    UNRELATED("# no nr lfdnr group groups gruppe gruppen semester fachsemester team section year ects note"),
    /** Its title contains one of these words. It names someone else, so it never identifies the row's student. */
    OTHER_PERSON("partner teammate tutor mentor advisor adviser supervisor instructor betreuer dozent"),
    UNKNOWN("");

    /** Brightspace calls a column of marks "Quiz 1 Points Grade". */
    private static final List<String> SCORES = List.of("points", "punkte", "grade", "score", "credit");
    /** Earlier releases did not know these identifiers. List any new one here too, or it changes the names in gradebooks. */
    private static final List<String> ONLY_FOR_MATCHING = List.of("orgdefinedid", "sisuserid", "sisloginid");

    private final List<String> titles;

    RosterColumn(String titles) {
        this.titles = List.of(titles.split(" "));
    }

    /** Ignores case, spaces and punctuation. */
    static RosterColumn of(String title) {
        String key = key(title);
        if (OTHER_PERSON.titles.stream().anyMatch(key::contains)) return OTHER_PERSON;
        if (SCORES.stream().anyMatch(key::contains)) return UNRELATED;
        return Arrays.stream(values()).filter(column -> column.titles.contains(key)).findFirst().orElse(UNKNOWN);
    }

    /** Whether the gradebook may use this column to tell students with the same name apart. */
    static boolean labelsNamesakes(String title) {
        return of(title) == IDENTIFIER && !ONLY_FOR_MATCHING.contains(key(title));
    }

    private static String key(String title) {
        return Normalizer.normalize(title, Normalizer.Form.NFC).toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}#]", "");
    }

    boolean identifies() {
        return this != UNRELATED && this != OTHER_PERSON && this != UNKNOWN;
    }
}
