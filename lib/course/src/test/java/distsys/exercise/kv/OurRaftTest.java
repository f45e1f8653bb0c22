package distsys.exercise.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.algo.replica.RaftReplica;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Report;
import distsys.judge.grade.Verdict;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The Raft for those who have none of their own")
class OurRaftTest {

    @ParameterizedTest(name = "{0}") @ValueSource(strings = {"46-raft-election", "46-raft-log", "46-raft-persistence", "46-raft-snapshots"})
    @DisplayName("passes what lab 46 asks of a learner's")
    void passes(String part) {
        Exercise exercise = Exercises.named(part);
        Report report = Grader.grade(exercise, RaftReplica.class, exercise.submission().withRuns(10));
        assertEquals(Verdict.PASS, report.verdict(), report::text);
    }
}
