package distsys.classroom.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Grader;
import distsys.judge.grade.LocalSubject;
import distsys.judge.question.OwnRun;
import distsys.judge.source.Work;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Answers about one's own run, in a notebook that was handed in")
class OwnAnswersTest {

    private static final Exercise CLOCK = Exercises.named("15-lamport-clock");
    private static final String RIGHT = "time = Math.max(time, stamp) + 1; return time;";

    private static String clock(String receive) {
        return "class LamportClock implements distsys.algo.clock.LogicalClock {\n long time;\n public long tick() { return ++time; }\n"
                + " public long receive(long stamp) { " + receive + " }\n}";
    }

    /** What a student who looked at the run in the kernel would write. */
    private static List<String> seen(String name) {
        var subject = LocalSubject.of(CLOCK.type(), CLOCK.constructor(), distsys.algo.clock.LamportClock.class);
        return OwnRun.of(CLOCK, subject, name).questions().all().stream().map(q -> "\"#" + q.answer().seq() + "\"").toList();
    }

    private static OwnAnswers marked(List<String> names, String... cells) throws IOException {
        var work = new Work(List.of(cells), Map.of(CLOCK.id(), "LamportClock"), "", false);
        RemoteSubject<?> subject = RemoteSubject.start(CLOCK, "LamportClock", work, Apart.Patience.DEFAULT);
        try {
            Grader.grade(CLOCK, CLOCK.visible().withRuns(2), subject::define);
            return OwnAnswers.of(CLOCK, work, subject, names);
        } finally {
            subject.end();
        }
    }

    @Tag("slow")
    @Test @DisplayName("the note on an incident names who played it, and says if that is someone else")
    void author() throws IOException {
        Exercise incident = Exercises.named("81-failing-requests");
        var work = new Work(List.of("import distsys.algo.oncall.*;",
                "class Repair implements CellSoftware { public String record() { return \"Jane Doe | wait | gc, host, users\"; } }"),
                Map.of(incident.id(), "Repair"), "", false);
        RemoteSubject<?> subject = RemoteSubject.start(incident, "Repair", work, Apart.Patience.DEFAULT).define();
        try {
            String author = incident.author(subject);
            assertEquals("played as “Jane Doe”", OwnAnswers.authorNote(author, List.of("Doe", "Jane")));
            assertEquals("played as “Jane Doe”, which is not this student's name", OwnAnswers.authorNote(author, List.of("Ann")));
        } finally {
            subject.end();
        }
    }

    private static String asked(String name) {
        return "questions(\"15-lamport-clock\", LamportClock.class, \"" + name + "\")";
    }

    private static String answers(List<String> all) {
        return "answers(\"15-lamport-clock\"" + all.stream().map(a -> ", " + a).collect(Collectors.joining()) + ")";
    }

    @Tag("slow")
    @Test @DisplayName("are right here if they were right in the notebook")
    void right() throws IOException {
        OwnAnswers all = marked(List.of("Doe, Jane_1234"), clock(RIGHT), asked("Jane Doe"), answers(seen("Jane Doe")));
        assertEquals("own run, as “Jane Doe”: 3 of 3 answers are right", all.note(), all::text);
        var some = new ArrayList<>(seen("Jane Doe"));
        some.set(1, "\"\"");
        OwnAnswers two = marked(List.of(), clock(RIGHT), answers(List.of("\"#1\"")), asked("Jane Doe"), "// " + answers(List.of()),
                answers(some));
        assertEquals(2, two.right());
        assertTrue(two.text().contains("Not answered."), two::text);
    }

    @Tag("slow")
    @Test @DisplayName("are wrong if they are somebody else's")
    void copied() throws IOException {
        assertTrue(marked(List.of("Joe"), clock(RIGHT), asked("Joe"), answers(seen("Jane Doe"))).right() < 2);
        assertEquals("The questions were asked as “Jane Doe”, and that is not this student's name.",
                unmarked(List.of("Joe", "joe17"), asked("Jane Doe"), answers(seen("Jane Doe"))).text());
    }

    @Tag("slow")
    @Test @DisplayName("need a class that runs")
    void faulty() throws IOException {
        String answers = answers(List.of("1"));
        assertTrue(marked(List.of(), clock("throw new IllegalStateException();"), asked("Jane"), answers).text()
                .matches("There is no run of the class\\. receive\\(.*\\) threw IllegalStateException.*"));
        assertEquals("There is no run of the class, for it cannot be used.", marked(List.of(), clock("return time"), asked("Jane"), answers)
                .text());
    }

    /** Where nothing can be marked no class is called. */
    private static OwnAnswers unmarked(List<String> names, String... cells) {
        return OwnAnswers.of(CLOCK, new Work(List.of(cells), Map.of(), "", false), null, names);
    }

    @Test @DisplayName("count under any name that the table has of the student, be it in two columns")
    void names() {
        for (List<String> known : List.of(List.of("17", "Doe, Jane"), List.of("Jane", "Doe", "jdoe"), List.of("Jane Doe_1234"))) {
            assertEquals("The questions were asked, and not answered.", unmarked(known, asked("Jane Doe")).problem());
        }
        assertTrue(unmarked(List.of("Jane", "Doe"), asked("Joe Doe")).problem().contains("not this student's name"));
    }

    @Test @DisplayName("that are missing are a sentence, and a notebook without questions is none")
    void none() {
        assertNull(unmarked(List.of(), "grade(\"15-lamport-clock\", LamportClock.class)",
                "questions(\"15-lock\", QueueLock.class, \"Jane\")"));
        assertNull(unmarked(List.of(), asked(""), answers(List.of("\"\"", "\"\"", "\"\""))), "the lesson's cells, untouched");
        assertEquals("The questions were asked under no name.", unmarked(List.of(), asked(" …"), answers(List.of())).text());
        assertEquals("The questions were asked under no name.", unmarked(List.of(), answers(List.of("1"))).text());
        assertEquals("The questions were asked, and not answered.", unmarked(List.of(), asked("Jane"), "// " + answers(List.of("1")))
                .text());
    }
}
