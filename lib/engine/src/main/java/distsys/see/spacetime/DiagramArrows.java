package distsys.see.spacetime;

import distsys.model.NodeId;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.Tone;
import distsys.see.lanes.LaneChart;
import distsys.see.lanes.LaneChart.Arrow;
import distsys.see.lanes.LaneChart.Fate;
import distsys.see.lanes.LaneChart.Place;
import distsys.see.lanes.LaneChart.Weight;
import distsys.see.lanes.Troubles;
import distsys.see.spacetime.HandlerRuns.Run;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The messages of a space-time diagram: an arrow for each way that one went. */
final class DiagramArrows {

    /** A name with its arguments has at most this many characters. */
    private static final int LONG_NAME = 40;
    /** How a message with arguments begins. A string or a list has no type to stand for it. */
    private static final Pattern RECORD = Pattern.compile("[\\p{L}\\p{N}_$.]+\\(");

    /** Either event may be outside the picture, and is then null. */
    private record Way(Event send, Event end) {
        Event known() {
            return send != null ? send : end;
        }

        boolean isLost() {
            return end != null && end.kind() == Kind.DROP;
        }
    }

    final List<Arrow> all = new ArrayList<>();
    /** By the number of the loss. */
    final Map<Long, Arrow> lost = new HashMap<>();

    private final DiagramContent of;
    private final List<NodeId> nodes;
    private final HandlerRuns runs;
    private final Troubles troubles;
    private final Shading shading;
    /** Where a cut runs through each node (Chandy and Lamport 1985). */
    private final Map<NodeId, Run> cut = new HashMap<>();

    DiagramArrows(DiagramContent of, List<NodeId> nodes, HandlerRuns runs, Troubles troubles,
                  Shading shading) {
        this.of = of;
        this.nodes = nodes;
        this.runs = runs;
        this.troubles = troubles;
        this.shading = shading;
        for (long seq : of.cut()) {
            if (runs.of(seq) != null) cut.put(runs.of(seq).first().node(), runs.of(seq));
        }
        ways().forEach(this::add);
    }

    private List<Way> ways() {
        var ways = new ArrayList<Way>();
        var ended = new HashSet<Long>();
        for (Event e : of.drawn().events()) {
            if (e.kind() != Kind.DELIVER && e.kind() != Kind.DROP) continue;
            ended.add(e.cause());
            if (runs.of(e.cause()) != null) ways.add(new Way(of.trace().event(e.cause()), e));
            else if (runs.of(e.seq()) != null) ways.add(new Way(null, e));
        }
        for (Event e : of.drawn().events()) {
            if (e.kind() == Kind.SEND && !ended.contains(e.seq())) ways.add(new Way(e, null));
        }
        ways.removeIf(way -> lane(way.known().from()) < 0 || lane(way.known().to()) < 0);
        ways.sort(Comparator.comparingLong(way -> way.known().seq()));
        return ways;
    }

    private int lane(NodeId node) {
        return node == null ? -1 : nodes.indexOf(node);
    }

    private void add(Way way) {
        Event message = way.known();
        Fate fate = way.send() == null ? Fate.ENTERS : way.end() == null ? Fate.LEAVES
                : way.isLost() ? Fate.LOST : Fate.ARRIVES;
        var from = new Place(runs.at(message), lane(message.from()));
        var to = new Place(runs.at(way.end() == null ? message : way.end()), lane(message.to()));
        int side = sideOfCut(way);
        String shade = shading.of(way.send(), way.end());
        boolean isNoted = way.end() != null
                && of.notes().stream().anyMatch(note -> note.seq() == way.end().seq());
        String groups = side < 0 ? Shading.HOT : side > 0 ? "faint"
                : shade + (shading.touches(way.send(), way.end()) ? " " + Shading.HOT : "");
        if (of.isReason(way.send()) && of.isReason(way.end())) groups += " why";
        Tone tone = side > 0 ? Tone.REST : Shading.tone(shade, of.cast().tone(message));
        int wall = way.isLost() ? troubles.wall(way.end()) : LaneChart.NONE;
        var arrow = new Arrow(from, to, fate, wall, tone, of.cast().isReply(message), names(way),
                side > 0 ? Weight.NONE : side < 0 || isNoted ? Weight.DECISIVE : Weight.ORDINARY,
                groups.strip(), ends(way));
        all.add(arrow);
        if (way.isLost()) lost.put(way.end().seq(), arrow);
    }

    /** With all its arguments or with none: half an argument tells nothing. */
    private List<String> names(Way way) {
        Event message = way.known();
        boolean onlyType = !of.detail().arguments()
                && RECORD.matcher(message.payload()).lookingAt();
        String whole = Words.brief(onlyType ? message.type() : message.payload())
                .replace('\n', ' ');
        String type = Sheet.LANES.wrap("lb", Words.brief(message.type()), 220, 1);
        String after = way.isLost() ? " lost" : "";
        return whole.length() > LONG_NAME || whole.equals(type) ? List.of(type + after)
                : List.of(whole + after, type + after);
    }

    private static Map<String, String> ends(Way way) {
        var data = new LinkedHashMap<String, String>();
        if (way.send() != null) data.put("data-s", Long.toString(way.send().seq()));
        if (way.end() != null) data.put("data-d", Long.toString(way.end().seq()));
        return data;
    }

    /** -1 if it crosses the cut, 1 if it is wholly on one side, and otherwise 0. */
    private int sideOfCut(Way way) {
        Event message = way.known();
        if (way.isLost() || !cut.containsKey(message.from()) || !cut.containsKey(message.to())) {
            return 0;
        }
        int sent = side(message.from(), way.send() != null ? message.seq() : message.cause());
        return sent * (way.end() == null ? 1 : side(message.to(), way.end().seq()));
    }

    private int side(NodeId node, long seq) {
        List<Event> on = cut.get(node).events();
        return seq < on.getFirst().seq() ? -1 : seq > on.getLast().seq() ? 1 : 0;
    }
}
