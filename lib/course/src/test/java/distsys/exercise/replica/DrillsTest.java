package distsys.exercise.replica;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.exercise.AnswerSource;
import distsys.exercise.HarshRuns;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@DisplayName("The stages of lab 46 accept what no task forbids")
class DrillsTest {

    @Test void aCandidateMayRepeatItsRequestOnEachTick() throws IOException {
        passes(solution("snapshots", "restart").replace("int currentTerm;", "int currentTerm, ticksLeft;")
                .replace("after(ms(150 + random().nextInt(150)), new ElectionTimeout());",
                        "ticksLeft = 6 + random().nextInt(6); after(ms(25), new ElectionTimeout());")
                .replace("-> startElection();", """
                        -> {
                            after(ms(25), new ElectionTimeout());
                            if (--ticksLeft == 0) startElection();
                            else if (role == Role.CANDIDATE) {
                                for (NodeId other : others()) send(other, new RequestVote(currentTerm, lastIndex(), termAt(lastIndex())));
                            }
                        }"""), DrillsTest::allDrills);
    }

    @Test void aLeaderThatIgnoresItsTimeoutDoesNotTick() throws IOException {
        // Once it has led, this server repeats its term as a candidate.
        AnswerSource answer = solution("snapshots", "restart").replace("int currentTerm;", "int currentTerm; boolean hasLed;")
                .replace("cancel(new ElectionTimeout());", "hasLed = true;")
                .replace("-> startElection();", """
                        -> {
                            if (hasLed && role == Role.CANDIDATE) currentTerm--;
                            if (role != Role.LEADER) startElection();
                        }""");
        passes(answer, trial -> {
            Play play = Play.recorded(trial, 3);
            int old = play.leader();
            play.pass(400).cut(old).leader();
            Seen run = play.heal().pass(120).cutAll().pass(700).seen();
            assertEquals(List.of(2), Rulebook.breaches(run, Long.MAX_VALUE, false).stream().map(Breach::rule).distinct().toList());
        });
    }

    @Test void theListMayBeginWithTheSnapshotsLastEntry() throws IOException {
        AnswerSource answer = solution("snapshots", "restart")
                .replace("log.addAll(saved.log());", "log.addAll(saved.log()); if (log.isEmpty()) log.add(new Entry(0, null));")
                .replace("snapshotIndex + log.size()", "snapshotIndex + log.size() - 1")
                .replace("log.get(index - snapshotIndex - 1)", "log.get(index - snapshotIndex)")
                .replace("subList(prev - snapshotIndex,", "subList(prev - snapshotIndex + 1,");
        passes(answer, trial -> {
            allDrills(trial);
            assertEquals(List.of(), Rulebook.breaches(DiskDrills.lateSnapshot(trial).pass(200).seen(), Long.MAX_VALUE, true));
        });
    }

    @Test void aWinnerMayAppendANoOpInAnyStage() throws IOException {
        String win = "leads(currentTerm);", noOp = " log.add(new Entry(currentTerm, \"no-op\"));";
        AnswerSource early = solution("log", "commit").replace(win, win + noOp).replace("other, lastIndex() + 1", "other, lastIndex()");
        assertAll(() -> passes(early, DrillsTest::commitDrills),
                () -> passes(solution("persistence", "votes").replace(win, win + noOp), DrillsTest::voteDrills),
                () -> passes(solution("snapshots", "restart").replace(win, win + noOp + " save();"), DrillsTest::allDrills));
    }

    @Test void refusalsMayBeLeftToTheRepairStage() throws IOException {
        passes(solution("log", "commit").replace("if (m.success()) {",
                "if (!m.success()) throw new UnsupportedOperationException(\"not written yet\"); else {"), DrillsTest::commitDrills);
    }

    @Test void theFirstStageLooksUpAnEntry() throws IOException {
        passes(solution("log", "send"), LogDrills::winsWithNote);
        AnswerSource offByOne = solution("log", "send").replace("log.get(index - 1)", "log.get(index)");
        String failure = assertThrows(AssertionError.class, () -> passes(offByOne, LogDrills::winsWithNote)).getMessage();
        assertTrue(failure.contains("out of bounds"), failure);
    }

    @Test void otherDesignsPass() {
        assertAll(Stream.of("pre-vote", "pipeline", "batches").map(name -> () ->
                passes(source("src/test/resources/right-answers/replica/" + name + ".jsh"), DrillsTest::allDrills)));
    }

    private static void allDrills(Trial<Node<?>> trial) {
        ElectionDrills.isolation(trial);
        ElectionDrills.bareMajority(trial);
        ElectionDrills.changeOfLeader(trial);
        commitDrills(trial);
        Rulebook.require(LogDrills.conflict(trial), 7, 8, 12);
        LogDrills.hopelessCandidate(trial);
        voteDrills(trial);
        Play play = DiskDrills.lateSnapshot(trial);
        play.others().forEach(play::reboot);
        Rulebook.require(play.pass(5).seen(), 16);
    }

    private static void commitDrills(Trial<Node<?>> trial) {
        LogDrills.lostEntries(trial);
        LogDrills.winsWithNote(trial);
        Rulebook.require(LogDrills.reelection(trial), 1, 6);
        Rulebook.require(LogDrills.lateMessages(trial), 9);
    }

    private static void voteDrills(Trial<Node<?>> trial) {
        DiskDrills.interruptedVote(trial);
        Crashes.remembersTerm(trial);
    }

    private static void passes(AnswerSource answer, Consumer<Trial<Node<?>>> drills) {
        HarshRuns.assertPasses(answer.load(), 3, new int[] {3}, drills);
    }

    private static AnswerSource solution(String part, String stage) throws IOException {
        return source("../../solutions/46-raft-" + part + "/feedback/stage-" + stage + ".java");
    }

    private static AnswerSource source(String file) throws IOException {
        return new AnswerSource("import distsys.algo.replica.Replica;\n" + Files.readString(Path.of(file)));
    }
}
