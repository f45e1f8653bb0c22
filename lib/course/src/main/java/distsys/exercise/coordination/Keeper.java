package distsys.exercise.coordination;

import distsys.algo.coordination.Locker;
import java.util.List;
import java.util.TreeSet;

/**
 * A client of the check that holds the lock and stands for a long line behind it, in far fewer events than as many clients would take.
 * It has many entries. Once it is inside it removes them one by one, youngest first, as if the waiting clients had crashed.
 */
final class Keeper extends Locker {

    /** More than 128, so that the numbers in the names go beyond those for which equal Integers are the same object. */
    static final int ENTRIES = 140;

    private final TreeSet<String> mine = new TreeSet<>();
    private boolean inside;

    @Override protected void lock() {
        for (int i = 0; i < ENTRIES; i++) create();
    }

    @Override protected void unlock() {
        throw new IllegalStateException("a keeper never calls enter()");
    }

    @Override protected void created(String name) {
        mine.add(name);
        if (mine.size() == ENTRIES) list();
    }

    @Override protected void listed(List<String> names) {
        String before = new TreeSet<>(names).lower(mine.first());
        if (before != null) {
            watch(before);
            return;
        }
        inside = true;
        log(HAS);
        shorten();
    }

    @Override protected void gone(String name) {
        if (inside) shorten(); else list();
    }

    /** A Locker cannot set timers, so the registry's notifications set the pace. */
    private void shorten() {
        String youngest = mine.removeLast();
        if (mine.isEmpty()) log(LEAVES); else watch(youngest);
        remove(youngest);
    }
}
