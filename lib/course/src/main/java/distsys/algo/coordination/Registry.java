package distsys.algo.coordination;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps entries for clients. Each has a name that ends with a number, greater than all before it, and is removed when its owner removes it
 * or is silent for {@link #SESSION}: in ZooKeeper's words, ephemeral and sequential.
 */
public final class Registry extends Node<Object> {

    /** Who says nothing for so long is gone, and so are its entries. */
    public static final Duration SESSION = Duration.ofMillis(200);

    record Create() {}
    record Created(String name) {}
    record Names() {}
    record Listed(List<String> names) {}
    record Watch(String name) {}
    record Gone(String name) {}
    record Remove(String name) {}
    record Alive() {}
    private record Look() {}

    private final Map<String, NodeId> owners = new TreeMap<>();
    private final Map<String, TreeSet<NodeId>> watchers = new TreeMap<>();
    private final Map<NodeId, Duration> heard = new TreeMap<>();
    private int last;

    @Override protected void start() {
        after(ms(50), new Look());
    }

    @Override protected void receive(NodeId from, Object message) {
        if (!from.equals(id())) heard.put(from, now());
        switch (message) {
            case Create() -> {
                String name = "lock-%06d".formatted(++last);
                owners.put(name, from);
                send(from, new Created(name));
            }
            case Names() -> {
                // In no order that means anything, as in ZooKeeper.
                var names = new ArrayList<>(owners.keySet());
                for (int i = names.size() - 1; i > 0; i--) java.util.Collections.swap(names, i, random().nextInt(i + 1));
                send(from, new Listed(List.copyOf(names)));
            }
            case Watch(String name) -> {
                if (owners.containsKey(name)) watchers.computeIfAbsent(name, _ -> new TreeSet<>()).add(from);
                else send(from, new Gone(name));
            }
            case Remove(String name) -> {
                if (from.equals(owners.get(name))) remove(name);
            }
            case Alive() -> { }
            case Look() -> {
                for (String name : List.copyOf(owners.keySet())) {
                    if (now().minus(heard.get(owners.get(name))).compareTo(SESSION) > 0) remove(name);
                }
                after(ms(50), new Look());
            }
            default -> throw new IllegalArgumentException("the registry does not understand " + message);
        }
    }

    private void remove(String name) {
        owners.remove(name);
        TreeSet<NodeId> all = watchers.remove(name);
        if (all != null) for (NodeId watcher : all) send(watcher, new Gone(name));
    }
}
