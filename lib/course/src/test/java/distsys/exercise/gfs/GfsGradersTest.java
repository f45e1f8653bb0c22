package distsys.exercise.gfs;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on record appends")
class GfsGradersTest extends GradersTest {}
