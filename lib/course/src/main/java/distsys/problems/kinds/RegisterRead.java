package distsys.problems.kinds;

import static distsys.Lab.linearizable;
import static distsys.Lab.register;
import static distsys.judge.check.Verdict.PASS;

import distsys.see.canvas.Tone;
import distsys.see.problem.Figure;
import distsys.see.problem.Ordering;
import distsys.see.problem.Ordering.Verdict;
import distsys.see.problem.Problem;
import distsys.see.problem.TimeFigure;
import distsys.see.problem.Typed;
import distsys.trace.History;
import distsys.trace.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What may a read of a linearizable register return, and which order shows other results to be
 * sequentially consistent? The values come from the course's checker (Herlihy and Wing 1990, §2).
 * An order is judged step by step against the definition, so that a wrong step can be named.
 */
public final class RegisterRead implements Generator<RegisterRead.Instance> {

    private static final List<String> CLIENTS = List.of("Ann", "Bob", "Eve");
    private static final int OPERATIONS = 6, MOST_ORDERS = 6;

    /** One bar of the history. No value is written twice. */
    record Op(int client, boolean isWrite, int value, int start, int end) {

        Op returning(int result) {
            return new Op(client, isWrite, result, start, end);
        }

        boolean precedes(Op other) {
            return end < other.start;
        }

        @Override public String toString() {
            return CLIENTS.get(client) + (isWrite ? " writes " : " reads ") + value;
        }
    }

    /**
     * @param asked the index of the read whose result is hidden
     * @param rerun the same operations with other results, so that part (b) says nothing about (a)
     */
    record Instance(List<Op> ops, int asked, List<Op> rerun) {

        List<Op> returning(int value) {
            var all = new ArrayList<>(ops);
            all.set(asked, ops.get(asked).returning(value));
            return all;
        }

        List<Integer> values() {
            return IntStream.rangeClosed(0, (int) ops.stream().filter(Op::isWrite).count()).boxed().toList();
        }
    }

    @Override public Instance draw(Random random) {
        int writes = 3 + random.nextInt(2), written = 0;
        List<Integer> roles = Lists.shuffled(below(OPERATIONS), random);
        List<Integer> times = Lists.shuffled(below(2 * OPERATIONS), random);
        for (int at = 0; at < times.size(); at += 4) Collections.sort(times.subList(at, at + 4));
        var ops = new ArrayList<Op>();
        for (int at = 0; at < OPERATIONS; at++) {
            boolean isWrite = roles.get(at) < writes;
            int value = isWrite ? ++written : 1 + random.nextInt(writes);
            ops.add(new Op(at / 2, isWrite, value, times.get(2 * at), times.get(2 * at + 1)));
        }
        List<Op> rerun = ops.stream().map(op -> op.isWrite ? op : op.returning(random.nextInt(writes + 1))).toList();
        return new Instance(ops, roles.indexOf(OPERATIONS - 1), rerun);
    }

    private static List<Integer> below(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    @Override public Optional<Problem> pose(Instance it) {
        if (!hasRoomForLabels(it.ops) || !needsOtherReads(it) || !suitsRerun(it)) return Optional.empty();
        Ordering order = sequentialOrder(it.rerun);
        if (order.solutions().isEmpty() || order.solutions().size() > MOST_ORDERS) return Optional.empty();
        return Optional.of(new Problem()
                .tell("Three clients share one register, which holds 0 at first. Each bar runs from an "
                        + "operation’s call to its return. There are no other operations.")
                .show(figure(it)).ask(results(it)).ask(order));
    }

    private static boolean hasRoomForLabels(List<Op> ops) {
        return IntStream.range(0, CLIENTS.size()).allMatch(client -> ops.get(2 * client + 1).end - ops.get(2 * client).start > 3);
    }

    /** Whether "there is one right value" and "only the writes matter" both fail. */
    private static boolean needsOtherReads(Instance it) {
        List<Integer> excluded = it.values().stream().filter(value -> !hasOrder(it.returning(value))).toList();
        List<Op> writes = it.ops.stream().filter(Op::isWrite).toList();
        return it.values().size() - excluded.size() >= 2 && excluded.stream().map(it.ops.get(it.asked)::returning)
                .anyMatch(read -> hasOrder(Stream.concat(writes.stream(), Stream.of(read)).toList()));
    }

    private static boolean suitsRerun(Instance it) {
        return !hasOrder(it.rerun) && !it.rerun.equals(it.returning(it.rerun.get(it.asked).value))
                && it.rerun.stream().map(Op::toString).distinct().count() == OPERATIONS;
    }

    private static Typed results(Instance it) {
        List<Integer> legal = it.values().stream().filter(value -> isLinearizable(it.returning(value))).toList();
        Typed part = Typed.set("The register is linearizable. Which values may the read marked “?” return?", legal);
        var reasons = new ArrayList<String>();
        for (int value : it.values()) {
            List<Op> ops = it.returning(value);
            Op marked = ops.get(it.asked);
            reasons.add(legal.contains(value)
                    ? "It may return " + value + ", as in this order: " + listed(linearization(ops).orElseThrow(), marked) + "."
                    : "Suppose that the marked read returns " + value + ". " + contradiction(ops, marked));
            part.member(value, reasons.getLast());
        }
        return part.explained("Try 0 and each written value. One point in each bar must explain all the reads.",
                String.join("\n", reasons));
    }

    private static boolean isLinearizable(List<Op> ops) {
        var history = new ArrayList<Operation>();
        for (Op op : ops) {
            Integer value = op.value == 0 ? null : op.value;        // the checker's register starts empty
            history.add(op.isWrite ? Operation.ok(CLIENTS.get(op.client), "write", value, null, op.start, op.end)
                    : Operation.ok(CLIENTS.get(op.client), "read", null, value, op.start, op.end));
        }
        return linearizable(register()).check(History.of(history)).verdict() == PASS;
    }

    /** With unique values, there is always one of these conflicts (Gibbons and Korach 1997). */
    private static String contradiction(List<Op> ops, Op read) {
        if (read.value == 0) {
            Op earlier = ops.stream().filter(op -> op.value != 0 && op.precedes(read)).findFirst().orElseThrow();
            return "But “%s” ends at time %d, so 0 was overwritten before this read began.".formatted(earlier, earlier.end);
        }
        for (Op other : ops) {
            if (other.value == read.value) {
                if (other.isWrite && read.precedes(other)) return "But it ends before “" + other + "” begins.";
                continue;
            }
            Optional<String> before = whyEarlier(ops, read.value, other.value, read);
            Optional<String> after = whyEarlier(ops, other.value, read.value, read);
            if (before.isPresent() && after.isPresent()) return "Then " + before.get() + " But " + after.get();
        }
        throw new IllegalStateException("Nothing rules out " + ops + ".");
    }

    private static Optional<String> whyEarlier(List<Op> ops, int first, int second, Op marked) {
        return ops.stream().filter(a -> a.value == first)
                .flatMap(a -> ops.stream().filter(b -> b.value == second && a.precedes(b))
                        .map(b -> "%s ends at time %d and %s begins at time %d, so the value %d must come before %d."
                                .formatted(named(a, marked), a.end, named(b, marked), b.start, first, second)))
                .findFirst();
    }

    /** Values are unique, so it is enough to order the values. This is cheap enough to try on every draw. */
    private static boolean hasOrder(List<Op> ops) {
        return linearization(ops).isPresent();
    }

    /** Takes each value's operations as a block, with the write first, as soon as no other operation precedes any of them. */
    private static Optional<List<Op>> linearization(List<Op> ops) {
        var left = new ArrayList<>(ops);
        left.sort(Comparator.comparing((Op op) -> !op.isWrite).thenComparingInt(Op::start));
        var order = new ArrayList<Op>();
        Optional<Integer> next = mayComeNext(left, 0) ? Optional.of(0) : Optional.empty();
        while (next.isPresent()) {
            int value = next.get();
            left.stream().filter(op -> op.value == value).forEach(order::add);
            left.removeAll(order);
            if (left.isEmpty()) return Optional.of(order);
            next = left.stream().map(Op::value).filter(other -> mayComeNext(left, other)).findFirst();
        }
        return Optional.empty();
    }

    private static boolean mayComeNext(List<Op> left, int value) {
        for (Op op : left) {
            for (Op other : left) {
                if (op.value == value && other.precedes(op) && (op.isWrite || other.value != value)) return false;
            }
        }
        return true;
    }

    private static Ordering sequentialOrder(List<Op> ops) {
        String question = "Now suppose that " + readsByClient(ops)
                + ". Each client’s operations keep their order. Build an order that shows this history to be sequentially consistent.";
        Op read = ops.stream().filter(op -> !op.isWrite).findFirst().orElseThrow();
        String place = read.value == 0 ? "before every write" : "after the write of " + read.value + ", with no other write in between";
        return Ordering.of(question, ops, Op::toString, order -> judge(ops, order),
                "Any order works if each client’s operations keep their order, and each read returns what the register then holds. "
                        + "For example, “" + read + "” comes " + place + ". Real time between clients does not count.")
                .drawing(ops, order -> new TreeMap<>(Map.of("register", List.of(heldAfter(order)))));
    }

    private static int heldAfter(List<Op> order) {
        return order.reversed().stream().filter(Op::isWrite).map(Op::value).findFirst().orElse(0);
    }

    private static String readsByClient(List<Op> ops) {
        var clauses = new ArrayList<String>();
        for (int client : below(CLIENTS.size())) {
            String values = ops.stream().filter(op -> op.client == client && !op.isWrite)
                    .map(op -> String.valueOf(op.value)).collect(Collectors.joining(" and then "));
            if (!values.isEmpty()) clauses.add(CLIENTS.get(client) + " reads " + values);
        }
        // The comma sets two clients apart even if one clause has an "and" of its own.
        return clauses.size() == 2 ? String.join(", and ", clauses) : Lists.inWords(clauses);
    }

    private static Verdict judge(List<Op> ops, List<Op> order) {
        Op last = order.getLast();
        for (Op op : ops) {
            if (op.client == last.client && op.precedes(last) && !order.contains(op)) {
                return Verdict.refused("A client’s operations keep their order, so “" + op + "” must come before “" + last + "”.");
            }
        }
        int held = heldAfter(order);
        if (held != last.value) return Verdict.refused(last + ", but in your order the register holds " + held + " at that point.");
        return order.size() == ops.size() ? Verdict.SOLVED : Verdict.OPEN;
    }

    private static Figure figure(Instance it) {
        var figure = new TimeFigure(CLIENTS, 0, 2 * OPERATIONS - 1).scale(1);
        var lines = new ArrayList<String>();
        for (Op op : it.ops) {
            boolean isAsked = op.equals(it.ops.get(it.asked));
            String label = (op.isWrite ? "write " : "read ") + (isAsked ? "?" : op.value);
            figure.bar(op.client, op.start, op.end, label, isAsked ? Tone.WAIT : op.isWrite ? Tone.LEAD : Tone.DONE);
            lines.add(CLIENTS.get(op.client) + ": " + label + " from " + op.start + " to " + op.end + ".");
        }
        return figure.figure(String.join("\n", lines));
    }

    private static String named(Op op, Op marked) {
        return op.equals(marked) ? "the marked read" : "“" + op + "”";
    }

    private static String listed(List<Op> ops, Op marked) {
        return Lists.inWords(ops.stream().map(op -> named(op, marked)).toList());
    }
}
