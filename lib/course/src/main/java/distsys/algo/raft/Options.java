package distsys.algo.raft;

import distsys.model.Copyable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * What a server does beyond figure 2 of the paper, and how long it waits. {@link #PAPER} is the start: election, log and persistence,
 * nothing else. Each {@code with…} gives a copy with one thing changed: {@code new Raft(Options.PAPER.withPreVote(true))}.
 */
public final class Options extends Copyable<Options> {

    /** How a {@code Get} is answered. */
    public enum Reads {
        /** It goes through the log, like every command (§8). */ LOG,
        /** From the leader's memory, once a majority has said that it still is the leader (§8; thesis, 6.4). */ READ_INDEX,
        /** From the leader's memory at once, as long as nobody else can have been elected by the leader's clock (thesis, 6.4.1). */ LEASE
    }

    /** Election, log and persistence as in figure 2: what a reader of the paper meets first, and little enough to explore. */
    public static final Options PAPER = new Options();

    /** Everything on, as one would run it; reads by {@link Reads#READ_INDEX}, which trusts no clock. */
    public static final Options ALL = PAPER.withPreVote(true).withCheckQuorum(true).withConflictHints(true).withNoOp(true)
            .withReads(Reads.READ_INDEX).withSnapshotEvery(100);

    private int servers;
    private List<List<Integer>> logs = List.of();
    private Duration shortestElectionTimeout = Duration.ofMillis(150), longestElectionTimeout = Duration.ofMillis(300);
    private Duration heartbeat = Duration.ofMillis(50);
    private boolean preVote, checkQuorum, conflictHints, noOp, singleServerChanges;
    private Reads reads = Reads.LOG;
    private Duration batching = Duration.ZERO;
    private int snapshotEvery;

    private Options() {}

    private static void refuse(boolean isWrong, String why) {
        if (isWrong) throw new IllegalArgumentException(why);
    }

    /** How many of the nodes that were made together are servers at first, the others being spare; 0: all of them. */
    public int servers() {
        return servers;
    }

    public Options withServers(int servers) {
        refuse(servers < 0, "a cluster cannot have " + servers + " servers; 0 means all nodes that were made together");
        return with(copy -> copy.servers = servers);
    }

    /** What the servers' disks hold when they start for the first time: by index, the terms of the entries. */
    List<List<Integer>> logs() {
        return logs;
    }

    /**
     * Servers that begin in the middle of a story, as in figure 7: each has a log of entries with these terms, {@code "1 1 1 4 4 5"}, and
     * all know the greatest of the terms. Entry i is {@code Put("x", i)}. Those for whom nothing is said have an empty log.
     */
    public Options withLogs(String... termsOfEachServer) {
        var all = new ArrayList<List<Integer>>();
        for (String terms : termsOfEachServer) {
            try {
                all.add(Arrays.stream(terms.trim().split(" +")).filter(t -> !t.isEmpty()).map(Integer::valueOf).toList());
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("a log is the terms of its entries, such as \"1 1 4\", not \"" + terms + "\"", e);
            }
            List<Integer> last = all.getLast();
            for (int i = 0; i < last.size(); i++) {
                refuse(last.get(i) < (i == 0 ? 1 : last.get(i - 1)), "terms begin at 1 and never fall along a log: not \"" + terms + "\"");
            }
        }
        return with(copy -> copy.logs = List.copyOf(all));
    }

    /** A follower that has heard nothing for this long, at least, stands for election (§5.2). */
    public Duration shortestElectionTimeout() {
        return shortestElectionTimeout;
    }

    /** At most; each server draws a new time between the two every time. */
    public Duration longestElectionTimeout() {
        return longestElectionTimeout;
    }

    public Options withElectionTimeout(Duration shortest, Duration longest) {
        refuse(shortest.isNegative() || shortest.isZero() || longest.compareTo(shortest) < 0,
                "an election timeout lies between a shortest, which is more than 0, and a longest: not " + shortest + " and " + longest);
        return with(copy -> {
            copy.shortestElectionTimeout = shortest;
            copy.longestElectionTimeout = longest;
        });
    }

    /** How often a leader says that it is there (§5.2). */
    public Duration heartbeat() {
        return heartbeat;
    }

    public Options withHeartbeat(Duration heartbeat) {
        refuse(heartbeat.isNegative() || heartbeat.isZero(), "a leader needs more than " + heartbeat + " between two heartbeats");
        return with(copy -> copy.heartbeat = heartbeat);
    }

    /** Whether a follower asks first if it would be elected, so that one who was cut off disturbs nobody when it is back (thesis, 9.6). */
    public boolean preVote() {
        return preVote;
    }

    public Options withPreVote(boolean preVote) {
        return with(copy -> copy.preVote = preVote);
    }

    /**
     * Whether a leader that hears from no majority gives up (thesis, 6.2), and a server that hears from a leader turns down whoever wants
     * to take its place (§6; thesis, 4.2.3).
     */
    public boolean checkQuorum() {
        return checkQuorum;
    }

    public Options withCheckQuorum(boolean checkQuorum) {
        return with(copy -> copy.checkQuorum = checkQuorum);
    }

    /**
     * Whether a follower whose log differs says where that term began, so that the leader goes back by terms, not by entries (end of
     * §5.3).
     */
    public boolean conflictHints() {
        return conflictHints;
    }

    public Options withConflictHints(boolean conflictHints) {
        return with(copy -> copy.conflictHints = conflictHints);
    }

    /**
     * Whether a new leader adds an entry that does nothing, so as to learn soon what is committed (§8). Other reads than through the log
     * need it.
     */
    public boolean noOp() {
        return noOp || reads != Reads.LOG;
    }

    public Options withNoOp(boolean noOp) {
        return with(copy -> copy.noOp = noOp);
    }

    /** Whether a change by one server needs no joint configuration (thesis, 4.1); greater ones always go through one (§6). */
    public boolean singleServerChanges() {
        return singleServerChanges;
    }

    public Options withSingleServerChanges(boolean singleServerChanges) {
        return with(copy -> copy.singleServerChanges = singleServerChanges);
    }

    /** How a {@code Get} is answered. */
    public Reads reads() {
        return reads;
    }

    /** Leases hold only where a server that hears from a leader elects nobody else, so they switch {@link #checkQuorum} on. */
    public Options withReads(Reads reads) {
        return with(copy -> {
            copy.reads = reads;
            copy.checkQuorum |= reads == Reads.LEASE;
        });
    }

    /** How long a leader collects commands before it saves and sends them together; 0: not at all (thesis, 10.2.2). */
    public Duration batching() {
        return batching;
    }

    public Options withBatching(Duration batching) {
        refuse(batching.isNegative(), "a leader cannot collect commands for " + batching);
        return with(copy -> copy.batching = batching);
    }

    /** After how many applied entries a server takes a snapshot and forgets them; 0: never (§7). */
    public int snapshotEvery() {
        return snapshotEvery;
    }

    public Options withSnapshotEvery(int entries) {
        refuse(entries < 0, "a snapshot cannot be taken every " + entries + " entries; 0 means never");
        return with(copy -> copy.snapshotEvery = entries);
    }
}
