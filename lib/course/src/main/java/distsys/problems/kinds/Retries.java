package distsys.problems.kinds;

import distsys.algo.rpc.Remembering;
import distsys.problems.kinds.RetryServer.Call;
import distsys.problems.kinds.RetryServer.Flaw;
import distsys.see.problem.Figure;
import distsys.see.problem.Ordering;
import distsys.see.problem.Ordering.Verdict;
import distsys.see.problem.Problem;
import distsys.see.problem.Typed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Build a run in which a flawed duplicate filter gives a wrong result. The library has no flawed
 * filters, so the answer comes from {@link RetryServer}. The test gets it from the real
 * {@link Remembering}, by giving it keys that change as each flaw prescribes.
 */
public final class Retries implements Generator<Retries.Instance> {

    /** A fifth of the orders that can occur: 15, or 90 with a crash. With more, guessing would do. */
    private static final int MOST_SOLUTIONS = 3, MOST_SOLUTIONS_WITH_CRASH = 18;

    enum Step {
        ANN_1("Ann’s #1 first arrives", 0, null),
        ANN_2("Ann’s #2 first arrives", 1, ANN_1),
        BOB_1("Bob’s #1 arrives", 2, null),
        ANN_1_AGAIN("Ann’s #1 arrives again", 0, ANN_1),
        ANN_2_AGAIN("Ann’s #2 arrives again", 1, ANN_2),
        CRASH("The server crashes and restarts", -1, null);

        final String text;
        /** An index into {@link Instance#calls}. */
        final int call;
        private final Step prerequisite;

        Step(String text, int call, Step prerequisite) {
            this.text = text;
            this.call = call;
            this.prerequisite = prerequisite;
        }

        private boolean canFollow(List<Step> taken) {
            return prerequisite == null || taken.contains(prerequisite);
        }
    }

    /**
     * @param calls Ann's two, and then Bob's
     * @param steps in the order in which they are offered
     */
    record Instance(Flaw flaw, int initial, List<Call> calls, List<Step> steps, int goal) {}

    @Override public Instance draw(Random random) {
        Flaw flaw = Lists.pick(List.of(Flaw.values()), random);
        int initial = random.nextInt(1, 5), doubling = random.nextInt(3);
        // One call doubles the number, so that the order of the calls shows in the result.
        List<Call> calls = List.of(call("Ann", 1, doubling == 0, random.nextInt(1, 4)),
                call("Ann", 2, doubling == 1, 10 * random.nextInt(1, 3)), call("Bob", 1, doubling == 2, 100));
        List<Step> steps = Stream.of(Step.values()).filter(step -> step != Step.CRASH || flaw.needsCrash()).toList();
        List<Step> example = randomRun(steps, random);
        return new Instance(flaw, initial, calls, Lists.shuffled(steps, random), play(flaw, initial, calls, example).number());
    }

    private static Call call(String client, int id, boolean doubles, int addend) {
        return doubles ? new Call(client, id, 2, 0) : new Call(client, id, 1, addend);
    }

    private static List<Step> randomRun(List<Step> steps, Random random) {
        var run = new ArrayList<Step>();
        while (run.size() < steps.size()) {
            Step step = Lists.pick(steps, random);
            if (!run.contains(step) && step.canFollow(run)) run.add(step);
        }
        return run;
    }

    @Override public Optional<Problem> pose(Instance instance) {
        if (correctResults(instance).contains(instance.goal())) return Optional.empty();
        List<List<Step>> solutions = solutions(instance, List.of()).toList();
        if (solutions.size() > (instance.flaw().needsCrash() ? MOST_SOLUTIONS_WITH_CRASH : MOST_SOLUTIONS)) return Optional.empty();
        return Optional.of(new Problem()
                .tell("A server holds a number, initially " + instance.initial() + ". Ann sends her call #2 only after a response "
                        + "to her #1. Bob calls at any time. Ann has retried each call once, and a copy can arrive after any delay.")
                .show(figure(instance))
                .tell("Normally, the server looks up each request’s key (client and id) in a table. If the key is there, it only resends "
                        + "the saved response. Otherwise it runs the call, adds the key, syncs number and table together, and responds.")
                .ask(withoutFlaw(instance)).ask(withFlaw(instance, solutions.getFirst())));
    }

    private static Figure figure(Instance instance) {
        var rows = new ArrayList<>(List.of(List.of("client", "id", "call")));
        instance.calls().forEach(call -> rows.add(List.of(call.client(), "#" + call.id(), call.effect())));
        return Figure.table(rows);
    }

    /** With Bob's call before, between and after Ann's two. */
    private static List<Integer> correctResults(Instance instance) {
        return List.of(result(instance, 2, 0, 1), result(instance, 0, 2, 1), result(instance, 0, 1, 2));
    }

    private static int result(Instance instance, int... calls) {
        int number = instance.initial();
        for (int call : calls) number = instance.calls().get(call).applyTo(number);
        return number;
    }

    private static Typed withoutFlaw(Instance instance) {
        List<Integer> results = correctResults(instance);
        Typed part = Typed.set("The server works normally, and responds to all three calls. Which final numbers are possible?", results)
                .explained("Start from " + instance.initial() + " and run each call exactly once. Where can Bob’s call go?",
                        "Each call runs exactly once. Bob’s comes before Ann’s two (%s), between them (%s) or after them (%s)."
                                .formatted(results.toArray()));
        for (int swapped : List.of(result(instance, 2, 1, 0), result(instance, 1, 2, 0), result(instance, 1, 0, 2))) {
            if (results.contains(swapped)) continue;
            part.member(swapped, "To get " + swapped + ", Ann’s #2 must run before her #1, but she waits for a response to #1.");
        }
        List<String> places = List.of("before", "between", "after");
        for (int at = 0; at < places.size(); at++) {
            part.member(results.get(at), "Bob’s call can also run " + places.get(at) + " Ann’s two.");
        }
        return part;
    }

    private static Ordering withFlaw(Instance instance, List<Step> example) {
        String question = "The flaw: %s. Use all %s steps to build a run in which the number ends at %s."
                .formatted(instance.flaw().rule, instance.steps().size(), instance.goal());
        String explanation = ("%s In this example, the number goes %s. Any order works if it ends at %s, Ann’s #1 first arrives "
                + "before her #2, and each duplicate follows its first copy.")
                .formatted(instance.flaw().consequence, play(instance, example).story(), instance.goal());
        return Ordering.of(question, instance.steps(), step -> step.text, run -> judge(instance, run), explanation)
                .drawing(instance.steps(), run -> play(instance, run).state());
    }

    /** The right runs that begin with {@code taken}. They come in the same order as an {@link Ordering}'s, whose key shows the first. */
    private static Stream<List<Step>> solutions(Instance instance, List<Step> taken) {
        if (taken.size() == instance.steps().size()) {
            return play(instance, taken).number() == instance.goal() ? Stream.of(taken) : Stream.empty();
        }
        return instance.steps().stream().filter(step -> !taken.contains(step) && step.canFollow(taken))
                .flatMap(step -> solutions(instance, Stream.concat(taken.stream(), Stream.of(step)).toList()));
    }

    private static Verdict judge(Instance instance, List<Step> run) {
        Step last = run.getLast();
        if (!last.canFollow(run)) {
            return Verdict.refused(last == Step.ANN_2 ? "Ann sends #2 only after a response to #1, which has not yet reached the server."
                    : instance.calls().get(last.call).name() + " cannot arrive again before it has first arrived.");
        }
        if (run.size() < instance.steps().size()) return Verdict.OPEN;
        RetryServer server = play(instance, run);
        return server.number() == instance.goal() ? Verdict.SOLVED
                : Verdict.refused("The number goes %s, so it does not end at %s. %s"
                        .formatted(server.story(), instance.goal(), instance.flaw().consequence));
    }

    private static RetryServer play(Instance instance, List<Step> run) {
        return play(instance.flaw(), instance.initial(), instance.calls(), run);
    }

    private static RetryServer play(Flaw flaw, int initial, List<Call> calls, List<Step> run) {
        var server = new RetryServer(flaw, initial);
        for (Step step : run) {
            if (step == Step.CRASH) server.crashAndRestart();
            else server.receive(calls.get(step.call));
        }
        return server;
    }
}
