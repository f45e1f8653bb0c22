package distsys.algo.crdt;

/** What clients ask of a counter, and what they are told: Maelstrom's workloads {@code g-counter} and {@code pn-counter}. */
public sealed interface Asked extends CounterServer.Msg {

    /** Add {@code delta}, which may be negative. */
    record Add(int msgId, int delta) implements Asked {}

    /** What does the counter show? */
    record Read(int msgId) implements Asked {}

    /** It is added, and will not be lost. */
    record AddOk(int inReplyTo) {}

    /** This is what it shows here, now. */
    record ReadOk(int inReplyTo, long value) {}
}
