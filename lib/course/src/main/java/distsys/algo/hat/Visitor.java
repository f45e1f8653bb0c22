package distsys.algo.hat;

import distsys.algo.hat.Replica.Past;
import distsys.algo.store.Step;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A client of {@link Replica replicas}: one transaction after the other, each at its own server or, if it does not stay, at any. A
 * recorder outside the system writes down what it asked and heard. A question that is not answered in time is given up, and nobody
 * knows whether it was done.
 */
public final class Visitor extends Node<Visitor.Msg> implements ClientNode {

    /** What visitors hear. */
    public sealed interface Msg permits Answer, Next, GiveUp {}

    /** The steps, with what reads saw, and what the visitor is to carry on. */
    public record Answer(int ticket, List<Step> steps, Past past) implements Msg {}

    /** Time for the next question. */
    public record Next() implements Msg {}

    /** No answer to this ticket came in time. */
    public record GiveUp(int ticket) implements Msg {}

    /** What it asks for. */
    public enum Habit {
        /** A read or a write of one key. */ SINGLE,
        /** Reads of two keys and mostly a write or two; the first key is read twice. */ TRANSACTIONS,
        /** A search for all keys that begin with x, once more the same, and then often a new one of them. */ SEARCHES
    }

    private static final List<String> KEYS = List.of("x", "y");

    private final transient History.Recorder recorder;
    private final transient Habit habit;
    private final transient Duration patience;
    private final boolean stays;
    private final int servers, questions;
    private final List<Double> took = new ArrayList<>();
    private String process = id().name();
    private int ticket, lives;
    private boolean waits;
    private Past past;
    private Duration asked;

    /**
     * @param servers   how many of the first nodes are servers
     * @param stays     whether it asks one server only
     * @param questions how many it asks before it is content
     * @param patience  after so long it gives up
     */
    public Visitor(History.Recorder recorder, int servers, boolean stays, Habit habit, int questions, Duration patience) {
        this.recorder = recorder;
        this.servers = servers;
        this.stays = stays;
        this.habit = habit;
        this.questions = questions;
        this.patience = patience;
        past = Past.none(servers);
    }

    /** How long each answer took, in milliseconds. */
    public List<Double> took() {
        return took;
    }

    @Override protected void start() {
        after(ms(1 + random().nextInt(20)), new Next());
    }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Next() -> ask();
            case Answer a when waits && a.ticket() == ticket -> {
                recorder.ok(process, value(a.steps(), true));
                took.add((now().toNanos() - asked.toNanos()) / 1e6);
                past = a.past();
                rest();
            }
            case Answer _ -> {}                                         // too late: it was given up
            case GiveUp(int which) -> {
                if (which != ticket || !waits) return;
                recorder.info(process);
                process = id().name() + "." + ++lives;
                past = Past.none(servers);
                rest();
            }
        }
    }

    private void ask() {
        ticket++;
        waits = true;
        asked = now();
        List<Step> steps = steps(recorder.size() + 1);
        recorder.invoke(process, habit != Habit.SINGLE ? "txn" : steps.getFirst().isRead() ? "read" : "write", value(steps, false));
        int server = stays ? id().index() % servers : random().nextInt(servers);
        send(members().get(server), new Replica.Ask(ticket, steps, past));
        after(patience, new GiveUp(ticket));
    }

    private void rest() {
        cancel(new GiveUp(ticket));
        waits = false;
        if (ticket < questions) after(ms(1 + random().nextInt(30)), new Next());
    }

    /** The steps; what is written is the number of the question, which no other has. */
    private List<Step> steps(long value) {
        String key = random().pick(KEYS);
        boolean reads = random().chance(0.5);
        if (habit == Habit.SINGLE) return List.of(reads ? Step.read(key) : Step.write(key, value));
        if (habit == Habit.SEARCHES) {
            var twice = List.of(Step.find("x"), Step.find("x"));
            return reads ? twice : List.of(twice.getFirst(), twice.getLast(), Step.write("x" + value, value));
        }
        var steps = new ArrayList<>(List.of(Step.read("x"), Step.read("y"), Step.read("x")));
        if (!reads || random().chance(0.5)) steps.add(Step.write(key, value));
        if (!reads) steps.add(Step.write(key.equals("x") ? "y" : "x", value));
        return steps;
    }

    private Object value(List<Step> steps, boolean answered) {
        if (habit == Habit.SINGLE) {
            Step only = steps.getFirst();
            return only.isRead() && !answered ? List.of(only.key()) : Arrays.asList(only.key(), only.value());
        }
        var all = new ArrayList<Object>();
        for (Step s : steps) all.add(Arrays.asList(s.f(), s.key(), s.value()));
        return List.copyOf(all);
    }
}
