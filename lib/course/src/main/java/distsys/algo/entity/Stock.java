package distsys.algo.entity;

import distsys.model.Node;
import distsys.model.NodeId;

/**
 * The pieces of one article, and who has a claim to them. Each order reserves some; later it confirms that, or cancels it. What the entity
 * remembers a subclass says. Messages may come twice and in any order, and the entity may move to another machine: then its fields are as
 * new, and its disk is as it was.
 */
public abstract class Stock extends Node<Object> {

    /** So many pieces there are. */
    public static final int PIECES = 20;

    public record Reserve(String order, int pieces) {}

    public record Reserved(String order) {}

    /** There are not enough pieces, or the order was cancelled. */
    public record Refused(String order) {}

    /** The pieces are sold. */
    public record Confirm(String order) {}

    /** They are not wanted after all. */
    public record Cancel(String order) {}

    /** Heard, the one or the other. */
    public record Done(String order) {}

    /** How many pieces are neither reserved nor sold? */
    public record HowMany() {}

    public record Free(int pieces) {}

    @Override protected final void receive(NodeId from, Object message) {
        switch (message) {
            case Reserve reserve -> send(from, reserve(reserve.order(), reserve.pieces()) ? new Reserved(reserve.order())
                    : new Refused(reserve.order()));
            case Confirm confirm -> {
                confirm(confirm.order());
                send(from, new Done(confirm.order()));
            }
            case Cancel cancel -> {
                cancel(cancel.order());
                send(from, new Done(cancel.order()));
            }
            case HowMany _ -> send(from, new Free(free()));
            default -> throw new IllegalArgumentException("a stock does not understand " + message);
        }
    }

    /** An order wants so many pieces. @return whether they are kept for it */
    protected abstract boolean reserve(String order, int pieces);

    /** The order takes what was reserved for it. */
    protected abstract void confirm(String order);

    /** The order takes nothing. */
    protected abstract void cancel(String order);

    /** How many pieces are neither reserved nor sold. */
    protected abstract int free();
}
