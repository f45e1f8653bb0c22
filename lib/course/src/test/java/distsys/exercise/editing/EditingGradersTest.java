package distsys.exercise.editing;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on a shared text")
class EditingGradersTest extends GradersTest {}
