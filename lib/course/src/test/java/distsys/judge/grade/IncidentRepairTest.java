package distsys.judge.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.oncall.BrokerSoftware;
import distsys.algo.oncall.ChatSoftware;
import distsys.algo.oncall.EndpointSoftware;
import distsys.progress.Progress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a learner sees, and what is saved, when the repair of an incident is checked. */
class IncidentRepairTest {

    private static final String ORDERS = "80-missing-orders", CHAT = "82-app-will-not-load", DNS = "84-cannot-connect";

    private final Progress progress = Progress.nowhere();

    static class Syncs implements BrokerSoftware {
        @Override public String record() {
            return "Reference | merge log-2; rebuild log-2 | power, sync, leader";
        }

        @Override public int acknowledged(int written, int synced) {
            return synced;
        }

        @Override public long syncInterval() {
            return 0;
        }
    }

    /** This name gets the disk fault. The last part of the diagnosis is wrong. */
    static class SyncsAfterDiskFault extends Syncs {
        @Override public String record() {
            return "Marta | | disk, checksums, cache";
        }
    }

    static class Verifies extends SyncsAfterDiskFault {
        @Override public int keeps(int entries, int intact) {
            return intact;
        }
    }

    static class StoresLate implements ChatSoftware {
        @Override public String record() {
            return "Reference | | rollout, shard, misses";
        }

        @Override public boolean stores(boolean hasTimedOut) {
            return true;
        }
    }

    static class AlsoWaits extends StoresLate {
        @Override public boolean replaces(long silentFor) {
            return silentFor >= 8_000;
        }
    }

    static class SparesOnlyActive implements EndpointSoftware {
        @Override public String record() {
            return "Reference | | gc, order, missing";
        }

        @Override public boolean accepts(Update update, int active, List<Integer> stored) {
            return update.plan() > active;
        }

        @Override public boolean deletes(int plan, int oldestToKeep, int active) {
            return plan < oldestToKeep && plan != active;
        }
    }

    private Answer answer(String id, Class<?> type) {
        return Answer.of(Exercises.named(id), type, progress);
    }

    private static void shows(String output, String... parts) {
        for (String part : parts) assertTrue(output.contains(part), () -> part + " is not in " + output);
    }

    @Test void aGoodRepairFinishesAnIncidentAfterAWrongDiagnosis() {
        Report report = answer(ORDERS, Verifies.class).grade().published();
        assertEquals(List.of(4, 2, 0), report.findings().stream().map(Finding::earned).toList());
        assertEquals(Set.of("own", "both"), progress.stages(ORDERS).keySet());
        shows(report.text(), "Solved.");
        shows(report.html(), "Your outage again, with your fix");
    }

    @Tag("slow")
    @Test void theTutorialBeginsWithYourOwnOutageAndShowsTheDashboardOfAFailure() {
        Attempt attempt = answer(ORDERS, SyncsAfterDiskFault.class).check(0);
        assertEquals(0, attempt.stagesPassed());
        shows(attempt.run(attempt.shown()).picture(), "The dashboard of the run that failed", "Entries on disk");
    }

    @Tag("slow")
    @Test void fullPointsLeaveAStageOpen() {
        assertFalse(answer(ORDERS, Syncs.class).check(0).isSolved());
        answer(ORDERS, Syncs.class).submit();
        shows(answer(ORDERS, Syncs.class).grade().published().text(), "10 of 10", "Stage 2: not yet");
        assertEquals(Set.of("own"), progress.stages(ORDERS).keySet());
        assertFalse(progress.pointsCoverStages(ORDERS));
    }

    @Tag("slow")
    @Test void earlierFullPointsKeepTheirTicks() {
        progress.checked(ORDERS, 10, 10);
        assertFalse(answer(ORDERS, Syncs.class).grade().isPassed());
        assertTrue(progress.pointsCoverStages(ORDERS));
    }

    @Tag("slow")
    @Test void theChatServiceNeedsASecondDefence() {
        assertEquals(1, answer(CHAT, StoresLate.class).grade().stagesPassed());
        Report report = answer(CHAT, AlsoWaits.class).grade().published();
        shows(report.text(), "Solved.");
        shows(report.html(), "Your outage again, with your fix");
    }

    @Tag("slow")
    @Test void theExplorerNamesTheRuleThePlanAndTheSteps() {
        Attempt attempt = answer(DNS, SparesOnlyActive.class).grade();
        shows(attempt.headline(), "must never be empty, but it names the deleted plan 2");
        shows(attempt.detail(), "sends an update to plan 2", "dns deletes plan 2", "dns accepts the update to plan 2");
        attempt.nextHint();
        shows(attempt.nextHint(), "Hint 2 of");
    }
}
