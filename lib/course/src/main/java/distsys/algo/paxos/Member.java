package distsys.algo.paxos;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;

/**
 * One of several servers that choose one value. All of them accept, the first two also propose: each wants its own name, tries at a random
 * moment, and again as long as it does not know that anything is chosen. How they agree, a subclass says: single-decree Paxos, "Paxos made
 * simple", §2.2.
 */
public abstract class Member extends Node<Object> {

    /** Phase 1: promise to heed no older ballot. */
    public record Prepare(Ballot ballot) {}

    /** Phase 1: I promise, and this is the last that I have accepted; null if nothing. */
    public record Promise(Ballot ballot, Vote last) {}

    /** Phase 2: accept this. */
    public record Accept(Ballot ballot, String value) {}

    /** Phase 2: I have. */
    public record Accepted(Ballot ballot) {}

    private record Try() {}

    /** What the trace says when a member knows that a value is chosen. */
    public static final String CHOSEN = "chosen: ";

    private String choice;

    // ------------------------------------------------------------------ you write

    /** This server wants {@code value} chosen. It may have tried before. */
    protected abstract void propose(String value);

    /** A {@link Prepare} has come. */
    protected abstract void prepare(NodeId from, Ballot ballot);

    /** A {@link Promise} has come. */
    protected abstract void promised(NodeId from, Ballot ballot, Vote last);

    /** An {@link Accept} has come. */
    protected abstract void accept(NodeId from, Ballot ballot, String value);

    /** An {@link Accepted} has come. */
    protected abstract void accepted(NodeId from, Ballot ballot);

    // ------------------------------------------------------------------ you call

    /** How many are more than half. */
    protected final int majority() {
        return members().size() / 2 + 1;
    }

    /** Sends this to every server, this one included: it is an acceptor, too. */
    protected final void tellAll(Object message) {
        for (NodeId server : members()) send(server, message);
    }

    /** Says that {@code value} is chosen. */
    protected final void chosen(String value) {
        choice = value;
        log(CHOSEN + value);
    }

    /** Writes to the disk, which survives a crash. */
    protected void save(String key, Object value) {
        disk().write(key, value);
        disk().sync();
    }

    /** What was saved under this key; {@code otherwise} if nothing was. */
    protected <T> T saved(String key, T otherwise) {
        return disk().read(key, otherwise);
    }

    /** The value that this server knows to be chosen; null if it knows of none. */
    public final String choice() {
        return choice;
    }

    // ------------------------------------------------------------------ what happens by itself

    @Override protected final void start() {
        if (id().index() < 2) after(pause(), new Try());
    }

    /** How long a server waits before it tries again. Equal pauses let two of them disturb each other for ever. */
    protected Duration pause() {
        return ms(1 + random().nextInt(60));
    }

    @Override protected final void receive(NodeId from, Object message) {
        switch (message) {
            case Prepare(Ballot ballot) -> prepare(from, ballot);
            case Promise(Ballot ballot, Vote last) -> promised(from, ballot, last);
            case Accept(Ballot ballot, String value) -> accept(from, ballot, value);
            case Accepted(Ballot ballot) -> accepted(from, ballot);
            case Try _ -> {
                if (choice != null) return;
                after(ms(60).plus(pause()), new Try());
                propose(id().name());
            }
            default -> throw new IllegalArgumentException("a member does not understand " + message);
        }
    }
}
