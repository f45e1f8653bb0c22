package distsys.problems.kinds;

import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.Typed;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * A read without locks at a follower (Corbett et al. 2012, §4.1.3 and §4.1.4). The library has no follower
 * with a safe time, so the rules are written here; the test asks {@link distsys.algo.spanner.TrueTimeLeader}.
 */
public final class SpannerRead implements Generator<SpannerRead.Instance> {

    /**
     * @param stamps   the commit timestamps of the writes x = 1, 2 and 3; the second is that of the transaction T
     * @param prepared T's prepare timestamp
     * @param applied  the timestamp of the follower's last record
     */
    record Instance(List<Integer> stamps, int prepared, int applied, int earliest, int latest) {}

    @Override public Instance draw(Random random) {
        int first = random.nextInt(10, 60), prepared = first + random.nextInt(3, 8);
        int applied = prepared + random.nextInt(2, 6), second = prepared + random.nextInt(3, 10);
        int third = Math.max(applied, second) + random.nextInt(3, 7), latest = random.nextInt(applied + 1, third + 3);
        return new Instance(List.of(first, second, third), prepared, applied, latest - 2 * random.nextInt(3, 7), latest);
    }

    @Override public Optional<Problem> pose(Instance it) {
        // Either "T counts from its prepare timestamp" or "read at the clock’s own time" must fail.
        boolean isTelling = valueAt(it, it.latest) == 1 || valueAt(it, middle(it)) != valueAt(it, it.latest);
        if (!isTelling || it.stamps.contains(it.applied) || it.stamps.contains(it.latest)) return Optional.empty();
        return Optional.of(new Problem()
                .tell("A Spanner follower has applied its group’s log up to the last record below. It does not know T’s outcome yet. "
                        + "Timestamps are whole numbers, and the follower keeps one safe time for all rows.")
                .show(Figure.table(List.of(List.of("timestamp", "record"), List.of(it.stamps.getFirst(), "commit x = 1"),
                        List.of(it.prepared, "prepare T, which writes x = 2"), List.of(it.applied, "commit y = 7"))))
                .tell("A read-only transaction over several groups begins on a machine whose TrueTime interval is ["
                        + it.earliest + ", " + it.latest + "]. It asks this follower for x.")
                .ask(timestamp(it)).ask(safeTime(it)).ask(value(it)));
    }

    private static int middle(Instance it) {
        return (it.earliest + it.latest) / 2;
    }

    private static int valueAt(Instance it, int time) {
        return (int) it.stamps.stream().filter(stamp -> stamp <= time).count();
    }

    private static Typed timestamp(Instance it) {
        String missed = "The true time may be later, so a transaction with a timestamp above %d may already have ended in some group.";
        return Typed.number("Which timestamp does the read-only transaction use?", it.latest)
                .mistake(it.earliest, missed.formatted(it.earliest)).mistake(middle(it), missed.formatted(middle(it)))
                .explained("It must see every transaction that has ended, wherever in its interval the true time is.",
                        "It uses the top of its interval, " + it.latest
                                + ". Thanks to commit wait, every transaction that has ended is below that.");
    }

    private static Typed safeTime(Instance it) {
        return Typed.number("What is the highest timestamp at which the follower can answer a read now?", it.prepared - 1)
                .mistake(it.applied, "The log has reached " + it.applied + ", but T may still commit below that.")
                .mistake(it.prepared, "T may commit at exactly " + it.prepared + ", and a read at that timestamp would have to see it.")
                .explained("What is the lowest timestamp at which a write may still appear?",
                        "The log has reached " + it.applied + ", but T may commit at " + it.prepared + " or later, so the safe time is "
                                + (it.prepared - 1) + ".");
    }

    private static Typed value(Instance it) {
        int seen = valueAt(it, it.latest);
        Typed part = Typed.number("T turns out to commit at " + it.stamps.get(1) + ". The only later write sets x to 3, and commits at "
                + it.stamps.getLast() + ". Which value of x does the read-only transaction get?", seen);
        for (int value = 1; value <= it.stamps.size(); value++) {
            int stamp = it.stamps.get(value - 1);
            part.mistake(value, stamp > it.latest
                    ? "x = " + value + " commits at " + stamp + ", which is above the read’s timestamp, " + it.latest + "."
                    : "The read waits until its timestamp, %d, is safe. x = %d commits at %d, but x = %d replaces it at %d."
                            .formatted(it.latest, value, stamp, seen, it.stamps.get(seen - 1)));
        }
        return part.explained("Compare the three commit timestamps of x with the read’s timestamp.",
                "The read waits until the safe time reaches " + it.latest + ". The newest version up to then is x = " + seen + ".");
    }
}
