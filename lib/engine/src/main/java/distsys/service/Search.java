package distsys.service;

import distsys.model.Steps;
import distsys.run.StrongComponents;
import distsys.service.Design.Role;
import distsys.service.Moves.Move;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.Collectors;

/**
 * Dijkstra's algorithm over a design's worlds, where a run costs its faults and then its steps. A
 * world is visited only once, since a run that reaches it with more faults can find nothing new.
 */
final class Search {

    /** The cheapest known run to a world. */
    private static final class Visit {
        final World world;
        Entry best;
        /** Its place among the visited worlds; negative until then. */
        int number = -1;
        /** Where the moves without a fault lead. */
        List<Visit> next = List.of();
        boolean mayEnd;

        Visit(World world) {
            this.world = world;
        }
    }

    /** @param order breaks ties, so that every search finds the same run */
    private record Entry(Visit visit, Visit parent, Move move, int faults, int length, long order)
            implements Comparable<Entry> {

        @Override public int compareTo(Entry other) {
            if (faults != other.faults) return faults - other.faults;
            return length != other.length ? length - other.length
                    : Long.compare(order, other.order);
        }
    }

    /** Data that grows with each step would otherwise fill the memory before the budget ends. */
    private static final int MOST_STEPS = 200, MOST_AFTER_EXPIRY = 5_000;

    private static final String IDLE = ". A worker is idle only if a round changes nothing, or if "
            + "it waits before it has taken a job, begun a transaction or made a lasting change. "
            + "If it is a periodic job that always writes, replace worker(…) with once(…)";

    private final Design design;
    private final Moves moves;
    private final Claims claims;
    private final Map<World, Visit> known = new HashMap<>();
    private final List<Visit> visited = new ArrayList<>();
    private final PriorityQueue<Entry> queue = new PriorityQueue<>();
    private final Map<World, Boolean> timeHelps = new HashMap<>();
    private long offers;
    /** The number of faults up to which all runs have been searched. */
    private int searched = -1;
    private boolean hasRested, isCut;

    private Search(Moves moves) {
        design = moves.design;
        this.moves = moves;
        claims = new Claims(moves);
    }

    static Verdict of(Design design) {
        var moves = new Moves(design);
        try {
            return new Search(moves).run();
        } catch (TwinRuns.SpellingMatters _) {
            for (int spelling = 0; ; spelling++) {
                Verdict verdict = new Search(moves.with(new Ids(spelling, false))).run();
                if (!verdict.holds() || spelling == Ids.SPELLINGS - 1) return verdict;
            }
        }
    }

    private Verdict run() {
        offer(null, new Move(moves.start, List.of()), 0, 0);
        for (int faults = 0; faults <= design.mostFaults(); faults++) {
            while (!queue.isEmpty() && queue.peek().faults() == faults) {
                Steps.poll();
                Entry entry = queue.remove();
                if (entry != entry.visit().best) continue;
                if (visited.size() + claims.states() >= design.mostStates()) {
                    return Verdict.unknown(moves, visited.size(), searched,
                            "it reached its budget");
                }
                Optional<String> failure = visit(entry);
                if (failure.isPresent()) {
                    compareWithTwins(List.of(entry.visit()));
                    return failed(runTo(entry.visit()), failure.get());
                }
            }
            Optional<Visit> stuck = stuck();
            if (stuck.isPresent()) {
                compareWithTwins(List.of(stuck.get()));
                return failed(withLoop(runTo(stuck.get())), whoIsStuck(stuck.get().world));
            }
            if (!isCut && hasRested) searched = faults;
            if (queue.isEmpty()) break;
        }
        compareWithTwins(firstWithEachStore());
        if (!isCut && hasRested) return Verdict.holds(moves, visited.size());
        return Verdict.unknown(moves, visited.size(), searched, isCut
                ? "some runs are too long to follow" : "no run came to rest");
    }

    private Optional<String> visit(Entry entry) {
        Visit visit = entry.visit();
        visit.number = visited.size();
        visited.add(visit);
        Optional<String> failure = claims.failure(visit.world);
        if (failure.isPresent()) return failure;
        visit.mayEnd = claims.isAtRest(visit.world);
        hasRested |= visit.mayEnd;
        if (entry.length() >= MOST_STEPS) {
            isCut = true;
            visit.mayEnd = true;
            return failure;
        }
        visit.next = new ArrayList<>(2);
        for (Move move : moves.from(visit.world, entry.faults() < design.mostFaults())) {
            boolean isFault = move.isFault();
            Visit next = offer(visit, move, entry.faults() + (isFault ? 1 : 0),
                    entry.length() + move.steps().size());
            if (!isFault) visit.next.add(next);
        }
        return failure;
    }

    private Visit offer(Visit parent, Move move, int faults, int length) {
        Visit visit = known.computeIfAbsent(move.to(), Visit::new);
        var entry = new Entry(visit, parent, move, faults, length, offers++);
        if (visit.best == null || entry.compareTo(visit.best) < 0) {
            visit.best = entry;
            queue.add(entry);
        }
        return visit;
    }

    /** The first world in a set that cannot be left without a fault, and has no rest in it. */
    private Optional<Visit> stuck() {
        var components = StrongComponents.find(visited.size(), i -> visited.get(i).next.size(),
                (i, edge) -> visited.get(i).next.get(edge).number);
        int[] component = components.of();
        var canLeave = new boolean[components.count()];
        for (Visit visit : visited) {
            int own = component[visit.number];
            canLeave[own] |= visit.mayEnd;
            for (Visit next : visit.next) canLeave[own] |= component[next.number] != own;
        }
        return visited.stream().filter(visit -> !canLeave[component[visit.number]])
                .filter(visit -> !timeHelps.computeIfAbsent(visit.world, this::endsAfterExpiry))
                .findFirst();
    }

    /**
     * A handler that waits long enough loses its leases, whatever faults are left. So it is not
     * stuck if that lets the work end.
     */
    private boolean endsAfterExpiry(World stuck) {
        var seen = new HashSet<World>();
        var waiting = new ArrayDeque<World>();
        moves.pauses(stuck).forEach(move -> waiting.add(move.to()));
        for (World world = waiting.poll(); world != null; world = waiting.poll()) {
            Steps.poll();
            if (!seen.add(world)) continue;
            if (claims.failure(world).isPresent()) continue;
            if (claims.isAtRest(world)) return true;
            if (seen.size() == MOST_AFTER_EXPIRY) {
                isCut = true;
                return true;
            }
            moves.from(world, false).forEach(move -> waiting.add(move.to()));
            moves.pauses(world).forEach(move -> waiting.add(move.to()));
        }
        return false;
    }

    /** A derived value can only collide once it is stored, so one run to each store is enough. */
    private List<Visit> firstWithEachStore() {
        var stores = new HashSet<Store>();
        return visited.stream().filter(visit -> stores.add(visit.world.store())).toList();
    }

    private void compareWithTwins(List<Visit> ends) {
        if (!moves.ids.wereUsed()) return;
        var twins = new TwinRuns(moves);
        for (Visit end : ends) {
            Steps.poll();
            List<Move> run = runTo(end);
            for (int i = 1; i < run.size(); i++) twins.follow(run.get(i - 1).to(), run.get(i));
        }
    }

    private static String whoIsStuck(World world) {
        List<Attempt> left = world.attempts().stream().filter(Objects::nonNull).toList();
        List<Attempt> requests =
                left.stream().filter(attempt -> attempt.handler.role() != Role.WORKER).toList();
        return "The work can never finish: " + (requests.isEmpty() ? left : requests).stream()
                .map(attempt -> attempt.handler.name() + " is at " + attempt.place())
                .collect(Collectors.joining(", and ")) + (requests.isEmpty() ? IDLE : "");
    }

    private static List<Move> runTo(Visit last) {
        var run = new ArrayList<Move>();
        for (Visit at = last; at != null; at = at.best.parent()) run.addFirst(at.best.move());
        return run;
    }

    /** Goes on until a world repeats, to show what the handlers keep trying. */
    private List<Move> withLoop(List<Move> run) {
        var seen = new HashSet<World>();
        while (seen.add(run.getLast().to())) {
            moves.from(run.getLast().to(), false).stream().findFirst().ifPresent(run::add);
        }
        return run;
    }

    private Verdict failed(List<Move> run, String failure) {
        return Verdict.fails(design, visited.size(), failure, run);
    }
}
