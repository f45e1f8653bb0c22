package distsys.exercise.replica;

import distsys.algo.replica.Replica.Noted;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Runs in which servers crash right after they have promised something, and come back with their disk. */
final class Crashes {

    /** The runs of part C that have notes, separately. */
    static final List<Function<Trial<Node<?>>, Seen>> PLAYS = List.of(
            trial -> LogExercise.once(trial, "all", Crashes::everybody),
            trial -> LogExercise.once(trial, "followers", Crashes::followers),
            trial -> LogExercise.once(trial, "confirmed", trial.size() == 3 ? Crashes::confirming : Crashes::missedElection),
            trial -> LogExercise.once(trial, "weather", Crashes::weather),
            trial -> LogExercise.once(trial, "cut off", t -> Logs.cutOff(t, true)),
            trial -> LogExercise.once(trial, "on two", trial.size() == 3 ? Crashes::replaced : Crashes::proposed));

    private Crashes() {}

    /** All runs in which something acknowledged might be lost. */
    static List<Seen> all(Trial<Node<?>> trial) {
        return PLAYS.stream().map(play -> play.apply(trial)).toList();
    }

    /** Those who have voted crash and are back at once; a candidate that does not hear of the winner asks them, too. */
    static Seen voter(Trial<Node<?>> trial) {
        int first = Play.calm(trial).leader();
        if (first < 0) return Play.calm(trial).pass(400).seen();
        int rival = (first + 1) % trial.size();
        Play play = Play.calm(trial).cut(List.of(first), List.of(rival), false);
        play.leader();
        List<Integer> voters = play.others(first, rival);
        voters.forEach(play::crash);
        play.pass(1);
        voters.forEach(play::restart);
        return play.pass(400).seen();
    }

    /** The same, but they crash between the vote and the sync that should have come before it, or the other way round. */
    static Seen voting(Trial<Node<?>> trial) {
        Play calm = Play.calm(trial);
        int first = calm.leader();
        if (first < 0) return calm.pass(400).seen();
        int rival = (first + 1) % trial.size();
        Play play = Play.calm(trial).cut(List.of(first), List.of(rival), false);
        List<Integer> voters = play.others(first, rival);
        int effects = 1 + trial.draws(3).nextInt(3);                        // some save the new term first, and then the vote
        voters.forEach(voter -> play.crashInside(voter, effects));
        play.pass((int) calm.now().toMillis() + 2);
        voters.forEach(play::restart);
        return play.pass(400).seen();
    }

    /** The winner itself crashes and is back at once. It has voted, too, and is asked by one that did not hear of it. */
    static Seen candidate(Trial<Node<?>> trial) {
        int first = new Play(trial, 3, trial.settings()).leader();
        if (first < 0) return Play.calm(trial).pass(400).seen();
        Play play = new Play(trial, 3, trial.settings()).cut(List.of(first), List.of((first + 1) % 3), true);
        play.leader();
        return play.crash(first).pass(1).restart(first).heal().pass(400).seen();
    }

    /** A note is acknowledged, in a large trial after many others, and all servers crash. */
    static Seen everybody(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int leader = play.leader();
        boolean isLong = leader >= 0 && Progress.isLarge(trial);
        if (isLong) Progress.askMany(play, leader);
        if (!Logs.note(play, leader)) return play.seen();
        for (int times = 0; times < (isLong ? 1 : trial.length()); times++) {
            play.others().forEach(play::crash);
            play.pass(5);
            play.others().forEach(play::restart);
            Logs.note(play, play.leader());
        }
        return play.pass(60).seen();
    }

    /** The followers that have a note crash as soon as it is acknowledged, and go on without the leader. */
    private static Seen followers(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int leader = play.leader();
        if (!Logs.note(play, leader)) return play.seen();
        List<Integer> others = play.others(leader);
        play.cut(leader);
        others.forEach(play::crash);
        play.pass(5);
        others.forEach(play::restart);
        Logs.note(play, play.leader());
        return play.pass(60).seen();
    }

    /** The only follower that gets a note crashes while it saves it; then it goes on with the server that never heard of it. */
    private static Seen confirming(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int leader = play.leader();
        if (leader < 0) return play.seen();
        int follower = play.others(leader).getFirst();
        // By then the election is on disk, and so is any entry that the leader begins with.
        Duration asked = play.pass(Play.PASSED_ON).cut(play.others(leader).getLast()).now();
        play.ask(leader);
        Seen run = play.pass(2 * Play.PASSED_ON).seen();
        run.lateSync(follower, asked).or(() -> run.syncs(follower, asked).stream().findFirst()).ifPresent(play::crashInsteadOf);
        Logs.note(play, play.pass(25).heal().cut(leader).restart(follower).leader());
        return play.heal().pass(60).seen();
    }

    /** A follower learns a term from its leader, not in an election, and confirms a note. It restarts, and hears the leader before. */
    private static Seen missedElection(Trial<Node<?>> trial) {
        Play play = new Play(trial, 5, trial.settings());
        int old = play.leader();
        if (old < 0) return play.seen();
        int follower = play.others(old).getFirst();
        play.pass(20).crash(follower).cut(old).ask(old);
        int next = play.leader();
        if (next < 0) return play.seen();
        int behind = play.others(old, follower, next).getFirst();
        if (!Logs.note(play.cut(behind).restart(follower), next)) return play.seen();
        play.heal().cut(old, follower).cut(behind).reboot(follower).pass(Play.PASSED_ON).heal().cut(old, follower, behind);
        Logs.note(play, play.leader());
        return play.pass(60).seen();
    }

    /**
     * A server restarts with notes that were never committed, and a new leader replaces them with one: its log does not grow. It restarts
     * again, and is then the only one to have that note.
     */
    private static Seen replaced(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int old = play.leader();
        if (old < 0) return play.seen();
        play.cut(old).ask(old);
        if (trial.draws(5).nextInt(3) == 0) play.ask(old);
        int next = play.pass(12).crash(old).heal().leader();
        if (next < 0) return play.seen();
        if (!Logs.note(play.cut(play.others(old, next).getFirst()).restart(old), next)) return play.seen();
        Logs.note(play, play.heal().cut(next).reboot(old).leader());
        return play.pass(60).seen();
    }

    /** A leader has counted its own copy of a note, and restarts. The only other server that has the note is isolated. */
    private static Seen proposed(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int leader = play.leader();
        if (leader < 0) return play.seen();
        List<Integer> others = play.others(leader);
        Duration asked = play.now();
        if (!Logs.note(play.cut(others.getFirst()), leader)) return play.seen();
        // If it syncs just after it has answered the client, it crashes in between: its own copy may not have been on disk until then.
        Seen run = play.seen();
        run.syncs(leader, asked).stream().filter(sync -> run.effectsBefore(sync).stream().anyMatch(Crashes::acknowledges)).findFirst()
                .ifPresent(sync -> play.crashInsteadOf(sync).pass(25));
        Logs.note(play, play.heal().cut(others.getLast()).reboot(leader).leader());
        return play.pass(60).seen();
    }

    private static boolean acknowledges(Event e) {
        return e.kind() == Kind.SEND && e.message().type().equals(Noted.class.getSimpleName());
    }

    /** Crashes, cuts and notes at random moments. */
    static Seen weather(Trial<Node<?>> trial) {
        Play play = Play.calm(trial).pass(250);
        Draws draws = trial.draws(2);
        for (int step = 0; step < 4 + 4 * trial.length(); step++) {
            int server = draws.nextInt(trial.size());
            switch (draws.nextInt(4)) {
                case 0 -> play.crash(server);
                case 1 -> play.heal().cut(server);
                case 2 -> play.others().forEach(play::restart);
                default -> play.heal();
            }
            play.others().forEach(play::ask);
            play.pass(20 + draws.nextInt(150));
        }
        play.heal().others().forEach(play::restart);
        play.pass(600).others().forEach(play::ask);
        return play.pass(200).seen();
    }

    /** A follower learns a term from heartbeats alone, and restarts. Then it can reach only the leader of the term before. */
    static void remembersTerm(Trial<Node<?>> trial) {
        Play play = new Play(trial, 5, trial.settings());
        int old = play.leader();
        if (old < 0) return;
        int follower = play.others(old).getFirst();
        int next = play.pass(20).crash(follower).cut(old).leader();
        if (next < 0 || next == old) return;
        Event answer = play.pass(20).restart(follower)
                .await(e -> e.kind() == Kind.SEND && e.node().index() == follower && e.to().index() == next);
        if (answer == null) return;
        Duration back = play.crash(follower).pass(5).heal().cut(old, follower).restart(follower).now();
        for (int tries = 0; tries < 8; tries++) {
            String text = play.pass(150).ask(old);
            if (Claims.notEndless(play.pass(100).seen()).isRefused(text)) return;
        }
        String detail = ("%2$s replaced %3$s as the leader, and at %4$s %1$s answered %2$s in the new term. Then %1$s restarted, and "
                + "could reach only %3$s. A restarted server must know its latest term, so %1$s should have told %3$s. But after 2 s, "
                + "%3$s still keeps the client waiting.").formatted("n" + follower, "n" + next, "n" + old, Claims.at(answer));
        Violation untold = Claims.missing("old-leader-not-told", "An old leader is not told of a later term.", detail, play, back,
                "n" + old + " turned no client away");
        throw new Stories(play.seen()).oldLeader(untold, old, back).because(answer, "");
    }

    /** One follower crashes and is back; then all do, not all at once. */
    static void back(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int leader = play.leader();
        if (!Logs.note(play, leader)) return;
        int follower = play.others(leader).getFirst();
        Progress.recovers(play.pass(60).reboot(follower), follower, 1);
        for (int server : play.others()) play.pass(7).crash(server);
        for (int server : play.others()) play.pass(7).restart(server);
        Progress.insist(play, play.others());
    }
}
