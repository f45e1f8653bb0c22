package distsys.exercise.oncall;

import distsys.algo.oncall.ChatSoftware;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.outage.Site;
import distsys.outage.chat.Chat;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

/** The check of {@link AppWillNotLoadExercise} that carries no points. */
final class AppWillNotLoadStages {

    @Property(kind = Kind.GOAL, points = 0,
            hints = {
                "Look at how full the caches are. What empties them each time, and was anything wrong with them?",
                "A silent agent is not a dead cache. Replacing a warm cache costs far more than waiting a few seconds.",
                "Make `replaces` outlast a 5 s silence plus the gap between heartbeats. It must still replace a dead host soon."})
    @DisplayName("The service stays up while the trigger keeps returning")
    void repeatedTrigger(Trials<ChatSoftware> trials) {
        Chat chat = Chat.withEndlessRollout();
        trials.each(trial -> {
            var site = new Site<>(chat, trial.seed(), Site.Mode.EXAM, trial::make, List.of());
            trials.note(Marking.meetsGoal(chat, site, "In this run, a rollout silenced two caches' agents for 5 s every 20 s.", trial));
            Marking.showOwnOutage(new AppWillNotLoadExercise(), chat, site, trial);
        });
    }
}
