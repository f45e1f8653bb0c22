package distsys.algo.order;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Agrees on one place after the other, and delivers in their order. Chandra and Toueg 1996, section 7. */
public final class ByPlaces extends Orderer {

    private final Set<String> open = new TreeSet<>(), done = new TreeSet<>();
    private final Map<Integer, String> places = new TreeMap<>();
    private int next = 1;

    @Override protected void wanted(String text) {
        tellOthers(text);
        told(text);
    }

    @Override protected void told(String text) {
        if (done.contains(text)) return;
        open.add(text);
        if (open.size() == 1) propose(next, text);
    }

    @Override protected void decided(int place, String text) {
        places.put(place, text);
        while (places.containsKey(next)) {
            String now = places.get(next++);
            open.remove(now);
            if (done.add(now)) deliver(now);
        }
        if (!open.isEmpty()) propose(next, open.iterator().next());
    }
}
