package distsys.exercise.replica;

import distsys.exercise.replica.Director.Cue;
import distsys.judge.grade.LearnersFault;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Settings;
import distsys.trace.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds a breach of the {@link Rulebook} in an answer that keeps the guarantees, for a note on its
 * report. The runs are few, because they record the servers' fields.
 */
final class RuleNotes {

    private static final int RUNS = 4, ROUNDS = 3;
    private static final List<Integer> SERVERS = List.of(0, 1, 2);
    /** Milliseconds in which a leader is elected, and its followers' first timers expire. */
    private static final int CALM = 900;
    /** The sends and syncs after which a crash can leave a vote or a candidacy half done. */
    private static final int EFFECTS_OF_A_VOTE = 2;
    /** {@link Storms} use the lower numbers of a trial's random streams. */
    private static final int FIRST_STREAM = 1_000;

    private RuleNotes() {}

    /** @param part says whether the runs have notes and restarts */
    static Optional<String> find(Trial<Node<?>> trial, Storms part) {
        List<Seen> runs;
        try {
            runs = runs(trial, part, true);
        } catch (LearnersFault _) {
            // A field that cannot be recorded is no mistake. Any other fault recurs here.
            runs = runs(trial, part, false);
        }
        // The rules are the lesson's, which a learner who works from the paper has not read.
        if (trial.isFromThePaper()) return Optional.empty();
        return Rulebook.certainBreaches(runs).stream().findFirst().map(RuleNotes::note);
    }

    private static String note(Breach breach) {
        Event step = breach.at();
        String handler = step.isMessage() ? " Look at how it handles " + step.type() + "." : "";
        return "This costs no points, but your code breaks rule %d of the lesson: in one run, %s.%s"
                .formatted(breach.rule(), breach.fact(), handler);
    }

    private static List<Seen> runs(Trial<Node<?>> trial, Storms part, boolean withFields) {
        Settings calm = trial.settings().withKeep(Settings.KEEP, withFields);
        var runs = new ArrayList<Seen>();
        runs.add(new Play(trial, SERVERS.size(), calm).pass(CALM).seen());
        for (int effects = 1; part.restarts && effects <= EFFECTS_OF_A_VOTE; effects++) {
            var play = new Play(trial, SERVERS.size(), calm);
            for (int server : SERVERS) play.crashInside(server, effects);
            play.pass(Director.TIMEOUT);
            SERVERS.forEach(play::restart);
            runs.add(play.pass(1).seen());
        }
        for (int run = 0; run < RUNS; run++) {
            Draws draws = trial.draws(FIRST_STREAM + run);
            Settings settings = Storms.settings(trial, draws).withLatency(Storms.FAST)
                    .withKeep(Settings.KEEP, withFields);
            boolean hasSnapshots = part == Storms.SNAPSHOTS && run > 0;
            runs.add(part.run(trial, settings, ask -> {
                var director = new Director(draws, SERVERS.size(), ask);
                plan(director, draws, part.restarts, hasSnapshots ? Snapshots.FULL : 1);
                return director;
            }));
        }
        return runs;
    }

    /** In each term a server falls behind and catches up. It and the leader get old messages. */
    private static void plan(Director run, Draws draws, boolean restarts, int fewestNotes) {
        for (int round = 0; round < ROUNDS; round++) {
            List<Integer> order = draws.shuffled(SERVERS);
            if (restarts && draws.chance(0.5)) {
                run.crashInside(order.getLast(), EFFECTS_OF_A_VOTE);
                run.timeOut(order, Cue.NEVER);
            }
            run.elect(order);
            run.notes(order.getFirst(), fewestNotes + draws.nextInt(2));
            run.lead(order.subList(0, 2), Cue.NEVER);
            run.lead(order, Cue.NEVER);
            run.replay(order);
            run.replay(order.reversed());
        }
    }
}
