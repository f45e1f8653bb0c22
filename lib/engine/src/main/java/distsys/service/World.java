package distsys.service;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One state of a design.
 *
 * @param attempts one for each handler, or null once it is done
 */
record World(Store store, List<Attempt> attempts, List<Delayed> delayed) {

    /**
     * A call that is still on its way, although its sender has given up.
     *
     * @param connection stands in for the sender, and keeps its locks
     */
    record Delayed(Attempt attempt, String connection) {}

    World with(Store other) {
        return new World(other, attempts, delayed);
    }

    World with(int handler, Attempt attempt) {
        var copy = new ArrayList<>(attempts);
        copy.set(handler, attempt);
        return new World(store, copy, delayed);
    }

    World withDelayed(List<Delayed> others) {
        return new World(store, attempts, others);
    }

    /** The handlers that are not done. */
    List<Integer> running() {
        return IntStream.range(0, attempts.size()).filter(who -> attempts.get(who) != null).boxed()
                .toList();
    }

    boolean remembers(String id) {
        return attempts.stream().anyMatch(attempt -> attempt != null && attempt.remembers(id))
                || delayed.stream().anyMatch(call -> call.attempt().remembers(id));
    }
}
