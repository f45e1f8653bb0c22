package distsys.algo.rpc;

import java.util.function.Supplier;

/** The server's part of a call: it gets requests from the network, and has the work done. */
public interface Stub {

    /**
     * A request has come; it may have come before.
     *
     * @param client who asks
     * @param number the client's own, from 1 on. It may have several requests on their way at a time, and they may overtake each other
     * @param heard  when it sent this, the client had heard the answers to all its requests up to this number. It will not ask for
     *               them again, but copies of them may still be on their way
     * @param work   does it, each time it is called
     * @return the answer; null if nobody waits for it any more
     */
    Object handle(String client, int number, int heard, Supplier<Object> work);

    /** How many answers this stub remembers. */
    int remembered();
}
