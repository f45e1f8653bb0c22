package distsys.judge.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.replica.Replica;
import distsys.judge.source.Reference;
import distsys.model.NodeId;
import distsys.progress.Progress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a learner is told about the usual first attempts at lab 46. */
class UnfinishedRaftTest {

    private static final Exercise ELECTION = Exercises.named("46-raft-election");

    static class Campaigns extends Replica<String> {
        @Override protected void begin() {
            after(ms(150 + random().nextInt(150)), "timeout");
        }

        @Override protected void hear(NodeId from, String msg) {
            if (!msg.equals("timeout")) return;
            others().forEach(other -> send(other, "request"));
            begin();
        }

        @Override protected int propose(Object command) {
            return 0;
        }
    }

    static class WinsSilently extends Campaigns {
        enum Role { FOLLOWER, LEADER }

        Role role = Role.FOLLOWER;

        @Override protected void hear(NodeId from, String msg) {
            super.hear(from, msg);
            if (msg.equals("request") && from.index() == 1) send(from, "vote");
            if (msg.equals("vote")) role = Role.LEADER;
        }
    }

    static class SendsHeartbeats extends WinsSilently {
        @Override protected void hear(NodeId from, String msg) {
            super.hear(from, msg);
            if (msg.equals("heartbeat")) {
                begin();
                send(from, "reply");
            }
            if (!msg.equals("vote") && !msg.equals("tick")) return;
            cancel("timeout");
            others().forEach(other -> send(other, "heartbeat"));
            after(ms(50), "tick");
        }
    }

    @Test void aMissingCallToLeadsIsTheHeadline() {
        Attempt attempt = check(SendsHeartbeats.class);
        assertEquals("n1 sends heartbeats but never called leads(term).", attempt.headline());
        assertTrue(attempt.shown().hints().getLast().contains("call `leads(currentTerm)`"), attempt.shown().hints()::toString);
        assertEquals("n1 became the leader but never called leads(term).", check(WinsSilently.class).headline());
    }

    @Tag("slow")
    @Test void theSkeletonIsToldWhichOfItsMethodsToWrite() {
        Class<?> skeleton = Reference.in(Path.of("../..", "exercises", ELECTION.id(), ELECTION.id() + ".ipynb"), ELECTION.id());
        Attempt attempt = check(skeleton);
        String verdict = attempt.headline() + " " + attempt.detail();
        assertTrue(verdict.contains("begin()"), verdict);
    }

    @Test void campaigningPassesOnlyTheFirstStage() {
        Attempt attempt = check(Campaigns.class);
        assertEquals(1, attempt.stagesPassed());
        assertEquals("Nobody wins the first election.", attempt.headline());
    }

    @Test void withoutALeaderPropertiesAreNotTestedYetAndEarnNothing() {
        Scope scope = ELECTION.visible().ofStage(1);
        var judgements = new ArrayList<Judgement>();
        Report report = Grader.judge(ELECTION, scope, () -> LocalSubject.of(ELECTION, Campaigns.class), judgements::addAll);
        List<Row> rows = Row.of(ELECTION, scope, report.findings(), judgements);
        assertTrue(rows.stream().anyMatch(row -> row.state() == Row.State.UNTESTED), report::text);
        assertEquals(0, report.points(), report::text);
    }

    private static Attempt check(Class<?> raft) {
        return Answer.of(ELECTION, raft, Progress.nowhere()).check(1);
    }
}
