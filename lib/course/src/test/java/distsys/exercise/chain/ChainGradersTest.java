package distsys.exercise.chain;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on chain replication")
class ChainGradersTest extends GradersTest {}
