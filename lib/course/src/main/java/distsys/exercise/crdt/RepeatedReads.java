package distsys.exercise.crdt;

import distsys.algo.crdt.Asked.Add;
import distsys.algo.crdt.Asked.Read;
import distsys.algo.crdt.Asked.ReadOk;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Answer;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A random run in which a client adds positive amounts and keeps reading, while servers restart. A
 * server that saves each change before anybody hears of it never shows less than it did before. The
 * task has that rule, but guarantees only the eventual sum, so a breach gets a note.
 */
final class RepeatedReads {

    private static final int ROUNDS = 8;
    /** Constant, so that replies arrive in the order in which they were sent. */
    private static final Duration LATENCY = Duration.ofMillis(10);
    /** Shorter than a round trip, so that a read arrives before the others can repair anything. */
    private static final Duration DOWN = Duration.ofMillis(2);
    private static final int STREAM = 102;

    private RepeatedReads() {}

    /** Describes the first read that goes back across a restart, if there is one. */
    static Optional<String> note(Trial<Node<?>> trial) {
        Interview run = run(trial);
        Map<NodeId, Answer> latest = new HashMap<>();
        for (Answer read : run.answers()) {
            if (!(read.said() instanceof ReadOk(_, long value)) || read.heard() == null) continue;
            Answer earlier = latest.put(read.from(), read);
            if (earlier == null || !(earlier.said() instanceof ReadOk(_, long before))) continue;
            if (value >= before || !restartsBetween(run, earlier, read)) continue;
            return Optional.of(("This costs no points, but a read can go back. In a run with only "
                    + "positive additions, %s showed %d, restarted, and then showed %d. Save the "
                    + "whole counter whenever it changes, even if the news is from another server.")
                    .formatted(read.from(), before, value));
        }
        return Optional.empty();
    }

    private static boolean restartsBetween(Interview run, Answer earlier, Answer later) {
        // The cause of an arrival is its sending.
        return run.trace().keptOfKind(Kind.RESTART).stream().anyMatch(restart ->
                restart.node().equals(later.from()) && restart.seq() > earlier.heard().cause()
                        && restart.seq() < later.heard().cause());
    }

    private static Interview run(Trial<Node<?>> trial) {
        Draws draws = trial.draws(STREAM);
        var questions = new ArrayList<Question>();
        var faults = new ArrayList<Fault>();
        Duration time = Duration.ofMillis(500);
        for (int round = 0; round < ROUNDS; round++) {
            var add = new Add(questions.size() + 1, 1 + draws.nextInt(9));
            questions.add(new Question(time, draws.nextInt(trial.size()), add));
            time = time.plusMillis(1 + draws.nextInt(600));
            int server = draws.nextInt(trial.size());
            Duration crash = time.plus(LATENCY).plusMillis(1);
            faults.add(new Fault.Crash(crash, crash.plus(DOWN), server));
            for (Duration at : List.of(time, time.plus(DOWN.multipliedBy(2)))) {
                questions.add(new Question(at, server, new Read(questions.size() + 1)));
            }
            time = time.plus(LATENCY.multipliedBy(10));
        }
        return new Interview(trial, trial.size(), trial.settings().withFaults(faults)
                .withLatency(Distribution.constant(LATENCY)).withUntil(time), questions);
    }
}
