package distsys.levels;

import static distsys.Lab.explore;

import distsys.Exploration;
import distsys.GameLevel;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.play.NodeCard;
import java.util.function.Supplier;

/** SWIM's suspicion of one member, after one failed probe (Das, Gupta and Motivala, 2002, section 4.2). */
final class Suspicion {

    enum Status { ALIVE, SUSPECT, DEAD }
    record Belief(Status status, int incarnation) {}
    record Timeout() {}

    private static final NodeId PROBER = NodeId.of(0), TARGET = NodeId.of(1), BYSTANDER = NodeId.of(2);

    static class Member extends Node<Object> {
        Belief known = new Belief(Status.ALIVE, 0);
        /** Only for the goal and the card. */
        boolean heardAnswer;

        @Override protected void start() {
            if (!id().equals(PROBER)) return;
            on(new Belief(Status.SUSPECT, 0));
            send(TARGET, known);
        }

        @Override protected void receive(NodeId from, Object message) {
            if (known.status() == Status.DEAD) return;
            if (message instanceof Timeout m) on(m);
            if (message instanceof Belief m) {
                if (m.status() == Status.ALIVE) heardAnswer = true;
                on(m);
            }
        }

        void on(Belief heard) {
            if (!overrides(heard)) return;
            known = heard;
            send(otherMember(), heard);
            if (heard.status() == Status.SUSPECT) {
                after(ms(9_000), new Timeout());
            } else {
                cancel(new Timeout());
            }
        }

        boolean overrides(Belief heard) {
            int theirs = heard.incarnation();
            int ours = known.incarnation();
            if (theirs < ours) return false;
            if (theirs > ours) return true;
            return isWorse(heard, known);
        }

        void on(Timeout m) {
            int number = known.incarnation();
            known = new Belief(Status.DEAD, number);
        }

        boolean isWorse(Belief one, Belief other) {
            return one.status().compareTo(other.status()) > 0;
        }

        NodeId otherMember() {
            return id().equals(PROBER) ? BYSTANDER : PROBER;
        }
    }

    static final class LastHeard extends Member {
        @Override boolean overrides(Belief heard) {
            return heard.status() != known.status();
        }
    }

    static final class Target extends Node<Belief> {
        int incarnation;

        @Override protected void receive(NodeId from, Belief message) {
            on(message);
        }

        void on(Belief suspicion) {
            incarnation++;
            broadcast(
                new Belief(Status.ALIVE, incarnation));
        }
    }

    private Suspicion() {}

    static GameLevel<?> lastHeard() {
        return model(LastHeard::new).play().original(model(Member::new))
                .story("n1 missed one ping, so n0 suspects it. Nodes pass on any news that changes their view, and declare a suspect dead "
                        + "unless it answers in time. The answer has a higher number than the suspicion, but someone stops comparing "
                        + "numbers: the last news to arrive wins.")
                .goal("Can n0 and n2 both get n1's answer, and then declare it dead?")
                .smallPrint("No further ping fails. News travels in its own messages. A death is final, and is not passed on.")
                .nudge("n0 will never start a second suspicion. Where does its first one go?")
                .reasons("Hearing “alive” cancels a node's timer.", "n1 always answers after n0 suspects it.",
                        "Only one ping fails, so n0 suspects only once.")
                .moral("n0's own suspicion came back to it after the answer, and looked like fresh news. The last to arrive need not be "
                        + "the newest. With SWIM's incarnation numbers, “alive, 1” beats “suspect, 0” in any order.")
                .code("on", "overrides").cards(Suspicion::describe)
                .label(Timeout.class, "gray", _ -> "Declare n1 dead")
                .label(Belief.class, "green", m -> m.status() == Status.ALIVE ? "n1 is alive | number " + m.incarnation() : null)
                .label(Belief.class, "orange", m -> "suspect n1 | number " + m.incarnation());
    }

    private static Exploration<Node<?>> model(Supplier<Member> member) {
        return explore(1, member).with(1, Target::new).with(1, member).timeouts(2)
                .sometimes("dead despite its answer", s -> ignoredAnswer(s.node(0)) && ignoredAnswer(s.node(2)));
    }

    private static boolean ignoredAnswer(Node<?> node) {
        return node instanceof Member member && member.heardAnswer && member.known.status() == Status.DEAD;
    }

    private static void describe(Node<?> node, NodeCard card) {
        if (node instanceof Target target) card.status("healthy", "blue").row("number", target.incarnation);
        if (node instanceof Member member) {
            switch (member.known.status()) {
                case ALIVE -> card.status("n1: alive", "green");
                case SUSPECT -> card.status("n1: suspect", "orange");
                case DEAD -> card.status("n1: dead", "gray");
            }
            card.row("number", member.known.incarnation()).row("got answer", member.heardAnswer ? "yes" : "no");
        }
    }
}
