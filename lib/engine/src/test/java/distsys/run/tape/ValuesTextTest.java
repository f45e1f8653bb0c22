package distsys.run.tape;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ValuesTextTest {

    @Test void aBarIsShownAsABar() {
        assertEquals("[\"Ada | wait\"]", Values.text(List.of("Ada | wait")));
    }

    @Test void textThatOnlyLooksLikeItsEscapeIsKept() {
        assertEquals("\"\\\\u007c \\\\|\"", Values.text("\\u007c \\|"));
    }
}
