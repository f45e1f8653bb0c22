package distsys.service;

import distsys.model.Steps;
import distsys.service.Claims.Judgement;
import distsys.service.Store.Key;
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
 * follow: whole rounds of the workers, and the expiry of the keys that those rounds read. A key
 * that a broken claim reads never expires here, since stale data is a bug even if it has a TTL.
 */
final class Repairs {

    /** Of one search, which tries the nearest first. */
    static final int MOST_STATES = 2_000;

    enum Finding { FOUND, NONE, NONE_NEARBY }

    /** What worlds that differ only in their new ids have in common. */
    private record Shape(Set<Key> keys, String data, List<Attempt> attempts) {}

    /** @param read the expiring keys on which its course depends */
    private record Round(List<World> ends, Set<Key> read) {}

    private record Turn(World from, int worker) {}

    private final Moves moves;
    private final Function<Store, List<Judgement>> judge;
    private final Map<Turn, Round> rounds = new HashMap<>();

    /** @param judge gives a judgement of each claim that must hold at rest, in order */
    Repairs(Moves moves, Function<Store, List<Judgement>> judge) {
        this.moves = moves;
        this.judge = judge;
    }

    /**
     * Looks for a way to mend all claims, or this one for good. In the second case the design
     * still fails, but for a claim that is never mended.
     *
     * @param claim the place of a broken claim among the judgements
     */
    Finding search(World world, int claim) {
        var search = new Futures(claim, world.running(), _ -> true, true);
        return search.from(world, later -> !search.isBroken(later)
                && (judge.apply(later.store()).stream().allMatch(Judgement::holds)
                        || search.from(later, search::isBroken) == Finding.NONE));
    }

    /** What these workers and the expiry of these keys can do to a claim. */
    private final class Futures {
        private final int claim;
        private final List<Integer> workers;
        private final Predicate<Key> mayExpire;
        private final boolean skipsTakeovers;

        Futures(int claim, List<Integer> workers, Predicate<Key> mayExpire,
                boolean skipsTakeovers) {
            this.claim = claim;
            this.workers = workers;
            this.mayExpire = mayExpire;
            this.skipsTakeovers = skipsTakeovers;
        }

        boolean isBroken(World world) {
            return !judge.apply(world.store()).get(claim).holds();
        }

        Finding from(World first, Predicate<World> isWanted) {
            var seen = new HashSet<>(List.of(shape(first)));
            var waiting = new ArrayDeque<>(List.of(first));
            while (!waiting.isEmpty()) {
                Steps.poll();
                if (seen.size() > MOST_STATES) return Finding.NONE_NEARBY;
                for (World later : after(waiting.remove())) {
                    if (!seen.add(shape(later))) continue;
                    if (isWanted.test(later)) return Finding.FOUND;
                    waiting.add(later);
                }
            }
            return Finding.NONE;
        }

        private List<World> after(World world) {
            var later = new ArrayList<World>();
            var locks = new TreeSet<Key>();
            for (int worker : workers) {
                Round round = round(world, worker);
                locks.addAll(round.read());
                for (World end : round.ends()) {
                    boolean mends = isBroken(world) && !isBroken(end);
                    if (!(skipsTakeovers && mends && isUndone(end, worker))) later.add(end);
                }
            }
            locks.retainAll(moves.design.expiring(world.store()));
            List<Judgement> judgements = judge.apply(world.store());
            for (int place = 0; place < judgements.size(); place++) {
                Judgement one = judgements.get(place);
                if (place == claim || !one.holds()) locks.removeAll(one.leasesRead());
            }
            locks.stream().filter(mayExpire)
                    .forEach(key -> later.add(world.with(world.store().expired(List.of(key)))));
            return later;
        }

        /** Whether rivals break the claim again when they win the locks that this worker holds. */
        private boolean isUndone(World mended, int worker) {
            List<Integer> rivals = workers.stream().filter(other -> other != worker).toList();
            return new Futures(claim, rivals, round(mended, worker).read()::contains, false)
                    .from(mended, this::isBroken) == Finding.FOUND;
        }
    }

    private Shape shape(World world) {
        Store data = world.store().map((key, value) -> Ids.isCounter(key) ? null : value);
        return new Shape(data.keys(), Ids.numbered(data.text(), moves.start.store().text()),
                world.attempts());
    }

    private Round round(World from, int worker) {
        return rounds.computeIfAbsent(new Turn(from, worker), _ -> {
            var ends = new ArrayList<World>();
            moves.leasesRead.clear();
            moves.endsWith(new Moves.Move(from, List.of()), worker, last -> ends.add(last.to()));
            return new Round(ends, Set.copyOf(moves.leasesRead));
        });
    }
}
