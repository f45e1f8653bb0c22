package distsys.exercise.spanner;

import distsys.exercise.Find;
import distsys.see.Shown;
import distsys.see.StateTimeline;
import distsys.see.view.Description.Mark;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** The lesson's timeline of commit waits, for the transactions that a failure points at. */
final class WaitsPicture {

    private WaitsPicture() {}

    /** Null unless every mark is about a transaction that was answered: the diagram shows reads and missing replies better. */
    static Shown of(Trace trace, List<Mark> marks) {
        // Such a mark is on the run's last step, which may belong to any transaction.
        if (marks.stream().anyMatch(mark -> mark.label().contains("waits forever"))) return null;
        List<Event> marked = marks.stream().map(mark -> Find.first(trace, mark.event())).filter(Objects::nonNull).toList();
        List<String> names = marked.stream().map(WaitsPicture::transaction).distinct().toList();
        if (names.isEmpty() || names.contains("")) return null;
        StateTimeline picture = StateTimeline.of(trace, List.of()).title("The commit wait of " + String.join(" and ", names))
                .subtitle("@ marks a timestamp in µs; the axis shows the true time");
        long from = Long.MAX_VALUE, until = 0;
        for (String name : names) {
            List<Event> own = trace.events().stream().filter(e -> transaction(e).equals(name)).toList();
            Event reply = Find.first(own, e -> e.kind() == Kind.SEND && e.type().equals("Committed"));
            if (reply == null) return null;
            // The coordinator chooses the timestamp when it has the request and the last promise.
            Event ready = Find.last(own, e -> e.kind() == Kind.DELIVER && e.to().equals(reply.from()) && e.seq() < reply.seq());
            if (ready == null) return null;
            picture = picture.bar(reply.from().name(), Duration.ofNanos(ready.time()), Duration.ofNanos(reply.time()),
                    name + stamp(reply) + " waits " + Times.text(reply.time() - ready.time()));
            from = Math.min(from, own.getFirst().time());
            until = Math.max(until, own.getLast().time());
        }
        return picture.messages(e -> names.contains(transaction(e)) ? e.type() + " " + transaction(e) + stamp(e) : "")
                .between(Duration.ofNanos(from), Duration.ofNanos(until + 1 + (until - from) / 5))
                .violation(marks.getLast().event(), marks.getLast().label());
    }

    /** Empty if the event is about none. */
    private static String transaction(Event e) {
        if (e.kind() == Kind.LOG) {
            var release = Market.RELEASES.matcher(LogLine.of(e).text());
            return release.matches() ? release.group(1) : "";
        }
        return e.isMessage() && e.message().has("transaction") ? e.message().text("transaction") : "";
    }

    private static String stamp(Event e) {
        return e.message().has("stamp") ? " @" + e.message().number("stamp") : "";
    }
}
