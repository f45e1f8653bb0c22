package distsys.algo.raft;

import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads that the leader answers from memory. It must still be the leader when they come, which it cannot know by itself: so it asks in
 * rounds, and a read may be answered once a majority has answered a round that began after it (§8; thesis, 6.4). A round that a majority
 * has answered gives a lease, too: until the shortest election timeout has passed since it began, they elect nobody else (thesis, 6.4.1).
 */
final class Reads {

    /** Somebody who waits for an answer. */
    record Asked(NodeId client, Messages.Command read, int round) {}

    /** The latest round. Rounds are counted within a term. */
    private int round;
    private final List<Asked> asked = new ArrayList<>();
    /** The latest round that each server has answered. */
    private final TreeMap<NodeId, Integer> answered = new TreeMap<>();
    /** With leases: when the rounds began that no majority has answered yet, and when the lease ends, by the leader's clock. */
    private final TreeMap<Integer, Duration> begun = new TreeMap<>();
    private Duration leaseEnd = Duration.ZERO;
    private boolean leases;

    /** A term begins or ends: what was asked is forgotten, and so is the lease. */
    void reset(boolean leases) {
        round = 0;
        asked.clear();
        answered.clear();
        forgoLease();
        this.leases = leases;
    }

    /** Begins a round, for this read if it is not null; its number. */
    int begin(NodeId client, Messages.Command read) {
        round++;
        if (read != null) asked.add(new Asked(client, read, round));
        return round;
    }

    /** With leases: the round of this number began at this time of the leader's clock. */
    void beganAt(int round, Duration now) {
        if (leases) begun.put(round, now);
    }

    /** Whether somebody waits. */
    boolean isAsked() {
        return !asked.isEmpty();
    }

    int round() {
        return round;
    }

    void answer(NodeId server, int round) {
        answered.merge(server, round, Math::max);
    }

    /** The latest round that a quorum has answered, the leader included; 0 if there is none. */
    int confirmed(NodeId leader, Configuration configuration) {
        if (configuration.isQuorum(List.of(leader))) return round;
        for (int latest : new TreeSet<>(answered.values()).descendingSet()) {
            Collection<NodeId> there = new ArrayList<>(List.of(leader));
            answered.forEach((server, upTo) -> {
                if (upTo >= latest) there.add(server);
            });
            if (configuration.isQuorum(there)) return latest;
        }
        return 0;
    }

    /** A quorum has answered this round: the lease lasts for {@code length} from its beginning. */
    void extendLease(int confirmed, Duration length) {
        var past = begun.headMap(confirmed, true);
        if (past.isEmpty()) return;
        Duration end = past.lastEntry().getValue().plus(length);
        if (end.compareTo(leaseEnd) > 0) leaseEnd = end;
        past.clear();
    }

    /** Whether nobody else can have been elected by {@code now}. */
    boolean hasLease(Duration now) {
        return leases && now.compareTo(leaseEnd) < 0;
    }

    /** From now on in this term somebody else may be elected at any moment. */
    void forgoLease() {
        leases = false;
        begun.clear();
        leaseEnd = Duration.ZERO;
    }

    /** Takes out the reads that this round, or an earlier one, has confirmed. */
    List<Asked> take(int confirmed) {
        List<Asked> done = asked.stream().filter(a -> a.round() <= confirmed).toList();
        asked.removeAll(done);
        return done;
    }
}
