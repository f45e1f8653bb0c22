package distsys.judge.grade;

import distsys.run.Thrown;
import distsys.trace.Trace;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;

/**
 * What came of one property. The grader decides by its {@link Result}; a {@link Finding} is the same, flattened for reports and programs.
 *
 * @param trials the runs that were made; null if the property was never called
 */
record Judgement(Method property, Result result, Trials<?> trials) {

    sealed interface Result {}

    record Passed() implements Result {}

    record Violated(Violation violation) implements Result {}

    /** The learner's code threw, looped or could not be used. */
    record NoAnswer(LearnersFault fault) implements Result {}

    /** Our mistake, which must never become a mark. */
    record GraderFault(Throwable cause) implements Result {}

    /** The report's {@code problem} says why. */
    record NotRun(Verdict verdict) implements Result {}

    /** The words and the run that explain a result. */
    private record Account(Verdict verdict, String headline, String detail, String expected, String got, Trace trace, List<Long> marked) {
        Account(Verdict verdict, String headline, String detail, Trace trace) {
            this(verdict, headline, detail, "", "", trace, List.of());
        }
    }

    /** Calls a property on a new object of its class, and throws whatever it throws. */
    static void call(Exercise exercise, Method property, Trials<?> trials) {
        Class<?> holder = Stages.holders(exercise).stream().filter(property.getDeclaringClass()::isAssignableFrom)
                .findFirst().orElseThrow();
        try {
            var constructor = holder.getDeclaredConstructor();
            constructor.setAccessible(true);
            property.setAccessible(true);
            property.invoke(constructor.newInstance(), trials);
        } catch (InvocationTargetException e) {
            throw Thrown.again(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(holder.getSimpleName() + " needs a constructor without parameters", e);
        }
    }

    /** The findings for all properties of one answer, in the same order. */
    static List<Finding> findings(List<Judgement> all) {
        List<String> violated = all.stream().filter(j -> j.result instanceof Violated).map(j -> j.property.getName()).toList();
        return all.stream().map(j -> j.finding(violated)).toList();
    }

    Clues clues() {
        return result instanceof Violated(Violation v) ? v.clues() : Clues.NONE;
    }

    Finding finding() {
        return finding(List.of());
    }

    private Finding finding(List<String> violated) {
        boolean isBlocked = result instanceof Violated(Violation v) && v.belongsElsewhere(property.getName(), violated);
        Account account = switch (result) {
            case Passed _ -> new Account(Verdict.PASS, "", trials.note(), null);
            case Violated(Violation v) when isBlocked -> blockedBy(v);
            case Violated(Violation v) -> new Account(Verdict.FAIL, v.headline(), v.detail(), v.expected(), v.got(), v.trace(), v.marked());
            case NoAnswer(LearnersFault fault) -> stoppedBy(fault);
            case GraderFault(Throwable cause) ->
                    new Account(Verdict.FAULT, "The check itself failed;", "this is our mistake and no mark: " + cause, null);
            case NotRun(Verdict verdict) -> new Account(verdict, "", "", null);
        };
        Property declared = property.getAnnotation(Property.class);
        DisplayName name = property.getAnnotation(DisplayName.class);
        boolean ran = trials != null;
        return new Finding(property.getName(), name == null ? property.getName() : name.value(), declared.kind(), declared.points(),
                account.verdict, ran ? trials.runs() : 0, ran && account.verdict == Verdict.FAIL ? trials.failed() : 0,
                account.headline, account.detail, account.expected, account.got,
                ran && account.verdict != Verdict.PASS ? trials.worstSeed() : 0, account.trace, account.marked,
                ran ? trials.coverage() : Map.of(), ran ? trials.digest() : 0, ran ? trials.printed() : "", ran ? trials.told() : null,
                ran ? trials.outcomes() : "", isBlocked, ran ? trials.partialCredit() : 0);
    }

    private static Account blockedBy(Violation v) {
        String detail = v.detail() + (v.expected().isEmpty() ? "" : " Expected " + v.expected() + ", got " + v.got() + ".");
        return new Account(Verdict.FAIL, v.headline(), detail, "", "", v.trace(), v.marked());
    }

    private Account stoppedBy(LearnersFault fault) {
        boolean didNothing = fault.reason() == LearnersFault.Reason.NOT_WRITTEN || trials.runs() > 0 && trials.outcomes().isEmpty();
        if (didNothing) return new Account(Verdict.FAIL, Finding.NO_ANSWER, fault.getMessage(), fault.trace());
        return new Account(Verdict.FAIL, Finding.CODE_FAILED, fault.getMessage(), fault.trace());
    }
}
