package distsys.exercise.store;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.store.OneValue.Read;
import distsys.algo.store.OneValue.ReadOk;
import distsys.algo.store.OneValue.Write;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Answer;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.run.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Objects;
import java.util.TreeSet;

/** Many writes among a hundred servers. Any gossip misses a server now and then; gossip that is too slow does so again and again. */
final class Stragglers {

    private static final int SIZE = 100, WRITES = 12;
    /** Telling one random server a second is enough, and misses a server after about one write in forty. */
    private static final int UNLUCKY = 2;
    /** Just before a whole second, so that servers with a timer of a second have fifteen full rounds. */
    private static final Duration FIRST = Duration.ofMillis(900), APART = Written.PATIENCE.plusSeconds(1);
    private static final int EVENTS = 90_000;

    private Stragglers() {}

    static void areRare(Trial<Node<?>> trial) {
        var questions = new ArrayList<Question>();
        // Write k has the value k, and the reads that follow it have the numbers from k * SIZE on.
        for (int k = 1; k <= WRITES; k++) {
            Duration at = FIRST.plus(APART.multipliedBy(k - 1));
            questions.add(new Question(at, 0, new Write(k, k)));
            for (int i = 0; i < SIZE; i++) questions.add(new Question(at.plus(Written.PATIENCE), i, new Read(k * SIZE + i)));
        }
        // Without the nodes' fields even if the run is shown: the client's would be read again after each of its many requests.
        var settings = trial.settings().withKeep(Settings.KEEP, false).withEvents(EVENTS).withUntil(FIRST.plus(APART.multipliedBy(WRITES)));
        var run = new Interview(trial, SIZE, settings, questions);
        var late = new TreeSet<Integer>();
        for (Answer a : run.answers()) {
            if (!(a.said() instanceof ReadOk(int number, Integer value)) || Objects.equals(value, number / SIZE)) continue;
            late.add(number / SIZE);
            if (late.size() <= UNLUCKY) continue;
            throw broken("news-travels-too-slowly", "The news travels too slowly.",
                    "A client wrote 1, 2, 3, … at n0, one value every " + APART.toSeconds()
                    + " s. Each of the values " + late + " had not reached all " + SIZE + " servers after 15 s; the last of them was "
                    + "missing at " + a.from() + ".").expected(number / SIZE, value == null ? "no value" : value.toString())
                    .upTo(run.trace(), a.heard());
        }
    }
}
