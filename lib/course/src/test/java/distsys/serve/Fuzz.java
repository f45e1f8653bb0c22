package distsys.serve;

import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.model.Keyed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;

/** Feeds a parser seeded mutations of valid input. */
public final class Fuzz {

    private static final long MAX_ALLOCATION = 4 << 20;

    public interface Parser {
        void parse(ByteBuffer input) throws IOException;
    }

    private Fuzz() {}

    /** No input may allocate more than 4 MB, or throw anything but {@code refusal}. Callers cap the time with {@code @Timeout}. */
    public static void mutations(byte[] valid, Class<? extends Exception> refusal, Parser parser) throws IOException {
        var threads = (com.sun.management.ThreadMXBean) java.lang.management.ManagementFactory.getThreadMXBean();
        parser.parse(ByteBuffer.wrap(valid));
        int refused = 0;
        int seeds = Depth.of(1_000, 200_000);
        for (int seed = 0; seed < seeds; seed++) {
            byte[] input = mutate(valid, new Random(Keyed.mix(seed)));
            long before = threads.getCurrentThreadAllocatedBytes();
            try {
                parser.parse(ByteBuffer.wrap(input));
            } catch (IOException | RuntimeException thrown) {
                if (!refusal.isInstance(thrown)) throw new AssertionError("seed " + seed, thrown);
                refused++;
            }
            assertTrue(threads.getCurrentThreadAllocatedBytes() - before < MAX_ALLOCATION, "seed " + seed);
        }
        assertTrue(refused > 0 && refused < seeds, refused + " were refused");
    }

    private static byte[] mutate(byte[] valid, Random random) {
        byte[] bytes = Arrays.copyOf(valid, random.nextInt(8) == 0 ? 1 + random.nextInt(valid.length) : valid.length);
        for (int left = random.nextInt(4); left >= 0; left--) {
            int at = random.nextInt(bytes.length);
            int length = Math.min(1 + random.nextInt(10), bytes.length - at);
            switch (random.nextInt(4)) {
                case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
                case 1 -> bytes[at] = (byte) random.nextInt(32);
                case 2 -> Arrays.fill(bytes, at, at + length, (byte) (random.nextBoolean() ? 0xFF : '9'));
                default -> System.arraycopy(valid, random.nextInt(valid.length - length), bytes, at, length);
            }
        }
        return bytes;
    }

    public static byte[] bytes(ByteBuffer buffer) {
        var bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }
}
