package distsys.algo.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The formulas of SWIM, Lifeguard and memberlist")
class FormulasTest {

    @ParameterizedTest(name = "n = {0}: {1} periods")
    @DisplayName("say how many periods pass until somebody pings a dead member (SWIM, §3.1)")
    @CsvSource({"2,1.0000", "3,1.3333", "10,1.5301", "50,1.5726", "1000000,1.5820"})
    void firstDetection(int n, double periods) {
        assertEquals(periods, Formulas.firstDetection(n), 0.00005);
    }

    @ParameterizedTest(name = "loss {0}, {1} helpers: {2}") @DisplayName("say how often a probe of a healthy member fails (SWIM, §3.1)")
    @CsvSource({"0,3,0", "0.1,0,0.19", "0.1,1,0.065341", "0.1,3,0.0077", "1,3,1"})
    void falseAlarm(double loss, int helpers, double probability) {
        assertEquals(probability, Formulas.falseAlarm(loss, helpers), 0.0001);
    }

    @ParameterizedTest(name = "N = {0}: {1} times") @DisplayName("send news 4·⌈log₁₀(N + 1)⌉ times in memberlist")
    @CsvSource({"1,4", "9,4", "10,8", "99,8", "100,12", "1000,16"})
    void retransmitLimit(int n, int times) {
        assertEquals(times, Formulas.retransmitLimit(4, n));
    }

    @ParameterizedTest(name = "N = {0}: {1} times") @DisplayName("send news 3·⌈ln(N + 1)⌉ times in the paper")
    @CsvSource({"1,3", "10,9", "55,15", "10000,30"})
    void piggybacks(int n, int times) {
        assertEquals(times, Formulas.piggybacks(3, n));
    }

    @ParameterizedTest(name = "N = {0}: {1} ms") @DisplayName("give a suspect 4·max(1, log₁₀ N) periods at least in memberlist")
    @CsvSource({"1,4000", "10,4000", "50,6792", "100,8000", "500,10792", "1000,12000"})
    void shortestSuspicion(int n, long millis) {
        assertEquals(Duration.ofMillis(millis), Formulas.suspicionTimeout(4, n, Duration.ofSeconds(1)));
    }

    @ParameterizedTest(name = "{0} of {1} confirmations: {2} ms")
    @DisplayName("shorten that time with each accuser, from 48 s to 8 s for N = 100 (Lifeguard, §IV-B)")
    @CsvSource({"0,2,48000", "1,2,22762", "2,2,8000", "3,2,8000", "0,3,48000", "1,3,28000", "2,3,16300", "3,3,8000", "0,0,8000"})
    void suspicion(int confirmed, int enough, long millis) {
        assertEquals(Duration.ofMillis(millis), Formulas.suspicionTimeout(confirmed, enough, Duration.ofSeconds(8),
                Duration.ofSeconds(48)));
    }

    @ParameterizedTest(name = "health {0}: {1} s")
    @DisplayName("make the periods of a member longer that doubts its own health (Lifeguard, §IV-A)")
    @CsvSource({"0,1", "1,2", "7,8"})
    void scaled(int health, long seconds) {
        assertEquals(Duration.ofSeconds(seconds), Formulas.scaled(Duration.ofSeconds(1), health));
    }

    @ParameterizedTest(name = "N = {0}: {1} s")
    @DisplayName("have large clusters exchange whole states less often (memberlist, pushPullScale)")
    @CsvSource({"1,30", "32,30", "33,60", "64,60", "65,90", "128,90", "129,120", "10000,300"})
    void exchange(int n, long seconds) {
        assertEquals(Duration.ofSeconds(seconds), Formulas.exchangeInterval(Duration.ofSeconds(30), n));
    }
}
