package distsys.exercise.counter;

import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.judge.grade.Grader;
import distsys.judge.grade.Report;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The first graded cell says")
class FirstCellTest {

    @Test @DisplayName("of an empty answer that it is not written yet")
    void empty() {
        Report report = Grader.visible("00-first-cell", FirstCellMutants.Empty.class);
        assertTrue(report.text().contains("is not written yet"), report::text);
    }

    @Test @DisplayName("of one that prints that it must return")
    void prints() {
        Report report = Grader.visible("00-first-cell", FirstCellMutants.Prints.class);
        assertTrue(report.text().contains("never what is printed"), report::text);
    }
}
