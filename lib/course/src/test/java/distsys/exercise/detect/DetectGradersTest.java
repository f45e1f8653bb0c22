package distsys.exercise.detect;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on failure detection")
class DetectGradersTest extends GradersTest {}
