package distsys.trace.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.trace.History;
import distsys.trace.Operation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A history, however it was saved")
class SavedFormsTest {

    private static final String EDN = "{:process 0, :type :invoke, :f :write, :value \"ö\"}\n{:process 0, :type :ok, :f :write, :value "
            + "\"ö\"}\n";
    private static final String CALL = "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":\"ö\"}",
            RETURN = CALL.replace("invoke", "ok");

    private static final History SAME = HistoryFile.parse("h", EDN, null);

    @TempDir Path folder;

    private static void same(String text) {
        assertEquals(SAME, HistoryFile.parse("h", text, null), text);
    }

    private static String refused(String text) {
        return assertThrows(HistoryFault.class, () -> HistoryFile.parse("h", text, null)).getMessage();
    }

    private History file(byte[] bytes) throws IOException {
        Path file = folder.resolve("h");
        Files.write(file, bytes);
        return HistoryFile.read(file);
    }

    @Test @DisplayName("is the same as a list, a vector, JSON lines, an array, indented, with other line ends, with commas after each line")
    void layouts() {
        for (String lineEnd : List.of("\n", "\r\n", "\r")) {
            same(("(" + EDN + ")").replace("\n", lineEnd));
            same(("[" + EDN + "]").replace("\n", lineEnd));
            same(CALL + lineEnd + RETURN + lineEnd);
            same("[" + CALL + "," + lineEnd + RETURN + "]");
            same(CALL + "," + lineEnd + RETURN + ",");
            same("```json" + lineEnd + "# a comment" + lineEnd + CALL.replace("}", ",}") + lineEnd + RETURN + lineEnd + "```");
            same(("[\n  " + CALL + ",\n" + RETURN + "\n]\n").replace("{", "{\n    ").replace(",\"", ",\n    \"").replace("\n", lineEnd));
        }
    }

    @Test @DisplayName("is the same in UTF-8 and UTF-16, with and without a byte-order mark, and packed by gzip")
    void bytes() throws IOException {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertEquals(SAME, file(EDN.getBytes(charset)));
            assertEquals(SAME, file(("\ufeff" + EDN).getBytes(charset)));
            assertEquals(SAME, file(("\ufeff" + CALL + "\r\n" + RETURN).getBytes(charset)));
        }
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            gzip.write(EDN.getBytes(StandardCharsets.UTF_8));
        }
        assertEquals(SAME, file(packed.toByteArray()));
        assertTrue(assertThrows(HistoryFault.class, () -> file("PK\3\4".getBytes(StandardCharsets.ISO_8859_1))).getMessage().endsWith(
                "the file is packed by zip; unpack it first (of packed files only gzip is read)"));
        assertTrue(assertThrows(HistoryFault.class, ()
                -> file(EDN.getBytes(StandardCharsets.ISO_8859_1))).getMessage().contains("line 1: something here is not UTF-8 text"));
    }

    /** What precedes an event in a log: of the old etcd test, of newer ones, and since Jepsen 0.3.12. */
    private static final List<String> LOGGERS = List.of("INFO  jepsen.util - ",
            "2026-01-01 10:00:00,123{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ",
            "2026-01-01 10:00:00,123{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ");

    private static History log(String logger, String text) {
        return HistoryFile.parse("h", "INFO  jepsen.core - Worker 0 starting\n" + logger + text.strip().replace("\n", "\n" + logger), null);
    }

    @Test @DisplayName("may be Jepsen's history.txt or a log, with the nemesis and other loggers between the clients")
    void logs() {
        String text = """
                :nemesis\t:info\t:start\tnil
                0\t:invoke\t:write\t7
                0\t:ok\t:write\t7
                :nemesis\t:info\t:start\t"Cut off {:n1 #{:n2}}"
                1\t:invoke\t:cas\t[7 8]
                1\t:fail\t:cas\t[7 8]\t[:temporarily-unavailable "not a leader"]
                """;
        History h = HistoryFile.parse("h", text, null);
        assertEquals(2, h.size());
        assertTrue(h.get(1).isFailed(), "the fifth column says why nothing happened: not because of the value");
        for (String logger : LOGGERS) assertEquals(h, log(logger, text), logger);
    }

    @Test @DisplayName("has an answer where a compare-and-set failed without an error, but only in a log of the old etcd test")
    void refused() {
        String text = "1\t:invoke\t:cas\t[7 8]\n1\t:fail\t:cas\t[7 8]\n";
        assertEquals(Boolean.FALSE, log(LOGGERS.getFirst(), text).get(0).output());
        History edn = HistoryFile.parse("h", "{:process 1, :type :invoke, :f :cas, :value [7 8]}\n"
                + "{:process 1, :type :fail, :f :cas, :value [7 8]}", null);
        assertTrue(edn.get(0).isFailed());
        assertEquals(edn, HistoryFile.parse("h", text, null));
        for (String logger : LOGGERS.subList(1, LOGGERS.size())) assertEquals(edn, log(logger, text), logger);
    }

    @Test @DisplayName("may hold transactions as Elle's examples write them: without :f, and only the returns")
    void elle() {
        History h = HistoryFile.parse("h",
                "[{:process 0, :type :ok, :value [[:append :x 1] [:r :y [1]]]}\n{:process 1, :type :ok, :value [[:append :y 1]]}\n"
                + "{:process 0, :type :ok, :value [[:r :x [1]]]}]", null);
        assertEquals(List.of("txn", "txn", "txn"), h.operations().stream().map(Operation::f).toList());
        assertTrue(h.get(0).called() < h.get(1).returned() && h.get(1).called() < h.get(0).returned(),
                "nobody knows when the first two were called");
        assertTrue(h.operations().getLast().called() > h.operations().stream().filter(o
                -> o.process().equals("0")).findFirst().orElseThrow().returned());
    }

    private static Object value(String edn) {
        return HistoryFile.parse("h", "{:process 0, :type :invoke, :f :write, :value " + edn + "}", null).get(0).input();
    }

    @Test @DisplayName("has numbers that are equal if and only if their values are, and every escape and character of Clojure")
    void values() {
        assertEquals(5L, value("5N"));
        assertEquals(5L, value("5.0"));
        assertEquals(5L, value("5M"));
        assertEquals(5L, value("+5"));
        assertEquals(5L, value("10/2"));
        assertEquals("1/3", value("2/6"));
        assertEquals(2.5, value("2.50M"));
        assertEquals(new BigInteger("340282366920938463463374607431768211455"), value("340282366920938463463374607431768211455"));
        assertEquals(value("1e30"), value("1000000000000000000000000000000"));
        assertTrue(!value("0.1000000000000000000001").equals(value("0.1")));
        assertEquals("a\fb\b\07", value("\"a\\fb\\b\\7\""));
        assertEquals(List.of("\n", "ö", "(", "n"), value("[\\newline \\u00f6 \\( \\n]"));
        Object json = HistoryFile.parse("h",
                "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":[5.0,340282366920938463463374607431768211455,NaN]}",
                null).get(0).input();
        assertEquals(List.of(5L, new BigInteger("340282366920938463463374607431768211455"), Double.NaN), json);
        History written = History.recorder().invoke("0", "write",
                List.of(new BigInteger("340282366920938463463374607431768211455"), 2.5)).history();
        for (HistoryFormat format : List.of(HistoryFormat.EDN, HistoryFormat.JSON)) {
            assertEquals(written, HistoryFile.parse("h", HistoryFile.text(written, format), null));
        }
    }

    @Test @DisplayName("is refused with the line and the cause where nobody could read it")
    void refusals() {
        assertTrue(refused(CALL + "\n" + RETURN.replace("ok", "okay") + "\n" + CALL).startsWith("h, line 2: there is no type \"okay\""));
        assertTrue(refused(CALL + "\n" + RETURN.substring(0, 30) + "\n" + CALL).startsWith("h, line 2: "));
        assertTrue(refused("{'process': 0, 'type': 'invoke'}").contains("write events with json.dumps"));
        assertTrue(refused("4.21 s\t3\tn1\tread\tnull\tok\t5\n").contains("history.jsonl beside it"));
    }
}
