package distsys.problems.kinds;

import distsys.problems.kinds.LogPair.Flaw;
import distsys.see.problem.Choice;
import distsys.see.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Tell possible Raft logs from impossible ones (Ongaro and Ousterhout, §5.3). Every pair is tried on the real servers. */
public final class PossibleLogs implements Generator<PossibleLogs.Instance> {

    private static final int PAIRS = 4;
    /** Drawing four of these leaves one to three possible pairs. */
    private static final List<Flaw> FLAWS =
            List.of(Flaw.NONE, Flaw.NONE, Flaw.NONE, Flaw.FALLING_TERM, Flaw.NO_LOG_MATCHING, Flaw.TWO_STARTS);

    record Instance(List<LogPair> pairs) {}

    @Override public Instance draw(Random random) {
        return new Instance(Lists.shuffled(FLAWS, random).stream().limit(PAIRS).map(flaw -> LogPair.draw(flaw, random)).toList());
    }

    @Override public Optional<Problem> pose(Instance instance) {
        if (instance.pairs().stream().distinct().count() < PAIRS) return Optional.empty();
        Choice pairs = Choice.all("Which of these pairs of logs could two of its servers hold at the same time? "
                + "Judge each pair separately.");
        instance.pairs().forEach(pair -> pairs.option(pair.toString(), pair.arises(), pair.reason()));
        return Optional.of(new Problem()
                .tell("A Raft cluster of five servers starts with empty logs. Servers may crash and restart, and messages may be "
                        + "lost. We write a log as the terms of its entries, from index 1 on.")
                .ask(pairs));
    }
}
