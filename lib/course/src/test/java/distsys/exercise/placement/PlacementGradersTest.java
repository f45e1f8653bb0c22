package distsys.exercise.placement;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on placement")
class PlacementGradersTest extends GradersTest {}
