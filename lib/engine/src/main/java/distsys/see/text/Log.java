package distsys.see.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A replicated log, read from the text of a field: {@code [Entry(term=1, command=…), …]}, or an object that holds such a list and says
 * how many entries before it are in a snapshot.
 *
 * @param before  how many entries are in the snapshot, 0 without one
 * @param entries those after it
 */
public record Log(long before, List<Entry> entries) {

    /** An entry: its term, -1 if it has none, and what it says. */
    public record Entry(long term, String words) {
        /** The term as it is written; empty if there is none. */
        public String number() {
            return term < 0 ? "" : Long.toString(term);
        }
    }

    private static final Set<String> TERMS = Set.of("term", "epoch", "view", "ballot", "round");
    private static final Set<String> ASIDE = Set.of("index", "client", "id", "from", "session");
    private static final Set<String> PREFIX = Set.of("snapshot", "included", "compacted");
    private static final Set<String> COMMANDS = Set.of("command", "operation", "op", "request", "payload", "note", "text", "what");
    private static final Set<String> VALUES = Set.of("value", "data");

    /** The log in this text; null if there is no list in it. */
    public static Log of(String text) {
        Value value = Value.of(withoutDiskNote(text));
        Value list = value.isList() ? value : null;
        long before = 0;
        for (Value.Part p : value.isList() ? List.<Value.Part>of() : value.parts()) {
            if (list == null && p.value().isList()) list = p.value();
            if (isPrefix(p.name())) before = Math.max(before, prefix(p.value()));
        }
        if (list == null) return null;
        var entries = new ArrayList<Entry>();
        for (Value.Part p : list.parts()) entries.add(entry(p.value()));
        // Terms begin with 1: an entry of term 0 is the one that learners put there so that indices begin with 1.
        if (before == 0 && !entries.isEmpty() && entries.getFirst().term() == 0) entries.removeFirst();
        return new Log(before, List.copyOf(entries));
    }

    /** The text without the note that a trace adds to an unsynced value on disk. */
    public static String withoutDiskNote(String text) {
        int note = text.lastIndexOf(" (not synced");
        return note > 0 && text.endsWith(")") ? text.substring(0, note) : text;
    }

    /** Whether a component or field of this name says how many entries are in a snapshot. */
    public static boolean isPrefix(String name) {
        String plain = Fields.plain(name);
        return !plain.contains("term") && !plain.contains("[") && PREFIX.stream().anyMatch(plain::contains);
    }

    /** How many entries such a component or field says are in a snapshot: a number, or what has an index. */
    public static long prefix(Value value) {
        if (value.number() >= 0) return value.number();
        for (Value.Part p : value.parts()) {
            if (Fields.plain(p.name()).endsWith("index") && p.value().number() > 0) return p.value().number();
        }
        return 0;
    }

    /** One element of such a list. */
    public static Entry entry(Value value) {
        long term = -1;
        String command = null;
        var rest = new ArrayList<String>();
        for (Value.Part p : value.parts()) {
            String name = p.name().toLowerCase(Locale.ROOT);
            if (TERMS.contains(name) && term < 0) term = p.value().number();
            else if ((COMMANDS.contains(name) || VALUES.contains(name)) && command == null) command = inner(p.value()).text();
            else if (!ASIDE.contains(name)) rest.add(p.value().text());
        }
        if (term < 0) return new Entry(-1, Words.brief(value.text()));
        return new Entry(term, Words.brief(command != null ? command : String.join(" ", rest)));
    }

    /** Whether a text holds a list of records with a term. */
    public static boolean isIn(String text) {
        Log log = text.contains("[") ? of(text) : null;
        return log != null && !log.entries().isEmpty() && log.entries().stream().allMatch(e -> e.term() >= 0);
    }

    /** The command itself, where it travels in a record with its client and number. */
    private static Value inner(Value command) {
        for (Value.Part p : command.parts()) if (COMMANDS.contains(p.name().toLowerCase(Locale.ROOT))) return inner(p.value());
        return command;
    }

    public long last() {
        return before + entries.size();
    }

    /** The entry with this index, from 1; null if it is not here. */
    public Entry at(long index) {
        return index <= before || index > last() ? null : entries.get((int) (index - before - 1));
    }

    /** What a map from nodes to indices, or an index of one's own, says; -1 if nothing. */
    public static long index(Map<String, String> state, String field, String node) {
        if (field == null || !state.containsKey(field)) return -1;
        Value value = Value.of(state.get(field));
        if (node == null) return value.number();
        Value of = value.part(node);
        return of == null ? -1 : of.number();
    }
}
