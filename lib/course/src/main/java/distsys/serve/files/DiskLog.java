package distsys.serve.files;

import distsys.run.Folders;
import distsys.serve.wire.Buffer;
import distsys.serve.wire.Decoder;
import distsys.serve.wire.Encoder;
import distsys.serve.wire.KnownTypes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;

/**
 * A server's durable state: one record with all of it, then one with the changes of each commit. The
 * file is rewritten at each start and whenever it has doubled, so the bytes that are written per
 * change do not grow with the state.
 *
 * <p>Zeros are made durable before a record is written over them. So a crash can tear the last
 * record, but the file always goes on beyond it, and one that does not has been cut short.
 */
public final class DiskLog implements Closeable {

    /** Makes a file's content durable. Tests watch it, or let it fail. */
    public interface Force {
        Force REAL = file -> file.force(false);

        void force(FileChannel file) throws IOException;
    }

    /** The state can double before it is measured again, and must then still fit into a frame. */
    private static final int FULL = Buffer.MAX_FRAME / 4;
    private static final int MIN_GROWTH = 4 << 20;
    private static final int PREALLOCATION = 256 << 10;
    /** Begins the first record. Older files begin with their number of starts, and a crash could leave them without zeros. */
    private static final int ALWAYS_PADDED = 0;

    private final Path path;
    private final KnownTypes types;
    private final Force force;
    private final Map<String, Object> values = new TreeMap<>();
    private final Buffer buffer = new Buffer();
    private FileChannel file;
    private Encoder encoder;
    private int starts;
    private long stateSize;
    private long size;
    private long allocated;

    /** @throws IOException with a sentence, if the file is damaged, or does not fit the program */
    public DiskLog(Path path, KnownTypes types, Force force) throws IOException {
        this.path = path;
        this.types = types;
        this.force = force;
        if (Files.exists(path)) load(new Records(ByteBuffer.wrap(Files.readAllBytes(path))));
        starts++;
        try {
            rewrite();
        } catch (IOException cause) {
            close();
            throw ServiceFolder.cannotWrite(path, cause);
        }
    }

    private void load(Records records) throws IOException {
        var decoder = new Decoder(types);
        try {
            ByteBuffer in = records.next();
            // The first record was forced before the file got its name, so no crash can tear it.
            if (in == null) throw new IOException("damaged at byte 0");
            starts = Buffer.readUpTo(in, Integer.MAX_VALUE);
            boolean isPadded = starts == ALWAYS_PADDED;
            if (isPadded) starts = Buffer.readUpTo(in, Integer.MAX_VALUE);
            for (; in != null; in = records.next()) {
                while (in.hasRemaining()) {
                    String key = Buffer.readText(in);
                    put(key, decoder.value(in, values.get(key)));
                }
            }
            if (isPadded && records.endsEarly()) throw new IOException("shorter than it was written");
        } catch (IOException damage) {
            throw new IOException(path + " is " + damage.getMessage() + ", so this server " + ServiceFolder.CANNOT_REJOIN, damage);
        } catch (IllegalArgumentException mismatch) {
            throw new IOException(path + " was written by other code (" + mismatch.getMessage()
                    + "); go back to that code, or " + ServiceFolder.START_OVER, mismatch);
        }
    }

    /** How often the file has been opened, including this time. */
    public int starts() {
        return starts;
    }

    /** The values are shared, and must not be changed. */
    public Map<String, Object> values() {
        return new TreeMap<>(values);
    }

    /** Whether the state took more than 16 MB when the file was last rewritten. */
    public boolean isFull() {
        return stateSize > FULL;
    }

    /**
     * Makes all of these frozen values durable, or none. Null deletes a key.
     *
     * @throws IOException after which the server must stop: a repeated fsync can report success for
     *     data that is lost (Rebello et al., "Can Applications Recover from fsync Failures?", 2020)
     */
    public void commit(Map<String, Object> changes) throws IOException {
        changes.forEach((key, value) -> {
            buffer.text(key);
            encoder.value(value, put(key, value));
        });
        try {
            append();
            if (size > 2 * stateSize + MIN_GROWTH) rewrite();
        } catch (IOException cause) {
            throw ServiceFolder.cannotWrite(path, cause);
        }
    }

    private Object put(String key, Object value) {
        return value == null ? values.remove(key) : values.put(key, value);
    }

    private void append() throws IOException {
        ByteBuffer record = Records.frame(buffer.view());
        buffer.clear();
        long end = size + record.limit();
        if (end + Records.OVERHEAD > allocated) {
            // In large steps, since fdatasync must also write a size that has changed (man 2 fdatasync).
            Records.write(file, ByteBuffer.allocate(PREALLOCATION), end);
            allocated = end + PREALLOCATION;
            if (size > 0) force.force(file);        // a draft gets its name only after the force below
        }
        Records.write(file, record, size);
        size = end;
        force.force(file);
    }

    private void rewrite() throws IOException {
        close();
        Path draft = path.resolveSibling(path.getFileName() + ".draft");
        file = FileChannel.open(draft, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING);
        size = 0;
        allocated = 0;
        encoder = new Encoder(types, buffer.number(ALWAYS_PADDED).number(starts));
        values.forEach((key, value) -> {
            buffer.text(key);
            encoder.value(value, null);
        });
        append();
        stateSize = size;
        Files.move(draft, path, StandardCopyOption.ATOMIC_MOVE);
        Folders.forceName(path);
    }

    @Override public void close() throws IOException {
        if (file != null) file.close();
    }
}
