package distsys.running;

import distsys.model.Keyed;
import distsys.run.Fault;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Partitions of the servers in which clients reach both sides. Each is a {@link Fault.Cut}, so plans and engines need no new kind. */
public record Splits(List<Integer> servers) {

    /** @throws IllegalArgumentException unless the partition names only servers, and leaves some on each side */
    public Fault of(Fault.Partition partition) {
        if (!divides(partition)) {
            throw new IllegalArgumentException("one side of a split is some, but not all, of the servers " + servers + ", not "
                    + partition.side() + "; to cut off a client, use partition(…)");
        }
        List<Integer> others = servers.stream().filter(server -> !partition.side().contains(server)).toList();
        return new Fault.Cut(partition.at(), partition.until(), partition.side(), others, false);
    }

    /** The plan with a split in place of each partition between servers. */
    List<Fault> replacingPartitions(List<Fault> plan) {
        return plan.stream().map(fault -> fault instanceof Fault.Partition p && divides(p) ? of(p) : fault).toList();
    }

    private boolean divides(Fault.Partition partition) {
        return !partition.side().isEmpty() && partition.side().size() < servers.size() && servers.containsAll(partition.side());
    }

    /** Each split has its own share of the time, and leaves the start of it calm, so that there is a leader to cut off. */
    public List<Fault> random(long seed, Duration end) {
        if (servers.size() < 2) throw new IllegalArgumentException("a split needs at least 2 servers, but this cluster has only 1");
        if (end.toMillis() < 10) throw new IllegalArgumentException("random splits need at least 10 ms, not " + Times.text(end));
        Keyed draws = Keyed.stream(seed, 0x5_B117, 0);
        int count = draws.chance(0.6) ? 1 : 2 + draws.nextInt(2);
        long share = end.toMillis() / count;
        var plan = new ArrayList<Fault>();
        for (int i = 0; i < count; i++) {
            var at = Duration.ofMillis(i * share + (long) (share * (0.1 + 0.25 * draws.nextDouble())));
            var until = Duration.ofMillis((i + 1) * share - (long) (share * 0.15 * draws.nextDouble()));
            plan.add(of(new Fault.Partition(at, until, draws.shuffled(servers).subList(0, 1 + draws.nextInt(servers.size() / 2)))));
        }
        return plan;
    }
}
