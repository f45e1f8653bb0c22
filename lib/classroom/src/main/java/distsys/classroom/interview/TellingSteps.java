package distsys.classroom.interview;

import distsys.judge.grade.LoneTrial;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The steps of a key's story. A marker has no debugger, so it needs more than a failed check shows:
 * how the nodes got into the state in which the change matters.
 */
final class TellingSteps {

    private static final int MOST_MILESTONES = 5, MOST_CHANGES = 12, MOST_OF_A_QUORUM = 2;
    /** A field that changes in a larger share of all steps only counts ticks. */
    private static final double BUSIEST = 0.5;

    private TellingSteps() {}

    /**
     * The numbers of their events, the decisive one included.
     *
     * @param clashing the events that together break the guarantee
     */
    static List<Long> of(Trace trace, Event decisive, List<Event> clashing,
            Predicate<Event> isMilestone) {
        // A node's own past explains the step best, and the past more than the future.
        Comparator<Event> relevance = Comparator.<Event, Boolean>comparing(
                        e -> e.seq() > decisive.seq())
                .thenComparing(e -> !e.node().equals(decisive.node()))
                .thenComparing(e -> Math.abs(e.seq() - decisive.seq()));
        List<Event> changes = changing(trace);
        List<Event> milestones = trace.events().reversed().stream().filter(isMilestone)
                .limit(MOST_MILESTONES).toList();
        return Stream.of(Stream.of(decisive), milestones.stream(),
                        Stream.concat(milestones.stream(), clashing.stream())
                                .flatMap(one -> quorumBehind(one, changes, trace)),
                        milestones.stream().flatMap(one -> restartAfter(one, trace)),
                        changes.stream().sorted(relevance).limit(MOST_CHANGES))
                .flatMap(events -> events).map(Event::seq).distinct().toList();
    }

    /** It shows what a crash has lost. */
    private static Stream<Event> restartAfter(Event milestone, Trace trace) {
        if (milestone.kind() != Kind.CRASH) return Stream.empty();
        return trace.events().stream().filter(e -> e.seq() > milestone.seq()
                && e.kind() == Kind.RESTART && e.node().equals(milestone.node())).limit(1);
    }

    /** Where a message completed a count, such as of votes: the like ones that came just before. */
    private static Stream<Event> quorumBehind(Event milestone, List<Event> changes, Trace trace) {
        Event last = LoneTrial.handlerOf(milestone.seq(), trace);
        if (milestone.kind() == Kind.CRASH || last.kind() != Kind.DELIVER) return Stream.empty();
        return changes.reversed().stream()
                .filter(e -> e.seq() < last.seq() && e.node().equals(last.node()))
                .takeWhile(e -> e.kind() == Kind.DELIVER).filter(e -> e.type().equals(last.type()))
                .limit(MOST_OF_A_QUORUM);
    }

    /** The events whose handlers changed a field, apart from starts and silent timers. */
    private static List<Event> changing(Trace trace) {
        var fields = new LinkedHashMap<Event, Set<String>>();
        Set<String> current = new HashSet<>();
        var speakers = new HashSet<Event>();
        Event handler = null;
        for (Event e : trace.events()) {
            if (e.kind().runsHandler()) {
                handler = e;
                current = fields.computeIfAbsent(e, _ -> new HashSet<>());
            }
            if (e.kind() == Kind.SEND) speakers.add(handler);
            current.addAll(trace.changes().getOrDefault(e.seq(), Map.of()).keySet());
        }
        var counts = new HashMap<String, Integer>();
        fields.values().forEach(own -> own.forEach(field -> counts.merge(field, 1, Integer::sum)));
        Predicate<String> isNews = field -> counts.get(field) <= BUSIEST * fields.size();
        var found = new ArrayList<Event>();
        fields.forEach((e, own) -> {
            boolean isServer = e.node().name().matches("n\\d+");     // the check's clients are not
            boolean isIdle = e.kind() == Kind.START
                    || e.kind() == Kind.FIRE && !speakers.contains(e);
            if (isServer && !isIdle && own.stream().anyMatch(isNews)) found.add(e);
        });
        return found;
    }
}
