package distsys.algo.swim;

import distsys.model.NodeId;
import java.util.List;

/**
 * What members say to each other, and their timers. Every message of the protocol may carry news: {@link News} of members, and whatever
 * an application spreads (SWIM, §4.1).
 */
public interface Messages {

    /** A message or timer of the membership protocol; all else belongs to the application. */
    sealed interface Msg {}

    /**
     * Something about one member.
     *
     * @param meta what the member says of itself in this incarnation, or null
     */
    record News(NodeId about, Belief belief, Object meta) {}

    /** Are you there? {@code asker} wants to know, who may have sent somebody else to ask. */
    record Ping(int number, NodeId asker, List<Object> news) implements Msg {}

    /** Here I am; on its way to {@code asker}. */
    record Ack(int number, NodeId asker, List<Object> news) implements Msg {}

    /** Ask {@code target} for me, it does not answer. The paper's ping-req. */
    record PingReq(int number, NodeId target, List<Object> news) implements Msg {}

    /** I did ask, and it does not answer me either: so much for the doubt that I am the one who is slow (Lifeguard, §IV-A). */
    record Nack(int number) implements Msg {}

    /** News that goes without waiting for a ping. */
    record Gossip(List<Object> news) implements Msg {}

    /**
     * All that a member knows, for one that answers with the same: memberlist's push-pull.
     *
     * @param application what {@code localState} returned, or null
     * @param join        the sender has just started, or calls somebody whom it held for dead
     * @param isAnswer    then nothing more follows
     */
    record Exchange(List<News> members, Object application, boolean join, boolean isAnswer) implements Msg {}

    /** Timer: a protocol period is over, and the next begins. */
    record Period() implements Msg {}

    /** Timer: the target has not answered in time, so others are asked. */
    record Late() implements Msg {}

    /** Timer: a helper has waited long enough for the target. */
    record Unanswered(NodeId asker, int number) implements Msg {}

    /** Timer: a suspect had its time to object. */
    record GiveUp(NodeId suspect) implements Msg {}

    /** Timer: the next {@link Gossip} is due. */
    record GossipTime() implements Msg {}

    /** Timer: the next {@link Exchange} is due. */
    record ExchangeTime() implements Msg {}

    /** Timer: time to call somebody whom one holds for dead. */
    record ReconnectTime() implements Msg {}

    /** Timer: this one has been dead for so long that it gets no gossip any more. */
    record Buried(NodeId who) implements Msg {}
}
