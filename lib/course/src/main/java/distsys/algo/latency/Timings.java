package distsys.algo.latency;

import java.util.Map;

/** Times of many requests, in little room, so that those of several servers can be put together. Times are between 0.1 ms and 100 s. */
public interface Timings {

    /** A request was answered after so many milliseconds. */
    void answered(double millis);

    /** A request was given up: nobody knows how long it would have taken. */
    void givenUp();

    /** What another server needs to know of this timings: small numbers by small numbers, at most 500 of them. */
    Map<Integer, Long> counts();

    /** Adds what another timings has told by {@link #counts()}. */
    void add(Map<Integer, Long> counts);

    /**
     * How long the request took, in milliseconds, than which {@code percent} of all requests were no slower. 5 % more or less do not
     * matter. {@link Double#POSITIVE_INFINITY} if that one was given up.
     */
    double percentile(double percent);
}
