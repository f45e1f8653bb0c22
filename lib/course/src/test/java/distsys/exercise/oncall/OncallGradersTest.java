package distsys.exercise.oncall;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises of the incident room")
class OncallGradersTest extends GradersTest {}
