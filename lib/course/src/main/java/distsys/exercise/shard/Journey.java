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
import distsys.algo.shard.Parcel;
import distsys.algo.shard.Shards;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Canon;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * One shard goes from group to group through many configurations, and collects many keys and clients. Simulated runs of that size would
 * take too long, so the groups are called directly.
 */
final class Journey {

    /** What went wrong: a wrong answer, or no progress. Each is null if it did not happen. */
    record Result(Violation wrong, Violation stuck) {}

    private record Request(NodeId client, int number, Call what) {}

    /** Beyond 127, up to which equal Integers are the same object; and beyond the round limits that a store might set itself. */
    private static final int CONFIGS = 140, KEYS = 140, MANY = 1_100;
    private static final List<Integer> GROUPS = List.of(1, 200, 1_000);
    private static final int SHARD = Config.SHARDS - 1;
    private static final List<String> NAMES = IntStream.iterate(0, i -> i + 1).mapToObj(i -> "k" + i)
            .filter(key -> Config.shard(key) == SHARD).limit(KEYS).toList();
    private static final NodeId ANN = new NodeId(7, "Ann"), BOB = new NodeId(8, "Bob"), CLEO = new NodeId(9, "Cleo");
    /** A group need not send all of its parcels at once. */
    private static final int ROUNDS = 2 * Config.SHARDS;

    private final Map<Integer, Shards> groups = new TreeMap<>();
    private final Map<String, String> data = new TreeMap<>();
    /** By client, the number of its last request. */
    private final Map<NodeId, Integer> numbers = new TreeMap<>();
    /** The parcels whose senders know that they have arrived, oldest first. */
    private final List<Parcel> arrived = new ArrayList<>();
    private final Set<List<Integer>> confirmed = new HashSet<>();
    private final StringBuilder told = new StringBuilder();
    private int config, owner;
    private boolean isStuck;

    private Journey(Trial<Shards> trial) {
        var sent = new Watched.Sent();
        for (int group : GROUPS) groups.put(group, new Watched(trial.make(group), GROUPS, sent));
    }

    static Result of(Trial<Shards> trial) {
        try {
            return new Journey(trial).result();
        } catch (Violation found) {
            return new Result(found, null);
        }
    }

    private Result result() {
        try {
            run();
            return new Result(null, null);
        } catch (Violation found) {
            return isStuck ? new Result(null, found) : new Result(found, null);
        }
    }

    private void run() {
        told.append("The groups are ").append(GROUPS).append(". Ann appends to a key of shard ").append(SHARD)
                .append(", and gets no reply. Then that shard moves in almost every configuration, and Bob appends after each move. ")
                .append("Parcels and confirmations come late and twice, and in configuration 2 the parcel is lost ").append(MANY)
                .append(" times.");
        move(GROUPS.getFirst());
        Request old = write(ANN, new Append(NAMES.get(0), "a"));
        write(CLEO, new Put(NAMES.get(2), ""));
        write(CLEO, new Put(NAMES.get(3), " ,;=:|\n\\é "));
        while (config < CONFIGS) {
            move(config % 10 == 0 ? owner : GROUPS.get((GROUPS.indexOf(owner) + 1) % GROUPS.size()));
            write(BOB, new Append(NAMES.get(1), "b"));
            repeatOldNews();
            read(NAMES.get(1));
        }
        told.append("\nAnn repeats her request.");
        expect(old, new Done());
        read(NAMES.get(0));
        crowd();
    }

    /** Every request is repeated after more than a thousand others. */
    private void crowd() {
        told.append("\n").append(MANY).append(" clients append once each, to ").append(KEYS).append(" keys of the shard. Bob sends ")
                .append(MANY).append(" more requests, with numbers up to ").append(100 * MANY)
                .append(". The shard moves, and the requests arrive again.");
        List<Request> open = IntStream.range(0, MANY)
                .mapToObj(i -> write(new NodeId(10 + i, "c" + i), new Append(NAMES.get(4 + i % (KEYS - 4)), "c"))).toList();
        var late = new ArrayList<Request>();
        for (int i = 1; i <= MANY; i++) {
            numbers.merge(BOB, 100 * i - 1, Math::max);                     // the requests in between went to other groups
            Request request = write(BOB, i % 100 == 1 ? new Append(NAMES.get(1), "b") : new Put(NAMES.get(0), "b" + i));
            if (i % 100 == 1) late.add(request);
        }
        move(GROUPS.get((GROUPS.indexOf(owner) + 1) % GROUPS.size()));
        for (Request request : open) expect(request, new Done());
        for (Request request : late) ask(owner, request);
        NAMES.forEach(this::read);
    }

    /** The next configuration gives the shard to this group. The other shards stay with the first group. */
    private void move(int to) {
        int from = owner;
        var owners = new ArrayList<>(Collections.nCopies(Config.SHARDS, GROUPS.getFirst()));
        owners.set(SHARD, to);
        config++;
        owner = to;
        var next = new Config(config, owners);
        for (int group : GROUPS) if (group != to) groups.get(group).configure(next);
        boolean isEarly = config % 4 == 3;
        if (isEarly) exchange();
        groups.get(to).configure(next);
        repeatOldNews();
        if (from != 0 && from != to) {
            refuses(from);
            if (!isEarly) refuses(to);
            if (config == 2) for (int lost = 0; lost < MANY; lost++) groups.get(from).parcels();
        }
        for (int round = 0; round < ROUNDS; round++) {
            exchange();
            if (groups.values().stream().allMatch(Shards::isSettled)) return;
        }
        throw stuck("isSettled() is still false in some group");
    }

    /** The first confirmation of each parcel is lost, so it is the second copy that counts. */
    private void exchange() {
        for (Shards sender : groups.values()) {
            for (Parcel parcel : List.copyOf(sender.parcels())) {
                List<Integer> name = List.of(parcel.config(), parcel.shard(), parcel.from());
                if (confirmed.contains(name)) continue;
                groups.get(parcel.to()).receive(parcel);
                if (!groups.get(parcel.to()).receive(parcel)) continue;
                sender.delivered(parcel.config(), parcel.shard());
                confirmed.add(name);
                arrived.add(parcel);
            }
        }
    }

    /** The oldest and the newest parcels arrive once more, and so do their confirmations. */
    private void repeatOldNews() {
        for (int i = 0; i < arrived.size(); i++) {
            if (i >= GROUPS.size() && i < arrived.size() - GROUPS.size()) continue;
            Parcel parcel = arrived.get(i);
            groups.get(parcel.to()).receive(parcel);
            groups.get(parcel.from()).delivered(parcel.config(), parcel.shard());
        }
    }

    private Request next(NodeId client, Call what) {
        return new Request(client, numbers.merge(client, 1, Integer::sum), what);
    }

    private Request write(NodeId client, Call what) {
        if (what instanceof Put(String key, String value)) data.put(key, value);
        if (what instanceof Append(String key, String text)) data.merge(key, text, String::concat);
        Request request = next(client, what);
        expect(request, new Done());
        return request;
    }

    private void read(String key) {
        expect(next(CLEO, new Get(key)), new Value(data.getOrDefault(key, "")));
    }

    private void refuses(int group) {
        Request request = next(CLEO, new Get(NAMES.get(1)));
        Answer answer = ask(group, request);
        if (answer != null) throw wrong(group, request).expected("null: the shard is on its way", Canon.text(answer));
    }

    /** A group that is settled may still be waiting for a parcel, if it keeps the next configuration for later. */
    private void expect(Request request, Answer expected) {
        Answer answer = ask(owner, request);
        for (int round = 0; answer == null && round < ROUNDS; round++) {
            exchange();
            answer = ask(owner, request);
        }
        if (answer == null) throw stuck("that group still answers null");
        if (!answer.equals(expected)) throw wrong(owner, request).expected(Canon.text(expected), Canon.text(answer));
    }

    private Answer ask(int group, Request request) {
        return groups.get(group).request(request.client(), request.number(), request.what());
    }

    private Violation wrong(int group, Request request) {
        return broken("request-gets-wrong-answer", "A request gets the wrong answer.",
                told + "\nIn configuration " + config + ", group " + group + " gets "
                + request.client() + "'s request " + request.number() + ": " + Canon.text(request.what()));
    }

    private Violation stuck(String symptom) {
        isStuck = true;
        return broken("shard-never-arrives", "A shard never arrives.",
                told + "\nConfiguration " + config + " gives the shard to group " + owner + ". Whatever parcels() returned "
                + "was passed on " + ROUNDS + " times, but " + symptom + ".");
    }
}
