package distsys.problems.kinds;

import static distsys.problems.kinds.SiblingStore.SERVERS;
import static distsys.problems.kinds.SiblingStore.listed;

import distsys.algo.dynamo.Seen;
import distsys.algo.dynamo.Version;
import distsys.problems.kinds.SiblingStore.Send;
import distsys.problems.kinds.SiblingStore.Step;
import distsys.problems.kinds.SiblingStore.Write;
import distsys.see.problem.Figure;
import distsys.see.problem.Ordering;
import distsys.see.problem.Ordering.Verdict;
import distsys.see.problem.Problem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Build the run that leaves these siblings on one server. Every order is run on {@link SiblingStore}.
 */
public final class SiblingRun implements Generator<SiblingRun.Instance> {

    /**
     * @param start the version that all servers hold at first
     * @param goal  the vectors that the server {@code target} must hold
     */
    record Instance(Version start, List<Step> steps, int target, List<Seen> goal) {}

    @Override public Instance draw(Random random) {
        var transfers = new ArrayList<Step>();
        var steps = new ArrayList<Step>();
        for (int from = 0; from < SERVERS.size(); from++) {
            steps.add(new Write(from));
            for (int to = 0; to < SERVERS.size(); to++) {
                if (to != from) transfers.add(new Send(from, to));
            }
        }
        steps.addAll(Lists.shuffled(transfers, random).subList(0, 3));
        List<Step> plan = Lists.shuffled(steps, random);
        Seen past = Seen.NONE.with("B", random.nextInt(3)).with("C", random.nextInt(3));
        var start = new Version("v0", "A", random.nextInt(1, 4), past);
        int target = random.nextInt(SERVERS.size());
        return new Instance(start, steps, target, SiblingStore.allHolding(List.of(start)).after(plan).vectors(target));
    }

    @Override public Optional<Problem> pose(Instance it) {
        // Two siblings from three writes defeat both "write first, then send" and "pass each write on".
        Seen all = it.goal.stream().reduce(Seen.NONE, Seen::and);
        if (it.goal.size() != 2 || SERVERS.stream().anyMatch(server -> all.of(server) == it.start.clock().of(server))) {
            return Optional.empty();
        }
        String name = SERVERS.get(it.target);
        return Optional.of(new Problem()
                .tell("Three Dynamo servers store one key. " + SiblingStore.RULES)
                .show(Figure.table(List.of(List.of("when", "server", "version vector"), List.of("at first", "A, B, C", it.start.clock()),
                        List.of("goal", name, it.goal.getFirst()), List.of("goal", name, it.goal.getLast()))))
                .ask(new Runs(it).ordering()));
    }

    /** Judges the runs of one instance. A run is a list of indexes of steps. */
    private static final class Runs {
        private final Instance it;
        /** The search for dead ends meets the same runs many times. */
        private final Map<List<Integer>, SiblingStore> stores = new HashMap<>();

        Runs(Instance it) {
            this.it = it;
            stores.put(List.of(), SiblingStore.allHolding(List.of(it.start)));
        }

        Ordering ordering() {
            String name = SERVERS.get(it.target);
            return new Ordering("Build a run after which " + name + " holds exactly these two siblings.",
                    it.steps.stream().map(Step::toString).toList(), new DeadEndJudge(it.steps.size(), this::rules, this::cause),
                    "Any order works if it creates both siblings and brings them to " + name + ". " + example());
        }

        private String example() {
            var sentences = new ArrayList<String>();
            for (Version version : after(shortestSolution()).written()) {
                sentences.add("The writer at " + version.server() + " has read " + version.seen() + ", and gets " + version.clock() + ".");
            }
            return "Here are the writes of one such run. " + String.join(" ", sentences);
        }

        /** The one that the key prints. */
        private List<Integer> shortestSolution() {
            var open = new ArrayDeque<List<Integer>>(List.of(List.of()));
            while (true) {
                List<Integer> run = open.remove();
                for (int step = 0; step < it.steps.size(); step++) {
                    if (run.contains(step)) continue;
                    List<Integer> longer = Stream.concat(run.stream(), Stream.of(step)).toList();
                    Verdict verdict = rules(longer);
                    if (verdict.equals(Verdict.SOLVED)) return longer;
                    if (!verdict.isFinal()) open.add(longer);
                }
            }
        }

        private SiblingStore after(List<Integer> run) {
            if (!stores.containsKey(run)) {
                stores.put(List.copyOf(run), after(run.subList(0, run.size() - 1)).after(it.steps.get(run.getLast())));
            }
            return stores.get(run);
        }

        private Verdict rules(List<Integer> run) {
            Step last = it.steps.get(run.getLast());
            List<Seen> held = after(run).held().get(last.to()).stream().map(Version::clock).toList();
            // The goal includes all three writes, so each must be one of the siblings or an ancestor of one.
            if (last instanceof Write && it.goal.stream().noneMatch(sibling -> sibling.and(held.getFirst()).equals(sibling))) {
                return Verdict.refused("This write gets " + listed(held) + ". Neither sibling includes all of those writes.");
            }
            return last.to() == it.target && held.containsAll(it.goal) ? Verdict.SOLVED : Verdict.OPEN;
        }

        /** Why the last step spoils a run that could still be completed before it. */
        private String cause(List<Integer> run) {
            Step last = it.steps.get(run.getLast());
            String server = SERVERS.get(last.to());
            List<Seen> held = after(run).vectors(last.to());
            if (last instanceof Send send) {
                return server + " now holds " + listed(held) + ". " + (wouldRepeatingHelp(run)
                        ? "This step is needed later, to carry a version that " + SERVERS.get(send.from()) + " does not hold yet."
                        : "That is too early: a writer who is still to come would see a write that their version must not include.");
            }
            return "This write gets " + listed(held) + ". " + (it.goal.containsAll(held)
                    ? "But it replaces a version that " + server + " must first pass on to the other sibling’s writer."
                    : "It comes too early: with the steps on offer, " + server + " must first receive another server’s write.");
        }

        private boolean wouldRepeatingHelp(List<Integer> run) {
            int spare = it.steps.size();        // stands for a second use of the last step
            var lenient = new DeadEndJudge(spare + 1,
                    longer -> rules(longer.stream().map(step -> step == spare ? run.getLast() : step).toList()), _ -> "No.");
            return !lenient.apply(run).isFinal();
        }
    }
}
