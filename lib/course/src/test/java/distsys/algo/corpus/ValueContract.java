package distsys.algo.corpus;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.Printed;
import distsys.run.wire.LostOrdering;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One contract for all eleven copiers and encoders: each is faithful to a value, or says in a
 * sentence that it is not. Most are package-private, so a test in each one's package calls
 * {@link #check}.
 *
 * <p>A new kind of value needs a row in the table, and these classes must then handle it:
 *
 * <ul>
 *   <li>{@code trace.Canon} writes its text.
 *   <li>{@code run.wire.Codec}, {@code run.live.Values}, {@code run.maelstrom.Stored} and
 *       {@code classroom.sandbox.Wire} encode it. They share {@code trace.records.RecordType}.
 *   <li>The explorer and {@code serve} each have an {@code Encoder} of their own.
 *   <li>{@code DeepCopy}, {@code Copier}, {@code Transfer} and {@code Freezer} copy it.
 * </ul>
 */
public enum ValueContract {
    DISK(Kept.STATE), EXPLORER(Kept.STATE), RULE_SWITCH(Kept.STATE), FREEZER(Kept.STATE),
    TEXT(Kept.IDENTITY), FINGERPRINT(Kept.IDENTITY), PROCESS_DISK(Kept.STATE), SERVICE(Kept.STATE),
    MAELSTROM(Kept.MESSAGE), LIVE(Kept.MESSAGE), GRADER(Kept.MESSAGE);

    /** A column for each constant, in order: {@code .} is faithful, and {@code s} says so. */
    private static final String TABLE = """
            empty record          . . . . . . . . . . .
            numbers               . . . . . . . . . . .
            small long            . . . . . . . . . . .
            words                 . . . . . . . . . . .
            nulls                 . . . . . . . . . . .
            char                  . . . . . . s . . . .
            empty collections     . . . . . . . . . . .
            nested records        . . . . . . . . . . .
            optional              . . s . . . s . . . s
            collections           . . . . . . . . . . .
            int[][]               . . . . . . s . . . s
            Boolean[]             . . . . . . s . . . s
            linked list           . . . . . . . . s s s
            deque                 . . . . . . . . s s s
            heap                  . . . s . . . s s s s
            stack                 . s . s . s s s s s s
            wrapped sorted set    . s . . . s s s s s .
            reverse order         . . . . . . s s s s s
            lambda comparator     . . s . . . s s s s s
            captured number       . s s . . s s s s s s
            map's comparator      . . . . . . s s s s s
            comparator of owner   s s s s . s s s s s s
            inner comparator      s . s s . . s s s s s
            lambda of owner       s s s s . s s s s s s
            view of own list      . s s s . s s s s s s
            keys of own map       . s s s . s s s s s s
            thread                s s s s s s s s s s s
            """;

    /** What "faithful" means. */
    private enum Kept {
        /** The result behaves as the original did, and neither sees a change to the other. */
        STATE,
        /** The result looks the same. A receiver must not change a message. */
        MESSAGE,
        /** There is no way back. Equal values give equal results, and a change gives another. */
        IDENTITY
    }

    /** Copies a value, or encodes it and decodes it again. */
    public interface Carrier {
        Object carry(Object value) throws Exception;
    }

    private static final int NAME_WIDTH = 22;

    private final Kept kept;

    ValueContract(Kept kept) {
        this.kept = kept;
    }

    /** Checks this column's cells, and then the values of random rows nested in each other. */
    public void check(Carrier carrier) {
        List<String> rows = TABLE.lines().map(line -> line.substring(0, NAME_WIDTH).strip())
                .toList();
        var wrong = new ArrayList<String>();
        for (String row : rows) {
            try {
                assertEquals(saysSo(row), saysSo(carrier, ValueCorpus.sample(row, 1)), "says so");
            } catch (AssertionError | RuntimeException failure) {
                wrong.add(row + ": " + failure);
            }
        }
        assertEquals("", String.join("\n", wrong), this + " breaks the contract");

        // Most random rows are faithful ones, since a single other one decides the outcome.
        var drawn = new ArrayList<>(rows);
        Collections.nCopies(3, rows.stream().filter(row -> !saysSo(row)).toList())
                .forEach(drawn::addAll);
        for (int seed = 0; seed < Depth.of(150, 5_000); seed++) {
            var used = new ArrayList<String>();
            ValueSample sample = draw(new Random(seed), drawn, used);
            String drawing = this + ", seed " + seed + ": " + used;
            boolean said = assertDoesNotThrow(() -> saysSo(carrier, sample), drawing);
            assertTrue(!said || used.stream().anyMatch(this::saysSo), drawing);
        }
    }

    private boolean saysSo(String row) {
        return TABLE.lines().filter(line -> line.substring(0, NAME_WIDTH).strip().equals(row))
                .allMatch(line -> line.charAt(NAME_WIDTH + 2 * ordinal()) == 's');
    }

    /** Maelstrom's JSON has no types, so only a declared record can be read back from it. */
    private ValueSample draw(Random random, List<String> rows, List<String> used) {
        ValueSample sample = null;
        for (int i = this == MAELSTROM ? 1 : 1 + random.nextInt(4); i > 0; i--) {
            used.add(rows.get(random.nextInt(rows.size())));
            ValueSample next = ValueCorpus.sample(used.getLast(), 1 + random.nextInt(50));
            sample = sample == null ? next : switch (random.nextInt(3)) {
                case 0 -> sample.inList().and(next);
                case 1 -> next.and(sample.inMap());
                default -> sample.and(next);
            };
        }
        return sample;
    }

    /** Fails if the carrier is silent, but not faithful. */
    private boolean saysSo(Carrier carrier, ValueSample sample) {
        Object original = sample.make().get();
        forgetWarnings();
        var result = new AtomicReference<>();
        String said = Printed.by(() -> result.set(carried(carrier, original)));
        if (said.isEmpty()) {
            requireFaithful(carrier, sample, original, result.get());
            return false;
        }
        said.lines().forEach(line -> assertTrue(line.split(" ").length > 4, line));
        return true;
    }

    private void requireFaithful(Carrier carrier, ValueSample sample, Object original,
            Object result) {
        String before = sample.look().apply(original);
        if (kept == Kept.MESSAGE) {
            assertEquals(before, sample.look().apply(result));
        } else if (kept == Kept.STATE) {
            assertEquals(sample.use(sample.make().get()), sample.use(original), "the original");
            assertEquals(sample.use(sample.make().get()), sample.use(result));
        } else {
            assertEquals(result, carried(carrier, sample.make().get()));
            sample.change().accept(original);
            if (!before.equals(sample.look().apply(original))) {
                assertNotEquals(result, carried(carrier, original));
            }
        }
    }

    /** Prints a refusal, as a warning is printed. */
    private static Object carried(Carrier carrier, Object value) {
        try {
            return carrier.carry(value);
        } catch (IllegalArgumentException refusal) {
            System.err.println(refusal.getMessage());
            return null;
        } catch (Exception other) {
            throw new AssertionError("it fails without a sentence: " + other, other);
        }
    }

    /** Each is printed only once in a JVM. */
    private static void forgetWarnings() {
        try {
            var said = LostOrdering.class.getDeclaredField("SAID");
            said.setAccessible(true);
            ((Set<?>) said.get(null)).clear();
        } catch (ReflectiveOperationException renamed) {
            throw new AssertionError(renamed);
        }
    }
}
