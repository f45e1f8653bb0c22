package distsys.exercise.replica;

import distsys.algo.replica.Replica.Note;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Settings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * Random runs that suit a Raft of any design. A {@link Director} follows one of the {@link Plots}, which reach in a few steps what even
 * the {@linkplain RaftSearch fault search} seldom does. Only safety is judged in them, since no leader is given time to finish anything.
 */
enum Storms {

    /** Part A: no notes. */
    ELECTIONS(false, false, List.of(new Share(Plots::contest, 32), new Share(Plots::nearMisses, 4),
            new Share(Plots::lateSupport, 4), new Share(Plots::unevenContest, 16))),
    /** Part B. */
    NOTES(true, false, List.of(new Share(Plots::repair, 12), new Share(Plots::interruptedRepair, 10),
            new Share(Plots::secondTerm, 4), new Share(Plots::comeback, 4), new Share(Plots::echoes, 2),
            new Share(Plots::lateCampaign, 3), new Share(Plots::shortReign, 1), new Share(Plots::lateCampaignInAHighTerm, 2),
            new Share(Plots::contestAfterNotes, 1), new Share(Plots::staleRequests, 2), new Share(Plots::interruptedLongRepair, 4))),
    /** Part C. */
    CRASHES(true, true, List.of(new Share(Plots::contest, 72), new Share(Plots::repair, 4),
            new Share(Plots::interruptedRepair, 12), new Share(Plots::comeback, 4), new Share(Plots::echoes, 2),
            new Share(Plots::tornVote, 3))),
    /** Part D. */
    SNAPSHOTS(true, true, List.of(new Share(Plots::repair, 3), new Share(Plots::comeback, 18), new Share(Plots::echoes, 6),
            new Share(Plots::lateSnapshot, 8), new Share(Plots::missedSnapshots, 10), new Share(Plots::emptyLog, 3),
            new Share(Plots::repairBySnapshot, 10), new Share(Plots::relayedSnapshot, 3)));

    /** How many runs of each seed follow this plot. */
    private record Share(Consumer<Plots> plot, int runs) {}

    /** Of the answer's code: enough for one that ticks every millisecond. */
    static final long STEPS_PER_SEED = 3_000_000;

    /** Scripted runs use the lower numbers of a trial's random streams. */
    private static final int PROBE_STREAM = 99, FIRST_PLOT_STREAM = 200;
    static final Distribution FAST = Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(3));

    private final boolean notes;
    final boolean restarts;
    private final List<Share> shares;

    Storms(boolean notes, boolean restarts, List<Share> shares) {
        this.notes = notes;
        this.restarts = restarts;
        this.shares = shares;
    }

    /** Checks a claim on all runs of a seed. Properties that ask for the same runs share them. */
    Consumer<Trial<Node<?>>> check(Consumer<Seen> claim) {
        return trial -> runs().forEach(run -> claim.accept(run.apply(trial)));
    }

    /** Each of a seed's runs by itself. */
    List<Function<Trial<Node<?>>, Seen>> runs() {
        var all = new ArrayList<Function<Trial<Node<?>>, Seen>>();
        for (Share share : shares) {
            for (int i = 0; i < share.runs(); i++) {
                int stream = FIRST_PLOT_STREAM + all.size();
                all.add(trial -> trial.once(name() + " " + stream, () -> directed(trial, trial.draws(stream), share.plot())));
            }
        }
        return all;
    }

    /** The same, and no note is committed too early. A mild run first shows whether the answer's messages reveal that. */
    Consumer<Trial<Node<?>>> checkWithMajorities(Consumer<Seen> claim) {
        return trial -> {
            check(hidesNotes(trial) ? claim : claim.andThen(run -> Majorities.check(run, restarts))).accept(trial);
        };
    }

    boolean hidesNotes(Trial<Node<?>> trial) {
        return Majorities.hidesNotes(directed(trial, trial.draws(PROBE_STREAM), Plots::catchUp));
    }

    /** A run of 100 to 1,000 events. */
    Seen directed(Trial<Node<?>> trial, Draws draws, Consumer<Plots> plot) {
        return run(trial, settings(trial, draws).withLatency(FAST), ask -> {
            var director = new Director(draws, trial.size(), ask);
            plot.accept(new Plots(director, draws, trial.size(), restarts));
            return director;
        });
    }

    static Settings settings(Trial<?> trial, Draws draws) {
        return trial.settings().withSeed(draws.nextLong() >>> 32);
    }

    /** @param adversaryThatAsks is given a way to send a new note to a server */
    Seen run(Trial<Node<?>> trial, Settings settings, Function<IntConsumer, Adversary> adversaryThatAsks) {
        var questions = new ArrayDeque<Question>();
        int[] asked = {0};
        Adversary adversary = adversaryThatAsks.apply(server -> {
            if (notes) questions.add(new Question(Duration.ZERO, server, new Note(++asked[0], Play.text(asked[0]))));
        });
        var interview = new Interview(trial, trial.size(), settings, questions, adversary);
        return new Seen(interview, trial.size(), adversary.faults(), adversary instanceof Director);
    }
}
