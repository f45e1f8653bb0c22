package distsys.serve.files;

import distsys.trace.Plural;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * A file of checksummed records, which zeros may follow. Each record is a marker byte, the payload's
 * length and CRC-32C, the CRC-32C of those nine bytes, the payload, and the marker again.
 */
public final class Records {

    /** It is also the format's version. */
    private static final byte MARKER = (byte) 0xD1;
    private static final int LENGTH_AT = 1;
    private static final int PAYLOAD_SUM_AT = 5;
    private static final int HEADER_SUM_AT = 9;
    private static final int HEADER = 13;
    private static final int SECTOR = 512;
    /** The bytes of a record that has no payload. */
    static final int OVERHEAD = HEADER + 1;

    private final ByteBuffer file;
    private int position;
    private boolean endsEarly;

    public Records(ByteBuffer file) {
        this.file = file;
    }

    /** The file's content, outside the heap. It stays readable after the file has been deleted. */
    public static ByteBuffer map(Path path) throws IOException {
        try (var channel = FileChannel.open(path)) {
            return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
        }
    }

    /** The bytes of one record. */
    public static ByteBuffer frame(ByteBuffer payload) {
        var record = ByteBuffer.allocate(HEADER + payload.remaining() + 1);
        record.put(MARKER).putInt(payload.remaining()).putInt(checksum(payload.slice()));
        return record.putInt(checksum(record.slice(0, HEADER_SUM_AT))).put(payload).put(MARKER).flip();
    }

    static void write(FileChannel channel, ByteBuffer bytes, long offset) throws IOException {
        while (bytes.hasRemaining()) channel.write(bytes, offset + bytes.position());
    }

    /**
     * The next payload; null at the end, or at a last record that a crash has torn.
     *
     * @throws IOException with the offset of any other damage
     */
    public ByteBuffer next() throws IOException {
        boolean hasHeader = hasHeaderAt(position);
        int length = hasHeader ? file.getInt(position + LENGTH_AT) : 0;
        long end = (long) position + HEADER + length + 1;
        endsEarly = end > file.limit();
        if (endsEarly) return null;
        ByteBuffer payload = file.slice(position + HEADER, length);
        if (hasHeader && file.get((int) end - 1) == MARKER
                && checksum(payload.slice()) == file.getInt(position + PAYLOAD_SUM_AT)) {
            position = (int) end;
            return payload;
        }
        if (hasUnwrittenPart((int) end) && !hasHeaderFrom((int) end)) return null;
        throw new IOException("damaged at byte " + Plural.number(position));
    }

    /** After {@link #next} has returned null: whether the file ends inside a record, or has no room for an empty one. */
    boolean endsEarly() {
        return endsEarly;
    }

    private boolean hasHeaderAt(int at) {
        return at + HEADER <= file.limit() && file.get(at) == MARKER && file.getInt(at + LENGTH_AT) >= 0
                && checksum(file.slice(at, HEADER_SUM_AT)) == file.getInt(at + HEADER_SUM_AT);
    }

    private boolean hasHeaderFrom(int from) {
        for (int at = from; at < file.limit(); at++) {
            if (hasHeaderAt(at)) return true;
        }
        return false;
    }

    /**
     * A torn write leaves zeros from some point on, or in whole sectors, whereas a flipped bit does
     * not. etcd tells the two apart by sectors too: isTornEntry in its wal/decoder.go.
     */
    private boolean hasUnwrittenPart(int end) {
        if (isZero(end - 1, file.limit())) return true;
        for (int sector = position / SECTOR * SECTOR; sector < end; sector += SECTOR) {
            if (isZero(Math.max(sector, position), Math.min(sector + SECTOR, file.limit()))) return true;
        }
        return false;
    }

    private boolean isZero(int from, int to) {
        for (int at = from; at < to; at++) {
            if (file.get(at) != 0) return false;
        }
        return true;
    }

    private static int checksum(ByteBuffer bytes) {
        var sum = new CRC32C();
        sum.update(bytes);
        return (int) sum.getValue();
    }
}
