package distsys.outage.members;

import distsys.model.NodeId;
import distsys.outage.Site;
import distsys.outage.Users;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Increments counters and reads them. Nothing else writes to them, so it can tell a wrong value from its own records. */
final class Clients extends Users {

    static final String NAME = "users";
    static final int COUNTERS = 10;
    private static final long BETWEEN_WARNINGS = 10_000;
    /** The usual sample has too few reads per member, so one in this many is traced as well. */
    private static final int TRACED = 7;

    record Increment(int request, int counter) {}
    /** Every increment that has not been acknowledged, oldest first. */
    record Add(List<Increment> increments) {}
    /** Acknowledges all increments up to this request. */
    record Added(int request, int index) {}
    /** {@code least} is the number of acknowledged increments. Only the sender looks at it. */
    record Get(int request, int counter, int needed, int least) {}
    record Got(Get get, int rank, long value) {}

    private final transient boolean isExam;
    private final transient Deque<Increment> pending = new ArrayDeque<>();
    private final transient int[] sent = new int[COUNTERS], acknowledged = new int[COUNTERS];
    private transient int writes, reads, needed;
    private transient long quietUntil;

    Clients(Site<?> site) {
        super(site, 200, 1_500);
        isExam = site.mode() == Site.Mode.EXAM;
    }

    @Override protected boolean isAlwaysTraced(int request) {
        return isRead(request) && request % TRACED == 0 || super.isAlwaysTraced(request);
    }

    /** Two requests in five are increments. */
    private static boolean isRead(int request) {
        return request % 5 % 2 == 0;
    }

    @Override protected void issue(int request) {
        if (isRead(request)) {
            int counter = reads++ % COUNTERS;
            send(node(Gateway.NAME), new Get(request, counter, needed, acknowledged[counter]));
        } else {
            pending.add(new Increment(request, writes++ % COUNTERS));
            sent[pending.getLast().counter()]++;
            send(node(Gateway.NAME), new Add(List.copyOf(pending)));
        }
    }

    @Override protected void hear(NodeId from, Object message) {
        if (message instanceof Got(Get get, _, long value)) judge(get, value);
        if (!(message instanceof Added(int request, int index))) return;
        needed = Math.max(needed, index);
        while (!pending.isEmpty() && pending.peek().request() <= request) {
            Increment done = pending.remove();
            acknowledged[done.counter()]++;
            finish(done.request(), true, "incremented counter " + done.counter());
        }
    }

    /** An increment that is still in flight may or may not be included. */
    private void judge(Get get, long value) {
        int most = sent[get.counter()];
        boolean isRight = value >= get.least() && value <= most;
        String outcome = "read " + value + " from counter " + get.counter()
                + (isRight ? ", as expected" : ", but expected " + get.least() + (most > get.least() ? " to " + most : ""));
        finish(get.request(), isRight, outcome);
        if (isRight || time() < quietUntil) return;
        quietUntil = time() + BETWEEN_WARNINGS;
        note("ERROR " + outcome);
        if (isExam) tally().breach("A user " + outcome + ".");
    }
}
