package distsys.run.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.Depth;
import distsys.Run;
import distsys.run.Fault;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A run with overlapping faults of any kinds")
class MixedFaultsTest {

    private static final int SEEDS = Depth.of(200, 10_000);

    @Test void mayHaveEachKind() {
        assertEquals(Set.of(Fault.class.getPermittedSubclasses()), LongStream.rangeClosed(1, 100)
                .mapToObj(seed -> MixedFaults.of(seed).run(Duration.ZERO).faults())
                .flatMap(List::stream).map(Object::getClass).collect(Collectors.toSet()));
    }

    @Test void isTheSameRunWhenItIsReplayed() {
        var different = new ArrayList<String>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            Run<?> run = MixedFaults.of(seed).run(MixedFaults.END);
            try {
                Run<?> again = MixedFaults.of(seed).replay(run.trace());
                boolean isSame = run.events().equals(again.events())
                        && run.trace().changes().equals(again.trace().changes())
                        && run.failure().equals(again.failure());
                if (!isSame) different.add(seed + " differs");
            } catch (IllegalArgumentException refused) {
                different.add(seed + ": " + refused.getMessage());
            }
        }
        assertEquals("", String.join("\n", different));
    }

    @Test void hasTheSameFactsWhenItIsReadFromItsText() {
        for (int seed = 1; seed <= SEEDS / 4; seed++) {
            Trace trace = MixedFaults.of(seed).run(MixedFaults.END).trace();
            assertEquals(trace, Trace.parse(trace.toText()), "seed " + seed);
        }
    }
}
