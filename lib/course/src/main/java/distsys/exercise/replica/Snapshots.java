package distsys.exercise.replica;

import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.List;

/** Runs long enough for snapshots. */
final class Snapshots {

    /** More than a snapshot takes. */
    private static final int SOME = 10;
    /** Exactly as much. */
    static final int FULL = 8;

    private Snapshots() {}

    /** So many notes, a few at a time, so that few are open at once. Every server is asked: whoever leads will see to it. */
    static void notes(Play play, int count) {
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
        play.crash(behind);
        notes(play, SOME);
        play.pass(60).restart(behind);
        Duration now = play.now();
        play.fault(new Fault.Lag(now, now.plusMillis(60), List.of(leader), List.of(behind), Duration.ofMillis(150)));
        if (trial.size() == 3) notes(play, SOME);                           // else it has that very snapshot by then, and entries after it
        return play.pass(250).seen();
    }

    /** An old leader has more entries than a snapshot covers, none of them committed. Then it is sent the new leader's snapshot. */
    static Seen astray(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int old = play.leader();
        if (old < 0) return play.seen();
        play.cut(old);
        for (int i = 0; i < SOME; i++) play.ask(old);
        int next = play.leader();
        if (next < 0) return play.seen();
        for (int i = 0; i < SOME; i++) play.ask(next);
        return play.pass(70).heal().pass(200).seen();
    }

    /** The leader has notes committed up to this index; false if it does not. */
    static boolean fill(Play play, int leader, int upTo) {
        if (!Logs.note(play, leader)) return false;
        // Some servers begin with an entry of their own.
        int first = play.seen().acknowledged().keySet().stream().findFirst().orElse(1);
        for (int index = first; index < upTo; index++) play.ask(leader);
        return play.await(e -> Seen.commits(e, leader, upTo)) != null;
    }

    /** The only follower that has entry 9 is sent a snapshot up to 8 while its reply is on the way. The leader counts that reply. */
    static Seen overtaken(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int leader = play.leader();
        if (!fill(play, leader, FULL - 1)) return play.seen();
        int has = play.others(leader).getFirst(), lacks = play.others(leader).getLast();
        play.clog(has, leader).clog(lacks, leader).ask(leader);
        play.pass(Play.PASSED_ON).cut(List.of(leader), List.of(lacks), true).ask(leader);
        play.pass(Play.PASSED_ON).release(lacks).pass(12).cut(lacks).pass(65);
        play.cut(List.of(leader), List.of(has), true).release(has).pass(25).heal().cut(leader);
        Logs.note(play, play.leader());
        return play.pass(60).seen();
    }

    /** A follower confirms a snapshot, and never gets the entry after it, which only the leader has. */
    static Seen snapshotOnly(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int leader = play.leader();
        if (leader < 0) return play.seen();
        int behind = play.others(leader).getFirst(), other = play.others(leader).getLast();
        if (!fill(play.crash(behind), leader, FULL)) return play.seen();
        play.cut(other).ask(leader);
        play.pass(12).restart(behind).within(220, e -> Seen.line(e).startsWith("installed ") && e.node().index() == behind);
        play.cut(List.of(leader), List.of(behind), true).pass(25).heal().cut(leader);
        Logs.note(play, play.leader());
        return play.pass(60).seen();
    }

    /** A leader crashes inside compact(…), after its first sync. Then it goes on with a server that has nothing. */
    static Seen interrupted(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int leader = play.leader();
        if (leader < 0) return play.seen();
        int empty = play.others(leader).getFirst(), other = play.others(leader).getLast();
        if (!fill(play.crash(empty), leader, FULL)) return play.seen();
        int effects = untilFirstSync(play.seen(), leader);
        play.justBefore().crashInside(leader, effects).pass(60).cut(other).restart(leader).restart(empty);
        Logs.note(play, play.leader());
        return play.pass(60).seen();
    }

    /** The sends and syncs of the handler that commits entry 8, up to the first sync after that commit. Clients are answered before it. */
    private static int untilFirstSync(Seen run, int server) {
        List<Event> events = run.trace().events();
        Event commit = events.stream().filter(e -> Seen.commits(e, server, FULL)).findFirst().orElseThrow();
        int effects = 0;
        for (Event e : events) {
            if (e.time() != commit.time() || !commit.node().equals(e.node())) continue;
            if (e.kind() == Kind.SEND || e.kind() == Kind.SYNC) effects++;
            if (e.kind() == Kind.SYNC && e.seq() > commit.seq()) break;
        }
        return effects;
    }

    /**
     * A follower gets entry 8 in one term, and makes or receives its snapshot in a later one. It restarts with nothing but that snapshot,
     * and again with an entry after it.
     */
    static void laterTerm(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int leader = play.leader();
        if (leader < 0) return;
        int follower = play.others(leader).getFirst();
        boolean makesItsOwn = trial.size() == 3;
        if (makesItsOwn) play.cut(play.others(leader).getLast()); else play.crash(follower);
        if (!fill(play, leader, FULL)) return;
        int next = play.crash(follower).heal().pass(120).reboot(leader).leader();
        // Until its first commit, a new leader may not know how far the one before it had come.
        if (next < 0 || !play.seen().reached(next, FULL, Duration.ZERO)) return;
        Duration back = play.now().plusMillis(1);                           // what begin() does promises nothing
        Progress.recovers(play.restart(follower), follower, FULL);
        if (!makesItsOwn) {
            // A follower that confirms the snapshot before it syncs crashes between the two.
            play.seen().lateSync(follower, back).filter(sync -> sync.time() < play.now().toNanos())
                    .ifPresentOrElse(play::crashInsteadOf, () -> play.crash(follower));
            Progress.recovers(play.pass(5).restart(follower), follower, FULL);
        }
        Progress.noted(play, play.seen().leaders().getLast().who().index(), play.others());
        Progress.recovers(play.reboot(follower), follower, FULL + 1);
    }

    /** A server misses more than the log holds, and catches up; in the small cluster, which is cheaper to run, twice. */
    static void behind(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int leader = play.leader();
        if (leader < 0) return;
        int behind = play.others(leader).getLast();
        for (int times = 0; times < (trial.size() == 3 ? 2 : 1); times++) {
            play.cut(behind);
            notes(play, 2 * SOME);
            Progress.insist(play.pass(30).heal(), List.of(behind));
        }
    }
}
