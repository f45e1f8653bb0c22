package distsys.exercise.tail;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on slow answers")
class TailGradersTest extends GradersTest {}
