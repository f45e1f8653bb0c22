package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;

import distsys.Exploration;
import distsys.Run;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.Grid;
import distsys.see.Shown;
import distsys.see.StateTimeline;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The pictures of "Paxos". */
public final class PaxosFigures {

    private PaxosFigures() {}

    /** A ballot with its value. */
    public record Proposal(int ballot, String value) {
        @Override public String toString() {
            return ballot + ": " + value;
        }
    }

    /** The value that the proposer of this ballot wants. */
    public static String drink(int ballot) {
        return List.of("tea", "coffee", "juice", "milk").get((ballot - 1) % 4);
    }

    /** Says yes to whoever asks. P and Q each ask two of the three voters. */
    private static final class PlainVote extends Node<Object> {

        record Campaign(String drink, List<NodeId> voters) {}

        record Ask(String drink) {}

        record Yes(String drink) {}

        private String vote;
        private String winner;
        private int yeses;

        @Override protected void start() {
            if (id().name().equals("P")) after(ms(1), new Campaign("tea", members().subList(1, 3)));
            if (id().name().equals("Q")) {
                after(ms(16), new Campaign("coffee", members().subList(2, 4)));
            }
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Campaign campaign) {
                for (NodeId voter : campaign.voters()) send(voter, new Ask(campaign.drink()));
            }
            if (message instanceof Ask(String drink)) {
                vote = drink;
                send(from, new Yes(drink));
            }
            if (message instanceof Yes(String drink) && ++yeses == 2) {
                winner = drink;
                log(drink);
            }
        }
    }

    /** A plain majority vote, which two values win. */
    public static StateTimeline twoWinners() {
        return cluster(5, PlainVote::new).names("P", "A", "B", "C", "Q").latency(constant(ms(5)))
                .run().timeline().states("{winner} has won | {vote}")
                .message("Ask", "{drink}?").message("Yes", "yes")
                .follow("tea", "coffee").between(ms(0), ms(40))
                .violation(e -> e.kind() == Kind.LOG && e.payload().contains("coffee"),
                        "a second winner")
                .title("Tea wins a majority, and so does coffee")
                .subtitle("P reaches A and B; Q reaches B and C");
    }

    /** Three acceptors, A to C, and proposers from P to S, which follow only these rules. */
    public static PaxosWhiteboard whiteboard(int... rules) {
        return PaxosWhiteboard.following(rules);
    }

    static String outcome(List<String> chosen) {
        return switch (chosen.size()) {
            case 0 -> "No value is chosen";
            case 1 -> "Only " + chosen.getFirst() + " is chosen";
            default -> "More than one value is chosen: " + String.join(" and ", chosen);
        };
    }

    /** Names from A on for the acceptors, and from P on for the proposers. */
    public static String[] letters(int acceptors, int proposers) {
        return IntStream
                .concat(IntStream.range('A', 'A' + acceptors),
                        IntStream.range('P', 'P' + proposers))
                .mapToObj(Character::toString).toArray(String[]::new);
    }

    /** Phase 1 is grey, since it carries no value. Phase 2 has the colour of its drink. */
    public static StateTimeline twoPhases(Run<?> run) {
        String[] proposersFirst = run.trace().nodes().stream().map(NodeId::name)
                .sorted(Comparator.comparing(name -> name.compareTo("P") < 0))
                .toArray(String[]::new);
        return run.timeline().rows(proposersFirst)
                .states("learned {learned} | {vote.ballot}: {vote.value}")
                .afterSending("Prepare", "phase 1: collects promises")
                .afterSending("Promise", "promised {ballot}")
                .afterSending("Accept", "phase 2: collects votes for {proposal.value}")
                .message("Prepare", "Prepare {ballot}").message("Promise", "Promise")
                .message("Accept", "Accept {proposal.ballot}: {proposal.value}")
                .message("Accepted", "Accepted").follow("tea", "coffee")
                .between(ms(0), Duration.ofNanos(run.trace().end()).plusMillis(5))
                .title("The two phases of Paxos")
                .subtitle("one round trip for promises, and one for votes");
    }

    static String inWords(MessageText proposal) {
        if (!proposal.has("ballot")) return "no vote";
        return proposal.number("ballot") + ": " + proposal.text("value");
    }

    /** A counterexample, with one row per ballot, or else the verdict. */
    public static Shown byBallot(Exploration<?> search) {
        if (search.hasError() || !search.hasViolation()) return search.verdict();
        var trace = search.trace("at most one value is chosen");
        var heads = List.of("promises, in order of arrival", "proposes", "accepted by");
        Grid grid = Grid.of("More than one value is chosen",
                "a shortest run that goes wrong, ballot by ballot").heads("proposer", heads);
        int acceptors = (int) trace.nodes().stream()
                .takeWhile(node -> !node.name().equals("P")).count();
        for (NodeId proposer : trace.nodes().subList(acceptors, trace.nodes().size())) {
            String heard = trace.ofKind(Kind.DELIVER, "Promise").stream()
                    .filter(e -> e.to().equals(proposer))
                    .map(e -> e.from().name() + " (" + inWords(e.message().part("vote")) + ")")
                    .collect(Collectors.joining(", then "));
            String proposal = trace.ofKind(Kind.SEND, "Accept").stream()
                    .filter(e -> e.from().equals(proposer))
                    .map(e -> inWords(e.message().part("proposal"))).findFirst().orElse("nothing");
            var yes = trace.ofKind(Kind.SEND, "Accepted").stream()
                    .filter(e -> e.to().equals(proposer)).map(e -> e.from().name()).toList();
            String result = yes.isEmpty() ? "no acceptor"
                    : String.join(" and ", yes) + (yes.size() > acceptors / 2 ? ": chosen" : "");
            grid = grid.row(proposer.name(),
                    Stream.of(heard, proposal, result).map(Grid.Cell::wide).toList());
        }
        return grid;
    }
}
