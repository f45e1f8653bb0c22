package distsys.serve.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.replica.Calls;
import distsys.algo.replica.Calls.ClientRequest;
import distsys.algo.replica.Calls.Done;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.model.NodeId;
import distsys.serve.Fuzz;
import distsys.serve.wire.Buffer;
import distsys.serve.wire.Encoder;
import distsys.serve.wire.Ids;
import distsys.serve.wire.KnownTypes;
import distsys.serve.wire.Packet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A service's files")
class ServiceFilesTest {

    private static final KnownTypes TYPES = new KnownTypes(List.of(Calls.class));
    private static final DiskLog.Force NO_FORCE = _ -> { };

    @TempDir Path place;

    private DiskLog open() throws IOException {
        return new DiskLog(place.resolve("disk"), TYPES, NO_FORCE);
    }

    /** The file after these commits, without its zeros. */
    private byte[] written(Object... values) throws IOException {
        Files.deleteIfExists(place.resolve("disk"));
        try (DiskLog log = open()) {
            for (Object value : values) log.commit(Map.of("key", value));
        }
        byte[] bytes = Files.readAllBytes(place.resolve("disk"));
        int end = bytes.length;
        while (bytes[end - 1] == 0) end--;
        return Arrays.copyOf(bytes, end);
    }

    private Object recover(byte[] file) throws IOException {
        Files.write(place.resolve("disk"), file);
        try (DiskLog log = open()) {
            return log.values().get("key");
        }
    }

    private static void refuses(String words, org.junit.jupiter.api.function.Executable action) {
        String said = assertThrows(IOException.class, action).getMessage();
        assertTrue(said.contains(words) && !said.contains("\n"), said);
    }

    @Test void dropsALastRecordThatIsTornAnywhere() throws IOException {
        byte[] whole = written("old", "new");
        for (int end = written("old").length; end < whole.length; end++) {
            assertEquals("old", recover(Arrays.copyOf(Arrays.copyOf(whole, end), 4096)));
        }
        assertEquals("new", recover(Arrays.copyOf(whole, 4096)));
    }

    @Test void aFileThatIsCutShortAnywhereIsNotTakenForATornOne() throws IOException {
        byte[] whole = written("old", "\0".repeat(20), "new");
        for (int end = 0; end <= whole.length; end++) {
            byte[] cut = Arrays.copyOf(whole, end);
            refuses("cannot rejoin", () -> recover(cut));
        }
    }

    @Test void theFileHasDurableRoomForEachRecordBeforeItIsWritten() throws IOException {
        var forced = new ArrayList<byte[]>();
        Path disk = place.resolve("disk");
        try (var log = new DiskLog(disk, TYPES, _ -> forced.add(Files.exists(disk) ? Files.readAllBytes(disk) : null))) {
            log.commit(Map.of("key", "x".repeat(300_000)));
        }
        assertEquals(3, forced.size());
        assertEquals(forced.get(1).length, forced.get(2).length);
        assertEquals(null, recover(forced.get(1)));
    }

    /** Release 3186a976 wrote a record first and its zeros afterwards. */
    @Test void aFileOfAnEarlierReleaseMayEndInsideItsLastRecord() throws IOException {
        var first = new Buffer().number(7).text("key");
        new Encoder(TYPES, first).value("old", null);
        byte[] record = Records.frame(first.view()).array();
        byte[] torn = Arrays.copyOf(record, record.length + 20);
        System.arraycopy(record, 0, torn, record.length, 20);
        assertEquals("old", recover(torn));
        try (DiskLog log = open()) {
            assertEquals(9, log.starts());
        }
    }

    @Test void anUnwrittenSectorIsATearOnlyInTheLastRecord() throws IOException {
        byte[] last = Arrays.copyOf(written("old", "x".repeat(2_000)), 4096);
        Arrays.fill(last, 512, 1024, (byte) 0);
        assertEquals("old", recover(last));
        byte[] middle = written("old", "x".repeat(2_000), "new");
        Arrays.fill(middle, 512, 1024, (byte) 0);
        refuses("is damaged at byte", () -> recover(middle));
    }

    @Test void namesAFlippedBitAnywhereAndLeavesTheFileAlone() throws IOException {
        byte[] whole = written("old", "new");
        for (int bit = 0; bit < 8 * whole.length; bit++) {
            byte[] damaged = Arrays.copyOf(whole, 4096);
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            refuses("is damaged at byte", () -> recover(damaged));
            assertArrayEquals(damaged, Files.readAllBytes(place.resolve("disk")));
        }
        refuses("is damaged at byte 0", () -> recover(new byte[0]));
    }

    @Test void staysSmallAndKeepsDeletions() throws IOException {
        try (DiskLog log = open()) {
            log.commit(Map.of("gone", 1));
            for (int i = 0; i < 100; i++) log.commit(Map.of("key", new Put("x".repeat(100_000), "v" + i)));
            log.commit(Collections.singletonMap("gone", null));
        }
        assertTrue(Files.size(place.resolve("disk")) < 5 << 20);
        refuses("was written by other code", () -> new DiskLog(place.resolve("disk"), new KnownTypes(List.of()), NO_FORCE));
        try (DiskLog log = open()) {
            assertEquals(Map.of("key", new Put("x".repeat(100_000), "v99")), log.values());
            assertEquals(2, log.starts());
            assertFalse(log.isFull());
            log.commit(Map.of("key", "x".repeat(17 << 20)));
            assertTrue(log.isFull());
        }
    }

    @Test void aFullDiskLosesNothing() throws IOException {
        written("kept");
        refuses("the disk is full", () -> new DiskLog(place.resolve("disk"), TYPES, _ -> {
            throw new IOException("No space left on device");
        }));
        assertEquals("kept", recover(Files.readAllBytes(place.resolve("disk"))));
    }

    @Test void theFolderGuardsItsContents() throws IOException {
        var folder = new ServiceFolder(place.resolve("service"));
        folder.create();
        refuses("holds other files", () -> new ServiceFolder(place).create());
        Config.local(20_000, 1, "id").getFirst().save(folder);
        try (var _ = folder.lock(0)) {
            refuses("is in use", folder::reset);
            refuses("is already running", () -> folder.lock(0));
        }
        Files.writeString(folder.key(), "a key");
        folder.enroll(Config.load(folder, 0).orElseThrow(), true);
        folder.openDisk(0, TYPES, NO_FORCE).close();
        folder.markJoined(0);
        Config moved = Config.local(21_000, 1, "id").getFirst();
        folder.enroll(moved, true);
        refuses("another cluster", () -> folder.enroll(moved, false));
        Files.delete(folder.server(0).resolve("disk"));
        refuses("has forgotten its votes", () -> folder.openDisk(0, TYPES, NO_FORCE));
        Files.writeString(folder.path().resolve("notes.txt"), "mine");
        folder.reset();
        assertEquals(Set.of("distsys-service", "notes.txt"), Set.copyOf(ServiceFolder.namesIn(folder.path())));
    }

    private void record(long limit) throws IOException {
        try (var journal = new Journal(place, TYPES, limit)) {
            var packet = new Packet(Ids.client(0, 1, 0), NodeId.of(1), 0, 0, 1, new ClientRequest(1, new Get("k")));
            for (Input input : List.of(new Input.Started("id", 3, 7, 3, Map.of("k", List.of(1))), new Input.Requested(packet),
                    new Input.Received(packet), new Input.Fired(new Done()), new Input.Linked(1, true), new Input.Failed("why"))) {
                journal.add(journal.lastStamp() + 1, 0, input);
            }
            journal.flush();
        }
    }

    @Test void journalsContinueTheirStampsAndShareOneLimit() throws IOException {
        for (int life = 0; life < 10; life++) record(1_000);
        assertEquals(7, new JournalReader(Records.map(place.resolve("1.journal")), _ -> TYPES).next().stamp());
        assertTrue(Journal.isFull(place));
        assertTrue(Journal.files(place).values().stream().mapToLong(file -> file.toFile().length()).sum() <= 1_000);
    }

    @Test @Timeout(600) void readersSurviveFuzzing() throws IOException {
        record(Journal.LIMIT);
        Fuzz.Parser journal = file -> {
            var reader = new JournalReader(file, _ -> TYPES);
            for (var entry = reader.next(); entry != null; entry = reader.next()) assertNotNull(entry.input());
        };
        byte[] file = Files.readAllBytes(place.resolve("0.journal"));
        Fuzz.mutations(file, IOException.class, journal);
        // With a valid checksum, the mutations reach the entries.
        Fuzz.mutations(Fuzz.bytes(new Records(ByteBuffer.wrap(file)).next()), IOException.class, in -> journal.parse(Records.frame(in)));
    }
}
