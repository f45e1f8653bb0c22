package distsys.exercise.commit;

import distsys.algo.commit.Party;
import distsys.exercise.commit.Transaction.Weather;
import distsys.judge.grade.Told;
import distsys.judge.grade.Trial;
import distsys.judge.interview.Interviewed.Plan;
import distsys.judge.interview.Interviewed.Topic;
import distsys.trace.Kind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lab 41's interview: three ways to tear a transaction apart, each in another method. */
final class CommitInterview {

    private CommitInterview() {}

    static Plan<Party> plan() {
        List<Consumer<Trial<Party>>> scenarios = Stream.of(Weather.ROUGH, Weather.ALONE,
                        Weather.LATE, Weather.DEAF, Weather.BLOCKED, Weather.MIDWAY,
                        Weather.RELAPSE)
                .map(CommitInterview::in).toList();
        List<Told> runs = IntStream.rangeClosed(1, 8)
                .mapToObj(seed -> new Told(seed, 2, 1 + seed % 4)).toList();
        return new Plan<>("Take a coordinator and two or more participants. Messages may be "
                + "delayed, reordered, duplicated or lost. A node may crash between any two lines, "
                + "and may lose any write that it had not synced. It restarts as a new object, and "
                + "calls `recover`. `finish` saves and syncs an outcome, in place of any earlier "
                + "one, and `tell` sends to all other participants. `patience` sets a timer, which "
                + "calls `late` unless the node has finished by then.",
                new TreeMap<>(Map.of("outcomes-differ",
                        "No node commits while another aborts, and no node changes its decision.")),
                trial -> CommitExercise.works(trial, Transaction.of(trial, Weather.CALM)),
                List.of(2, 3), e -> e.kind() == Kind.LOG || e.kind() == Kind.CRASH, _ -> false,
                List.of(new Topic<>("atomic commit", 3, Pattern.compile(""), scenarios, runs)));
    }

    private static Consumer<Trial<Party>> in(Weather weather) {
        return trial -> CommitExercise.agree(trial, Transaction.of(trial, weather));
    }
}
