package distsys.judge.question;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.clock.LamportClock;
import distsys.algo.clock.LogicalClock;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.LocalSubject;
import distsys.judge.question.Question.Mark;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A learner's own run")
class OwnRunTest {

    private static final Exercise CLOCK = Exercises.named("15-lamport-clock");
    /** As many as a large class has. */
    private static final int CLASS = 300;

    /** A learner's class, which the library's is not. */
    static final class Mine implements LogicalClock {
        private long time;

        @Override public long tick() {
            return ++time;
        }

        @Override public long receive(long stamp) {
            time = Math.max(time, stamp) + 1;
            return time;
        }
    }

    private static OwnRun of(String name) {
        return OwnRun.of(CLOCK.id(), Mine.class, name);
    }

    @Test @DisplayName("is nobody else's in a class of 300, and all are asked three questions")
    void everybodys() {
        var runs = new HashSet<Long>();
        var answers = new TreeMap<String, Integer>();
        var numbers = new TreeMap<Long, Integer>();
        for (int i = 0; i < CLASS; i++) {
            OwnRun own = of("student " + i);
            runs.add(own.run().digest());
            assertEquals(3, own.questions().all().size(), own.name());
            for (Question q : own.questions().all()) {
                answers.merge(Reading.words(q.answer()), 1, Integer::sum);
                numbers.merge(q.answer().seq(), 1, Integer::sum);
            }
        }
        assertEquals(CLASS, runs.size());
        // Of 900 answers: whoever writes the same for all is right once in a while.
        assertTrue(answers.values().stream().allMatch(n -> n < 45), answers::toString);
        assertTrue(numbers.values().stream().allMatch(n -> n < 45), numbers::toString);
    }

    @Test @DisplayName("comes from the class and the name, however a list writes the name")
    void name() {
        assertEquals(of("Jane Doe").run(), of("doe,  JANE").run());
        assertEquals(of("José").questions(), of("jose").questions());
        assertNotEquals(of("Jane Doe").run(), of("Joe Doe").run());
        assertEquals(of("Jane Doe").run(), OwnRun.of(CLOCK, LocalSubject.of(CLOCK.type(), CLOCK.constructor(), LamportClock.class),
                "Jane Doe").run());
        assertTrue(OwnRun.isSame("Doe, Jane", "jane doe") && !OwnRun.isSame("", "") && !OwnRun.isSame("Jane", "Jane Doe"));
    }

    /** As the lesson's stub. */
    static final class Stub implements LogicalClock {
        @Override public long tick() {
            throw new UnsupportedOperationException("not written yet");
        }

        @Override public long receive(long stamp) {
            return 0;
        }
    }

    /** Its clock stands still. */
    static final class Stopped implements LogicalClock {
        @Override public long tick() {
            return 1;
        }

        @Override public long receive(long stamp) {
            return 1;
        }
    }

    @Test @DisplayName("that cannot be had, or asked about, is a sentence")
    void none() {
        assertEquals("There is no run of your class yet. tick() is not written yet.", problem(CLOCK.id(), Stub.class, "Jane"));
        assertTrue(problem(CLOCK.id(), Stopped.class, "Jane")
                .startsWith("There is nothing to ask about this run: too few of its messages differ"));
        assertTrue(problem(CLOCK.id(), Mine.class, " ").startsWith("Put your name between the quotes"));
        assertTrue(problem(CLOCK.id(), LamportClock.class, "Jane").contains("is the library's class, not yours"));
        assertEquals("There is no exercise \"15-clock\"; did you mean \"15-lock\"?", problem("15-clock", Mine.class, "Jane"));
        assertEquals("There is no run of your class yet. There is no class to grade: null was given.", problem(CLOCK.id(), null, "Jane"));
    }

    private static String problem(String exercise, Class<?> answer, String name) {
        OwnRun own = OwnRun.of(exercise, answer, name);
        assertEquals(own.questions().problem(), QuestionSheet.of(own).text());
        assertEquals(own.questions().problem(), QuestionSheet.marked(own, List.of("#1")).text());
        return own.questions().problem();
    }

    @Test @DisplayName("is marked question by question")
    void marked() {
        OwnRun own = of("Jane");
        List<String> right = own.questions().all().stream().map(q -> "#" + q.answer().seq()).toList();
        assertTrue(own.mark(right).stream().allMatch(m -> m.mark() == Mark.RIGHT));
        assertTrue(QuestionSheet.marked(own, right).text().startsWith("3 of 3: you can read your run."));
        assertEquals(List.of(Mark.RIGHT, Mark.NONE, Mark.NONE), own.mark(right.subList(0, 1)).stream().map(Question.Marked::mark).toList());
    }
}
