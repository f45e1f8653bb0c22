package distsys.problems.kinds;

import static distsys.problems.kinds.VotingStart.PROCESSES;
import static distsys.problems.kinds.VotingStart.others;
import static distsys.problems.kinds.VotingStart.valence;

import distsys.problems.kinds.VotingStart.Rule;
import distsys.see.problem.Choice;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Which starts are bivalent, which deliveries settle the outcome, and what can a crash or a delay
 * do (Fischer, Lynch and Paterson 1985, §3, lemmas 2 and 3)? The protocol never disagrees, so that
 * "bivalent" means what it does in the lesson. It pays with termination.
 */
public final class FlpValence implements Generator<FlpValence.Instance> {

    /** Equal inputs are left out, because validity alone settles them. */
    private static final List<List<Integer>> MIXED_INPUTS = IntStream.range(1, 7)
            .mapToObj(bits -> List.of(bits >> 2 & 1, bits >> 1 & 1, bits & 1)).toList();

    /**
     * @param compared the inputs that the first part offers
     * @param inputs   those of the other parts; not among the former, which they would give away
     * @param isHasty  whether the last option is about processes that never wait for a third vote
     */
    record Instance(List<Rule> rules, List<List<Integer>> compared, List<Integer> inputs,
            boolean isHasty) {}

    @Override public Instance draw(Random random) {
        List<Rule> rules = PROCESSES.stream().map(_ -> Lists.pick(List.of(Rule.values()), random))
                .toList();
        List<List<Integer>> inputs = Lists.shuffled(MIXED_INPUTS, random);
        return new Instance(rules, inputs.subList(0, 3), inputs.getLast(), random.nextBoolean());
    }

    @Override public Optional<Problem> pose(Instance it) {
        var start = new VotingStart(it.rules, it.inputs);
        List<VotingStart> compared = it.compared.stream()
                .map(inputs -> new VotingStart(it.rules, inputs)).toList();
        // Defeats both "mixed inputs are bivalent" and "the majority of the inputs wins".
        boolean startsDiffer = isMixed(compared.stream().map(VotingStart::isBivalent).toList());
        // Defeats both "by FLP, any crash blocks" and "two of three can always decide".
        boolean crashesDiffer = isMixed(PROCESSES.stream().map(start::blocksWithout).toList());
        if (!start.isBivalent() || !startsDiffer || !crashesDiffer) return Optional.empty();

        var rows = new ArrayList<List<?>>();
        rows.add(List.of("process", "votes for"));
        PROCESSES.forEach(process -> rows.add(List.of(name(process), it.rules.get(process).words)));
        return Optional.of(new Problem()
                .tell("Processes A, B and C each have an input, 0 or 1, and send it to the other "
                        + "two. Messages may take any time and overtake each other, but each one "
                        + "arrives unless its receiver crashes. At most one process crashes, and "
                        + "there are no timeouts.")
                .tell("Vote.", "When a process first receives an input, it compares that with its "
                        + "own, votes as the table says, and sends its vote to the other two. It "
                        + "ignores the second input that it receives.")
                .show(Figure.table(rows))
                .tell("Decide.", "A process decides a value as soon as it knows of two votes for "
                        + "it. Its own vote counts.")
                .tell("A configuration is bivalent if both 0 and 1 can still be decided from it.")
                .ask(starts(compared)).ask(deliveries(start)).ask(failures(start, it.isHasty)));
    }

    private static boolean isMixed(List<Boolean> answers) {
        return answers.contains(true) && answers.contains(false);
    }

    private static Choice starts(List<VotingStart> starts) {
        Choice part = Choice.all("For which of these inputs of A, B and C is the start bivalent?");
        for (VotingStart start : starts) {
            part.option(start.toString(), start.isBivalent(),
                    "With the inputs " + start + ": " + prospects(start.votes()));
        }
        return part;
    }

    private static Choice deliveries(VotingStart start) {
        Choice part = Choice.all("From now on, the inputs of A, B and C are " + start
                + ". This start is bivalent. Which of these, as the very first delivery, settles "
                + "the outcome, so that only one value can still be decided?");
        for (int receiver : PROCESSES) {
            for (int sender : others(receiver)) {
                List<List<Integer>> votes = start.votesAfter(receiver, sender);
                String delivery = name(receiver) + " receives " + name(sender) + "’s input";
                part.option(delivery, valence(votes).size() == 1,
                        "If " + delivery + " first: " + prospects(votes));
            }
        }
        return part;
    }

    private static String prospects(List<List<Integer>> votes) {
        List<Integer> valence = valence(votes);
        return Lists.inWords(PROCESSES.stream().map(process -> name(process)
                + (votes.get(process).size() == 2 ? " can vote either way"
                        : " votes " + votes.get(process).getFirst())).toList())
                + (valence.size() == 2 ? ". Either value can get two votes."
                        : ". Only " + valence.getFirst()
                                + " can get two votes, although no process has decided yet.");
    }

    private static Choice failures(VotingStart start, boolean isHasty) {
        Choice part = Choice.all("Which of these can happen in some run with the inputs " + start
                + "?");
        for (int crashed : PROCESSES) {
            String survivors = Lists.inWords(
                    others(crashed).stream().map(FlpValence::name).toList());
            boolean blocks = start.blocksWithout(crashed);
            part.option("%s crashes before it sends anything, and %s never decide"
                    .formatted(name(crashed), survivors), blocks,
                    "If %s is silent, then %s hear each other, and vote %s. ".formatted(
                            name(crashed), survivors, Lists.inWords(start.votesWithout(crashed)))
                            + (blocks ? "They wait forever for a third vote, so termination fails."
                                    : "Two equal votes are enough, so both decide."));
        }
        part.option("No process crashes, but delays keep a process from ever deciding", false,
                "Without a crash, all three votes eventually arrive, and two of them are equal.");
        if (isHasty) return withHastyRule(part, start);
        return part.option("Two processes decide differently", false,
                "Each process votes once, so only one value can get two of the three votes. "
                        + "Agreement holds, whatever crashes or is delayed.");
    }

    /** A bivalent start always has such a run: change one vote at a time, from 0 winning to 1. */
    private static Choice withHastyRule(Choice part, VotingStart start) {
        List<Integer> votes = start.narrowWins(1).getFirst();
        int loser = votes.indexOf(0);
        return part.option("If each process instead decides the smaller of its own vote and the "
                + "first vote that it receives, two of them decide differently", true,
                ("Under the changed rule, A, B and C can vote %s. Then %s decides 0. If its vote "
                        + "is slow, the other two hear each other and decide 1. So a delay is "
                        + "enough to break agreement.")
                        .formatted(Lists.inWords(votes), name(loser)));
    }

    private static String name(int process) {
        return String.valueOf((char) ('A' + process));
    }
}
