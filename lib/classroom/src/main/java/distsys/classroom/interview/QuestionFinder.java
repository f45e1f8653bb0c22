package distsys.classroom.interview;

import distsys.judge.edits.AnswerCode;
import distsys.judge.edits.SourceEdit;
import distsys.judge.grade.LearnersFault;
import distsys.judge.grade.LoneTrial;
import distsys.judge.grade.Told;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.judge.interview.Interviewed;
import distsys.judge.interview.Interviewed.Plan;
import distsys.judge.interview.Interviewed.Topic;
import distsys.model.Keyed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tries changes of one answer until it has its questions. It runs the answer in this process, which
 * must count its steps. The same code and seed give the same questions.
 *
 * <p>A change becomes a question only if it passes many runs without faults, and breaks a guarantee
 * in a run with faults that the unchanged code survives. Most other changes pass our runs too, but
 * that does not make them harmless, so no paper asks whether a change is harmless.
 *
 * @param <T> what the exercise asks for
 */
public final class QuestionFinder<T> {

    /** For one topic. Each costs a compilation and some runs, a few tenths of a second. */
    private static final int MOST_TRIES = 100;
    /** Runs without faults: before a change is tried further, and before it becomes a question. */
    private static final int FEW_RUNS = 2, MANY_RUNS = 400;

    /** @param problem why there are too few, as a clause; empty if there are enough */
    public record Questions(List<InterviewQuestion> questions, String problem) {}

    private record Asked(SourceEdit edit, InterviewQuestion question) {}

    private final Interviewed exercise;
    private final Plan<T> plan;
    private final AnswerCode code;
    private final List<InterviewQuestion> earlier;
    private final List<Asked> asked = new ArrayList<>();
    /** The current topic's edits that go wrong in the same way as one of its questions. */
    private final List<SourceEdit> repeats = new ArrayList<>();
    /** Empty for an edit that does not compile, or that fails without faults. */
    private final Map<SourceEdit, Optional<Class<?>>> compiled = new HashMap<>();

    private QuestionFinder(Interviewed exercise, Plan<T> plan, AnswerCode code,
            List<InterviewQuestion> earlier) {
        this.exercise = exercise;
        this.plan = plan;
        this.code = code;
        this.earlier = earlier;
    }

    /** The questions that a paper still lacks, if it has {@code earlier} ones about other code. */
    public static Questions find(Interviewed exercise, AnswerCode code,
            List<InterviewQuestion> earlier, long seed) {
        var finder = new QuestionFinder<>(exercise, exercise.interviewPlan(), code, earlier);
        String problem;
        try {
            problem = finder.search(seed);
        } catch (LearnersFault unusable) {
            problem = unusable.getMessage();
        }
        return new Questions(finder.asked.stream().map(Asked::question).toList(), problem);
    }

    /** Returns the problem. Later topics build on earlier ones, so a failure ends the search. */
    private String search(long seed) {
        Class<?> original;
        try {
            original = code.compile();
        } catch (IllegalArgumentException error) {
            return "it does not compile: " + error.getMessage();
        }
        if (!worksWithoutFaults(original, FEW_RUNS)) return "it fails even without faults";
        List<SourceEdit> edits = Keyed.stream(seed, 0, 0).shuffled(AskableEdits.of(code));
        String problem = "";
        for (Topic<T> topic : plan.topics()) {
            if (!lacks(topic)) continue;
            if (!passes(original, topic)) return "it fails our runs on " + topic.title();
            repeats.clear();
            tryEach(likelyFirst(edits, topic), topic, false);
            // An early choice can use up the only way in which another method goes wrong.
            tryEach(List.copyOf(repeats), topic, true);
            if (lacks(topic)) problem = "it yields too few questions on " + topic.title();
        }
        return problem;
    }

    private void tryEach(List<SourceEdit> edits, Topic<T> topic, boolean mayRepeat) {
        for (SourceEdit edit : edits) {
            if (!lacks(topic) || !isNew(edit, topic)) continue;
            ask(edit, topic, mayRepeat).ifPresent(asked::add);
        }
    }

    private Stream<InterviewQuestion> questionsOn(Topic<T> topic) {
        return Stream.concat(earlier.stream(), asked.stream().map(Asked::question))
                .filter(question -> question.topic().equals(topic.title()));
    }

    private boolean lacks(Topic<T> topic) {
        return questionsOn(topic).count() < topic.questions();
    }

    private List<SourceEdit> likelyFirst(List<SourceEdit> edits, Topic<T> topic) {
        Comparator<SourceEdit> order = Comparator.comparing(
                edit -> !topic.likely().matcher(edit.place().of(code)).find());
        return edits.stream().sorted(order.thenComparing(
                edit -> !topic.likely().matcher(edit.method()).find())).limit(MOST_TRIES).toList();
    }

    private boolean isNew(SourceEdit edit, Topic<T> topic) {
        return asked.stream().noneMatch(one -> one.edit().line() == edit.line()
                || one.question().topic().equals(topic.title())
                        && one.edit().body().equals(edit.body()));
    }

    /** @param mayRepeat whether another method of the paper may go wrong in the same way */
    private Optional<Asked> ask(SourceEdit edit, Topic<T> topic, boolean mayRepeat) {
        Class<?> changed = compiled.computeIfAbsent(edit, this::compile).orElse(null);
        HarmfulRun<T> harm = changed == null ? null : simplestHarm(changed, topic);
        if (harm == null) return Optional.empty();
        String headline = harm.violation().headline();
        boolean isRepeat = questionsOn(topic)
                .anyMatch(one -> one.run().ending().startsWith(headline)
                        && (!mayRepeat || one.method().equals(edit.method())));
        if (isRepeat) repeats.add(edit);
        boolean isOwn = !isRepeat && plan.topics().stream().takeWhile(other -> other != topic)
                .allMatch(before -> passes(changed, before));
        if (!isOwn || !worksWithoutFaults(changed, MANY_RUNS)) return Optional.empty();
        return harm.account(plan.isMilestone()).map(account -> new Asked(edit,
                new InterviewQuestion(topic.title(), edit.method(),
                        InterviewQuestion.excerptOf(edit, code),
                        plan.guarantees().get(harm.violation().id()), account.story(),
                        account.original())));
    }

    private Optional<Class<?>> compile(SourceEdit edit) {
        try {
            Class<?> changed = ChangeGate.around(edit, code).compile();
            return worksWithoutFaults(changed, FEW_RUNS) ? Optional.of(changed) : Optional.empty();
        } catch (IllegalArgumentException doesNotCompile) {
            return Optional.empty();
        }
    }

    /** Null if none of the topic's runs breaks a guarantee. */
    private HarmfulRun<T> simplestHarm(Class<?> changed, Topic<T> topic) {
        var found = new ArrayList<HarmfulRun<T>>();
        for (Told run : topic.runs()) {
            for (Consumer<Trial<T>> scenario : topic.scenarios()) {
                LoneTrial trial = new LoneTrial(exercise, changed).run(scenario, run, false);
                Violation violation = trial.violation();
                // A change that makes the code throw is about Java, not about the protocol.
                if (violation == null && !trial.hasPassed()) return null;
                if (violation == null || !plan.guarantees().containsKey(violation.id())) continue;
                if (violation.trace().events().stream().anyMatch(plan.isOffTopic())) continue;
                found.add(new HarmfulRun<>(exercise, changed, scenario, run, violation));
            }
        }
        return found.stream().filter(HarmfulRun::hasFault)
                .min(Comparator.comparing(HarmfulRun::difficulty)).orElse(null);
    }

    private boolean passes(Class<?> answer, Topic<T> topic) {
        return topic.runs().stream().allMatch(run -> topic.scenarios().stream().allMatch(
                scenario -> new LoneTrial(exercise, answer).run(scenario, run, false).hasPassed()));
    }

    private boolean worksWithoutFaults(Class<?> answer, int runs) {
        return IntStream.range(0, runs)
                .mapToObj(at -> new Told(at + 1, plan.sizes().get(at % plan.sizes().size()), 1))
                .allMatch(run -> new LoneTrial(exercise, answer)
                        .run(plan.withoutFaults(), run, false).hasPassed());
    }
}
