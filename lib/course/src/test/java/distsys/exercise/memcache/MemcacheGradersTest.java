package distsys.exercise.memcache;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on leases")
class MemcacheGradersTest extends GradersTest {}
