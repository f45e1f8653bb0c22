package distsys.service;

import distsys.service.Design.Claim;
import distsys.service.Design.Role;
import distsys.service.Moves.Move;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Judges worlds. Many have the same data, so each answer is remembered. */
final class Claims {

    private final Design design;
    private final Moves moves;
    private final Repairs repairs;
    /** A sentence for each broken claim, by its place among the design's. */
    private final Map<Store, SortedMap<Integer, String>> always = new HashMap<>(),
            atRest = new HashMap<>();
    private final Map<World, Boolean> idle = new HashMap<>();

    Claims(Moves moves) {
        design = moves.design;
        this.moves = moves;
        repairs = new Repairs(moves, store -> brokenAtRest(store).keySet());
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
        var broken = always.computeIfAbsent(world.store(), store -> broken(store, false));
        if (broken.isEmpty() && isAtRest(world)) broken = brokenAtRest(world.store());
        return broken.isEmpty() ? Optional.empty() : Optional.of(broken.firstEntry().getValue());
    }

    private SortedMap<Integer, String> brokenAtRest(Store store) {
        return atRest.computeIfAbsent(store, _ -> broken(store, true));
    }

    private static String words(Throwable thrown) {
        return thrown.getClass().getSimpleName()
                + (thrown.getMessage() == null ? "" : ": " + thrown.getMessage());
    }

    private SortedMap<Integer, String> broken(Store store, boolean isAtRest) {
        var broken = new TreeMap<Integer, String>();
        for (int place = 0; place < design.claims().size(); place++) {
            Claim claim = design.claims().get(place);
            if (claim.isOnlyAtRest() != isAtRest) continue;
            String name = "“" + claim.name() + "”";
            try {
                if (!Caller.directly(new Workspace(store, Store.NOBODY),
                        claim.test()::getAsBoolean)) {
                    broken.put(place, name + " does not hold");
                }
            } catch (RuntimeException | AssertionError thrown) {
                broken.put(place,
                        "The claim " + name + " throws " + words(thrown) + Refusal.line(thrown));
            }
        }
        return broken;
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
        return world.delayed().isEmpty()
                && idle.computeIfAbsent(world, _ -> isIdle(world) && !isRepairedLater(world));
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
        List<Integer> workers = world.running();
        return workers.stream().allMatch(who ->
                        moves.endsWith(new Move(world, List.of()), who, changesNothing)
                                && moves.endsWith(new Move(later, List.of()), who, findsNoWork))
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
        return workers.stream().allMatch(who -> moves.endsWith(expiry, who,
                isAsBefore.or(move -> workers.stream().anyMatch(rival -> !rival.equals(who)
                        && moves.endsWith(afterExpiry(move.to(), key), rival, isAsBefore)))));
    }

    /** Workers that only renew ids count as idle, but a new id may mend a claim. */
    private boolean isRepairedLater(World world) {
        SortedMap<Integer, String> broken = brokenAtRest(world.store());
        return !broken.isEmpty() && repairs.canMend(world, broken.firstKey());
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
}
