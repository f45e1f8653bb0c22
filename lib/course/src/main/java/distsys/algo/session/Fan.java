package distsys.algo.session;

import distsys.algo.session.Board.Answer;
import distsys.algo.session.Board.Ask;
import distsys.algo.session.Board.Behind;
import distsys.model.Node;
import distsys.model.NodeId;

/**
 * Wants to know the score. The runs of the two teams are two values, and each is asked for by itself, from any server; or
 * both are asked for in one question. If a server does not know enough, the first one is asked.
 */
public class Fan extends Node<Object> {

    private final boolean together;
    private final Need need;
    private int question;
    private Integer visitors, home;
    private Score score;

    /** @param together whether one answer is to have both values */
    public Fan(boolean together, Need need) {
        this.together = together;
        this.need = need;
    }

    /** The score as it was read last; null before that. */
    public final Score score() {
        return score;
    }

    @Override protected void start() {
        read(need);
    }

    /** Begins to read; an answer that is still to come is forgotten. */
    protected final void read(Need need) {
        question += 2;
        visitors = null;
        home = null;
        send(choose(), new Ask(question, need));
        if (!together) send(choose(), new Ask(question + 1, need));
    }

    /** Whom to ask: each server is equally likely. */
    protected NodeId choose() {
        return members().get(random().nextInt(Board.SERVERS));
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Answer answer -> {
                if (answer.question() == question) visitors = answer.score().visitors();
                if (answer.question() == question + (together ? 0 : 1)) home = answer.score().home();
                if (visitors == null || home == null) return;
                score = new Score(visitors, home);
                visitors = null;
                home = null;
                saw(score, answer.version());
            }
            case Behind behind -> {
                if (behind.question() >= question) send(members().getFirst(), new Ask(behind.question(), Need.NOTHING));
            }
            default -> throw new IllegalArgumentException("a fan does not understand " + message);
        }
    }

    /** It has read this. */
    protected void saw(Score score, int version) {}
}
