package distsys.exercise.fallacies;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on the eight fallacies")
class FallaciesGradersTest extends GradersTest {}
