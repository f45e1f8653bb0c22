package distsys.service;

import distsys.model.Steps;
import distsys.service.Store.Key;
import distsys.service.Store.Lease;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Whether workers that look idle would still mend a broken claim. It searches what can really
 * follow: whole rounds of the workers, and the expiry of the keys that those rounds read.
 */
final class Repairs {

    /** How many states of the budget a round costs, and how many rounds are free. */
    private static final int STATES_PER_ROUND = 20, FREE_ROUNDS = 1_000;

    /** A claim is broken, and the workers can go on in too many ways to tell if they repair it. */
    static final class TooManyRounds extends IllegalStateException {
        private static final long serialVersionUID = 1;

        TooManyRounds() {
            super("a claim is broken, and there are too many ways for keys to expire to tell "
                    + "whether a worker would repair it");
        }
    }

    /**
     * @param expired the keys that have expired on the way here, and are still missing
     * @param owed    the broken claims, except those that only an expiry on the way has broken
     */
    private record Future(World world, Set<Key> expired, Set<Integer> owed) {}

    /** What futures that differ only in their new ids have in common. */
    private record Shape(String data, List<Attempt> attempts, Set<Key> expired,
                         Set<Integer> owed) {}

    /** @param read the expiring keys on which its course depends */
    private record Round(List<World> ends, Set<Key> read) {}

    private record Turn(World from, int worker) {}

    private final Moves moves;
    private final Function<Store, Set<Integer>> broken;
    private final Map<Turn, Round> rounds = new HashMap<>();

    /** @param broken the places of the claims that some data would break at rest */
    Repairs(Moves moves, Function<Store, Set<Integer>> broken) {
        this.moves = moves;
        this.broken = broken;
    }

    /**
     * Whether the workers can mend all claims, or this one for good. In the second case the design
     * still fails, but for a claim that they never mend.
     *
     * @throws TooManyRounds if the design's budget is spent
     */
    boolean canMend(World world, int claim) {
        return reaches(new Future(world, Set.of(), broken.apply(world.store())), later ->
                later.owed().isEmpty() || !reaches(later, last -> last.owed().contains(claim)));
    }

    private boolean reaches(Future first, Predicate<Future> isWanted) {
        if (isWanted.test(first)) return true;
        var seen = new HashSet<>(List.of(shape(first)));
        var waiting = new ArrayDeque<>(List.of(first));
        while (!waiting.isEmpty()) {
            Steps.poll();
            for (Future later : after(waiting.remove())) {
                if (!seen.add(shape(later))) continue;
                if (isWanted.test(later)) return true;
                waiting.add(later);
            }
        }
        return false;
    }

    private Shape shape(Future future) {
        Store data = future.world().store().map((key, value) -> Ids.isCounter(key) ? null : value);
        return new Shape(Ids.numbered(data.text(), moves.start.store().text()),
                future.world().attempts(), future.expired(), future.owed());
    }

    /** An expiry that mends a claim is left out: stale data is a bug even if it has a TTL. */
    private List<Future> after(Future now) {
        World world = now.world();
        var later = new ArrayList<Future>();
        var read = new TreeSet<Key>();
        for (int worker : world.running()) {
            Round round = round(world, worker);
            read.addAll(round.read());
            round.ends().stream().filter(end -> counts(now, worker, end))
                    .forEach(end -> later.add(afterRound(now, end)));
        }
        read.retainAll(moves.design.expiring(world.store()));
        for (Key key : read) {
            Store store = world.store().expired(List.of(key));
            var expired = new HashSet<>(now.expired());
            if (store.get(key) == null) expired.add(key);
            if (mendsNothing(now, store)) {
                later.add(new Future(world.with(store), expired, now.owed()));
            }
        }
        return later;
    }

    /**
     * A round is no repair if refilling the expired keys would have been enough, or if it is a
     * takeover that a rival undoes once the same locks have expired again.
     */
    private boolean counts(Future now, int worker, World end) {
        if (mendsNothing(now, end.store())) return true;
        Store refilled = now.world().store();
        for (Key key : now.expired()) refilled = refilled.with(key, end.store().get(key));
        if (!mendsNothing(now, refilled)) return false;
        List<Key> locks = now.expired().stream()
                .filter(key -> end.store().get(key) instanceof Lease).toList();
        World vacant = end.with(end.store().expired(locks));
        // A claim that needs the lock is broken by its expiry, and not by a rival.
        if (mendsNothing(now, vacant.store())) return true;
        return end.running().stream().filter(rival -> rival != worker).noneMatch(rival ->
                round(vacant, rival).ends().stream()
                        .allMatch(undone -> mendsNothing(now, undone.store())));
    }

    private boolean mendsNothing(Future now, Store store) {
        return broken.apply(store).containsAll(now.owed());
    }

    private Future afterRound(Future now, World end) {
        var expired = new HashSet<>(now.expired());
        expired.removeIf(key -> end.store().get(key) != null);
        var owed = new HashSet<>(broken.apply(end.store()));
        owed.removeIf(claim -> !now.owed().contains(claim)
                && broken.apply(now.world().store()).contains(claim));
        return new Future(end, expired, owed);
    }

    private Round round(World from, int worker) {
        return rounds.computeIfAbsent(new Turn(from, worker), _ -> {
            if (rounds.size() >= moves.design.mostStates() / STATES_PER_ROUND + FREE_ROUNDS) {
                throw new TooManyRounds();
            }
            var ends = new ArrayList<World>();
            moves.leasesRead.clear();
            moves.endsWith(new Moves.Move(from, List.of()), worker, last -> ends.add(last.to()));
            return new Round(ends, Set.copyOf(moves.leasesRead));
        });
    }
}
