package distsys.algo.session;

import java.time.Duration;

/**
 * What a server must know before it may answer.
 *
 * @param version all writes up to this number
 * @param since   all writes made by this time
 */
public record Need(int version, Duration since) {

    public static final Need NOTHING = new Need(0, Duration.ZERO);

    /** Both needs in one. */
    public Need and(Need other) {
        return new Need(Math.max(version, other.version), since.compareTo(other.since) > 0 ? since : other.since);
    }
}
