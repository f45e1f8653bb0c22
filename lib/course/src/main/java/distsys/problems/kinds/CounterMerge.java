package distsys.problems.kinds;

import distsys.algo.crdt.GCounter;
import distsys.algo.crdt.PnCounter;
import distsys.model.NodeId;
import distsys.problems.kinds.CounterStep.Add;
import distsys.problems.kinds.CounterStep.Merge;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.TimeFigure;
import distsys.see.problem.Typed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The state of a replica after drawn updates and merges, which comes from {@link PnCounter} (Shapiro
 * et al. 2011, §3.1.3).
 */
public final class CounterMerge implements Generator<CounterMerge.Instance> {

    private static final List<String> SERVERS = List.of("A", "B", "C");
    private static final List<String> PLACES = List.of("first", "second", "third");
    private static final int EVENTS = 9, ASKED = 1;

    record Instance(List<CounterStep> steps) {}

    @Override public Instance draw(Random random) {
        var updates = new ArrayList<Add>();
        for (int server = 0; server < 3; server++) updates.add(new Add(server, random.nextInt(4, 10)));
        updates.add(new Add(random.nextInt(3), -random.nextInt(1, 4)));
        updates.add(new Add(random.nextInt(3), random.nextInt(1, 4)));
        return new Instance(CounterStep.withMerges(updates, EVENTS, random));
    }

    private static boolean isInstructive(List<CounterStep> steps) {
        if (steps.getFirst() instanceof Merge || !(steps.getLast() instanceof Merge last) || last.to() != ASKED) return false;
        PnCounter held = play(steps).get(ASKED);
        return held.taken().value() > 0 && !held.equals(everything(steps)) && !held.equals(firstHand(steps));
    }

    @Override public Optional<Problem> pose(Instance instance) {
        if (!isInstructive(instance.steps())) return Optional.empty();
        return Optional.of(new Problem()
                .tell("Three servers share a PN-counter: P has each server’s total of additions, and N its total of "
                        + "subtractions, without their sign. All totals start at 0. Each dot is an update. Each arrow carries "
                        + "the sender’s whole state, which the receiver merges into its own.")
                .show(figure(instance.steps()))
                .ask(askTotals(instance.steps(), "P", "added", PnCounter::added))
                .ask(askTotals(instance.steps(), "N", "subtracted", PnCounter::taken)));
    }

    private static List<PnCounter> play(List<CounterStep> steps) {
        var replicas = new ArrayList<>(Collections.nCopies(SERVERS.size(), PnCounter.ZERO));
        for (CounterStep step : steps) {
            switch (step) {
                case Add(int server, int amount) -> replicas.set(server, replicas.get(server).add(NodeId.of(server), amount));
                case Merge(int from, int to) -> replicas.set(to, replicas.get(to).merge(replicas.get(from)));
            }
        }
        return replicas;
    }

    /** The misconception that a replica is never stale. */
    private static PnCounter everything(List<CounterStep> steps) {
        return play(steps).stream().reduce(PnCounter.ZERO, PnCounter::merge);
    }

    /** The misconception that a server passes on only its own totals. */
    private static PnCounter firstHand(List<CounterStep> steps) {
        return play(steps.stream().filter(step -> !(step instanceof Merge merge) || merge.to() == ASKED).toList()).get(ASKED);
    }

    private static Typed askTotals(List<CounterStep> steps, String name, String verb, Function<PnCounter, GCounter> half) {
        Function<PnCounter, List<Long>> totals = half.andThen(CounterMerge::totals);
        List<List<Long>> history = IntStream.rangeClosed(0, EVENTS)
                .mapToObj(count -> totals.apply(play(steps.subList(0, count)).get(ASKED))).distinct().toList();
        String trace = history.stream().map(String::valueOf).collect(Collectors.joining(", then "));
        return Typed.sequence("What is B’s copy of " + name + " at the end? Give the totals for A, B and C.", history.getLast())
                .labels(SERVERS)
                .mistake(totals.apply(everything(steps)), "That is all that was " + verb + ", but not all of it has reached B.")
                .mistake(totals.apply(firstHand(steps)), "A state also carries what its sender has heard from other servers.")
                .positions(at -> "The %s number is all that %s has %s, as far as B knows. Count each update once, without its sign."
                        .formatted(PLACES.get(at), SERVERS.get(at), verb))
                .explained("Follow the arrows from left to right, and keep the greater of each total.",
                        "B’s copy of " + name + " is " + trace
                                + ". Another server’s update counts only if arrows lead from it to B.");
    }

    private static List<Long> totals(GCounter half) {
        return Stream.of(0, 1, 2).map(server -> half.of(NodeId.of(server))).toList();
    }

    private static Figure figure(List<CounterStep> steps) {
        var figure = new TimeFigure(SERVERS, 0, EVENTS + 1);
        for (int time = 1; time <= EVENTS; time++) {
            switch (steps.get(time - 1)) {
                case Add(int server, int amount) -> figure.event(server, time, (amount < 0 ? "−" : "+") + Math.abs(amount));
                case Merge(int from, int to) -> figure.message(from, time, to, time);
            }
        }
        return figure.figure(steps.stream().map(step -> step.label(SERVERS))
                .collect(Collectors.joining("; ", "In order: ", ".")));
    }
}
