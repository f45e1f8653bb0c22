package distsys.exercise.ring;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.hashing.Directory;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Say which servers store a key, so that few keys move when servers come and go.
 *
 * <p>Karger et al., "Consistent hashing and random trees", 1997, section 4.1, for monotonicity and balance; DeCandia et al., "Dynamo",
 * 2007, sections 4.2 and 4.3, for weights and for the servers after the first.
 */
@Asks(id = "18-ring", title = "18 · the ring", type = Directory.class, answer = "MyRing",
        explanation = "A point depends on its server and its number, and on nothing else. So it stays where it is when other servers "
                + "join or leave, and clients that know the same servers have the same ring. What is left open: a hot key is still on a "
                + "few servers.",
        visible = @Runs(seeds = 20, length = 3, nodes = {3, 4, 6}), submission = @Runs(seeds = 50, length = 3, nodes = {3, 4, 6, 9}))
public final class RingExercise implements Exercise {

    /**
     * Of a server with a quarter of all weight: the share of the keys that it must get. With 100 points for each weight it misses by
     * 4.9 sigma.
     */
    private static final double LEAST = 0.10, MOST = 0.40;
    private static final int SAMPLE = 400;
    /** The last unit of weight moves about one key in 90, so that among this many some key moves. */
    private static final int UNTIL_MOVED = 3_000;
    private static final String DIVIDED = "did two keys have different owners";

    /** Enough to look at every point for each key. Not more: a loop that never ends fills the memory with points. */
    @Override public long steps(Scope scope) {
        return 2_000_000L + 300_000L * scope.runs();
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "A key is stored on count different servers", mutant = "SameServerTwice"),
            @Rule(value = "The circle has no end", mutant = "NoWrapAround"),
            @Rule(value = "A server that has left stores nothing", mutant = "LeavesPoints"),
            @Rule(value = "Equal ids name the same server", mutant = "ByIdentity"),
            @Rule(value = "If there are fewer servers, all of them store it; if there are none, the list is empty", mutant = "NeverEmpty"),
            @Rule(value = "If count is 0, the list is empty", mutant = "NeverNone"),
            @Rule(value = "The owner comes first, whatever count is", mutant = "OwnerLast"),
            @Rule(value = "A server of the greatest weight can leave, too", mutant = "RemovesAThousand"),
            @Rule(value = "One server may replace another between two lookups", mutant = "WatchesTheSize"),
            @Rule(value = "There may be any number of servers", mutant = "RoomFor64")},
            hints = {
                "Compare your list with the servers that exist. Is one missing, repeated, out of order, or no longer there?",
                "Walk clockwise from the key, at most once around, until you have count different servers. That may be none.",
                "Go through tailMap(key) and then headMap(key) with a LinkedHashSet, checking its size before each addition. remove(…) "
                        + "deletes every point whose server equals the given one."})
    @DisplayName("A key is stored on as many different servers as it should be")
    void whole(Trials<Directory> trials) {
        trials.andOnce(RingExercise::extremes).each(trial -> {
            var fleet = new Fleet(trial);
            Directory directory = fleet.fill(trial.make());
            for (long key : fleet.keys()) whole(fleet.servers().keySet().stream().toList(), key, fleet.copies(), directory);
            NodeId gone = fleet.any();
            directory.remove(gone);
            List<NodeId> left = fleet.servers().keySet().stream().filter(s -> !s.equals(gone)).toList();
            for (long key : fleet.keys()) whole(left, key, fleet.copies(), directory);
            whole(left, fleet.keys().getFirst(), left.size() + 1, directory);
            left.forEach(directory::remove);
            whole(List.of(), fleet.keys().getFirst(), fleet.copies(), directory);
        });
    }

    /** No copies, one server, very many servers, and a heavy server that another one replaces. */
    private static void extremes(Trial<Directory> trial) {
        var uneven = Fleet.uneven(trial);
        var there = new ArrayList<NodeId>();
        Directory directory = trial.make();
        long key = uneven.draw();
        whole(there, key, 1, directory);
        uneven.servers().forEach((server, weight) -> {
            directory.add(server, weight);
            there.add(server);
            for (int count : List.of(0, 1, 2, 1_000)) whole(there, key, count, directory);
        });
        for (long other : uneven.keys()) sameOwner(there, other, directory);
        directory.remove(there.removeFirst());
        directory.add(uneven.another(), Fleet.HEAVIEST);
        there.add(uneven.another());
        for (long other : uneven.keys()) whole(there, other, there.size(), directory);
        var crowd = Fleet.crowd(trial);
        whole(List.copyOf(crowd.servers().keySet()), key, crowd.servers().size(), crowd.fill(trial.make()));
    }

    private static void sameOwner(List<NodeId> there, long key, Directory directory) {
        NodeId owner = whole(there, key, 1, directory).getFirst();
        List<NodeId> all = whole(there, key, there.size(), directory);
        if (all.getFirst().equals(owner)) return;
        throw broken("owner-not-come-first", "The owner does not come first.",
                "replicas(" + key + ", 1) returned [" + owner + "], so that is the key's owner. But "
                + "replicas(" + key + ", " + there.size() + ") returned " + all + ".");
    }

    private static List<NodeId> whole(List<NodeId> there, long key, int count, Directory directory) {
        List<NodeId> found = directory.replicas(key, count);
        int right = Math.min(count, there.size());
        boolean known = found != null && new HashSet<>(there).containsAll(found);
        if (known && found.size() == right && new HashSet<>(found).size() == right) return found;
        throw broken("key-wrong-servers", "A key is on the wrong servers.",
                (there.isEmpty() ? "There are no servers" : "The servers are " + there)
                + ", and replicas(" + key + ", " + count + ") was called.")
                .expected(right == 0 ? "an empty list" : right == 1 ? "one of them" : right + " different ones of them", found);
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "When a server joins or leaves, no key moves between the others", mutant = "Renumbers"),
            @Rule(value = "This holds for every copy of a key, not only for the first", mutant = "NextByName")},
            hints = {
                "Compare the key's lists before and after the change, ignoring the server that joined or left. What decides their "
                        + "order?",
                "A server's points must not depend on the other servers. All copies of a key follow the order of the points.",
                "Place each point with Keyed.mix(…) of the server's index and the point's number. add(…) and remove(…) touch only that "
                        + "server's points, and replicas(…) walks clockwise from the key."})
    @DisplayName("When a server joins or leaves, no key moves between the others")
    void moves(Trials<Directory> trials) {
        trials.ifNever(DIVIDED).each(trial -> {
            var fleet = new Fleet(trial);
            Directory directory = fleet.fill(trial.make());
            Map<Long, List<NodeId>> before = fleet.ask(directory);
            directory.add(fleet.another(), 2);
            Map<Long, List<NodeId>> more = fleet.ask(directory);
            NodeId gone = fleet.any();
            directory.remove(gone);
            Map<Long, List<NodeId>> fewer = fleet.ask(directory);
            if (Fleet.isDivided(before)) trial.acted();
            for (long key : fleet.keys()) {
                if (more.get(key).contains(fleet.another())) trial.saw("a key for the new server");
                if (more.get(key).contains(gone)) trial.saw("a key of the server that goes");
                stays(key, before.get(key), more.get(key), fleet.another(), true);
                stays(key, fewer.get(key), more.get(key), gone, false);
            }
        });
    }

    /** Of those with this server the others must be the first of those without it, in the same order. */
    private static void stays(long key, List<NodeId> without, List<NodeId> with, NodeId server, boolean joined) {
        List<NodeId> others = with.stream().filter(s -> !server.equals(s)).toList();
        if (others.size() <= without.size() && others.equals(without.subList(0, others.size()))) return;
        throw broken("key-moved-between-servers-stayed", "A key has moved between servers that stayed.",
                "The key " + key + " was on " + (joined ? without : with) + ". Then "
                + server + (joined ? " joined" : " left") + ", and the key was on " + (joined ? with : without) + ".");
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Two clients that know the same servers find a key on the same ones, in whatever order they learned about them",
                    mutant = "ByArrival"),
            @Rule(value = "This holds for weights up to 20", mutant = "OverlapsIfHeavy"),
            @Rule(value = "A server that has joined gets keys, even those that were looked up before", mutant = "Remembers"),
            @Rule(value = "A server that joins again has its new weight", mutant = "OldWeight")},
            hints = {
                "Two rings reached the same servers by different routes. What in your fields could depend on the route?",
                "Only the current servers and weights may matter: not their order of arrival, earlier weights or earlier lookups.",
                "Hash a number that is unique to each point, such as a million times server.index() plus the point's number. Remove all "
                        + "points of a server that leaves, and look each key up afresh."})
    @DisplayName("Clients that know the same servers find a key on the same ones")
    void agrees(Trials<Directory> trials) {
        trials.ifNever(DIVIDED).andOnce(trial -> {
            agree(trial, Fleet.uneven(trial));
            agree(trial, Fleet.crowd(trial));
        }).each(trial -> agree(trial, new Fleet(trial)));
    }

    private static void agree(Trial<Directory> trial, Fleet fleet) {
        Map<Long, List<NodeId>> one = fleet.ask(fleet.fill(trial.make())), other = fleet.ask(fleet.fillOtherwise(trial.make()));
        if (Fleet.isDivided(one)) trial.acted();
        for (long key : fleet.keys()) {
            if (one.get(key).equals(other.get(key))) continue;
            throw broken("two-clients-look-key", "Two clients look for a key in different places.",
                    "Both rings have the servers " + fleet.weights()
                    + ". In the second ring they joined in the opposite order, and " + fleet.last() + " had been there before with a "
                    + "different weight. That ring had already answered some lookups when its last server joined. The key is " + key + ".")
                    .expected(one.get(key), other.get(key));
        }
    }

    @Order(4)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "With weight 3 a server gets three times as many keys as with weight 1", mutant = "NoWeights"),
            @Rule(value = "This holds for weights up to 20", mutant = "CapsTheWeight"),
            @Rule(value = "The shares are even enough", mutant = "FewPoints")},
            hints = {
                "Count the different points that add(…) makes for each weight in the report. Are they spread around the whole circle?",
                "A server's share follows its number of points, provided that there are many and they are well scattered.",
                "Make 100 points per unit of weight, each at Keyed.mix(…) of a different number. The owner is the first point clockwise "
                        + "from the key."})
    @DisplayName("A server gets keys in proportion to its weight")
    void shares(Trials<Directory> trials) {
        var percent = new LongSummaryStatistics();
        trials.andOnce(RingExercise::heaviest).each(trial -> {
            var fleet = new Fleet(trial);
            NodeId light = fleet.any(), heavy = fleet.another();
            Directory directory = trial.make();
            int weight = 1 + trial.draws(2).nextInt(2);
            directory.add(light, weight);
            directory.add(heavy, 3 * weight);
            int owned = 0;
            for (int i = 0; i < SAMPLE; i++) if (List.of(light).equals(directory.replicas(fleet.draw(), 1))) owned++;
            double share = owned / (double) SAMPLE;
            percent.accept(Math.round(100 * share));
            if (share >= LEAST && share <= MOST) return;
            throw broken("shares-not-follow-weights", "The shares do not follow the weights.",
                    light + " has weight " + weight + " and " + heavy + " has weight "
                    + 3 * weight + ", so of " + SAMPLE + " keys about a quarter should be on " + light + ".").expected("about "
                    + SAMPLE / 4, owned);
        });
        if (percent.getCount() > 0) {
            trials.note("A server with 25% of the weight got " + percent.getMin() + "% to " + percent.getMax()
                    + "% of the keys; the limits are " + Math.round(100 * LEAST) + "% and " + Math.round(100 * MOST) + "%.");
        }
    }

    /** A sample of keys is too coarse to tell the shares of weights 19 and 20 apart, but it shows whether the last unit counts at all. */
    private static void heaviest(Trial<Directory> trial) {
        var fleet = new Fleet(trial);
        Directory less = pair(trial, fleet, Fleet.HEAVIEST - 1), more = pair(trial, fleet, Fleet.HEAVIEST);
        for (int i = 0; i < UNTIL_MOVED; i++) {
            long key = fleet.draw();
            if (!Objects.equals(less.replicas(key, 1), more.replicas(key, 1))) return;
        }
        throw broken("greater-weight-makes-no-difference", "A greater weight makes no difference.",
                "Next to a server with weight " + Fleet.HEAVIEST / 2 + ", " + fleet.another()
                + " gets exactly the same keys with weight " + Fleet.HEAVIEST + " as with weight " + (Fleet.HEAVIEST - 1) + ".");
    }

    private static Directory pair(Trial<Directory> trial, Fleet fleet, int weight) {
        Directory directory = trial.make();
        directory.add(fleet.any(), Fleet.HEAVIEST / 2);
        directory.add(fleet.another(), weight);
        return directory;
    }
}
