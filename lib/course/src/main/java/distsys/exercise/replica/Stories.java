package distsys.exercise.replica;

import distsys.exercise.Find;
import distsys.exercise.replica.Seen.Committed;
import distsys.exercise.replica.Seen.Led;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Adds the decisive steps of a run to a violation. It works with any messages; an event that is not found is null. */
final class Stories {

    /** So many messages, each triggered by the one before, are more than an election and a short repair need. */
    private static final int ECHOES = 40;

    private final Seen run;

    Stories(Seen run) {
        this.run = run;
    }

    /** Two commits at one index, and the election between them. */
    Violation disagreement(Violation violation, Committed first, Committed second) {
        Event win = run.last(e -> e.seq() > first.at().seq() && e.seq() < second.at().seq() && Seen.term(e) > 0);
        return violation.because(first.at(), "Index %d was committed as %s.".formatted(first.index(), first.quoted()))
                .because(win, "").because(arrival(second.command()), "")
                .because(second.at(), "Index %d was committed as %s.".formatted(second.index(), second.quoted()));
    }

    /** The timeout that began an unnecessary election, and what its server had last heard. */
    Violation replacement(Violation violation, Led next) {
        Turn campaign = Find.last(Turn.all(run), turn -> turn.server().equals(next.who()) && speaksUnasked(turn)
                && turn.trigger().seq() < next.at().seq());
        Event timeout = campaign == null ? null : campaign.trigger();
        if (timeout == null) return violation;
        Event heard = run.last(e -> e.seq() < timeout.seq() && isHeardBy(e, next.who().index()));
        return violation.because(heard == null ? null : cause(heard), "")
                .because(cause(timeout), next.who() + " last set its timer here.")
                .because(heard, "This was the last message that " + next.who() + " received before its timer fired.")
                .because(timeout, "The timer fired, and %s went on to win term %d.".formatted(next.who(), next.term()))
                .because(next.at(), "");
    }

    /** Why servers did not stand for election in this stretch, and what became of the last complete election. */
    Violation noWinner(Violation violation, long from, long until) {
        List<Turn> turns = Turn.all(run);
        Violation told = violation.because(run.last(e -> e.time() <= from && (e.kind() == Kind.CRASH || e.kind() == Kind.CUT)), "");
        for (NodeId server : run.trace().nodes().subList(0, run.size())) {
            Event life = run.last(e -> server.equals(e.node()) && (e.kind() == Kind.CRASH || e.kind() == Kind.RESTART));
            if (life != null && life.kind() == Kind.CRASH) continue;
            told = silence(told, turns.stream().filter(turn -> turn.server().equals(server)).toList(), from + (until - from) / 2);
        }
        Event vote = run.last(e -> e.kind() == Kind.DELIVER && e.time() > from && e.time() <= until && e.type().equals("Vote")
                && Rpc.of(e).agrees());
        if (vote != null) return exchange(told, vote, "This vote was granted, but the candidate did not call leads(…).");
        Set<Long> sends = turns.stream().filter(Stories::speaksUnasked).flatMap(turn -> turn.effects(Kind.SEND)).map(Event::seq)
                .collect(Collectors.toSet());
        return exchange(told, run.last(e -> e.kind() == Kind.DELIVER && e.time() > from && hasTimeForReply(e, until)
                && sends.contains(e.cause())), "");
    }

    /** If none of a server's timers has fired since then: the last step that had to do with one. */
    private Violation silence(Violation violation, List<Turn> own, long since) {
        if (own.stream().anyMatch(turn -> turn.trigger().kind() == Kind.FIRE && turn.trigger().time() > since)) return violation;
        for (Turn turn : own.reversed()) {
            Event trigger = turn.trigger();
            if (trigger.kind() == Kind.DELIVER && !turn.has(Kind.SET) && turn.before().leads() == turn.after().leads()) continue;
            if (trigger.kind() == Kind.FIRE && turn.effects().isEmpty()) continue;
            if (turn.has(Kind.SET) && trigger.kind() == Kind.DELIVER && trigger.time() > since) {
                return violation.because(trigger, turn.server() + " set its timer on this message. In the last second it never fired"
                        + Rulebook.see(5, run));
            }
            return violation.because(trigger, "After this step, " + turn.server() + " set no timer and began no election.");
        }
        return violation;
    }

    /** How far a note got on its way from the client to a commit. */
    Violation journey(Violation violation, String note, long until) {
        Event arrival = arrival(note);
        if (arrival == null) return violation;
        Event copy = run.first(e -> e.kind() == Kind.DELIVER && run.isServer(e.from()) && carries(e, note));
        Event commit = commit(note);
        Violation told = violation.because(arrival, "The client asked for “" + note + "”.")
                .because(commit, "“" + note + "” was committed here" + (run.isNoted(note) ? "." : ", but the client was not told."));
        if (copy != null) return commit == null ? uncommitted(told, note) : exchange(told, copy, "");
        return exchange(told, run.last(e -> e.kind() == Kind.DELIVER && arrival.node().equals(e.from()) && hasTimeForReply(e, until)),
                "Neither this message nor any other that arrived showed the note.");
    }

    /** The copies that should have made a majority. Committing is the leader's job, so the remark is at the last reply, if it arrived. */
    private Violation uncommitted(Violation violation, String note) {
        List<Event> copies = IntStream.range(0, run.size()).filter(server -> server != arrival(note).node().index())
                .mapToObj(server -> firstCopy(server, note)).filter(Objects::nonNull)
                .sorted(Comparator.comparingLong(Event::seq)).limit(run.size() / 2).toList();
        if (copies.isEmpty()) return violation;
        Event last = copies.getLast(), reply = delivery(replyTo(last));
        String remark = "The note had reached at least %d of the %d servers, but commit(…) was never called for it."
                .formatted(copies.size() + 1, run.size());
        return violation.because(cause(last), "").because(last, reply == null ? remark : "").because(reply, remark);
    }

    /** Of the first few, it prefers one whose reply arrived. */
    private Event firstCopy(int server, String note) {
        List<Event> copies = run.trace().events().stream().filter(e -> isHeardBy(e, server) && carries(e, note)).limit(10).toList();
        return copies.stream().filter(e -> delivery(replyTo(e)) != null).findFirst().orElse(copies.isEmpty() ? null : copies.getFirst());
    }

    /** Where a server was stuck when its time ran out. */
    Violation stuck(Violation violation, int server, long until) {
        Event heard = run.last(e -> isHeardBy(e, server) && hasTimeForReply(e, until));
        Event omission = Turn.all(run).reversed().stream().filter(turn -> turn.trigger().time() <= until && turn.after().leads())
                .filter(Stories::speaksUnasked).findFirst()
                .filter(turn -> turn.server().index() != server && turn.effects(Kind.SEND).noneMatch(e -> e.to().index() == server))
                .map(Turn::trigger).orElse(null);
        return exchange(violation, heard, "This was one of the last messages that n" + server + " received.")
                .because(omission, "The leader sent nothing to n" + server + " here.");
    }

    /** The step that sent a message, the step that received it, and the step that received the reply. */
    Violation exchange(Violation violation, Event delivery, String remark) {
        if (delivery == null) return violation;
        return violation.because(cause(delivery), "").because(delivery, remark).because(delivery(replyTo(delivery)), "");
    }

    private Event replyTo(Event delivery) {
        return run.first(e -> e.kind() == Kind.SEND && e.seq() > delivery.seq() && e.time() == delivery.time()
                && e.from().equals(delivery.node()) && e.to().equals(delivery.from()));
    }

    /** The first exchange of an old leader with another server since then, which should have ended its term. */
    Violation oldLeader(Violation violation, int old, Duration since) {
        Event heard = run.first(e -> e.kind() == Kind.DELIVER && e.time() > since.toNanos() && e.from().index() == old
                && run.isServer(e.node()));
        Event win = run.last(e -> e.time() <= since.toNanos() && Seen.term(e) > 0);
        return exchange(violation.because(win, "This server replaced n" + old + " as the leader."), heard,
                "The old leader reached this server again.");
    }

    /** The last few messages that led to this send, each sent on receiving the one before. */
    Violation chain(Violation violation, Event send) {
        Violation told = violation;
        Event link = send;
        for (int i = 0; i < 5 && link != null; i++) {
            long seq = link.seq();
            Event trigger = run.last(e -> e.seq() < seq && e.kind().runsHandler());
            link = trigger != null && trigger.kind() == Kind.DELIVER ? cause(trigger) : null;
            told = told.because(trigger, i == 2 && link != null ? "Each of these messages triggered the next, without any timer." : "");
        }
        return told;
    }

    /** The first send at the end of a long chain of messages. */
    Event firstEcho() {
        Map<Long, Integer> lengths = new HashMap<>();
        int length = 0;
        for (Event e : run.trace().events()) {
            if (e.kind().runsHandler()) length = lengths.getOrDefault(e.cause(), 0);
            if (e.kind() != Kind.SEND) continue;
            if (length >= ECHOES) return e;
            lengths.put(e.seq(), length + 1);
        }
        return null;
    }

    /** The client's request reaches a server. */
    Event arrival(String note) {
        return run.first(e -> e.kind() == Kind.DELIVER && !run.isServer(e.from()) && carries(e, note));
    }

    /** The note's first commit. */
    Event commit(String note) {
        return run.commits().stream().filter(c -> c.command().equals(note)).map(Committed::at).findFirst().orElse(null);
    }

    private Event delivery(Event send) {
        return send == null ? null : run.first(e -> e.kind() == Kind.DELIVER && e.cause() == send.seq());
    }

    private Event cause(Event e) {
        return run.trace().has(e.cause()) ? run.trace().event(e.cause()) : null;
    }

    private boolean isHeardBy(Event e, int server) {
        return e.kind() == Kind.DELIVER && e.node().index() == server && run.isServer(e.from());
    }

    private static boolean hasTimeForReply(Event e, long until) {
        return e.time() < until - Duration.ofMillis(20).toNanos();
    }

    private static boolean speaksUnasked(Turn turn) {
        return turn.trigger().kind() == Kind.FIRE && turn.has(Kind.SEND);
    }

    private static boolean carries(Event e, String note) {
        return e.payload().contains('"' + note + '"');
    }
}
