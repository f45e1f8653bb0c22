package distsys.see.touch;

import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Trace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Two runs in one trace, to be drawn in one picture.
 *
 * <p>Events are paired twice. Draws are keyed by cause, so whatever a change did not reach happens at the very same time: those pairs come
 * first. The rest are paired by what they say, in order. Without that, losing one needless vote would make a whole election look new.
 *
 * @param both  the events of the new run under their own numbers, and those that only the old run has under numbers from {@link #GONE} on
 * @param fates a letter for each of them: {@code s} as before, {@code m} at another time, {@code n} new, {@code g} gone
 */
record Difference(Trace both, String fates) {

    static final long GONE = 1_000_000_000;

    /** What can be drawn as a ghost. A crash or a cut that no longer happens would change how the new run's lines look. */
    private static final Set<Kind> GHOSTS = EnumSet.of(Kind.SEND, Kind.DELIVER, Kind.DROP, Kind.FIRE, Kind.LOG);

    /** What a reader sees of an event, and when it happens, if that counts. */
    private record Look(Kind kind, int node, int from, int to, String words, long time) {}

    /** Takes time n log n for n events. Messages and timers of the {@code hidden} types are left out. */
    static Difference of(Trace before, Trace now, Set<String> hidden) {
        List<Event> old = shown(before, hidden), fresh = shown(now, hidden);
        var partners = new HashMap<Long, Event>();                              // by an old event's number, the new one
        var paired = new HashMap<Long, Character>();                            // by a new event's number, its fate
        pair(old, fresh, e -> look(e, e.time()), 's', partners, paired);
        pair(old, fresh, e -> look(e, 0), 'm', partners, paired);
        var all = new ArrayList<>(fresh);
        all.addAll(ghosts(old, partners));
        all.sort(Comparator.comparingLong(Event::time));                        // stable: ghosts come last in their instant
        var fates = new StringBuilder();
        for (Event e : all) fates.append(e.seq() >= GONE ? 'g' : paired.getOrDefault(e.seq(), 'n'));
        Map<String, String> settings = now.isExplored() ? Map.of(Trace.EXPLORED, "yes") : Map.of();
        return new Difference(new Trace(settings, now.nodes(), all, Map.of(), now.digest(), now.total()), fates.toString());
    }

    private static List<Event> shown(Trace trace, Set<String> hidden) {
        var events = new ArrayList<Event>();
        for (Event e : trace.events()) {
            if (e.kind() != Kind.SET && e.kind() != Kind.CANCEL && (hidden.isEmpty() || !hidden.contains(e.type()))) events.add(e);
        }
        return events;
    }

    private static Look look(Event e, long time) {
        boolean hasClock = e.kind() == Kind.LOG && e.payload().startsWith("LogLine(");
        return new Look(e.kind(), e.node() == null ? -1 : e.node().index(), e.isMessage() ? e.from().index() : -1,
                e.isMessage() ? e.to().index() : -1, hasClock ? LogLine.of(e).text() : e.payload(), time);
    }

    private static void pair(List<Event> old, List<Event> fresh, Function<Event, Look> look, char fate, Map<Long, Event> partners,
                             Map<Long, Character> paired) {
        var free = new HashMap<Look, ArrayDeque<Event>>();
        for (Event e : old) if (!partners.containsKey(e.seq())) free.computeIfAbsent(look.apply(e), _ -> new ArrayDeque<>(1)).add(e);
        for (Event e : fresh) {
            ArrayDeque<Event> alike = paired.containsKey(e.seq()) ? null : free.get(look.apply(e));
            if (alike == null || alike.isEmpty()) continue;
            partners.put(alike.remove().seq(), e);
            paired.put(e.seq(), fate);
        }
    }

    /** What has no partner, and the old arrival of a message that leaves as before but arrives at another time. */
    private static List<Event> ghosts(List<Event> old, Map<Long, Event> partners) {
        var kept = new HashMap<Long, Long>();                                   // the sends that are as before: old number, new number
        var gone = new HashSet<Long>();
        for (Event e : old) {
            Event partner = partners.get(e.seq());
            boolean isSame = partner != null && partner.time() == e.time();
            if (isSame && e.kind() == Kind.SEND) kept.put(e.seq(), partner.seq());
            boolean arrives = e.kind() == Kind.DELIVER || e.kind() == Kind.DROP;
            if (isSame || !GHOSTS.contains(e.kind()) || partner != null && !(arrives && kept.containsKey(e.cause()))) continue;
            gone.add(e.seq());
            if (arrives && !kept.containsKey(e.cause())) gone.add(e.cause());   // an arrow needs its beginning
        }
        var ghosts = new ArrayList<Event>();
        for (Event e : old) {
            if (!gone.contains(e.seq())) continue;
            long cause = e.isMessage() && e.cause() != Event.NONE ? kept.getOrDefault(e.cause(), GONE + e.cause()) : Event.NONE;
            ghosts.add(new Event(GONE + e.seq(), e.time(), e.node(), e.kind(), cause, e.from(), e.to(), e.payload(), e.detail()));
        }
        return ghosts;
    }
}
