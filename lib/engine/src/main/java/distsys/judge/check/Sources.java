package distsys.judge.check;

import distsys.trace.Operation;
import distsys.trace.type.DataType;
import distsys.trace.type.KeyValue;
import distsys.trace.type.Register;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Matches the reads of one register or key with the writes that they may have seen. Each call that
 * timed out can double a search, so this settles what it can beforehand, in O(n log n).
 */
final class Sources {

    private final DataType type;
    /** In the order of their calls. */
    private final List<Operation> operations;

    /** Operations that can bring about one value: how many, and the one that may end last. */
    private record Writers(int count, Operation latest) {

        static final Writers NONE = new Writers(0, null);

        Writers and(Writers others) {
            boolean isLater = count == 0 || others.count > 0 && others.latest.end() > latest.end();
            return new Writers(count + others.count, isLater ? others.latest : latest);
        }
    }

    /** By the value that they write, and by the text that they append. */
    private final Map<Object, Writers> writes = new HashMap<>(), appends = new HashMap<>();
    private final Set<Integer> appendedLengths = new TreeSet<>();
    private final Map<Object, Operation> firstReads = new HashMap<>();

    /** @param operations on one key, none of which has failed, in the order of their calls */
    Sources(List<Operation> operations, DataType type) {
        this.operations = operations;
        this.type = type;
    }

    static boolean applyTo(DataType type) {
        return type instanceof Register || type instanceof KeyValue;
    }

    /**
     * Finds a read whose value nobody had written, or had certainly been overwritten. A cas that
     * succeeds is a read too.
     *
     * @return that read, last, after the operations that show it; empty if there is none
     */
    List<Operation> unexplainedRead() {
        List<Operation> returns = operations.stream()
                .filter(o -> o.end() != Operation.NEVER && !isRefusal(o))
                .sorted(Comparator.comparingInt(Operation::end)).toList();
        // By a read's call: an operation that had returned by then, and left some other value.
        var overwrittenBy = new HashMap<Integer, Operation>();
        Operation lastWrite = null, lastRead = null;
        int called = 0;
        for (Operation done : returns) {
            while (called < operations.size() && operations.get(called).called() < done.end()) {
                Operation next = operations.get(called++);
                note(next);
                if (!next.isOk() || !finds(next)) continue;
                boolean differs = lastRead != null && !found(lastRead).equals(found(next));
                overwrittenBy.put(next.called(), differs ? later(lastWrite, lastRead) : lastWrite);
            }
            if (finds(done)) {
                List<Operation> shown = refute(done, overwrittenBy.remove(done.called()));
                if (!shown.isEmpty()) return shown;
                firstReads.putIfAbsent(found(done), done);
            }
            if (isRead(done)) lastRead = later(lastRead, done);
            else lastWrite = later(lastWrite, done);
        }
        return List.of();
    }

    /** The first read of a value that no operation writes at any time; null if there is none. */
    Operation readOfUnwrittenValue() {
        operations.forEach(this::note);
        return operations.stream().filter(o -> o.isOk() && isRead(o) && !refute(o, null).isEmpty())
                .findFirst().orElse(null);
    }

    private void note(Operation o) {
        if (type.onlyLooks(o)) return;
        if (o.f().equals("append")) {
            String text = String.valueOf(KeyValue.value(o));
            appendedLengths.add(text.length());
            appends.merge(text, new Writers(1, o), Writers::and);
        } else {
            writes.merge(written(o), new Writers(1, o), Writers::and);
        }
    }

    private Writers writersOf(Object value) {
        Writers writers = writes.getOrDefault(value, Writers.NONE);
        if (!(value instanceof String text)) return writers;
        for (int length : appendedLengths) {
            if (length > text.length()) break;
            String end = text.substring(text.length() - length);
            writers = writers.and(appends.getOrDefault(end, Writers.NONE));
        }
        return writers;
    }

    /** @param last returned before the read began, and hides all earlier writes; or null */
    private List<Operation> refute(Operation read, Operation last) {
        Object value = found(read);
        Writers writers = writersOf(value);
        boolean isInitial = value.equals("");
        if (writers.count == 0 && !isInitial) return List.of(read);
        if (last == null) return List.of();
        if (writers.count == 0) return List.of(last, read);
        if (writers.latest.precedes(last)) return List.of(writers.latest, last, read);
        // A write that timed out may take effect at any time, until somebody has seen it.
        Operation first = firstReads.get(value);
        return writers.count == 1 && !isInitial && first != null && first.precedes(last)
                ? List.of(writers.latest, first, last, read) : List.of();
    }

    private static Operation later(Operation one, Operation other) {
        return one == null || other.called() > one.called() ? other : one;
    }

    /** Leaves out each call that timed out and whose effect nobody saw: it explains no answer. */
    List<Operation> withoutUnseen() {
        var seen = new HashSet<Object>();
        boolean hasRefusal = false, hasAppends = false;
        for (Operation o : operations) {
            if (isCas(o) || isRead(o) && o.isOk()) seen.add(found(o));
            hasRefusal |= isRefusal(o);
            hasAppends |= o.f().equals("append");
        }
        // Any value at all can be the reason why a cas was refused.
        Predicate<Object> isSeen = hasRefusal ? _ -> true
                : hasAppends ? partOfAny(seen) : seen::contains;
        return operations.stream()
                .filter(o -> !o.isPending() || !isRead(o) && isSeen.test(written(o))).toList();
    }

    private static Predicate<Object> partOfAny(Set<Object> values) {
        var texts = new ArrayList<>(values.stream().map(Object::toString).sorted().toList());
        var longest = new StringBuilder();
        for (int i = 0; i < texts.size(); i++) {
            boolean grows = i + 1 < texts.size() && texts.get(i + 1).startsWith(texts.get(i));
            if (!grows) longest.append(texts.get(i)).append('\n');
        }
        String all = longest.toString();
        return value -> all.contains(value.toString());
    }

    private static boolean isRead(Operation o) {
        return o.f().equals("read") || o.f().equals("get");
    }

    private static boolean isCas(Operation o) {
        return o.f().equals("cas");
    }

    private boolean isRefusal(Operation o) {
        return isCas(o) && type.onlyLooks(o);
    }

    private static boolean finds(Operation o) {
        return isRead(o) || isCas(o);
    }

    private Object found(Operation o) {
        return isCas(o) ? orEmpty(((List<?>) value(o)).getFirst()) : value(o);
    }

    private Object written(Operation o) {
        return isCas(o) ? orEmpty(((List<?>) value(o)).getLast()) : value(o);
    }

    private Object value(Operation o) {
        if (type instanceof KeyValue) return orEmpty(KeyValue.value(o));
        return orEmpty(isRead(o) ? o.output() : o.input());
    }

    /** An absent key reads as either. To confuse the two only leaves more to the search. */
    private static Object orEmpty(Object value) {
        return Objects.requireNonNullElse(value, "");
    }
}
