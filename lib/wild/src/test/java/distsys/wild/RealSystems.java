package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.HashMap;
import java.util.List;

/** Where tests get real systems. At full depth they are downloaded; otherwise only what is on this machine runs. */
final class RealSystems {

    /** As in {@code distsys.Depth}, which is among the other module's tests. */
    static final boolean FULL = "full".equals(System.getProperty("distsys.depth"));

    private RealSystems() {}

    /** The checkout's own store. */
    static Store store() {
        var environment = new HashMap<>(System.getenv());
        environment.compute("CI", (_, _) -> FULL ? null : "true");          // with CI set, a store downloads nothing
        return new Store(Store.here().folder(), environment);
    }

    /** Skips the test if its system is missing, except in CI at full depth, which is there to run it. */
    static void needs(boolean isThere, String whyNot) {
        if (FULL && System.getenv("CI") != null) assertTrue(isThere, whyNot); else assumeTrue(isThere, whyNot);
    }

    /** For a missing system that CI must have: fails the test there, and skips it elsewhere. */
    static <T> T skipOutsideCi(String why) {
        return System.getenv("CI") == null ? abort(why) : fail(why);
    }

    /** Skips a test that takes minutes, except at full depth. */
    static void takesMinutes() {
        assumeTrue(FULL, "it takes minutes, so it runs only with --fresh");
    }

    /** A running cluster, which the test must stop. */
    static Wild start(Product product) {
        Wild wild = Wild.start(store(), List.of(product));
        needs(!wild.text().startsWith("No real cluster"), wild.text());
        return wild;
    }
}
