package distsys.exercise.replica;

import distsys.model.NodeId;
import distsys.run.world.EventLog;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds a second vote, or a victory without a majority, without waiting for the rare election in
 * which that gives a term two leaders (§5.2). It reads only the skeleton's messages, in their usual
 * roles, and finds nothing in other designs.
 */
final class Ballots {

    private record Ballot(NodeId server, int term) {}

    private final Seen run;
    private final List<Event> events;
    /** The first vote that each server cast in each term. */
    private final Map<Ballot, Event> given = new HashMap<>();
    /** The others whose votes have reached each candidate. */
    private final Map<Ballot, Set<NodeId>> received = new HashMap<>();

    private Ballots(Seen run) {
        this.run = run;
        events = run.trace().events();
    }

    static Seen check(Seen run) {
        var ballots = new Ballots(run);
        Event trigger = null;
        for (Event e : run.outline()) {
            if (e.kind().runsHandler()) trigger = e;
            if (!run.isServer(e.node())) continue;
            if (e.kind() == Kind.SEND) ballots.sent(trigger, e);
            if (e.kind() == Kind.DELIVER) ballots.delivered(e);
            if (Seen.term(e) > 0) ballots.won(trigger, e);
        }
        return run;
    }

    /** Most messages are heartbeats, whose text need not be written. */
    private Rpc read(Event e, String type) {
        int index = (int) e.seq();
        return EventLog.typeOf(events, index).equals(type) ? Rpc.of(events.get(index)) : Rpc.OTHER;
    }

    private void sent(Event trigger, Event send) {
        Rpc vote = read(send, "Vote");
        if (!vote.agrees() || vote.term() <= 0) return;
        // A pre-vote promises nothing, and may be granted with the same message.
        if (read(trigger, "RequestVote").term() != vote.term()) return;
        if (!trigger.from().equals(send.to())) return;
        Event first = given.putIfAbsent(new Ballot(send.node(), vote.term()), send);
        if (first == null || first.to().equals(send.to())) return;
        String detail = "%s voted for %s at %s, and for %s at %s, both in term %d.".formatted(
                send.node(), first.to(), Claims.at(first), send.to(), Claims.at(send), vote.term());
        Event before = events.get((int) first.seq()), again = events.get((int) send.seq());
        throw Claims.shown("two-votes-one-term", "A server votes twice in one term.",
                        detail + " Both candidates could win.", run, before, again)
                .because(before, send.node() + " voted for " + first.to() + ".")
                .because(again, "It voted for " + send.to() + " in the same term.");
    }

    private void delivered(Event arrival) {
        Rpc vote = read(arrival, "Vote");
        if (!vote.agrees()) return;
        received.computeIfAbsent(new Ballot(arrival.node(), vote.term()), _ -> new HashSet<>())
                .add(arrival.from());
    }

    private void won(Event trigger, Event line) {
        Rpc vote = read(trigger, "Vote");
        if (!vote.agrees() || vote.term() != Seen.term(line)) return;
        var voters = new HashSet<>(received.get(new Ballot(line.node(), vote.term())));
        voters.add(line.node());
        if (voters.size() > run.size() / 2 || !hearsOnlyTheSkeleton(line)) return;
        String count = "%d of the %d servers".formatted(voters.size(), run.size());
        throw Claims.shown("win-without-majority", "An election is won without a majority.",
                        "At %s %s won term %d, but only %s had voted for it, itself included."
                                .formatted(Claims.at(line), line.node(), vote.term(), count),
                        run, line)
                .because(line, "It had the votes of only " + count + " in this term.");
    }

    /** Otherwise a message that we cannot read may have carried votes. */
    private boolean hearsOnlyTheSkeleton(Event win) {
        return events.stream().limit(win.seq())
                .filter(e -> e.kind() == Kind.DELIVER && e.node().equals(win.node()))
                .filter(e -> run.isServer(e.from()) && !e.type().equals("InstallSnapshot"))
                .allMatch(e -> Rpc.of(e) != Rpc.OTHER);
    }
}
