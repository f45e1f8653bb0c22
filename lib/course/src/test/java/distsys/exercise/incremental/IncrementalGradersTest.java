package distsys.exercise.incremental;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on splitting a range and on counting what has changed")
class IncrementalGradersTest extends GradersTest {}
