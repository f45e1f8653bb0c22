package distsys.exercise.spanner;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercise on commit wait and safe time")
class SpannerGradersTest extends GradersTest {}
