package distsys.exercise.coordination;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on a lock made of entries")
class CoordinationGradersTest extends GradersTest {}
