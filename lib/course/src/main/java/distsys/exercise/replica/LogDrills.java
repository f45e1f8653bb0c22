package distsys.exercise.replica;

import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** Short runs for single rules of part B's tasks. Only stages use them. */
final class LogDrills {

    private LogDrills() {}

    /** Notes follow each other while messages are in flight, and one follower misses them. */
    static void lostEntries(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int leader = play.leader();
        if (leader < 0) return;
        int follower = play.others(leader).getFirst();
        String note = play.pass(20).cut(follower).ask(leader);
        for (int i = 0; i < 3; i++) play.pass(2).ask(leader);
        Duration healed = play.pass(30).heal().now();
        Predicate<Event> arrives = e -> e.kind() == Kind.DELIVER && e.node().index() == follower && e.payload().contains('"' + note + '"');
        if (play.await(arrives) != null || play.seen().has(follower, note)) return;
        Violation late = Claims.missing("lost-note-not-sent-again", "A lost note is not sent again.",
                "n%d missed “%s” in a short partition.".formatted(follower, note),
                play, healed, "the note did not reach n" + follower);
        var stories = new Stories(play.seen());
        throw stories.stuck(late, follower, play.now().toNanos()).because(stories.arrival(note), "");
    }

    /** All logs are equal, and leaders change until one leads again. It then gets replies from its first term. */
    static Seen reelection(Trial<Node<?>> trial) {
        Play play = Play.recorded(trial, 3);
        int first = play.leader();
        if (!Logs.note(play, first)) return play.seen();
        int leader = reelect(play.hold(play.others(first).getFirst(), first, 60), first);
        if (leader == first) play.heal().clog(first, play.others(first).getFirst());
        return play.deliverHeld().pass(80).seen();
    }

    /** While followers ignore entries, only a server that wins with a note in its log has to look up an entry's term. */
    static void winsWithNote(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int first = play.leader();
        if (first < 0) return;
        play.pass(20).ask(first);
        reelect(play, first);
        Claims.notEndless(play.pass(80).seen());
    }

    /** Deposes a few leaders, until the first one leads again. Returns the last leader, or -1. */
    private static int reelect(Play play, int first) {
        int leader = play.pass(120).cut(first).leader();
        // With a fast clock, the first leader mostly wins.
        play.fault(new Fault.ClockDrift(play.now(), first, 1));
        for (int tries = 0; tries < 3 && leader >= 0 && leader != first; tries++) leader = play.heal().pass(120).cut(leader).leader();
        return leader;
    }

    /** A follower that has two notes gets an old message with only the first. Half of the servers are down, so neither is committed. */
    static Seen lateMessages(Trial<Node<?>> trial) {
        Play play = Play.recorded(trial, 4);
        int leader = play.leader();
        if (leader < 0) return play.seen();
        List<Integer> others = play.others(leader);
        play.pass(20).crash(others.get(1)).crash(others.get(2)).hold(leader, others.getFirst(), 60).ask(leader);
        play.pass(60).ask(leader);
        return play.pass(Play.PASSED_ON).deliverHeld().pass(Play.PASSED_ON).seen();
    }

    /** An old leader returns with a long, wrong log. It first hears a heartbeat that does not fit, and some messages arrive twice. */
    static Seen conflict(Trial<Node<?>> trial) {
        Play play = new Play(trial, 5, trial.settings().withDuplication(0.5).withKeep(Settings.KEEP, true));
        int old = play.leader();
        if (old < 0) return play.seen();
        play.cut(old);
        for (int i = 0; i < 4; i++) play.ask(old);
        int second = play.leader();
        if (!Logs.note(play, second)) return play.seen();
        play.pass(60).crash(second).leader();
        return play.pass(20).heal().pass(150).seen();
    }

    /** Like {@link Progress#hasty}, but the server that lacks the note is already campaigning when the leader crashes. */
    static void hopelessCandidate(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int leader = play.leader();
        if (leader < 0) return;
        int behind = play.others(leader).getFirst();
        if (!Logs.note(play.fault(new Fault.ClockDrift(play.now(), behind, 1.5)).cut(behind), leader)) return;
        if (play.pass(300).crash(leader).heal().leader() >= 0) return;
        throw Claims.nobodyLeads("nobody-takes-over", "Nobody takes over.",
                ("n%d has crashed. n%d lacks a note, so it cannot win, but its fast clock makes it "
                + "ask often. For 2 s the third server has not won either.").formatted(leader, behind), play);
    }
}
