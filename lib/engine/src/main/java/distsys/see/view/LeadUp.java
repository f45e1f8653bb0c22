package distsys.see.view;

import distsys.model.NodeId;
import distsys.trace.Kind;
import distsys.trace.Sides;
import distsys.trace.TraceDetails.Loss;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Chooses the few steps that explain a failure. It begins with those that the check names, and adds the nearest others. Distance is
 * measured backward along messages, timers, writes and each node's own steps; one hop is about 1. Faults and losses count as nearer, and
 * repetitions as farther. The weights were tuned by reading the gallery. Takes time linear in the number of steps.
 */
final class LeadUp {

    static final int MOST_STEPS = 8;
    /** If the check names this many, only faults are added. */
    private static final int ENOUGH_CAUSES = 5;
    /** Hops: to a step's cause, to the node's previous step, and past a step that says little. */
    private static final double CAUSE = 0.8, EARLIER = 0.7, PAST_ROUTINE = 0.15, PAST_IDLE = 0.01;
    /** A fault is never farther than the first of these, since silence leaves no chain. Nothing beyond the second is chosen. */
    private static final double ANY_FAULT = 3, HORIZON = 6;
    /** What is added to the distance of a step. */
    private static final double IF_FAULT = -1.5, IF_LOSS = -1, IF_NOT_THE_ANSWER = 1, IF_ROUTINE = 1.5, PER_REPEAT = 1.2;
    /** These are mentioned with the step that sent the message, began the fault or failed. */
    private static final Set<Kind> TOLD_ELSEWHERE = Set.of(Kind.DROP, Kind.HEAL, Kind.CALM, Kind.FAIL);

    /** Up to the failure. */
    final List<Effects> steps;
    private final double[] distance;
    private final TreeSet<Integer> chosen = new TreeSet<>();
    private final Map<List<?>, Integer> repeats = new HashMap<>();

    LeadUp(Playback run, Evidence evidence) {
        List<Effects> all = Effects.of(run, evidence);
        Step wrong = run.violation() != null ? run.violation() : run.steps.getLast();
        int end = !evidence.isAtEvent() ? all.size() - 1 : all.stream().filter(LeadUp::isNamed).mapToInt(one -> one.step.index)
                .reduce(wrong.index, Math::max);
        steps = all.stream().limit(end + 1).takeWhile(one -> evidence.overdue() == null || one.step.time <= evidence.overdue().until())
                .toList();
        distance = new double[steps.size()];
        Arrays.fill(distance, Double.POSITIVE_INFINITY);
        for (Effects one : steps) if (one.remark != null || evidence.isAtEvent() && one.step.mark != null) anchor(one);
        if (evidence.overdue() != null) enter(evidence.overdue());
        else if (wrong.kind() == Kind.FAIL) anchorLast(one -> wrong.node().equals(one.step.node()) && one.step.kind().runsHandler());
        else if (!evidence.isAtEvent()) anchorLastNews(wrong.node());
        measure();
        // A check that names the causes itself knows better than we do.
        fill(Math.max(1, HORIZON - evidence.causes().size()), evidence.causes().size() >= ENOUGH_CAUSES);
    }

    /** In the order of the run. */
    List<Effects> chosen() {
        return chosen.stream().map(steps::get).toList();
    }

    private static boolean isNamed(Effects one) {
        return one.remark != null || one.step.mark != null;
    }

    private void anchor(Effects one) {
        if (one.step.index == 0) return;
        distance[one.step.index] = 0;
        choose(one);
    }

    private void anchorLast(Predicate<Effects> test) {
        steps.reversed().stream().filter(test).findFirst().ifPresent(this::anchor);
    }

    /** Where the node fell silent, or began to repeat itself. */
    private void anchorLastNews(NodeId node) {
        var counts = new HashMap<List<?>, Integer>();
        Effects last = null;
        for (Effects one : steps) {
            boolean isItsOwn = one.step.kind().runsHandler() && one.step.node() != null && one.step.node().equals(node);
            if (isItsOwn && counts.merge(one.shape(), 1, Integer::sum) <= (one.isIdle() ? 1 : 3)) last = one;
        }
        if (last != null) anchor(last);
        // What was lost afterward is what it has been waiting for.
        steps.stream().skip(last == null ? 0 : last.step.index).filter(one -> one.step.kind() == Kind.DROP).findFirst()
                .ifPresent(loss -> approach(loss.step, 0));
    }

    /** What began the stretch, and the first two steps of each shape that the answer took in it. */
    private void enter(Evidence.Overdue overdue) {
        var counts = new HashMap<List<?>, Integer>();
        Step before = null;
        for (Effects one : steps) {
            if (one.step.time < overdue.from()) {
                if (one.isOfAnswer && !one.isIdle()) before = one.step;
            } else if (one.step.time == overdue.from() && !one.isRoutine()) {
                approach(one.step, 0);
            } else if (one.isOfAnswer && counts.merge(one.shape(), 1, Integer::sum) <= 2) {
                approach(one.step, 0);
            }
        }
        approach(before, EARLIER);
    }

    private void approach(Step step, double at) {
        if (step != null) distance[step.index] = Math.min(distance[step.index], at);
    }

    private void measure() {
        var previous = new Step[steps.size()];
        var causes = new ArrayList<List<Step>>();
        var latest = new HashMap<NodeId, Step>();
        var writers = new HashMap<NodeId, Map<String, Step>>();
        var cuts = new HashMap<Sides, Step>();
        for (Effects one : steps) {
            Step step = one.step;
            Map<String, Step> fields = writers.computeIfAbsent(step.node(), _ -> new HashMap<>());
            if (step.node() != null) previous[step.index] = latest.put(step.node(), step);
            if (step.kind() == Kind.CUT) cuts.put(step.event.sides(), step);
            // A trace does not say which fields a step has read, so for the decisive ones, all of them count.
            causes.add(step.kind() == Kind.DROP ? cutsBehind(step, cuts) : distance[step.index] == 0 ? List.copyOf(fields.values())
                    : List.of());
            one.writes.keySet().forEach(field -> fields.put(field, step));
            for (Evidence.Call call : one.calls) if (call.writes()) fields.put(call.method() + "()", step);
        }
        int faults = 0;
        for (Effects one : steps.reversed()) {
            Step step = one.step;
            if (Request.OUTAGES.contains(step.kind())) approach(step, ANY_FAULT + faults++);
            double here = distance[step.index];
            approach(step.cause, here + (one.isIdle() ? PAST_IDLE : CAUSE));
            boolean saysLittle = one.isRoutine() || step.kind() == Kind.DROP;
            approach(previous[step.index], here + (one.isIdle() ? PAST_IDLE : saysLittle ? PAST_ROUTINE : EARLIER));
            for (Step cause : causes.get(step.index)) approach(cause, here + 2 * CAUSE);
        }
    }

    private static List<Step> cutsBehind(Step loss, Map<Sides, Step> cuts) {
        Flight lost = loss.message;
        if (lost == null || lost.loss != Loss.PARTITION) return List.of();
        return loss.partitions.stream().filter(cut -> cut.separates(lost.from(), lost.to())).map(cuts::get).toList();
    }

    private void fill(double horizon, boolean onlyFaults) {
        var candidates = new ArrayList<>(steps.stream().filter(one -> one.step.index > 0 && !chosen.contains(one.step.index)
                && !one.isIdle() && !TOLD_ELSEWHERE.contains(one.step.kind()) && score(one) <= horizon).toList().reversed());
        if (onlyFaults) candidates.removeIf(one -> !one.step.isFault());
        while (chosen.size() < MOST_STEPS && !candidates.isEmpty()) {
            Effects best = candidates.stream().min(Comparator.comparingDouble(this::score)).orElseThrow();
            if (score(best) > horizon) return;
            candidates.remove(best);
            if (best.step.kind() == Kind.CUT) candidates.removeIf(one -> one.step.kind() == Kind.CUT && one.step.time == best.step.time);
            choose(best);
        }
    }

    private void choose(Effects one) {
        if (chosen.add(one.step.index)) repeats.merge(one.shape(), 1, Integer::sum);
    }

    private double score(Effects one) {
        Step step = one.step;
        boolean isFault = Request.OUTAGES.contains(step.kind()) || step.kind() == Kind.RESTART;
        boolean loses = step.sent.stream().anyMatch(flight -> flight.loss != null && flight.matters() && flight.end.index < steps.size());
        double repetition = PER_REPEAT * repeats.getOrDefault(one.shape(), 0) * (isFault || one.isRoutine() ? 2 : 1);
        return distance[step.index] + repetition + (isFault ? IF_FAULT : one.isOfAnswer ? 0 : IF_NOT_THE_ANSWER) + (loses ? IF_LOSS : 0)
                + (one.isRoutine() ? IF_ROUTINE : 0);
    }
}
