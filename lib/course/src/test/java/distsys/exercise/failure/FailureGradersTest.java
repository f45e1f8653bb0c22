package distsys.exercise.failure;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on failure modes")
class FailureGradersTest extends GradersTest {}
