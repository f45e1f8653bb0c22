package distsys.outage.members;

import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.members.Clients.Add;
import distsys.outage.members.Clients.Added;
import distsys.outage.members.Clients.Increment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The half of a member that replicates the log. The log and the commit index survive a restart. There are no elections: a leader keeps
 * its role until it hands over its whole log, so each log is a prefix of the leader's.
 */
abstract class Replica extends Service {

    /** The spare member, which comes after these, serves reads but does not vote. */
    static final int VOTERS = 3;

    record Append(int after, List<Increment> entries, int commit) {}
    record Ack(int rank, int length) {}
    record TakeOver(Append rest) {}

    final transient int rank;
    final transient List<Increment> log = new ArrayList<>();
    transient int commit, leader, members = VOTERS, quorum;
    /** How much of the log each member is known to have. */
    private final transient int[] matched = new int[VOTERS + 1];
    boolean isLeader;

    Replica(Site<?> site, int rank, int leader) {
        super(site);
        this.rank = rank;
        this.leader = leader;
        isLeader = rank == leader;
    }

    static String nameOf(int rank) {
        return "m" + (rank + 1);
    }

    /** Called whenever the commit index may have advanced. */
    abstract void catchUp();

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Add(List<Increment> increments) when isLeader -> {
                // Request numbers only grow, so an increment that is sent again is not logged again.
                for (Increment increment : increments) {
                    if (log.isEmpty() || increment.request() > log.getLast().request()) log.add(increment);
                }
                replicate();
                count(rank, log.size());
            }
            case Ack(int follower, int length) when isLeader -> count(follower, length);
            case Append append -> {
                accept(append);
                send(from, new Ack(rank, log.size()));
            }
            case TakeOver(Append rest) -> {
                accept(rest);
                isLeader = true;
                note("INFO became leader");
            }
            default -> { }                                  // meant for a former leader
        }
    }

    private void replicate() {
        for (int other = 0; other < members; other++) {
            if (other != rank) send(node(nameOf(other)), missingAt(other));
        }
    }

    private Append missingAt(int other) {
        return new Append(matched[other], List.copyOf(log.subList(matched[other], log.size())), commit);
    }

    private void accept(Append append) {
        for (int i = log.size() - append.after(); i < append.entries().size(); i++) log.add(append.entries().get(i));
        commit = Math.max(commit, append.commit());
        catchUp();
    }

    private void count(int member, int length) {
        matched[member] = Math.max(matched[member], length);
        int[] lengths = Arrays.copyOf(matched, VOTERS);
        Arrays.sort(lengths);
        int agreed = lengths[VOTERS - quorum];
        if (agreed <= commit) return;
        if (agreed > lengths[VOTERS / 2]) tally().breach(name() + " acknowledged a write that was in only one log.");
        commit = agreed;
        send(node(Gateway.NAME), new Added(log.get(commit - 1).request(), commit));
        replicate();
        catchUp();
    }

    /** Every action takes less than a step, so all members are up to hear the next one. */
    @Override protected void obey(Action action) {
        if (action.verb().equals("add-member")) members = VOTERS + 1;
        for (int other = 0; other < VOTERS; other++) {
            if (!action.is("promote", nameOf(other))) continue;
            leader = other;
            if (!isLeader || other == rank) return;
            isLeader = false;
            send(node(nameOf(other)), new TakeOver(missingAt(other)));
        }
    }
}
