package distsys.exercise.counter;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on the counter")
class CounterGradersTest extends GradersTest {}
