package distsys.trace;

import distsys.model.Keyed;
import distsys.trace.hidden.DigestedLine;

/**
 * 64 bits that tell two runs apart. <em>Fast</em>, always on: time, kind, nodes and message type of every event. <em>Strict</em>
 * adds the payloads. Equal program, seed and settings give an equal digest, in any JVM.
 *
 * <p>A strict digest hashes the canonical text of every message and timer, and writing that text takes longer than the rest of an event.
 * The text costs nothing extra in a run that keeps its events, and is written only once for a record without components.
 *
 * <p>A digest does not depend on how many events or fields a run keeps, with one exception. A strict digest depends on
 * {@code keeping(n)} if a node cancels a timer with a value that equals the timer's but has another text.
 */
public final class Digest {

    // A message type's name, hashed once a class: String.hashCode is specified, so this is equal in every JVM.
    private static final ClassValue<Long> TYPE = new ClassValue<>() {
        @Override protected Long computeValue(Class<?> type) {
            return Keyed.mix(Canon.name(type).hashCode());
        }
    };

    /** The base of the polynomial hash of a payload's text. */
    private static final long BASE = 0x100000001B3L;

    private long state = 0x6A09E667F3BCC908L;
    private final boolean strict;

    public Digest(boolean strict) {
        this.strict = strict;
    }

    /** Takes in one event. Nodes go by index, -1 where there is none; {@code payload} is the message itself. */
    public void add(long time, Kind kind, int node, int from, int to, Object payload) {
        add(time, kind, node, from, to, payload == null ? 0 : type(payload.getClass()), payload, null);
    }

    /** What an event takes in for the class of its payload. */
    public static long type(Class<?> payload) {
        return TYPE.get(payload);
    }

    /**
     * The same for a caller that knows more.
     *
     * @param type    the payload's {@link #type}; 0 if there is no payload. A caller that has added the {@link #content} passes no payload
     * @param written the payload's canonical text as it is now, or null if the caller doesn't have it
     */
    public void add(long time, Kind kind, int node, int from, int to, long type, Object payload, String written) {
        long where = (kind.ordinal() * 31L + node) * 0x1_0000_0001L + from * 0x9E37_79B9L + to;
        long what = payload != null && strict ? type + content(digested(payload, written)) : type;
        // Multiply and rotate after each word: the order of the events counts, not only their set.
        state = Long.rotateLeft((state ^ Keyed.mix(time + where * 0xD6E8FEB86659FD93L)) * 0x9FB21C651E98DF25L + what, 29);
    }

    private static String digested(Object payload, String written) {
        if (payload instanceof LogLine line) {
            String digested = DigestedLine.of(line.text());
            if (!digested.equals(line.text())) return Canon.text(new LogLine(line.clock(), digested));
        }
        return written != null ? written : Canon.text(payload);
    }

    /** The digest of all events so far. */
    public long value() {
        return Keyed.mix(state);
    }

    /** A digest as people read it: 16 hexadecimal digits. */
    public static String text(long value, int digits) {
        return java.util.HexFormat.of().toHexDigits(value).substring(0, digits);
    }

    /** What a strict digest adds to the {@link #type} for a payload with this canonical text. */
    public static long content(String s) {
        long h = s.length();
        int i = 0;
        // Two steps of h = h * BASE + c at once, so that half as many multiplications wait for each other.
        for (; i < s.length() - 1; i += 2) h = h * (BASE * BASE) + (s.charAt(i) * BASE + s.charAt(i + 1));
        if (i < s.length()) h = h * BASE + s.charAt(i);
        return Keyed.mix(h);
    }
}
