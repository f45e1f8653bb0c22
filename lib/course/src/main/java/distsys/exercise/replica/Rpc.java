package distsys.exercise.replica;

import distsys.trace.Event;
import distsys.trace.MessageText;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One of the skeleton's messages. A message with other fields may mean something else, so it counts as {@link #OTHER}. */
record Rpc(MessageText text) {

    static final Rpc OTHER = new Rpc(MessageText.of(""));

    /** By type, the names that its fields may have. A snapshot's are the skeleton's, or those of the paper's figure 13. */
    private static final Map<String, List<Set<String>>> SKELETON = Map.of(
            "RequestVote", List.of(Set.of("term", "lastLogIndex", "lastLogTerm")),
            "Vote", List.of(Set.of("term", "granted")),
            "AppendEntries", List.of(Set.of("term", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit")),
            "Appended", List.of(Set.of("term", "success", "index")),
            "InstallSnapshot", List.of(Set.of("term", "index", "lastTerm", "snapshot"),
                    Set.of("term", "lastIncludedIndex", "lastIncludedTerm", "snapshot")));

    static Rpc of(Event e) {
        if (!e.isMessage() || !SKELETON.containsKey(e.type())) return OTHER;
        MessageText text = e.message();
        return SKELETON.get(e.type()).contains(text.names()) ? new Rpc(text) : OTHER;
    }

    /** Whether the skeleton has no message of this name. */
    static boolean hasOtherType(Event message) {
        return !SKELETON.containsKey(message.type());
    }

    boolean is(String type) {
        return text.type().equals(type);
    }

    /** Whether only a leader sends it. */
    boolean isFromLeader() {
        return is("AppendEntries") || is("InstallSnapshot");
    }

    int number(String field) {
        return Fields.number(text, field);
    }

    int term() {
        return number("term");
    }

    /** Whether it grants a vote or reports a success. */
    boolean agrees() {
        return is("Vote") && text.text("granted").equals("true") || is("Appended") && text.text("success").equals("true");
    }

    /** Null if it has no entries that can be read. */
    List<Integer> entryTerms() {
        return text.has("entries") ? Fields.termsOf(text.text("entries")) : null;
    }
}
