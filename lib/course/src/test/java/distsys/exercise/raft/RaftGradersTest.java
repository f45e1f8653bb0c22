package distsys.exercise.raft;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on raft")
class RaftGradersTest extends GradersTest {}
