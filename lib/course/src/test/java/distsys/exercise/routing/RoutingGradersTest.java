package distsys.exercise.routing;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on load balancing")
class RoutingGradersTest extends GradersTest {}
