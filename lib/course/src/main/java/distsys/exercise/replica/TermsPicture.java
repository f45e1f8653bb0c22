package distsys.exercise.replica;

import distsys.exercise.Find;
import distsys.see.Shown;
import distsys.see.StateTimeline;
import distsys.see.view.Description.Mark;
import distsys.trace.Event;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.List;

/** The lessons' timeline of roles and terms, for the last few elections before a failure. */
final class TermsPicture {

    /** The margins, in nanoseconds: enough for two timeouts, and for the label of the last role. */
    private static final long BEFORE = 600_000_000, AFTER = 50_000_000;

    private TermsPicture() {}

    /** Null if there is nothing to draw, or too much. */
    static Shown of(Trace trace, Mark failure) {
        Event end = Find.first(trace, failure.event());
        if (end == null) return null;
        StateTimeline picture = StateTimeline.of(trace, List.of())
                .title("Each server's role and term").subtitle("messages are left out")
                .states("{role}, term {currentTerm}").tone("down", "FOLLOWER")
                .between(Duration.ofNanos(Math.max(0, end.time() - BEFORE)), Duration.ofNanos(end.time() + AFTER))
                .violation(failure.event(), failure.label());
        return picture.text().startsWith("timeline:") ? picture : null;
    }
}
