package distsys.exercise.gfs;

import distsys.algo.gfs.Chunk;
import distsys.algo.gfs.Data;
import distsys.exercise.Find;
import distsys.exercise.gfs.Appends.Attempt;
import distsys.exercise.gfs.Appends.Wrote;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Follows one attempt through its primary, so that a failure's story leaves out the other records. */
final class AppendStory {

    private static final Set<String> ANSWERS = Set.of("Done", "Failed", "NextChunk");

    private final Trace trace;
    private final int chunk;
    private final Data data;
    /** The primary's events before the request arrived, and from then on. Both are empty if it never arrived. */
    private final List<Event> before = new ArrayList<>(), since = new ArrayList<>();

    AppendStory(Trace trace, Attempt attempt) {
        this(trace, attempt.chunk(), attempt.data(), attempt.at());
    }

    AppendStory(Trace trace, int chunk, Data data, Duration sent) {
        this.trace = trace;
        this.chunk = chunk;
        this.data = data;
        Event arrival = Find.first(trace, e -> isRequest(e) && e.time() > sent.toNanos() && namesRecord(e));
        if (arrival == null) return;
        for (Event e : trace.events()) {
            if (arrival.node().equals(e.node())) (e.seq() < arrival.seq() ? before : since).add(e);
        }
    }

    /** A write at the wrong offset, and the earlier one that it covered. */
    static Violation misplaced(Violation wrong, Appends run, Wrote write) {
        Event covered = run.writes.stream()
                .filter(w -> w.node().equals(write.node()) && w.chunk() == write.chunk() && w.event().seq() < write.event().seq())
                .filter(w -> w.offset() + w.data().blocks() > write.offset()).map(Wrote::event).findFirst().orElse(null);
        return wrong.because(covered, "This write had already used that space.")
                .because(write.event(), "The replica had " + write.length() + " blocks, but this went to offset " + write.offset() + ".");
    }

    static Violation withoutLease(Violation wrong, Trace trace, Wrote write) {
        Event expiry = Find.last(trace.events(),
                e -> e.seq() < write.event().seq() && write.node().equals(e.node()) && isExpiry(e, write.chunk()));
        return wrong.because(expiry, "The lease on chunk " + write.chunk() + " expired here.")
                .because(write.event(), "A chunkserver without the lease ordered this write.");
    }

    /** The story ends with the last of this many answers. If there are none, it ends with the last confirmation. */
    Violation answered(Violation wrong, int answers, String remark) {
        if (since.isEmpty()) return wrong;
        if (answers == 0) {
            Event end = Find.last(since, confirms(firstStep()));
            long from = since.getFirst().time(), until = end == null ? from + Duration.ofMillis(2).toNanos() : end.time();
            Event next = Find.first(since.subList(1, since.size()), AppendStory::isRequest);
            return tell(wrong).because(next, "This request arrived while " + data.name() + " was unanswered.")
                    .overdue(from, until, "the client got no answer to this attempt for " + data.name());
        }
        List<Event> sent = since.stream().filter(this::isAnswer).limit(answers).toList();
        if (sent.isEmpty()) return tell(wrong);
        Violation told = tell(wrong.upTo(trace, sent.getLast()));
        if (sent.size() > 1) told = told.because(sent.getFirst(), "This was the first answer.");
        return told.because(sent.getLast(), remark);
    }

    /** Names the request, what preceded it, and the secondaries' confirmations, as far as the violation's trace goes. */
    Violation tell(Violation wrong) {
        if (since.isEmpty()) return wrong;
        Violation told = wrong.because(since.getFirst(), circumstances())
                .because(Find.last(before, e -> isRequest(e) && isFor(e, chunk)), "")
                .because(Find.last(before, this::isAnswer), "This answered an earlier attempt for " + data.name() + ".")
                .because(Find.last(trace.events(), e -> isExpiry(e, chunk) && e.node().equals(since.getFirst().node())),
                        "The lease on chunk " + chunk + " expired here.");
        for (Event e : since.stream().filter(confirms(firstStep())).limit(2).toList()) {
            told = told.because(e, e.from() + (field(e, "ok").equals("true") ? " confirmed" : " refused") + " this attempt's write.");
        }
        Event stale = Find.last(since, confirms(before.stream().filter(this::namesRecord).toList()));
        return told.because(stale, "This Stored belongs to an earlier attempt for " + data.name() + ".");
    }

    private String circumstances() {
        Event arrival = since.getFirst();
        int length = Appends.writes(trace).stream()
                .filter(w -> w.node().equals(arrival.node()) && w.chunk() == chunk && w.event().seq() < arrival.seq())
                .mapToInt(w -> w.offset() + w.data().blocks()).max().orElse(0);
        Event lease = Find.last(before, e -> isExpiry(e, chunk) || e.kind() == Kind.DELIVER && e.type().equals("Lease") && isFor(e, chunk));
        String held = lease != null && lease.kind() == Kind.DELIVER ? "the" : "no";
        return "When " + data.name() + " arrived, " + arrival.node() + " held " + held + " lease, and had used " + length + " of "
                + Chunk.BLOCKS + " blocks.";
    }

    private List<Event> firstStep() {
        return since.stream().skip(1).takeWhile(e -> !e.kind().runsHandler()).toList();
    }

    /** Recognizes the secondaries' answers to whatever these events forwarded. */
    private static Predicate<Event> confirms(List<Event> events) {
        var mutations = new HashSet<String>();
        for (Event e : events) if (e.kind() == Kind.SEND && e.type().equals("Put")) mutations.add(field(e, "mutation"));
        return e -> e.kind() == Kind.DELIVER && e.type().equals("Stored") && mutations.contains(field(e, "mutation"));
    }

    private boolean isAnswer(Event e) {
        return e.kind() == Kind.SEND && ANSWERS.contains(e.type()) && namesRecord(e);
    }

    private boolean namesRecord(Event e) {
        return e.isMessage() && e.payload().contains('"' + data.name() + '"');
    }

    private static boolean isRequest(Event e) {
        return e.kind() == Kind.DELIVER && e.type().equals("Append");
    }

    private static boolean isExpiry(Event e, int chunk) {
        return e.kind() == Kind.FIRE && e.type().equals("Over") && isFor(e, chunk);
    }

    private static boolean isFor(Event e, int chunk) {
        return field(e, "chunk").equals(Integer.toString(chunk));
    }

    /** An answer may define a record of the same name with other fields. */
    private static String field(Event e, String name) {
        MessageText message = e.message();
        return message.has(name) ? message.text(name) : "";
    }
}
