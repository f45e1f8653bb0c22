package distsys.exercise.gossip;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on gossip")
class GossipGradersTest extends GradersTest {}
