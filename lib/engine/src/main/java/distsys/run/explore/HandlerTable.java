package distsys.run.explore;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.explore.handlers.Local;
import distsys.run.explore.handlers.Parcel;
import distsys.run.explore.moves.Model;
import distsys.run.explore.moves.Move;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * What each event does to each state of a single node, for a search of one's own. States and messages are numbered from 0, in the order
 * in which they are met. A handler runs when its entry is first asked for. Not safe for several threads.
 *
 * @param <N> the class of the nodes
 */
public final class HandlerTable<N extends Node<?>> {

    /**
     * One outcome of an event: the node's {@code next} state, and the messages that it {@code sends}.
     *
     * @param failure null unless the handler fails, in which case the state stays as it is
     */
    public record Entry(Label label, int next, List<Integer> sends, String failure) {}

    private final Model model;
    private final int[] start;
    /** By state, the explorer's place for it with an empty inbox. */
    private final List<Integer> places = new ArrayList<>();
    private final List<Parcel> parcels = new ArrayList<>();
    private final Map<Integer, Integer> stateByPlace = new HashMap<>(), messageByParcel = new HashMap<>();

    /** @throws IllegalArgumentException if the nodes can start in several ways */
    public HandlerTable(Program<N> program) {
        model = new Model(program.scope(), program.ids(), program.factories(), null, null, null);
        // A level begins with all nodes up.
        List<Model.Start> starts = model.starts().stream()
                .filter(one -> model.worldOf(one.vector()[model.ids.size()]).crashes() == 0).toList();
        if (starts.size() > 1) throw new IllegalArgumentException("A level needs a single start, so start() must not draw at random.");
        start = starts.getFirst().vector();
    }

    /** By node, its state after {@code start()}. */
    public List<Integer> firstStates() {
        return model.ids.stream().map(id -> stateAt(model.place(model.placeOf(start[id.index()]).local, new int[0]))).toList();
    }

    /** What the nodes sent in {@code start()}. */
    public List<Integer> firstMessages() {
        var all = new ArrayList<Integer>();
        for (NodeId id : model.ids) {
            for (int slot : model.placeOf(start[id.index()]).inbox) all.add(numberOf(model.parcel(id.index(), slot)));
        }
        return all;
    }

    /** The timers, crashes or restarts that can follow this state, whatever the budgets. */
    public List<Entry> events(int state) {
        return entries(state, model.moves(places.get(state)));
    }

    /** The same for the arrival of a message at its receiver, which is in this state. */
    public List<Entry> arrival(int state, int message) {
        return entries(state, model.arrival(places.get(state), parcels.get(message).slot));
    }

    /** The node in this state, which must not be changed. */
    @SuppressWarnings("unchecked")
    public N node(int state) {
        return (N) local(state).node;
    }

    /** False between a crash and the restart. */
    public boolean isUp(int state) {
        return local(state).up;
    }

    /** What has been synced. */
    public SortedMap<String, Object> disk(int state) {
        return Collections.unmodifiableSortedMap(local(state).durable);
    }

    /** The messages of the pending timers. */
    public List<Object> timers(int state) {
        return local(state).timers.stream().map(Local.Timer::message).toList();
    }

    /** The message with this number. */
    public Envelope message(int number) {
        return parcels.get(number).envelope;
    }

    /** The step in which the network loses or duplicates this message. */
    public Label fault(Label.Kind kind, int message) {
        Parcel parcel = parcels.get(message);
        return new Label(kind, parcel.to(), parcel.from(), parcel.text(), List.of());
    }

    /**
     * Whether the claim's condition is true of nodes in these states.
     *
     * @throws IllegalArgumentException if it looks at anything else
     */
    public boolean satisfies(Claim<N> claim, int[] states) {
        int[] vector = start.clone();
        for (int i = 0; i < states.length; i++) vector[i] = places.get(states[i]);
        var state = new State<N>(model, vector);
        boolean holds = claim.holds().test(state);
        if (state.messagesSeen() || state.crashesSeen()) {
            throw new IllegalArgumentException("A level's claim may look only at the nodes, not at messages(), crashes() or isUp().");
        }
        return holds;
    }

    /** The run that takes these steps, each of which must be possible in its turn. */
    public Trace trace(List<Label> steps, String description) {
        return Tracer.of(model, steps, description);
    }

    private List<Entry> entries(int state, int[] moves) {
        var all = new ArrayList<Entry>();
        for (int at = 0; at < moves.length; at = Move.end(moves, at)) {
            int label = Move.label(moves, at), next = Move.next(moves, at);
            String failure = next == Move.BROKEN ? model.sentence(places.get(state), label) : null;
            var sends = new ArrayList<Integer>();
            for (int send = Move.firstSend(at); send < Move.end(moves, at); send = Move.nextSend(send)) {
                sends.add(numberOf(model.parcel(Move.receiver(moves, send), Move.slot(moves, send))));
            }
            all.add(new Entry(model.labelOf(label), failure == null ? stateAt(next) : state, List.copyOf(sends), failure));
        }
        return all;
    }

    private Local local(int state) {
        return model.placeOf(places.get(state)).local;
    }

    private int stateAt(int place) {
        if (stateByPlace.putIfAbsent(place, places.size()) == null) places.add(place);
        return stateByPlace.get(place);
    }

    private int numberOf(Parcel parcel) {
        if (messageByParcel.putIfAbsent(parcel.id, parcels.size()) == null) parcels.add(parcel);
        return messageByParcel.get(parcel.id);
    }
}
