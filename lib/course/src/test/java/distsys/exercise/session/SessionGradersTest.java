package distsys.exercise.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import distsys.algo.session.Guarantee;
import distsys.algo.session.Need;
import distsys.exercise.GradersTest;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Report;
import distsys.judge.grade.Verdict;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The exercise on session guarantees")
class SessionGradersTest extends GradersTest {

    private static final Pattern NEGATIVE = Pattern.compile("[-−]\\d[\\d.]* (ns|µs|ms|s)\\b|PT-");

    static final class BeforeTheStart extends SessionMutants.Base {
        @Override public Need need(Guarantee guarantee, Duration now, Duration oldest) {
            return new Need(1, oldest.negated());
        }
    }

    @Test @DisplayName("neither a report nor the messages in its run show a negative duration")
    void noNegativeDuration() {
        Exercise exercise = Exercises.named("51-session");
        Report report = Grader.grade(exercise, BeforeTheStart.class, exercise.visible());
        assertEquals(Verdict.FAIL, report.verdict(), report::text);
        assertFalse(NEGATIVE.matcher(report.text()).find(), report::text);
        for (var sent : report.trace().ofKind(Kind.SEND)) assertFalse(NEGATIVE.matcher(sent.payload()).find(), sent::payload);
    }
}
