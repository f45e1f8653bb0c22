package distsys.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The table of all stores")
class StoreTableTest {

    private static List<String> row(String text, Store store) {
        String line = text.lines().filter(l -> l.startsWith("| " + store.title() + ",")).findFirst().orElseThrow();
        return Arrays.stream(line.split("\\|")).map(String::strip).skip(2).toList();
    }

    @Test @DisplayName("says what a store keeps, what it costs, and what a cut does to it")
    void rows() {
        var table = StoreTable.of(Store.SINGLE_COPY, Store.LAST_WRITER);
        assertEquals(List.of("0 %", "0 %", "3–43", "3–43", "✓", "✓", "✓", "✓", "✓", "✓", "✓", "✓"), row(table.text(), Store.SINGLE_COPY));
        List<String> last = row(table.text(), Store.LAST_WRITER);
        assertEquals(List.of("100 %", "100 %", "2", "2"), last.subList(0, 4));
        assertTrue(last.get(4).startsWith("✗"), last.toString());
        assertTrue(table.html().contains("Watch.of(Store.LAST_WRITER, "), "a click shows the run");
    }

    @Test @Tag("slow") @DisplayName("finds what breaks in one run of a hundred, and that nobody gets an answer by Raft in a cut")
    void rare() {
        for (Store store : List.of(Store.DYNAMO_1, Store.LAST_WRITER)) {
            assertTrue(row(StoreTable.of(store).text(), store).get(6).startsWith("✗"), store.title());
        }
        assertEquals("✗ 1", row(StoreTable.of(Store.HASTY_QUORUM).text(), Store.HASTY_QUORUM).get(4));
        assertEquals(List.of("0 %", "0 %"), row(StoreTable.of(Store.RAFT).text(), Store.RAFT).subList(0, 2));
    }

    @Test @DisplayName("knows its stores by their titles")
    void names() {
        assertEquals(Store.RAFT, Store.named("Raft"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> Store.named("raft")).getMessage()
                .startsWith("there is no store \"raft\"; there is [single copy"));
    }
}
