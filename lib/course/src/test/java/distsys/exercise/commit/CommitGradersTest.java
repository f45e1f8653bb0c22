package distsys.exercise.commit;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on two-phase commit")
class CommitGradersTest extends GradersTest {}
