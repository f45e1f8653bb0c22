package distsys.judge.grade;

import distsys.trace.Trace;
import java.util.List;
import java.util.Map;

/**
 * What came of one property.
 *
 * @param key      the method's name: what graders compare, never sentences
 * @param sentence the property
 * @param kind     what kind of promise it is
 * @param points   what it is worth
 * @param verdict  pass, fail or fault
 * @param runs     how many runs were made
 * @param failed   on how many of them it did not hold
 * @param headline the name of the breach
 * @param detail   who, when, what; for a property that has passed, a note or nothing
 * @param expected what was asked for
 * @param got      what came
 * @param seed     of the run that is told
 * @param trace    that run; null if there is none
 * @param marked   numbers of the events the detail speaks of
 * @param coverage on how many runs which situation occurred
 * @param digest   tells all traces of these runs from any others: equal answers on equal seeds give equal digests
 * @param printed  what the learner's code printed on the run that is told, or its beginning
 * @param told     makes that run again; null if no run is told
 * @param outcomes what came of each run, as {@link Outcomes} writes it
 * @param isBlocked whether a violation of another property kept this one from being judged
 * @param partialCredit the points that it earns even if it fails
 */
public record Finding(String key, String sentence, Property.Kind kind, int points, Verdict verdict, int runs, int failed, String headline,
                      String detail, String expected, String got, long seed, Trace trace, List<Long> marked,
                      Map<String, Integer> coverage, long digest, String printed, Told told,
                      String outcomes, boolean isBlocked, int partialCredit) {

    /** The headlines for an answer that does nothing yet, and for one that throws, never ends or does what no node may do. */
    static final String NO_ANSWER = "No answer:", CODE_FAILED = "Your code failed:";
    /** How the detail begins if no run put the property to the test. */
    static final String IDLE = "Nothing happened that could be judged:";
    static final String NOT_JUDGED = "Not judged, because another mistake came first: ";

    public Finding {
        marked = List.copyOf(marked);
        coverage = java.util.Collections.unmodifiableMap(new java.util.TreeMap<>(coverage));
    }

    /** The same, shown on this run. */
    Finding on(Told run, Trace shown) {
        return new Finding(key, sentence, kind, points, verdict, runs, failed, headline, detail, expected, got, run.seed(), shown, marked,
                coverage, digest, printed, run, outcomes, isBlocked, partialCredit);
    }

    /** The headline for display. It rewords "No answer:", which programs compare, but which reads as if a node had not replied. */
    public String shownHeadline() {
        return headline.equals(NO_ANSWER) ? "Your code is unfinished:" : headline;
    }

    /** Whether no run put the property to the test. */
    boolean isIdle() {
        return verdict == Verdict.FAIL && detail.startsWith(IDLE);
    }

    /** How much there is to read. */
    long weight() {
        return trace == null ? 0 : trace.total();
    }

    /** What was earned. */
    public int earned() {
        return verdict == Verdict.PASS ? points : partialCredit;
    }

    /** What tells this failure from another: where it broke and how, not on which seed. */
    String signature() {
        return key + '|' + headline + '|' + detail + '|' + expected + '|' + got + '|' + isBlocked;
    }
}
