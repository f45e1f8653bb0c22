package distsys.exercise.crdt;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on counters that merge")
class CrdtGradersTest extends GradersTest {}
