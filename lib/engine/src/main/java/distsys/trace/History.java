package distsys.trace;

import distsys.trace.Operation.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What clients saw: their operations, in the order of the calls. It is all that a consistency model speaks about
 * (Herlihy and Wing, "Linearizability: a correctness condition for concurrent objects", TOPLAS 1990, section 2).
 *
 * <h2>Histories in files</h2>
 *
 * <p>{@code ./course check} reads these formats. A file may be compressed with gzip, and encoded as UTF-8 or UTF-16.
 * <ul>
 *   <li><b>EDN:</b> maps such as <code>{:type :invoke, :process 0, :f :read, :value nil}</code>, one after another, in a vector or in a
 *       list. A map without {@code :f} is a transaction.
 *   <li><b>JSON:</b> objects with the same keys, one per line, indented, or in an array.
 *   <li><b>A log:</b> Jepsen's {@code history.txt}, or its {@code jepsen.log}, in which lines from other loggers are skipped.
 * </ul>
 *
 * <p><b>Order.</b> Events normally have the order of their lines. If every event has its own {@code index}, that decides instead.
 * Otherwise, if the times contradict the order of the lines, the times decide, and the result says so. A {@code time} is in nanoseconds, or
 * in seconds if it has a decimal point; a date works too. If the verdict depends on which of two events with the same time came first, it
 * is {@code unknown}.
 *
 * <p><b>Many objects.</b> If a history covers several objects, every operation has a key, either next to the value ({@code :key "x"}) or in
 * front of it ({@code [x 1]}).
 *
 * <p><b>Values.</b> Numbers are equal if their values are: 5, 5.0 and 5N. A keyword equals the text of its name. {@code nil}, {@code ""},
 * {@code not-found}, {@code null}, or Maelstrom's error 20 as a response, mean that there is no value, unless an operation in the history
 * writes that word.
 *
 * <p><b>Transactions.</b> If every value is a list of micro-operations, such as {@code [[:w 1 7] [:r 2 nil]]}, the operations are
 * transactions, whatever {@code :f} calls them. Models of single operations, such as {@code linearizable}, do not judge them.
 *
 * <p><b>Failures.</b> {@code :fail} means that an operation did not happen. It gives no reason, so it reveals nothing about the object.
 * There is one exception: in the logs of Jepsen's first etcd test, whose lines begin with {@code INFO jepsen.util}, a {@code :cas} that
 * failed without an error found another value in the register.
 *
 * <p><b>Runs of the workbench.</b> {@code --model broadcast}, or the name of another workload, judges a run's {@code history.jsonl} as the
 * run itself did. For {@code lin-kv} you can also use {@code linearizable}, and for the transaction workloads {@code serializable} and
 * related models. Events that are not client operations, such as the death of a node, are known only to the run itself.
 *
 * @param operations in the order of the calls; {@link Operation#index()} is the place in this list
 * @param doubt      why its run vouches for nothing, as after a failure; else empty. It can then show a violation, but passes no check
 */
public record History(List<Operation> operations, String doubt) {

    public History {
        operations = List.copyOf(operations);
    }

    /** The history of a run that is not in doubt. */
    public History(List<Operation> operations) {
        this(operations, "");
    }

    /**
     * The history of operations that carry times. The intervals are closed: where one operation returns at the very time at which
     * another is called, the two are concurrent.
     *
     * @throws IllegalArgumentException if an operation returns before it is called, or a process does two things at once
     */
    public static History of(List<Operation> operations) {
        record End(long time, boolean isReturn, int which) {}
        var ends = new ArrayList<End>();
        for (int i = 0; i < operations.size(); i++) {
            Operation o = operations.get(i);
            if (o.calledAt() < 0) throw new IllegalArgumentException("operation " + i + " of process " + o.process() + " has no time of call");
            ends.add(new End(o.calledAt(), false, i));
            if (o.returned() == Operation.NEVER) continue;
            if (o.returnedAt() < o.calledAt()) throw new IllegalArgumentException("operation " + i + " of process " + o.process() + " returns at "
                    + o.returnedAt() + " ns, before it is called at " + o.calledAt() + " ns");
            ends.add(new End(o.returnedAt(), true, i));
        }
        ends.sort(Comparator.comparingLong(End::time).thenComparing(End::isReturn));
        int[] called = new int[operations.size()], returned = new int[operations.size()];
        for (int at = 0; at < ends.size(); at++) (ends.get(at).isReturn ? returned : called)[ends.get(at).which] = at;
        var placed = new ArrayList<Operation>();
        var free = new LinkedHashMap<String, Operation>();
        for (End e : ends) {
            if (e.isReturn) continue;
            Operation o = operations.get(e.which);
            Operation before = free.put(o.process(), o);
            if (before != null && (before.returned() == Operation.NEVER ? !before.isPending() : before.returnedAt() > o.calledAt())) {
                throw new IllegalArgumentException("process " + o.process() + " calls " + o.f() + " at " + o.calledAt() + " ns, before its "
                        + before.f() + " has returned; a process does one thing at a time: give concurrent calls processes of their own");
            }
            placed.add(o.at(placed.size(), called[e.which], o.returned() == Operation.NEVER ? Operation.NEVER : returned[e.which]));
        }
        return new History(placed);
    }

    /** An empty recorder of calls and returns, in the order in which they happen. */
    public static Recorder recorder() {
        return new Recorder();
    }

    /** How many operations there are. */
    public int size() {
        return operations.size();
    }

    /** Whether any operation has succeeded. */
    public boolean hasASuccess() {
        return operations.stream().anyMatch(Operation::isOk);
    }

    /** The operation with this index. */
    public Operation get(int index) {
        return operations.get(index);
    }

    /** Each process and its operations, in its own order; processes by their first call. */
    public Map<String, List<Operation>> byProcess() {
        var sessions = new LinkedHashMap<String, List<Operation>>();
        for (Operation o : operations) sessions.computeIfAbsent(o.process(), _ -> new ArrayList<>()).add(o);
        return sessions;
    }

    /** The operations that {@code kept} accepts, renumbered; their order in time is as it was. */
    public History only(Predicate<? super Operation> kept) {
        var some = new ArrayList<Operation>();
        for (Operation o : operations) if (kept.test(o)) some.add(o.at(some.size(), o.called(), o.returned()));
        return new History(some, doubt);
    }

    /** What it had occasion to show: calls by function and outcome, contention, keys and values, reads that overlap writes. */
    public Coverage coverage() {
        return Coverage.of(this);
    }

    /** One operation a line, for a reader. */
    @Override public String toString() {
        var out = new StringBuilder();
        for (Operation o : operations) {
            out.append(o.index()).append("  ").append(o.process()).append("  ").append(o.f()).append(' ').append(Canon.text(o.input()))
                    .append(switch (o.outcome()) {
                        case OK -> " → " + Canon.text(o.output());
                        case FAIL -> " failed";
                        case INFO -> " → ?";
                    }).append('\n');
        }
        return out.toString();
    }

    /**
     * Records calls and returns in the order in which they happen. A process has at most one call open; after {@code info} it is free
     * again, though what it called may still take effect.
     */
    public static final class Recorder {

        /** A call whose return has not come. */
        private record Open(int index, String process, String f, Object input, int called, long calledAt) {}

        private final List<Operation> operations = new ArrayList<>();
        private final Map<String, Open> open = new LinkedHashMap<>();
        private int position;

        private Recorder() {}

        /** {@code process} calls, at an unknown time. */
        public Recorder invoke(String process, String f, Object value) {
            return invoke(process, f, value, Operation.NO_TIME);
        }

        /**
         * {@code process} calls.
         *
         * @param time in nanoseconds, or {@link Operation#NO_TIME}
         * @throws IllegalArgumentException if its last call is still open
         */
        public Recorder invoke(String process, String f, Object value, long time) {
            Open before = open.get(process);
            if (before != null) throw new IllegalArgumentException("process " + process + " calls " + f + " while its " + before.f
                    + " is still open; a process does one thing at a time: give concurrent calls processes of their own, or end the first with info");
            open.put(process, new Open(operations.size(), process, f, value, position++, time));
            operations.add(null);
            return this;
        }

        /** The call of {@code process} returned {@code value}. */
        public Recorder ok(String process, Object value) {
            return ends(process, Outcome.OK, value, Operation.NO_TIME);
        }

        /** The call of {@code process} took no effect. */
        public Recorder fail(String process) {
            return ends(process, Outcome.FAIL, null, Operation.NO_TIME);
        }

        /** Nobody knows whether the call of {@code process} took effect. */
        public Recorder info(String process) {
            return ends(process, Outcome.INFO, null, Operation.NO_TIME);
        }

        /**
         * The call of {@code process} ended.
         *
         * @param time in nanoseconds, or {@link Operation#NO_TIME}
         * @throws IllegalArgumentException if it has none open
         */
        public Recorder ends(String process, Outcome outcome, Object value, long time) {
            Open call = open.remove(process);
            if (call == null) throw new IllegalArgumentException("process " + process + " returns, but has no call open; add the call, or leave out the return");
            operations.set(call.index, new Operation(call.index, process, call.f, call.input, outcome, value, call.called, position++, call.calledAt, time));
            return this;
        }

        /** Moves the open call of {@code process} to a new process, and returns its name. No node's name contains a #. */
        String detach(String process) {
            Open call = open.remove(process);
            String own = process + "#" + call.index;
            open.put(own, new Open(call.index, own, call.f, call.input, call.called, call.calledAt));
            return own;
        }

        /** What {@code process} has called and not yet returned from; null if nothing. */
        public String openCall(String process) {
            Open call = open.get(process);
            return call == null ? null : call.f;
        }

        /** How many operations were called. */
        public int size() {
            return operations.size();
        }

        /** The history so far; calls still open are pending. */
        public History history() {
            var all = new ArrayList<>(operations);
            for (Open o : open.values()) {
                all.set(o.index, new Operation(o.index, o.process, o.f, o.input, Outcome.INFO, null, o.called, Operation.NEVER, o.calledAt, Operation.NO_TIME));
            }
            return new History(all);
        }
    }
}
