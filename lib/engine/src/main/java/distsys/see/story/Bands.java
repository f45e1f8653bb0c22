package distsys.see.story;

import distsys.model.NodeId;
import distsys.see.canvas.Palette;
import distsys.see.text.Fields;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** How one field of every node went through the run: stretches of time with one value each. */
public final class Bands {

    /** From event {@code seq} on; {@code value} is null while the node is down, {@code term} what its term was then, or empty. */
    record Band(NodeId node, long seq, long from, long to, String value, String term) {}

    final List<Band> all = new ArrayList<>();
    public final Palette palette;

    /**
     * @param field the field, or null: then only who is down is known; {@code termField} may be null, too
     * @param names the author's words for some values
     */
    Bands(Trace trace, String field, String termField, Map<String, String> names) {
        var open = new LinkedHashMap<NodeId, Band>();
        var terms = new LinkedHashMap<NodeId, String>();
        var first = new LinkedHashMap<NodeId, String>();
        var values = new LinkedHashSet<String>();
        for (Event e : trace.events()) {
            if (e.node() == null) continue;
            Map<String, String> changes = trace.changes().getOrDefault(e.seq(), Map.of());
            if (termField != null && changes.containsKey(termField)) terms.put(e.node(), changes.get(termField));
            Band now = open.get(e.node());
            boolean crashes = e.kind() == Kind.CRASH;
            // A candidate that begins another election begins another stretch; what all begin with needs none for each term.
            boolean anew = termField != null && now != null && now.value() != null && !now.value().equals(first.get(e.node()))
                    && changes.containsKey(termField);
            if (!crashes && !anew && (field == null || !changes.containsKey(field))) continue;
            String value = crashes ? null : changes.containsKey(field) ? Fields.kind(changes.get(field)) : now.value();
            if (now != null && Objects.equals(now.value(), value) && !anew) continue;
            if (now != null) close(now, e.time());
            open.put(e.node(), new Band(e.node(), e.seq(), e.time(), e.time(), value, terms.getOrDefault(e.node(), "")));
            if (value != null) {
                first.putIfAbsent(e.node(), value);
                values.add(value);
            }
        }
        for (Band b : open.values()) close(b, trace.end());
        palette = new Palette(field == null ? "" : field, List.copyOf(first.values()), List.copyOf(values), names);
    }

    private void close(Band b, long to) {
        all.add(new Band(b.node(), b.seq(), b.from(), to, b.value(), b.term()));
    }

    /** The stretches of the value that stands out, in order: who leads when. */
    public List<Band> leading() {
        return all.stream().filter(b -> Palette.isLeader(b.value())).sorted(Comparator.comparingLong(Band::seq)).toList();
    }
}
