package distsys.problems;

import distsys.problems.kinds.BrokenCommit;
import distsys.problems.kinds.BrokenFailover;
import distsys.problems.kinds.BrokenRaft;
import distsys.problems.kinds.CapChoice;
import distsys.problems.kinds.ClockOffset;
import distsys.problems.kinds.CommitRecovery;
import distsys.problems.kinds.CounterMerge;
import distsys.problems.kinds.FlpValence;
import distsys.problems.kinds.Generator;
import distsys.problems.kinds.GfsRun;
import distsys.problems.kinds.GfsTrace;
import distsys.problems.kinds.GossipRounds;
import distsys.problems.kinds.IsolationResults;
import distsys.problems.kinds.LogRepair;
import distsys.problems.kinds.LogsArise;
import distsys.problems.kinds.MapReduceSkew;
import distsys.problems.kinds.MapReduceTasks;
import distsys.problems.kinds.Miscount;
import distsys.problems.kinds.PaxosState;
import distsys.problems.kinds.PossibleLogs;
import distsys.problems.kinds.QuorumState;
import distsys.problems.kinds.RegisterRead;
import distsys.problems.kinds.Retries;
import distsys.problems.kinds.SiblingRun;
import distsys.problems.kinds.SiblingTrace;
import distsys.problems.kinds.SloppyRun;
import distsys.problems.kinds.SpannerCommit;
import distsys.problems.kinds.SpannerRead;
import distsys.problems.kinds.Stamping;
import distsys.problems.kinds.SwimUpdates;
import distsys.problems.kinds.Timeouts;
import distsys.problems.kinds.WhoWins;
import distsys.problems.variants.Variants;
import distsys.see.problem.Deck;
import distsys.see.problem.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SplittableRandom;

/** All kinds of generated problems. */
public final class Catalog {

    /** For a run or an argument in the student's own words. */
    public static final int ARGUED_MINUTES = 9;
    private static final String VARIANTS = "variants-";

    /**
     * @param unit    of the main route, counted from 1
     * @param minutes that one problem takes on paper, by our estimate
     */
    public record Kind(String id, String title, int unit, int minutes, Generator<?>... forms) {

        /** Whether its forms are proposed changes, each of which is a single problem. */
        public boolean isArgued() {
            return id.startsWith(VARIANTS);
        }

        /** This many different problems, or all if there are fewer. The forms take turns, from the seed modulo their number. */
        public Deck deal(long seed, int count) {
            var seeds = new SplittableRandom(seed);
            var problems = new LinkedHashMap<String, Problem>();
            while (problems.size() < (isArgued() ? Math.min(count, forms.length) : count)) {
                Generator<?> form = forms[Math.floorMod(seed + problems.size(), forms.length)];
                Problem problem = form.generate(seeds.nextLong()).problem();
                problems.putIfAbsent(problem.text(), problem);
            }
            return new Deck(id, title, List.copyOf(problems.values()));
        }
    }

    /** In the order of the route. Saved progress has the ids. */
    public static final List<Kind> ALL = List.of(
            new Kind("retries", "Break the duplicate filter", 1, 6, new Retries()),
            new Kind("timeouts", "Dead or slow?", 1, 7, new Timeouts()),
            new Kind("clock-offset", "How wrong is this clock?", 1, 6, new ClockOffset()),
            new Kind("stamps", "Stamp this diagram", 1, 8, new Stamping()),
            variants(1),
            new Kind("failover", "Break the failover", 2, 7, BrokenFailover.forms()),
            new Kind("gfs-read", "What do GFS readers see?", 2, 6, new GfsTrace()),
            new Kind("gfs-run", "Make GFS readers disagree", 2, 6, new GfsRun()),
            new Kind("map-reduce", "A worker crashes", 2, 7, new MapReduceTasks()),
            new Kind("skew", "A frequent key", 2, 7, new MapReduceSkew()),
            variants(2),
            new Kind("gossip-rounds", "Follow the gossip", 3, 7, new GossipRounds()),
            new Kind("swim", "Alive, suspect or dead?", 3, 6, new SwimUpdates()),
            new Kind("counter-merge", "Counting by gossip", 3, 6, new CounterMerge()),
            new Kind("miscount", "Break the counter", 3, 6, new Miscount()),
            variants(3),
            new Kind("two-phase", "Commit, abort or wait?", 4, 6, new CommitRecovery(), new BrokenCommit()),
            new Kind("who-wins", "Who can win?", 4, 6, new WhoWins()),
            new Kind("log-repair", "Repair this log", 4, 6, new LogRepair()),
            new Kind("logs-arise", "Can these logs arise?", 4, 6, new PossibleLogs()),
            new Kind("log-run", "How did these logs arise?", 4, 8, new LogsArise()),
            new Kind("broken-raft", "Lose a committed entry", 4, 8, BrokenRaft.forms()),
            new Kind("flp", "Is the outcome still open?", 4, 8, new FlpValence()),
            new Kind("paxos", "Chosen or not?", 4, 7, new PaxosState()),
            variants(4),
            new Kind("register-read", "What may this read return?", 5, 7, new RegisterRead()),
            new Kind("cap", "Consistent, available or neither?", 5, 7, new CapChoice()),
            new Kind("quorum-read", "Reading from a quorum", 5, 6, new QuorumState()),
            new Kind("sloppy-run", "A stale read from a sloppy quorum", 5, 6, new SloppyRun()),
            new Kind("siblings", "Versions and siblings", 5, 7, new SiblingTrace(), new SiblingRun()),
            new Kind("isolation", "What can two transactions leave behind?", 5, 7, new IsolationResults()),
            new Kind("spanner", "Spanner’s timestamps", 5, 7, new SpannerRead(), new SpannerCommit()),
            variants(5));

    private Catalog() {}

    /** @throws IllegalArgumentException if no kind has this id */
    public static Kind named(String id) {
        return ALL.stream().filter(kind -> kind.id().equals(id)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no problem \"" + id + "\"; choose from " + ids() + "."));
    }

    public static List<String> ids() {
        return ALL.stream().map(Kind::id).toList();
    }

    private static Kind variants(int unit) {
        return new Kind(VARIANTS + unit, "A proposed change", unit, ARGUED_MINUTES, Variants.forms(unit));
    }
}
