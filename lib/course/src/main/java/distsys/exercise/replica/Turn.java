package distsys.exercise.replica;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One handler that a server ran. The fields are known only in a run that has recorded them.
 *
 * @param effects its sends, syncs, timers and log lines, and the crash that interrupted it, if any
 */
record Turn(Event trigger, List<Event> effects, Fields before, Fields after) {

    private static final Set<Kind> EFFECTS = EnumSet.of(Kind.SEND, Kind.SYNC, Kind.SET, Kind.CANCEL, Kind.LOG);

    /** In the order of the run. */
    static List<Turn> all(Seen run) {
        var turns = new ArrayList<Turn>();
        Map<NodeId, Turn> latest = new HashMap<>();
        for (Event e : run.trace().events()) {
            if (!run.isServer(e.node())) continue;
            Turn last = latest.get(e.node());
            if (e.kind().runsHandler()) {
                Fields before = last == null || e.kind() == Kind.RESTART ? Fields.NONE : last.after;
                turns.add(new Turn(e, new ArrayList<>(), before, before.with(run.trace().changes().getOrDefault(e.seq(), Map.of()))));
                latest.put(e.node(), turns.getLast());
            } else if (last != null && (EFFECTS.contains(e.kind()) || e.isHalt())) {
                last.effects.add(e);
            }
        }
        return turns;
    }

    NodeId server() {
        return trigger.node();
    }

    /** The fields after the last handler that ran to its end: what an interrupted one changed need not have been saved. */
    Fields settled() {
        return has(Kind.CRASH) ? before : after;
    }

    Rpc received() {
        return Rpc.of(trigger);
    }

    /** The first message of this type that it sent, or else {@link Rpc#OTHER}. */
    Rpc sent(String type) {
        return effects(Kind.SEND).filter(e -> e.type().equals(type)).findFirst().map(Rpc::of).orElse(Rpc.OTHER);
    }

    Stream<Event> effects(Kind kind) {
        return effects.stream().filter(e -> e.kind() == kind);
    }

    boolean has(Kind kind) {
        return effects(kind).findAny().isPresent();
    }

    /** 0 if it won no election. */
    int wonTerm() {
        return effects.stream().mapToInt(Seen::term).max().orElse(0);
    }

    /** The highest index that it committed, or 0. */
    int committed() {
        return effects.stream().mapToInt(Seen::committedIndex).max().orElse(0);
    }

    boolean installs() {
        return effects.stream().anyMatch(e -> Seen.line(e).startsWith("installed "));
    }

    boolean compacts() {
        return effects.stream().anyMatch(e -> Seen.onDisk(e) >= 0);
    }

    /** @param fact continues a sentence that begins with the server's name */
    Breach breaks(int rule, String fact, Object... values) {
        return new Breach(rule, trigger, server() + " " + fact.formatted(values), Map.of());
    }
}
