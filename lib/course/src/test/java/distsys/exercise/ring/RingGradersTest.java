package distsys.exercise.ring;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on consistent hashing")
class RingGradersTest extends GradersTest {}
