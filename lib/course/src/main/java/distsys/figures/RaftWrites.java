package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;

import distsys.Cluster;
import distsys.Run;
import distsys.algo.raft.Raft;
import distsys.see.LogBlocks;
import distsys.see.interactive.Scenarios;
import distsys.see.scene.Caption;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.LinkedHashMap;

/** The pictures of "The Raft log" that follow one write through three of the library's servers. */
public final class RaftWrites {

    /** In milliseconds. By then, n1 leads, and all servers have committed two entries. */
    private static final int WRITE = 400;

    private RaftWrites() {}

    /** Ann sends three commands to n1, and never retries. */
    public static Cluster<?> threeWrites() {
        return cluster(3, Raft::new).latency(constant(ms(2))).seed(1).client("Ann", ann -> {
            ann.pause(ms(WRITE - 120));
            ann.tell(ann.node(1), new Raft.Put("x", 0));
            ann.tell(ann.node(1), new Raft.Put("y", 0));
            ann.pause(ms(120));
            ann.tell(ann.node(1), new Raft.Put("x", 1));
        }).until(ms(1_000));
    }

    /** The run in which n1 crashes for good, just before or just after it sends the entry to n0. */
    public static Run<?> leaderCrashes(boolean hasSent) {
        Run<?> run = threeWrites().run();
        Event copy = run.trace().ofKind(Kind.SEND, "AppendEntries").stream()
                .filter(e -> e.time() >= ms(WRITE).toNanos() && e.payload().contains("Put"))
                .findFirst().orElseThrow();
        return hasSent ? run.crashingAfter(copy.seq(), null) : run.crashingBefore(copy.seq(), null);
    }

    private static LogBlocks drawn(Run<?> run) {
        return run.logs("log").between(ms(WRITE), ms(1_000))
                .entries(words -> words.replaceAll("Put\\W+(\\w+)\\W+(\\w+)\\W*", "$1 = $2"))
                .asBlocks().marks("matchIndex").message("Put", "write x = 1")
                .message("AppendEntries", "AppendEntries")
                .message("AppendEntriesReply", "acknowledgement").message("Ok", "done");
    }

    /** A write during which nothing goes wrong, at the moment when the leader commits it. */
    public static LogBlocks oneWrite() {
        Run<?> run = threeWrites().run();
        return drawn(run).after(run.trace().ofKind(Kind.SEND, "Ok").getLast().seq())
                .title("The leader commits an entry once a majority has it")
                .subtitle("Ann writes x = 1. The leader and n0 are two of the three servers, "
                        + "so it need not wait for n2. Press Play to watch it all.");
    }

    /** The same write with crashes. Each run opens at its end. */
    public static Scenarios oneWriteWithCrashes() {
        var runs = new LinkedHashMap<String, Run<?>>();
        runs.put("the leader, before any copy", leaderCrashes(false));
        runs.put("the leader, after one copy", leaderCrashes(true));
        runs.put("one follower", threeWrites().crash(2, ms(WRITE)).run());
        runs.put("both followers", threeWrites().crash(0, ms(WRITE)).crash(2, ms(WRITE)).run());
        Scenarios all = Scenarios.of("who crashes");
        for (var run : runs.entrySet()) {
            all = all.add(run.getKey(), drawn(run.getValue()).at(ms(1_000)), fate(run.getValue()));
        }
        return all.title("What becomes of Ann’s write, x = 1?")
                .subtitle("Choose a crash to see how the run ends. Press Play to watch it all.");
    }

    private static Caption fate(Run<?> run) {
        if (run.sent("Ok") == 3) {
            return Caption.good("Committed.", "A majority has the entry, and Ann gets her reply.");
        }
        if (!RaftLogFigures.isKept(run)) {
            return Caption.open("Lost.", "The new leader lacks the entry. "
                    + "Ann has no reply, so no promise is broken.");
        }
        long copies = RaftLogFigures.servers(run).stream()
                .filter(server -> server.log().lastIndex() == 3).count();
        return Caption.open("Kept, but not committed.", copies > 1
                ? "The new leader has copied the entry, but it is from an earlier term. "
                        + "It will be committed along with the next write. Ann has no reply."
                : "Only the leader has the entry, so Ann has to wait.");
    }
}
