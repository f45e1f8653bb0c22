package distsys.exercise;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Report;
import distsys.judge.grade.SearchAlone;
import distsys.judge.source.Reference;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No scripted run catches these edits of the reference answers. Don't write one for them. */
@Tag("slow") @DisplayName("Bugs that only the fault search finds")
class UnforeseenBugsTest {

    private static final String SNAPSHOTS = "46-raft-snapshots", FAILOVER = "59-failover";
    private static final String STALE_LEADER =
            "if (m.term() < currentTerm) {                    // tell the old leader";

    private static AnswerSource reference(String id) {
        String topic = id.equals(FAILOVER) ? "failover.Controller" : "replica.*";
        return new AnswerSource("import distsys.algo." + topic + ";\n"
                + Reference.source(Answers.notebook(id)));
    }

    private static AnswerSource comparesLengths() {
        return reference(FAILOVER)
                .replace("ends.put(server, end);", "ends.put(server, end % 100_000);");
    }

    private static void assertFound(String id, String property, AnswerSource answer) {
        Map<String, Error> failures = SearchAlone.failures(Exercises.named(id), answer.load());
        assertTrue(failures.containsKey(property), failures::toString);
    }

    @Test void aLeaderTakesASentSnapshotForReceived() {
        String gone = "if (prev < snapshotIndex) {";
        assertFound(SNAPSHOTS, "catchesUp", reference(SNAPSHOTS).replace(gone,
                gone + " matchIndex.put(to, snapshotIndex);"
                        + " nextIndex.put(to, snapshotIndex + 1);"));
    }

    @Test void aRestartedCandidateObeysADeposedLeader() {
        AnswerSource answer = reference("46-raft-persistence")
                .replace("void adoptTerm(int later) {",
                        "int heard; void adoptTerm(int later) { heard = later;")
                .replace("leads(currentTerm);", "leads(heard = currentTerm);")
                .replace(STALE_LEADER,
                        "if (m.term() < (role == Role.CANDIDATE ? heard : currentTerm)) { //");
        assertFound("46-raft-persistence", "agree", answer);
    }

    @Test void theReportNamesTheFewFaultsThatMatter() {
        Exercise exercise = Exercises.named(FAILOVER);
        Report report = Grader.visible(FAILOVER, comparesLengths().load());
        assertEquals("keeps", report.failure().key(), report::text);
        String detail = report.failure().detail();
        assertTrue(detail.matches("(?s).*search found this run by injecting [1-6] faults?:\n.*"),
                detail);
        assertFalse(report.failure().trace().changes().isEmpty(),
                "the run is shown with its fields");
        assertTrue(report.html().contains("The new primary lacks"), "it has the exercise's story");
        assertEquals(detail, Grader.grade(exercise, comparesLengths().load(), exercise.visible())
                .failure().detail());
    }
}
