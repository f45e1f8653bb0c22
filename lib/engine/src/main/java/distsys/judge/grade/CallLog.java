package distsys.judge.grade;

import distsys.run.tape.Values;
import distsys.see.view.Evidence.Call;
import distsys.trace.Event;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Records some of the calls to an answer that is no node, while a failing trial is repeated. */
final class CallLog {

    final List<Call> calls = new ArrayList<>();
    /** Gives the number of the running simulation's latest event. */
    LongSupplier event = () -> Event.NONE;
    private final LongPredicate isWanted;
    /** How often each method has been called, and that count at each recorded call. */
    private final Map<String, Long> counts = new HashMap<>();
    private final Map<Long, Long> countAt = new HashMap<>();

    /** @param isWanted is given the number of each call */
    CallLog(LongPredicate isWanted) {
        this.isWanted = isWanted;
    }

    /**
     * Makes a call, and returns its result. Values become texts immediately, since the answer may change them later.
     *
     * @param target null for a constructor
     */
    Object record(long number, int object, Object target, String method, Object[] arguments, boolean hasResult, Supplier<Object> call) {
        long count = counts.merge(method, 1L, Long::sum);
        if (!isWanted.test(number)) return call.get();
        countAt.put(number, count);
        List<String> given = arguments == null ? List.of() : Arrays.stream(arguments).map(Values::textOrType).toList();
        Map<String, String> before = Values.ofFields(target);
        long at = event.getAsLong();
        String result = null;
        try {
            Object value = call.get();
            result = hasResult ? Values.textOrType(value) : "";
            return value;
        } finally {
            calls.add(new Call(number, at, object, method, given, result, before, Values.ofFields(target)));
        }
    }

    /** How often the method of this recorded call was called after it. */
    long later(Call call) {
        return counts.get(call.method()) - countAt.get(call.number());
    }
}
