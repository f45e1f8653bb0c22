package distsys.exercise.dynamo;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on versions that nobody loses")
class DynamoGradersTest extends GradersTest {}
