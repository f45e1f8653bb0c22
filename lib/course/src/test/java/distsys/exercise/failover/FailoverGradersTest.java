package distsys.exercise.failover;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on failover")
class FailoverGradersTest extends GradersTest {}
