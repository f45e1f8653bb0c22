package distsys.exercise.raft;

import distsys.algo.raft.Raft;
import distsys.exercise.Find;
import distsys.model.Node;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Makes the servers of one run and keeps them, because a trace lacks the changes of a handler that the check has interrupted. */
final class Servers implements Supplier<Node<?>> {

    private final Supplier<Node<?>> factory;
    private final List<Node<?>> made = new ArrayList<>();

    Servers(Supplier<Node<?>> factory) {
        this.factory = factory;
    }

    @Override public Node<?> get() {
        made.add(factory.get());
        return made.getLast();
    }

    /** Adds what the last handler had changed when it called the rule, so that the server's card agrees with the rule's arguments. */
    Trace completing(Trace trace, Event interrupted) {
        if (trace.changes().isEmpty()) return trace;
        Node<?> server = Find.last(made, node -> node instanceof Raft raft && raft.self().equals(interrupted.node()));
        if (server == null) return trace;
        Map<String, String> before = trace.state(interrupted.node(), interrupted.seq());
        var changed = new LinkedHashMap<>(Canon.fields(server));
        changed.entrySet().removeIf(field -> field.getValue().equals(before.get(field.getKey())));
        if (changed.isEmpty()) return trace;
        var changes = new TreeMap<>(trace.changes());
        changes.put(interrupted.seq(), changed);
        return new Trace(trace.settings(), trace.nodes(), trace.events(), changes, trace.clocks(), trace.digest(), trace.total());
    }
}
