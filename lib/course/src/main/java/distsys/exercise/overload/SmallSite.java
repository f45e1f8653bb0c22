package distsys.exercise.overload;

import distsys.algo.overload.OverloadPolicy;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/** The nodes of the stages' runs: a database that serves five queries a second, and clients that make four requests a second. */
final class SmallSite {

    static final Duration LATENCY = Duration.ofMillis(10);
    private static final Duration SERVICE = Duration.ofMillis(200), GAP = Duration.ofMillis(250), TIMEOUT = Duration.ofSeconds(1);

    private record Query(int request, int attempt, Duration deadline) {}
    private record Reply(Query query) {}
    private record Refused(Query query) {}
    private record Done(NodeId client, Query query) {}
    private record Attempt(int request, int attempt) {}
    private record Timeout(Query query) {}

    private SmallSite() {}

    /** The first member. A wrong decision by its policy ends the run. */
    static final class Database extends Node<Object> {
        private final transient OverloadPolicy policy;
        private final transient Deque<Done> jobs = new ArrayDeque<>();
        private int queued, served, refused;

        Database(OverloadPolicy policy) {
            this.policy = policy;
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Query query) arrive(from, query);
            if (msg instanceof Done(NodeId client, Query query)) {
                send(client, new Reply(query));
                served++;
                jobs.removeFirst();
                if (!jobs.isEmpty()) after(SERVICE, jobs.getFirst());
            }
            queued = jobs.size();
        }

        private void arrive(NodeId from, Query query) {
            long service = SERVICE.toMillis(), left = query.deadline().minus(now()).minus(LATENCY).toMillis();
            boolean admitted = policy.admit(queued, service, left);
            // An answer may keep a margin of up to half the time that is left.
            if (admitted || 2 * (queued + 1) * service <= left) RetryBudgetExercise.judge(admitted, queued, service, left);
            if (admitted) {
                jobs.add(new Done(from, query));
                if (queued == 0) after(SERVICE, jobs.getFirst());
            } else {
                refused++;
                send(from, new Refused(query));
            }
        }
    }

    static final class Client extends Node<Object> implements ClientNode {
        private final transient Caller caller;
        private final transient int requests;
        private final transient Set<Query> open = new HashSet<>();
        /** In ms, after the latest first attempt that failed; negative if there was no retry. */
        transient long firstPause = OverloadPolicy.GIVE_UP;
        int succeeded, retries, gaveUp;

        /** @param caller null for a client that never retries, as long as the learner has written only the server's half */
        Client(Caller caller, int requests) {
            this.caller = caller;
            this.requests = requests;
        }

        @Override protected void start() {
            ask(1, 1);
        }

        @Override protected void receive(NodeId from, Object msg) {
            switch (msg) {
                case Attempt(int request, int attempt) -> ask(request, attempt);
                case Reply(Query query) -> succeed(query);
                case Refused(Query query) -> retryOrGiveUp(query);
                case Timeout(Query query) -> retryOrGiveUp(query);
                default -> throw new IllegalArgumentException("unexpected message: " + msg);
            }
        }

        private void ask(int request, int attempt) {
            var query = new Query(request, attempt, now().plus(TIMEOUT));
            open.add(query);
            send(members().getFirst(), query);
            after(TIMEOUT, new Timeout(query));
            if (attempt > 1) retries++;
            else if (request < requests) after(GAP, new Attempt(request + 1, 1));
        }

        private void succeed(Query query) {
            if (!open.remove(query)) return;
            cancel(new Timeout(query));
            succeeded++;
            if (caller != null) caller.succeeded();
        }

        private void retryOrGiveUp(Query query) {
            if (!open.remove(query)) return;
            cancel(new Timeout(query));
            long pause = caller == null ? OverloadPolicy.GIVE_UP : caller.failed(query.attempt());
            if (query.attempt() == 1) firstPause = pause;
            if (pause < 0) gaveUp++;
            else after(Duration.ofMillis(pause), new Attempt(query.request(), query.attempt() + 1));
        }
    }
}
