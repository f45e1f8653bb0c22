package distsys.algo.overload;

/**
 * When a client retries, and what a server admits. Each client and each server has an object of its own: a client calls only
 * {@link #succeeded} and {@link #failed}, a server only {@link #admit}. Times are in milliseconds.
 */
public interface OverloadPolicy {

    /** What {@link #failed} returns if there is to be no retry. Any negative number means the same. */
    long GIVE_UP = -1;

    /** One of this client's attempts got its response in time. */
    void succeeded();

    /**
     * One of this client's attempts timed out or was refused.
     *
     * @param attempt which attempt of its request it was, from 1
     * @param random  a fresh number, uniform from 0 up to but excluding 1
     * @return the pause before the next attempt, or {@link #GIVE_UP}
     */
    long failed(int attempt, double random);

    /**
     * Whether the server adds a query that has just arrived to the end of its queue, rather than refusing it.
     *
     * @param ahead       how many queries the server must finish first, including the one that it is working on
     * @param serviceTime how long each query takes at present
     * @param timeLeft    until this query's deadline; negative if that has passed
     */
    boolean admit(int ahead, long serviceTime, long timeLeft);
}
