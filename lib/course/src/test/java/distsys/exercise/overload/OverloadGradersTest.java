package distsys.exercise.overload;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on overload")
class OverloadGradersTest extends GradersTest {}
