package distsys.exercise.order;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on one order for all")
class OrderGradersTest extends GradersTest {}
