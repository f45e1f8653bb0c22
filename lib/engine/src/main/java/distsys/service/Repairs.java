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
    static final int MOST_STATES = 5_000;

    enum Finding { FOUND, NONE, NONE_NEARBY }

    /** What worlds that differ only in their new ids have in common. */
    private record Shape(Set<Key> keys, String data, List<Attempt> attempts) {}

    /** @param read the keys on which its course depends */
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
     * Looks for a way to mend all claims. Failing that, it is enough to mend this one for good
     * while another stays broken, so that the other is blamed.
     *
     * @param claim the place of a broken claim among the judgements
     */
    Finding search(World world, int claim) {
        Finding ofAll = new Inquiry(claim, true).run(world);
        if (ofAll == Finding.FOUND || judge.apply(world.store()).size() == 1) return ofAll;
        Finding ofOne = new Inquiry(claim, false).run(world);
        return ofOne == Finding.NONE ? ofAll : ofOne;
    }

    /** One search, with those that it needs on the way. They share its limit. */
    private final class Inquiry {
        private final int claim;
        private final boolean mendsAll;
        /** The claims that are to be mended, and all keys that they have read so far. */
        private final Set<Integer> claims = new HashSet<>();
        private final Set<Key> data = new HashSet<>();
        private int states;

        Inquiry(int claim, boolean mendsAll) {
            this.claim = claim;
            this.mendsAll = mendsAll;
            claims.add(claim);
        }

        Finding run(World world) {
            Predicate<World> isMended = mendsAll ? this::isSound : this::leavesOnlyOthers;
            while (true) {
                int known = data.size();
                if (!reaches(world, world.running(), _ -> true, isMended)) {
                    return states > MOST_STATES ? Finding.NONE_NEARBY : Finding.NONE;
                }
                // A claim like a && b reads b only once a holds, perhaps after b has expired.
                if (data.size() == known) return Finding.FOUND;
            }
        }

        private boolean leavesOnlyOthers(World world) {
            return !isSound(world) && !reaches(world, world.running(), _ -> true, this::isBroken)
                    && states <= MOST_STATES;
        }

        private List<Judgement> judged(World world) {
            List<Judgement> all = judge.apply(world.store());
            for (int place = 0; place < all.size(); place++) {
                if (mendsAll && !all.get(place).holds()) claims.add(place);
                if (claims.contains(place)) data.addAll(all.get(place).read());
            }
            return all;
        }

        private boolean isBroken(World world) {
            return !judged(world).get(claim).holds();
        }

        private boolean isSound(World world) {
            return judged(world).stream().allMatch(Judgement::holds);
        }

        private boolean reaches(World first, List<Integer> workers, Predicate<Key> mayExpire,
                                Predicate<World> isWanted) {
            if (isWanted.test(first)) return true;
            var seen = new HashSet<>(List.of(shape(first)));
            var waiting = new ArrayDeque<>(List.of(first));
            while (!waiting.isEmpty() && states <= MOST_STATES) {
                Steps.poll();
                for (World later : after(waiting.remove(), workers, mayExpire)) {
                    if (!seen.add(shape(later))) continue;
                    states++;
                    if (isWanted.test(later)) return true;
                    waiting.add(later);
                }
            }
            return false;
        }

        private List<World> after(World world, List<Integer> workers, Predicate<Key> mayExpire) {
            boolean isBroken = isBroken(world);
            var later = new ArrayList<World>();
            var locks = new TreeSet<Key>();
            for (int worker : workers) {
                Round round = round(world, worker);
                locks.addAll(round.read());
                for (World end : round.ends()) {
                    if (!isBroken || isBroken(end) || !isUndone(end, worker)) later.add(end);
                }
            }
            locks.retainAll(moves.design.expiring(world.store()));
            locks.removeAll(data);
            locks.stream().filter(mayExpire)
                    .forEach(key -> later.add(world.with(world.store().expired(List.of(key)))));
            return later;
        }

        /** Whether rivals break the claim again when they win the locks that this worker holds. */
        private boolean isUndone(World mended, int worker) {
            List<Integer> rivals = mended.running().stream().filter(one -> one != worker).toList();
            return reaches(mended, rivals, round(mended, worker).read()::contains, this::isBroken)
                    || states > MOST_STATES;
        }
    }

    private Shape shape(World world) {
        Store data = world.store().map((key, value) -> Ids.isCounter(key) ? null : value);
        return new Shape(data.keys(), Ids.numbered(data.text(), moves.start.store().text()),
                world.attempts());
    }

    private Round round(World from, int worker) {
        return rounds.computeIfAbsent(new Turn(from, worker), _ -> {
            var read = new HashSet<Key>();
            return new Round(moves.endsOfRound(from, worker, read::add), read);
        });
    }
}
