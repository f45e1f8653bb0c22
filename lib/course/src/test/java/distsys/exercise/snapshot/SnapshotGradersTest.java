package distsys.exercise.snapshot;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on a snapshot of a bank that goes on working")
class SnapshotGradersTest extends GradersTest {}
