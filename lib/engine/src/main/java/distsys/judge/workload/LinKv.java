package distsys.judge.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.judge.check.Verdict;
import distsys.model.Draws;
import distsys.trace.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;

/**
 * {@code lin-kv}: every key is a linearizable register with read, write and compare-and-set. A group of 2n threads works on one key at a
 * time: half read, half write and compare-and-set, one to two. A key is left after so many requests or so many clients that a checker
 * can still tell.
 *
 * <p>A mix of one's own makes readers and writers of all; more keys spread a group's requests over them, and its requests meet less often.
 */
final class LinKv extends Workload {

    private static final int REQUESTS = 128, VALUES = 5;
    /** The errors key-does-not-exist and precondition-failed (Maelstrom, doc/protocol.md). */
    private static final int NO_SUCH_KEY = 20, NOT_AS_EXPECTED = 22;
    /** One compare-and-set in five names the right value, so this many all fail by chance once in 70,000 runs. */
    private static final int TOO_MANY_MISMATCHES = 50;

    private final int group;
    private final double reads;
    /** By group: the keys in use, and how often each was asked. */
    private final int[][] keys, asked;
    private int nextKey;

    LinKv(Options o) {
        group = 2 * o.nodes();
        if (o.clients() % group != 0) throw new IllegalArgumentException("lin-kv lets " + group + " clients (twice the nodes) work on a key, so the concurrency is a multiple of "
                + group + ", not " + o.clients() + "; say --concurrency 2n");
        reads = o.reads();
        keys = new int[o.clients() / group][Math.max(1, o.keyCount())];
        asked = new int[keys.length][keys[0].length];
        for (int[] ofGroup : keys) Arrays.setAll(ofGroup, _ -> nextKey++);
    }

    @Override public String name() {
        return "lin-kv";
    }

    @Override Ask next(int thread, Draws draws) {
        int g = thread / group, slot = keys[g].length == 1 ? 0 : draws.nextInt(keys[g].length);
        if (++asked[g][slot] > REQUESTS) {
            keys[g][slot] = nextKey++;
            asked[g][slot] = 1;
        }
        long key = keys[g][slot];
        if (reads < 0 ? thread % group < group / 2 : draws.chance(reads)) return new Ask("read", pair(key, null));
        if (draws.nextInt(3) == 0) return new Ask("write", pair(key, (long) draws.nextInt(VALUES)));
        return new Ask("cas", pair(key, List.of((long) draws.nextInt(VALUES), (long) draws.nextInt(VALUES))));
    }

    private static List<Object> pair(long key, Object value) {
        return java.util.Collections.unmodifiableList(new ArrayList<>(Arrays.asList(key, value)));
    }

    @Override ObjectNode request(Ask ask) {
        var pair = (List<?>) ask.value();
        ObjectNode body = body(ask.f()).put("key", (Long) pair.get(0));
        if (ask.f().equals("write")) body.put("value", (Long) pair.get(1));
        if (pair.get(1) instanceof List<?> cas) body.put("from", (Long) cas.get(0)).put("to", (Long) cas.get(1));
        return body;
    }

    @Override Object output(Ask ask, JsonNode reply) {
        var pair = (List<?>) ask.value();
        if (!ask.f().equals("read")) {
            expect(reply, ask.f() + "_ok");
            return ask.value();
        }
        JsonNode value = expect(reply, "read_ok", "value", ANY).path("value");
        requireNumber(value, "read_ok.value");
        return pair((Long) pair.get(0), Plain.of(value));
    }

    /** Maelstrom ignores such a read as a failure, and so misses a store that forgets its keys. */
    @Override Object outputOfError(Ask ask, int code) {
        return ask.f().equals("read") && code == NO_SUCH_KEY ? pair((Long) ((List<?>) ask.value()).getFirst(), null) : null;
    }

    /** A key may not have been written yet, and a few compare-and-sets may all name the wrong value. */
    @Override boolean mayRefuse(List<Operation> refused, Load load) {
        var writtenAt = new HashMap<Object, Integer>();
        for (Operation o : load.history().operations()) {
            if (o.isOk() && o.f().equals("write")) writtenAt.merge(key(o), o.returned(), Math::min);
        }
        int mismatches = 0;
        for (Operation o : refused) {
            int code = load.detail(o).code;
            boolean absent = !o.f().equals("write") && writtenAt.getOrDefault(key(o), Operation.NEVER) > o.called();
            if (code == NOT_AS_EXPECTED && o.f().equals("cas")) mismatches++;
            else if (code != NO_SUCH_KEY || !absent) return false;
        }
        return mismatches < TOO_MANY_MISMATCHES;
    }

    private static Object key(Operation o) {
        return ((List<?>) o.input()).getFirst();
    }

    @Override Findings check(Load load) {
        Findings findings = Consistency.registers(load);
        boolean tested = findings.verdict() != Verdict.PASS || load.history().operations().stream().anyMatch(LinKv::sawAValue);
        return tested ? findings : findings.untested(Consistency.NOTHING_READ);
    }

    private static boolean sawAValue(Operation o) {
        return o.isOk() && (o.f().equals("cas") || o.f().equals("read") && o.output() instanceof List<?> pair && pair.getLast() != null);
    }
}
