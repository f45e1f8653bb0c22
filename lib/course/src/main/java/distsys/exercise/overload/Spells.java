package distsys.exercise.overload;

import distsys.algo.overload.OverloadPolicy;
import distsys.judge.grade.Trial;
import distsys.model.Keyed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** One client makes one request after another, through good and bad spells. Which attempts fail is scripted. */
final class Spells {

    /** So many successes in a row come before each spell of rare failures. */
    static final int CALM = 200;
    /** A spell of rare failures has this many blocks of requests, with two failures in each. */
    static final int BLOCKS = 5, BLOCK = 50;

    /**
     * What became of a request.
     *
     * @param spell      what was going on, as the end of a sentence
     * @param pauses     before each of its retries
     * @param retryCalls the calls that returned these pauses
     */
    record Request(String spell, List<Long> pauses, List<Long> retryCalls) {}

    /**
     * The requests that the client gave up in a spell of rare failures.
     *
     * @param outage a few calls from the outage before it, if there was one
     * @param calm   the last call before the spell
     * @param calls  those that gave up
     */
    record Losses(String when, List<Long> outage, long calm, List<Long> calls) {
        int count() {
            return calls.size();
        }
    }

    final List<Request> requests = new ArrayList<>();
    final List<Losses> losses = new ArrayList<>();

    private final Trial<OverloadPolicy> trial;
    private final Keyed draws;
    private final Caller caller;

    private Spells(Trial<OverloadPolicy> trial) {
        this.trial = trial;
        draws = trial.draws(1);
        caller = new Caller(trial.make(), draws.nextDouble());
    }

    static Spells of(Trial<OverloadPolicy> trial) {
        return trial.once("spells", () -> {
            Spells run = new Spells(trial).aroundOutage(CALM, 150);
            int percent = trial.ranges().between("percent", 20, 70);
            for (int i = 0; i < 300; i++) run.request(percent + "% of the attempts failed", _ -> run.draws.nextInt(100) < percent);
            return run;
        });
    }

    /** The cases that chance would miss, each with a client of its own. */
    static List<Spells> scripted(Trial<OverloadPolicy> trial) {
        return trial.once("scripted", () -> List.of(lengthy(trial), flapping(trial, 25), flapping(trial, 50), flapping(trial, 100)));
    }

    /** Long enough to expose savings or debts without a limit, and a ratio that is slightly too generous. */
    private static Spells lengthy(Trial<OverloadPolicy> trial) {
        Spells run = new Spells(trial).aroundOutage(800, 1_000);
        // Just over a fifth fail, so that the client loses few of the successes that pay for its retries.
        for (int i = 0; i < 1_500; i++) {
            boolean unlucky = i % 9 == 0 || i % 9 == 4;
            run.request("two requests in nine failed at the first attempt", attempt -> unlucky && attempt == 1);
        }
        return run;
    }

    /** Short outages expose a budget that a streak of successes refills, and pauses that bunch up at their cap. */
    private static Spells flapping(Trial<OverloadPolicy> trial, int calm) {
        var run = new Spells(trial);
        String spell = calm + " successes alternated with outages of 12 requests";
        for (int round = 0; round < 6; round++) {
            for (int i = 0; i < calm; i++) run.request(spell, _ -> false);
            for (int i = 0; i < 12; i++) run.request(spell, _ -> true);
        }
        return run;
    }

    private Spells aroundOutage(int calm, int outage) {
        rareFailures(calm, "Before any outage", List.of());
        var calls = new ArrayList<Long>();
        for (int i = 0; i < outage; i++) {
            request("every attempt failed", _ -> true);
            if (i == 0 || i == outage - 1) calls.add(trial.lastCall());
        }
        rareFailures(CALM, "After an outage of " + outage + " requests", calls);
        return this;
    }

    private void rareFailures(int calm, String when, List<Long> outage) {
        for (int i = 0; i < calm; i++) request("no attempt failed", _ -> false);
        long lastCalm = trial.lastCall();
        var lost = new ArrayList<Long>();
        for (int block = 0; block < BLOCKS; block++) {
            int first = draws.nextInt(BLOCK / 5), second = first + (block % 2 == 0 ? 1 : BLOCK / 2);
            for (int i = 0; i < BLOCK; i++) {
                boolean unlucky = i == first || i == second;
                if (!request("few attempts failed", attempt -> unlucky && attempt == 1)) lost.add(trial.lastCall());
            }
        }
        losses.add(new Losses(when, outage, lastCalm, lost));
    }

    /** Whether the request succeeds. */
    private boolean request(String spell, IntPredicate fails) {
        var pauses = new ArrayList<Long>();
        var calls = new ArrayList<Long>();
        requests.add(new Request(spell, pauses, calls));
        for (int attempt = 1; fails.test(attempt); attempt++) {
            long pause = caller.failed(attempt);
            if (pause < 0) return false;
            pauses.add(pause);
            calls.add(trial.lastCall());
        }
        caller.succeeded();
        return true;
    }
}
