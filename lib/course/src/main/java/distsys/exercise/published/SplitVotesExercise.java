package distsys.exercise.published;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static distsys.judge.grade.Violation.broken;

import distsys.Cluster;
import distsys.algo.graded.Runs.Point;
import distsys.algo.raft.Options;
import distsys.algo.raft.Raft;
import distsys.algo.raft.Role;
import distsys.experiment.Experiment;
import distsys.experiment.FigureExercise;
import distsys.experiment.Specimen;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.model.Draws;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * §9.2 of Ongaro's dissertation, "How common are split votes?": all timers start together, and
 * every message takes the same time. The numbers are those of its source, github.com/ongardie/
 * dissertation, leaderelection/splitrate.tex, where the last is "about half".
 */
@Asks(id = "49u-split-votes", title = "49u · how common are split votes?", type = Experiment.class,
        answer = "SplitVotes",
        explanation = "Only the ratio of latency to range matters, so a slower network needs a "
                + "proportionally wider range. And each server that is down costs a vote that the "
                + "first candidate could have spared.")
public final class SplitVotesExercise extends FigureExercise {

    private static final int SERVERS = 5;
    private static final double TOLERABLE = 0.1, CLOSE = 1.25;

    public SplitVotesExercise() {
        super(new Columns("cluster", "range", "split", 1));
    }

    @Override protected List<Specimen<?>> unknownSystems(Draws draws) {
        return List.of(elections("X", 1, draws.delay(ms(3), ms(12))),
                elections("Y", 2, draws.delay(ms(15), ms(60))));
    }

    @Override protected List<Specimen<?>> publishedSystems() {
        return List.of(elections("one down", 1, ms(20)), elections("two down", 2, ms(20)));
    }

    @Override protected List<Point> publishedPoints() {
        return List.of(new Point("one down", 100, 0.181), new Point("one down", 200, 0.052),
                new Point("two down", 100, 0.5));
    }

    private static Specimen<Raft> elections(String name, int down, Duration latency) {
        return new Specimen<>(name, range -> firstTerm(down, latency, ms(range)),
                run -> run.nodes().stream().noneMatch(server -> server.role() == Role.LEADER));
    }

    private static Cluster<Raft> firstTerm(int down, Duration latency, Duration range) {
        // Long enough that no server times out again before the first term is decided.
        Duration shortest = range.plus(latency.multipliedBy(4));
        Options options = Options.PAPER.withElectionTimeout(shortest, shortest.plus(range));
        Cluster<Raft> servers = cluster(SERVERS, () -> new Raft(options));
        for (int server = 0; server < down; server++) servers = servers.crash(server, ms(0));
        return servers.latency(constant(latency)).until(all -> all.stream()
                .anyMatch(server -> server.role() == Role.LEADER || server.term() > 1));
    }

    @Order(2)
    @Property(kind = Kind.EXPERIMENT, points = 5, hints = {
        "Between which two of your ranges does the share fall to 10%?",
        "A fine grid over all ranges exceeds the budget. Search coarsely first, and then only "
                + "between the two ranges that enclose the answer.",
        "Double the range until at most 10% split. Then try the middle of the last two ranges, "
                + "keep the half that encloses 10%, and repeat."})
    @DisplayName("Each curve pins down the range at which 10% of the elections split")
    void pinned(Trials<Experiment> trials) {
        var found = new TreeMap<String, String>();
        eachCurve(trials, (name, rows) -> {
            String nearest = "No range has at least 10%, with at most 10% at the next wider one. "
                    + "Try ranges beyond yours.";
            for (int i = 1; i < rows.size(); i++) {
                Point low = rows.get(i - 1), high = rows.get(i);
                // Exactly 10% counts on both sides, since a mean may be rounded either way.
                if (low.share() < TOLERABLE - ROUNDING || high.share() > TOLERABLE + ROUNDING) {
                    continue;
                }
                String between = "between " + low.setting() + " and " + high.setting() + " ms";
                found.put(name, "For " + name + ", your runs put it " + between + ".");
                if (high.setting() <= CLOSE * low.setting()) return;
                nearest = "Your runs put it " + between + ", which are more than 25% apart.";
            }
            throw broken("not-pinned", "The range for cluster " + name + " is not pinned down.",
                    nearest);
        });
        trials.note(String.join(" ", found.values()));
    }
}
