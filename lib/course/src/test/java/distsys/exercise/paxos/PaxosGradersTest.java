package distsys.exercise.paxos;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on Paxos for one value")
class PaxosGradersTest extends GradersTest {}
