package distsys.exercise.echo;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Values that JSON holds, and that code which copies, converts or inspects an echo tends to spoil. */
final class Oddities {

    /** Each of them is short enough to be quoted in a report. */
    static final List<Object> SHORT = List.of(0, -1, Integer.MIN_VALUE, Long.MAX_VALUE, Long.MIN_VALUE, (1L << 53) + 1, 1.0, 0.1, 1e300,
            1e-300, 0.123_456_789_012_345, false, "null", "true", "007", " ", "\t\r\n", "back\\slash", "Gr\u00fc\u00dfe \u4e16\u754c",
            "\ud83d\ude00", "e\u0301", "\0", "%s <&>", "{\"in_reply_to\":1}", List.of(), Map.of(), List.of(7), List.of(2, 1, 2),
            Collections.singletonList(null), List.of(Map.of("a", Arrays.asList(1, null))), Map.of("", ""), Map.of("in_reply_to", 1),
            new TreeMap<>(Map.of("echo", 1, "msg_id", 2, "type", "init")));

    /** A long text, a long list, and lists within lists. */
    static final List<Object> LARGE = List.of("0123456789".repeat(7_000), IntStream.range(0, 1_100).boxed().toList(), nested(40));

    private Oddities() {}

    private static Object nested(int depth) {
        return depth == 0 ? "core" : List.of(nested(depth - 1));
    }
}
