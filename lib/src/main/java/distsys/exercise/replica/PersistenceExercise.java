package distsys.exercise.replica;

import distsys.algo.replica.Replica;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.trace.Event;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Part C of lab 46: servers that crash, and come back with their disk. "Persistent state" in figure 2 of the Raft paper. */
@Asks(id = "46-raft-persistence", title = "46 C · a memory", type = Replica.class, answer = "MyRaft",
        explanation = "A server that is back must be bound by what it said before: its term, its vote, its log. All else it can learn "
                + "again. So these are on disk before anybody hears of them, and nothing else needs to be. What is missing: the "
                + "log grows for ever, and is read from the beginning after each crash. That is part D.",
        visible = @Runs(seeds = 12, length = 3, nodes = {3, 5}), submission = @Runs(seeds = 60, length = 4, nodes = {3, 5}))
public final class PersistenceExercise implements Exercise {

    /** Some write down how far they have committed, too; nobody needs to at each heartbeat. */
    private static final int SYNCS = 2;

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, hints = {
            "A server votes, crashes, and is back within a millisecond. Then another candidate of the same term asks it.",
            "disk().write(…) alone may be lost in a crash. When must disk().sync() have been called?",
            "A server may crash between any two lines. What does it still know if it sends its vote first and saves it afterwards?"})
    @DisplayName("No term has two leaders, though servers crash and come back")
    void oneLeader(Trials<Node<?>> trials) {
        trials.ifNever("did one of your servers call leads(…)").each(trial -> {
            Claims.oneLeader(ElectionExercise.once(trial, "voter", Crashes::voter));
            Claims.oneLeader(ElectionExercise.once(trial, "voting", Crashes::voting));
            Claims.oneLeader(ElectionExercise.once(trial, "candidate", Crashes::candidate));
            Claims.oneLeader(LogExercise.once(trial, "weather", Crashes::weather));
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, hints = {
            "All servers crash right after a client was told that its note is there. Who still has it?",
            "A follower says that it has an entry, and crashes. The leader has counted it.",
            "What does begin() read, and does anything write to the disk before that?"})
    @DisplayName("What was acknowledged stays, though servers crash and come back")
    void agree(Trials<Node<?>> trials) {
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            for (Seen run : Crashes.all(trial)) Claims.agree(run);
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 1, hints = {
            "After a restart the service has nothing. Which commands must it be given again?"})
    @DisplayName("A server that is back commits everything again, from 1 on, in order")
    void inOrder(Trials<Node<?>> trials) {
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            for (Seen run : Crashes.all(trial)) Claims.inOrder(run);
        });
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 2, hints = {
            "What does a server do first when it is back: which timer runs?"})
    @DisplayName("When all are back, notes are committed everywhere within 2 s")
    void back(Trials<Node<?>> trials) {
        trials.each(Crashes::back);
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 1, hints = {
            "What is new on a heartbeat without entries? Write only when something has changed."})
    @DisplayName("When nothing new is asked for, nobody writes to the disk")
    void few(Trials<Node<?>> trials) {
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            Seen run = LogExercise.once(trial, "quiet", Logs::quiet);
            long since = run.trace().end() - Duration.ofSeconds(1).toNanos();
            List<Event> syncs = run.trace().ofKind(distsys.trace.Kind.SYNC).stream().filter(e -> e.time() >= since).toList();
            if (syncs.size() <= SYNCS * trial.size()) return;
            String detail = "In the last second nobody asked for anything, and the servers called disk().sync() %d times."
                    .formatted(syncs.size());
            throw Claims.shown("The disk is never at rest.", detail, run, syncs.getFirst())
                    .expected("at most " + SYNCS * trial.size(), syncs.size());
        });
    }
}
