package distsys.serve.files;

import distsys.serve.wire.Buffer;
import distsys.serve.wire.Encoder;
import distsys.serve.wire.KnownTypes;
import distsys.serve.wire.Packet;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.TreeMap;

/**
 * The inputs of one life of a server, from a start to a kill. They are written before any of their
 * effects leave the process, but not forced: the journal survives {@code kill -9}, not a power cut.
 */
public final class Journal implements Closeable {

    /** In bytes, for all lives of a server together. */
    public static final long LIMIT = 64 << 20;

    static final int STARTED = 0, RECEIVED = 1, FIRED = 2, REQUESTED = 3, LINKED = 4, ELECTED = 5, FAILED = 6;

    private final Path folder;
    private final int life;
    private final Buffer batch = new Buffer();
    private final Encoder encoder;
    /** Null once the recording has ended. */
    private FileChannel file;
    private long room;
    private long size;
    private long lastStamp;
    private long lastClock;
    /** The bytes in {@code batch} that belong to entries which were encoded to their end. */
    private int complete;

    /** Begins the next life in a server's folder. */
    public Journal(Path folder, KnownTypes types, long limit) throws IOException {
        this.folder = folder;
        encoder = new Encoder(types, batch);
        TreeMap<Integer, Path> earlier = files(folder);
        life = earlier.isEmpty() ? 0 : earlier.lastKey() + 1;
        if (isFull(folder)) return;
        room = limit;
        for (Path path : earlier.descendingMap().values()) {
            room -= Files.size(path);
            if (lastStamp == 0) readLastStamp(new Records(Records.map(path)));
        }
        file = FileChannel.open(path(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** The journals in a server's folder, by life. */
    public static TreeMap<Integer, Path> files(Path folder) throws IOException {
        var found = new TreeMap<Integer, Path>();
        for (String name : ServiceFolder.namesIn(folder)) {
            if (name.matches("\\d{1,9}\\.journal")) found.put(Integer.valueOf(name.split("\\.")[0]), folder.resolve(name));
        }
        return found;
    }

    /** Whether that server has gone on without recording. */
    public static boolean isFull(Path folder) {
        return Files.exists(folder.resolve("journal-full"));
    }

    private Path path() {
        return folder.resolve(life + ".journal");
    }

    private void readLastStamp(Records records) {
        try {
            for (ByteBuffer in = records.next(); in != null; in = records.next()) lastStamp = Buffer.readNumber(in);
        } catch (IOException damaged) {
            // The server can do without an old journal. Whoever opens the recording is told.
        }
    }

    public int life() {
        return life;
    }

    /** Of this life or an earlier one, in nanoseconds since 1970; 0 if there is none. */
    public long lastStamp() {
        return lastStamp;
    }

    public boolean isRecording() {
        return file != null;
    }

    /** @param clock the node's own, in nanoseconds */
    public void add(long stamp, long clock, Input input) {
        lastStamp = stamp;
        if (file == null || complete < batch.size()) return;
        encoder.stamp(stamp);
        batch.number(clock - lastClock);
        lastClock = clock;
        switch (input) {
            case Input.Received(Packet packet) -> entry(RECEIVED).packet(packet);
            case Input.Requested(Packet packet) -> entry(REQUESTED).packet(packet);
            case Input.Fired(Object timer) -> entry(FIRED).value(timer, null);
            case Input.Linked(int peer, boolean isUp) -> batch.number(LINKED).number(peer).number(isUp ? 1 : 0);
            case Input.Elected(int term) -> batch.number(ELECTED).number(term);
            case Input.Failed(String sentence) -> batch.number(FAILED).text(sentence);
            case Input.Started start -> {
                batch.number(STARTED).text(start.program());
                batch.number(start.servers()).number(start.seed()).number(start.slow());
                batch.number(start.disk().size());
                start.disk().forEach((key, value) -> {
                    batch.text(key);
                    encoder.value(value, null);
                });
            }
        }
        complete = batch.size();
    }

    private Encoder entry(int kind) {
        batch.number(kind);
        return encoder;
    }

    /** Writes the new entries as one record, or ends the recording if they would exceed its limit. */
    public void flush() throws IOException {
        if (complete == 0) return;
        ByteBuffer record = Records.frame(new Buffer().number(lastStamp).put(batch.view().limit(complete)).view());
        batch.discard(complete);
        complete = 0;
        try {
            if (size + record.limit() > room) {
                Files.createFile(folder.resolve("journal-full"));
                close();
                return;
            }
            Records.write(file, record, size);
            size += record.limit();
        } catch (IOException cause) {
            throw ServiceFolder.cannotWrite(path(), cause);
        }
    }

    @Override public void close() throws IOException {
        if (file != null) file.close();
        file = null;
    }
}
