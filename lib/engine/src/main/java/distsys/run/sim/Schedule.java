package distsys.run.sim;

import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.world.Blame;
import distsys.trace.Canon;
import distsys.trace.Detail;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import distsys.trace.TraceDetails;
import distsys.trace.hidden.ContentMarks;
import distsys.trace.hidden.Unmarked;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The second driver: the order of events is given, by a trace, and times are for display only. A message is known by its place
 * among those its sender sent to its receiver, a timer by its node and value, so a trace found elsewhere, by the explorer or in
 * real time, can be followed as long as the program does what it did there.
 */
final class Schedule implements EventQueue, Choices {

    /** @param unmarked the timer's text as the traces of earlier releases have it, without content marks */
    private record Timer(Item item, String unmarked) {}

    private final Trace trace;
    /** By event, what its handler draws. */
    private final Map<Long, String[]> draws;
    private final List<Event> steps;
    private int next;
    private Simulation<?> simulation;

    /** By link, the messages sent so far; by node and value, the timer that is set. */
    private final Map<String, List<Item>> sent = new HashMap<>();
    private final Map<String, Timer> timers = new HashMap<>();
    /** By time, the faults that the settings plan, so that their draws are those of the original run. */
    private final Map<Long, ArrayDeque<Item>> planned = new HashMap<>();
    /** For every send of the trace, when its message arrived: twice, if the network doubled it. */
    private final Map<Long, List<Long>> arrivals = new HashMap<>();
    private final Set<Long> arrived = new HashSet<>();
    /** By send, how many duplicates of its message have arrived. */
    private final Map<Long, Integer> twins = new HashMap<>();
    /** Empty if the trace does not say which arrivals were duplicates. */
    private final Map<Long, Integer> duplicates;
    /** By event whose handler ends in a crash: how many sends and syncs it completes before that. */
    private final Map<Long, Integer> halts = new HashMap<>();
    /** For every send of the trace, which of its link it is. */
    private final Map<Long, Integer> place = new HashMap<>();

    /** @param plan the faults of the run that follows it */
    Schedule(Trace trace, List<Fault> plan) {
        trace.requireAll("the whole run to be replayed");
        if (!trace.isWhole()) throw new IllegalArgumentException("a trace that keeps only " + trace.events().size() + " of " + trace.total()
                + " events cannot be replayed: record it whole");
        this.trace = trace;
        draws = draws(trace.settings().get("draws"));
        duplicates = TraceDetails.duplicates(trace);
        findHalts();
        steps = trace.events().stream().filter(e -> switch (e.kind()) {
            case CRASH -> !e.isHalt();                               // that one comes with its handler
            case DELIVER, DROP, FIRE, RESTART, CUT, HEAL, PAUSE, RESUME, FAULT, CALM -> true;
            case START -> e.time() > 0 || joins(e.node(), plan);     // the others start by themselves
            case FAIL -> true;                                       // reached only if no handler has failed
            case SEND, SET, CANCEL, LOG, SYNC -> false;              // what handlers do
        }).toList();
        var counts = new HashMap<String, Integer>();
        for (Event e : steps) {
            if (e.kind() == Kind.DELIVER || e.kind() == Kind.DROP) arrivals.computeIfAbsent(e.cause(), c -> new ArrayList<>()).add(e.time());
        }
        for (Event e : trace.ofKind(Kind.SEND)) place.put(e.seq(), counts.merge(link(e), 1, Integer::sum) - 1);
    }

    private static boolean joins(NodeId node, List<Fault> plan) {
        return plan.stream().anyMatch(fault -> fault instanceof Fault.Join join && join.node() == node.index());
    }

    private void findHalts() {
        var effects = new HashMap<NodeId, Integer>();                // in the handler that each node has begun last
        var handlers = new HashMap<NodeId, Long>();
        for (Event e : trace.events()) {
            if (e.kind().runsHandler()) {
                effects.put(e.node(), 0);
                handlers.put(e.node(), e.seq());
            } else if (e.kind() == Kind.SEND || e.kind() == Kind.SYNC) {
                effects.merge(e.node(), 1, Integer::sum);
            } else if (e.isHalt()) {
                halts.put(handlers.get(e.node()), effects.get(e.node()));
            }
        }
    }

    void attach(Simulation<?> simulation) {
        this.simulation = simulation;
        for (Event start : trace.ofKind(Kind.START)) if (start.time() == 0) halt(start);
    }

    /** The events that do not happen by themselves, in order. */
    List<Event> steps() {
        return steps;
    }

    /** If the handler of this event ends in a crash, sees to that. */
    void halt(Event e) {
        if (halts.containsKey(e.seq())) node(e).crashAfter(halts.get(e.seq()));
    }

    private SimNode node(Event e) {
        return simulation.nodes.all[e.node().index()];
    }

    @Override public int size() {
        return steps.size() - next;
    }

    @Override public long nextTime() {
        return steps.get(next).time();
    }

    @Override public void add(Item item) {
        List<NodeId> ids = simulation.nodes.ids;
        switch (item.kind) {
            case Item.DELIVER -> {
                List<Item> ofLink = sent.computeIfAbsent(ids.get(item.sender) + ">" + ids.get(item.node), k -> new ArrayList<>());
                // A fault of the plan may duplicate it again, but the trace says which copies arrive.
                if (ofLink.isEmpty() || ofLink.getLast().cause != item.cause) ofLink.add(item);
            }
            case Item.FIRE -> {
                String text = Canon.text(item.what);
                timers.put(ids.get(item.node) + " " + text, new Timer(item, ContentMarks.mayBeIn(text) ? unmarked(item.what) : text));
            }
            default -> planned.computeIfAbsent(item.time, t -> new ArrayDeque<>()).add(item);
        }
    }

    @Override public Item remove() {
        Event e = steps.get(next++);
        Item item = switch (e.kind()) {
            case DELIVER, DROP -> message(e);
            case FIRE -> timer(e);
            case FAIL -> planned.getOrDefault(e.time(), new ArrayDeque<>()).isEmpty() ? changedMessage(e) : untilItHappens(e);
            default -> untilItHappens(e);
        };
        item.time = e.time();
        halt(e);
        return item;
    }

    /** The traces of earlier releases have no content marks. */
    private static String unmarked(Object value) {
        return Canon.text(new Unmarked(value));
    }

    private Item message(Event e) {
        List<Item> ofLink = sent.getOrDefault(link(e), List.of());
        Integer nth = place.get(e.cause());
        if (nth == null || nth >= ofLink.size()) throw cannot(e, e.from() + " has sent only " + ofLink.size() + " messages to " + e.to());
        Item was = ofLink.get(nth);
        String text = Canon.text(was.what);
        if (!text.equals(e.payload()) && !unmarked(was.what).equals(e.payload())) throw cannot(e, "here it is " + text);
        var item = new Item(Item.DELIVER, e.time(), was.node, was.from, was.sender, was.what, was.cause, was.said, was.key);
        for (int twin = whichDuplicate(e, was.time); twin > 0; twin--) item = item.duplicate(e.time());
        // It may have reached a paused node before a cut, which then cannot take it back.
        item.way = e.kind() == Kind.DROP ? Item.LOST : Item.HERE;
        return item;
    }

    /** 0 for the original. What its handler draws depends on it. */
    private int whichDuplicate(Event e, long planned) {
        if (!duplicates.isEmpty()) return duplicates.getOrDefault(e.seq(), 0);
        return isTwin(e, planned) ? twins.merge(e.cause(), 1, Integer::sum) : 0;
    }

    /**
     * Whether the network made this message out of the other one, which was to arrive at {@code planned}. The traces of other engines and
     * earlier releases do not say it, but the times may; otherwise the first to arrive is taken for the original.
     */
    private boolean isTwin(Event e, long planned) {
        List<Long> both = arrivals.get(e.cause());
        boolean second = !arrived.add(e.cause());
        if (both.size() == 1 || both.getFirst() == planned || !both.contains(planned)) return second;
        return e.time() != planned;
    }

    /** A message that was changed on its way fails a run instead of arriving. Without one, this program has no such failure. */
    private Item changedMessage(Event failure) {
        for (NodeId sender : simulation.nodes.ids) {
            for (Item item : sent.getOrDefault(sender + ">" + failure.node(), List.of())) {
                boolean isUnderWay = item.open && !arrivals.containsKey(item.cause);
                if (isUnderWay && Blame.changed(item.said.text(), sender, item.what) != null) return item;
            }
        }
        return Item.action(failure.time(), failure.seq(), () -> { });
    }

    private Item timer(Event e) {
        Timer timer = timers.remove(e.node() + " " + e.payload());
        if (timer == null) timer = removeUnmarked(e);
        if (timer == null || timer.item.cancelled) throw cannot(e, "no such timer is set");
        return timer.item;
    }

    /** Without marks, several timers may look alike; this takes the one that is due first. Null if there is none. */
    private Timer removeUnmarked(Event e) {
        return timers.entrySet().stream().filter(entry -> entry.getValue().unmarked.equals(e.payload()))
                .filter(entry -> entry.getValue().item.node == e.node().index() && !entry.getValue().item.cancelled)
                .min(Comparator.comparingLong((Map.Entry<String, Timer> entry) -> entry.getValue().item.time)
                        .thenComparing(Map.Entry::getKey))
                .map(entry -> timers.remove(entry.getKey())).orElse(null);
    }

    /** What is planned first for that instant may do nothing, as a crashed node's pause does. Then the step is taken again. */
    private Item untilItHappens(Event e) {
        ArrayDeque<Item> due = planned.get(e.time());
        if (due == null || due.isEmpty()) return fault(e);
        Item first = due.remove();
        return Item.action(first.time, first.key, () -> {
            long before = simulation.trace.recorder.count();
            ((Runnable) first.what).run();
            if (simulation.trace.recorder.count() == before) next--;
        });
    }

    /** @throws IllegalArgumentException if the settings end a fault where the trace has something else */
    void requireEnd(Kind kind) {
        Event step = steps.get(next - 1);
        if (step.kind() != kind) throw cannot(step, "the cluster's settings have other faults");
    }

    /** As planned; a crash that nobody planned, such as the explorer's, has no draws to keep. */
    Item fault(Event e) {
        ArrayDeque<Item> due = planned.get(e.time());
        if (due != null && !due.isEmpty()) return due.remove();
        boolean isPicked = e.node() != null && simulation.settings.faults().stream().anyMatch(Fault.CrashAtSend.class::isInstance);
        long key = isPicked ? Picks.key(simulation.settings.seed(), e.node().index(), e.time()) : e.seq();
        return switch (e.kind()) {
            // A fault by role that found no node is in no plan.
            case FAULT -> e.detail().equals(FaultScheduler.NOBODY_TO_STRIKE)
                    ? Item.action(e.time(), key, () -> simulation.faults.note(Kind.FAULT, null, e.detail())) : refuse(e);
            case CRASH -> Item.action(e.time(), key, () -> crash(node(e), e.detail()));
            case RESTART, START -> Item.action(e.time(), key, () -> simulation.life.start(node(e)));
            default -> refuse(e);
        };
    }

    private static Item refuse(Event fault) {
        throw cannot(fault, "the cluster's settings have no such fault");
    }

    /** The explorer says which of the unsynced writes survive. */
    private void crash(SimNode node, Detail detail) {
        if (detail instanceof Detail.Spared(var keys)) simulation.life.crash(node, keys);
        else simulation.life.crash(node);
    }

    /** {@code 12: 1/3 0/2; 15: 0/2}: in the handler of event 12 the second of three, then the first of two. */
    private static Map<Long, String[]> draws(String text) {
        var draws = new HashMap<Long, String[]>();
        if (text == null) return draws;
        for (String part : text.split("; ")) {
            int colon = part.indexOf(':');
            draws.put(Long.parseLong(part.substring(0, colon)), part.substring(colon + 2).split(" "));
        }
        return draws;
    }

    /** How many draws the trace prescribes for the handler of this event. */
    int drawsIn(long seq) {
        return draws.containsKey(seq) ? draws.get(seq).length : 0;
    }

    /** All draws of a handler, or none: one too many is an error. */
    @Override public boolean prescribes(long seq, int nth) {
        return !draws.isEmpty() && draws.containsKey(seq);
    }

    @Override public long draw(long seq, int nth) {
        String[] answers = draws.get(seq);
        if (nth >= answers.length) throw new IllegalArgumentException("this program cannot follow the trace: in event " + seq + " it draws more often than there");
        int slash = answers[nth].indexOf('/');
        long answer = Long.parseLong(answers[nth], 0, slash, 10), of = Long.parseLong(answers[nth], slash + 1, answers[nth].length(), 10);
        // nextInt(n) is the high half of the word times n; the least word is also chance's yes, the greatest its no
        return answer == 0 ? 0 : (((answer + 1 << 32) - 1) / of) << 32 | 0xFFFF_FFFFL;
    }

    private static String link(Event e) {
        return e.from() + ">" + e.to();
    }

    private static IllegalArgumentException cannot(Event e, String why) {
        return new IllegalArgumentException("this program cannot follow the trace: event " + e.seq() + ", " + e.kind().word() + " of "
                + e.payload() + " at " + e.node() + ", does not happen; " + why);
    }
}
