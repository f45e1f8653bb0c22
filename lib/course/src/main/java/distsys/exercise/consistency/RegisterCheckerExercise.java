package distsys.exercise.consistency;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.consistency.Call;
import distsys.algo.consistency.RegisterChecker;
import distsys.exercise.consistency.RegisterCalls.Subject;
import distsys.judge.check.Linearizable;
import distsys.judge.check.Verdict;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Draws;
import distsys.trace.History;
import distsys.trace.Operation;
import distsys.trace.type.Register;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Say whether the calls of a register are linearizable.
 *
 * <p>What a checker must say, on histories of each kind that is easy to get wrong. The truth is the library's own checker's.
 */
@Asks(id = "50-register-checker", title = "50 · the register checker", type = RegisterChecker.class, answer = "MyChecker",
        explanation = "You tried orders. In the worst case there are n! of them, and deciding is NP-complete (Gibbons and Korach "
                + "1997). But real time leaves few choices, and if all written values are distinct, sorting is enough: the "
                + "library's checker then takes time in proportion to n log n.",
        visible = @Runs(seeds = 60, length = 3, nodes = {2, 3}), submission = @Runs(seeds = 400, length = 4, nodes = {2, 3}))
@Stage(id = "no-overlap", title = "No overlap", checks = "noOverlap", in = RegisterCheckerStages.class, seeds = 1,
        task = "Write `explains` for calls that don't overlap. Could a single register that now holds `value` have produced the calls in "
                + "`left`? An empty register holds `null`.",
        calls = {"call.write(): true for a write, false for a read", "call.value(): what was written or read, as a Long",
            "Objects.equals(a, b): compares two values that may be null"},
        rules = {
            @Rule(value = "A read may return the latest value that was written", mutant = "ByIdentity"),
            @Rule(value = "It may not return an older one", mutant = "NoClock"),
            @Rule(value = "An empty register holds null", mutant = "ZeroIsNothing")})
@Stage(id = "overlap", title = "Concurrent calls", checks = {"overlap", "noResponse"}, in = RegisterCheckerStages.class, seeds = 1,
        task = "Calls may now overlap. Search for one order that explains every read and respects real time. A write without a response "
                + "may take effect once, at any time after its call, or never.",
        calls = {"call.called(): when it began", "call.returned(): when it ended; later than all other times if it got no response",
            "call.isAnswered(): whether it got a response"},
        rules = {
            @Rule(value = "Overlapping calls may take effect in either order", mutant = "ByCall"),
            @Rule(value = "The search finds an order if there is one", mutant = "FirstThatFits"),
            @Rule(value = "One order explains every read", mutant = "ReadByRead"),
            @Rule(value = "That order respects real time", mutant = "AnyOrderIfConcurrent"),
            @Rule(value = "A write without a response may take effect", mutant = "UnansweredFailed"),
            @Rule(value = "It does so at most once", mutant = "UnansweredOften"),
            @Rule(value = "It may do so at any time after its call", mutant = "UnansweredDone"),
            @Rule(value = "It cannot do so before its call", mutant = "UnansweredEarly"),
            @Rule(value = "It may never take effect", mutant = "UnansweredMust")})
public final class RegisterCheckerExercise implements Exercise {

    /** Histories of up to so many calls are asked about twice: longer ones would take time, and show no more. */
    private static final int FEW = 7;
    /** A read of a value that was never written, and a read that misses a write. Any real attempt rejects at least one of them. */
    private static final List<List<Call>> PLAINLY_WRONG = List.of(
            List.of(new Call("Ann", true, 1L, 1, 2), new Call("Ann", false, 2L, 3, 4)),
            List.of(new Call("Ann", true, 1L, 1, 2), new Call("Ann", false, null, 3, 4)));

    /** Enough for a checker that goes through all subsets of the calls, on the histories that have twenty. */
    @Override public long steps(Scope scope) {
        return 50_000_000L + 350_000L * scope.runs();
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A call takes effect at one moment between its call and its return: concurrent calls may do so in either order",
                    mutant = "ByCall"),
            @Rule(value = "Any number of calls may be concurrent", mutant = "FirstEight"),
            @Rule(value = "A read returns what the register holds at that moment", mutant = "ByIdentity")},
            hints = {
                "Draw the report's calls as intervals on a time line. Which orders does your search try, and where does it accept or "
                        + "give up?",
                "Overlapping calls may take effect in either order. One order that explains every read is enough, so a failed choice "
                        + "means trying the next.",
                "Try each call that was made before the earliest returned() in left. A read must match value (use Objects.equals); a "
                        + "write replaces it. Recurse on a copy without that call. Succeed when no answered call is left, and fail only "
                        + "after all choices."})
    @DisplayName("It says yes where an order explains every read")
    void right(Trials<RegisterChecker> trials) {
        // All of these histories are linearizable, so a checker that always says yes would pass.
        judge(trials.ifNever("did your checker say no, even to a read of a value that was never written"), Subject.ANY);
    }

    private static boolean canSayNo(Trial<RegisterChecker> trial) {
        return PLAINLY_WRONG.stream().anyMatch(calls -> !trial.make().linearizable(new ArrayList<>(calls)));
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A call that had returned takes effect before every call that was made later", mutant = "NoClock"),
            @Rule(value = "A history may have twenty calls", mutant = "EighteenCalls"),
            @Rule(value = "Any long can be a value", mutant = "SmallestIsNothing"),
            @Rule(value = "The register is empty at first", mutant = "ZeroIsNothing")},
            hints = {
                "In the report's history, which calls had returned before others were made? What can the register hold at each read?",
                "A call can come next only if no remaining call returned before it was made. The register starts as null, which is not "
                        + "0.",
                "At each level of the search, find the smallest returned() in left. Try exactly those calls whose called() is before "
                        + "it, and compare a read with value by Objects.equals."})
    @DisplayName("It respects real time: a call that had returned comes before every call that was made later")
    void realTime(Trials<RegisterChecker> trials) {
        judge(trials, Subject.REAL_TIME);
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules =
            @Rule(value = "There is one order for all clients", mutant = "ClientByClient"),
            hints = {
                "What does each read in the report say about the order of the writes? Can all of that hold at once?",
                "All clients share one order. Once a read has seen a write, that write has taken effect for everyone.",
                "Search over all calls together, and ignore the client. Pick a call that may come next, pass the register's value down "
                        + "the recursion, and backtrack if a read doesn't match it."})
    @DisplayName("It looks for one order that explains the reads of all clients")
    void oneOrder(Trials<RegisterChecker> trials) {
        judge(trials, Subject.ONE_ORDER);
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A write that was never answered may take effect", mutant = "UnansweredFailed"),
            @Rule(value = "It may do so at any time after its call", mutant = "UnansweredDone"),
            @Rule(value = "That time may be very much later", mutant = "UnansweredExpires"),
            @Rule(value = "It does not take effect before its call", mutant = "UnansweredEarly"),
            @Rule(value = "It takes effect only once", mutant = "UnansweredOften"),
            @Rule(value = "It may also never take effect", mutant = "UnansweredMust")},
            hints = {
                "Look for unanswered writes in the report's history. Does any read need one of them to take effect, and when?",
                "Such a write takes effect at most once, at any time after its call. It may also never take effect.",
                "Treat it like any other candidate, and remove it once it is used: its returned() holds no other call back. Return true "
                        + "as soon as no answered call is left."})
    @DisplayName("It lets a write that was never answered take effect at any time after its call, or never")
    void unanswered(Trials<RegisterChecker> trials) {
        judge(trials, Subject.UNANSWERED);
    }

    @Order(5)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "The same value may be written more than once", mutant = "DistinctValues"),
            @Rule(value = "Concurrent writes of the same value may take effect in either order", mutant = "OneWritePerValue")},
            hints = {
                "For each read in the report, list all the writes that could have supplied its value. Does your code consider each?",
                "A value doesn't identify a write. Two writes of one value are separate calls, each with its own interval.",
                "Don't match reads to writes. Try every call that may come next, remove only that call, and test a read against the "
                        + "current value with Objects.equals."})
    @DisplayName("It is right where one value is written more than once")
    void repeated(Trials<RegisterChecker> trials) {
        judge(trials, Subject.REPEATED);
    }

    private static void judge(Trials<RegisterChecker> trials, Subject subject) {
        trials.andOnce(trial -> LargeHistories.rare(subject).forEach(calls -> judge(trial, calls))).each(trial -> {
            judge(trial, RegisterCalls.of(trial.draws(subject.ordinal()), subject, trial.size(), trial.length()));
            Draws draws = trial.draws(10 + subject.ordinal());
            // Seldom twenty calls: a right checker may take time in proportion to the number of their subsets.
            int count = trial.ranges().volume("calls", 2 + draws.nextInt(3 * trial.length()), LargeHistories.MOST);
            judge(trial, LargeHistories.drawn(draws, subject, count));
            if (subject == Subject.ANY && canSayNo(trial)) trial.acted();
        });
    }

    static void judge(Trial<RegisterChecker> trial, List<Call> calls) {
        var checker = Linearizable.of(new Register(false));
        History history = history(calls);
        boolean truth = checker.verdict(history) == Verdict.PASS;
        trial.saw(truth ? "linearizable" : "not linearizable");
        if (calls.stream().anyMatch(c -> !c.isAnswered())) trial.saw("an unanswered write");
        RegisterChecker answer = trial.make();
        // Each time a copy: a search may remove calls from the list that it gets, and put them back.
        boolean said = answer.linearizable(new ArrayList<>(calls));
        long first = trial.lastCall();
        if (said == truth && calls.size() <= FEW && answer.linearizable(new ArrayList<>(calls)) != said) {
            throw broken("answer-changed", "The answer has changed.", text(calls) + ". Your checker returned " + said + ", and " + !said
                    + " when it was asked about the same calls again.").expected(truth, !said)
                    .becauseOfCall(first, "This result is right.")
                    .becauseOfCall(trial.lastCall(), "The same checker is asked about the same calls.");
        }
        if (said == truth) return;
        if (truth) {
            String order = "They can take effect in this order: " + text(RegisterCalls.order(calls, null)) + ".";
            throw broken("linearizable", "This is linearizable.", text(calls) + ". " + order).expected(true, false)
                    .becauseOfCall(trial.lastCall(), order);
        }
        List<Call> few = checker.check(history).part().stream().map(o -> calls.get(o.index())).toList();
        throw broken("not-linearizable", "This is not linearizable.", text(calls) + ". " + why(calls, few)).expected(false, true)
                .becauseOfCall(trial.lastCall(), "No order that respects real time explains these calls: " + text(few) + ".");
    }

    private static String why(List<Call> calls, List<Call> few) {
        if (few.size() == calls.size()) return "No order explains that.";
        return "No order explains even these alone: " + text(few) + ".";
    }

    private static String text(List<Call> calls) {
        return calls.stream().map(Call::toString).collect(Collectors.joining(", "));
    }

    private static History history(List<Call> calls) {
        var out = new ArrayList<Operation>();
        for (Call c : calls) {
            out.add(!c.isAnswered() ? Operation.pending(c.client(), "write", c.value(), c.called())
                    : c.write() ? Operation.ok(c.client(), "write", c.value(), null, c.called(), c.returned())
                    : Operation.ok(c.client(), "read", null, c.value(), c.called(), c.returned()));
        }
        return History.of(out);
    }
}
