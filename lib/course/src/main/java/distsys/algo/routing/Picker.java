package distsys.algo.routing;

import java.util.List;

/**
 * The part of a load balancer that chooses a server for each request. Servers are numbered from 0, and times are in milliseconds. Each
 * {@link #pick} is followed by exactly one call of {@link #succeeded}, {@link #failed} or {@link #timedOut} on the same object.
 */
public interface Picker {

    /**
     * The load figures that all balancers share.
     *
     * @param at     when they were measured
     * @param queues for each server, the requests from all balancers that were waiting or being served there
     */
    record Loads(long at, List<Integer> queues) {
        /** Keeps an unmodifiable copy of the list. */
        public Loads {
            queues = List.copyOf(queues);
        }
    }

    /** The server that gets the request that has just arrived. */
    int pick(long now, Loads latest);

    /** The server has responded normally, {@code took} milliseconds after it was picked. */
    void succeeded(long now, int server, long took);

    /** The server has responded with an error. */
    void failed(long now, int server);

    /** The balancer has given up waiting for a response from the server, and will ignore it if it still arrives. */
    void timedOut(long now, int server);
}
