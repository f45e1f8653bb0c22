package distsys.exercise.replica;

import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.trace.Event;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;

/** Short runs for single rules of part A's tasks. Only stages use them. */
final class ElectionDrills {

    /** This many equal waits are no coincidence. */
    private static final int WAITS = 6;
    /** An answer that counts ticks may send its first heartbeat with the next one. */
    private static final int AT_ONCE_MILLIS = 30;

    private ElectionDrills() {}

    /** Each server holds several elections alone. */
    static void isolation(Trial<Node<?>> trial) {
        Seen run = Claims.notEndless(Play.recorded(trial, 3).cutAll().pass(2_200).seen());
        Rulebook.require(run, 2);
        // A request that is only repeated begins no new election.
        var distinct = new LinkedHashMap<String, Event>();
        for (Event e : run.sent(Duration.ZERO)) if (e.from().index() == 0 && e.to().index() == 1) distinct.putIfAbsent(e.payload(), e);
        List<Event> requests = List.copyOf(distinct.values());
        if (requests.size() <= WAITS) return;
        long wait = requests.get(1).time() - requests.get(0).time();
        for (int i = 2; i < requests.size(); i++) if (requests.get(i).time() - requests.get(i - 1).time() != wait) return;
        String waited = "n0 waited " + Claims.at(Duration.ofNanos(wait));
        throw Claims.shown("timeout-never-changes", "The timeout never changes.",
                waited + " between any two of its elections.", run, requests.get(2))
                .because(requests.get(1), waited + ".").because(requests.get(2), waited + " again, as it did every time (see rule 2).");
    }

    /** Only two of three servers can reach each other. */
    static void bareMajority(Trial<Node<?>> trial) {
        Play play = Play.recorded(trial, 3).cut(2);
        if (play.leader() < 0) {
            throw Claims.nobodyLeads("majority-elects-no-leader", "A majority elects no leader.",
                    "For 2 s, two of the three servers could reach each other.", play);
        }
        Rulebook.require(play.pass(600).seen(), 1, 3, 5);
    }

    /** A leader is replaced, and then hears from its successor. */
    static void changeOfLeader(Trial<Node<?>> trial) {
        Play play = Play.recorded(trial, 3);
        int old = play.leader();
        if (old < 0) return;
        Duration won = play.now().minusNanos(1_000);
        Seen run = play.pass(AT_ONCE_MILLIS).seen();
        if (run.sent(won).stream().noneMatch(e -> e.from().index() == old && e.time() <= play.now().toNanos())) {
            throw Claims.missing("first-heartbeat-late", "The first heartbeat is late.",
                    "n" + old + " won, but did not tell the others immediately (rule 4).",
                    play, won, "the winner sent nothing").because(run.first(e -> Seen.term(e) > 0), "");
        }
        play.cut(old).leader();
        Rulebook.require(play.heal().pass(200).seen(), 4);
    }
}
