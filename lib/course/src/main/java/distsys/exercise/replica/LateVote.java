package distsys.exercise.replica;

import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Event;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A server learns a term from a refusal, and votes in it only later. It restarts, and the request of a second candidate arrives. In the
 * other runs a voter learns the term from the request itself, so saving the term saves the vote, too.
 */
final class LateVote {

    private static final Duration HOP = Duration.ofMillis(1), NEVER = Duration.ofHours(1);
    /** No server may stand for election again while all this happens. */
    private static final Duration NEEDED = Duration.ofMillis(15);

    private LateVote() {}

    /** A run in which all are isolated tells when each stands for election: the voter has to be one election behind the two others. */
    static Seen run(Trial<Node<?>> trial) {
        Settings settings = trial.settings().withLatency(Distribution.constant(HOP));
        Seen alone = new Play(trial, 3, settings).cutAll().pass(1_500).seen();
        List<List<Duration>> stands = IntStream.range(0, 3).mapToObj(server -> alone.sent(Duration.ZERO).stream()
                .filter(e -> e.from().index() == server).map(Event::time).distinct().map(Duration::ofNanos).toList()).toList();
        int elections = stands.stream().mapToInt(List::size).min().orElseThrow();
        for (int i = 1; i + 1 < elections; i++) {
            int election = i;
            List<Integer> order = IntStream.range(0, 3).boxed().sorted(Comparator.comparing(s -> stands.get(s).get(election))).toList();
            int first = order.get(0), second = order.get(1), voter = order.get(2);
            Duration both = stands.get(second).get(i), over = both.plus(NEEDED);
            if (stands.get(voter).get(i - 1).compareTo(both) > 0 || stands.get(voter).get(i).compareTo(over) < 0
                    || stands.get(first).get(i + 1).compareTo(over) < 0) {
                continue;
            }
            Play play = new Play(trial, 3, settings).cut(List.of(first), List.of(second), false);
            only(play, voter, first, stands.get(voter).get(i - 1), both);
            only(play, first, voter, stands.get(first).get(i), both.plusMillis(4));
            only(play, second, voter, both, both.plusMillis(11));
            play.fault(new Fault.Lag(Duration.ZERO, both, List.of(voter), List.of(second), NEVER));
            // The winner's first entry would make the voter save everything.
            play.fault(new Fault.Lag(both.plusMillis(4), null, List.of(first), List.of(voter), NEVER));
            return play.fault(new Fault.Crash(both.plusMillis(8), both.plusMillis(9), voter)).pass((int) over.toMillis() + 10).seen();
        }
        return alone;
    }

    /** What is sent on this link before that moment never arrives, and what is sent at that moment leaves only later. */
    private static void only(Play play, int from, int to, Duration sent, Duration leaves) {
        Duration before = sent.minusNanos(1_000);
        play.fault(new Fault.Lag(Duration.ZERO, before, List.of(from), List.of(to), NEVER));
        play.fault(new Fault.Lag(before, sent.plusNanos(1_000), List.of(from), List.of(to), leaves.minus(before)));
    }
}
