package distsys.exercise.outbox;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on the transactional outbox")
class OutboxGradersTest extends GradersTest {}
