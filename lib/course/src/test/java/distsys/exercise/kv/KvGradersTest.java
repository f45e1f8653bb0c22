package distsys.exercise.kv;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The three parts of lab 60, a store on a replicated log")
class KvGradersTest extends GradersTest {}
