package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;

import distsys.algo.raft.Options;
import distsys.algo.raft.Raft;
import distsys.see.canvas.Icon;
import distsys.see.interactive.Groups;
import distsys.see.interactive.Groups.Group;
import distsys.see.interactive.Groups.Outcome;
import distsys.see.interactive.Groups.Pick;
import distsys.see.scene.Caption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The picture of "Raft in the wild" in which the reader takes servers away, and looks for a quorum
 * among the rest. A placement names the city of each of five servers, as in "A A B B C".
 */
public final class PlacementGroups {

    private static final List<String> SERVERS = List.of("n0", "n1", "n2", "n3", "n4");
    private static final String CITIES = "the servers' cities";
    /** In ms. By then, a leader has been elected and has committed its no-op. */
    private static final int WRITE_AT = 900;

    private final int[][] trips;
    /** Most states differ only in servers that take no part, so they share a run. */
    private final Map<String, OptionalLong> times = new HashMap<>();

    private PlacementGroups(int[][] trips) {
        this.trips = trips;
    }

    /** Only the chosen server stands for election, and heartbeats are rare, to keep runs short. */
    private static final class Server extends Raft {

        private final int firstLeader;

        Server(int firstLeader) {
            super(Options.PAPER.withNoOp(true).withElectionTimeout(seconds(8), seconds(9))
                    .withHeartbeat(seconds(4)));
            this.firstLeader = firstLeader;
        }

        @Override protected void start() {
            if (id().index() == firstLeader) receive(id(), new Election());
        }
    }

    /** @param trips the round-trip times between the cities, in ms */
    public static Groups loseAndCommit(int[][] trips, String placement, String other) {
        var runs = new PlacementGroups(trips);
        return Groups.of(SERVERS, new Group("fault", Icon.WARNING, "is lost", List.of(0, 1)),
                        new Group("leader", Icon.CROWN, "is needed", List.of(2, 3, 4)),
                        runs::outcome)
                .choice(CITIES, placement, other)
                .title("Can a write still commit, and how long does it take?")
                .subtitle("A write needs 3 of the 5 servers. Above, tick those that are lost. "
                        + "Below, pick a quorum; its first live server leads.");
    }

    /** Whether a write commits after the loss of any one city. */
    public static boolean survivesAnyCity(int[][] trips, String placement) {
        var runs = new PlacementGroups(trips);
        int[] cities = runs.cities(placement);
        return IntStream.of(cities).distinct().allMatch(lost ->
                runs.commitTime(placement, servers(i -> cities[i] != lost)).isPresent());
    }

    private static List<Integer> servers(IntPredicate test) {
        return IntStream.range(0, SERVERS.size()).filter(test).boxed().toList();
    }

    private int[] cities(String placement) {
        int[] cities = placement.replace(" ", "").chars().map(city -> city - 'A').toArray();
        if (cities.length != SERVERS.size()
                || IntStream.of(cities).anyMatch(city -> city < 0 || city >= trips.length)) {
            throw new IllegalArgumentException(
                    "A placement names five of the table's cities, as in \"A A B B C\".");
        }
        return cities;
    }

    private String city(String placement, int server) {
        return Character.toString('A' + cities(placement)[server]);
    }

    /** In ms, for a client beside the leader, if only these servers take part. */
    private OptionalLong commitTime(String placement, List<Integer> up) {
        if (up.isEmpty()) return OptionalLong.empty();
        return times.computeIfAbsent(placement + up, _ -> measure(cities(placement), up));
    }

    private OptionalLong measure(int[] cities, List<Integer> up) {
        int leader = up.getFirst();
        int[] regions = IntStream.concat(IntStream.of(cities), IntStream.of(cities[leader]))
                .toArray();
        var store = cluster(SERVERS.size(), () -> new Server(leader)).latency(constant(ms(0)))
                .client("Ann", RealRaftFigures.sends(WRITE_AT, leader, new Raft.Put("db", "new")))
                .distances(RealRaftFigures.oneWay(trips), regions).withoutFields();
        for (int down : servers(i -> !up.contains(i))) store = store.crash(down, ms(0));
        var run = store.run(seconds(2)).orThrow();
        if (run.sent("Ok") == 0) return OptionalLong.empty();
        var write = run.history().operations().getLast();
        return OptionalLong.of(Math.round((write.returnedAt() - write.calledAt()) / 1e6));
    }

    private Outcome outcome(Pick pick) {
        String placement = pick.setting().choice(CITIES);
        List<Integer> up = servers(i -> !pick.first().contains(i));
        List<Integer> used = pick.second().stream().filter(up::contains).toList();
        OptionalLong time = commitTime(placement, used);
        var states = IntStream.range(0, SERVERS.size()).mapToObj(i -> "in\u00a0"
                + city(placement, i) + (!up.contains(i) ? ", lost"
                : time.isPresent() && i == used.getFirst() ? ", leads" : "")).toList();
        return new Outcome(caption(placement, up, used), loss(placement, pick.first()),
                time.isPresent() ? "commits in " + time.getAsLong() + " ms"
                        : "has " + used.size() + " of 3", states);
    }

    private String loss(String placement, List<Integer> lost) {
        if (lost.isEmpty()) return "takes out nothing";
        String city = city(placement, lost.getFirst());
        if (lost.equals(servers(i -> city(placement, i).equals(city)))) {
            return "takes out city " + city;
        }
        return "takes out " + lost.size() + (lost.size() == 1 ? " server" : " servers");
    }

    private Caption caption(String placement, List<Integer> up, List<Integer> used) {
        if (commitTime(placement, up).isEmpty()) {
            return Caption.bad("No write can commit.", "With " + up.size()
                    + " of 5 servers left, every quorum includes one that is lost.");
        }
        OptionalLong time = commitTime(placement, used);
        if (time.isEmpty()) {
            return Caption.open("The write waits.",
                    "A quorum is still up. Below, tick three servers that are not lost.");
        }
        return Caption.good("The write commits in " + time.getAsLong() + " ms.",
                whyThatLong(placement, used));
    }

    private String whyThatLong(String placement, List<Integer> used) {
        int[] cities = cities(placement);
        int[] fromLeader = trips[cities[used.getFirst()]];
        int third = used.stream().sorted(Comparator.comparing(i -> fromLeader[cities[i]]))
                .toList().get(2);
        String home = city(placement, used.getFirst());
        String farthest = city(placement, third);
        return farthest.equals(home)
                ? "A whole quorum is in %s. But what if that city is lost?".formatted(home)
                : "The leader is in %s and the third copy in %s, so it waits for that round trip."
                        .formatted(home, farthest);
    }
}
