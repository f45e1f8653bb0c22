package distsys.service;

import distsys.service.Design.Claim;
import distsys.service.Design.Role;
import distsys.service.Moves.Move;
import distsys.service.Repairs.Finding;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Judges worlds. Many have the same data, so each answer is remembered. */
final class Claims {

    /**
     * What a claim says of some data.
     *
     * @param failure a sentence without a full stop; null if the claim holds
     * @param read    the keys that the claim has looked at
     */
    record Judgement(String failure, Set<Store.Key> read) {

        boolean holds() {
            return failure == null;
        }
    }

    private final Design design;
    private final Moves moves;
    private final Repairs repairs;
    private final Map<Store, List<Judgement>> always = new HashMap<>(), atRest = new HashMap<>();
    private final Map<World, Boolean> idle = new HashMap<>();
    private final Map<World, Finding> repair = new HashMap<>();

    Claims(Moves moves) {
        design = moves.design;
        this.moves = moves;
        repairs = new Repairs(moves, this::judgedAtRest);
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
        return firstFailure(always.computeIfAbsent(world.store(), store -> judged(store, false)))
                .or(() -> isAtRest(world) ? failureAtRest(world) : Optional.empty());
    }

    private Optional<String> failureAtRest(World world) {
        return firstFailure(judgedAtRest(world.store())).map(failure ->
                repair(world) == Finding.NONE ? failure : failure + ", and no worker repairs it in "
                        + "the nearest " + Plural.of(Repairs.MOST_STATES, "state"));
    }

    private static Optional<String> firstFailure(List<Judgement> judgements) {
        for (Judgement one : judgements) {
            if (!one.holds()) return Optional.of(one.failure());
        }
        return Optional.empty();
    }

    private List<Judgement> judgedAtRest(Store store) {
        return atRest.computeIfAbsent(store, _ -> judged(store, true));
    }

    private static String words(Throwable thrown) {
        return thrown.getClass().getSimpleName()
                + (thrown.getMessage() == null ? "" : ": " + thrown.getMessage());
    }

    private List<Judgement> judged(Store store, boolean isAtRest) {
        var judgements = new ArrayList<Judgement>();
        for (Claim claim : design.claims()) {
            if (claim.isOnlyAtRest() != isAtRest) continue;
            var read = new HashSet<Store.Key>();
            var work = new Workspace(store, Store.NOBODY);
            work.onRead = read::add;
            judgements.add(new Judgement(failure(claim, work), Set.copyOf(read)));
        }
        return judgements;
    }

    private static String failure(Claim claim, Workspace work) {
        String name = "“" + claim.name() + "”";
        try {
            return Caller.directly(work, claim.test()::getAsBoolean) ? null
                    : name + " does not hold";
        } catch (RuntimeException | AssertionError thrown) {
            return "The claim " + name + " throws " + words(thrown) + Refusal.line(thrown);
        }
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
        return world.delayed().isEmpty() && idle.computeIfAbsent(world,
                _ -> isIdle(world) && repair(world) != Finding.FOUND);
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
    private Finding repair(World world) {
        return judgedAtRest(world.store()).stream().allMatch(Judgement::holds) ? Finding.NONE
                : repair.computeIfAbsent(world, repairs::search);
    }

    /** How many states it has visited in search of repairs. */
    int states() {
        return repairs.states();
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
