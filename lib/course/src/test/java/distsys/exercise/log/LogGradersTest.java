package distsys.exercise.log;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on consumers of a log")
class LogGradersTest extends GradersTest {}
