package distsys.exercise.hat;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on highly available transactions")
class HatGradersTest extends GradersTest {}
