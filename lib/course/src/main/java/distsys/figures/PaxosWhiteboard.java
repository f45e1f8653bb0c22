package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;

import distsys.Run;
import distsys.figures.PaxosFigures.Proposal;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.Shown;
import distsys.see.StateTimeline;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.MessageText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Paxos with only some of its rules, in a run whose author says which requests arrive. The steps
 * run in the simulator, so the picture follows a reader's edits. Each method returns a new copy.
 */
public final class PaxosWhiteboard implements Shown {

    private static final List<String> ACCEPTORS = List.of("A", "B", "C");
    private static final List<String> PROPOSERS = List.of("P", "Q", "R", "S");
    private static final int MAJORITY = 2, STEP_MS = 12, LATENCY_MS = 5;
    private static final String CHOSEN = " is chosen", REFUSES = "refuses ";

    private enum Verb { PREPARE, ACCEPT, RESTART }

    /** @param ballot the new ballot, if the step starts one; otherwise 0 */
    private record Step(Verb verb, String node, List<String> reached, int ballot) {}

    private record Rules(List<Integer> numbers, boolean votesOnce) {
        boolean has(int rule) {
            return numbers.contains(rule);
        }
    }

    private record Prepare(int ballot) {}

    private record Promise(int ballot, Proposal vote) {}

    private record Accept(Proposal proposal) {}

    private record Accepted(int ballot) {}

    private final Rules rules;
    private final List<Step> steps;
    private Run<Node<?>> run;

    private PaxosWhiteboard(Rules rules, List<Step> steps) {
        this.rules = rules;
        this.steps = steps;
    }

    static PaxosWhiteboard following(int... rules) {
        var numbers = Arrays.stream(rules).boxed().toList();
        return new PaxosWhiteboard(new Rules(numbers, false), List.of());
    }

    /** Each acceptor refuses every proposal after its first. */
    public PaxosWhiteboard votingOnce() {
        return new PaxosWhiteboard(new Rules(rules.numbers(), true), steps);
    }

    /** The proposer starts the next ballot, and its Prepare reaches acceptors such as "A B". */
    public PaxosWhiteboard prepare(String proposer, String reached) {
        return request(Verb.PREPARE, proposer, reached, nextBallot());
    }

    /** The proposer's Accept reaches these acceptors. If it has no ballot, it takes the next. */
    public PaxosWhiteboard accept(String proposer, String reached) {
        return request(Verb.ACCEPT, proposer, reached, takesPart(proposer) ? 0 : nextBallot());
    }

    /** The acceptor crashes, and comes back without its promise and its vote. */
    public PaxosWhiteboard restart(String acceptor) {
        return then(new Step(Verb.RESTART, oneOf(ACCEPTORS, acceptor), List.of(), 0));
    }

    /** The values that a majority has accepted in one ballot, earliest first. */
    public List<String> chosen() {
        return choices().stream().map(PaxosWhiteboard::drinkIn).distinct().toList();
    }

    /** How often an acceptor has refused a proposal. */
    public int refusals() {
        return logged(REFUSES).size();
    }

    private PaxosWhiteboard request(Verb verb, String proposer, String reached, int ballot) {
        List<String> names = Stream.of(reached.strip().split(" +"))
                .map(name -> oneOf(ACCEPTORS, name)).distinct().toList();
        return then(new Step(verb, oneOf(PROPOSERS, proposer), names, ballot));
    }

    private static String oneOf(List<String> names, String name) {
        if (names.contains(name)) return name;
        throw new IllegalArgumentException(
                "Choose from " + String.join(", ", names) + ", not \"" + name + "\".");
    }

    private PaxosWhiteboard then(Step step) {
        return new PaxosWhiteboard(rules, Stream.concat(steps.stream(), Stream.of(step)).toList());
    }

    private int nextBallot() {
        return 1 + steps.stream().mapToInt(Step::ballot).max().orElse(0);
    }

    private boolean takesPart(String node) {
        return steps.stream().anyMatch(step -> step.node().equals(node));
    }

    private static int startOf(int step) {
        return 1 + step * STEP_MS;
    }

    private Run<Node<?>> run() {
        if (run != null) return run;
        Rules inForce = rules;
        List<Step> script = steps;
        var nodes = cluster(ACCEPTORS.size(), () -> new Acceptor(inForce))
                .with(PROPOSERS.size(), () -> new Proposer(inForce, script))
                .names(PaxosFigures.letters(ACCEPTORS.size(), PROPOSERS.size()))
                .latency(constant(ms(LATENCY_MS)));
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i).verb() != Verb.RESTART) continue;
            nodes = nodes.crash(ACCEPTORS.indexOf(steps.get(i).node()), ms(startOf(i)),
                    ms(startOf(i + 1) - 2));
        }
        run = nodes.run();
        return run;
    }

    private List<Event> logged(String words) {
        return run().trace().ofKind(Kind.LOG).stream().filter(e -> e.payload().contains(words))
                .toList();
    }

    private List<Event> choices() {
        return logged(CHOSEN);
    }

    private static String drinkIn(Event choice) {
        return LogLine.of(choice).text().replace(CHOSEN, "");
    }

    private StateTimeline picture() {
        List<String> chosen = chosen();
        StateTimeline lanes = run().timeline().rows(rows()).states("{status}")
                .messages(e -> inWords(e.message())).follow(drinks())
                .between(ms(0), ms(startOf(steps.size() + 1) + 2))
                .title(PaxosFigures.outcome(chosen)).subtitle(subtitle());
        for (Event refusal : logged(REFUSES)) {
            lanes = lanes.mark(e -> e.seq() == refusal.seq(), LogLine.of(refusal).text());
        }
        if (chosen.size() < 2) return lanes;
        return lanes.violation(e -> e.kind() == Kind.LOG
                && e.payload().contains(chosen.get(1) + CHOSEN), "a second value");
    }

    /** A proposer that talks to A is drawn above the acceptors, so that arrows cross few bars. */
    private String[] rows() {
        List<String> above = PROPOSERS.stream().filter(name -> steps.stream()
                .anyMatch(step -> step.node().equals(name) && step.reached().contains("A")))
                .toList();
        List<String> below = PROPOSERS.stream()
                .filter(name -> takesPart(name) && !above.contains(name)).toList();
        return Stream.of(above, ACCEPTORS, below).flatMap(List::stream).toArray(String[]::new);
    }

    private String[] drinks() {
        return Stream.of("tea", "coffee", "juice").limit(takesPart("R") ? 3 : 2)
                .toArray(String[]::new);
    }

    private String subtitle() {
        if (rules.votesOnce()) return "each acceptor votes only once; replies are not drawn";
        List<String> numbers = rules.numbers().stream().map(String::valueOf).toList();
        return (numbers.isEmpty() ? "no rules" : "with rules " + String.join(", ", numbers))
                + "; a reply is drawn only if it reports a vote";
    }

    private static String inWords(MessageText message) {
        return switch (message.type()) {
            case "Prepare" -> "prepare " + message.number("ballot");
            case "Accept" -> PaxosFigures.inWords(message.part("proposal")) + "?";
            case "Promise" -> message.part("vote").has("ballot")
                    ? PaxosFigures.inWords(message.part("vote")) : "";
            default -> "";
        };
    }

    @Override public String text() {
        return picture().text();
    }

    @Override public String html() {
        return picture().html();
    }

    @Override public byte[] png() {
        return picture().png();
    }

    @Override public String toString() {
        return text();
    }

    private static final class Acceptor extends Node<Object> {

        private final Rules rules;
        private int promised;
        private Proposal vote;
        private String status;

        Acceptor(Rules rules) {
            this.rules = rules;
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Prepare(int ballot) && ballot >= promised) {
                if (rules.has(3)) promised = ballot;
                send(from, new Promise(ballot, vote));
            }
            if (message instanceof Accept(Proposal proposal)) consider(from, proposal);
            status = vote != null ? vote.toString() : promised > 0 ? "promised " + promised : null;
        }

        private void consider(NodeId from, Proposal proposal) {
            if (rules.has(3) && proposal.ballot() < promised || rules.votesOnce() && vote != null) {
                log(REFUSES + proposal);
                return;
            }
            if (rules.has(5)) promised = Math.max(promised, proposal.ballot());
            vote = proposal;
            send(from, new Accepted(proposal.ballot()));
        }
    }

    private static final class Proposer extends Node<Object> {

        private record Turn(int number) {}

        private final Rules rules;
        private final List<Step> steps;
        private final List<NodeId> accepted = new ArrayList<>();
        private int ballot, promises;
        private Proposal adopted, proposal;
        private String status;

        Proposer(Rules rules, List<Step> steps) {
            this.rules = rules;
            this.steps = steps;
        }

        @Override protected void start() {
            for (int i = 0; i < steps.size(); i++) {
                if (steps.get(i).node().equals(id().name())) after(ms(startOf(i)), new Turn(i));
            }
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Turn(int number) -> take(steps.get(number));
                case Promise(_, Proposal vote) -> hear(vote);
                case Accepted _ when !accepted.contains(from) -> count(from);
                default -> {}
            }
        }

        private void take(Step step) {
            if (step.ballot() > 0) begin(step.ballot());
            if (step.verb() == Verb.PREPARE) {
                tell(step, new Prepare(ballot));
            } else if (rules.has(1) && promises < MAJORITY) {
                status = "has no majority";
            } else {
                if (proposal == null) proposal = new Proposal(ballot, value());
                tell(step, new Accept(proposal));
            }
        }

        private void begin(int newBallot) {
            ballot = newBallot;
            promises = 0;
            adopted = null;
            proposal = null;
            accepted.clear();
        }

        private String value() {
            return rules.has(2) && adopted != null ? adopted.value()
                    : PaxosFigures.drink(PROPOSERS.indexOf(id().name()) + 1);
        }

        private void hear(Proposal vote) {
            promises++;
            if (vote == null) return;
            boolean isLower = adopted != null && vote.ballot() < adopted.ballot();
            if (!rules.has(4) || !isLower) adopted = vote;
        }

        private void count(NodeId acceptor) {
            accepted.add(acceptor);
            if (accepted.size() != MAJORITY) return;
            status = proposal.value() + CHOSEN;
            log(status);
        }

        private void tell(Step step, Object message) {
            for (String name : step.reached()) {
                send(members().get(ACCEPTORS.indexOf(name)), message);
            }
        }
    }
}
