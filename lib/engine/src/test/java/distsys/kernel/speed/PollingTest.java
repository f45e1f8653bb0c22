package distsys.kernel.speed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A channel's polling")
class PollingTest {

    @Test @DisplayName("slows down while the kernel is idle, and is quick again after a request")
    void backsOff() {
        for (int i = 0; i < 30; i++) Polling.nextPause();
        assertEquals(50, Polling.nextPause());
        Polling.received();
        assertEquals(2, Polling.nextPause());
    }
}
