package distsys.exercise.replica;

import distsys.model.NodeId;
import distsys.trace.MessageText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A server's fields at one moment, read by the skeleton's names. An answer need not use those, so each value may be {@link #UNKNOWN}.
 *
 * @param terms of the entries in the list {@code log}; null if that cannot be read
 */
record Fields(Map<String, String> texts, List<Integer> terms) {

    static final int UNKNOWN = -1;
    static final Fields NONE = new Fields(Map.of(), null);

    private static final List<String> NAMES = List.of("role", "currentTerm", "votedFor", "votes", "commitIndex", "matchIndex",
            "snapshotIndex", "snapshotTerm");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    Fields with(Map<String, String> changes) {
        if (changes.isEmpty()) return this;
        var all = new HashMap<>(texts);
        for (String name : NAMES) if (changes.containsKey(name)) all.put(name, changes.get(name));
        return new Fields(all, changes.containsKey("log") ? termsOf(changes.get("log")) : terms);
    }

    /** Null unless this is a list of entries. One of term 0 is a placeholder, which shifts all indexes. */
    static List<Integer> termsOf(String list) {
        MessageText wrapped = MessageText.of("Log(entries=" + list + ")");
        if (list == null || !list.startsWith("[") || !wrapped.has("entries")) return null;
        List<Integer> terms = wrapped.parts("entries").stream().map(entry -> number(entry, "term")).toList();
        return terms.stream().allMatch(term -> term > 0) ? terms : null;
    }

    static int number(MessageText message, String field) {
        return message.has(field) ? parsed(message.text(field)) : UNKNOWN;
    }

    private static int parsed(String text) {
        return NUMBER.matcher(text).matches() ? Integer.parseInt(text) : UNKNOWN;
    }

    int number(String name) {
        return parsed(text(name));
    }

    /** Empty if there is no such field. */
    String text(String name) {
        return Objects.requireNonNullElse(texts.get(name), "");
    }

    int term() {
        return number("currentTerm");
    }

    boolean leads() {
        return text("role").equals("LEADER");
    }

    /** The candidate's name; empty if there is none. */
    String vote() {
        return text("votedFor").matches("n\\d+") ? text("votedFor") : "";
    }

    int matchIndex(NodeId follower) {
        Matcher value = Pattern.compile("\\b" + follower.name() + "(?:=|: )(\\d+)").matcher(text("matchIndex"));
        return value.find() ? parsed(value.group(1)) : UNKNOWN;
    }

    boolean hasLog() {
        return terms != null;
    }

    int snapshotIndex() {
        return Math.max(0, number("snapshotIndex"));
    }

    int lastIndex() {
        return hasLog() ? snapshotIndex() + terms.size() : UNKNOWN;
    }

    int termAt(int index) {
        if (index < snapshotIndex() || index > lastIndex()) return UNKNOWN;
        if (index == snapshotIndex()) return index == 0 ? 0 : number("snapshotTerm");
        return terms.get(index - snapshotIndex() - 1);
    }

    int lastTerm() {
        return termAt(lastIndex());
    }
}
