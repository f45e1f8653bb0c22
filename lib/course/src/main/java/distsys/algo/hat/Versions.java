package distsys.algo.hat;

import distsys.trace.History;
import distsys.trace.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Histories of transactions in which a read says not only what it saw, but also what had been there before. Clients of registers
 * cannot know that; the servers can, once all is over. With it no checker has to guess the order of the versions.
 */
public final class Versions {

    private Versions() {}

    /** The same history as one of lists: a write appends, a read sees all values up to the one it saw. {@code order} has them by key. */
    public static History asLists(History registers, Map<String, List<Object>> order) {
        var out = new ArrayList<Operation>();
        for (Operation o : registers.operations()) {
            Object output = o.output() == null ? null : steps(o.output(), order);
            out.add(new Operation(o.index(), o.process(), o.f(), steps(o.input(), order), o.outcome(), output, o.called(),
                    o.returned(), o.calledAt(), o.returnedAt()));
        }
        return new History(out);
    }

    private static List<Object> steps(Object value, Map<String, List<Object>> order) {
        var out = new ArrayList<Object>();
        for (Object each : (List<?>) value) {
            var step = (List<?>) each;
            Object key = step.get(1), seen = step.get(2);
            if (step.getFirst().equals("w")) {
                out.add(List.of("append", key, seen));
            } else {
                List<Object> all = order.getOrDefault(key, List.of());
                out.add(Arrays.asList("r", key, seen == null ? List.of() : all.subList(0, all.indexOf(seen) + 1)));
            }
        }
        return out;
    }
}
