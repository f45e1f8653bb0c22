package distsys.exercise;

import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.function.BiConsumer;

/**
 * Judges one of the {@link SoloRuns} by the messages that the answer, n0, exchanged with others.
 * It sees neither fields nor timers, and must ignore messages of types that it does not know.
 *
 * <p>A false alarm is worse than a missed bug, even as a note. So object only to what no right
 * answer would do, whatever its design.
 */
public abstract class Referee {

    protected final Trace trace;
    private BiConsumer<String, Violation> violations;
    private BiConsumer<String, String> notes;
    private boolean isOver, hasNoted;

    protected Referee(Trace trace) {
        this.trace = trace;
    }

    /** The answer is about to handle this message. Deadlines are checked here, too. */
    protected abstract void heard(Event delivery);

    protected abstract void sent(Event send);

    /** A guarantee is broken, which costs this property's points and ends the judging. */
    protected final void fail(String property, Violation violation) {
        if (!isOver) violations.accept(property, violation);
        isOver = true;
    }

    /**
     * A rule is broken, but no harm is done yet. Only a run's first note counts, since later ones
     * may have the same cause.
     *
     * @param happened is all that the learner sees of the run; it continues "In one run, "
     * @param advice   the rule, and where to look in the code
     */
    protected final void note(String property, String happened, String advice) {
        if (isOver || hasNoted) return;
        hasNoted = true;
        notes.accept(property, "In one run, " + happened + " That run cost no points, but it "
                + "breaks a rule. " + advice);
    }

    /** Ends the judging, because the messages no longer tell what a right answer would do. */
    protected final void abstain() {
        isOver = true;
    }

    /** Both consumers take a property's name first. */
    final void judge(BiConsumer<String, Violation> failed, BiConsumer<String, String> noted) {
        violations = failed;
        notes = noted;
        for (Event e : Find.all(trace, Referee::isExchange)) {
            if (isOver) return;
            if (e.kind() == Kind.SEND) sent(e);
            else heard(e);
        }
    }

    private static boolean isExchange(Event e) {
        return (e.kind() == Kind.SEND || e.kind() == Kind.DELIVER) && e.node().index() == 0
                && !e.from().equals(e.to());
    }
}
