package distsys.exercise.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Grader;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The report on an election")
class ElectionReportTest {

    @Test @DisplayName("says that the run has four servers if the vote count is right for three and five")
    void fourServers() {
        Exercise exercise = Exercises.named("46-raft-election");
        String report = Grader.grade(exercise, ElectionMutants.RoundsUp.class, exercise.visible().withRuns(2)).text();
        assertTrue(report.contains("This run has 4 servers, split into two halves of 2.") && report.contains(" events on 4 nodes"), report);
    }
}
