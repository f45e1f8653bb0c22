package distsys.judge.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.locking.Shard;
import distsys.algo.locking.Txn;
import distsys.exercise.Answers;
import distsys.judge.source.Reference;
import distsys.model.NodeId;
import distsys.progress.Progress;
import distsys.run.Prints;
import distsys.see.view.View;
import distsys.trace.Event;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the stages of the counter, two-phase commit and wound-wait say about typical mistakes, and where their runs open. */
class StageVerdictsTest {

    private static Answer answer(String lesson, String name) throws ClassNotFoundException {
        List<String> where = switch (lesson) {
            case "00" -> List.of("00-lossless", "counter.Lossless");
            case "41" -> List.of("41-two-phase-commit", "commit.Commit");
            default -> List.of("50c-wound-wait", "locking.WoundWait");
        };
        Class<?> type = Class.forName("distsys.exercise." + where.getLast() + "Mutants$" + name);
        return Answer.of(Exercises.named(where.getFirst()), type, Progress.nowhere());
    }

    private static String markedStep(Finding finding) {
        Event step = finding.trace().event(finding.marked().getLast());
        return (step.kind().word() + " " + step.type()).strip();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            00  | HearsTwiceAndRings | 2 | deliver CasDone  | again at                                  | ticket != attempt.ticket()
            00  | NewTicketOnAlarm   | 3 | fire Alarm       | and sent Cas(ticket=2                     | ask()
            00  | NeverSilent        | 3 | fire Alarm       | its alarm went off                        | cancel(new Alarm())
            41  | CountsVotes        | 1 | log              | committed in vote()                       | the set
            41  | ChangesItsMind     | 2 | log              | and then committed in vote()              | finished() != null
            41  | CoordinatorForgets | 3 | restart          | recover() sent nothing and set no timer   | In `recover`
            41  | TellsThenWrites    | 3 | send Decision    | without having called finish(true)        | only after `finish`
            41  | AsksTheTop         | 4 | fire Late        | late() sent Question to n0 and set        | tell(new Question())
            41  | Shy                | 4 | deliver Question | question() sent no Decision back          | finish(false)
            50c | NeverWounds        | 3 | deliver Read     | instead of wounding                       | new Aborted(victim)
            50c | WoundsPrepared     | 3 | send Aborted     | although it had voted yes                 | prepared.containsKey
            """)
    void verdictRunAndHintsAgree(String lesson, String mutant, int stage, String step, String verdict, String hint) throws Exception {
        Attempt attempt = answer(lesson, mutant).check(stage - 1);
        assertEquals("Stage " + stage + ": not yet", attempt.label());
        assertTrue(attempt.detail().contains(verdict), attempt.detail());
        assertTrue(markedStep(attempt.shown().finding()).startsWith(step), markedStep(attempt.shown().finding()));
        List<String> hints = attempt.shown().hints();
        assertTrue(hints.size() >= 3 && hints.getLast().contains(hint), hints::toString);
    }

    @ParameterizedTest
    @CsvSource({"44-vote, KeepsVote", "45-commit, NoMin", "58-commit-wait, Earliest"})
    void anEarlierRuleIsNamedAlthoughItsStageHasOtherChecks(String id, String mutant) {
        Exercise exercise = Exercises.named(id);
        Answer answer = Answer.of(exercise, Answers.beside(exercise).get(mutant), Progress.nowhere());
        var judgements = new ArrayList<Judgement>();
        Report report = Grader.judge(exercise, exercise.visible(), answer::subject, judgements::addAll);
        List<Row> rows = Row.of(exercise, report.scope(), report.findings(), judgements);
        String detail = new Attempt(answer, answer.lastStage(), 0, rows, Row.mostUrgent(rows), report, List.of(), "", false).detail();
        assertTrue(detail.contains("a rule from an earlier stage"), detail);
    }

    @ParameterizedTest
    @CsvSource({"Sleeps, 1", "BelowPromise, 2", "FarPromise, 2"})
    void aCheckOfTheLastStageNamesAnEarlierRule(String mutant, int stage) {
        Exercise exercise = Exercises.named("58-commit-wait");
        Answer answer = Answer.of(exercise, Answers.beside(exercise).get(mutant), Progress.nowhere());
        Report report = Grader.judge(exercise, exercise.visible(), answer::subject, _ -> { });
        assertTrue(report.findings().stream().anyMatch(finding -> finding.detail().contains("a rule from stage " + stage)));
    }

    @Test void aRuleOfAnEarlierStageIsNamedIfOnlyTheWholeCheckFindsItBroken() {
        Exercise exercise = Exercises.named("46-raft-log");
        Answer answer = Answer.of(exercise, null, Progress.nowhere());
        Stage earlier = answer.stages.getFirst();
        var violated = new Judgement.Violated(Violation.broken("Wrong.", "It broke."));
        Row row = new Row(new Judgement(Grader.method(exercise, earlier.checks()[0]), violated, null).finding(), exercise.visible(),
                List.of());
        for (int stage : List.of(0, answer.lastStage())) {
            String detail = new Attempt(answer, stage, stage, List.of(row), row, null, List.of(), "", false).detail();
            assertEquals(stage > 0, detail.contains("a rule from stage 1"), detail);
        }
    }

    @ParameterizedTest
    @CsvSource({"00, BacksOff", "41, Leisurely", "41, PreparesAgain", "50c, Durable", "50c, Patient", "50c, Reluctant"})
    void unusualCorrectAnswersPassEveryStage(String lesson, String name) throws Exception {
        Answer answer = answer(lesson, name);
        try (Prints prints = Prints.leftOut()) {
            for (Stage stage : answer.stages) {
                Scope scope = answer.exercise.visible().ofStage(stage.seeds());
                for (Finding f : Judgement.findings(Sitting.of(answer.exercise, answer.subject(), scope, prints, stage, new HashMap<>()))) {
                    assertEquals(Verdict.PASS, f.verdict(), f.key() + ": " + f.detail());
                }
            }
        }
    }

    @Test void theCommitRunNamesTheRolesButNoFaultClass() throws Exception {
        Attempt attempt = answer("41", "TellsThenWrites").check(2);
        assertTrue(attempt.run(attempt.shown()).picture().contains("n0 is the coordinator. A "));
        String story = new View(attempt.shown().finding().trace(), attempt.answer().exercise.view()).text();
        assertTrue(story.contains("A crash in the middle of a method"), story);
        assertFalse(story.contains("CrashInside"), story);
    }

    @Tag("slow")
    @Test void aStubIsCalledByTheNameThatTheLearnerSees() throws Exception {
        String id = "41-two-phase-commit", source = Files.readString(StagesTest.workedSolution(id, "timeouts"));
        Class<?> type = Reference.replaced(Path.of("../..", "solutions", id, id + ".ipynb"), id, source);
        Attempt attempt = Answer.of(Exercises.named(id), type, Progress.nowhere()).check(2);
        assertEquals("Stage 3: not yet", attempt.label());
        assertTrue(attempt.detail().contains("in recover("), attempt.detail());
        String picture = attempt.run(attempt.shown()).picture();
        assertTrue(picture.contains("not written yet"));
        assertFalse(picture.contains("in start(") || picture.contains("in receive("));
    }

    /** Takes back each yes vote, and so throws when a Commit arrives anyway. */
    static final class BreaksPromises extends Shard {
        final Map<Txn, Prepare> prepared = new TreeMap<>();

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Read read -> send(from, new Value(read.txn(), read.key(), 0));
                case Prepare request -> {
                    send(from, new Prepared(request.txn()));
                    send(from, new Aborted(request.txn()));
                }
                case Commit commit -> prepared.get(commit.txn()).writes().forEach(write -> disk().write(write.key(), write.value()));
                default -> { }
            }
        }
    }

    @Test void theWholeCheckOpensAtTheBrokenPromiseRatherThanItsConsequence() throws Exception {
        Answer wounds = answer("50c", "WoundsPrepared");
        for (Class<?> type : List.of(wounds.type(), BreaksPromises.class)) {
            Finding failure = Grader.grade(wounds.exercise, type, wounds.exercise.visible().briefly()).failure();
            assertEquals("A prepared attempt was aborted.", failure.headline());
            assertEquals("send Aborted", markedStep(failure));
        }
    }
}
