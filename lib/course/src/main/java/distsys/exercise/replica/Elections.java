package distsys.exercise.replica;

import distsys.exercise.replica.Seen.Led;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Runs in which servers elect leaders, and nothing is asked of them. */
final class Elections {

    /** So long servers are alone that more than 127 elections are held: from there on equal numbers may be different objects. */
    private static final int LONG = 32_000;
    /** In so many milliseconds, a timeout that grows a little with each lost election comes to exceed 2 s. */
    private static final int MINUTES = 300_000;
    /** A leader that gives up when nobody answers, and then stands for election, needs longer than this for both. */
    private static final Duration SHORT = Duration.ofMillis(300);
    private static final String FIRST = "Nobody wins the first election.", REPLACED = "Nobody takes over.";
    /** More messages a second than a server sends to another one that stands for election again and again; a leader sends some twenty. */
    private static final int LEADERS = 8;

    private Elections() {}

    // ------------------------------------------------------------------ nobody may lead, or only one

    /** Two halves that do not hear each other; this share of the messages comes twice. None of them is a majority. */
    static Seen halves(Trial<Node<?>> trial, double duplication) {
        int size = trial.size() + 1;
        Settings settings = trial.settings().withDuplication(duplication);
        Integer[] half = IntStream.range(0, size / 2).boxed().toArray(Integer[]::new);
        return new Play(trial, size, settings).cut(half).pass(700).seen();
    }

    /** One of five servers hears one other, and later another one instead: never two at a time. */
    static Seen turns(Trial<Node<?>> trial) {
        return new Play(trial, 5, trial.settings()).cut(0, 1).cut(2).cut(3).cut(4).pass(600).heal()
                .cut(0, 2).cut(1).cut(3).cut(4).pass(600).seen();
    }

    /** The server that wins, and another one that does not hear of it but can ask the same voters. */
    static Seen rivals(Trial<Node<?>> trial) {
        int first = Play.calm(trial).leader();
        if (first < 0) return Play.calm(trial).pass(400).seen();
        int rival = (first + 1) % trial.size();
        trial.saw("two candidates that do not hear each other");
        return Play.calm(trial).cut(List.of(first), List.of(rival), false).pass(700).seen();
    }

    /** The same, and what the voter says to the first of them is late: its vote arrives when that one has asked again. */
    static Seen late(Trial<Node<?>> trial) {
        int first = Play.calm(trial).leader(), rival = (first + 1) % trial.size();
        if (first < 0) return Play.calm(trial).pass(400).seen();
        Play play = Play.calm(trial).cut(List.of(first), List.of(rival), false);
        Duration by = Duration.ofMillis(150 + trial.draws(1).nextInt(250));
        return play.fault(new Fault.Lag(Duration.ZERO, null, play.others(first, rival), List.of(first), by)).pass(1000).seen();
    }

    // ------------------------------------------------------------------ one leads, and stays

    static Seen quiet(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        return play.leader() < 0 ? play.seen() : play.pass(1500).seen();
    }

    /** The same for more than a minute. A server that ticks very often may use up the events; it is judged by the run until then. */
    static Seen lasting(Trial<Node<?>> trial) {
        return new Play(trial, trial.size(), trial.settings().withEvents(40_000)).pass(62_000).seen();
    }

    /** Who has won hears so, and is heard, much later than usual. */
    static Seen slow(Trial<Node<?>> trial) {
        var settings = trial.settings().withLatency(Distribution.uniform(Duration.ofMillis(35), Duration.ofMillis(45)));
        Play play = new Play(trial, trial.size(), settings);
        return play.leader() < 0 ? play.seen() : play.pass(1200).seen();
    }

    /** A leader was cut off, and is back. */
    static Seen back(Trial<Node<?>> trial) {
        return back(trial, 20);
    }

    private static Seen back(Trial<Node<?>> trial, int millisAfterElection) {
        Play play = Play.calm(trial);
        int first = play.leader();
        if (first < 0) return play.seen();
        play.cut(first);
        play.leader();
        return play.pass(millisAfterElection).heal().pass(1500).seen();
    }

    /** Nobody follows the first leader of a calm run. There may be one more election, in which two were quick. */
    static void stays(Seen run) {
        stays(run, SHORT, "");
    }

    /** The same of a {@link #slow} one: who has voted for the winner waits for it. */
    static void waits(Seen run) {
        stays(run, Duration.ZERO, " Each message took about 40 ms.");
    }

    private static void stays(Seen run, Duration settled, String why) {
        if (run.leaders().isEmpty()) return;
        Led first = run.leaders().getFirst();
        for (Led next : run.leaders()) {
            if (next.at().time() <= first.at().time() + settled.toNanos()) continue;
            String detail = "%s won term %d at %s. No link was cut and no server crashed, yet at %s %s won term %d.%s"
                    .formatted(first.who(), first.term(), Claims.at(first.at()), Claims.at(next.at()), next.who(), next.term(), why);
            throw new Stories(run).replacement(Claims.shown("leader-replaced-nothing", "A leader is replaced for nothing.",
                    detail, run, first.at(), next.at()), next);
        }
    }

    /**
     * The old leader wins again as soon as it is {@link #back}, though another one leads. A timer that has kept running may fire just then,
     * which the paper allows; so it counts only if the same happens when the server is back two heartbeats later.
     */
    static void notAgain(Trial<Node<?>> trial, Seen run) {
        List<Event> cut = run.trace().ofKind(Kind.CUT), healed = run.trace().ofKind(Kind.HEAL);
        if (run.leaders().size() < 3 || healed.isEmpty()) return;
        long away = healed.getFirst().time() - cut.getFirst().time();
        Led old = run.leaders().getFirst(), next = run.leaders().get(1);
        for (Led led : run.leaders()) {
            if (away > SHORT.toNanos() || led.at().time() < healed.getFirst().time() || !led.who().equals(old.who())) continue;
            if (back(trial, 120).leaders().stream().skip(2).noneMatch(again -> again.who().equals(old.who()))) return;
            String detail = "%s had led and was isolated, so %s leads since %s. At %s the network healed, and at %s %s won term %d."
                    .formatted(old.who(), next.who(), Claims.at(next.at()), Claims.at(healed.getFirst()), Claims.at(led.at()), led.who(),
                            led.term());
            throw new Stories(run).replacement(Claims.shown("leader-replaced-nothing", "A leader is replaced for nothing.",
                    detail, run, next.at(), led.at()), led);
        }
    }

    // ------------------------------------------------------------------ somebody must lead

    static void soon(Trial<Node<?>> trial) {
        var play = Play.calm(trial);
        led("nobody-wins-first-election", FIRST, play, play.leader(), "since the servers started");
        if (trial.length() < 3) afterShortOutage(trial);
        else afterLongOutage(trial);
    }

    private static void afterShortOutage(Trial<Node<?>> trial) {
        afterOutage(Play.calm(trial).cutAll().pass(700));
    }

    static void afterLongOutage(Trial<Node<?>> trial) {
        // A server whose clock ticks all the time needs more events for that than others.
        Play alone = new Play(trial, trial.size(), trial.settings().withEvents(100_000)).cutAll().pass(LONG);
        try {
            afterOutage(alone);
        } catch (Violation failure) {
            // If ticks have used up even those, the run says nothing against the answer, which gets a short outage instead.
            Seen run = alone.seen();
            if (!run.isEndless() || run.sent(Duration.ZERO).size() > run.trace().events().size() / 20) throw failure;
            afterShortOutage(trial);
        }
    }

    private static void afterOutage(Play alone) {
        alone.heal();
        led("nobody-leads-after-outage", "Nobody leads after an outage.",
                alone, alone.leader(), "since the servers can reach each other again");
    }

    /** Three servers are isolated for minutes. If all of them are ever silent for 2 s, the outage ends just as that silence begins. */
    static void afterMinutes(Trial<Node<?>> trial) {
        Settings settings = trial.settings().withEvents(20_000);
        List<Event> sent = new Play(trial, 3, settings).cutAll().pass(MINUTES).seen().sent(Duration.ZERO);
        for (int i = sent.size() - 1; i > 0; i--) {
            Duration last = Duration.ofNanos(sent.get(i - 1).time());
            if (sent.get(i).time() <= last.plus(Play.PATIENCE).plusMillis(100).toNanos()) continue;
            // By then the last requests are lost. There are more events now, so that the run cannot end for lack of them.
            Play play = new Play(trial, 3, settings.withEvents(40_000)).cutAll().pass((int) last.toMillis() + 50).heal();
            led("nobody-leads-after-long-outage", "Nobody leads after a long outage.",
                    play, play.leader(), "since the servers can reach each other again");
            return;
        }
    }

    static void crash(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int first = play.leader();
        led("nobody-wins-first-election", FIRST, play, first, "since the servers started");
        play.pass(60).crash(first);
        led("nobody-takes-over", REPLACED, play, play.leader(first), "since n" + first + " crashed");
    }

    /** Each leader is cut off until the next one leads, more often than there are servers: somebody must lead a second time. */
    static void inTurn(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int leader = play.leader();
        for (int i = 0; i <= trial.size() && leader >= 0; i++) {
            int before = leader;
            play.pass(30).heal().pass(20).cut(before);
            leader = play.leader(before);
            led("nobody-takes-over", REPLACED, play, leader, "since n" + before + " was isolated");
        }
    }

    /** An old leader that nobody can tell that it is one goes on speaking, and the new one crashes. */
    static void deaf(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int first = play.leader();
        if (first < 0) return;
        List<Integer> others = play.others(first);
        play.cut(first);
        int second = play.leader();
        if (second < 0) return;
        play.pass(30).heal().cut(others, List.of(first), true).crash(second);
        led("nobody-takes-over", REPLACED, play, play.leader(second), "since n" + second + " crashed (n" + first
                + ", which led before, still sends messages, and receives none)");
    }

    /** Two leaders hear of a later term only in the answers of a server that then crashes: no heartbeat or vote restarts their timers. */
    static void bothDeposed(Trial<Node<?>> trial) {
        Play play = new Play(trial, 3, trial.settings());
        int first = play.leader();
        if (first < 0) return;
        int second = play.cut(first).leader();
        if (second < 0 || second == first) return;
        int third = play.others(first, second).getFirst();
        play.pass(20).heal().cutAll().await(e -> e.kind() == Kind.SEND && e.node().index() == third);
        // Long enough for a heartbeat and its answer, too short for the third server to ask for votes again.
        play.pass(12).heal().cut(List.of(first), List.of(second), false).pass(100).crash(third).heal();
        led("nobody-takes-over", REPLACED,
                play, play.leader(third), "since n%d crashed (n%d and n%d, which have both led before, can reach each other)"
                .formatted(third, first, second));
    }

    /** An old leader is back, and hears all but the new one: no request of a later term, but answers to its own. */
    static void answered(Trial<Node<?>> trial) {
        Play play = Play.calm(trial);
        int first = play.leader();
        if (first < 0) return;
        play.cut(first);
        int second = play.leader();
        if (second < 0 || second == first) return;
        Duration back = play.pass(20).heal().cut(List.of(first), List.of(second), false).now();
        int other = play.others(first, second).getFirst();
        Seen run = Claims.notEndless(play.pass(1_200).seen());
        // If it leads again, or replies to a leader that it can hear, it rightly sends as many messages.
        if (run.leaders().stream().anyMatch(led -> led.who().index() != second && led.at().time() > back.toNanos())) return;
        List<Event> sent = run.sent(play.now().minusSeconds(1)).stream()
                .filter(e -> e.from().index() == first && e.to().index() == other).toList();
        if (sent.size() <= LEADERS) return;
        String detail = ("n%d leads a later term. Since %s, n%d has been able to reach all servers but that one, and they answer it. In "
                + "the last second it still sent %d messages to n%d, as a leader does. The last one was %s.")
                .formatted(second, Claims.at(back), first, sent.size(), other, Lines.shortened(sent.getLast()));
        throw new Stories(run).oldLeader(Claims.shown("old-leader-not-step-down", "An old leader does not step down.",
                detail, run, sent.getLast()), first, back)
                .because(sent.getLast(), "n" + first + " was still sending as often as a leader does.");
    }

    private static void led(String id, String headline, Play play, int leader, String since) {
        if (leader >= 0) return;
        throw Claims.nobodyLeads(id, headline, "For 2 s " + since + ", no server has won an election and called leads(…).", play);
    }
}
