package distsys.algo.log;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Sized;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps the partitions of a topic. Of readers it knows nothing but the offset that their group has committed for each partition (§3.1,
 * "Stateless broker"). It also shares the partitions out among the members of the group (§3.2).
 */
public final class Broker extends Node<Broker.Request> {

    /** What a broker is told. */
    public sealed interface Request {}

    /** Messages for one partition, each of so many bytes. */
    public record Publish(int partition, List<String> texts, int each) implements Request, Sized {
        @Override public long bytes() {
            return (long) each * texts.size();
        }
    }

    /** Asks for what begins at this offset or later, at most so many bytes; the number stands in the answer. */
    public record Poll(int partition, long offset, long most, int number) implements Request {}

    /** All before this offset is done. */
    public record Commit(int partition, long offset) implements Request {}

    /** A consumer has started; the number says how often it has. */
    public record Join(int session) implements Request {}

    /** A consumer is still there. */
    public record Alive() implements Request {}

    /** A consumer has given this partition back. */
    public record Release(int partition) implements Request {}

    private record Silent(NodeId member) implements Request {}

    /** The answer to a poll. It comes when there is something to read. */
    public record Batch(int partition, int number, List<Entry> entries) implements Sized {
        @Override public long bytes() {
            return entries.getLast().next() - entries.getFirst().offset();
        }
    }

    /** From now on this partition is the consumer's; the group has come to this offset. */
    public record Assign(int session, int partition, long offset) {}

    /** Somebody else is to have this partition. */
    public record Revoke(int session, int partition) {}

    private record Waiting(NodeId reader, Poll poll) {}

    /** A consumer that has said nothing for so long is no longer a member. */
    static final Duration PATIENCE = Duration.ofMillis(300);

    /** Transient, for the state is written down after each event, and these are long. */
    private final transient List<Log> logs = new ArrayList<>();
    private final List<Waiting> waiting = new ArrayList<>();
    private final Map<Integer, Long> committed = new TreeMap<>();
    /** Members of the group, and how often each has started. */
    private final TreeMap<NodeId, Integer> members = new TreeMap<>();
    private final Map<Integer, NodeId> owners = new TreeMap<>();
    /** Partitions that their owners have been asked to give back. */
    private final TreeSet<Integer> revoked = new TreeSet<>();

    public Broker(int partitions) {
        if (partitions < 1) throw new IllegalArgumentException("a topic has at least one partition, not " + partitions);
        for (int p = 0; p < partitions; p++) logs.add(new Log());
    }

    @Override protected void receive(NodeId from, Request request) {
        switch (request) {
            case Publish(int partition, List<String> texts, int each) -> {
                for (String text : texts) logs.get(partition).append(each, text);
                answer(partition);
            }
            case Poll poll -> {
                waiting.removeIf(w -> w.reader.equals(from) && w.poll.partition() == poll.partition());
                waiting.add(new Waiting(from, poll));
                answer(poll.partition());
            }
            case Commit(int partition, long offset) -> committed.put(partition, offset);
            case Join(int session) -> {
                leave(from);
                members.put(from, session);
                after(PATIENCE, new Silent(from));
                share();
            }
            // Setting the timer again starts it anew.
            case Alive() -> {
                if (members.containsKey(from)) after(PATIENCE, new Silent(from));
            }
            case Release(int partition) -> {
                waiting.removeIf(w -> w.reader.equals(from) && w.poll.partition() == partition);
                if (!from.equals(owners.get(partition))) return;
                free(partition);
                share();
            }
            case Silent(NodeId member) -> {
                leave(member);
                share();
            }
        }
    }

    /** Answers polls of this partition for which there is something now; the others go on waiting. */
    private void answer(int partition) {
        for (Waiting w : List.copyOf(waiting)) {
            if (w.poll.partition() != partition || w.poll.offset() >= logs.get(partition).end()) continue;
            waiting.remove(w);
            send(w.reader, new Batch(partition, w.poll.number(), logs.get(partition).read(w.poll.offset(), w.poll.most())));
        }
    }

    /** What a consumer owned that has crashed, or has started anew, is free (§3.2: it vanishes from the ownership registry). */
    private void leave(NodeId member) {
        members.remove(member);
        waiting.removeIf(w -> w.reader.equals(member));
        for (int p = 0; p < logs.size(); p++) if (member.equals(owners.get(p))) free(p);
    }

    private void free(int partition) {
        owners.remove(partition);
        revoked.remove(partition);
    }

    /** Gives free partitions to whoever is to have them, and asks for those back that somebody else is to have (§3.2, algorithm 1). */
    private void share() {
        List<NodeId> group = List.copyOf(members.keySet());
        if (group.isEmpty()) return;
        for (int p = 0; p < logs.size(); p++) {
            NodeId owner = owners.get(p), next = group.get(share(p, logs.size(), group.size()));
            if (owner == null) {
                owners.put(p, next);
                send(next, new Assign(members.get(next), p, committed.getOrDefault(p, 0L)));
            } else if (!owner.equals(next) && revoked.add(p)) {
                send(owner, new Revoke(members.get(owner), p));
            }
        }
    }

    /**
     * Which member is to have this partition, both counted from 0: neighbours go to one member, and no member has two more than another.
     * The
     * paper's N = |P| / |C| does not say who gets the rest (algorithm 1).
     */
    static int share(int partition, int partitions, int members) {
        return (int) ((long) partition * members / partitions);
    }

    /** This partition as it is now. */
    public Log log(int partition) {
        return logs.get(partition);
    }

    /** How many messages have come to the brokers among these nodes. */
    public static int received(List<? extends Node<?>> nodes) {
        return nodes.stream().mapToInt(n -> n instanceof Broker b ? b.logs.stream().mapToInt(Log::size).sum() : 0).sum();
    }
}
