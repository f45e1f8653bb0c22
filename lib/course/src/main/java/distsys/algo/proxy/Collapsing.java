package distsys.algo.proxy;

import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Asks the store once for all who wait for the same key. */
public final class Collapsing extends Forwarder {

    private final Map<String, List<NodeId>> waiting = new TreeMap<>();

    @Override protected void asked(NodeId reader, String key) {
        if (!waiting.containsKey(key)) fetch(key);
        waiting.computeIfAbsent(key, _ -> new ArrayList<>()).add(reader);
    }

    @Override protected void fetched(String key, String value) {
        if (!waiting.containsKey(key)) return;                      // a duplicate, or the response to a fetch from before a restart
        for (NodeId reader : waiting.remove(key)) answer(reader, key, value);
    }
}
