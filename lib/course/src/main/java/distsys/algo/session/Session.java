package distsys.algo.session;

import java.time.Duration;

/** What one client has seen and done, as far as its next read depends on it. */
public interface Session {

    /** The client's write got this number. */
    void wrote(int version);

    /** The client got an answer from a server that knew all writes up to this number. */
    void read(int version);

    /**
     * What a server must know before it may answer this client.
     *
     * @param now    the time
     * @param oldest how old an answer may be with {@link Guarantee#BOUNDED_STALENESS}
     */
    Need need(Guarantee guarantee, Duration now, Duration oldest);
}
