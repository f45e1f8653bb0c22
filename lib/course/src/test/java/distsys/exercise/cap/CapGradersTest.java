package distsys.exercise.cap;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on the CAP theorem")
class CapGradersTest extends GradersTest {}
