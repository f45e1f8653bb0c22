package distsys.exercise.consensus;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on consensus")
class ConsensusGradersTest extends GradersTest {}
