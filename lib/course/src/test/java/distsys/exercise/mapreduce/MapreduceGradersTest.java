package distsys.exercise.mapreduce;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on MapReduce")
class MapreduceGradersTest extends GradersTest {}
