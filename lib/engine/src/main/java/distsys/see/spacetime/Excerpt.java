package distsys.see.spacetime;

import distsys.model.NodeId;
import distsys.see.text.Cut;
import distsys.trace.Event;
import distsys.trace.Packed;
import distsys.trace.Plural;
import distsys.trace.Trace;
import distsys.trace.TraceDetails;
import distsys.trace.TracePacked;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What of a run a page carries: all of it, or, where only so many bytes are allowed, as many events as fit around those that are
 * drawn, with the nodes' fields as they were before the first of them.
 *
 * @param word   the trace, packed
 * @param faults the {@link FaultsJson} of those events, packed
 * @param before for each node its fields before the first event; empty if the run is carried from its start
 * @param note   which events these are, in words; empty if they are all
 */
public record Excerpt(String word, String faults, List<Map<String, String>> before, String note) {

    /** A saved page holds so much text at most: ten times as much is no string any more. */
    private static final long MOST_CHARACTERS = 200_000_000;

    public static Excerpt of(DiagramContent picture, int mostBytes) {
        Trace all = picture.trace();
        // A saved page is a trace file too. In an output, the details that only the cluster view reads would take the room of events.
        Trace trace = mostBytes == Integer.MAX_VALUE ? all : new Trace(TraceDetails.without(all.settings()), all.nodes(), all.events(),
                all.changes(), all.clocks(), all.digest(), all.total());
        int count = trace.events().size();
        long most = mostBytes == Integer.MAX_VALUE ? MOST_CHARACTERS : Math.min(MOST_CHARACTERS, 200L * mostBytes);
        boolean whole = trace.characters(most) <= most;
        Excerpt packed = whole ? packed(trace, trace) : new Excerpt("", "", List.of(), "");
        if (whole && packed.bytes() <= mostBytes || count < 2) return packed;
        List<Event> drawn = picture.window().events();
        int centre = picture.selected() != null ? trace.position(picture.selected().seq())
                : drawn.isEmpty() ? 0 : trace.position(drawn.get(drawn.size() / 2).seq());
        int size = count;
        int first = 0;
        if (!whole) {
            size = around(trace, centre, most);
            first = Math.clamp(centre - size / 2, 0, count - size);
            packed = packed(trace, part(trace, first, first + size));
        }
        while (packed.bytes() > mostBytes && size > 1) {
            size = (int) Math.min(size * 0.9, size * 0.95 * mostBytes / packed.bytes());
            first = Math.clamp(centre - size / 2, 0, count - size);
            packed = packed(trace, part(trace, first, first + size));
        }
        List<Event> events = trace.events().subList(first, first + size);
        String note = "To step through: events #%d to #%d of %s. A page that is saved with save(\"run.html\") holds them all."
                .formatted(events.getFirst().seq(), events.getLast().seq(), Plural.number(trace.total()));
        return new Excerpt(packed.word, packed.faults, first == 0 ? List.of() : before(trace, trace.events().get(first - 1)), note);
    }

    private static Excerpt packed(Trace whole, Trace part) {
        return new Excerpt(TracePacked.write(part), Packed.word("faults:", FaultsJson.of(whole, part)), List.of(), "");
    }

    private int bytes() {
        return word.length() + faults.length();
    }

    /** How many events around the one at {@code centre} have no more characters than {@code most}; one at least. */
    private static int around(Trace t, int centre, long most) {
        long sum = 0;
        int reach = 0;
        while (sum <= most && reach < t.events().size()) {
            if (centre - reach >= 0) sum += t.characters(centre - reach);
            if (reach > 0 && centre + reach < t.events().size()) sum += t.characters(centre + reach);
            reach++;
        }
        return Math.clamp(2L * reach - 3, 1, t.events().size());
    }

    private static Trace part(Trace t, int from, int to) {
        var events = new ArrayList<Event>();
        // A partition that began earlier and is still in force explains the losses in this part.
        for (Cut cut : Cut.of(t)) {
            if (t.position(cut.cut().seq()) < from && (cut.heal() == null || t.position(cut.heal().seq()) >= from)) events.add(cut.cut());
        }
        events.addAll(t.events().subList(from, to));
        var changes = new TreeMap<Long, Map<String, String>>();
        for (Event e : events) if (t.changes().containsKey(e.seq())) changes.put(e.seq(), t.changes().get(e.seq()));
        return new Trace(t.settings(), t.nodes(), events, changes, t.clocks(), t.digest(), t.total());
    }

    private static List<Map<String, String>> before(Trace trace, Event last) {
        var before = new ArrayList<Map<String, String>>();
        for (NodeId node : trace.nodes()) before.add(trace.state(node, last.seq()));
        return before;
    }
}
