package distsys.exercise.replica;

import distsys.judge.grade.Told;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.judge.interview.Interviewed.Plan;
import distsys.judge.interview.Interviewed.Topic;
import distsys.model.Node;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lab 46's interview: one question each on elections, logs and restarts. */
final class RaftInterview {

    private static final List<Told> RUNS =
            List.of(new Told(1, 3, 1), new Told(2, 3, 2), new Told(3, 5, 1));

    private RaftInterview() {}

    static Plan<Node<?>> plan() {
        return new Plan<>("A run may have three servers or five; some changes need five. Messages "
                + "may be delayed, reordered, duplicated or lost, and a timer may fire late. A "
                + "server may crash between any two lines. It restarts as a new object, and may "
                + "have lost any write that it had not synced. The guarantees are about the calls "
                + "`leads` and `commit`. A client’s command arrives in `propose`, `after` sets or "
                + "restarts a timer, and `id().index()` counts from 0. Ignore any snapshots.",
                new TreeMap<>(Map.of("two-leaders-one-term", "No term has two leaders.",
                        "servers-disagree",
                        "No two servers ever commit different commands at the same index.")),
                RaftInterview::withoutFaults, List.of(3, 5),
                e -> Seen.term(e) > 0 || e.kind() == Kind.CRASH, RaftInterview::compacts, List.of(
                        topic("elections", "vot|ballot|grant|candidate", Storms.ELECTIONS,
                                List.of(Elections::rivals, Elections::late)),
                        topic("logs", "log|index|commit|match|entr|prev|last|date", Storms.NOTES,
                                Logs.PLAYS),
                        topic("restarts", "disk|save|sync|persist|stor|dirty|begin", Storms.CRASHES,
                                Crashes.PLAYS)));
    }

    private static boolean compacts(Event event) {
        return Seen.reachedIndex(event) >= Snapshots.FULL;
    }

    private static Topic<Node<?>> topic(String title, String words, Storms storms,
            List<Function<Trial<Node<?>>, Seen>> plays) {
        return new Topic<>(title, 1, Pattern.compile(words, Pattern.CASE_INSENSITIVE),
                Stream.concat(plays.stream(), storms.runs().stream()).map(RaftInterview::safe)
                        .toList(), RUNS);
    }

    private static Consumer<Trial<Node<?>>> safe(Function<Trial<Node<?>>, Seen> play) {
        return trial -> Claims.agree(Claims.oneLeader(play.apply(trial)));
    }

    /** The notes come together, so that their messages overtake each other. */
    private static void withoutFaults(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int leader = play.leader();
        if (leader < 0) throw Violation.broken("no-leader", "No server leads.", "");
        for (int note = 0; note < 3; note++) play.ask(leader);
        // A rival may have replaced the first leader by now.
        play.pass(100);
        Progress.noted(play, play.seen().leaders().getLast().who().index(), play.others());
        Claims.consistent(Claims.oneLeader(Claims.notEndless(play.seen())));
    }
}
