package distsys.exercise.locking;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on wound-wait")
class LockingGradersTest extends GradersTest {}
