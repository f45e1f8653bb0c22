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
import distsys.model.NodeId;
import distsys.trace.Canon;
import java.util.Collections;
import java.util.List;

/**
 * All shards move once, and then every request arrives again. Unlike in {@link Moves}, clients share keys and use several shards, and
 * a Put and a Get are among the repeated requests.
 */
final class Handover {

    /** A request, and its answer; {@code isLast} if its client may still be waiting for that when the shards move. */
    private record Step(NodeId client, int number, Call what, Answer answer, boolean isLast) {}

    private static final NodeId ANN = new NodeId(7, "Ann"), BOB = new NodeId(8, "Bob"), CLEO = new NodeId(9, "Cleo");
    /** The keys a and m are in the same shard. */
    private static final List<Step> BEFORE = List.of(new Step(ANN, 1, new Put("a", "1"), new Done(), false),
            new Step(BOB, 1, new Append("m", "2"), new Done(), false), new Step(ANN, 2, new Append("b", "3"), new Done(), true),
            new Step(BOB, 2, new Append("a", "4"), new Done(), true), new Step(CLEO, 1, new Get("a"), new Value("14"), true));
    private static final List<Step> AFTER = List.of(new Step(CLEO, 2, new Get("a"), new Value("14"), true),
            new Step(CLEO, 3, new Get("m"), new Value("2"), true), new Step(CLEO, 4, new Get("b"), new Value("3"), true));
    /** A group need not send all of its parcels at once. */
    private static final int ROUNDS = 2 * Config.SHARDS;

    private final StringBuilder told = new StringBuilder("Group 1 has all shards.");

    private Handover() {}

    static void judge(Trial<Shards> trial) {
        new Handover().run(trial.make(1), trial.make(2));
    }

    private void run(Shards old, Shards next) {
        if (!give(1, old, next)) return;
        for (Step step : BEFORE) ask(old, step, "", true);
        if (!give(2, old, next)) return;
        told.append("\nAll shards move to group 2, and their parcels arrive. The next requests go to group 2.");
        for (Step step : BEFORE) ask(next, step, step.isLast() ? " again" : " again, late", step.isLast());
        for (Step step : AFTER) ask(next, step, "", true);
    }

    /** Configuration n gives all shards to group n. Returns whether both groups settle; if not, another property says so. */
    private static boolean give(int n, Shards old, Shards next) {
        var config = new Config(n, Collections.nCopies(Config.SHARDS, n));
        old.configure(config);
        next.configure(config);
        for (int round = 0; round < ROUNDS; round++) {
            for (Parcel parcel : List.copyOf(old.parcels())) if (next.receive(parcel)) old.delivered(parcel.config(), parcel.shard());
            if (old.isSettled() && next.isSettled()) return true;
        }
        return false;
    }

    private void ask(Shards group, Step step, String again, boolean isAwaited) {
        told.append('\n').append(step.client()).append("'s request ").append(step.number()).append(again).append(": ")
                .append(Canon.text(step.what()));
        Answer answer = group.request(step.client(), step.number(), step.what());
        if (!isAwaited || step.answer().equals(answer)) return;
        throw broken("last-request-gets-wrong-answer", "The last request gets the wrong answer.",
                told.toString()).expected(Canon.text(step.answer()), Canon.text(answer));
    }
}
