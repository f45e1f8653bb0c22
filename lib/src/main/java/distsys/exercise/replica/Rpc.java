package distsys.exercise.replica;

import distsys.trace.Event;
import distsys.trace.MessageText;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One of the skeleton's messages. A message with other fields may mean something else, so it counts as {@link #OTHER}. */
record Rpc(MessageText text) {

    static final Rpc OTHER = new Rpc(MessageText.of(""));

    private static final Map<String, Set<String>> SKELETON = Map.of(
            "RequestVote", Set.of("term", "lastLogIndex", "lastLogTerm"),
            "Vote", Set.of("term", "granted"),
            "AppendEntries", Set.of("term", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit"),
            "Appended", Set.of("term", "success", "index"));

    static Rpc of(Event e) {
        if (!e.isMessage() || !SKELETON.containsKey(e.type())) return OTHER;
        MessageText text = e.message();
        return text.names().equals(SKELETON.get(e.type())) ? new Rpc(text) : OTHER;
    }

    boolean is(String type) {
        return text.type().equals(type);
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
