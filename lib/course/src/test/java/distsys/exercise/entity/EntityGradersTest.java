package distsys.exercise.entity;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on entities")
class EntityGradersTest extends GradersTest {}
