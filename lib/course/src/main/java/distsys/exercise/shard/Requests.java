package distsys.exercise.shard;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.Append;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.Done;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.algo.replica.Calls.Value;
import distsys.algo.shard.Config;
import distsys.algo.shard.Shards;
import distsys.judge.grade.Trial;
import distsys.model.Keyed;
import distsys.model.NodeId;
import distsys.trace.Canon;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Requests of several clients to one group whose shards stay where they are: each is carried out once, however often it arrives. */
final class Requests {

    /** Several keys in each of the first three shards. */
    private static final List<String> KEYS = IntStream.range(0, 60).mapToObj(i -> "k" + i).filter(key -> Config.shard(key) < 3).limit(6)
            .toList();

    private record Request(NodeId client, int number, Call what) {}

    private final Trial<Shards> trial;
    private final Shards shards;
    private final Keyed draws;
    private final List<Integer> owner = new ArrayList<>();
    private final Map<String, String> data = new TreeMap<>();
    private final List<Request> done = new ArrayList<>();
    private final StringBuilder told = new StringBuilder();

    private Requests(Trial<Shards> trial) {
        this.trial = trial;
        this.shards = trial.make(1);
        this.draws = trial.draws(7);
    }

    static void judge(Trial<Shards> trial) {
        new Requests(trial).run();
    }

    private void run() {
        for (int shard = 0; shard < Config.SHARDS; shard++) owner.add(1 + draws.nextInt(2));
        List<Integer> mine = IntStream.range(0, owner.size()).filter(shard -> owner.get(shard) == 1).boxed().toList();
        boolean isLate = trial.draws(8).nextInt(3) == 0;
        if (isLate) {
            shards.configure(new Config(1, Config.NONE.owner()));
            told.append("In configuration 1, no shard has a group. ");
            if (!shards.isSettled()) {
                throw broken("group-not-ready-next-configuration", "A group is not ready for the next configuration.",
                        told + "So nothing has to move.")
                        .expected("isSettled() to return true", false);
            }
        }
        told.append(isLate ? "In configuration 2, group" : "Group").append(" 1 has the shards ").append(mine).append('.');
        shards.configure(new Config(isLate ? 2 : 1, owner));
        List<NodeId> clients = List.of(new NodeId(7, "Ann"), new NodeId(8, "Bob"), new NodeId(9, "Cleo"));
        int[] numbers = new int[clients.size()];
        if (draws.nextInt(2) == 0) numbers[0] = 1_000;                      // Ann has been here for long
        for (int i = 1; i <= 4 * trial.length(); i++) {
            int client = draws.nextInt(clients.size());
            numbers[client] += 1 + draws.nextInt(2);                        // the requests between went to other groups
            arrives(new Request(clients.get(client), numbers[client], call(i)));
            if (draws.nextInt(4) == 0 && done.size() > 1) late(done.get(draws.nextInt(done.size())));
        }
    }

    private Call call(int i) {
        String key = KEYS.get(draws.nextInt(KEYS.size()));
        return switch (draws.nextInt(4)) {
            case 0, 1 -> new Get(key);
            case 2 -> new Put(key, "p" + i);
            default -> new Append(key, "a" + i);
        };
    }

    private void arrives(Request request) {
        String key = key(request.what());
        boolean here = owner.get(Config.shard(key)) == 1;
        Answer expected = here ? carryOut(request.what()) : null;
        int times = 1 + draws.nextInt(2);
        for (int time = 0; time < times; time++) {
            tell(request, time == 0 ? "" : " again");
            Answer answer = shards.request(request.client(), request.number(), request.what());
            if (Objects.equals(answer, expected)) continue;
            throw broken("last-request-gets-wrong-answer", "The last request gets the wrong answer.", told.toString())
                    .expected(here ? Canon.text(expected) : "null: the shard is not here", Canon.text(answer));
        }
        if (here) done.add(request);
        if (here && times > 1) trial.saw("a request that came twice");
    }

    /** No client waits for this answer any more, so it does not matter what it is. */
    private void late(Request request) {
        tell(request, " again, late");
        shards.request(request.client(), request.number(), request.what());
    }

    private void tell(Request request, String again) {
        told.append('\n').append(request.client()).append("'s request ").append(request.number()).append(again).append(": ")
                .append(Canon.text(request.what())).append(", shard ").append(Config.shard(key(request.what())));
    }

    private Answer carryOut(Call what) {
        return switch (what) {
            case Get(String key) -> new Value(data.getOrDefault(key, ""));
            case Put(String key, String value) -> {
                data.put(key, value);
                yield new Done();
            }
            case Append(String key, String text) -> {
                data.merge(key, text, String::concat);
                yield new Done();
            }
        };
    }

    private static String key(Call what) {
        return switch (what) {
            case Get(String key) -> key;
            case Put(String key, String _) -> key;
            case Append(String key, String _) -> key;
        };
    }
}
