package distsys.exercise.replica;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.replica.Replica.Noted;
import distsys.exercise.Interview.Answer;
import distsys.exercise.replica.Seen.Committed;
import distsys.exercise.replica.Seen.Installed;
import distsys.exercise.replica.Seen.Led;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What must hold in every run of a Raft, whatever goes wrong: figure 3 of the paper, as far as it shows from outside. */
final class Claims {

    /** So many events of a run without end are shown, unless its messages trigger each other. */
    private static final int BEGINNING = 61;

    private Claims() {}

    /** A breach with the run that led to it, in a few lines and as data. */
    static Violation shown(String id, String headline, String detail, Seen run, Event... marked) {
        String timers = run.isDirected() ? " In this run the check holds timers back, so they may fire late." : "";
        Violation violation = broken(id, headline, detail + timers + "\n" + Lines.of(run, marked)).upTo(run.trace(), marked);
        return Rulebook.explain(violation, run, Stream.of(marked).mapToLong(Event::seq).max().orElse(0));
    }

    /** Something that should have happened between {@code since} and now, and did not; {@code what} says so in a clause. */
    static Violation missing(String id, String headline, String detail, Play play, Duration since, String what) {
        return missing(id, headline, detail, play.seen(), since, play.now().toNanos(), what);
    }

    /** The same up to this time, in nanoseconds. */
    static Violation missing(String id, String headline, String detail, Seen run, Duration since, long until, String what) {
        Event last = run.last(e -> e.time() <= until);
        Violation violation = broken(id, headline, detail + "\n" + Lines.of(run)).in(run.trace()).overdue(since.toNanos(), until, what);
        return Rulebook.explain(violation, run, last == null ? 0 : last.seq());
    }

    /** The play has just waited for a winner, and there was none. */
    static Violation nobodyLeads(String id, String headline, String detail, Play play) {
        Duration since = play.now().minus(Play.PATIENCE);
        Violation violation = missing(id, headline, detail, play, since, "no server won an election");
        return new Stories(play.seen()).noWinner(violation, since.toNanos(), play.now().toNanos());
    }

    /** A server has handled the client's request for this note wrongly. */
    static Violation mishandled(String id, String headline, String detail, Play play, String note, String remark) {
        Seen run = play.seen();
        Event arrival = new Stories(run).arrival(note);
        if (arrival == null) return missing(id, headline, detail, play, Duration.ZERO, "the client got no answer");
        return shown(id, headline, detail, run, arrival).because(arrival, remark)
                .because(run.last(e -> e.seq() < arrival.seq() && Seen.term(e) > 0), "This server became the leader.");
    }

    static String at(Event e) {
        return at(Duration.ofNanos(e.time()));
    }

    static String at(Duration time) {
        return Times.text(Math.round(time.toNanos() / 1e6) * 1_000_000);
    }

    /** The servers talk so much that the run was cut. */
    static Seen notEndless(Seen run) {
        if (!run.isEndless()) return run;
        String detail = String.format(Locale.ROOT, "The run was stopped after %,d events, at %s. %s",
                run.trace().total(), at(run.trace().events().getLast()), Lines.storm(run));
        Violation endless = broken("servers-talk-without-end", "The servers talk without end.", detail);
        var stories = new Stories(run);
        Event echo = stories.firstEcho();
        if (echo == null) throw endless.beginning(run.trace(), BEGINNING);
        throw stories.chain(Rulebook.explain(endless.upTo(run.trace(), echo), run, echo.seq()), echo);
    }

    /** In this run no server could ever reach a majority. */
    static void leaderless(Seen run, String id, String headline, String why) {
        if (run.leaders().isEmpty()) return;
        Led led = run.leaders().getFirst();
        String detail = "At %s %s won term %d. %s".formatted(at(led.at()), led.who(), led.term(), why);
        throw shown(id, headline, detail, run, led.at()).because(led.at(), led.who() + " could not reach a majority in this run.");
    }

    /** In this run no leader could reach a majority with a note. */
    static void uncommitted(Seen run, String why) {
        for (Committed c : run.commits()) {
            if (!isNote(c.command())) continue;
            String detail = "At %s %s committed “%s”. %s".formatted(at(c.at()), c.who(), c.command(), why);
            throw shown("note-committed-without-majority", "A note is committed without a majority.", detail, run, c.at())
                    .because(new Stories(run).arrival(c.command()), "").because(c.at(), "The note had not reached a majority.");
        }
    }

    /** Servers may commit commands of their own, too. */
    static boolean isNote(String command) {
        if (command.isEmpty() || command.charAt(0) < 'a' || command.charAt(0) > 'z') return false;
        for (int i = 1; i < command.length(); i++) if (!Character.isDigit(command.charAt(i))) return false;
        return true;
    }

    /** In this run each note was proposed once, so it has one index. */
    static Seen notedOnce(Seen run) {
        Map<String, Committed> first = new HashMap<>();
        for (Committed c : run.commits()) {
            Committed before = first.putIfAbsent(c.command(), c);
            if (before == null || before.index() == c.index() || !isNote(c.command())) continue;
            String detail = "The client asked for “%s” once. %s committed it at index %d, and at %s %s committed it at index %d."
                    .formatted(c.command(), before.who(), before.index(), at(c.at()), c.who(), c.index());
            throw shown("note-two-indexes", "A note has two indexes.", detail, run, before.at(), c.at())
                    .because(new Stories(run).arrival(c.command()), "The client asked for this note only once.");
        }
        return run;
    }

    /** All servers commit the same notes, each once and in order. */
    static Seen consistent(Seen run) {
        return notedOnce(inOrder(agree(run)));
    }

    /** Election safety, §5.2: at most one leader in a term. */
    static Seen oneLeader(Seen run) {
        var leaders = new TreeMap<Integer, Led>();
        for (Led led : run.leaders()) {
            Led before = leaders.putIfAbsent(led.term(), led);
            if (before == null || before.who().equals(led.who()) && before.at().equals(led.at())) continue;
            boolean isSame = before.who().equals(led.who());
            String detail = "%s leads term %d since %s, and at %s %s wins the same term.".formatted(before.who(), led.term(),
                    at(before.at()),
                    at(led.at()), isSame ? "it" : led.who());
            throw shown(isSame ? "term-won-twice" : "two-leaders-one-term",
                    isSame ? "A term is won twice." : "Two leaders in one term.",
                    detail, run, before.at(), led.at())
                    .because(before.at(), before.who() + " won term " + led.term() + ".")
                    .because(led.at(), led.who() + " won the same term.");
        }
        return run;
    }

    /** State machine safety, §5.4.3: no two servers apply different commands at one index. */
    static Seen agree(Seen run) {
        Map<Integer, Committed> first = new HashMap<>();
        for (Committed c : run.commits()) {
            Committed before = first.putIfAbsent(c.index(), c);
            if (before == null || before.command().equals(c.command())) continue;
            Answer told = run.acknowledged().get(c.index());
            boolean isLost = told != null && told.heard() != null && told.heard().seq() < c.at().seq()
                    && text(told).equals(before.command());
            String detail = "%s committed %s at index %d%s. At %s %s committed %s there.".formatted(before.who(), before.quoted(),
                    c.index(), isLost ? ", and the client heard so at " + at(told.heard()) : ", at " + at(before.at()), at(c.at()),
                    c.who(), c.quoted());
            String headline = isLost ? "An acknowledged note is lost." : "Two servers disagree.";
            throw new Stories(run).disagreement(shown("servers-disagree", headline, detail, run, before.at(), c.at()), before, c);
        }
        return run;
    }

    private static String text(Answer told) {
        return Play.text(((Noted) told.said()).number());
    }

    /** Every server applies each index once, in order; after a restart from the beginning, or from its snapshot on. */
    static Seen inOrder(Seen run) {
        record Life(NodeId who, int number) {}
        Map<Life, Integer> applied = new HashMap<>();
        var installs = new ArrayDeque<>(run.installs());
        for (Committed c : run.commits()) {
            while (!installs.isEmpty() && installs.getFirst().at().seq() < c.at().seq()) {
                Installed i = installs.removeFirst();
                Integer before = applied.put(new Life(i.who(), i.life()), i.index());
                if (before != null && before > i.index()) {
                    throw shown("server-goes-back", "A server goes back.",
                            "%s had committed everything up to %d when it took over a snapshot up to %d at %s."
                            .formatted(i.who(), before, i.index(), at(i.at())), run, i.at())
                            .because(lastCommit(run, i.at()), "");
                }
            }
            int last = applied.getOrDefault(new Life(c.who(), c.life()), 0);
            if (c.index() != last + 1) {
                throw shown(c.index() <= last ? "command-applied-twice" : "command-left-out",
                        c.index() <= last ? "A command is applied twice." : "A command is left out.",
                        "At %s %s committed index %d, when the next index for its service was %d."
                                .formatted(at(c.at()), c.who(), c.index(), last + 1), run, c.at())
                        .expected("index " + (last + 1), "index " + c.index()).because(lastCommit(run, c.at()), "")
                        .because(c.at(), "Its service needed index %d next, but got %d".formatted(last + 1, c.index())
                                + Rulebook.see(12, run));
            }
            applied.put(new Life(c.who(), c.life()), c.index());
        }
        return run;
    }

    /** The same server's last commit before this event; null if there is none. */
    private static Event lastCommit(Seen run, Event later) {
        return run.last(e -> e.seq() < later.seq() && later.node().equals(e.node()) && Seen.committedIndex(e) > 0);
    }

    /** A snapshot holds what was committed up to its index, and no more. */
    static Seen snapshots(Seen run) {
        Map<Integer, String> commands = new TreeMap<>();
        for (Committed c : run.commits()) commands.putIfAbsent(c.index(), c.command());
        for (Installed i : run.installs()) {
            var notes = new StringBuilder("[");
            for (int index = 1; index <= i.index(); index++) {
                String command = commands.getOrDefault(index, "");
                if (!isNote(command)) continue;
                notes.append(notes.length() == 1 ? "\"" : ", \"").append(command).append('"');
            }
            String right = notes.append(']').toString();
            if (right.equals(i.snapshot())) continue;
            throw shown("snapshot-not-what-says", "A snapshot is not what it says.",
                    ("%s went on from a snapshot up to %d at %s, and what is in it is not what was "
                    + "committed up to there.").formatted(i.who(), i.index(), at(i.at())), run, i.at()).expected(right, i.snapshot());
        }
        return run;
    }
}
