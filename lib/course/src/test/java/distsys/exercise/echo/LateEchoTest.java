package distsys.exercise.echo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.algo.echo.Echo;
import distsys.algo.echo.EchoOk;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Report;
import distsys.judge.grade.Verdict;
import distsys.model.Node;
import distsys.model.NodeId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The check of the echo server")
class LateEchoTest {

    /** Nobody asked it to answer in the handler of the request. */
    static final class TakesItsTime extends Node<Object> {
        private record Due(NodeId to, EchoOk answer, int request) {}

        private int requests;

        @Override protected void receive(NodeId from, Object msg) {
            switch (msg) {
                case Echo(int number, Object echo) -> after(ms(1 + 30 * (number % 3)), new Due(from, new EchoOk(number, echo), ++requests));
                case Due(NodeId to, EchoOk answer, _) -> send(to, answer);
                default -> throw new IllegalArgumentException("what is " + msg + "?");
            }
        }
    }

    @Test @DisplayName("takes an answer that comes later for an answer")
    void late() {
        Report report = Grader.submission("02-echo", TakesItsTime.class);
        assertEquals(Verdict.PASS, report.verdict(), report::text);
    }
}
