package distsys.exercise.quicksand;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on a cart that bears any order")
class QuicksandGradersTest extends GradersTest {}
