package distsys.serve.files;

import distsys.serve.wire.Buffer;
import distsys.serve.wire.Decoder;
import distsys.serve.wire.Ids;
import distsys.serve.wire.KnownTypes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads one {@link Journal}, an entry at a time. */
public final class JournalReader {

    /** Both times are in nanoseconds: the stamp since 1970, and the clock as the node saw it. */
    public record Entry(long stamp, long clock, Input input) {}

    private final Records records;
    private final Function<String, KnownTypes> typesOfProgram;
    private ByteBuffer in = ByteBuffer.allocate(0);
    /** Null until the first entry has named the program. */
    private Decoder decoder;
    private long clock;

    public JournalReader(ByteBuffer file, Function<String, KnownTypes> typesOfProgram) {
        records = new Records(file);
        this.typesOfProgram = typesOfProgram;
    }

    /**
     * Null at the end.
     *
     * @throws IOException with words that can follow "the journal is"
     */
    public Entry next() throws IOException {
        try {
            if (!in.hasRemaining()) {
                ByteBuffer record = records.next();
                if (record == null) return null;
                in = record;
                Buffer.readNumber(in);                      // the record's last stamp
            }
            boolean isFirst = decoder == null;
            if (isFirst) decoder = new Decoder(typesOfProgram.apply(program(in.duplicate())));
            long stamp = decoder.stamp(in);
            clock += Buffer.readNumber(in);
            int kind = Buffer.readUpTo(in, Journal.FAILED);
            if (isFirst != (kind == Journal.STARTED)) throw new IllegalArgumentException("its start is misplaced");
            return new Entry(stamp, clock, input(kind));
        } catch (IllegalArgumentException malformed) {
            throw new IOException("unreadable (" + malformed.getMessage() + ")", malformed);
        }
    }

    /** See {@link Decoder#detach}. */
    public Object detach(Object value) {
        return decoder.detach(value);
    }

    private static String program(ByteBuffer firstEntry) {
        for (int i = 0; i < 3; i++) Buffer.readNumber(firstEntry);          // stamp, clock and kind
        return Buffer.readText(firstEntry);
    }

    private Input input(int kind) {
        return switch (kind) {
            case Journal.STARTED -> new Input.Started(Buffer.readText(in), Buffer.readUpTo(in, Ids.MAX_SERVERS),
                    Buffer.readNumber(in), Buffer.readUpTo(in, Integer.MAX_VALUE), disk());
            case Journal.RECEIVED -> new Input.Received(decoder.packet(in));
            case Journal.REQUESTED -> new Input.Requested(decoder.packet(in));
            case Journal.FIRED -> new Input.Fired(decoder.value(in, null));
            case Journal.LINKED -> new Input.Linked(Buffer.readUpTo(in, Ids.MAX_SERVERS - 1), Buffer.readUpTo(in, 1) == 1);
            case Journal.ELECTED -> new Input.Elected((int) Buffer.readNumber(in));
            default -> new Input.Failed(Buffer.readText(in));
        };
    }

    private Map<String, Object> disk() {
        var disk = new TreeMap<String, Object>();
        for (int left = Buffer.readUpTo(in, in.remaining()); left > 0; left--) {
            disk.put(Buffer.readText(in), decoder.value(in, null));
        }
        return disk;
    }
}
