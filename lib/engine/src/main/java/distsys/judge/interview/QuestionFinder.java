package distsys.judge.interview;

import distsys.judge.edits.AnswerCode;
import distsys.judge.edits.SourceEdit;
import distsys.judge.grade.LearnersFault;
import distsys.judge.grade.LoneTrial;
import distsys.judge.grade.Told;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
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

/**
 * Tries changes of one answer until it has its questions. It runs the answer in this process, which
 * must count its steps. The same code and seed give the same questions.
 *
 * @param <T> what the exercise asks for
 */
public final class QuestionFinder<T> {

    /** For one topic. Each costs a compilation and some runs, a few tenths of a second. */
    private static final int MOST_TRIES = 100;
    /** Runs without faults: before a change is tried further, and before it becomes a question. */
    private static final int FEW_RUNS = 2, MANY_RUNS = 400;

    /** A question with what it is about. */
    private record Asked(SourceEdit edit, String headline, InterviewQuestion question) {}

    private final Interviewed exercise;
    private final Plan<T> plan;
    private final AnswerCode code;
    private final List<Asked> asked = new ArrayList<>();
    /** Empty for an edit that does not compile, or that fails without faults. */
    private final Map<SourceEdit, Optional<Class<?>>> compiled = new HashMap<>();

    private QuestionFinder(Interviewed exercise, Plan<T> plan, AnswerCode code) {
        this.exercise = exercise;
        this.plan = plan;
        this.code = code;
    }

    /**
     * At most one question for each of the titles in {@code wanted}, in which a topic's title may
     * be repeated.
     *
     * @throws IllegalArgumentException with a clause that says why the answer cannot be used
     */
    public static List<InterviewQuestion> find(Interviewed exercise, AnswerCode code,
            List<String> wanted, long seed) {
        try {
            return new QuestionFinder<>(exercise, exercise.interviewPlan(), code).find(wanted, seed);
        } catch (LearnersFault unusable) {
            throw new IllegalArgumentException("it cannot be used: " + unusable.getMessage());
        }
    }

    private List<InterviewQuestion> find(List<String> wanted, long seed) {
        Class<?> original;
        try {
            original = code.compile();
        } catch (IllegalArgumentException error) {
            throw new IllegalArgumentException("it does not compile: " + error.getMessage(), error);
        }
        if (!worksWithoutFaults(original, FEW_RUNS)) {
            throw new IllegalArgumentException("it fails even without faults");
        }
        List<SourceEdit> edits = Keyed.stream(seed, 0, 0).shuffled(AskableEdits.of(code));
        for (Topic<T> topic : plan.topics()) {
            long goal = asked.size() + wanted.stream().filter(topic.title()::equals).count();
            if (asked.size() == goal) continue;
            if (!passes(original, topic)) {
                if (!asked.isEmpty()) break;
                throw new IllegalArgumentException("it fails our runs on " + topic.title());
            }
            for (SourceEdit edit : likelyFirst(edits, topic)) {
                if (asked.size() < goal && isNew(edit, topic)) ask(edit, topic).map(asked::add);
            }
        }
        return asked.stream().map(Asked::question).toList();
    }

    private List<SourceEdit> likelyFirst(List<SourceEdit> edits, Topic<T> topic) {
        Comparator<SourceEdit> order = Comparator.comparing(
                edit -> !topic.likely().matcher(edit.place().of(code)).find());
        return edits.stream().sorted(order.thenComparing(
                edit -> !topic.likely().matcher(edit.method()).find())).limit(MOST_TRIES).toList();
    }

    private boolean isNew(SourceEdit edit, Topic<T> topic) {
        return asked.stream().noneMatch(one -> one.edit().line() == edit.line()
                || isOn(topic, one) && one.edit().body().equals(edit.body()));
    }

    private static boolean isOn(Topic<?> topic, Asked one) {
        return one.question().topic().equals(topic.title());
    }

    private Optional<Asked> ask(SourceEdit edit, Topic<T> topic) {
        Class<?> changed = compiled.computeIfAbsent(edit, this::compile).orElse(null);
        HarmfulRun<T> harm = changed == null ? null : simplestHarm(changed, topic);
        if (harm == null) return Optional.empty();
        String headline = harm.violation().headline();
        boolean isRepeat = asked.stream()
                .anyMatch(one -> isOn(topic, one) && one.headline().equals(headline));
        boolean isOwn = !isRepeat && plan.topics().stream().takeWhile(other -> other != topic)
                .allMatch(earlier -> passes(changed, earlier));
        if (!isOwn || !worksWithoutFaults(changed, MANY_RUNS)) return Optional.empty();
        return harm.account(plan.isMilestone()).map(account -> new Asked(edit, headline,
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
