package distsys.classroom.interview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.classroom.interview.InterviewPapers.Source;
import distsys.classroom.interview.InterviewPapers.Student;
import distsys.classroom.interview.InterviewQuestion.Row;
import distsys.judge.edits.AnswerCode;
import distsys.judge.edits.SourceEdit;
import distsys.judge.interview.Interviewed;
import distsys.see.text.Value;
import distsys.see.view.PrintedRun;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class InterviewPapersTest {

    private static final AnswerCode CODE = new AnswerCode("", """
            public class Till implements java.util.function.IntUnaryOperator {
                int total;
                void save() {}
                void send(int value) {}
                public int applyAsInt(int price) {
                    if (price < 0) return total;
                    total += price;
                    save();
                    send(total);
                    return total;
                }
            }
            """, "", "Till");

    @Test void anExcerptMarksOnlyWhatChanges() {
        assertEquals(List.of("−6", "−7", "−8", "−8 +0"), AskableEdits.of(CODE).stream()
                .filter(edit -> edit.kind() != SourceEdit.Kind.ALWAYS)
                .map(edit -> InterviewQuestion.excerptOf(edit, CODE).stream()
                        .filter(row -> !row.sign().isEmpty()).map(row -> row.sign() + row.number())
                        .collect(Collectors.joining(" ")))
                .sorted().toList());
    }

    @Test void aContrastNamesThePartThatDiffers() {
        assertEquals(List.of("s.vote = n1, not null", "s.yes[1] = 0, not 1",
                        "s.log = [a], not [a, b]"),
                StepContrast.differences("s", Value.of("S(term=1, vote=n1, yes=[1, 0], log=[a])"),
                        Value.of("S(term=1, vote=null, yes=[1, 1], log=[a, b])")).toList());
    }

    @Test void aContrastShowsWhereLongMessagesDiffer() {
        String start = "Append(entries=[" + "a, ".repeat(99);
        assertEquals("It sends …a], commit=1), not …a], commit=2).",
                StepContrast.output("send", List.of("Ping", start + "a], commit=1)"),
                        List.of("Ping", start + "a], commit=2)")).orElseThrow()
                        .replace("a, ", ""));
    }

    @Test void theGateSwitchesBetweenTheChangeAndTheOriginal() throws ReflectiveOperationException {
        SourceEdit noGuard = AskableEdits.of(CODE).stream()
                .filter(edit -> edit.kind() == SourceEdit.Kind.DELETED && edit.line() == 6)
                .findFirst().orElseThrow();
        var till = (IntUnaryOperator) ChangeGate.around(noGuard, CODE).compile().getConstructor()
                .newInstance();
        ChangeGate.whileOpenIf(() -> false, () -> assertEquals(0, till.applyAsInt(-5)));
        assertEquals(-5, till.applyAsInt(-5));
    }

    @Test void whatASubmissionSaysStaysTextAndTheRunStaysInTheKey() {
        String markup = "<b x=\"'><script>", secret = "SECRET" + markup;
        var run = new PrintedRun(List.of(new PrintedRun.Line(secret, secret, secret, true)), secret,
                secret);
        var source = new Source(markup, List.of(new InterviewQuestion(markup, markup,
                List.of(new Row(markup, 1, markup)), secret, run, secret)));
        var plan = new Interviewed.Plan<>("", new TreeMap<>(), null, null, null, null, List.of());
        var all = new InterviewPapers("46", plan,
                List.of(new Student(markup, source, source, markup)));
        String papers = all.papers(), key = all.key("");
        for (String page : List.of(papers, key)) {
            assertFalse(page.contains("<script") || page.contains("<b x"), page);
        }
        assertFalse(papers.contains("SECRET") || papers.contains("SOLUTION"));
        assertTrue(key.contains("SECRET") && key.contains("SOLUTION"));
    }
}
