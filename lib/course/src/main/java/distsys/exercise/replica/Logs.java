package distsys.exercise.replica;

import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Runs in which logs part: who leads is cut off or crashes just when it matters. */
final class Logs {

    /** The runs of part B, separately. */
    static final List<Function<Trial<Node<?>>, Seen>> PLAYS = List.of(
            trial -> LogExercise.once(trial, "parted", Logs::parted),
            trial -> LogExercise.once(trial, "behind", Logs::behind),
            trial -> LogExercise.once(trial, "longer", trial.size() == 3 ? Logs::longer : t -> cutOff(t, false)),
            trial -> LogExercise.once(trial, "burst", t -> burst(t, false)),
            trial -> LogExercise.once(trial, "twice", t -> burst(t, true)),
            trial -> LogExercise.once(trial, "figure 8", Logs::figure8),
            trial -> LogExercise.once(trial, "late", Logs::late),
            trial -> LogExercise.once(trial, "not compared", Logs::notCompared),
            trial -> LogExercise.once(trial, "on two", trial.size() == 3 ? Logs::resigns : Logs::overtaken));

    private Logs() {}

    /** All runs in which somebody might commit something wrong. */
    static List<Seen> all(Trial<Node<?>> trial) {
        return PLAYS.stream().map(play -> play.apply(trial)).toList();
    }

    /** Has the leader note something, and waits until that is committed there. */
    static boolean note(Play play, int leader) {
        return leader >= 0 && play.isNoted(play.ask(leader));
    }

    /** A leader is cut off and takes more notes, which it cannot commit; the others go on without it, and then it is back. */
    private static Seen parted(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int old = play.leader();
        if (!note(play, old)) return play.seen();
        play.pass(60).cut(old);
        for (int i = 0; i < trial.length(); i++) play.ask(old);
        int next = play.leader();
        if (!note(play, next)) return play.seen();
        play.heal().pass(150);
        note(play, next);
        return play.pass(100).seen();
    }

    /** A server misses what the others commit. Then the leader crashes, and that server may not take its place. */
    private static Seen behind(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int old = play.leader();
        if (old < 0) return play.seen();
        play.cut(play.others(old).getFirst());
        for (int i = 1; i < trial.length(); i++) play.ask(old);
        if (!note(play, old)) return play.seen();
        play.crash(old).heal();
        note(play, play.leader());
        return play.pass(60).seen();
    }

    /** A leader that is cut off has a longer log than the others, of an earlier term. It may not lead again before it has theirs. */
    private static Seen longer(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int old = play.leader();
        if (old < 0) return play.seen();
        play.cut(old);
        for (int i = 0; i < 1 + trial.length(); i++) play.ask(old);
        int next = play.leader();
        if (!note(play, next)) return play.seen();
        play.heal().cut(next);
        note(play, play.leader());
        return play.pass(60).seen();
    }

    /**
     * A new leader cuts off most of a follower's log, and that server may restart. Then it is asked for its vote by the old leader, which
     * still has all of that, and lacks what was acknowledged since.
     */
    static Seen cutOff(Trial<Node<?>> trial, boolean restarts) {
        Play play = new Play(trial, 5, trial.settings());
        int old = play.leader();
        if (old < 0) return play.seen();
        int follower = play.others(old).getFirst();
        play.pass(20).cut(old, follower);
        for (int i = 0; i < 1 + trial.length(); i++) play.ask(old);
        int next = play.leader();
        if (next < 0) return play.seen();
        int behind = play.others(old, follower, next).getFirst();
        play.heal().cut(old).cut(behind).ask(old);                          // one more, so that only the old leader can win with such a log
        if (!note(play, next)) return play.seen();
        if (restarts) play.crash(follower);
        play.pass(5).heal().cut(old, follower, behind).restart(follower);
        note(play, play.leader());
        return play.pass(60).seen();
    }

    /** Notes come one upon the other on a slow network, and as soon as the last is acknowledged the leader is gone. */
    private static Seen burst(Trial<Node<?>> trial, boolean isDoubled) {
        var settings = trial.settings().withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(40)));
        Play play = new Play(trial, 3, isDoubled ? settings.withDuplication(0.3) : settings);
        int leader = play.leader();
        if (leader < 0) return play.seen();
        for (int i = 0; i < trial.length(); i++) {
            play.ask(leader);
            play.pass(5);
        }
        if (!note(play, leader)) return play.seen();
        // What a crashed server has sent still arrives; what is on a link when it is cut is lost.
        if (isDoubled) play.crash(leader); else play.cut(leader);
        note(play, play.leader());
        return play.pass(60).seen();
    }

    /** The paper's figure 8: an entry of an earlier term reaches a majority, and is overwritten all the same. */
    static Seen figure8(Trial<Node<?>> trial) {
        Play play = new Play(trial, 5, trial.settings());
        int one = play.leader();
        if (one < 0) return play.seen();
        int two = play.others(one).getFirst();
        play.pass(20).cut(one, two);
        play.ask(one);                                                      // (a): on two servers
        int five = play.leader();
        if (five < 0) return play.seen();
        play.heal().cut(five);
        play.ask(five);                                                     // (b): another one at the same index, on one server
        // (c): only the first two can win, and bring theirs to a majority.
        play.leader();
        // No follower may hear that it is committed: one that has might never let it be overwritten.
        play.within(220, e -> Seen.line(e).startsWith("committed "));
        play.heal().cut(one, two);
        note(play, play.leader());                                          // (d): only the fifth can win
        return play.pass(60).seen();
    }

    /**
     * A follower tells a leader that it has some entries, and its last answer is held back, until both have lost those entries, and the
     * leader leads again. §5.1: what belongs to an earlier term says nothing.
     */
    private static Seen late(Trial<Node<?>> trial) {
        Play play = new Play(trial, 5, trial.settings());
        int one = play.leader();
        if (one < 0) return play.seen();
        int two = play.others(one).getFirst();
        play.pass(20).cut(one, two);
        play.ask(one);
        play.ask(one);
        play.pass(35).clog(two, one).ask(one);
        int next = play.leader();
        if (!note(play, next)) return play.seen();
        // Both follow the new leader. It is cut off, and as the first one's clock now runs twice as fast, that one mostly wins.
        play.heal().pass(120).cut(next).fault(new Fault.ClockDrift(play.now(), one, 1));
        if (play.leader() != one) return play.seen();
        int three = play.others(one, two, next).getFirst();
        play.cut(List.of(one), play.others(one, three), true);
        play.ask(one);                                                      // on two servers, and the answers of old spoke of as many notes
        play.pass(20).release(two).pass(20).heal().cut(one, three);
        note(play, play.leader());
        return play.pass(60).seen();
    }

    /**
     * An old leader is back with notes that only its side has, and the new one has just been asked for as many. A follower that answers
     * with the length of its log seems to have those, too.
     */
    private static Seen notCompared(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int old = play.leader();
        if (old < 0) return play.seen();
        var side = new ArrayList<>(play.others(old).subList(0, trial.size() / 2 - 1));
        side.add(old);
        List<Integer> others = play.others(side.toArray(Integer[]::new));
        play.cut(side, others, false);
        for (int i = 0; i < trial.length(); i++) play.ask(old);
        int next = play.leader();
        if (next < 0) return play.seen();
        // Only the old leader's side hears the new one: first a heartbeat without notes, and nothing after that.
        Integer[] rest = others.stream().filter(server -> server != next).toArray(Integer[]::new);
        play.heal().cut(rest).cut(side, List.of(next), true);
        play.await(e -> e.kind() == Kind.SEND && e.node().index() == next && e.to().index() == old);
        Duration now = play.heal().cut(rest).now(), soon = now.plusMillis(100);
        play.fault(new Fault.Lag(now, soon, List.of(next), side, Duration.ofSeconds(1)));
        play.fault(new Fault.Lag(now, soon, side, List.of(next), Duration.ofMillis(12)));       // the client's questions are quicker
        for (int i = 0; i < trial.length(); i++) play.ask(next);
        play.pass(40).heal().cut(next);
        note(play, play.leader());
        return play.pass(60).seen();
    }

    /**
     * A note is committed, and the only server that can be reached and has it wins, and is cut off at once. Then it hears of a later term,
     * from one that lacks the note.
     */
    private static Seen resigns(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int old = play.leader();
        if (old < 0) return play.seen();
        play.cut(play.others(old).getFirst());
        if (!note(play, old)) return play.seen();
        int next = play.heal().cut(old).leader();
        if (next < 0) return play.seen();
        play.cut(next).pass(350).heal().cut(old);
        note(play, play.leader());
        return play.pass(60).seen();
    }

    /** The only follower with two notes gets an old message, which has just the first one, when the leader has committed both. */
    private static Seen overtaken(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int leader = play.leader();
        if (leader < 0) return play.seen();
        List<Integer> others = play.others(leader);
        play.cut(others.getLast()).hold(leader, others.getFirst(), Play.PASSED_ON).ask(leader);
        if (!note(play.pass(Play.PASSED_ON), leader)) return play.seen();
        // The leader's last messages arrive first, so that they cannot repair the damage.
        play.crash(leader).pass(12).deliverHeld().pass(Play.PASSED_ON).heal();
        note(play, play.leader());
        return play.pass(60).seen();
    }

    /** A leader of four servers reaches only one of the others, and every message comes twice. */
    static Seen half(Trial<Node<?>> trial) {
        Play play = new Play(trial, 4, trial.settings().withDuplication(1));
        int leader = play.leader();
        if (leader >= 0) play.cut(leader, play.others(leader).getFirst()).ask(leader);
        return play.pass(120).seen();
    }

    /** A few notes, and then nothing for a while. */
    static Seen quiet(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int leader = play.leader();
        if (leader < 0) return play.seen();
        for (int i = 0; i < Progress.FAR; i++) play.ask(leader);
        return play.pass(1300).seen();
    }
}
