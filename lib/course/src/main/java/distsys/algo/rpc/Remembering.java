package distsys.algo.rpc;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Does each request once, and forgets the answers that its client has heard. */
public final class Remembering implements Stub {

    // looked up, never iterated in an order that matters
    private final Map<String, TreeMap<Integer, Object>> answers = new HashMap<>();
    private final Map<String, Integer> forgotten = new HashMap<>();

    @Override public Object handle(String client, int number, int heard, Supplier<Object> work) {
        var mine = answers.computeIfAbsent(client, _ -> new TreeMap<>());
        forgotten.merge(client, heard, Math::max);
        mine.headMap(forgotten.get(client), true).clear();
        if (number <= forgotten.get(client)) return null;
        if (!mine.containsKey(number)) mine.put(number, work.get());
        return mine.get(number);
    }

    @Override public int remembered() {
        return answers.values().stream().mapToInt(TreeMap::size).sum();
    }
}
