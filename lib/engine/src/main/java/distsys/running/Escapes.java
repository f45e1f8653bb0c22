package distsys.running;

import distsys.hosting.HostNode;
import distsys.model.Node;
import distsys.platform.Platform;
import distsys.run.sim.ThreadWatch.Escape;
import distsys.run.world.Inspector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * What the nodes of a simulated run did beyond the simulator's reach: on threads of their own, or
 * by the system's clock. Such a run can fail, but it cannot vouch for anything.
 */
public final class Escapes {

    /** For a run that is not simulated. */
    public static final Escapes NONE = new Escapes(List.of(), List.of());

    /** A hosted library's static pool creates its thread once per JVM, so its class remembers. */
    private static final ClassValue<Map<String, Escape>> BY_PLACE = new ClassValue<>() {
        @Override protected Map<String, Escape> computeValue(Class<?> type) {
            return new ConcurrentSkipListMap<>();
        }
    };

    private final List<Escape> threads;
    private final List<? extends Node<?>> nodes;

    private Escapes(List<Escape> threads, List<? extends Node<?>> nodes) {
        this.threads = threads;
        this.nodes = nodes;
    }

    /** @param nodes by index, with null for one that never started */
    public static Escapes of(List<Escape> threads, List<? extends Node<?>> nodes) {
        Inspector.meet(nodes);
        for (Escape escape : threads) {
            boolean isHost = escape.type() != null
                    && HostNode.class.isAssignableFrom(escape.type());
            if (isHost && BY_PLACE.get(escape.type()).putIfAbsent(escape.place(), escape) == null) {
                Platform.current().note(System.err, "thread", escape.place(), escape.toString());
            }
        }
        return new Escapes(threads, nodes);
    }

    /** The verdict on a run that has not failed; empty if everything was simulated. */
    public String doubt() {
        return sentences().stream().findFirst().map(why -> "Cannot tell: " + why).orElse("");
    }

    /** One for each place in the code; empty if everything was simulated. */
    public List<String> sentences() {
        var byPlace = new LinkedHashMap<String, String>();
        threads.forEach(escape -> byPlace.putIfAbsent(escape.place(), escape.toString()));
        for (Class<?> type : classes()) {
            BY_PLACE.get(type).keySet().forEach(place -> byPlace.putIfAbsent(place,
                    "an earlier run of the same node class created a thread in " + place
                            + ". If it belongs to a static pool, this run may have used it too."));
        }
        // The run itself names a thread's place better than a reading of the code does.
        if (!byPlace.isEmpty()) return List.copyOf(byPlace.values());
        return Inspector.realTimeAmong(calls());
    }

    /** The same, or else the unseeded draws, which make a run real but not repeatable. */
    public List<String> withUnseededDraws() {
        List<String> escaped = sentences();
        if (!escaped.isEmpty()) return escaped;
        return calls().stream().map(Inspector.Call::sentence).toList();
    }

    private List<Inspector.Call> calls() {
        return nodes.stream().filter(Objects::nonNull)
                .flatMap(node -> Inspector.callsOf(node).stream()).distinct().toList();
    }

    private List<? extends Class<?>> classes() {
        return nodes.stream().filter(Objects::nonNull).map(Object::getClass).distinct().toList();
    }
}
