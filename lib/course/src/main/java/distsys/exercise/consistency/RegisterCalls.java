package distsys.exercise.consistency;

import distsys.algo.consistency.Call;
import distsys.model.Draws;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Makes calls to one register: some clients use it, and then comes a handful of calls that are easy to judge wrongly. */
final class RegisterCalls {

    /** What the calls are about. */
    enum Subject { ANY, REAL_TIME, ONE_ORDER, UNANSWERED, REPEATED }

    private record Open(String client, long called, boolean write, Long value, Long seen, boolean done) {}

    private final Draws draws;
    private final Subject subject;
    private final List<Call> calls = new ArrayList<>();
    private long time, next = 1;
    private Long held;

    private RegisterCalls(Draws draws, Subject subject) {
        this.draws = draws;
        this.subject = subject;
    }

    /** At most {@code clients · length + 6} calls, in the order in which they are made. */
    static List<Call> of(Draws draws, Subject subject, int clients, int length) {
        var made = new RegisterCalls(draws, subject);
        boolean turns = subject == Subject.REAL_TIME || subject == Subject.ONE_ORDER;
        if (!turns || draws.chance(0.5)) made.use(turns ? 1 : clients, clients * length);
        long first = made.next;
        switch (subject) {
            case ANY -> { }
            case REAL_TIME -> made.realTime();
            case ONE_ORDER -> made.oneOrder();
            case UNANSWERED -> made.unanswered();
            case REPEATED -> made.repeated();
        }
        made.calls.sort(Comparator.comparingLong(Call::called));
        // Of large values a read and its write have two objects, and an int has no room for the largest. A register may hold 0 and less.
        long factor = switch (subject) {
            case ANY -> draws.pick(List.of(1L, 1_000L, -1L));
            case REAL_TIME -> draws.pick(List.of(1L, 1L << 32));
            default -> 1;
        };
        long less = draws.pick(List.of(0L, first));
        return made.calls.stream().map(c -> c.value() == null ? c
                : new Call(c.client(), c.write(), factor * (c.value() - less), c.called(), c.returned())).toList();
    }

    /** An order in which the calls can have taken effect, if the register holds {@code value} before; null if there is none. */
    static List<Call> order(List<Call> left, Long value) {
        if (left.stream().noneMatch(Call::isAnswered)) return List.of();
        long end = left.stream().mapToLong(Call::returned).min().orElseThrow();
        for (Call c : left) {
            if (c.called() > end || !c.write() && !Objects.equals(c.value(), value)) continue;
            List<Call> rest = order(left.stream().filter(other -> other != c).toList(), c.write() ? c.value() : value);
            if (rest == null) continue;
            var all = new ArrayList<>(List.of(c));
            all.addAll(rest);
            return all;
        }
        return null;
    }

    /** Clients at a register that is right, or nearly; some writes are never answered, if that is the subject. */
    private void use(int clients, int left) {
        var open = new ArrayList<Open>();
        while (left > 0 || !open.isEmpty()) {
            time++;
            String idle = null;
            for (int i = 0; i < clients && idle == null; i++) {
                String name = String.valueOf((char) ('a' + i));
                if (open.stream().noneMatch(o -> o.client.equals(name))) idle = name;
            }
            if (left > 0 && idle != null && (open.isEmpty() || draws.chance(0.5))) {
                open.add(new Open(idle, time, draws.chance(0.5), subject == Subject.REPEATED ? 1 + draws.nextInt(2) : next++, null, false));
                left--;
                continue;
            }
            Open o = draws.pick(open);
            open.remove(o);
            if (o.done) {
                boolean wrong = subject.ordinal() >= Subject.UNANSWERED.ordinal() && !o.write && draws.chance(0.1);
                Long seen = wrong ? Long.valueOf(1 + draws.nextInt((int) Math.max(2, next - 1))) : o.seen;
                calls.add(new Call(o.client, o.write, o.write ? o.value : seen, o.called, time));
                continue;
            }
            boolean never = subject == Subject.UNANSWERED && o.write && draws.chance(0.5);
            if (o.write && !(never && draws.chance(0.5))) held = o.value;
            if (never) calls.add(new Call(o.client + time, true, o.value, o.called, Call.NEVER));
            else open.add(new Open(o.client, o.called, o.write, o.value, held, true));
        }
        next = Math.max(next, 3);
    }

    /** One read comes too late or too early, but for the last case. */
    private void realTime() {
        long a = next, b = next + 1;
        switch (draws.nextInt(4)) {
            case 0 -> row(write("a", a), write("b", b), read("c", a));
            case 1 -> row(write("a", a), read("b", held));
            case 2 -> row(read("b", a), write("a", a));
            default -> row(write("a", a), write("b", b), read("c", b));
        }
    }

    /** Each reader is right on its own. In the last case they agree, too. */
    private void oneOrder() {
        long a = next, b = next + 1;
        switch (draws.nextInt(4)) {
            case 0, 1 -> {
                add(write("a", a), 1, 20);
                add(write("b", b), 2, 21);
                add(read("c", a), 3, 5);
                add(read("d", b), 4, 7);
                add(read("c", b), 8, 10);
                add(read("d", a), 9, 11);
            }
            case 2 -> {
                add(write("a", a), 1, 20);
                add(read("b", a), 2, 4);
                add(read(draws.chance(0.5) ? "b" : "c", held), 5, 7);
            }
            default -> row(write("a", a), read("c", a), read("d", a), write("b", b), read("d", b), read("c", b));
        }
    }

    private void unanswered() {
        long a = next, b = next + 1;
        Call never = new Call("z", true, a, 0, Call.NEVER);
        switch (draws.nextInt(5)) {
            case 0 -> row(never, write("b", b), read("c", a));                           // late
            case 1 -> row(never, write("b", b), read("c", b), read("c", b));             // late, or never
            case 2 -> row(read("b", a), never);                                          // not before its call
            case 3 -> row(never, read("c", a), write("b", b), read("c", a));             // not twice
            default -> { }
        }
    }

    private void repeated() {
        long a = next, b = next + 1;
        switch (draws.nextInt(6)) {
            case 0 -> row(write("a", a), write("b", b), write("a", a), read("c", a));
            case 1 -> row(write("a", a), read("c", a), write("b", b), write("a", a));
            case 2 -> row(write("a", a), write("b", b), write("a", a), read("c", b));
            case 3, 4 -> {
                // Two concurrent writes of one value are not interchangeable: only the slow one can explain the read.
                int slow = 1 + draws.nextInt(2);
                add(write("a", a), slow, 20);
                add(write("b", a), 3 - slow, 4);
                add(write("b", b), 5, 6);
                add(read("c", a), 7, 8);
            }
            default -> { }
        }
    }

    private static Call write(String client, Long value) {
        return new Call(client, true, value, 0, 0);
    }

    private static Call read(String client, Long value) {
        return new Call(client, false, value, 0, 0);
    }

    /** One after another. */
    private void row(Call... row) {
        for (int i = 0; i < row.length; i++) add(row[i], 2 * i + 1, 2 * i + 2);
    }

    private void add(Call c, long called, long returned) {
        calls.add(new Call(c.client(), c.write(), c.value(), time + called, c.isAnswered() ? time + returned : Call.NEVER));
    }
}
