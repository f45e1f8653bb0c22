package distsys.exercise.consistency;

import distsys.algo.consistency.Call;
import distsys.exercise.consistency.RegisterCalls.Subject;
import distsys.model.Draws;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;

/** Histories at the limits of the exercise's text: twenty calls, many clients, and any values and times. */
final class LargeHistories {

    static final int MOST = 20;
    /** Values that may stand in for an empty register, or that are equal as an int, as a double or in their hash codes. */
    private static final List<Long> ODD = List.of(0L, -1L, 1L, 1L << 32, Long.MIN_VALUE, Long.MAX_VALUE, Long.MAX_VALUE - 1,
            (long) Integer.MIN_VALUE, (long) Integer.MAX_VALUE);
    /** From zero, across the end of the ints, and so late that a double cannot tell two times apart. */
    private static final List<Long> STARTS = List.of(0L, Integer.MAX_VALUE - 10L, 1L << 60);
    /** A drawn history leaves the search of the exercise's hint at most this many choices, in whatever order it tries them. */
    private static final int CHOICES = 600;

    private LargeHistories() {}

    /** A history of so many calls that is linearizable but for one read at most. */
    static List<Call> drawn(Draws draws, Subject subject, int count) {
        for (int clients = 2 + draws.nextInt(5); ; clients = Math.max(1, clients - 1)) {
            List<Call> calls = draw(draws, subject, count, clients);
            if (choices(calls, 0, null, CHOICES) >= 0) return calls;
        }
    }

    private static List<Call> draw(Draws draws, Subject subject, int count, int clients) {
        List<Long> values = new ArrayList<>(draws.shuffled(ODD));
        LongStream.range(0, count).forEach(i -> values.add(1_000 + i));
        boolean leavesOpen = subject == Subject.UNANSWERED || subject == Subject.REPEATED && draws.chance(0.5);
        long time = draws.pick(STARTS), step = draws.pick(List.of(1L, 1L, 1_000_000_007L));
        var calls = new ArrayList<Call>();
        // By client, the place of its open call, and whether that has taken effect.
        var open = new ArrayList<Integer>(Collections.nCopies(clients, null));
        var done = new boolean[clients];
        var retired = new int[clients];
        Long held = null;
        for (; calls.size() < count || open.stream().anyMatch(Objects::nonNull); time += step) {
            int client = draws.nextInt(clients);
            Integer place = open.get(client);
            if (place == null) {
                if (calls.size() == count) continue;
                Long value = values.get(subject == Subject.REPEATED ? draws.nextInt(3) : calls.size());
                String name = (char) ('a' + client) + "'".repeat(retired[client]);
                open.set(client, calls.size());
                calls.add(new Call(name, draws.chance(0.5), value, time, Call.NEVER));
                continue;
            }
            Call c = calls.get(place);
            if (c.write() && leavesOpen && draws.chance(0.25)) {
                retired[client]++;
            } else if (done[client]) {
                calls.set(place, new Call(c.client(), c.write(), c.value(), c.called(), time));
            } else {
                if (c.write()) held = c.value(); else calls.set(place, withValue(c, held));
                done[client] = true;
                continue;
            }
            open.set(client, null);
            done[client] = false;
        }
        if (subject != Subject.ANY && draws.chance(0.7)) changeRead(calls, draws);
        // A read and its write have two objects for a large value.
        return calls.stream().map(c -> c.value() == null ? c : withValue(c, c.value().longValue())).toList();
    }

    /** One read, often the last, returns another value of the history, or nothing. */
    private static void changeRead(List<Call> calls, Draws draws) {
        List<Call> reads = calls.stream().filter(c -> !c.write()).toList();
        if (reads.isEmpty()) return;
        Call read = draws.chance(0.3) ? reads.getLast() : draws.pick(reads);
        int place = calls.indexOf(read);
        Call other = draws.chance(0.5) ? draws.pick(calls) : calls.get(Math.max(0, place - 1 - draws.nextInt(4)));
        calls.set(place, withValue(read, other == read ? null : other.value()));
    }

    private static Call withValue(Call c, Long value) {
        return new Call(c.client(), c.write(), value, c.called(), c.returned());
    }

    /** What is left of the budget after a search that tries everything; negative if it is not enough. */
    private static int choices(List<Call> calls, int placed, Long held, int budget) {
        long end = Call.NEVER;
        for (int i = 0; i < calls.size(); i++) if ((placed >> i & 1) == 0) end = Math.min(end, calls.get(i).returned());
        int left = budget - 1;
        for (int i = 0; i < calls.size() && left >= 0 && calls.get(i).called() < end; i++) {
            Call c = calls.get(i);
            if ((placed >> i & 1) == 1 || !c.write() && !Objects.equals(c.value(), held)) continue;
            left = choices(calls, placed | 1 << i, c.value(), left);
        }
        return left;
    }

    /** Histories that drawing seldom gives. */
    static List<List<Call>> rare(Subject subject) {
        var all = new ArrayList<List<Call>>();
        switch (subject) {
            case ANY -> all.addAll(List.of(List.of(), crowd(10), race(7, 1L)));
            case REAL_TIME -> {
                var held = new ArrayList<>(ODD);
                held.add(null);
                for (Long read : held) {
                    all.add(List.of(new Call("b", false, read, 0, 1)));
                    for (Long written : ODD) all.add(List.of(new Call("a", true, written, 0, 1), new Call("b", false, read, 2, 3)));
                }
                for (int stale : List.of(3, MOST - 3, MOST - 1)) all.add(row(stale));
            }
            case ONE_ORDER -> all.add(race(7, null));
            case UNANSWERED -> all.addAll(List.of(unanswered(6, 1), unanswered(6, 6)));
            case REPEATED -> all.addAll(List.of(comesBack(2, 2), comesBack(2, 3), comesBack(1, 2)));
        }
        return all;
    }

    /** Many slow reads, each of which returns another one of the writes that are made in the meantime. */
    private static List<Call> crowd(int readers) {
        var calls = new ArrayList<Call>();
        for (long i = 1; i <= readers; i++) {
            calls.add(new Call("r" + i, false, i, i, 200 + i));
            calls.add(new Call("a", true, i, 100 + 2 * i, 101 + 2 * i));
        }
        calls.sort(Comparator.comparingLong(Call::called));
        return calls;
    }

    /** Concurrent writes, and then a read: a search has to try thousands of orders. */
    private static List<Call> race(int writers, Long read) {
        var calls = new ArrayList<Call>();
        for (long i = 1; i <= writers; i++) calls.add(new Call("w" + i, true, i, i, 20 + i));
        calls.add(new Call("a", false, read, 40, 41));
        return calls;
    }

    /** Twenty calls one after another, of which the read at this odd place is stale. */
    private static List<Call> row(int stale) {
        return LongStream.range(0, MOST).mapToObj(i -> new Call("a", i % 2 == 0, i / 2 - (i == stale ? 1 : 0), 2 * i, 2 * i + 1)).toList();
    }

    /** Unanswered writes that are all read much later, the last one first; then there is one more read. */
    private static List<Call> unanswered(int writers, long last) {
        var calls = new ArrayList<Call>();
        for (long i = 1; i <= writers; i++) calls.add(new Call("w" + i, true, i, i, Call.NEVER));
        for (long i = 0; i <= writers; i++) {
            calls.add(new Call("a", false, i < writers ? writers - i : last, (i + 1) << 40, ((i + 1) << 40) + 1));
        }
        return calls;
    }

    /** Unanswered writes of one value, which is read and overwritten again and again: each time takes another one of them. */
    private static List<Call> comesBack(int writers, int times) {
        var calls = new ArrayList<Call>();
        for (long i = 1; i <= writers; i++) calls.add(new Call("w" + i, true, 1L, i, Call.NEVER));
        for (long i = 1; i <= times; i++) {
            calls.add(new Call("a", false, 1L, 10 * i, 10 * i + 1));
            calls.add(new Call("a", true, 2L, 10 * i + 2, 10 * i + 3));
        }
        return calls;
    }
}
