package distsys.exercise.echo;

import distsys.exercise.GradersTest;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The exercises on the echo server and its protocol")
class EchoGradersTest extends GradersTest {}
