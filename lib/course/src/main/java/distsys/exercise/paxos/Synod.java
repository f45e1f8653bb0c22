package distsys.exercise.paxos;

import distsys.algo.paxos.Member;
import distsys.judge.grade.Trial;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.FaultModel;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.MessageText;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A run of several members: which values were proposed, accepted and called chosen in it. */
final class Synod {

    static final Duration END = Duration.ofSeconds(4);
    /** A run of the search goes on for this long after its last fault, so that what was held back can do its harm. */
    private static final Duration AFTERMATH = Duration.ofSeconds(1);
    /** Fast enough to fit a whole attempt between two others; ordinary; and so uneven that messages often overtake each other. */
    private static final List<Distribution> LATENCIES = List.of(
            Distribution.uniform(Duration.ofNanos(100_000), Duration.ofNanos(500_000)),
            Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(5)), Distribution.logNormal(Duration.ofMillis(2), 2));

    /** Something that a member did about a value. @param what after the member's name: {@code said that “n0” is chosen} */
    record Deed(String value, Event event, String what) {
        /** {@code 15 ms n1 said that “n0” is chosen}. */
        String told() {
            return Times.text(event.time()) + " " + event.node() + " " + what;
        }
    }

    /**
     * A member has said that a value is chosen.
     *
     * @param proposed whether any member was to get it chosen until then
     * @param backed   whether a majority had accepted it then, in one ballot
     */
    record Claim(Deed deed, boolean proposed, boolean backed) {}

    private record Vote(String ballot, String value) {}

    final Trace trace;
    final List<Claim> claims = new ArrayList<>();
    /** Each value that a majority accepted in one ballot, whether any member knows of it or not. */
    final List<Deed> choices = new ArrayList<>();
    /** Two values that were asked for in the same ballot; empty if there are none. */
    List<Deed> clash = List.of();
    /** A request for promises, and the same proposer's new attempt in that ballot after a crash; empty if there is none. */
    List<Deed> reuse = List.of();
    /** Whether the run was cut because the members talk without end. */
    final boolean endless;

    private final Set<String> proposed = new HashSet<>();
    /** By ballot: the first request to accept a value in it. All these are looked up, never iterated. */
    private final Map<String, Deed> asked = new HashMap<>();
    /** By member and ballot: its first request for promises in it. */
    private final Map<String, Deed> begun = new HashMap<>();
    /** Ballots in which the proposer sends itself its request; in others it may accept without a message. */
    private final Set<String> toItself = new HashSet<>();
    /** By acceptor and ballot: the value that it was last asked to accept. */
    private final Map<String, String> heard = new HashMap<>();
    private final Map<Vote, Set<NodeId>> accepted = new HashMap<>();
    /** By member: the event with which it came back last. */
    private final Map<NodeId, Long> restarted = new HashMap<>();

    private Synod(Outcome<Node<?>> outcome) {
        trace = outcome.trace();
        endless = outcome.ending() == Outcome.Ending.BUDGET;
        for (Event e : trace.events()) {
            switch (e.kind()) {
                case FIRE -> proposed.add(e.node().name());                 // a member's only timer: it proposes its name
                case SEND, DELIVER -> message(e, e.message());
                case RESTART -> restarted.put(e.node(), e.seq());
                case LOG -> claim(e, LogLine.of(e).text());
                default -> { }
            }
        }
    }

    private void message(Event e, MessageText message) {
        if (!message.has("ballot")) return;
        String ballot = ballot(message);
        boolean sent = e.kind() == Kind.SEND;
        if (message.type().equals("Prepare") && sent) {
            prepare(e, ballot);
        } else if (message.type().equals("Accept") && message.has("value")) {
            if (sent) ask(e, ballot, message.text("value"));
            else heard.put(e.node() + " " + ballot, message.text("value"));
        } else if (message.type().equals("Accepted") && sent) {
            accept(e, ballot);
        }
    }

    /** As the lesson writes a ballot: {@code 2.n1}. */
    static String ballot(MessageText message) {
        MessageText ballot = message.part("ballot");
        return ballot.has("round") && ballot.has("by") ? ballot.text("round") + "." + ballot.text("by") : ballot.type();
    }

    private void prepare(Event e, String ballot) {
        Deed before = begun.putIfAbsent(e.node() + " " + ballot, new Deed(ballot, e, "began an attempt in ballot " + ballot));
        if (before == null || !reuse.isEmpty()) return;
        if (before.event().seq() > restarted.getOrDefault(e.node(), -1L)) return;
        reuse = List.of(before, new Deed("", e, "began a new attempt in the same ballot, after a crash"));
    }

    private void ask(Event e, String ballot, String value) {
        var deed = new Deed(value, e, "asked for " + quoted(value) + " in ballot " + ballot);
        Deed first = asked.putIfAbsent(ballot, deed);
        if (first != null && !first.value().equals(value) && clash.isEmpty()) clash = List.of(first, deed);
        if (e.from().equals(e.to())) toItself.add(ballot);
    }

    private void accept(Event e, String ballot) {
        String value = heard.get(e.node() + " " + ballot);
        if (value == null) return;
        Set<NodeId> by = accepted.computeIfAbsent(new Vote(ballot, value), _ -> new TreeSet<>());
        if (!by.add(e.node()) || by.size() != majority()) return;
        choices.add(new Deed(value, e, "accepted " + quoted(value) + " in ballot " + ballot + ", which made a majority"));
    }

    private void claim(Event e, String line) {
        if (!line.startsWith(Member.CHOSEN)) return;
        String value = line.substring(Member.CHOSEN.length());
        boolean backed = accepted.entrySet().stream().anyMatch(a -> a.getKey().value().equals(value) && backs(a.getKey(), a.getValue()));
        claims.add(new Claim(new Deed(value, e, "said that " + quoted(value) + " is chosen"), proposed.contains(value), backed));
    }

    private boolean backs(Vote vote, Set<NodeId> by) {
        NodeId proposer = asked.get(vote.ballot()).event().node();
        boolean silently = !toItself.contains(vote.ballot()) && !by.contains(proposer);
        return by.size() + (silently ? 1 : 0) >= majority();
    }

    private static String quoted(String value) {
        return "“" + value + "”";
    }

    private int majority() {
        return trace.nodes().size() / 2 + 1;
    }

    static Synod of(Trial<Member> trial, Ordeal ordeal) {
        return trial.once(ordeal,
                () -> new Synod(trial.run(ordeal.applyTo(trial.settings()), Collections.nCopies(ordeal.servers, trial.nodes()))));
    }

    static Synod of(Trial<Member> trial, Scene scene) {
        return new Synod(trial.run(scene.applyTo(trial.settings()), Collections.nCopies(scene.servers, trial.nodes())));
    }

    /** Of proposers that restart again and again, while replies to their earlier attempts are on their way. */
    static Synod restless(Trial<Member> trial) {
        return trial.once("restless", () -> new Synod(trial.run(trial.settings().withUntil(END)
                .withLatency(Distribution.exponential(Duration.ofMillis(1), Duration.ofMillis(8)))
                .withFaults(Trouble.restless(trial.draws(7))), trial.nodes())));
    }

    /** A run of the fault search. Only safety can be judged: it may end before a patient answer has chosen. */
    static Synod searched(Trial<Member> trial) {
        Keyed draws = trial.draws(0);
        int servers = draws.chance(0.7) ? 3 : trial.size();
        trial.underFaults(FaultModel.among(servers).recoveringWithin(AFTERMATH));
        return new Synod(trial.run(trial.settings().withLatency(draws.pick(LATENCIES)), Collections.nCopies(servers, trial.nodes())));
    }

    /** Of members to whom nothing happens, or of such that suffer everything that Paxos has to bear. */
    static Synod of(Trial<Member> trial, boolean rough) {
        return trial.once("synod " + rough, () -> {
            Settings settings = trial.settings().withUntil(END);
            if (!rough) return new Synod(trial.run(settings, trial.nodes()));
            if (trial.draws(1).chance(0.15)) {
                var late = Trouble.late(trial.size(), of(trial, false).trace, trial.draws(3));
                return new Synod(trial.run(settings.withLatency(Distribution.constant(Trouble.LINK)).withFaults(late), trial.nodes()));
            }
            if (trial.draws(4).chance(0.1)) {
                var faults = Trouble.brokenOff(trial.size(), of(trial, false).trace, trial.draws(5));
                return new Synod(trial.run(settings.withLatency(Distribution.constant(Trouble.LINK)).withFaults(faults), trial.nodes()));
            }
            return new Synod(trial.run(settings.withLatency(Distribution.exponential(Duration.ofMillis(1), Duration.ofMillis(12)))
                    .withFaults(Trouble.drawn(trial.size(), trial.length(), trial.draws(2))), trial.nodes()));
        });
    }
}
