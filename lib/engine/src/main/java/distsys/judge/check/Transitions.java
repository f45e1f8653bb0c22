package distsys.judge.check;

import distsys.model.Keyed;
import distsys.trace.Operation;
import distsys.trace.records.RecordType;
import distsys.trace.type.DataType;
import distsys.trace.type.KeyValue;
import distsys.trace.type.Register;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What operations do to states, each asked of the data type once; states and alike operations are numbers. */
final class Transitions {

    /** Where an operation's recorded answer is not the one the state gives. */
    static final int REFUSED = -1;

    private record Call(String f, Object input) {}

    private record Seen(Call call, boolean open, Object output) {}

    private final DataType type;
    private final List<Operation> examples = new ArrayList<>();
    private final Map<Object, Integer> stateNumbers = new HashMap<>();
    private final List<Object> states = new ArrayList<>();
    private final int[] alike, call;
    /** The only state in which an operation can have taken effect; -1 if there may be more. */
    private final int[] only;
    /**
     * Calls that timed out stay open, and are tried in every state, so these save remembering each pair. Of a write: the state after
     * it. Of a cas: the only state that it changes. -1 for other operations.
     */
    private final int[] writes, swapsIn;
    private long[] keys = new long[1 << 6];
    private int[] results = new int[1 << 6];
    private int known;
    private long stateBytes;

    /** @param betrayed whether what answers betray about the states of others is used */
    Transitions(List<Operation> operations, DataType type, boolean betrayed) {
        this.type = type;
        alike = new int[operations.size()];
        call = new int[operations.size()];
        var classes = new HashMap<Seen, Integer>();
        var calls = new HashMap<Call, Integer>();
        for (int i = 0; i < alike.length; i++) {
            Operation o = operations.get(i);
            var what = new Call(o.f(), o.input());
            Integer number = calls.putIfAbsent(what, calls.size());
            call[i] = number == null ? calls.size() - 1 : number;
            Integer same = classes.putIfAbsent(new Seen(what, o.isPending(), o.output()), classes.size());
            alike[i] = same == null ? classes.size() - 1 : same;
            if (same == null) examples.add(o);
        }
        Arrays.fill(keys, -1);
        number(type.initial());                                // is 0
        only = new int[operations.size()];
        Arrays.fill(only, -1);
        writes = only.clone();
        swapsIn = only.clone();
        boolean isOneKey = type instanceof KeyValue && onOneKey(operations);
        if (isOneKey || type instanceof Register) {
            for (int i = 0; i < only.length; i++) if (operations.get(i).isPending()) foresee(i, operations.get(i));
        }
        if (betrayed && isOneKey) {
            String[] found = Trails.found(operations);
            for (int i = 0; i < only.length; i++) if (found[i] != null) only[i] = number(Trails.state(operations.get(i), found[i]));
        }
    }

    private void foresee(int i, Operation o) {
        if (o.f().equals("write") || o.f().equals("put")) writes[i] = ask(0, o);
        if (!o.f().equals("cas")) return;
        Object from = ((List<?>) (type instanceof KeyValue ? KeyValue.value(o) : o.input())).getFirst();
        // A key may be absent or hold nil, which are two states.
        if (from == null) return;
        Object input = type instanceof KeyValue ? KeyValue.pair(((List<?>) o.input()).getFirst(), from) : from;
        swapsIn[i] = number(type.apply(type.initial(), "write", input).state());
    }

    /** Whether this call timed out, and leaves the same state whatever it finds. */
    boolean isOpenWrite(int operation) {
        return writes[operation] >= 0;
    }

    /** True if some operation can have taken effect in one state only, as the answers of others tell. */
    boolean betrayed() {
        for (int state : only) if (state >= 0) return true;
        return false;
    }

    private boolean onOneKey(List<Operation> operations) {
        for (Operation o : operations) if (!type.part(o).equals(type.part(operations.getFirst()))) return false;
        return true;
    }

    /** Operations with this number do the same to every state, whatever they answered. */
    int call(int operation) {
        return call[operation];
    }

    /** How many numbers there are. */
    int calls() {
        return Arrays.stream(call).max().orElse(-1) + 1;
    }

    Object state(int number) {
        return states.get(number);
    }

    /** The state after the operation, or {@link #REFUSED}. */
    int next(int state, int operation) {
        if (only[operation] >= 0 && only[operation] != state) return REFUSED;
        if (writes[operation] >= 0) return writes[operation];
        if (swapsIn[operation] >= 0 && swapsIn[operation] != state) return state;
        long key = (long) state << 32 | alike[operation];
        int slot = slot(key);
        if (keys[slot] == key) return results[slot];
        int result = ask(state, examples.get(alike[operation]));
        if (2 * known >= keys.length) {
            grow();
            slot = slot(key);
        }
        keys[slot] = key;
        results[slot] = result;
        known++;
        return result;
    }

    private int ask(int state, Operation o) {
        DataType.Step step = type.apply(states.get(state), o.f(), o.input());
        return o.isPending() || type.agrees(o, step.answer()) ? number(step.state()) : REFUSED;
    }

    int number(Object state) {
        Integer known = stateNumbers.putIfAbsent(state, states.size());
        if (known != null) return known;
        states.add(state);
        stateBytes += 80 + bytes(state, 3);
        return states.size() - 1;
    }

    /** Roughly what is kept. The estimate depends on the history alone. */
    long bytes() {
        // Between two looks at the budget, each operation may add an entry.
        boolean isAboutToDouble = 2L * (known + alike.length) >= keys.length;
        return stateBytes + Budget.ofArray((long) keys.length * (Long.BYTES + Integer.BYTES), isAboutToDouble);
    }

    /** The elements of a collection come from the history, so only their places count. */
    private static long bytes(Object state, int levels) {
        if (levels == 0) return 0;
        long sum = 0;
        switch (state) {
            case String text -> sum = text.length();
            case List<?> list -> sum = 4L * list.size();
            case Collection<?> others -> sum = 40L * others.size();
            case Map<?, ?> map -> {
                for (Object value : map.values()) sum += 40 + bytes(value, levels - 1);
            }
            case Record whole -> {
                var parts = RecordType.of(whole.getClass());
                for (int i = 0; i < parts.size(); i++) sum += 8 + bytes(parts.get(whole, i), levels - 1);
            }
            case null, default -> { }
        }
        return sum;
    }

    private int slot(long key) {
        int mask = keys.length - 1, slot = (int) Keyed.mix(key) & mask;
        while (keys[slot] != -1 && keys[slot] != key) slot = slot + 1 & mask;
        return slot;
    }

    private void grow() {
        long[] oldKeys = keys;
        int[] oldResults = results;
        keys = new long[2 * oldKeys.length];
        results = new int[keys.length];
        Arrays.fill(keys, -1);
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldKeys[i] == -1) continue;
            int slot = slot(oldKeys[i]);
            keys[slot] = oldKeys[i];
            results[slot] = oldResults[i];
        }
    }
}
