package distsys.outage.members;

import distsys.algo.oncall.MemberSoftware;
import distsys.algo.oncall.MemberSoftware.Entry;
import distsys.algo.oncall.MemberSoftware.Row;
import distsys.algo.oncall.MemberSoftware.Transaction;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Site;
import distsys.outage.members.Clients.Get;
import distsys.outage.members.Clients.Got;
import distsys.outage.members.Variant.Kill;
import distsys.outage.members.Variant.Weakness;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/** Applies the log to counters in memory, answers reads from them, and saves them in checkpoints. */
final class Member extends Replica {

    static final long RESTART = 3_000;
    /** Between checkpoints, and in a replay. It stands in for log compaction. */
    static final int MOST_ENTRIES = 40;
    private static final long REBUILD = 10_000, WRITE = 10, KILL_DELAY = 1_700, SAFE_AFTER_START = 5_000;
    private static final int MOST_WAITING = 3;

    record Fetch() {}
    record Snapshot(Transaction database) {}
    record Check(int index) {}
    private enum Timer { WRITTEN, KILL, RESTART }

    private final transient Site<MemberSoftware> site;
    private final transient Variant variant;
    private final transient Disk disk = new Disk();
    private final transient List<Row> rows = new ArrayList<>(disk.rows);
    private final transient Deque<Transaction> unwritten = new ArrayDeque<>();
    private final transient Deque<Get> waiting = new ArrayDeque<>();
    private final transient Deque<Kill> kills;
    private transient MemberSoftware software;
    private transient int checkpointed, checkAt, writesToLive;
    private transient long safeUntil;
    private transient boolean hasDatabase, wasKilled;
    private int applied;
    private long total;

    Member(Site<MemberSoftware> site, Variant variant, int rank) {
        super(site, rank, variant.leader());
        this.site = site;
        this.variant = variant;
        kills = new ArrayDeque<>(variant.kills(site, rank));
        hasDatabase = rank < VOTERS;
    }

    @Override protected void begin() {
        software = site.software();
        quorum = Math.clamp(software.quorum(VOTERS), 1, VOTERS);
        unwritten.clear();
        waiting.clear();
        writesToLive = 0;
        safeUntil = time() + SAFE_AFTER_START;
        if (time() == 0) {
            if (isLeader) note("INFO became leader");
        } else if (hasDatabase) {
            recover();
        } else {
            send(node(nameOf(leader)), new Fetch());
        }
    }

    private void recover() {
        if (wasKilled) note("WARN the previous process ended with signal 9");
        wasKilled = false;
        load(Math.clamp(software.replayAfter(disk.applied, List.copyOf(disk.rows)), 0, commit));
        if (commit - applied > MOST_ENTRIES) tally().breach(name() + " replayed " + (commit - applied) + " entries after a restart.");
        note("INFO opened the database");
        catchUp();
    }

    private void load(int index) {
        rows.clear();
        rows.addAll(disk.rows);
        applied = index;
        checkpointed = index;
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Gateway.Probe _ -> {
                if (hasDatabase) send(from, new Gateway.Alive(rank));
            }
            case Get get -> {
                if (waiting.size() == MOST_WAITING) waiting.remove();
                waiting.add(get);
                catchUp();
            }
            case Fetch _ -> send(from, new Snapshot(new Transaction(List.copyOf(rows), applied)));
            case Snapshot(Transaction database) -> {
                disk.write(database);
                load(disk.applied);
                hasDatabase = true;
                note("INFO installed a snapshot from " + from.name() + " at index " + applied);
            }
            case Check(int index) -> checkAt = index;
            case Timer.WRITTEN -> written();
            case Timer.KILL -> {
                unwritten.forEach(disk::write);             // this kill is meant to miss every checkpoint
                die();
            }
            case Timer.RESTART -> shutDown(RESTART);
            default -> super.handle(from, message);
        }
    }

    @Override void catchUp() {
        if (!hasDatabase) return;
        while (applied < commit && unwritten.isEmpty()) applyNext();
        total = rows.stream().mapToLong(Row::value).sum();
        while (!waiting.isEmpty() && software.mayRead(applied, waiting.peek().needed())) answer(waiting.remove());
    }

    private void applyNext() {
        int counter = log.get(applied++).counter();
        Row row = software.apply(rows.get(counter), new Entry(applied, counter));
        if (row != null && row.counter() == counter) rows.set(counter, row);
        else tally().breach("apply() did not return a row for the entry's counter.");
        if (applied == checkAt) note("INFO checksum at index " + applied + ": " + Integer.toHexString(checksum()));
        int entries = applied - checkpointed;
        if (entries > MOST_ENTRIES) tally().breach(name() + " applied more than " + MOST_ENTRIES + " entries without a checkpoint.");
        // The test of a repair forces a checkpoint, so that recovery cannot rely on the usual interval.
        if (software.isCheckpointDue(entries) || (site.mode() == Site.Mode.EXAM && isKillDue())) checkpoint();
    }

    private boolean isKillDue() {
        return !kills.isEmpty() && time() >= Math.max(kills.peek().due(), safeUntil);
    }

    private int checksum() {
        return rows.stream().mapToInt(row -> (int) row.value()).reduce(1, (sum, value) -> (sum ^ value) * 0x01000193);
    }

    private void answer(Get get) {
        long value = rows.get(get.counter()).value();
        measure("reads", name(), 1);
        String trace = traceOf(Clients.NAME, get.request());
        if (trace != null) span(trace, time(), "counter " + get.counter() + " is " + value + " at applied index " + applied);
        send(node(Gateway.NAME), new Got(get, rank, value));
    }

    private void checkpoint() {
        checkpointed = applied;
        List<Row> changed = rows.stream().filter(row -> !row.equals(disk.rows.get(row.counter()))).toList();
        List<Transaction> plan = software.checkpoint(changed, applied, variant.weakness() != Weakness.DATA);
        if (plan == null || plan.isEmpty() || !plan.stream().allMatch(Disk::isValid)) {
            tally().breach("checkpoint() must return at least one transaction, and only rows of existing counters.");
            return;
        }
        unwritten.addAll(plan);
        after(ms(WRITE), Timer.WRITTEN);
        if (!isKillDue()) return;
        safeUntil = Long.MAX_VALUE;
        if (kills.peek().tears()) writesToLive = 1 + random().nextInt(Math.max(1, plan.size() - 1));
        else after(ms(KILL_DELAY), Timer.KILL);
    }

    private void written() {
        disk.write(unwritten.remove());
        if (--writesToLive == 0) die();
        else if (unwritten.isEmpty()) catchUp();
        else after(ms(WRITE), Timer.WRITTEN);
    }

    private void die() {
        wasKilled = true;
        reboot(kills.remove().downtime());
    }

    private void shutDown(long millis) {
        unwritten.forEach(disk::write);
        reboot(millis);
    }

    /** How many counters differ from what the log says they should be. */
    int wrongCounters() {
        long[] expected = new long[Clients.COUNTERS];
        log.stream().limit(applied).forEach(increment -> expected[increment.counter()]++);
        return (int) IntStream.range(0, Clients.COUNTERS).filter(counter -> rows.get(counter).value() != expected[counter]).count();
    }

    @Override protected void gauges() {
        if (!hasDatabase) return;
        measure("log", name(), log.size());
        measure("applied", name(), applied);
        measure("leader", name(), isLeader ? 1 : 0);
        measure("reads", name(), 0);
        // The export's buffers fill the memory in the 15 s before the kill.
        long buffers = variant.isMemory() && !kills.isEmpty() ? Math.clamp((time() - kills.peek().due() + 15_000) / 170, 0, 57) : 0;
        measure("memory", name(), 40 + rank + buffers);
    }

    @Override protected void obey(Action action) {
        super.obey(action);
        if (action.verb().equals("add-member") && !hasDatabase) reboot(REBUILD);
        if (action.is("rebuild", name()) && !hasDatabase) refuse("ERROR rebuild refused: this spare is not a member yet");
        if (!hasDatabase) return;
        if (action.is("restart", name())) shutDown(RESTART);
        if (action.is("rollback", "members")) after(ms(1 + (RESTART + 500) * rank), Timer.RESTART);
        if (action.verb().equals("checksum") && isLeader) {
            // An index that no member has reached, so that all of them describe the same point in the log.
            checkAt = log.size() + 2;
            for (int other = 0; other < members; other++) {
                if (other != rank) send(node(nameOf(other)), new Check(checkAt));
            }
        }
        if (!action.is("rebuild", name())) return;
        if (isLeader) {
            refuse("ERROR rebuild refused: this member is the leader");
        } else {
            hasDatabase = false;
            reboot(REBUILD);
        }
    }
}
