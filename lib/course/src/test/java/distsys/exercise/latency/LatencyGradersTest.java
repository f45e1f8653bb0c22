package distsys.exercise.latency;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on percentiles that can be added up")
class LatencyGradersTest extends GradersTest {}
