package distsys.exercise.ids;

import distsys.exercise.GradersTest;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

@DisplayName("The exercises on ids")
class IdsGradersTest extends GradersTest {

    // These overrides drop the tag "slow", so that the local run has one cheap topic with every kind of check.

    @Override @TestFactory
    protected Stream<DynamicTest> hints() {
        return super.hints();
    }

    @Override @TestFactory
    protected Stream<DynamicTest> references() {
        return super.references();
    }

    @Override @TestFactory
    protected Stream<DynamicTest> alternatives() {
        return super.alternatives();
    }
}
