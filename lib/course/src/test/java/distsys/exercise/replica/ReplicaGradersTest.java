package distsys.exercise.replica;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The four parts of lab 46, Raft")
class ReplicaGradersTest extends GradersTest {}
