package distsys.exercise.replica;

import distsys.exercise.replica.Seen.Committed;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds a premature commit when it happens, without waiting for the rare election that would lose the note.
 *
 * <p>A server knows only of the events that happened before its own, in Lamport's sense. If those do not include a majority that has the
 * note, then it would have committed just the same in a run in which no majority ever gets it.
 */
final class Majorities {

    private static final Set<Kind> EVIDENCE = EnumSet.of(Kind.DELIVER, Kind.SYNC, Kind.RESTART);

    private Majorities() {}

    /** The first commit of each note follows its arrival at a majority, and with {@code onDisk} a sync or restart at a majority. */
    static Seen check(Seen run, boolean onDisk) {
        Map<String, Committed> first = new LinkedHashMap<>();
        for (Committed commit : run.commits()) if (Claims.isNote(commit.command())) first.putIfAbsent(commit.command(), commit);
        Map<String, Long> requests = new HashMap<>();
        for (Event sent : run.requests()) {
            String request = sent.payload();
            requests.putIfAbsent(request.substring(request.indexOf('"') + 1, request.lastIndexOf('"')), sent.seq());
        }
        for (Committed commit : first.values()) {
            Violation early = violation(run, requests.getOrDefault(commit.command(), 0L), commit, onDisk);
            if (early != null && wasSentPlainly(run, commit) && !hidesNotes(run)) throw early;
        }
        return run;
    }

    /** A snapshot shows even encoded notes, but only after their commit. */
    private static boolean wasSentPlainly(Seen run, Committed commit) {
        return shows(run.sent(Duration.ZERO).stream().takeWhile(e -> e.seq() < commit.at().seq()), commit);
    }

    /** An answer may encode some or all of its entries. Then a server commits a note that the trace does not show it receiving. */
    static boolean hidesNotes(Seen run) {
        return run.commits().stream().filter(commit -> Claims.isNote(commit.command())).anyMatch(commit ->
                !shows(run.outline().stream().limit(commit.at().seq())
                        .filter(e -> e.kind() == Kind.DELIVER && e.node().equals(commit.who()))
                        .map(e -> run.trace().event(e.seq())), commit));
    }

    private static boolean shows(Stream<Event> messages, Committed commit) {
        String quoted = quoted(commit);
        return messages.anyMatch(e -> e.payload().contains(quoted));
    }

    private static String quoted(Committed commit) {
        return '"' + commit.command() + '"';
    }

    /** Null if the trace shows a majority. {@code asked} is the number of the event that sent the note's request. */
    private static Violation violation(Seen run, long asked, Committed commit, boolean onDisk) {
        String quoted = quoted(commit);
        Set<NodeId> received = new TreeSet<>(), synced = new TreeSet<>();
        for (Event e : past(run, asked, commit.at())) {
            if ((onDisk ? synced : received).size() > run.size() / 2) return null;
            if (e.kind() == Kind.DELIVER && e.cause() >= asked && !received.contains(e.node())
                    && run.trace().events().get((int) e.seq()).payload().contains(quoted)) {
                received.add(e.node());
            }
            // A crash may keep an unsynced write, which the server then finds on its disk and need not sync.
            if (e.kind() != Kind.DELIVER && received.contains(e.node())) synced.add(e.node());
        }
        String when = "At %s %s committed “%s”.".formatted(Claims.at(commit.at()), commit.who(), commit.command());
        if (received.size() <= run.size() / 2) {
            return Claims.shown("note-committed-without-majority", "A note is committed without a majority.",
                    when + " Judging by the messages it had received, only "
                    + names(received, run) + " could have had that note.", run, commit.at())
                    .because(commit.at(), "As far as it could know, only " + names(received, run) + " had the note"
                            + Rulebook.see(11, run));
        }
        if (onDisk && synced.size() <= run.size() / 2) {
            return Claims.shown("note-committed-before-majority-saved", "A note is committed before a majority has saved it.",
                    when + " Judging by the messages it had received, "
                    + (synced.isEmpty() ? "no server" : "only " + names(synced, run))
                    + " had synced since receiving that note. A crash of the others would have lost it.", run, commit.at())
                    .because(commit.at(), "As far as it could know, no majority had synced the note" + Rulebook.see(13, run));
        }
        return null;
    }

    /** The deliveries, syncs and restarts at servers that happened before {@code last}, in order, from event {@code first} on. */
    private static List<Event> past(Seen run, long first, Event last) {
        var latest = new long[run.trace().nodes().size()];
        Arrays.fill(latest, Event.NONE);
        latest[last.node().index()] = last.seq();
        var past = new ArrayList<Event>();
        for (Event e : run.outline().subList((int) Math.min(first, last.seq()), (int) last.seq()).reversed()) {
            if (!EVIDENCE.contains(e.kind()) || e.seq() > latest[e.node().index()]) continue;
            if (e.kind() == Kind.DELIVER) latest[e.from().index()] = Math.max(latest[e.from().index()], e.cause());
            if (e.node().index() < run.size()) past.add(e);
        }
        return past.reversed();
    }

    private static String names(Set<NodeId> servers, Seen run) {
        String names = String.join(", ", servers.stream().map(NodeId::name).toList());
        return "%d of the %d servers (%s)".formatted(servers.size(), run.size(), names);
    }
}
