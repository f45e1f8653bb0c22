package distsys.service;

import distsys.service.Design.Claim;
import distsys.service.Design.Role;
import distsys.service.Moves.Move;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Judges worlds. Many have the same data, so each answer is remembered. */
final class Claims {

    /** Of the locks that one round of a worker may have to wait for. */
    private static final int MOST_LOCKS = 3;

    /** How many states of the budget a round of repair costs, and how many rounds are free. */
    private static final int STATES_PER_ROUND = 50, FREE_ROUNDS = 1_000;

    /** A claim is broken, and the workers can go on in too many ways to tell if they repair it. */
    static final class TooManyRounds extends IllegalStateException {
        private static final long serialVersionUID = 1;

        TooManyRounds() {
            super("a claim is broken, and there are too many ways for keys to expire to tell "
                    + "whether a worker would repair it");
        }
    }

    /** The first claim that is broken, by its place among the design's. */
    private record Broken(int place, String sentence) {}

    /** @param locks how many may expire before it */
    private record Round(World from, int locks) {}

    private final Design design;
    private final Moves moves;
    private final Map<Store, Optional<Broken>> always = new HashMap<>(), atRest = new HashMap<>();
    private final Map<World, Boolean> idle = new HashMap<>();
    private final Map<Round, List<World>> afterOneRound = new HashMap<>();
    private int repairRounds;

    Claims(Moves moves) {
        design = moves.design;
        this.moves = moves;
        design.claims().forEach(claim -> moves.outside.meetLambda(claim.test()));
    }

    /** What is wrong, as a sentence without a full stop. */
    Optional<String> failure(World world) {
        for (Attempt attempt : world.attempts()) {
            if (attempt != null && attempt.isBug()) {
                return Optional.of(attempt.handler.name() + " throws " + words(attempt.thrown())
                        + attempt.lineOfBug());
            }
        }
        return always.computeIfAbsent(world.store(), store -> broken(store, false))
                .or(() -> isAtRest(world) ? brokenAtRest(world) : Optional.empty())
                .map(Broken::sentence);
    }

    private Optional<Broken> brokenAtRest(World world) {
        return atRest.computeIfAbsent(world.store(), store -> broken(store, true));
    }

    private static String words(Throwable thrown) {
        return thrown.getClass().getSimpleName()
                + (thrown.getMessage() == null ? "" : ": " + thrown.getMessage());
    }

    private Optional<Broken> broken(Store store, boolean isAtRest) {
        for (int place = 0; place < design.claims().size(); place++) {
            Claim claim = design.claims().get(place);
            if (claim.isOnlyAtRest() != isAtRest) continue;
            String name = "“" + claim.name() + "”";
            try {
                if (!Caller.directly(new Workspace(store, Store.NOBODY),
                        claim.test()::getAsBoolean)) {
                    return Optional.of(new Broken(place, name + " does not hold"));
                }
            } catch (RuntimeException | AssertionError thrown) {
                return Optional.of(new Broken(place,
                        "The claim " + name + " throws " + words(thrown) + Refusal.line(thrown)));
            }
        }
        return Optional.empty();
    }

    /** All requests are done, nothing is on its way, and no worker has anything to do. */
    boolean isAtRest(World world) {
        for (Attempt attempt : world.attempts()) {
            if (attempt == null) continue;
            boolean mayBeIdle = attempt.answers.isEmpty()
                    || attempt.call() != null && attempt.call().takesWork()
                    && !attempt.hasBegunWork()
                    && !world.store().hasSession(attempt.handler.name(), Statement::isTransaction);
            if (attempt.handler.role() != Role.WORKER || !mayBeIdle) return false;
        }
        return world.delayed().isEmpty() && idle.computeIfAbsent(world, _ -> isIdle(world)
                && brokenAtRest(world).filter(first -> isRepairedLater(world, first)).isEmpty());
    }

    /**
     * Work that is waiting for a lock or a hidden job to expire is not done, and neither is work
     * that fails or stays unacknowledged even then.
     */
    private boolean isIdle(World world) {
        Store now = world.store().withoutSessions();
        World later = world.with(expired(world.store()));
        Predicate<Move> changesNothing = move -> move.to().store().withoutSessions().equals(now);
        Predicate<Move> findsNoWork = move ->
                expired(move.to().store().withoutSessions()).equals(expired(now))
                        && move.steps().stream().noneMatch(step -> step.kind() == Step.Kind.RETRY)
                        && !hasHiddenJob(move.to().store());
        List<Integer> workers = workers(world);
        return workers.stream().allMatch(who ->
                        endsWith(new Move(world, List.of()), who, changesNothing)
                                && endsWith(new Move(later, List.of()), who, findsNoWork))
                && design.expiring(now).stream().allMatch(key -> hidesNoWork(world, workers, key));
    }

    /**
     * Whether the workers change no other key once this one has expired, not even one with a TTL.
     * A new id is no change. Neither is what a rival would change back, as after a takeover.
     */
    private boolean hidesNoWork(World world, List<Integer> workers, Store.Key key) {
        Function<World, String> others = one -> one.store().withoutSessions()
                .map((name, value) -> name.equals(key) ? null
                        : value instanceof Store.Lease lease ? lease.value() : value).text();
        String before = others.apply(world);
        Move expiry = afterExpiry(world, key);
        Predicate<Move> isAsBefore = move -> {
            String after = others.apply(move.to());
            return after.equals(before) || Ids.onlyRenews(before, after);
        };
        return workers.stream().allMatch(who -> endsWith(expiry, who,
                isAsBefore.or(move -> workers.stream().anyMatch(rival -> !rival.equals(who)
                        && endsWith(afterExpiry(move.to(), key), rival, isAsBefore)))));
    }

    /**
     * Workers that only renew ids count as idle, but a new id may mend a claim. It must mend all,
     * or the first broken one for good. A round may replace just one id, so that can take a round
     * for each.
     */
    private boolean isRepairedLater(World world, Broken first) {
        long rounds = Ids.count(world.store().withoutSessions().text());
        Predicate<World> isSound = later -> brokenAtRest(later).isEmpty();
        Predicate<World> isStillBroken = later ->
                brokenAtRest(later).filter(broken -> broken.place() <= first.place()).isPresent();
        // Most repairs wait for one lock, and then the many sets of keys need not be tried.
        return reaches(world, Math.min(rounds, 1), 1, isSound)
                || reaches(world, rounds, MOST_LOCKS, isSound.or(later ->
                        !reaches(later, rounds, MOST_LOCKS, isStillBroken)));
    }

    /** Whether this world is wanted, or one that the workers reach within so many rounds. */
    private boolean reaches(World world, long rounds, int locks, Predicate<World> isWanted) {
        if (isWanted.test(world)) return true;
        var seen = new HashSet<>(List.of(world));
        List<World> latest = List.of(world);
        for (long round = 0; round < rounds && !latest.isEmpty(); round++) {
            var next = new ArrayList<World>();
            for (World one : latest) {
                for (World later : afterOneRound.computeIfAbsent(new Round(one, locks),
                        this::afterOneRound)) {
                    if (!seen.add(later)) continue;
                    if (isWanted.test(later)) return true;
                    next.add(later);
                }
            }
            latest = next;
        }
        return false;
    }

    /**
     * Any worker has its turn, perhaps once some locks have expired. An expiry is no repair, so
     * none may mend a claim, and each key gets its old value back after the round.
     */
    private List<World> afterOneRound(Round round) {
        World world = round.from();
        var after = new ArrayList<World>();
        for (int who : workers(world)) {
            var changedWithout = new HashMap<Set<Store.Key>, Set<Store.Key>>();
            for (List<Store.Key> locks : subsets(design.expiring(world.store()), round.locks())) {
                List<World> ends = endsWithout(locks, world, who);
                var changed = new HashSet<Store.Key>();
                ends.forEach(end -> changed.addAll(end.store().keysUnlike(world.store())));
                changedWithout.put(Set.copyOf(locks), changed);
                // A key is data if the round usually renews it, and its expiry adds no change.
                boolean hasData = locks.stream().anyMatch(key -> {
                    Set<Store.Key> usual = changedWithout.get(without(key, locks));
                    return usual.contains(key) && usual.containsAll(changed);
                });
                if (!hasData) after.addAll(ends);
            }
        }
        return after;
    }

    private static Set<Store.Key> without(Store.Key key, Collection<Store.Key> keys) {
        var others = new HashSet<>(keys);
        others.remove(key);
        return others;
    }

    private List<World> endsWithout(List<Store.Key> locks, World world, int who) {
        if (++repairRounds > design.mostStates() / STATES_PER_ROUND + FREE_ROUNDS) {
            throw new TooManyRounds();
        }
        var ends = new ArrayList<World>();
        World start = world.with(world.store().expired(locks));
        if (!brokenAtRest(start).equals(brokenAtRest(world))) return ends;
        endsWith(new Move(start, List.of()), who, move -> {
            Store store = move.to().store();
            for (Store.Key key : locks) store = store.with(key, world.store().get(key));
            return ends.add(move.to().with(store));
        });
        return ends;
    }

    private static List<List<Store.Key>> subsets(List<Store.Key> keys, int most) {
        var all = new ArrayList<List<Store.Key>>(List.of(List.of()));
        for (Store.Key key : keys) {
            all.addAll(all.stream().filter(some -> some.size() < most)
                    .map(some -> Stream.concat(some.stream(), Stream.of(key)).toList()).toList());
        }
        return all;
    }

    private static List<Integer> workers(World world) {
        return IntStream.range(0, world.attempts().size())
                .filter(who -> world.attempts().get(who) != null).boxed().toList();
    }

    private static Move afterExpiry(World world, Store.Key key) {
        boolean expires = world.store().get(key) instanceof Store.Lease;
        return new Move(expires ? world.with(world.store().expired(List.of(key))) : world,
                List.of());
    }

    private boolean hasHiddenJob(Store store) {
        return design.expiring(store).stream()
                .anyMatch(key -> ((Store.Lease) store.get(key)).afterwards() != null);
    }

    private Store expired(Store store) {
        return store.expired(design.expiring(store));
    }

    /** Whether each way through the rest of a worker's round, alone, ends with such a move. */
    private boolean endsWith(Move last, int who, Predicate<Move> isIdle) {
        var next = new ArrayList<Move>();
        moves.advance(last.to(), who, false, next);
        if (next.isEmpty()) return isIdle.test(last);
        return next.stream().allMatch(move -> {
            Attempt attempt = move.to().attempts().get(who);
            if (attempt.isBug()) return false;
            return attempt.answers.isEmpty() ? isIdle.test(move) : endsWith(move, who, isIdle);
        });
    }
}
