package distsys.exercise.store;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on the database with one value")
class StoreGradersTest extends GradersTest {}
