package distsys.judge.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.gossip.Sync;
import distsys.judge.grade.Mistakes.Mistake;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Hints fit the failure on screen:")
class HintsTest {

    private static final Exercise POLICY = Exercises.named("01-policy");
    private static final String BROWSE = "browseAlways", REFUSED = "refused-although-could-served";
    private static final List<String> GENERAL = List.of(Grader.method(POLICY, BROWSE).getAnnotation(Property.class).hints());
    private static final Mistake STRICT = Mistakes.of(POLICY).known().stream().filter(m -> m.name().equals("StrictBrowsing"))
            .findFirst().orElseThrow();
    private static final String RECORDED = STRICT.outcomes().get(BROWSE);

    private static Finding failed(String key, String headline, String detail, boolean isBlocked, String outcomes) {
        return new Finding(key, "Sentence of " + key, Property.Kind.SAFETY, 1, Verdict.FAIL, 4, 2, headline, detail, "", "", 1, null,
                List.of(), Map.of(), 0, "", null, outcomes, isBlocked, 0);
    }

    private static Finding failed(String key, String headline, String outcomes) {
        return failed(key, headline, "", false, outcomes);
    }

    private static List<String> ofFirst(Finding... findings) {
        // These findings' headlines serve as their ids, as an instructor's do.
        return Hints.of(POLICY, List.of(findings), Stream.of(findings).collect(Collectors.toMap(Finding::key, Finding::headline)),
                findings[0]);
    }

    @Test @DisplayName("every property of ours has at least two")
    void everyProperty() {
        assertEquals(List.of(), Exercises.ids().stream().flatMap(id -> Grader.methods(Exercises.named(id)).stream()
                .filter(m -> m.getAnnotation(Property.class).hints().length < 2).map(m -> id + " " + m.getName())).toList());
    }

    @Test @DisplayName("an answer that behaves like a mutant gets its hints, then the property's last")
    void mutant() {
        List<String> hints = ofFirst(failed(BROWSE, REFUSED, RECORDED));
        assertEquals(STRICT.hints(), hints.subList(0, hints.size() - 1));
        assertEquals(GENERAL.getLast(), hints.getLast());
    }

    @Test @DisplayName("another kind of violation, a second mistake or too few runs give the property's hints")
    void noMatch() {
        assertEquals(GENERAL, ofFirst(failed(BROWSE, "It was not answered.", RECORDED)));
        assertEquals(GENERAL, ofFirst(failed(BROWSE, REFUSED, RECORDED), failed("noOldRead", "Stale.", "aBC".repeat(10))));
        assertEquals(GENERAL, ofFirst(failed(BROWSE, REFUSED, RECORDED.replaceFirst("(\\.|[^.]{3})$", ""))));
    }

    @Test @DisplayName("a property that another mistake blocked points to that one")
    void blocked() {
        List<String> hints = ofFirst(failed("noOldRead", REFUSED, "", true, "aBC"), failed(BROWSE, REFUSED, "aBC"));
        assertTrue(hints.getFirst().contains("Sentence of " + BROWSE), hints::toString);
        assertEquals(GENERAL, hints.subList(1, hints.size()));
    }

    @Test @DisplayName("unwritten code is not sent to look at a run")
    void unwritten() {
        List<String> hints = ofFirst(failed(BROWSE, Finding.NO_ANSWER, ""));
        assertTrue(hints.getFirst().contains("not written yet"), hints::toString);
        assertEquals(GENERAL.subList(1, GENERAL.size()), hints.subList(1, hints.size()));
    }

    @Test @DisplayName("an unwritten method gets hints that name it, whichever check reached it")
    void unwrittenInAStage() {
        Finding finding = failed("announces", Finding.NO_ANSWER, "n2 at 217 ms, in adoptTerm(): this part is not written yet.", false, "");
        List<String> hints = Hints.of(Exercises.named("46-raft-election"), List.of(finding), Map.of(), finding);
        assertTrue(hints.getLast().contains("`adoptTerm`"), hints::toString);
    }

    static final class RepliesForever extends Node<Sync> {
        @Override protected void start() {
            for (int i = 0; i < 100; i++) send(anyPeer(), new Sync.Items(new TreeMap<>(), List.of()));
        }

        @Override protected void receive(NodeId from, Sync msg) {
            if (msg instanceof Sync.Items) send(from, msg);
        }
    }

    @Tag("slow")
    @Test @DisplayName("nodes that reply forever get a verdict, and hints about that")
    void flood() {
        Exercise gossip = Exercises.named("30-anti-entropy");
        var judgements = new ArrayList<Judgement>();
        Report report = Grader.judge(gossip, gossip.visible().withRuns(2), () -> LocalSubject.of(gossip, RepliesForever.class),
                judgements::addAll);
        assertEquals(List.of(), report.findings().stream().filter(f -> f.verdict() == Verdict.FAULT).map(Finding::detail).toList());
        assertTrue(Row.of(gossip, report.scope(), report.findings(), judgements).stream().flatMap(row -> row.hints().stream())
                .anyMatch(hint -> hint.contains("answer each other forever")), report::text);
    }

    @Test @DisplayName("code that throws gets hints about what it threw")
    void thrown() {
        Map.of(new NullPointerException(), "is null", new StackOverflowError(), "base case", new OutOfMemoryError(), "each loop",
                new IndexOutOfBoundsException(), "size() - 1", new IllegalStateException(), "println").forEach((thrown, words) -> {
                    List<String> hints = ofFirst(failed(BROWSE, Finding.CODE_FAILED,
                            LearnersFault.of("f()", thrown).getMessage(), false, ""));
                    assertTrue(hints.toString().contains(words), () -> thrown + ": " + hints);
                });
    }

    static final class WithoutHints implements Exercise {
        @Override public String id() {
            return "99-own";
        }

        @Property(kind = Property.Kind.SAFETY, points = 1)
        void greets(Trials<?> trials) {}
    }

    @Test @DisplayName("an instructor's property without hints gets some from its sentence")
    void withoutHints() {
        Finding finding = failed("greets", "Not greeted.", "aBC");
        assertTrue(Hints.of(new WithoutHints(), List.of(finding), Map.of(), finding).getLast().contains(finding.sentence()));
    }
}
