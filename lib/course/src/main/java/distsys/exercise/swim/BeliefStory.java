package distsys.exercise.swim;

import distsys.algo.swim.Status;
import distsys.exercise.Find;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.List;
import java.util.Set;

/** A rule is judged call by call, so the last call is the mistake. The story adds how the claim in it came about. */
final class BeliefStory {

    private static final Set<Kind> FAULTS = Set.of(Kind.CRASH, Kind.PAUSE, Kind.RESTART);

    private BeliefStory() {}

    /** Runs a check, and explains its violation. The check itself throws from inside a node, where there is no trace yet. */
    static void tell(Trial<?> trial, Runnable check) {
        try {
            check.run();
        } catch (Violation wrong) {
            if (wrong.expected().isEmpty()) throw wrong;
            String remark = "Expected outcome of the last call: " + wrong.expected() + ".";
            throw wrong.trace() == null ? wrong.becauseOfCall(trial.lastCall(), remark) : inRun(wrong, remark);
        }
    }

    private static Violation inRun(Violation wrong, String remark) {
        if (wrong.trace().isCutOff()) return wrong;
        List<Event> events = wrong.trace().events();
        Violation told = wrong.because(Find.last(events, e -> e.kind().runsHandler()), remark);
        for (Event fault : events.reversed().stream().filter(e -> FAULTS.contains(e.kind())).limit(2).toList()) {
            told = told.because(fault, "");
        }
        return told.because(claim(events, "status=" + Status.SUSPECT), "This message carried the first suspicion.")
                .because(claim(events, "status=" + Status.ALIVE + ", incarnation=1,"), "This message carried the first refutation.")
                .because(claim(events, "status=" + Status.DEAD), "This message was the first to declare a node dead.");
    }

    private static Event claim(List<Event> events, String text) {
        return Find.first(events, e -> e.kind() == Kind.SEND && e.payload().contains(text));
    }
}
