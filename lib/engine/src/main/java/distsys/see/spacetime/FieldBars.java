package distsys.see.spacetime;

import distsys.model.NodeId;
import distsys.see.canvas.Palette;
import distsys.see.canvas.Tone;
import distsys.see.lanes.LaneChart;
import distsys.see.lanes.LaneChart.Bar;
import distsys.see.lanes.LaneChart.Style;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** The lane of a node that has one changing field becomes a bar that shows the field. */
final class FieldBars {

    /** A bar is worth its room only if its words fit: this is about one letter of a wide axis. */
    private static final double LETTER = 0.0105;

    private FieldBars() {}

    /** Empty unless the node has one such field, and each of its values has room. */
    static List<Bar> of(DiagramContent of, HandlerRuns runs, NodeId node, int lane) {
        List<Event> events = of.drawn().events().stream()
                .filter(e -> node.equals(e.node()) && e.kind().atNode()).toList();
        var changing = new HashSet<String>();
        for (Event e : events) {
            if (e.kind() == Kind.CRASH || e.kind() == Kind.PAUSE) return List.of();
            if (e.kind() != Kind.START) changing.addAll(changes(of, e).keySet());
        }
        if (changing.size() != 1) return List.of();
        String field = changing.iterator().next();
        String value = of.trace().state(node, events.getFirst().seq() - 1).get(field);
        var bars = new ArrayList<Bar>();
        double since = LaneChart.BEFORE;
        for (Event e : events) {
            String next = changes(of, e).get(field);
            if (next == null || next.equals(value)) continue;
            double at = e.kind() == Kind.START && runs.at(e) == 0 ? since : runs.at(e);
            if (value != null) bars.add(bar(lane, since, at, field, value));
            since = at;
            value = next;
        }
        bars.add(bar(lane, since, LaneChart.AFTER, field, value));
        return !field.startsWith("disk[") && bars.stream().allMatch(FieldBars::hasRoom)
                ? bars : List.of();
    }

    private static Map<String, String> changes(DiagramContent of, Event e) {
        return of.trace().changes().getOrDefault(e.seq(), Map.of());
    }

    private static Bar bar(int lane, double from, double to, String field, String value) {
        var palette = new Palette(field, List.of(), List.of(value), Map.of());
        boolean isState = value.matches("true|false|[A-Z][A-Z_]+");
        String words = isState ? palette.word(value) : field + " " + Words.brief(value);
        Tone tone = value.equals("true") ? Tone.REST : Palette.tone(Palette.familiar(value));
        return new Bar(lane, from, to, Style.BLOCK, tone, null, List.of(words));
    }

    private static boolean hasRoom(Bar bar) {
        int letters = bar.words().getFirst().length();
        return letters <= 24 && !bar.words().getFirst().contains("(")
                && Math.min(1, bar.to()) - Math.max(0, bar.from()) > letters * LETTER;
    }
}
