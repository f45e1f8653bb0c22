package distsys.wild;

import distsys.wild.Said.Word;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the lines of a ScaleCube member's log that say what it holds another member for. They are those of its class
 * MembershipProtocolImpl, version 2.7.7; a member stands there as {@code default:n4:5623df624d744695@127.0.0.1:19004}.
 */
final class ScaleCubeLog {

    private static final String MEMBER = "[^:\\s]*:([^:\\s]+):[^\\s,]+";
    private static final List<Form> FORMS = List.of(
            // it has not answered this member, nor its helpers
            form(Word.SUSPECT, "\\[onFailureDetectorEvent] .* FailureDetectorEvent\\[member=" + MEMBER + ", status=SUSPECT]"),
            // others say that it has not answered them
            form(Word.SUSPECT, " Received membership gossip: \\{m: " + MEMBER + ", s: SUSPECT, .*"),
            form(Word.DEAD, " Declare SUSPECTED member \\{m: " + MEMBER + ", .* as DEAD by timeout"),
            form(Word.DEAD, "\\[publishEvent] MembershipEvent\\[type=REMOVED, member=" + MEMBER + ", .*"),
            form(Word.LEFT, "\\[publishEvent] MembershipEvent\\[type=LEAVING, member=" + MEMBER + ", .*"),
            form(Word.ALIVE, "\\[publishEvent] MembershipEvent\\[type=ADDED, member=" + MEMBER + ", .*"),
            form(Word.REFUTED, "\\[updateMembership].* Updating incarnation, local record .*"));

    private static final Pattern BEFORE = Pattern.compile("^.*? - \\[[^]]*]\\s*");

    private ScaleCubeLog() {}

    private static Form form(Word word, String text) {
        return new Form(word, Pattern.compile(".* - \\[[^]]*]" + text));
    }

    /** What the line says about members; null if nothing. */
    static Said read(String line) {
        return Form.read(line, FORMS, BEFORE);
    }
}
