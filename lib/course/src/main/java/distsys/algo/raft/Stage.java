package distsys.algo.raft;

import distsys.model.NodeId;
import distsys.run.manual.ManualNode;
import distsys.run.manual.NodeEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Servers without time: what they send waits until it is told to go, and no timer runs out by itself. All that they do goes into a
 * {@link Transcript}.
 */
final class Stage {

    /** Servers that still talk after so many rounds never stop. */
    private static final int ROUNDS = 1_000;

    private record Letter(NodeId from, NodeId to, Messages.Msg msg) {}

    private final List<NodeId> members;
    private final List<ManualNode<Raft>> actors = new ArrayList<>();
    private final NodeId client;
    private final Transcript transcript;
    private final Safety safety = new Safety();
    private String violation = "";
    /** What servers have sent, in this order, and nobody has got yet. */
    private final List<Letter> waiting = new ArrayList<>();
    /** What the server that is acting has sent so far. */
    private final List<Letter> outbox = new ArrayList<>();
    /** The parts into which the network has fallen; none while it is whole. */
    private List<List<NodeId>> parts = List.of();

    Stage(List<String> names, Supplier<Raft> factory, Transcript transcript) {
        members = IntStream.range(0, names.size()).mapToObj(i -> new NodeId(i, names.get(i))).toList();
        client = new NodeId(names.size(), "client");
        this.transcript = transcript;
        for (NodeId member : members) actors.add(new ManualNode<>(member, members, factory, effect -> post(member, effect)));
        actors.forEach(ManualNode::start);
        for (ManualNode<Raft> actor : actors) {
            if (actor.timers().containsKey(new Messages.Silence())) actor.fire(new Messages.Silence());    // the story begins later
        }
    }

    List<NodeId> members() {
        return members;
    }

    // ------------------------------------------------------------------ what servers do

    private void post(NodeId from, NodeEffect effect) {
        if (effect instanceof NodeEffect.Send(NodeId to, Object msg)) outbox.add(new Letter(from, to, (Messages.Msg) msg));
    }

    private ManualNode<Raft> up(NodeId id) {
        ManualNode<Raft> actor = actors.get(id.index());
        if (!actor.isUp()) throw new IllegalArgumentException(id + " is down");
        return actor;
    }

    /** A server handles {@code cause}; what that changes is told first, then what it sends. */
    private void act(ManualNode<Raft> actor, Object cause, Runnable handler) {
        Words.Look before = Words.Look.at(actor.node());
        handler.run();
        Words.tell(actor.id(), before, Words.Look.at(actor.node()), transcript);
        if (cause instanceof Messages.RequestVote && outbox.isEmpty()) {
            transcript.did(actor.id(), "passed over the request, hearing from a leader (thesis, 4.2.3)");
        }
        for (Letter letter : outbox) {
            Raft hearer = letter.to().equals(client) ? null : actors.get(letter.to().index()).node();
            transcript.sent(actor.id(), "→", letter.to(), Words.said(actor.node(), hearer, cause, letter.msg()));
            if (hearer != null) waiting.add(letter);
        }
        outbox.clear();
        String found = safety.look(actors.stream().filter(ManualNode::isUp).map(ManualNode::node).toList());
        if (!found.equals(violation)) transcript.add("BROKEN: " + found);
        violation = found;
    }

    /** This timer of the server runs out; false if it was not set. */
    boolean fire(NodeId id, Messages.Msg timer) {
        ManualNode<Raft> actor = up(id);
        if (!actor.timers().containsKey(timer)) return false;
        act(actor, timer, () -> actor.fire(timer));
        return true;
    }

    /** A client asks this server, and hears the answer at once. */
    void ask(NodeId id, Messages.Msg request) {
        ManualNode<Raft> actor = up(id);
        act(actor, request, () -> actor.deliver(client, request));
    }

    boolean leads(NodeId id) {
        return up(id).node().role() == Role.LEADER;
    }

    void crash(NodeId id) {
        up(id).crash(Set.of());
    }

    void restart(NodeId id) {
        ManualNode<Raft> actor = actors.get(id.index());
        if (actor.isUp()) throw new IllegalArgumentException(id + " is not down");
        actor.start();
        NodeId vote = actor.node().votedFor();
        transcript.did(id, "came back in term " + actor.node().term() + (vote == null ? "" : ", having voted for " + vote));
    }

    // ------------------------------------------------------------------ what the network does

    /** The network falls into these parts; whoever is in none is alone. */
    void cut(List<List<NodeId>> parts) {
        this.parts = parts;
    }

    /** What waits on these links now arrives, or is lost where the link is cut or nobody is there to hear it; false if nothing waits. */
    boolean deliver(BiPredicate<NodeId, NodeId> links) {
        List<Letter> due = waiting.stream().filter(letter -> links.test(letter.from(), letter.to())).toList();
        waiting.removeAll(due);
        transcript.endRound();
        for (Letter letter : due) {
            ManualNode<Raft> to = actors.get(letter.to().index());
            if (to.isUp() && isLinked(letter.from(), letter.to())) {
                act(to, letter.msg(), () -> to.deliver(letter.from(), letter.msg()));
            } else {
                transcript.sent(letter.from(), "↛", letter.to(), "lost");
            }
        }
        return !due.isEmpty();
    }

    /** All messages arrive, and all answers to them, until nothing waits any more. */
    void settle() {
        for (int round = 0; deliver((_, _) -> true); round++) {
            if (round == ROUNDS) throw new IllegalArgumentException("the servers still send messages after " + ROUNDS + " rounds");
        }
    }

    private boolean isLinked(NodeId from, NodeId to) {
        return parts.isEmpty() || parts.stream().anyMatch(part -> part.contains(from) && part.contains(to));
    }

    // ------------------------------------------------------------------ what can be seen

    /** A row for each server: the terms of its entries, as in the paper's figures, and what it is. What a snapshot holds is a dot. */
    void logs() {
        int name = members.stream().mapToInt(id -> id.name().length()).max().orElse(0);
        int length = actors.stream().mapToInt(actor -> actor.node().log().lastIndex()).max().orElse(0);
        int highest = actors.stream().mapToInt(actor -> actor.node().log().lastTerm()).max().orElse(0);
        String cell = "%" + (1 + ("" + Math.max(length, highest)).length()) + "s";
        if (length > 0) transcript.add(row(" ".repeat(name), length, cell, index -> "" + index) + "← index");
        for (ManualNode<Raft> actor : actors) {
            Log log = actor.node().log();
            String terms = row(actor.id().name() + " ".repeat(name - actor.id().name().length()), length, cell,
                    index -> index <= log.snapshotIndex() ? "·" : index <= log.lastIndex() ? "" + log.termAt(index) : "");
            transcript.add(terms + (actor.isUp() ? said(actor.node()) : "down"));
        }
    }

    private static String row(String name, int length, String cell, IntFunction<String> text) {
        String cells = IntStream.rangeClosed(1, length).mapToObj(text).map(cell::formatted).collect(Collectors.joining());
        return name + " " + cells + "   ";
    }

    private static String said(Raft server) {
        String role = switch (server.role()) {
            case LEADER -> "leads term ";
            case CANDIDATE -> "stands in term ";
            case FOLLOWER -> "term ";
        };
        return role + server.term() + (server.commitIndex() == 0 ? "" : ", committed " + server.commitIndex());
    }
}
