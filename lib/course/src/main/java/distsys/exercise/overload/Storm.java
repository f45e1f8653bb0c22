package distsys.exercise.overload;

import distsys.algo.overload.OverloadPolicy;
import distsys.judge.grade.Trial;
import distsys.model.Keyed;
import java.util.Comparator;
import java.util.PriorityQueue;

/** An open-loop client and a server, both with the learner's policy, and an outage that holds queries back. Times are in ms. */
final class Storm {

    private static final int SERVICE = 10, TIMEOUT = 1_000;
    private static final int CUT = 1_000, REPAIRED = 6_000, JUDGED = 8_000, END = 11_000;

    private record Step(long at, int order, Runnable action) {}

    /** Of the requests that began after the time allowed for recovery. */
    int requests, successes;
    /** Queries that the server admitted, and finished after their deadline. */
    int wasted;
    /** The call that admitted the first of those; null if there is none. */
    Long firstWasted;

    private final PriorityQueue<Step> steps = new PriorityQueue<>(Comparator.comparingLong(Step::at).thenComparingInt(Step::order));
    private final Trial<OverloadPolicy> trial;
    private final Caller client;
    private final OverloadPolicy server;
    private long now, busyUntil;
    private int scheduled;

    Storm(Trial<OverloadPolicy> trial) {
        this.trial = trial;
        Keyed draws = trial.draws(2);
        client = new Caller(trial.make(), draws.nextDouble());
        server = trial.make();
        for (long time = 0; time < END; time += 5 + draws.nextInt(16)) {        // 12.5 ms on average: 80 a second
            boolean judged = time >= JUDGED;
            if (judged) requests++;
            at(time, () -> send(1, judged));
        }
        while (!steps.isEmpty()) {
            Step step = steps.poll();
            now = step.at();
            step.action().run();
        }
    }

    private void at(long time, Runnable action) {
        steps.add(new Step(time, scheduled++, action));
    }

    private void send(int attempt, boolean judged) {
        long deadline = now + TIMEOUT, arrival = now >= CUT ? Math.max(now, REPAIRED) : now;
        if (arrival > deadline) at(deadline, () -> fail(attempt, judged));
        at(arrival, () -> arrive(attempt, judged, deadline));
    }

    private void arrive(int attempt, boolean judged, long deadline) {
        int ahead = (int) Math.ceilDiv(Math.max(0, busyUntil - now), SERVICE);
        boolean admitted = server.admit(ahead, SERVICE, deadline - now);
        if (admitted) busyUntil = Math.max(now, busyUntil) + SERVICE;
        if (admitted && busyUntil > deadline) wasted++;
        if (wasted > 0 && firstWasted == null) firstWasted = trial.lastCall();
        if (now > deadline) return;                                             // the client has already timed out
        if (!admitted) fail(attempt, judged);
        else if (busyUntil > deadline) at(deadline, () -> fail(attempt, judged));
        else at(busyUntil, () -> succeed(judged));
    }

    private void succeed(boolean judged) {
        client.succeeded();
        if (judged) successes++;
    }

    private void fail(int attempt, boolean judged) {
        long pause = client.failed(attempt);
        if (pause >= 0) at(now + pause, () -> send(attempt + 1, judged));
    }
}
