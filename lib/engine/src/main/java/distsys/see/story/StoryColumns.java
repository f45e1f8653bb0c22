package distsys.see.story;

import distsys.model.NodeId;
import distsys.see.canvas.Sheet;
import distsys.see.text.Fields;
import distsys.see.text.Lines;
import distsys.see.text.Log;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** What the states of a {@link Story} show, and how wide that is. It suits all steps, so that nothing jumps from one to the next. */
final class StoryColumns {

    /** How wide a cell of a log is: at least, at most in a long log, at most in a short one, and with its term alone. */
    private static final int LEAST = 56, MOST = 104, WIDEST = 340, NARROW = 52;
    /** No more than so many of a log's last entries fit side by side. */
    private static final int VISIBLE = 13;

    final List<NodeId> servers;
    /** Whether logs are drawn: not if all are empty throughout. */
    final boolean hasLogs;
    /** The fields that are written where no log is. */
    final List<String> fields;
    /** What the entries say, in the author's words. */
    final Set<String> entries = new TreeSet<>();
    /** In pixels. */
    int widestRole, widestField;

    private final Story of;
    private int widestEntry = LEAST;
    private long longest;

    StoryColumns(Story of) {
        this.of = of;
        servers = Lines.of(of.trace()).shown().stream().filter(of::isServer).sorted().toList();
        fields = of.options.chosenFields() != null ? of.options.chosenFields() : of.options.log() != null ? List.of() : changing();
        for (Scenes.Scene s : of.scenes().scenes) of.statesAfter(s.until()).forEach(this::measure);
        of.statesAfter(of.last()).forEach(this::measure);
        hasLogs = longest > 0 && of.options.chosenFields() == null;
    }

    private void measure(NodeId node, Map<String, String> state) {
        if (state == null || !of.isServer(node)) return;
        widestRole = Math.max(widestRole, Sheet.LANES.width("word", role(state)));
        for (String field : fields) {
            if (state.containsKey(field)) widestField = Math.max(widestField, Sheet.LANES.width("key", field(field, state)));
        }
        Log log = of.log(state.get(of.options.log()));
        if (log == null) return;
        longest = Math.max(longest, log.last());
        int icon = of.options.cast().casting.followed().isEmpty() ? 0 : 21;
        for (Log.Entry e : log.entries().subList(Math.max(0, log.entries().size() - VISIBLE), log.entries().size())) {
            entries.add(of.words(e));
            int before = e.term() < 0 ? icon : Sheet.LANES.width("word", e.number()) + 5;
            widestEntry = Math.max(widestEntry, before + Sheet.LANES.width("lb", of.words(e)) + 19);
        }
    }

    /** {@code votedFor n1}. A page cannot show more than a line of it. */
    static String field(String field, Map<String, String> state) {
        String value = state.get(field);
        return field + " " + Words.brief(value.substring(0, Math.min(400, value.length())));
    }

    /** The width of an entry, if a log has so much room. */
    int cell(int room) {
        int roomy = Math.min((room - forPointer()) / Math.clamp(longest, 1, VISIBLE), WIDEST);
        return of.options.onlyTerms() ? NARROW : Math.min(widestEntry, Math.max(MOST, roomy));
    }

    /** The room after the last entry, for the leader's mark. */
    int forPointer() {
        return of.options.marks().isEmpty() ? 0 : 44;
    }

    /** The width that the longest log needs. */
    int wholeLog() {
        return (int) Math.min(longest, 100) * (of.options.onlyTerms() ? NARROW : widestEntry) + forPointer();
    }

    /** {@code follower, term 2}. */
    String role(Map<String, String> state) {
        String value = of.options.colour() == null ? null : state.get(of.options.colour());
        String term = of.options.term() == null ? "" : of.termWords(state.get(of.options.term()));
        return value == null ? term : of.bands().palette.word(Fields.kind(value)) + (term.isEmpty() ? "" : ", " + term);
    }

    /** The fields that change in the story and are not shown otherwise; all others if no field changes. */
    private List<String> changing() {
        var all = new LinkedHashSet<String>();
        var changing = new LinkedHashSet<String>();
        for (Event e : of.trace().events()) {
            if (e.node() == null || !of.isServer(e.node())) continue;
            Set<String> names = of.trace().changes().getOrDefault(e.seq(), Map.of()).keySet();
            all.addAll(names);
            if (of.scenes().of(e.seq()) != null && e.kind() != Kind.START && e.kind() != Kind.RESTART) changing.addAll(names);
        }
        var shown = new ArrayList<>(all);
        if (!changing.isEmpty()) shown.retainAll(changing);
        shown.removeIf(field -> field.startsWith("disk[") || field.equals(of.options.colour()) || field.equals(of.options.term()));
        return shown;
    }
}
