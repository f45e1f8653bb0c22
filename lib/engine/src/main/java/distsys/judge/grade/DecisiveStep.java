package distsys.judge.grade;

import distsys.model.NodeId;
import distsys.see.view.Description.Mark;
import distsys.see.view.Evidence.Overdue;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where the view of a failing run opens. */
final class DecisiveStep {

    private DecisiveStep() {}

    /**
     * The events that the check names. If it names none, something usually failed to happen, and the last chance for it was the last step
     * of the node that it blames. A handler's failure needs no mark.
     *
     * @param overdue null unless a deadline was missed
     */
    static List<Mark> marks(Finding f, Overdue overdue) {
        if (overdue != null) {
            return f.trace().events().reversed().stream().filter(e -> e.kind().runsHandler() && e.time() <= overdue.until()).limit(1)
                    .map(last -> new Mark(last::equals, f.shownHeadline() + " The time is up after this step.", true)).toList();
        }
        var marks = new ArrayList<Mark>();
        for (long event : f.marked()) {
            boolean isLast = marks.size() == f.marked().size() - 1;
            marks.add(new Mark(e -> e.seq() == event, isLast ? f.shownHeadline() : "This is where it begins.", isLast));
        }
        if (marks.isEmpty() && f.trace().keptOfKind(Kind.FAIL).isEmpty()) {
            lastStep(f).ifPresent(last -> marks.add(new Mark(last::equals, f.shownHeadline() + " This is " + last.node() + "’s last step.",
                    true)));
        }
        return marks;
    }

    private static Optional<Event> lastStep(Finding f) {
        // The check's own clients have other names.
        List<String> members = f.trace().nodes().stream().map(NodeId::name).filter(name -> name.matches("n\\d+")).toList();
        List<String> blamed = Stream.of(f.detail().split("\\W+")).filter(members::contains).findFirst().map(List::of).orElse(members);
        List<Event> steps = f.trace().events().reversed().stream().filter(e -> e.kind().runsHandler()).toList();
        return steps.stream().filter(e -> blamed.contains(e.node().name())).findFirst().or(() -> steps.stream().findFirst());
    }
}
