package distsys.classroom.exams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.classroom.exams.Exam.Slot;
import distsys.classroom.exams.ProblemSheet.Entry;
import distsys.problems.Catalog;
import distsys.problems.Catalog.Kind;
import distsys.problems.variants.Variants;
import distsys.see.problem.Ordering;
import distsys.see.problem.Problem;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExamTest {

    private static final Pattern POINTS = Pattern.compile("\\((\\d+) points?\\)");

    @Test void leavesOutNoUnitButNamesTheMinutesThatItNeeds() {
        List<Integer> units = List.of(1, 2, 3, 4, 5);
        List<String> required = List.of("paxos", "flp");
        String why = assertThrows(IllegalArgumentException.class,
                () -> new Exam(units, 45, required, List.of(), 1)).getMessage();
        int minutes = Integer.parseInt(why.replaceFirst(".*no problem; allow (\\d+) .*", "$1"));
        for (int seed = 0; seed < Depth.of(5, 200); seed++) {
            assertEquals(units, new Exam(units, minutes, required, List.of(), seed).slots.stream()
                    .map(slot -> slot.kind().unit()).distinct().sorted().toList());
        }
    }

    @Test void anExamFitsItsTimeAndCoversItsUnits() {
        for (int seed = 1; seed <= Depth.of(60, 2_000); seed++) {
            var random = new Random(seed);
            List<Integer> units = random.ints(1, 6).limit(4).distinct().sorted().boxed().toList();
            int minutes = units.size() * random.nextInt(20, 50);
            List<Slot> slots = new Exam(units, minutes, List.of(), List.of("swim"), seed).slots;
            List<Kind> kinds = slots.stream().map(Slot::kind).toList();
            int taken = kinds.stream().mapToInt(Kind::minutes).sum();
            String about = "seed " + seed + ": " + kinds.stream().map(Kind::id).toList();
            assertTrue(taken <= minutes && taken > minutes - Catalog.ARGUED_MINUTES, about);
            assertEquals(units, kinds.stream().map(Kind::unit).distinct().sorted().toList(), about);
            assertTrue(kinds.getLast().isArgued() && !kinds.getFirst().isArgued(), about);
            assertFalse(kinds.contains(Catalog.named("swim")), about);
        }
    }

    @Test void aMidtermAndTheFinalAfterItAskForBothRunsAndProofs() {
        for (int seed = 1; seed <= Depth.of(20, 1_000); seed++) {
            List<Slot> midterm = new Exam(List.of(1, 2, 3), 75, List.of(), List.of(), seed).slots;
            List<String> asked = midterm.stream().filter(slot -> slot.kind().isArgued())
                    .flatMap(slot -> slot.forms().stream()).map(Variants::idOf).toList();
            List<Slot> last = new Exam(List.of(1, 2, 3, 4, 5), 120, List.of(), asked, seed).slots;
            for (int version = 0; version < 2; version++) {
                assertEquals(2, verdicts(midterm, version), "seed " + seed);
                assertEquals(2, verdicts(last, version), "seed " + seed);
            }
        }
    }

    @Test void requiredProblemsCrowdOutNeitherRaftNorAUnit() {
        List<Kind> raft = Exam.RAFT.stream().map(Catalog::named).toList();
        for (int seed = 1; seed <= Depth.of(20, 1_000); seed++) {
            List<Slot> slots = new Exam(List.of(1, 2, 3, 4, 5), 60, List.of("paxos", "flp"),
                    List.of(), seed).slots;
            assertTrue(slots.stream().map(Slot::kind).anyMatch(raft::contains), "seed " + seed);
            assertEquals(5, slots.stream().map(slot -> slot.kind().unit()).distinct().count(),
                    "seed " + seed);
        }
    }

    @Test void aShorterFinalMayProposeAChangeFromAnyUnit() {
        List<Integer> all = List.of(1, 2, 3, 4, 5);
        assertEquals(all, IntStream.rangeClosed(1, 20).boxed()
                .flatMap(seed -> new Exam(all, 90, List.of(), List.of(), seed).slots.stream())
                .map(Slot::kind).filter(Kind::isArgued).map(Kind::unit).distinct().sorted()
                .toList());
    }

    private static long verdicts(List<Slot> slots, int version) {
        return slots.stream().filter(slot -> slot.kind().isArgued())
                .map(slot -> Variants.isSafe(slot.form(version))).distinct().count();
    }

    @Test void versionsDifferOnlyInTheirInstances() {
        List<List<Entry>> both = exam().versions(2);
        List<Entry> first = both.getFirst(), second = both.getLast();
        assertTrue(first.stream().anyMatch(entry -> entry.kind().equals("paxos")));
        for (int at = 0; at < first.size(); at++) {
            assertEquals(first.get(at).points(), second.get(at).points());
            if (!Catalog.ids().contains(first.get(at).kind())) continue;       // a proposed change
            assertEquals(first.get(at).kind(), second.get(at).kind());
            assertNotEquals(first.get(at).problem().text(), second.get(at).problem().text());
        }
        assertEquals(new ProblemSheet("", 40, first).key(""),
                new ProblemSheet("", 40, exam().versions(1).getFirst()).key(""));
    }

    @Test void copyingFromTheOtherVersionEarnsNoWholeProblem() {
        List<String> others = Catalog.ids().stream().filter(id -> !id.equals("two-phase")).toList();
        for (long seed = 1; seed <= 20; seed++) {
            var both = new Exam(List.of(4), 10, List.of(), others, seed).versions(2);
            assertNotEquals(Exam.answers(both.getFirst().getFirst().problem()),
                    Exam.answers(both.getLast().getFirst().problem()), "seed " + seed);
        }
    }

    @Test void theSharesOfEachKindAddUpToItsPoints() {
        for (Kind kind : Catalog.ALL) {
            if (kind.isArgued() && kind.unit() > 1) continue;
            Problem problem = kind.deal(1, 1).problems().getFirst();
            var entry = new Entry("", "", problem, kind.minutes());
            String key = new ProblemSheet("", 10, List.of(entry)).key("");
            int[] points = POINTS.matcher(key).results()
                    .mapToInt(found -> Integer.parseInt(found.group(1))).toArray();
            int shares = kind.isArgued() ? 3 : problem.parts().size();
            assertEquals(shares == 1 ? 1 : 1 + shares, points.length, kind.id());
            assertEquals((shares == 1 ? 1 : 2) * kind.minutes(), IntStream.of(points).sum());
        }
    }

    @Test void aKeyHasAColumnForEachRightOrder() {
        var anyTwo = new Ordering("Any two?", List.of("<a>", "b", "c"),
                taken -> taken.size() < 2 ? Ordering.Verdict.OPEN : Ordering.Verdict.SOLVED, "");
        var sheet = new ProblemSheet("<i>", 0,
                List.of(new Entry("", "", new Problem().ask(anyTwo), 0)));
        String key = sheet.key("");
        assertTrue(key.contains("any of these 6 columns"), key);
        assertEquals(3 * 7, key.split("<td").length - 1);
        assertFalse(Pattern.compile("<a>|<i></").matcher(key + sheet.sheet()).find());
    }

    @Test void aKeyPrintsAllOfManyRightOrders() {
        String key = paperOf(anyOrderOf(4)).key("");
        assertEquals(2, key.split("<table").length - 1);
        assertEquals(4 * (24 + 2), key.split("<td").length - 1);
    }

    @Test void laterStepsAreIgnoredOnlyWhereSomeCanBeLeftOut() {
        assertFalse(paperOf(anyOrderOf(4)).sheet().contains("exceptions"));
        assertFalse(paperOf(anyOrderOf(4)).key("").contains("A dash"));
        assertTrue(paperOf(anyOrderOf(2)).sheet().contains("Any later steps are ignored."));
        assertTrue(paperOf(anyOrderOf(2)).key("").contains("A dash"));
    }

    /** Solved by any {@code steps} of the four steps. */
    private static Ordering anyOrderOf(int steps) {
        return new Ordering("Any?", List.of("a", "b", "c", "d"), taken -> taken.size() < steps
                ? Ordering.Verdict.OPEN : Ordering.Verdict.SOLVED, "");
    }

    private static ProblemSheet paperOf(Ordering part) {
        return new ProblemSheet("", 10, List.of(new Entry("", "", new Problem().ask(part), 4)));
    }

    @Test void anImpossibleExamIsRefused() {
        assertTrue(refusal(List.of(3), 180, List.of()).contains("for only"));
        assertTrue(refusal(List.of(4), 10, List.of("paxos", "flp")).contains("take 15 minutes"));
        assertTrue(refusal(List.of(4), 60, List.of("paxo")).contains("no problem \"paxo\""));
    }

    private static Exam exam() {
        return new Exam(List.of(1), 40, List.of("paxos"), List.of(), 7);
    }

    private static String refusal(List<Integer> units, int minutes, List<String> required) {
        return assertThrows(IllegalArgumentException.class,
                () -> new Exam(units, minutes, required, List.of(), 1)).getMessage();
    }
}
