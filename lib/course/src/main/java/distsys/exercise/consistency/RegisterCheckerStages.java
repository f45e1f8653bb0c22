package distsys.exercise.consistency;

import distsys.algo.consistency.Call;
import distsys.algo.consistency.RegisterChecker;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.see.Timeline;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link RegisterCheckerExercise}: histories that are short enough to judge by eye. */
final class RegisterCheckerStages {

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Go through the calls from left to right. What does the register hold at each read, and what does `explains` assume?",
            "A write replaces the value, and a read must return it. Values are `Long` objects or `null`, so `==` cannot compare them.",
            "An empty list is explained. If the first call is a read, it must match `value`, by `Objects.equals`. Then explain the "
                    + "other calls, with the value that the first one leaves behind."})
    @DisplayName("It judges calls that don't overlap")
    void noOverlap(Trials<RegisterChecker> trials) {
        trials.each(trial -> {
            judge(trial, write("Ann", 12, 1, 2), read("Bob", 12L, 3, 4));
            judge(trial, write("Ann", 12, 1, 2), write("Ann", 31, 3, 4), read("Bob", 12L, 5, 6));
            judge(trial, write("Ann", 12, 1, 2), read("Bob", 12L, 3, 4), read("Bob", null, 5, 6));
            judge(trial, read("Bob", 0L, 1, 2), write("Ann", 0, 3, 4));
            judge(trial, read("Bob", null, 1, 2), write("Ann", 12, 3, 4), write("Ann", 310, 5, 6), read("Bob", 310L, 7, 8));
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Which of these calls could take effect first? Does `explains` try all of them, and no others?",
            "A call can come next unless another remaining call returned before it began. If one choice fails, another may still work.",
            "Find the smallest `returned()` in `left`. For each call that began before that and is a write or a matching read, recurse "
                    + "on a copy of the list without it. Return false only after trying them all."})
    @DisplayName("It finds an order for concurrent calls, if there is one")
    void overlap(Trials<RegisterChecker> trials) {
        trials.each(trial -> {
            judge(trial, write("Ann", 12, 1, 2), write("Ann", 31, 3, 8), read("Bob", 12L, 4, 5), read("Eve", 31L, 6, 7));
            judge(trial, write("Ann", 12, 1, 2), write("Ann", 31, 3, 8), read("Bob", 31L, 4, 5), read("Eve", 12L, 6, 7));
            judge(trial, write("Ann", 12, 1, 8), write("Bob", 31, 2, 4), read("Eve", 31L, 3, 5), read("Eve", 12L, 6, 7));
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Does any read need the write that got no response? When would it have to take effect?",
            "Such a write takes effect at most once, at any time after its call.",
            "Treat it like any other write. Its `returned()` is so late that it holds no other call back."})
    @DisplayName("A write without a response may take effect late, or never")
    void noResponse(Trials<RegisterChecker> trials) {
        trials.each(trial -> {
            judge(trial, write("Ann", 31, 1, Call.NEVER), read("Bob", null, 2, 3));
            judge(trial, write("Ann", 31, 1, Call.NEVER), read("Bob", 31L, 2, 3), read("Bob", null, 4, 5));
            judge(trial, read("Bob", 31L, 1, 2), write("Ann", 31, 3, Call.NEVER));
            judge(trial, write("Ann", 31, 1, Call.NEVER), read("Eve", 31L, 2, 3), write("Bob", 12, 4, 5), read("Eve", 31L, 6, 7));
            judge(trial, write("Ann", 31, 1, Call.NEVER), write("Bob", 12, 2, 3), read("Eve", 31L, 4, 5));
        });
    }

    private static void judge(Trial<RegisterChecker> trial, Call... calls) {
        trial.illustrate(() -> picture(List.of(calls), "the history that your checker must judge"));
        RegisterCheckerExercise.judge(trial, List.of(calls));
        trial.illustrate(() -> picture(List.of(calls), "your checker agrees"));
    }

    private static Timeline picture(List<Call> calls, String subtitle) {
        List<Timeline.Bar> bars = calls.stream().map(RegisterCheckerStages::bar).toList();
        List<Call> order = RegisterCalls.order(calls, null);
        if (order == null) return Timeline.of("Not linearizable", subtitle, bars);
        Timeline picture = Timeline.of("Linearizable", subtitle, bars);
        // A bar without an end cannot be drawn with a point.
        if (!order.stream().allMatch(Call::isAnswered)) return picture;
        return picture.points(order.stream().map(RegisterCheckerStages::bar).toList());
    }

    private static Timeline.Bar bar(Call call) {
        String words = (call.write() ? "write " : "read → ") + Objects.toString(call.value(), "nothing");
        return new Timeline.Bar(call.client(), words, call.called(), call.isAnswered() ? call.returned() : Timeline.OPEN,
                String.valueOf(call.called()), call.isAnswered() ? String.valueOf(call.returned()) : "", false);
    }

    private static Call write(String client, long value, long called, long returned) {
        return new Call(client, true, value, called, returned);
    }

    private static Call read(String client, Long value, long called, long returned) {
        return new Call(client, false, value, called, returned);
    }
}
