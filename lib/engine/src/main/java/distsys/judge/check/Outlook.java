package distsys.judge.check;

import distsys.trace.Operation;
import distsys.trace.type.DataType;
import distsys.trace.type.KeyValue;
import distsys.trace.type.Register;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Until when a value can still be told from others. What no later answer can follow from, and no later {@code cas} compares with, is as
 * good as any other such value: only overwriting leads on from it. So the order of appends that nobody saw, and which of many writes
 * that nobody read came last, need not be searched.
 *
 * <p>It looks at texts: two values with the same text are told apart later than they could be, which costs time and no verdict.
 */
final class Outlook {

    /** No text of a history begins with it: U+FFFF is no character. */
    private static final String UNSEEN = "\uffff unseen";

    private static final int ASK = -2;

    private final Transitions transitions;
    private final Object key;
    private final boolean keyed, grows;
    /** For each text that is answered or compared with, the last position at which it is. */
    private final TreeMap<String, Integer> told = new TreeMap<>();

    private final int unseen;
    /** For each state, the last position at which an operation may tell it from others; -1 if none does, {@link #ASK} if not yet known. */
    private int[] until = new int[0];

    private Outlook(List<Operation> operations, int[] end, DataType type, Transitions transitions) {
        this.transitions = transitions;
        keyed = type instanceof KeyValue;
        Object first = operations.getFirst().input();
        key = keyed && first instanceof List<?> pair && !pair.isEmpty() ? pair.getFirst() : first;
        boolean appends = false;
        for (int i = 0; i < end.length; i++) {
            Operation o = operations.get(i);
            appends |= o.f().equals("append");
            Object value = value(o);
            if (value != null) told.merge(value.toString(), end[i], Math::max);
        }
        grows = appends;
        unseen = transitions.number(keyed ? Collections.singletonMap(key, UNSEEN) : UNSEEN);
    }

    /**
     * For operations on one value; null where the object holds more.
     *
     * @param end the position before which each operation took effect
     */
    static Outlook of(List<Operation> operations, int[] end, DataType type, Transitions transitions) {
        if (operations.isEmpty() || !(type instanceof Register || type instanceof KeyValue)) return null;
        for (Operation o : operations) if (type instanceof KeyValue && !type.part(o).equals(type.part(operations.getFirst()))) return null;
        return new Outlook(operations, end, type, transitions);
    }

    /** What an operation tells of the value that it finds; null if nothing, or that there is none. */
    private Object value(Operation o) {
        if (o.f().equals("cas")) {
            Object swap = keyed ? ((List<?>) o.input()).get(1) : o.input();
            return ((List<?>) swap).getFirst();
        }
        if (o.isPending() || !o.f().equals("get") && !o.f().equals("read")) return null;
        return keyed ? KeyValue.value(o) : o.output();
    }

    /** The state itself, or the one that stands for all that nothing from this position on tells apart. */
    int seen(int state, int position) {
        if (state >= until.length) {
            int known = until.length;
            until = Arrays.copyOf(until, 2 * state + 64);
            Arrays.fill(until, known, until.length, ASK);
        }
        if (until[state] == ASK) until[state] = last(transitions.state(state));
        return until[state] < position ? unseen : state;
    }

    boolean isUnseen(int state) {
        return state == unseen;
    }

    private int last(Object state) {
        Object value = keyed ? ((Map<?, ?>) state).get(key) : state;
        if (value == null) return Operation.NEVER;
        String text = value.toString();
        if (!grows) return told.getOrDefault(text, -1);
        int last = -1;
        for (int end : (text.isEmpty() ? told : told.subMap(text, beyond(text))).values()) last = Math.max(last, end);
        return last;
    }

    /** The first text, in their order, after all that begin with this one. */
    private static String beyond(String text) {
        int length = text.length();
        while (length > 1 && text.charAt(length - 1) == Character.MAX_VALUE) length--;
        return text.substring(0, length - 1) + (char) (text.charAt(length - 1) + 1);
    }
}
