package distsys.judge.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.exercise.AnswerSource;
import distsys.progress.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Our own Raft has the names that the lab's help looks for, so it shows whether that is off. */
@Tag("slow")
class FromThePaperTest {

    private static final String PART_A = "46-raft-election";
    private static final Pattern HELP = Pattern.compile("(?i)\\b(rules? \\d|stage|for a hint)");

    private final Progress progress = Progress.nowhere();

    @Test void aFailureHasTheSamePointsButNoStagesHintsOrRules() throws IOException {
        Attempt guided = answer("", true).grade(), own = answer("@FromThePaper", true).grade();
        assertEquals(guided.report().points(), own.report().points());
        assertTrue(HELP.matcher(guided.published().text()).find());
        assertTrue(HELP.matcher(guided.run(guided.shown()).story()).find());
        String all = own.published().text() + own.run(own.shown()).story();
        assertTrue(all.contains("Two leaders in one term") || all.contains("majority"), all);
        assertFalse(HELP.matcher(all).find(), all);
        assertEquals(Attempt.NO_HINTS, own.nextHint());
    }

    @Test void aClassThatPassesIsSavedForLaterLabs() throws IOException {
        assertTrue(answer("@FromThePaper", false).check(0).isSolved(), "it skips the stages");
        assertEquals("its source", EarlierAnswer.source(progress, PART_A));
    }

    private Answer answer(String mark, boolean votesTwice) throws IOException {
        var raft = new AnswerSource("import distsys.algo.replica.*;\n" + mark + "\n"
                + Files.readString(Path.of("../../solutions", PART_A, "feedback/answer.java")));
        if (votesTwice) raft = raft.replace("votedFor == null || votedFor.equals(from)", "true");
        return Answer.of(Exercises.named(PART_A), raft.load(), "its source", progress);
    }
}
