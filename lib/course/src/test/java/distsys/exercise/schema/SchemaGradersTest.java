package distsys.exercise.schema;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on a shared schema")
class SchemaGradersTest extends GradersTest {}
