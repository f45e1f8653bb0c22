package distsys;

import distsys.run.Script;
import distsys.run.search.FaultScript;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;

/**
 * What a cluster's scripts do when nothing fails. A search's runs end as soon as the goal is met,
 * which may be before a script has begun its work.
 *
 * @param calm a run without faults, until the scripts have ended
 */
record ScriptedWork(Run<?> calm) {

    /** A search's run without faults, whose goal counts only once that work has taken effect. */
    FaultScript withoutFaults(Duration recovery) {
        return new FaultScript(calm.seed(), calm.seed(), List.of(), List.of(), List.of(),
                calm.end() + recovery.toNanos(), calm.trace().total());
    }

    /**
     * Why the search has not tested some script; empty if it has.
     *
     * @param healed when the last fault of any of its runs ended, in nanoseconds
     */
    String doubt(long healed) {
        var senders = new HashSet<Integer>();
        for (Event send : calm.trace().asFarAsKept().ofKind(Kind.SEND)) {
            boolean isFirst = calm.node(send.node().index()) instanceof Script
                    && senders.add(send.node().index());
            if (isFirst && send.time() > healed) {
                return "Cannot tell: all faults had ended before " + send.node()
                        + " sent its first message, at " + Times.text(send.time())
                        + "; let it begin sooner.";
            }
        }
        return "";
    }
}
