package distsys.classroom.roster;

import distsys.classroom.week.Layout;
import java.util.List;

/** What the tests ask of a list of students. */
final class Rosters {

    private Rosters() {}

    static List<String> names(Roster roster) {
        return roster.students().stream().map(roster::name).toList();
    }

    /** The uploads that are nobody's. */
    static List<String> strangers(Roster roster, List<String> uploads) {
        return uploads.stream().filter(one -> roster.ownerOf(one, Layout.STUDENT) == null).toList();
    }
}
