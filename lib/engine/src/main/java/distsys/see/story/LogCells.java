package distsys.see.story;

import distsys.model.NodeId;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Palette;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.Tone;
import distsys.see.cast.Casting;
import distsys.see.cast.LogEntry;
import distsys.see.text.Fields;
import distsys.see.text.Log;
import distsys.see.text.Value;
import java.util.List;
import java.util.Map;

/** The servers' logs at one step of a story, with equal indexes in one column. */
final class LogCells {

    static final int HEIGHT = 28, POINTERS = 15;
    /** The width of the cell that stands for all entries that have no room. */
    private static final int EARLIER = 64;
    private static final Sheet SHEET = Sheet.LANES;

    private final Story of;
    private final Map<NodeId, Map<String, String>> states;
    private final int cell;
    private final boolean isViolated;
    private NodeId leader;
    private Log leaders;
    private long first = 1, last;
    /** Whether an entry that has been drawn is not committed, and whether one differs. */
    boolean hasOpen, hasDiffering;

    /** @param cell the width of one, in pixels, and {@code room} that of a whole log */
    LogCells(Story of, long seq, Map<NodeId, Map<String, String>> states, int cell, int room) {
        this.of = of;
        this.states = states;
        this.cell = cell;
        isViolated = of.isViolatedBy(seq);
        long highest = Long.MIN_VALUE;
        for (NodeId node : of.columns().servers) {
            Map<String, String> state = states.get(node);
            if (state == null) continue;
            if (log(state) != null) last = Math.max(last, log(state).last());
            String part = of.options.part() == null ? null : state.get(of.options.part());
            if (part == null || !Palette.isLeader(Fields.kind(part))) continue;
            // After a partition, an old leader may still think that it leads.
            long term = of.options.term() == null ? 0 : Log.index(state, of.options.term(), null);
            if (term <= highest) continue;
            highest = term;
            leader = node;
            leaders = log(state);
        }
        int forEntries = room - of.columns().forPointer();
        if (last * cell > forEntries) first = last + 1 - Math.max(1, (forEntries - EARLIER) / cell);
    }

    private Log log(Map<String, String> state) {
        return of.log(state.get(of.options.log()));
    }

    private int x(long index) {
        return (first > 1 ? EARLIER : 0) + (int) (index - first) * cell;
    }

    /** The indexes, with their base line at y = 0. */
    void drawIndexes(Canvas canvas) {
        for (long index = first; index <= last; index++) {
            canvas.text("axis", x(index) + 6, 0, Long.toString(index));
        }
    }

    /** From the origin. Returns false if the node has no log. */
    boolean draw(Canvas canvas, NodeId node) {
        Map<String, String> state = states.get(node);
        Log log = log(state);
        if (log == null) return false;
        String field = of.options.commit();
        long commit = field == null ? Long.MAX_VALUE : Log.index(state, field, null);
        if (log.last() == 0) canvas.text("axis", 0, 18, "empty log");
        else drawEarlier(canvas, log, state);
        for (long index = Math.max(first, log.before() + 1); index <= log.last(); index++) {
            entry(canvas, x(index), log.at(index), index <= commit, differs(node, log, index));
        }
        for (String mark : of.options.marks()) {
            long own = Log.index(state, mark, null);
            if (own >= 0 && own != commit) pointer(canvas, own, mark);
            if (leader == null || node.equals(leader)) continue;
            pointer(canvas, Log.index(states.get(leader), mark, node.name()), mark);
        }
        return true;
    }

    private void drawEarlier(Canvas canvas, Log log, Map<String, String> state) {
        long snapshot = log.before();
        for (var field : state.entrySet()) {
            if (!Log.isPrefix(field.getKey())) continue;
            snapshot = Math.max(snapshot, Log.prefix(Value.of(field.getValue())));
        }
        if (first > 1) {
            summary(canvas, 0, EARLIER, "1–" + Math.min(log.last(), first - 1));
            if (snapshot > 0) below(canvas, 0, "snapshot 1–" + snapshot, EARLIER + cell / 2 + 16);
        }
        long shown = Math.min(log.before(), last);
        if (shown < first) return;
        summary(canvas, x(first), x(shown + 1) - x(first),
                "1–" + log.before() + " in the snapshot");
    }

    private static void summary(Canvas canvas, int x, int width, String words) {
        canvas.rectangle("plate", x, 0, width - 4, HEIGHT, 7);
        canvas.text("key", x + 6, 19, SHEET.fit("key", words, width - 12));
    }

    /** Whether the leader has another entry in this place, or none. */
    private boolean differs(NodeId node, Log log, long index) {
        if (leaders == null || node.equals(leader) || index <= leaders.before()) return false;
        return !log.at(index).equals(leaders.at(index));
    }

    private void entry(Canvas canvas, int x, Log.Entry entry, boolean isCommitted,
                       boolean differs) {
        hasOpen |= !isCommitted;
        hasDiffering |= differs;
        Casting casting = of.options.cast().casting;
        Tone ofTerm = casting.followed().isEmpty() ? LogEntry.toneOf(entry.term()) : Tone.REST;
        String words = of.words(entry);
        List<String> values = casting.valuesIn(words);
        Icon icon = values.isEmpty() ? null : casting.thing(values.getFirst());
        new LogEntry(entry.term(), of.options.onlyTerms() && entry.term() >= 0 ? "" : words, icon,
                casting.toneIn(entry.words() + " " + words, ofTerm), isCommitted)
                .draw(canvas, x, 0, cell - 4, HEIGHT);
        // An entry that is about to be overwritten is no violation, but a committed one may be.
        Tone tone = isViolated && isCommitted ? Tone.HARM : Tone.INK;
        if (differs) LogEntry.flag(canvas, "≠", tone, x, 0, cell - 4, HEIGHT);
    }

    /** The leader's {@code nextIndex} of a node is {@code next}. */
    private void pointer(Canvas canvas, long index, String field) {
        if (index < first || index > last + 1) return;
        int x = x(index), y = HEIGHT + 3;
        canvas.polygon("faded", x + 5, y, x + 1, y + 7, x + 9, y + 7);
        int room = index > last ? of.columns().forPointer() : cell;
        below(canvas, x + 11, field.replaceFirst("(?i)_?index$", ""), room - 11);
    }

    private static void below(Canvas canvas, int x, String words, int room) {
        canvas.text("axis", x, HEIGHT + 12, SHEET.fit("axis", words, room));
    }
}
