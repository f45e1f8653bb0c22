package distsys.exercise.locking;

import distsys.algo.locking.Shard;
import distsys.algo.locking.Shard.Read;
import distsys.algo.locking.Shard.Write;
import distsys.algo.locking.Txn;
import distsys.judge.check.txn.MicroOp;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Runs random transactions, and retries each until it commits. It dawdles and changes its mind, to reach the rare cases. It knows when the
 * shards are down and sends nothing then, so no message is lost and it needs no timeout, which would hide a deadlock.
 */
final class Customer extends Node<Object> implements ClientNode {

    static final Duration SLOWEST_MESSAGE = Duration.ofMillis(10);
    static final int SHARDS = 2, MOST_ATTEMPTS = 100;

    private record Step(String key, boolean forUpdate) {}
    private record Begin() {}
    private record Post(NodeId shard, Txn txn, Object message) {}
    private record Restarted(Fault.Crash crash) {}

    final transient List<List<MicroOp>> done = new ArrayList<>();   // the steps of each committed transaction
    transient Txn txn;                                    // null while no attempt is open
    int attempts;

    private final transient List<String> keys;
    private final transient List<Fault.Crash> crashes;
    private final transient int transactions;
    private final transient Duration longestPause;
    private final transient List<MicroOp> seen = new ArrayList<>();
    private final transient Map<NodeId, List<Read>> reads = new TreeMap<>();
    private final transient Set<NodeId> awaited = new TreeSet<>(), votes = new TreeSet<>();
    private transient List<Step> plan;
    private transient long born;

    Customer(List<String> keys, List<Fault.Crash> crashes, int transactions, Duration longestPause) {
        this.keys = keys;
        this.crashes = crashes;
        this.transactions = transactions;
        this.longestPause = longestPause;
    }

    @Override protected void start() {
        for (Fault.Crash crash : crashes) after(crash.until(), new Restarted(crash));
        begin();
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Begin _ -> begin();
            case Post post -> post(post);
            case Restarted(Fault.Crash crash) when awaited.contains(members().get(crash.node())) -> abort();
            case Shard.Aborted no when isOpen(no.txn()) -> abort();
            case Shard.Value reply when isOpen(reply.txn()) && seen.size() < plan.size() && awaited.remove(from) -> {
                seen.add(MicroOp.read(plan.get(seen.size()).key(), reply.value() == 0 ? null : reply.value()));
                if (seen.size() < plan.size()) read();
                else reads.forEach(this::prepare);
            }
            case Shard.Prepared yes when isOpen(yes.txn()) && seen.size() >= plan.size() && awaited.remove(from) -> {
                votes.add(from);
                if (votes.size() < reads.size()) return;
                if (changesItsMind()) abort();
                else commit();
            }
            default -> { }
        }
    }

    private boolean isOpen(Txn attempt) {
        return txn != null && txn.equals(attempt);
    }

    private void begin() {
        long time = now().toNanos() / 1_000;
        if (attempts++ == 0) {
            born = time;
            plan = Stream.generate(() -> new Step(random().pick(keys), random().chance(0.45))).limit(1 + random().nextInt(4))
                    .distinct().toList();
        }
        txn = new Txn(id(), born, time);
        seen.clear();
        reads.clear();
        votes.clear();
        read();
    }

    private void read() {
        Step step = plan.get(seen.size());
        NodeId shard = members().get(step.key().charAt(0) % SHARDS);
        var read = new Read(txn, step.key(), step.forUpdate());
        reads.computeIfAbsent(shard, _ -> new ArrayList<>()).add(read);
        soon(shard, read, 0.25);
        if (changesItsMind()) abort();                              // the Abort may overtake the Read
    }

    private void prepare(NodeId shard, List<Read> there) {
        List<Write> writes = there.stream().filter(read -> read.forUpdate() && random().chance(0.9))
                .map(read -> new Write(read.key(), (done.size() * MOST_ATTEMPTS + attempts) * 100L + id().index())).toList();
        for (Write write : writes) seen.add(MicroOp.write(write.key(), write.value()));
        soon(shard, new Shard.Prepare(txn, List.copyOf(there), writes), 0.15);
    }

    private boolean changesItsMind() {
        return attempts <= 2 && random().chance(0.08);
    }

    private void commit() {
        done.add(List.copyOf(seen));
        attempts = 0;
        end(new Shard.Commit(txn, now().toNanos() / 1_000), done.size() < transactions);
    }

    private void abort() {
        end(new Shard.Abort(txn), attempts < MOST_ATTEMPTS);
    }

    private void end(Object decision, boolean goesOn) {
        for (NodeId shard : reads.keySet()) soon(shard, decision, decision instanceof Shard.Commit ? 0.5 : 0.1);
        txn = null;
        awaited.clear();
        if (goesOn) after(random().delay(ms(1), ms(10)), new Begin());
    }

    private void soon(NodeId shard, Object message, double chanceOfPause) {
        if (random().chance(chanceOfPause)) after(random().delay(ms(1), longestPause), new Post(shard, txn, message));
        else post(new Post(shard, txn, message));
    }

    private void post(Post post) {
        boolean isRequest = post.message() instanceof Read || post.message() instanceof Shard.Prepare;
        if (isRequest && !isOpen(post.txn())) return;
        for (Fault.Crash crash : crashes) {
            boolean couldBeLost = now().plus(SLOWEST_MESSAGE).compareTo(crash.at()) >= 0 && now().compareTo(crash.until()) <= 0;
            if (crash.node() != post.shard().index() || !couldBeLost) continue;
            after(crash.until().minus(now()).plus(random().delay(ms(1), ms(40))), post);
            return;
        }
        if (isRequest) awaited.add(post.shard());
        send(post.shard(), post.message());
    }
}
