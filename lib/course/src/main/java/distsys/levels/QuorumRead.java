package distsys.levels;

import static distsys.Lab.explore;

import distsys.Exploration;
import distsys.GameLevel;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.play.NodeCard;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Two reads of lesson 50's register during one write (Attiya, Bar-Noy and Dolev, 1995, section 4). The new gate has the higher number,
 * so a gate serves as its own version.
 */
final class QuorumRead {

    record Ask(NodeId replica) {}
    record Read(int op) {}
    record Value(int op, int gate) {}
    record Query(int op) {}
    record Reply(int op, int gate) {}
    record Store(int gate) {}
    record WriteBack(int op, int gate) {}
    record Ack(int op, int gate) {}

    private static final int OLD = 12, NEW = 31, NONE = 0, BOB = 3;
    private static final String STORY = "A flight moves from gate 12 to 31. Bob asks one of three servers, which compares its copy "
            + "with a second server’s, keeps the newer gate, and answers. ";
    private static final String NUDGE = "When Bob is told 31, how few servers can have it? Which two could serve his next read?";

    static class Replica extends Node<Object> {
        int gate = OLD;
        /** The read that is in this phase, if any. */
        int querying, storing;

        @Override protected void start() {
            if (id().index() != 0) return;
            gate = NEW;
            toOthers(new Store(gate));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Store m) on(m);
            if (message instanceof Read m) on(m);
            if (message instanceof Query m) on(from, m);
            if (message instanceof Reply m) on(m);
            if (message instanceof WriteBack m) on(from, m);
            if (message instanceof Ack m) on(m);
        }

        void on(Store m) {
            gate = newer(gate, m.gate());
        }

        void on(Read m) {
            querying = m.op();
            toOthers(new Query(m.op()));
        }

        void on(NodeId from, Query m) {
            send(from, new Reply(m.op(), gate));
        }

        void on(Reply m) {
            if (m.op() != querying) return;
            querying = NONE; // two of three
            gate = newer(gate, m.gate());
            writeBack(m.op());
        }

        void writeBack(int op) {
            storing = op;
            toOthers(new WriteBack(op, gate));
        }

        void on(NodeId from, WriteBack m) {
            gate = newer(gate, m.gate());
            send(from, new Ack(m.op(), m.gate()));
        }

        void on(Ack m) {
            if (m.op() != storing) return;
            storing = NONE; // two of three
            answer(m.op(), m.gate());
        }

        void answer(int op, int result) {
            send(members().get(BOB), new Value(op, result));
        }

        void toOthers(Object message) {
            for (NodeId replica : group()) if (!replica.equals(id())) send(replica, message);
        }

        static int newer(int one, int other) {
            return Math.max(one, other);
        }
    }

    static final class OwnCopyOnly extends Replica {
        @Override void on(Reply m) {
            if (m.op() != querying) return;
            querying = NONE; // two of three
            gate = newer(gate, m.gate());
            answer(m.op(), gate);
        }
    }

    static final class OnlyIfBehind extends Replica {
        @Override void on(Reply m) {
            if (m.op() != querying) return;
            querying = NONE; // two of three
            gate = newer(gate, m.gate());
            if (m.gate() == gate) answer(m.op(), gate);
            else writeBack(m.op());
        }
    }

    static final class Reader extends Node<Object> implements ClientNode {
        final List<Integer> told = new ArrayList<>();
        boolean isWaiting;

        @Override protected void start() {
            for (NodeId replica : members().subList(0, BOB)) after(ms(10), new Ask(replica));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Ask m) ask(m.replica());
            if (message instanceof Value m && m.op() == told.size() + 1) note(m.gate());
        }

        void ask(NodeId chosen) {
            for (NodeId replica : members().subList(0, BOB)) cancel(new Ask(replica));
            isWaiting = true;
            send(chosen, new Read(told.size() + 1));
        }

        void note(int gate) {
            isWaiting = false;
            told.add(gate);
            if (told.equals(List.of(NEW))) start();
        }
    }

    private QuorumRead() {}

    static GameLevel<?> ownCopyOnly() {
        return level(OwnCopyOnly::new)
                .story(STORY + "It does not first pass that gate on to a second server.")
                .reasons("Any two pairs of servers share a server.", "Two servers have 31 before Bob is told 31.",
                        "No server ever goes back from 31 to 12.")
                .moral("Bob was told 31 when only s1 had it. His two reads shared a server, but that server still had 12. A read must "
                        + "leave its value on a majority before it returns: this is the write-back.");
    }

    static GameLevel<?> onlyIfBehind() {
        return level(OnlyIfBehind::new)
                .story(STORY + "It first passes that gate on to a second server only if the other copy was older.")
                .reasons("Every read hears from s1, which has 31.", "The server that Bob asks first keeps 31.",
                        "Two servers have 31 before Bob is told 31.")
                .impossible(3, "A server that answers 31 has it, and so does another: the one that replied 31, or the one that confirmed "
                        + "the write-back. Neither ever goes back. Any later read uses two of the three servers, so it meets one of them. "
                        + "(With five servers, one reply of 31 would not be enough.)");
    }

    private static GameLevel<Node<?>> level(Supplier<Replica> changed) {
        return model(changed).play().original(model(Replica::new)).actions(Ask.class)
                .goal("Can Bob be told 31, and then 12?").nudge(NUDGE)
                .smallPrint("Bob reads again only if he is told 31. The write has reached s1. Its confirmations and crashes are left out.")
                .code("on", "writeBack").cards(QuorumRead::describe)
                .label(Ask.class, "gray", m -> "Ask " + m.replica())
                .label(Read.class, "blue", m -> "which gate? | read " + m.op())
                .label(Query.class, "violet", m -> "your copy? | read " + m.op())
                .label(Reply.class, "violet", m -> "I have " + m.gate() + " | read " + m.op())
                .label(Store.class, "orange", m -> "store " + m.gate())
                .label(WriteBack.class, "orange", m -> "write back " + m.gate() + " | read " + m.op())
                .label(Ack.class, "green", m -> "written | read " + m.op())
                .label(Value.class, "blue", m -> "gate " + m.gate());
    }

    private static Exploration<Node<?>> model(Supplier<Replica> replica) {
        return explore(3, replica).with(1, Reader::new).names("s1", "s2", "s3", "Bob").timeouts(0)
                .always("never new, then old", s -> !((Reader) s.nodes().get(BOB)).told.equals(List.of(NEW, OLD)));
    }

    private static void describe(Node<?> node, NodeCard card) {
        if (node instanceof Reader bob) card.status(bob.isWaiting ? "waiting" : "idle", "blue").row("was told", bob.told);
        if (node instanceof Replica replica) {
            if (replica.querying != NONE) card.status("asking", "violet");
            else if (replica.storing != NONE) card.status("writing", "orange");
            else card.status("idle", "gray");
            card.row("gate", replica.gate);
        }
    }
}
