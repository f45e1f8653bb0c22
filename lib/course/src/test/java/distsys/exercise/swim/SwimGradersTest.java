package distsys.exercise.swim;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on membership")
class SwimGradersTest extends GradersTest {}
