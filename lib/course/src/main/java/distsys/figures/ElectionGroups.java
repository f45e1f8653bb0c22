package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;

import distsys.Run;
import distsys.algo.raft.Raft;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.canvas.Icon;
import distsys.see.interactive.Groups;
import distsys.see.interactive.Groups.Group;
import distsys.see.interactive.Groups.Outcome;
import distsys.see.interactive.Groups.Pick;
import distsys.see.scene.Caption;
import distsys.trace.Kind;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The picture of "Raft election" in which the reader tries to elect two leaders in one term. */
public final class ElectionGroups {

    private static final List<String> VOTERS = List.of("n1", "n2", "n3");
    private static final List<String> CANDIDATES = List.of("n0", "n4");
    private static final String RULE = "one vote per term";

    private ElectionGroups() {}

    /** The course's Raft, in which n0 and n4 time out together. */
    private static final class Voter extends Raft {

        private final boolean votesOnce;

        Voter(boolean votesOnce) {
            this.votesOnce = votesOnce;
        }

        @Override protected void start() {
            if (CANDIDATES.contains(id().name())) receive(id(), new Election());
        }

        @Override protected boolean grantsVote(int term, int currentTerm, NodeId votedFor,
                                               NodeId candidate, boolean isUpToDate) {
            return super.grantsVote(term, currentTerm, votesOnce ? votedFor : null, candidate,
                    isUpToDate);
        }
    }

    /** Runs the course's Raft, since the lesson shows the picture before its own server. */
    public static Groups twoCandidates() {
        return twoCandidates(Voter::new);
    }

    /**
     * Runs an election for every two groups of voters.
     *
     * @param server is told whether it votes only once per term; it has the field role, and starts
     *               an election immediately if it is n0 or n4
     */
    public static Groups twoCandidates(Function<Boolean, Node<?>> server) {
        return Groups.of(VOTERS,
                        new Group("candidate n0", Icon.SERVER, "is asked", List.of(0, 1)),
                        new Group("candidate n4", Icon.SERVER, "is asked", List.of(1, 2)),
                        pick -> outcome(pick, election(pick, server)))
                .choice(RULE, "on", "off")
                .title("Can you elect two leaders in one term?")
                .subtitle("Each candidate has its own vote, and needs 3 of the 5. Tick the voters "
                        + "that its request reaches. n0's request arrives first.");
    }

    private static Fault cutOff(int candidate, List<Integer> group) {
        List<Integer> others = Stream.of(0, 1, 2, 3, 4)
                .filter(server -> server != candidate && !group.contains(server - 1)).toList();
        return new Fault.Cut(ms(0), null, List.of(candidate), others, false);
    }

    /** Ends when the votes are in, before a winner's heartbeat can discourage its rival. */
    private static Run<?> election(Pick pick, Function<Boolean, Node<?>> server) {
        boolean votesOnce = pick.setting().choice(RULE).equals("on");
        return cluster(5, () -> server.apply(votesOnce)).latency(constant(ms(5)))
                .fault(cutOff(0, pick.first()), cutOff(4, pick.second()),
                        new Fault.Lag(ms(0), ms(1), List.of(4), List.of(1, 2, 3), ms(1)))
                .withoutFields().run(ms(13));
    }

    /** Raft replies yes or no, whereas the lesson's server sends a Vote or nothing. */
    private static boolean votes(Run<?> run, String voter, String candidate) {
        return run.trace().ofKind(Kind.DELIVER).stream()
                .filter(e -> e.from().name().equals(voter) && e.to().name().equals(candidate))
                .anyMatch(e -> e.type().equals("Vote") || e.type().equals("RequestVoteReply")
                        && e.message().text("voteGranted").equals("true"));
    }

    private static boolean leads(Run<?> run, String candidate) {
        Node<?> node = run.node(Integer.parseInt(candidate.substring(1)));
        return NodeFields.text(node, "role").orElse("").contains("LEADER");
    }

    private static String tally(Run<?> run, String candidate) {
        long count = 1 + VOTERS.stream().filter(voter -> votes(run, voter, candidate)).count();
        return count + " of 5 votes" + (leads(run, candidate) ? ": leader" : "");
    }

    private static String ballot(Run<?> run, Pick pick, int voter) {
        List<String> chosen = CANDIDATES.stream()
                .filter(candidate -> votes(run, VOTERS.get(voter), candidate)).toList();
        if (chosen.isEmpty()) return "not asked";
        if (chosen.size() == 2) return "yes to both";
        return "yes\u00a0to\u00a0" + chosen.getFirst()
                + (pick.shared().contains(voter) ? ", no\u00a0to\u00a0n4" : "");
    }

    private static Outcome outcome(Pick pick, Run<?> run) {
        return new Outcome(caption(pick, run), tally(run, "n0"), tally(run, "n4"),
                Stream.of(0, 1, 2).map(voter -> ballot(run, pick, voter)).toList());
    }

    private static Caption caption(Pick pick, Run<?> run) {
        List<String> leaders = CANDIDATES.stream().filter(name -> leads(run, name)).toList();
        if (leaders.isEmpty()) {
            return Caption.open("A split vote: term 1 has no leader.",
                    "Neither candidate has three votes. They will time out and try again.");
        }
        if (leaders.size() == 2) {
            return Caption.bad("Two leaders in term 1.",
                    "Two majorities take six votes. There are only five servers, but "
                            + shared(pick) + " voted twice.");
        }
        boolean couldBothWin = pick.first().size() >= 2 && pick.second().size() >= 2;
        return Caption.good("One leader: " + leaders.getFirst() + ".", couldBothWin
                ? "Both reach a majority, so their groups overlap. By the time n4 asks, "
                        + shared(pick) + " already voted for n0."
                : "Its rival reaches too few voters to get three votes.");
    }

    /** The voters in both groups, with the verb that suits their number. */
    private static String shared(Pick pick) {
        List<String> names = pick.shared().stream().map(VOTERS::get).toList();
        return switch (names.size()) {
            case 1 -> names.getFirst() + " has";
            case 2 -> String.join(" and ", names) + " have";
            default -> "all three voters have";
        };
    }
}
