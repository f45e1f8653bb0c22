package distsys.wild;

import distsys.wild.Said.Word;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the lines of a Serf agent's log that say what it holds another member for. Most lines are about something else. */
final class SerfLog {

    private static final List<Form> FORMS = List.of(
            // hashicorp/memberlist, state.go, probeNode: nobody could reach it, neither this member nor its helpers
            form(Word.SUSPECT, "memberlist: Suspect (\\S+) has failed, no acks received"),
            // state.go, suspectNode: the time to refute is over
            form(Word.DEAD, "memberlist: Marking (\\S+) as failed, suspect timeout reached.*"),
            // state.go, suspectNode and deadNode, where the name is one's own
            form(Word.REFUTED, "memberlist: Refuting a (?:suspect|dead) message \\(from: \\S+\\)"),
            // hashicorp/serf, serf/serf.go, handleNodeLeave: dead by one's own verdict or another's
            form(Word.DEAD, "serf: EventMemberFailed: (\\S+) .*"),
            form(Word.LEFT, "serf: EventMemberLeave: (\\S+) .*"),
            // serf/serf.go, handleNodeJoin: new, or back
            form(Word.ALIVE, "serf: EventMemberJoin: (\\S+) .*"));

    /** What Go's log puts before each line. */
    private static final Pattern DATE = Pattern.compile("^\\s*\\d{4}/\\d\\d/\\d\\d \\d\\d:\\d\\d:\\d\\d\\s+");

    private SerfLog() {}

    private static Form form(Word word, String text) {
        return new Form(word, Pattern.compile(".*\\[[A-Z]+] +" + text));
    }

    /** What the line says about members; null if nothing. */
    static Said read(String line) {
        return Form.read(line, FORMS, DATE);
    }
}
