package distsys.exercise.rpc;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on a call that is done once")
class RpcGradersTest extends GradersTest {}
