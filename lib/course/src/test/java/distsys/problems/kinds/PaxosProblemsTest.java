package distsys.problems.kinds;

import static distsys.problems.kinds.Agreement.assertAnswer;
import static org.junit.jupiter.api.Assertions.assertFalse;

import distsys.algo.paxos.Ballot;
import distsys.algo.paxos.Decree;
import distsys.algo.paxos.Member;
import distsys.algo.paxos.Vote;
import distsys.model.Context;
import distsys.model.Lifecycle;
import distsys.model.NodeId;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every step is taken by the library's {@link Decree} (Lamport, "Paxos Made Simple", §2.2). */
@DisplayName("Problems about Paxos")
@Tag("slow")
class PaxosProblemsTest {

    private static final List<NodeId> IDS = IntStream.range(0, 5).mapToObj(NodeId::of).toList();
    private static final List<List<Integer>> SUBSETS = IntStream.range(0, 32).mapToObj(bits ->
            IntStream.range(0, 5).filter(at -> (bits >> at & 1) == 1).boxed().toList()).toList();

    /** An acceptor is nothing but its disk, so one node can play all five in every run. */
    private static final class Understudy extends Decree {
        Map<String, Object> stored;

        void want(String value) {
            propose(value);
        }

        @Override protected void save(String key, Object value) {
            stored.put(key, value);
        }

        @SuppressWarnings("unchecked")
        @Override protected <T> T saved(String key, T otherwise) {
            return (T) stored.getOrDefault(key, otherwise);
        }
    }

    /** @param chosen empty as long as no ballot has reached a majority */
    private record World(List<Map<String, Object>> disks, String chosen) {}

    private final Understudy node = Lifecycle.create(context(), Understudy::new);
    private Object lastSent;

    @Test @DisplayName("agree with all runs of real acceptors to the table, and beyond it")
    void paxosState() {
        Agreement.check(new PaxosState(), (it, parts) -> {
            List<World> worlds = runsTo(it.table().rows());
            assertFalse(worlds.isEmpty(), "no run ends in this table");
            List<String> chosen = worlds.stream().map(World::chosen).distinct().toList();
            assertAnswer(List.of(chosen.size() > 1 ? "The table does not tell us"
                    : chosen.getFirst().isEmpty() ? "No" : "Yes, " + chosen.getFirst()),
                    parts.get(0));

            World now = worlds.getFirst();
            assertAnswer(List.of(proposal(now, 5, it.heard(), "juice")), parts.get(1));

            // The generator looks one ballot ahead, so this looks two.
            var future = new TreeSet<String>();
            for (World next : afterBallot(now, 5, SUBSETS.getLast(), List.of("juice"))) {
                future.addAll(proposals(next, 6, SUBSETS.getLast(), List.of("juice")));
            }
            assertAnswer(future, parts.get(2));
        });
    }

    private List<World> runsTo(List<PaxosTable.Row> rows) {
        List<World> worlds = List.of(new World(
                IDS.stream().map(_ -> Map.<String, Object>of()).toList(), ""));
        for (int round : List.of(1, 2, 3, 4)) {
            List<Integer> asked = IntStream.range(0, 5)
                    .filter(at -> rows.get(at).promised() >= round).boxed().toList();
            worlds = worlds.stream()
                    .flatMap(it -> afterBallot(it, round, asked, List.of("tea", "coffee")).stream())
                    .filter(it -> IntStream.range(0, 5)
                            .allMatch(at -> canBecome(it.disks.get(at), rows.get(at), round)))
                    .distinct().toList();
        }
        return worlds;
    }

    /** Once a row's ballot is over, the disk must show what the row does. */
    private static boolean canBecome(Map<String, Object> disk, PaxosTable.Row row, int round) {
        Vote vote = row.hasAccepted() ? new Vote(ballot(row.ballot()), row.value()) : null;
        Ballot promise = row.promised() > 0 ? ballot(row.promised()) : null;
        return (row.ballot() > round || Objects.equals(vote, disk.get("vote")))
                && (row.promised() > round || Objects.equals(promise, disk.get("promised")));
    }

    /** The proposer hears from any three that it asked, and its proposal reaches any of them. */
    private Set<World> afterBallot(World before, int round, List<Integer> asked, List<String> own) {
        World promised = deliver(before, new Member.Prepare(ballot(round)), asked);
        var worlds = new HashSet<>(Set.of(promised));
        for (String value : proposals(before, round, asked, own)) {
            for (List<Integer> reached : SUBSETS) {
                if (!asked.containsAll(reached)) continue;
                worlds.add(deliver(promised, new Member.Accept(ballot(round), value), reached));
            }
        }
        return worlds;
    }

    private Set<String> proposals(World world, int round, List<Integer> asked, List<String> own) {
        var values = new TreeSet<String>();
        for (List<Integer> heard : SUBSETS) {
            if (heard.size() != 3 || !asked.containsAll(heard)) continue;
            own.forEach(value -> values.add(proposal(world, round, heard, value)));
        }
        return values;
    }

    private String proposal(World world, int round, List<Integer> heard, String own) {
        node.stored = new HashMap<>(Map.of("promised", ballot(round - 1)));
        node.want(own);
        Object prepare = lastSent;
        for (int server : heard) {
            node.stored = new HashMap<>(world.disks.get(server));
            Lifecycle.receive(node, IDS.getFirst(), prepare);
            Lifecycle.receive(node, IDS.get(server), lastSent);
        }
        return ((Member.Accept) lastSent).value();
    }

    private World deliver(World world, Object message, List<Integer> servers) {
        var disks = new ArrayList<>(world.disks);
        int accepted = 0;
        for (int server : servers) {
            node.stored = new HashMap<>(disks.get(server));
            lastSent = null;
            Lifecycle.receive(node, IDS.getFirst(), message);
            if (lastSent instanceof Member.Accepted) accepted++;
            disks.set(server, node.stored);
        }
        return new World(disks, accepted >= 3 ? ((Member.Accept) message).value() : world.chosen);
    }

    private static Ballot ballot(int round) {
        return new Ballot(round, IDS.getFirst());
    }

    private Context context() {
        Class<?>[] types = {Context.class};
        return (Context) Proxy.newProxyInstance(Context.class.getClassLoader(), types,
                (_, method, arguments) -> switch (method.getName()) {
                    case "id" -> IDS.getFirst();
                    case "members" -> IDS;
                    case "isActive" -> true;
                    case "send" -> {
                        lastSent = arguments[1];
                        yield null;
                    }
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }
}
