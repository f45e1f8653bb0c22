package distsys.judge.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.judge.grade.Asks.Runs;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A search that follows a property's scripted runs")
class SearchTest {

    private static final int LAST_SEED = 4, SEARCH_SEED = 3;

    /** The scripted run asks for the seed, and the search for its negative. */
    @Asks(id = "searched", title = "searched", type = IntUnaryOperator.class, answer = "Abs", explanation = "",
            visible = @Runs(seeds = LAST_SEED, length = 1, nodes = 1))
    static final class Searched implements Exercise {

        @Property(kind = Property.Kind.SAFETY, points = 1)
        void right(Trials<IntUnaryOperator> trials) {
            trials.andThen(trial -> expect(trial, -1, "Found by the search.")).each(trial -> expect(trial, 1, "Found by the script."));
        }

        private static void expect(Trial<IntUnaryOperator> trial, int sign, String headline) {
            if (trial.make().applyAsInt(sign * (int) trial.seed()) != trial.seed()) throw Violation.broken(headline, "");
        }
    }

    record WrongInTheSearch() implements IntUnaryOperator {
        @Override public int applyAsInt(int x) {
            return x == -SEARCH_SEED ? 0 : Math.abs(x);
        }
    }

    record WrongInBoth() implements IntUnaryOperator {
        @Override public int applyAsInt(int x) {
            return x == -SEARCH_SEED || x == LAST_SEED ? 0 : Math.abs(x);
        }
    }

    private static Finding finding(Class<?> answer) {
        var exercise = new Searched();
        return Grader.grade(exercise, answer, exercise.visible()).findings().getFirst();
    }

    @Test @DisplayName("fails the property, at the place of the run on which it failed")
    void fails() {
        Finding found = finding(WrongInTheSearch.class);
        assertEquals("Found by the search.", found.headline());
        assertEquals(SEARCH_SEED, found.seed());
        assertEquals(SEARCH_SEED - 1, found.outcomes().lastIndexOf('.') + 1);
    }

    @Test @DisplayName("gives way to a scripted failure, even on a later seed")
    void givesWay() {
        assertEquals("Found by the script.", finding(WrongInBoth.class).headline());
    }
}
