package distsys.exercise.oncall;

import distsys.algo.oncall.ChatSoftware;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Stage;
import distsys.outage.Scenario;
import distsys.outage.chat.Chat;

/** See {@link Chat}. */
@Asks(id = "82-app-will-not-load", title = "82 · the app will not load", type = ChatSoftware.class, answer = "Repair",
        explanation = "A cache refills only if the database's work reaches it: take on less work, or stop throwing results away.",
        visible = @Runs(seeds = 6, length = 1, nodes = 1), submission = @Runs(seeds = 24, length = 1, nodes = 1))
@Stage(id = "recover", title = "Recover", checks = "repair",
        task = "Edit the code so that the service recovers with nobody on call. The goal is at the top of the class that you got after "
                + "your diagnosis.")
@Stage(id = "second-defence", title = "A second defence", checks = "repeatedTrigger", in = AppWillNotLoadStages.class, seeds = 2,
        task = "Now the trigger returns every 20 seconds, which leaves no time to recover. Add a second defence, so that 95% of start-ups "
                + "still succeed from 1:45 on. This stage carries no points.")
public final class AppWillNotLoadExercise extends OnCall<ChatSoftware> {

    @Override public Scenario<ChatSoftware> scenario() {
        return new Chat();
    }
}
