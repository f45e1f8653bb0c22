package distsys.exercise.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Lab;
import distsys.judge.grade.Report;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The report on a rule of Raft")
class ReportPictureTest {

    private static final Report REPORT = secondReport();

    /** The first report shows the working run of the stages that this answer passes. */
    private static Report secondReport() {
        Lab.grade("44-vote", VoteMutants.NoLogCheck.class);
        return Lab.grade("44-vote", VoteMutants.NoLogCheck.class);
    }

    @Test @DisplayName("tells the failing run as a story, in a few steps")
    void story() {
        String html = REPORT.html();
        assertTrue(html.contains("class=\"ds-scene ds-story ") && !html.contains("class=\"ds-trace"), "the picture");
        int steps = Integer.parseInt(html.replaceAll("(?s).*The (\\d+) steps? in words.*", "$1"));
        assertTrue(steps * 4 < REPORT.trace().total(), steps + " steps for " + REPORT.trace().total() + " events");
    }

    @Test @DisplayName("calls the client by its part")
    void roles() {
        assertEquals("[n0, n1, n2, client]", REPORT.trace().nodes().toString());
    }

    @Test @DisplayName("says in words how many runs failed, on white in any theme")
    void table() {
        String html = REPORT.html();
        assertTrue(html.matches("(?s).*>fails in \\d+ of 20 runs · .*>all 20 runs · .*"), "the runs");
        assertFalse(html.contains("<tr>"), "a row takes its colour from the notebook's theme");
    }
}
