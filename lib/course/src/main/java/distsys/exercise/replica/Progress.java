package distsys.exercise.replica;

import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs in which something must be committed at last, for a majority is there. */
final class Progress {

    /** So many notes bring a server far behind. */
    static final int FAR = 12;
    /** From 128 on, equal numbers may be different objects. */
    private static final int MANY = 131;

    private Progress() {}

    // ------------------------------------------------------------------ whoever leads is asked

    /** A follower has crashed, and another one is asked, too: it says that it does not lead. Of many notes, all are committed. */
    static void asked(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int leader = play.leader();
        if (leader < 0) {
            throw Claims.nobodyLeads("nobody-wins-first-election", "Nobody wins the first election.",
                    "2 s after the start no server leads.", play);
        }
        List<Integer> followers = play.others(leader);
        String refused = play.pass(60).ask(followers.getLast());
        play.crash(followers.getFirst());
        if (trial.length() == 3) askMany(play, leader);
        noted(play, leader, play.others(followers.getFirst()));
        if (play.seen().isRefused(refused)) return;
        int asked = followers.getLast();
        String detail = "n%d leads. The client asked n%d to note “%s”, and was not told that n%d does not lead.";
        throw Claims.mishandled("follower-takes-notes", "A follower takes notes.",
                detail.formatted(leader, asked, refused, asked), play, refused,
                "This server did not turn the client away.");
    }

    /** With one more note, the log has {@link #MANY}. */
    static void askMany(Play play, int leader) {
        for (int i = 1; i < MANY; i++) {
            play.ask(leader);
            play.pass(2);
        }
    }

    /** Only these trials have the runs with a long log that are too expensive for all. */
    static boolean isLarge(Trial<Node<?>> trial) {
        return trial.size() == 3 && trial.length() == 4;
    }

    /** For so many milliseconds no server hears another, just when the leader has sent a note. */
    static void lost(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int leader = play.leader();
        if (leader < 0) return;
        String text = play.ask(leader);
        Duration asked = play.now();
        play.pass(12).cutAll().pass(70).heal();
        committed(play, leader, text, asked, play.others());
    }

    /** A leader crashes when all have a note, and nobody knows that it is committed. The next leader is asked for another one. */
    static void inherited(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int first = play.leader();
        if (first < 0) return;
        List<Integer> others = play.others(first);
        play.pass(20).cut(others, List.of(first), true).ask(first);
        play.await(e -> e.kind() == Kind.DELIVER && e.node().index() == first && e.from().index() == trial.size());
        int next = play.pass(15).crash(first).heal().leader(first);
        if (next >= 0) noted(play.pass(20), next, others);
    }

    /** An old leader is back, and hears all but the new one. Whoever asks it is told something. */
    static void deposed(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int first = play.leader();
        if (first < 0) return;
        int second = play.cut(first).leader();
        if (second < 0 || second == first) return;
        play.heal().cut(List.of(first), List.of(second), false).pass(100);
        Duration since = play.now();
        var asked = new ArrayList<String>();
        for (int tries = 0; tries < 8; tries++) {
            asked.add(play.ask(first));
            Seen run = Claims.notEndless(play.pass(100).seen());
            if (asked.stream().anyMatch(text -> run.isRefused(text) || run.isNoted(text))) return;
        }
        String detail = ("n%d led, until it was isolated and n%d was elected. It can reach all other servers again, and they answer it. "
                + "From %s on the client asked it for %d notes, and was not told that it does not lead.")
                .formatted(first, second, Claims.at(since), asked.size());
        Violation waiting = Claims.missing("old-leader-keeps-clients-waiting", "An old leader keeps its clients waiting.",
                detail, play, since, "the client got no answer");
        throw new Stories(play.seen()).oldLeader(waiting, first, since);
    }

    // ------------------------------------------------------------------ somebody is back

    /** A server has missed many notes, and is back under a leader that does not know how many; refusals come twice. */
    static void farBehind(Trial<Node<?>> trial) {
        Play play = new Play(trial, trial.size(), trial.settings().withDuplication(0.5));
        int leader = play.leader();
        if (leader < 0) return;
        int behind = play.others(leader).getLast();
        play.cut(behind);
        for (int i = 1; i < FAR; i++) play.ask(leader);
        if (!play.pass(10).isNoted(play.ask(leader))) return;
        play.heal().cut(leader);
        int next = play.leader();
        if (next < 0) return;
        insist(play, List.of(behind));
    }

    /** The same with a long log. Messages are fast, so that a leader has time to go back by one entry per refusal. */
    static void veryFarBehind(Trial<Node<?>> trial) {
        var fast = Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(2));
        Play play = new Play(trial, 3, trial.settings().withLatency(fast).withEvents(60_000));
        int leader = play.leader();
        if (leader < 0) return;
        int behind = play.others(leader).getLast();
        askMany(play.cut(behind), leader);
        play.ask(leader);
        if (play.pass(2 * Play.PASSED_ON).heal().cut(leader).leader() < 0) return;
        insist(play, List.of(behind));
        Claims.inOrder(Claims.agree(play.seen()));
    }

    /** An old leader has many notes that nobody else has. */
    static void astray(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int old = play.leader();
        if (!Logs.note(play, old)) return;
        play.cut(old);
        for (int i = 0; i < FAR; i++) play.ask(old);
        int next = play.leader();
        if (!Logs.note(play, next)) return;
        insist(play.heal(), List.of(old));
    }

    /** One of two servers has the newest note, and the other one, which led before, has many older ones. The third has crashed. */
    static void shorter(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int old = play.leader();
        if (old < 0) return;
        play.cut(old);
        for (int i = 0; i < 3; i++) play.ask(old);
        int next = play.leader();
        if (!Logs.note(play, next)) return;
        play.crash(next).heal();
        if (play.leader() >= 0) return;
        throw Claims.nobodyLeads("nobody-takes-over", "Nobody takes over.",
                ("n%d has crashed. n%d has three notes that no other server has, n%d has a later "
                + "one, and for 2 s neither has won.").formatted(next, old, play.others(old, next).getFirst()), play);
    }

    /** A server that lacks something cannot win, and its clock runs twice as fast: it asks for votes again and again. */
    static void hasty(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int leader = play.leader();
        if (leader < 0) return;
        int behind = play.others(leader).getFirst();
        play.cut(behind);
        if (!Logs.note(play, leader)) return;
        play.fault(new Fault.ClockDrift(play.now(), behind, 1)).crash(leader).heal();
        if (play.leader() >= 0) return;
        throw Claims.nobodyLeads("nobody-takes-over", "Nobody takes over.",
                ("n%d has crashed. n%d lacks a note, so it cannot win, but its clock is fast, "
                + "and it asks for votes twice as often as others do. For 2 s the third server has not won either.")
                        .formatted(leader, behind), play);
    }

    /** A leader is deposed by a server that cannot win. The third one has crashed, so the same server has to lead again. */
    static void indispensable(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int leader = play.leader();
        if (leader < 0) return;
        List<Integer> others = play.others(leader);
        if (!Logs.note(play.cut(others.getFirst()), leader)) return;
        insist(play.pass(350).crash(others.getLast()).heal(), List.of(leader, others.getFirst()));
    }

    /** This server has just restarted. It commits up to this index again, though nothing new is asked for. */
    static void recovers(Play play, int server, int index) {
        Duration since = play.now();
        for (int wait : List.of(130, 370, 1_500)) {
            if (Claims.notEndless(play.pass(wait).seen()).reached(server, index, since)) return;
        }
        String detail = "Everything up to index %d is committed, and n%d has been running again since %s. 2 s later it has neither "
                + "committed that index nor installed a snapshot that contains it.";
        Violation late = Claims.missing("restarted-server-not-catch-up", "A restarted server does not catch up.",
                detail.formatted(index, server, Claims.at(since)), play,
                since, "n" + server + " did not reach index " + index);
        throw new Stories(play.seen()).stuck(late, server, play.now().toNanos())
                .because(play.seen().last(e -> e.kind() == Kind.RESTART && e.node().index() == server), "");
    }

    // ------------------------------------------------------------------ what is asked for is committed

    /**
     * The client asks all servers again and again, as one does that does not know who leads: whoever is back may have a later term, and
     * make the others elect anew. Then these servers have something that was noted since, 2 s later at most.
     */
    static void insist(Play play, List<Integer> servers) {
        Duration since = play.now();
        var asked = new ArrayList<String>();
        for (int tries = 0; tries < 8; tries++) {
            play.others().forEach(server -> asked.add(play.ask(server)));
            Seen run = Claims.notEndless(play.pass(250).seen());
            if (asked.stream().noneMatch(text -> run.isNoted(text) && servers.stream().allMatch(server -> run.has(server, text)))) continue;
            noted(play, run.leaders().getLast().who().index(), servers);    // and now that all follow one leader, at once
            return;
        }
        Seen run = play.seen();
        String noted = asked.stream().filter(run::isNoted).findFirst().orElse("");
        if (!noted.isEmpty()) {
            throw behind(play, servers.stream().filter(server -> !run.has(server, noted)).findFirst().orElseThrow(), noted, since);
        }
        String detail = ("Since %s a majority can be reached. Eight times the client has asked every server to note something, and at %s "
                + "none has confirmed it.").formatted(Claims.at(since), Claims.at(play.now()));
        Violation late = Claims.missing("no-client-answered", "No client is answered.", detail, play, since, "no note was confirmed");
        var stories = new Stories(run);
        long until = play.now().toNanos();
        // If all servers refused the last round of requests, none of them leads.
        throw asked.reversed().stream().limit(play.size()).filter(text -> !run.isRefused(text) && stories.arrival(text) != null).findFirst()
                .map(text -> stories.journey(late, text, until)).orElseGet(() -> stories.noWinner(late, since.toNanos(), until));
    }

    /** The leader notes something, and these servers commit it. */
    static void noted(Play play, int leader, List<Integer> servers) {
        String text = play.ask(leader);
        committed(play, leader, text, play.now(), servers);
    }

    private static void committed(Play play, int leader, String text, Duration asked, List<Integer> servers) {
        if (!play.seen().isNoted(text) && !play.isNoted(text)) throw unanswered(play, leader, text, asked);
        for (int server : servers) {
            if (!play.seen().has(server, text) && !play.isCommitted(server, text)) throw behind(play, server, text, asked);
        }
    }

    private static Violation unanswered(Play play, int leader, String text, Duration sent) {
        var stories = new Stories(play.seen());
        // The story shows the request when it arrives, so the verdict must give the same time.
        Event arrival = stories.arrival(text);
        Duration asked = arrival == null ? sent : Duration.ofNanos(arrival.time());
        Violation late = Claims.missing("client-not-answered", "A client is not answered.",
                ("n%d leads, and at %s the client asked it to note “%s”. By %s, no server has confirmed it.")
                        .formatted(leader, Claims.at(asked), text, Claims.at(play.now())),
                play, asked, "“" + text + "” was not confirmed");
        return stories.journey(late, text, play.now().toNanos());
    }

    private static Violation behind(Play play, int server, String text, Duration since) {
        Violation late = Claims.missing("server-not-catch-up", "A server does not catch up.",
                ("“%s” is committed, and n%d can be reached since "
                + "%s. 2 s later it has not committed it.").formatted(text, server, Claims.at(since)), play, since,
                "n" + server + " did not commit “" + text + "”");
        var stories = new Stories(play.seen());
        return stories.stuck(late, server, play.now().toNanos()).because(stories.commit(text), "“" + text + "” was committed here.");
    }
}
