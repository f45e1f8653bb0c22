package distsys.exercise.proxy;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on a bottleneck, and on a proxy that asks once for many")
class ProxyGradersTest extends GradersTest {}
