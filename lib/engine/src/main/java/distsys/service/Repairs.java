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
    /** Of a search for a relapse. Proving that there is none would try every set of keys. */
    private static final int MOST_FOR_RELAPSE = 500;
    private static final int ALL = -1;

    enum Finding { FOUND, NONE, NONE_NEARBY }

    /** What worlds that differ only in their new ids have in common. */
    private record Shape(Set<Key> keys, String data, List<Attempt> attempts) {}

    /** @param read the keys on which its course depends */
    private record Round(List<World> ends, Set<Key> read) {}

    private record Turn(World from, int worker) {}

    private final Moves moves;
    private final Function<Store, List<Judgement>> judge;
    private final Map<Turn, Round> rounds = new HashMap<>();
    private int allStates;

    /** @param judge gives a judgement of each claim that must hold at rest, in order */
    Repairs(Moves moves, Function<Store, List<Judgement>> judge) {
        this.moves = moves;
        this.judge = judge;
    }

    /** How many states all searches have visited. */
    int states() {
        return allStates;
    }

    /**
     * Looks for a way to mend all claims. Failing that, it is enough to mend one while another
     * stays broken, so that the other is blamed.
     */
    Finding search(World world) {
        Finding finding = new Inquiry(ALL).run(world);
        List<Judgement> all = judge.apply(world.store());
        for (int claim = 0; claim < all.size() && finding != Finding.FOUND; claim++) {
            if (all.size() == 1 || all.get(claim).holds()) continue;
            Finding ofOne = new Inquiry(claim).run(world);
            if (ofOne != Finding.NONE) finding = ofOne;
        }
        return finding;
    }

    private boolean breaks(World world, int claim) {
        return !judge.apply(world.store()).get(claim).holds();
    }

    /** One search for a repair, with those for a relapse that it needs on the way. */
    private final class Inquiry {
        /** The place of the claim that is to be mended, or {@link #ALL}. */
        private final int target;
        /** The claims that are to be mended, and all keys that they have read so far. */
        private final Set<Integer> claims = new TreeSet<>();
        private final Set<Key> data = new HashSet<>();

        Inquiry(int target) {
            this.target = target;
            if (target != ALL) claims.add(target);
        }

        Finding run(World world) {
            while (true) {
                int known = data.size();
                Finding finding = find(world, this::isMended, MOST_STATES);
                // A claim like a && b reads b only once a holds, perhaps after b has expired.
                if (finding != Finding.FOUND || data.size() == known) return finding;
            }
        }

        /** A repair that the workers can undo, as a rival does by a takeover, is none. */
        private boolean isMended(World world) {
            boolean isSound = judge.apply(world.store()).stream().allMatch(Judgement::holds);
            if (isSound != (target == ALL)) return false;
            List<Integer> mended = List.copyOf(claims);
            return find(world, later -> mended.stream().anyMatch(claim -> breaks(later, claim)),
                    MOST_FOR_RELAPSE) != Finding.FOUND;
        }

        private void noteReads(World world) {
            List<Judgement> all = judge.apply(world.store());
            for (int place = 0; place < all.size(); place++) {
                if (target == ALL && !all.get(place).holds()) claims.add(place);
                if (claims.contains(place)) data.addAll(all.get(place).read());
            }
        }

        private Finding find(World first, Predicate<World> isWanted, int mostStates) {
            noteReads(first);
            if (isWanted.test(first)) return Finding.FOUND;
            var seen = new HashSet<>(List.of(shape(first)));
            var waiting = new ArrayDeque<>(List.of(first));
            while (!waiting.isEmpty()) {
                if (seen.size() > mostStates) return Finding.NONE_NEARBY;
                Steps.poll();
                for (World later : after(waiting.remove())) {
                    if (!seen.add(shape(later))) continue;
                    allStates++;
                    noteReads(later);
                    if (isWanted.test(later)) return Finding.FOUND;
                    waiting.add(later);
                }
            }
            return Finding.NONE;
        }

        private List<World> after(World world) {
            var later = new ArrayList<World>();
            var locks = new TreeSet<Key>();
            for (int worker : world.running()) {
                Round round = round(world, worker);
                locks.addAll(round.read());
                later.addAll(round.ends());
            }
            locks.retainAll(moves.design.expiring(world.store()));
            locks.removeAll(data);
            locks.forEach(key -> later.add(world.with(world.store().expired(List.of(key)))));
            return later;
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
