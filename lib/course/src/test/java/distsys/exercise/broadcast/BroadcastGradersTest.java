package distsys.exercise.broadcast;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on broadcast")
class BroadcastGradersTest extends GradersTest {}
