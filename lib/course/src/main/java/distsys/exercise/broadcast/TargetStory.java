package distsys.exercise.broadcast;

import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Plural;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** Explains a missed efficiency target by the journey of one value, since a load test is too large to read. */
record TargetStory(Trace trace) {

    private static final int HOPS_TOLD = 6;

    /** @param reached the value's first arrival at each node, in order; not empty */
    private record Journey(String value, SequencedMap<NodeId, Event> reached) {

        Event start() {
            return reached.firstEntry().getValue();
        }

        Event end() {
            return reached.lastEntry().getValue();
        }

        long nanos() {
            return end().time() - start().time();
        }

        /** The arrivals by which the value got to its last node. */
        List<Event> route() {
            var route = new ArrayList<Event>(List.of(end()));
            for (Event e : reached.sequencedValues().reversed()) {
                if (e.seq() < route.getLast().seq() && e.node().equals(route.getLast().from())) route.add(e);
            }
            return route.reversed();
        }
    }

    /** Tells of the first value that exceeds the limit, which keeps the run short, or else of the slowest. */
    Violation slow(Violation found, Duration limit) {
        List<Journey> all = journeys();
        return all.stream().filter(journey -> journey.nanos() > limit.toNanos()).findFirst()
                .or(() -> all.stream().max(Comparator.comparingLong(Journey::nanos)))
                .map(journey -> hops(found, journey)).orElse(found);
    }

    /** Tells what the first value cost. */
    Violation costly(Violation found) {
        return journeys().stream().findFirst().map(journey -> costs(found, journey)).orElse(found);
    }

    private Violation hops(Violation found, Journey journey) {
        List<Event> route = journey.route();
        String value = journey.value();
        Violation told = found.upTo(trace, journey.end()).because(journey.start(), value + " enters the cluster.");
        for (int hop = Math.max(1, route.size() - HOPS_TOLD); hop < route.size(); hop++) {
            Event arrival = route.get(hop), sent = Events.of(trace).causeOf(arrival);
            long waited = sent == null ? 0 : sent.time() - route.get(hop - 1).time();
            String wait = waited == 0 ? "" : ", after a wait of " + Times.text(waited) + " at " + arrival.from();
            told = told.because(arrival, "Hop " + hop + " of value " + value + wait + ".");
        }
        return told.because(journey.end(), "It took " + Times.text(journey.nanos()) + " to get here.");
    }

    private Violation costs(Violation found, Journey journey) {
        String value = journey.value();
        Events messages = Events.of(trace).carrying(value);
        var needed = new HashSet<>(journey.reached().values());
        Event surplus = messages.delivered("Gossip").where(e -> !needed.contains(e)).first();
        Events acknowledgements = messages.sent("GossipOk");
        Event end = surplus != null ? surplus : acknowledgements.count() > 0 ? acknowledgements.first() : journey.end();
        Violation told = found.upTo(trace, end).because(journey.start(), value + " enters the cluster.");
        if (surplus != null) {
            told = told.because(journey.reached().get(surplus.node()), surplus.node() + " receives " + value + ".")
                    .because(Events.of(trace).causeOf(surplus), "")
                    .because(surplus, surplus.node() + " receives " + value + " again.");
        }
        return told.because(end, "In all, " + value + " travels in " + Plural.of(messages.sent("Gossip").count(), "Gossip message")
                + " and " + Plural.of(acknowledgements.count(), "acknowledgement") + ".");
    }

    private List<Journey> journeys() {
        Map<String, Journey> journeys = new LinkedHashMap<>();
        for (Event e : Events.of(trace).arrivals().list()) {
            for (String value : Events.values(e)) {
                journeys.computeIfAbsent(value, _ -> new Journey(value, new LinkedHashMap<>())).reached().putIfAbsent(e.node(), e);
            }
        }
        // An answer with messages of its own leaves no trail that we can read.
        return journeys.values().stream().filter(journey -> journey.reached().size() > 1).toList();
    }
}
