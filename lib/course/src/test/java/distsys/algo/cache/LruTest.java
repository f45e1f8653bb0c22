package distsys.algo.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A cache with room for two")
class LruTest {

    private final Lru<Integer> cache = new Lru<>(2);

    @Test @DisplayName("drops the older of two when a third comes")
    void drops() {
        cache.put("a", 1);
        cache.put("b", 2);
        cache.put("c", 3);
        assertEquals(List.of("b", "c"), cache.keys());
        assertNull(cache.get("a"));
    }

    @Test @DisplayName("takes what was read for used, and what was written again")
    void use() {
        cache.put("a", 1);
        cache.put("b", 2);
        assertEquals(1, cache.get("a"));
        cache.put("c", 3);
        assertEquals(List.of("a", "c"), cache.keys());
        cache.put("a", 4);
        cache.put("d", 5);
        assertEquals("{a=4, d=5}", cache.toString());
    }

    @Test @DisplayName("has room again when something was taken out")
    void remove() {
        cache.put("a", 1);
        cache.put("b", 2);
        assertEquals(1, cache.remove("a"));
        assertNull(cache.remove("a"));
        cache.put("c", 3);
        assertEquals(2, cache.size());
    }

    @Test @DisplayName("is refused without room, and keeps no null")
    void refused() {
        assertThrows(IllegalArgumentException.class, () -> new Lru<>(0));
        assertThrows(IllegalArgumentException.class, () -> cache.put("a", null));
    }
}
