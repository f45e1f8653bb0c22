package distsys.exercise.cache;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on the distributed cache")
class CacheGradersTest extends GradersTest {}
