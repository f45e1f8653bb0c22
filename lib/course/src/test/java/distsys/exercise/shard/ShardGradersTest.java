package distsys.exercise.shard;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on a store in shards")
class ShardGradersTest extends GradersTest {}
