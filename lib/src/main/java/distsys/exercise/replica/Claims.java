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

/** What must hold in every run of a Raft, whatever goes wrong: figure 3 of the paper, as far as it shows from outside. */
final class Claims {

    /** So many events of a run without end are shown. */
    private static final int BEGINNING = 61;

    private Claims() {}

    /** A breach with the run that led to it, in a few lines and as data. */
    static Violation shown(String headline, String detail, Seen run, Event... marked) {
        String timers = run.isDirected() ? " In this run the check holds timers back, so they may fire late." : "";
        return broken(headline, detail + timers + "\n" + Lines.of(run, marked)).upTo(run.trace(), marked);
    }

    /** Something that should have happened by {@code now}, and did not. */
    static Violation missing(String headline, String detail, Play play) {
        Seen run = play.seen();
        return broken(headline, detail + "\n" + Lines.of(run)).in(run.trace());
    }

    /** No election has been won since then; what servers heard last says where it got stuck. */
    static Violation nobodyLeads(String headline, String detail, Play play) {
        return missing(headline, detail + " " + Lines.lastHeard(play.seen()), play);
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
        throw broken("The servers talk without end.", String.format(Locale.ROOT, "The run was stopped after %,d events, at %s. %s",
                run.trace().total(), at(run.trace().events().getLast()), Lines.storm(run))).beginning(run.trace(), BEGINNING);
    }

    /** In this run no server could ever reach a majority. */
    static void leaderless(Seen run, String headline, String why) {
        if (run.leaders().isEmpty()) return;
        Led led = run.leaders().getFirst();
        String detail = "At %s %s won term %d. %s".formatted(at(led.at()), led.who(), led.term(), why);
        throw shown(headline, detail, run, led.at());
    }

    /** In this run no leader could reach a majority with a note. */
    static void uncommitted(Seen run, String why) {
        for (Committed c : run.commits()) {
            if (!isNote(c.command())) continue;
            String detail = "At %s %s committed “%s”. %s".formatted(at(c.at()), c.who(), c.command(), why);
            throw shown("A note is committed without a majority.", detail, run, c.at());
        }
    }

    /** Servers may commit commands of their own, too. */
    static boolean isNote(String command) {
        return command.matches("[a-z]\\d*");
    }

    /** In this run each note was proposed once, so it has one index. */
    static Seen notedOnce(Seen run) {
        Map<String, Committed> first = new HashMap<>();
        for (Committed c : run.commits()) {
            Committed before = first.putIfAbsent(c.command(), c);
            if (before == null || before.index() == c.index() || !isNote(c.command())) continue;
            String detail = "The client asked for “%s” once. %s committed it at index %d, and at %s %s committed it at index %d."
                    .formatted(c.command(), before.who(), before.index(), at(c.at()), c.who(), c.index());
            throw shown("A note has two indexes.", detail, run, before.at(), c.at());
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
            throw shown(isSame ? "A term is won twice." : "Two leaders in one term.", detail, run, before.at(), led.at());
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
            String detail = "%s committed %s at %d%s. At %s %s committed %s there.".formatted(before.who(), before.quoted(),
                    c.index(), isLost ? " and told the client so at " + at(told.heard()) : ", at " + at(before.at()), at(c.at()), c.who(),
                            c.quoted());
            throw shown(isLost ? "An acknowledged note is lost." : "Two servers disagree.", detail, run, before.at(), c.at());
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
                    throw shown("A server goes back.", "%s had committed everything up to %d when it took over a snapshot up to %d at %s."
                            .formatted(i.who(), before, i.index(), at(i.at())), run, i.at());
                }
            }
            int last = applied.getOrDefault(new Life(c.who(), c.life()), 0);
            if (c.index() != last + 1) {
                throw shown(c.index() <= last ? "A command is applied twice." : "A command is left out.",
                        "At %s %s committed index %d, when the next index for its service was %d."
                                .formatted(at(c.at()), c.who(), c.index(), last + 1), run, c.at());
            }
            applied.put(new Life(c.who(), c.life()), c.index());
        }
        return run;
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
            throw shown("A snapshot is not what it says.", ("%s went on from a snapshot up to %d at %s, and what is in it is not what was "
                    + "committed up to there.").formatted(i.who(), i.index(), at(i.at())), run, i.at()).expected(right, i.snapshot());
        }
        return run;
    }
}
