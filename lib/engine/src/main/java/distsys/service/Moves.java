package distsys.service;

import distsys.run.world.Outside;
import distsys.service.Attempt.Answer;
import distsys.service.Design.Handler;
import distsys.service.Design.Role;
import distsys.service.Step.Kind;
import distsys.service.Store.Key;
import distsys.service.Store.Lease;
import distsys.service.World.Delayed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What can happen next in a design. */
final class Moves {

    /** @param steps may be empty */
    record Move(World to, List<Step> steps) {

        boolean isFault() {
            for (Step step : steps) {
                if (step.kind().isFault()) return true;
            }
            return false;
        }
    }

    final World start;
    final Outside outside = new Outside();
    /** Those that have ended an attempt. */
    final Set<String> conflicts = new LinkedHashSet<>();
    final Ids ids;
    final Design design;
    /** See {@link Workspace#onRead}. */
    Consumer<Key> onRead = _ -> {};
    private final Answer timeout = new Answer(null, new Timeout());
    /** So that worlds with equal data share it, and are compared quickly. */
    private final Map<Store, Store> stores = new HashMap<>();

    Moves(Design design) {
        this(design, filled(design), new Ids(0, true));
    }

    private Moves(Design design, Store first, Ids ids) {
        this.design = design;
        this.ids = ids;
        design.handlers().forEach(handler -> outside.meetLambda(handler.code()));
        start = new World(first, design.handlers().stream()
                .map(handler -> new Attempt(handler, outside)).toList(), List.of());
    }

    private static Store filled(Design design) {
        var work = new Workspace(Store.EMPTY, Store.NOBODY);
        Caller.directly(work, () -> {
            design.setUp();
            return null;
        });
        return work.store.withoutSessions();
    }

    /** The set-up does not run again, since it need not be repeatable. */
    Moves with(Ids others) {
        return new Moves(design, start.store(), others);
    }

    List<Move> from(World world, boolean withFaults) {
        var moves = new ArrayList<Move>();
        for (int who = 0; who < world.attempts().size(); who++) {
            if (world.attempts().get(who) != null) advance(world, who, withFaults, moves);
        }
        for (Delayed call : world.delayed()) arrive(world, call, moves);
        for (Key key : design.expiring(world.store())) expire(world, key, withFaults, moves);
        return moves;
    }

    /** The moves in which a lease expires although its holder is still at work. */
    List<Move> pauses(World world) {
        var moves = new ArrayList<Move>();
        for (Key key : design.expiring(world.store())) expire(world, key, true, moves);
        moves.removeIf(move -> !move.isFault());
        return moves;
    }

    /** Adds the moves of one handler. */
    void advance(World before, int who, boolean withFaults, List<Move> moves) {
        Handler handler = design.handlers().get(who);
        boolean canFail = withFaults && handler.role() != Role.RELIABLE;
        if (canFail) crash(before, who, List.of(), before, moves);
        World world = settled(before, who);
        Attempt attempt = world.attempts().get(who);
        Call call = attempt.call();
        if (call == null) {
            proceed(world, who, List.of(), false, moves);
            return;
        }
        boolean canTimeOut = canFail && design.hasTimeouts(call);
        boolean isAnswered = false;
        for (Outcome outcome : Outcome.all(world, attempt, handler.name(), this)) {
            World changed = world.with(outcome.store());
            boolean hasEffect = !outcome.store().equals(world.store());
            if (outcome.answer() == null) {
                if (hasEffect) add(changed, List.of(step(Kind.WAIT, attempt, "")), moves);
                continue;
            }
            isAnswered = true;
            String reply = outcome.answer().words();
            boolean isFree = handler.role() == Role.WORKER && !attempt.hasBegunWork();
            boolean lasts = isFree && hasEffect && !lasting(world).equals(lasting(changed));
            Answer answer = outcome.answer().beginningWork(lasts || isFree && call.receivesWork());
            proceed(changed.with(who, outcome.asker().after(answer)), who,
                    List.of(step(Kind.CALL, attempt, reply)), canFail, moves);
            if (canTimeOut && hasEffect && call.canLoseItsReply()) {
                proceed(changed.with(who, outcome.asker().after(timeout.beginningWork(lasts))), who,
                        List.of(step(Kind.LOST_REPLY, attempt, reply)), false, moves);
            }
        }
        // A worker that is waiting for work would only start to wait again.
        boolean isIdle = !isAnswered && handler.role() == Role.WORKER && attempt.answers.isEmpty();
        if (canTimeOut && !isIdle) timeOut(world, who, moves);
    }

    /** Whether each way through the rest of a worker's round, alone, ends with such a move. */
    boolean endsWith(Move last, int who, Predicate<Move> isWanted) {
        var next = new ArrayList<Move>();
        advance(last.to(), who, false, next);
        if (next.isEmpty()) return isWanted.test(last);
        return next.stream().allMatch(move -> {
            Attempt attempt = move.to().attempts().get(who);
            if (attempt.isBug()) return false;
            return attempt.answers.isEmpty() ? isWanted.test(move) : endsWith(move, who, isWanted);
        });
    }

    /** Where the rest of a worker's round can end, if it runs alone. */
    List<World> endsOfRound(World from, int who, Consumer<Key> reads) {
        Consumer<Key> usual = onRead;
        onRead = reads;
        try {
            var ends = new ArrayList<World>();
            endsWith(new Move(from, List.of()), who, last -> ends.add(last.to()));
            return ends;
        } finally {
            onRead = usual;
        }
    }

    /** What would be left of the data after a long time. */
    private Store lasting(World world) {
        return world.store().expired(design.expiring(world.store())).withoutSessions();
    }

    private static Step step(Kind kind, Attempt attempt, String reply) {
        Call call = attempt.call();
        if (!call.part().isEmpty()) {
            return new Step(kind, attempt.handler.name(), call.part(), call.text(), reply);
        }
        return Step.of(Kind.NOTE, attempt.handler.name(),
                reply.equals(Call.OK) ? call.text() : call.text() + " " + reply);
    }

    /** The request does not arrive in time. Even one that would change nothing now may later. */
    private void timeOut(World world, int who, List<Move> moves) {
        Attempt attempt = world.attempts().get(who);
        World gaveUp = world.with(who, attempt.after(timeout));
        proceed(gaveUp, who, List.of(step(Kind.LOST_REQUEST, attempt, "")), false, moves);
        Call call = attempt.call();
        if (!call.canBeLate()) return;
        // The old connection keeps its transaction, since a COMMIT can be late too.
        String sender = attempt.handler.name();
        String connection = Stream.iterate(sender + "′", name -> name + "′")
                .filter(name -> world.delayed().stream()
                        .noneMatch(other -> other.connection().equals(name)))
                .findFirst().orElseThrow();
        var session = new Key(call.part(), Key.SESSION, sender);
        Store store = world.store().with(session.named(connection), world.store().get(session))
                .with(session, null);
        List<Delayed> delayed = Stream.concat(world.delayed().stream(),
                Stream.of(new Delayed(attempt, connection))).toList();
        proceed(gaveUp.with(store).withDelayed(delayed), who,
                List.of(step(Kind.DELAY, attempt, "")), false, moves);
    }

    /** Makes the handler's silent calls. */
    private World settled(World before, int who) {
        World world = before;
        Attempt at = world.attempts().get(who);
        while (at.call() != null && at.call().kind() == Call.Kind.SILENT) {
            Outcome outcome = Outcome.all(world, at, at.handler.name(), this).getFirst();
            at = at.after(outcome.answer());
            world = world.with(outcome.store()).with(who, at);
        }
        return world;
    }

    /** Adds the move in which a handler goes on to its next call, or to its end. */
    private void proceed(World before, int who, List<Step> steps, boolean canFail,
                         List<Move> moves) {
        World world = settled(before, who);
        Attempt attempt = world.attempts().get(who);
        if (attempt.call() != null || attempt.isBug()) {
            add(world, steps, moves);
            return;
        }
        String name = attempt.handler.name();
        World ended = restarted(world, who);
        if (attempt.thrown() != null) {
            if (attempt.thrown() instanceof Conflict) conflicts.add(attempt.thrown().getMessage());
            String words = "fails (" + attempt.thrown().getMessage() + ")"
                    + (attempt.handler.role() == Role.ONCE ? "" : " and will retry");
            add(ended, plus(steps, Kind.RETRY, attempt, words), moves);
            return;
        }
        // A worker keeps its connections from one round to the next.
        ended = attempt.handler.role() == Role.WORKER ? ended.with(world.store().released(name))
                : ended.with(who, null);
        add(ended, steps, moves);
        if (canFail) crash(world, who, steps, ended, moves);
    }

    /** @param otherwise where the handler would be without the crash */
    private void crash(World world, int who, List<Step> steps, World otherwise, List<Move> moves) {
        if (!design.hasCrashes()) return;
        World after = restarted(world, who);
        if (after.equals(otherwise)) return;
        add(after, plus(steps, Kind.CRASH, world.attempts().get(who), "crashes"), moves);
    }

    private World restarted(World world, int who) {
        Handler handler = design.handlers().get(who);
        return world.with(world.store().released(handler.name()).disconnected(handler.name()))
                .with(who, handler.role() == Role.ONCE ? null : start.attempts().get(who));
    }

    private static List<Step> plus(List<Step> steps, Kind kind, Attempt attempt, String words) {
        var all = new ArrayList<>(steps);
        all.add(Step.of(kind, attempt.handler.name(), words));
        return all;
    }

    private void arrive(World world, Delayed call, List<Move> moves) {
        var others = new ArrayList<>(world.delayed());
        others.remove(call);
        for (Outcome outcome : Outcome.all(world, call.attempt(), call.connection(), this)) {
            if (outcome.answer() == null) continue;
            Store store = outcome.store().released(call.connection())
                    .disconnected(call.connection());
            add(world.with(store).withDelayed(others),
                    List.of(step(Kind.LATE_ARRIVAL, call.attempt(), "")), moves);
        }
    }

    private void expire(World world, Key key, boolean withFaults, List<Move> moves) {
        var lease = (Lease) world.store().get(key);
        var steps = new ArrayList<Step>();
        if (!lease.holder().equals(Store.NOBODY)) {
            if (!withFaults || !design.hasPauses(lease.holder())) return;
            steps.add(Step.of(Kind.PAUSE, lease.holder(), "pauses, or is slow"));
        }
        steps.add(new Step(Kind.EXPIRY, "", key.part(),
                key.text() + (lease.afterwards() == null ? " expires" : " is visible again"), ""));
        add(world.with(world.store().with(key, lease.afterwards())), steps, moves);
    }

    private void add(World world, List<Step> steps, List<Move> moves) {
        Store known = stores.putIfAbsent(world.store(), world.store());
        moves.add(new Move(known == null ? world : world.with(known), steps));
    }
}
