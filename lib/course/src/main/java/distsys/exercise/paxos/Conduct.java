package distsys.exercise.paxos;

import distsys.exercise.paxos.Synod.Deed;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Trace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Whether the servers of a run keep the rules of the two phases. A broken rule leads to two chosen values in few runs only, but it shows
 * in many. Only what safety needs is demanded, so a proposer may count itself without a message, and may use any majority of its promises.
 */
final class Conduct {

    private static final String BROKEN_PROMISE = "An acceptor accepts a ballot that it had to ignore.";
    private static final String PASSED_OVER = "A vote is passed over.";
    private static final String SAME_ROUND = "Two ballots of the same round are confused.";
    private static final String ORDER = " Of two ballots with the same round, the one of the later server is the higher.";

    /** The first rule that was broken, and the events that show it. */
    record Breach(String headline, String told, List<Event> events) {
        /** Whether it is about the order of two ballots that differ only in their server. */
        boolean isTie() {
            return headline.equals(SAME_ROUND);
        }

        /** The headline, without blaming a tie. */
        String rule() {
            if (!isTie()) return headline;
            return events.getLast().type().equals("Accepted") ? BROKEN_PROMISE : PASSED_OVER;
        }
    }

    private record Attempt(long round, String by) implements Comparable<Attempt> {
        @Override public int compareTo(Attempt other) {
            return round != other.round ? Long.compare(round, other.round) : by.compareTo(other.by);
        }

        @Override public String toString() {
            return round + "." + by;
        }
    }

    private final List<NodeId> servers;
    private final int majority;
    /** By acceptor: the ballots that it has promised or accepted, and those that it has accepted. Looked up, never iterated. */
    private final Map<NodeId, TreeMap<Attempt, Deed>> bound = new HashMap<>(), votes = new HashMap<>();
    /** By ballot: the servers whose promise has arrived. */
    private final TreeMap<Attempt, Set<NodeId>> promised = new TreeMap<>();
    private final TreeMap<Attempt, String> asked = new TreeMap<>();
    /** By ballot: its proposer's own vote, as a later promise reported it. The proposer may have crashed before any Accept left. */
    private final Map<Attempt, String> reported = new TreeMap<>();
    /** The ballots whose proposer crashed on a promise. It may have saved a vote, which it then reads without sending itself a message. */
    private final Set<Attempt> interrupted = new TreeSet<>();

    private Conduct(List<NodeId> servers) {
        this.servers = servers;
        majority = servers.size() / 2 + 1;
    }

    /** Null if no rule is broken. */
    static Breach of(Trace trace) {
        var conduct = new Conduct(trace.nodes());
        Event handled = null;
        for (Event e : trace.events()) {
            if (e.kind().runsHandler()) handled = e;
            if (e.kind() == Kind.CRASH && handled != null && handled.node().equals(e.node())) conduct.crashedOn(handled);
            Breach breach = e.kind() == Kind.SEND || e.kind() == Kind.DELIVER ? conduct.message(e, e.message()) : null;
            if (breach != null) return breach;
        }
        return null;
    }

    private void crashedOn(Event handled) {
        Attempt ballot = handled.kind() == Kind.DELIVER && handled.type().equals("Promise") ? ballotOf(handled.message()) : null;
        if (ballot != null) interrupted.add(ballot);
    }

    /** Of a message or a vote; null if it has none. */
    private static Attempt ballotOf(MessageText text) {
        if (!text.has("ballot")) return null;
        MessageText part = text.part("ballot");
        return part.has("round") && part.has("by") ? new Attempt(part.number("round"), part.text("by")) : null;
    }

    private Breach message(Event e, MessageText message) {
        Attempt ballot = ballotOf(message);
        if (ballot == null) return null;
        boolean sent = e.kind() == Kind.SEND;
        if (message.type().equals("Promise")) {
            if (sent) entries(bound, e.node()).putIfAbsent(ballot, new Deed("", e, "promised ballot " + ballot));
            else promised.computeIfAbsent(ballot, _ -> new TreeSet<>()).add(e.from());
            if (sent && message.has("last")) report(e.node(), message.part("last"));
        }
        if (sent && message.type().equals("Accepted")) return accept(e, ballot);
        return sent && message.type().equals("Accept") && message.has("value") ? ask(e, ballot, message.text("value")) : null;
    }

    private void report(NodeId acceptor, MessageText vote) {
        Attempt ballot = ballotOf(vote);
        if (ballot != null && ballot.by().equals(acceptor.name()) && vote.has("value")) reported.putIfAbsent(ballot, vote.text("value"));
    }

    private Breach accept(Event e, Attempt ballot) {
        if (!asked.containsKey(ballot)) return null;
        var vote = new Deed(asked.get(ballot), e, "accepted “" + asked.get(ballot) + "” in ballot " + ballot);
        if (entries(votes, e.node()).putIfAbsent(ballot, vote) != null) return null;    // to repeat an old vote does no harm
        entries(bound, e.node()).putIfAbsent(ballot, vote);
        var higher = entries(bound, e.node()).higherEntry(ballot);
        if (higher == null) return null;
        if (entries(bound, e.node()).lastKey().round() == ballot.round()) {
            return breach(SAME_ROUND, higher.getValue(), vote, ORDER + " So this acceptor had to ignore " + ballot + ".");
        }
        return breach(BROKEN_PROMISE, higher.getValue(), vote, "");
    }

    private Breach ask(Event e, Attempt ballot, String value) {
        if (asked.putIfAbsent(ballot, value) != null) return null;
        var request = new Deed(value, e, "asked for “" + value + "” in ballot " + ballot);
        var quorum = new TreeSet<NodeId>(promised.getOrDefault(ballot, Set.of()));
        int arrived = quorum.size();
        quorum.add(e.node());
        if (quorum.size() < majority) {
            return new Breach("A proposer asks too early.", "At " + request.told() + ". Servers whose promise for this ballot had arrived: "
                    + arrived + ". A majority is " + majority + ".", List.of(e));
        }
        // The value is safe if a majority has not voted since it was last asked for: Lamport's condition P2c.
        Attempt last = lastAsked(value, ballot);
        if (isSafe(ballot, last, quorum)) return null;
        Deed passed = null;
        boolean tie = last != null;
        for (NodeId server : quorum) {
            var vote = voteBetween(last, ballot, server);
            if (vote == null) continue;
            tie = tie && vote.getKey().round() == last.round();
            if (passed == null || !server.equals(e.node())) passed = vote.getValue();
        }
        String why = " No majority of its promises allowed that: the value of this vote might have been chosen.";
        return tie ? breach(SAME_ROUND, passed, request, why + " The value asked for is that of ballot " + last + "." + ORDER)
                : breach(PASSED_OVER, passed, request, why);
    }

    /**
     * The highest ballot below {@code limit} in which this value was asked for; null if there is none. A ballot in which no Accept left
     * counts too, if its proposer may have voted for the value and the value was safe there.
     */
    private Attempt lastAsked(String value, Attempt limit) {
        var ballots = new TreeSet<>(asked.headMap(limit).keySet());
        ballots.addAll(promised.headMap(limit).keySet());
        Attempt last = null;
        for (Attempt ballot : ballots) {
            if (asked.containsKey(ballot) ? asked.get(ballot).equals(value) : isUnsentVote(ballot, value, last)) last = ballot;
        }
        return last;
    }

    private boolean isUnsentVote(Attempt ballot, String value, Attempt last) {
        if (reported.containsKey(ballot) ? !reported.get(ballot).equals(value) : !interrupted.contains(ballot)) return false;
        var quorum = new TreeSet<>(promised.get(ballot));
        servers.stream().filter(server -> server.name().equals(ballot.by())).forEach(quorum::add);
        return isSafe(ballot, last, quorum);
    }

    private boolean isSafe(Attempt ballot, Attempt last, Set<NodeId> quorum) {
        return quorum.stream().filter(server -> voteBetween(last, ballot, server) == null).count() >= majority;
    }

    /** The server's highest vote after {@code last}, which may be null, and before {@code ballot}; null if it has none. */
    private Map.Entry<Attempt, Deed> voteBetween(Attempt last, Attempt ballot, NodeId server) {
        var vote = entries(votes, server).lowerEntry(ballot);
        return vote == null || last != null && vote.getKey().compareTo(last) <= 0 ? null : vote;
    }

    private static Breach breach(String headline, Deed first, Deed second, String more) {
        return new Breach(headline, "At " + first.told() + ", and at " + second.told() + "." + more,
                List.of(first.event(), second.event()));
    }

    private static TreeMap<Attempt, Deed> entries(Map<NodeId, TreeMap<Attempt, Deed>> all, NodeId server) {
        return all.computeIfAbsent(server, _ -> new TreeMap<>());
    }
}
