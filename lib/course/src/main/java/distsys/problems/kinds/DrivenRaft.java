package distsys.problems.kinds;

import distsys.algo.raft.Entry;
import distsys.algo.raft.Messages.AppendEntries;
import distsys.algo.raft.Messages.AppendEntriesReply;
import distsys.algo.raft.Messages.RequestVoteReply;
import distsys.algo.raft.Options;
import distsys.algo.raft.Raft;
import distsys.algo.raft.Role;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Real {@link Raft} servers, counted from 0, whose timers and network the caller plays. Unlike
 * {@link distsys.algo.raft.Scenario}, it writes no transcript, and can limit the size of a request.
 */
final class DrivenRaft {

    private final List<RaftHost> hosts;
    /** The latest candidate, which may have lost. */
    private RaftHost leader;

    /** Servers with empty logs. */
    DrivenRaft(int servers) {
        this(servers, Raft::new);
    }

    /** Servers that have just restarted with these logs. */
    DrivenRaft(List<TermLog> logs) {
        this(logs.size(), startingWith(logs, Raft::new));
    }

    /** The same, but all have this flaw. */
    DrivenRaft(List<TermLog> logs, RaftFlaw flaw) {
        this(logs.size(), startingWith(logs, flaw::server));
        if (flaw == RaftFlaw.LATE_SYNC) hosts.forEach(RaftHost::syncLate);
    }

    private DrivenRaft(int servers, Supplier<Raft> server) {
        List<NodeId> members = IntStream.range(0, servers).mapToObj(NodeId::of).toList();
        hosts = members.stream().map(id -> new RaftHost(id, members, server)).toList();
    }

    private static Supplier<Raft> startingWith(List<TermLog> logs, Function<Options, Raft> server) {
        Options options = Options.PAPER.withLogs(logs.stream().map(TermLog::toString).toArray(String[]::new));
        return () -> server.apply(options);
    }

    /** The logs of five servers after a few leaders, each of which was cut off in the middle of its work. */
    static List<TermLog> troubledLogs(Random random) {
        var cluster = new DrivenRaft(5);
        cluster.campaign(random.nextInt(5));
        cluster.append(random.nextInt(1, 3));
        IntStream.range(0, 5).forEach(cluster::copyTo);
        for (int elections = random.nextInt(3, 6); elections > 0; elections--) {
            cluster.campaign(random.nextInt(5));
            if (!cluster.hasLeader()) continue;
            for (int actions = random.nextInt(2, 5); actions > 0; actions--) {
                if (random.nextBoolean()) cluster.append(1);
                else cluster.copyTo(random.nextInt(5));
            }
        }
        return cluster.logs();
    }

    /** The server stands in the next term, and asks all others. Returns who votes for it, itself included. */
    List<Integer> campaign(int candidate) {
        leader = hosts.get(candidate);
        if (hasLeader()) {
            // A leader has no election timer, so it restarts first.
            leader.restart();
        }
        leader.trigger(new Raft.Election());
        Object request = leader.takeMessageFor(hosts.get((candidate + 1) % hosts.size()));
        var voters = new ArrayList<Integer>();
        for (RaftHost host : hosts) {
            if (host == leader || ((RequestVoteReply) leader.call(host, request)).voteGranted()) {
                voters.add(host.id().index());
            }
        }
        return voters;
    }

    boolean hasLeader() {
        return leader.raft().role() == Role.LEADER;
    }

    boolean leads(int server) {
        return hosts.get(server).raft().role() == Role.LEADER;
    }

    void restart(int server) {
        hosts.get(server).restart();
    }

    /** The leader appends entries to its own log. */
    void append(int entries) {
        for (int count = 0; count < entries; count++) leader.trigger(new Raft.Put("x", 0));
    }

    /** The leader replicates its whole log to this server. */
    void copyTo(int server) {
        copyTo(server, leader.raft().log().lastIndex());
    }

    /** The same with requests that carry no entry beyond {@code lastIndex}. Returns how many are rejected. */
    int copyTo(int server, int lastIndex) {
        RaftHost follower = hosts.get(server);
        int rejections = 0;
        while (follower != leader && leader.raft().matchIndex().get(follower.id()) < lastIndex) {
            if (leader.takeMessageFor(follower) instanceof AppendEntries request) {
                var reply = (AppendEntriesReply) leader.call(follower, shortened(request, lastIndex));
                if (!reply.success()) rejections++;
            } else {
                leader.trigger(new Raft.Heartbeat());
            }
        }
        return rejections;
    }

    private static AppendEntries shortened(AppendEntries request, int lastIndex) {
        int count = Math.clamp(lastIndex - request.prevLogIndex(), 0, request.entries().size());
        return new AppendEntries(request.term(), request.prevLogIndex(), request.prevLogTerm(),
                request.entries().subList(0, count), request.leaderCommit());
    }

    int commitIndex() {
        return leader.raft().commitIndex();
    }

    TermLog log(int server) {
        return new TermLog(hosts.get(server).raft().log().from(1).stream().map(Entry::term).toList());
    }

    List<TermLog> logs() {
        return IntStream.range(0, hosts.size()).mapToObj(this::log).toList();
    }
}
