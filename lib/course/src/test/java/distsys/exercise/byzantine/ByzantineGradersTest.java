package distsys.exercise.byzantine;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on generals of whom some are traitors")
class ByzantineGradersTest extends GradersTest {}
