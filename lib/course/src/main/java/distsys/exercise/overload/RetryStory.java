package distsys.exercise.overload;

import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Chooses a few calls or steps to stand for a client's many retries. */
final class RetryStory {

    private static final int SAMPLES = 5;

    private RetryStory() {}

    /** Retries from the beginning to the end of a stretch of requests. */
    static Violation tooMany(Violation wrong, List<Spells.Request> stretch) {
        List<Long> retries = stretch.stream().flatMap(request -> request.retryCalls().stream()).toList();
        if (retries.isEmpty()) return wrong;
        Violation told = wrong;
        for (int i : samples(retries.size())) told = told.becauseOfCall(retries.get(i), "This was retry " + (i + 1) + " of the stretch.");
        return told.becauseOfCall(retries.getLast(), "Its " + stretch.size() + " requests allow " + wrong.expected() + ".");
    }

    static Violation gaveUp(Violation wrong, Spells.Losses losses) {
        Violation told = wrong;
        for (long call : losses.outage()) told = told.becauseOfCall(call, "This was during the outage.");
        told = told.becauseOfCall(losses.calm(), "At least " + Spells.CALM + " requests in a row had now succeeded.");
        for (long call : losses.calls().stream().limit(2).toList()) told = told.becauseOfCall(call, "This rare failure was not retried.");
        return told;
    }

    static Violation bunched(Violation wrong, Spells run, int attempt, long least, long most) {
        var calls = new ArrayList<Long>();
        for (Spells.Request request : run.requests) {
            if (request.pauses().size() < attempt) continue;
            long pause = request.pauses().get(attempt - 1);
            if (least <= pause && pause <= most) calls.add(request.retryCalls().get(attempt - 1));
        }
        Violation told = wrong;
        for (int i : samples(calls.size())) {
            told = told.becauseOfCall(calls.get(i), i < calls.size() - 1 ? "" : "Over half of these pauses were about this long.");
        }
        return told;
    }

    /** The steps in which a client of a {@link SmallSite} chose to retry, up to retry number {@code last}. */
    static Violation retries(Violation wrong, int last, String remark) {
        List<Event> retries = wrong.trace().keptOfKind(Kind.SET).stream()
                .filter(e -> e.type().equals("Attempt") && MessageText.of(e.payload()).number("attempt") > 1).limit(last).toList();
        if (retries.isEmpty()) return wrong;
        Violation told = wrong.in(wrong.trace(), retries.getLast());
        for (Event crash : wrong.trace().keptOfKind(Kind.CRASH)) told = told.because(crash, "");
        for (int i : samples(retries.size())) told = told.because(retries.get(i), "This was retry " + (i + 1) + " of the run.");
        return told.because(retries.getLast(), remark);
    }

    /** Evenly spaced indexes, including the first and the last. */
    private static int[] samples(int size) {
        return IntStream.range(0, size == 0 ? 0 : SAMPLES).map(i -> i * (size - 1) / (SAMPLES - 1)).distinct().toArray();
    }
}
