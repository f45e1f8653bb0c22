package distsys.exercise.replica;

import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.run.Fault;
import java.time.Duration;
import java.util.List;

/** Runs long enough for snapshots. */
final class Snapshots {

    /** More than a snapshot takes. */
    private static final int SOME = 10;
    /** Exactly as much. */
    private static final int FULL = 8;

    private Snapshots() {}

    /** So many notes, a few at a time, so that few are open at once. Every server is asked: whoever leads will see to it. */
    private static void notes(Play play, int count) {
        for (int i = 0; i < count; i++) {
            play.others().forEach(play::ask);
            play.pass(12);
        }
    }

    /** Forty notes. */
    static Seen longRun(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        if (play.leader() >= 0) notes(play, 4 * SOME);
        return play.pass(150).seen();
    }

    /** Servers go on from their snapshots. */
    static Seen restart(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        if (play.leader() < 0) return play.seen();
        notes(play, SOME);
        play.pass(60);
        for (int times = 0; times < trial.length(); times++) {
            play.others().forEach(play::crash);
            play.pass(5);
            play.others().forEach(play::restart);
            if (play.leader() >= 0) notes(play, SOME);
            play.pass(60);
        }
        return play.pass(60).seen();
    }

    /**
     * Servers are back that have a snapshot and not one entry behind it. Those that lack half of what is in it ask them for their votes.
     */
    static Seen nothingBehind(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int leader = play.leader();
        if (!Logs.note(play, leader)) return play.seen();
        // Some servers begin with an entry of their own.
        int index = play.seen().acknowledged().keySet().stream().findFirst().orElse(1);
        for (; index < FULL / 2; index++) play.ask(leader);
        List<Integer> others = play.pass(70).others(leader), have = others.subList(0, trial.size() / 2);
        play.cut(others.subList(have.size(), others.size()).toArray(Integer[]::new));
        for (; index < FULL; index++) play.ask(leader);
        play.pass(100);
        have.forEach(play::crash);
        play.pass(5).heal().cut(leader);
        have.forEach(play::restart);
        Logs.note(play, play.leader());
        return play.pass(60).seen();
    }

    /** A follower is back. What it is sent first comes last: a snapshot, when it knows more already. */
    static Seen old(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int leader = play.leader();
        if (leader < 0) return play.seen();
        int behind = play.others(leader).getLast();
        play.cut(behind);
        notes(play, SOME);
        play.pass(60).heal();
        Duration now = play.now();
        play.fault(new Fault.Lag(now, now.plusMillis(60), List.of(leader), List.of(behind), Duration.ofMillis(150)));
        notes(play, SOME);
        return play.pass(250).seen();
    }

    /** A server misses more than the log holds, and catches up, and again. */
    static void behind(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int leader = play.leader();
        if (leader < 0) return;
        int behind = play.others(leader).getLast();
        for (int times = 0; times < 2; times++) {
            play.cut(behind);
            notes(play, 2 * SOME);
            Progress.insist(play.pass(30).heal(), List.of(behind));
        }
    }
}
