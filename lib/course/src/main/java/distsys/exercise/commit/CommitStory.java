package distsys.exercise.commit;

import distsys.exercise.Find;
import distsys.exercise.commit.Transaction.Finish;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.Objects;
import java.util.stream.Stream;

/** Names the promises and decisions behind a failure, so that repeated questions don't crowd them out of its story. */
final class CommitStory {

    private CommitStory() {}

    /** Two outcomes differ. The story goes on past the mistake, to show the harm that it did. */
    static Violation torn(Violation wrong, Transaction all, Event mistake, Finish first, Finish other) {
        Violation told = past(wrong, all, mistake.node(), Math.max(mistake.seq(), other.event().seq()));
        Finish own = all.of(mistake.node());
        for (Finish finish : Stream.of(first, own, other).filter(Objects::nonNull).distinct().toList()) told = outcome(told, finish);
        return mistake.equals(other.event()) ? told : told.because(mistake, wrong.headline());
    }

    /** A node never finished, and this call was a chance to help it. */
    static Violation stalled(Violation wrong, Transaction all, NodeId stuck, Call call, String what) {
        Event trigger = call.trigger();
        Violation told = past(wrong, all, stuck, trigger.seq()).because(lastCrash(all, trigger.node(), trigger.seq()), "")
                .because(lastCrash(all, all.machines().getFirst(), trigger.seq()), "");
        for (Finish finish : all.finishes.stream().filter(f -> f.event().seq() < trigger.seq()).limit(2).toList()) {
            told = outcome(told, finish);
        }
        return told.because(trigger, call.method() + " " + what + ".");
    }

    /** A node's yes vote and its last crash, if they came before the event with this number. */
    static Violation past(Violation wrong, Transaction all, NodeId node, long before) {
        Event vote = all.yes.get(node);
        return wrong.because(vote != null && vote.seq() < before ? vote : null, node + " voted yes.")
                .because(lastCrash(all, node, before), "");
    }

    static Violation outcome(Violation wrong, Finish finish) {
        return wrong.because(finish.event(), finish.node() + (finish.commit() ? " committed." : " aborted."));
    }

    private static Event lastCrash(Transaction all, NodeId node, long before) {
        return Find.last(all.trace.keptOfKind(Kind.CRASH), e -> e.node().equals(node) && e.seq() < before);
    }
}
