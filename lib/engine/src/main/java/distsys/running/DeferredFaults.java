package distsys.running;

import distsys.model.Node;
import distsys.run.Fault;
import distsys.run.Supervision;
import distsys.run.Swarm;
import java.io.Serializable;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The faults that a cluster can name only when it runs, because they depend on its seed or on
 * nodes and faults that may still be added.
 *
 * @param withSplits    whether the whole plan's partitions become splits
 * @param crashesInside whether its crashes fall inside handlers
 */
public record DeferredFaults(List<Plan> plans, List<RoleSplit> roles, boolean withSplits,
                      boolean crashesInside) {

    public static final DeferredFaults NONE = new DeferredFaults(List.of(), List.of(), false, false);

    public interface Plan extends Serializable {
        List<Fault> draw(long seed, Splits splits);
    }

    /** @param times of the split, whose side is still to be chosen */
    public record RoleSplit(Role who, Fault.Partition times) {
        Fault choose(List<? extends Node<?>> nodes, Splits splits) {
            OptionalInt chosen = who.firstAmong(splits.servers().stream().mapToInt(i -> i), nodes);
            if (chosen.isEmpty()) return null;
            List<Integer> side = List.of(chosen.getAsInt());
            return splits.of(new Fault.Partition(times.at(), times.until(), side));
        }
    }

    public DeferredFaults and(Plan more) {
        return new DeferredFaults(both(plans, List.of(more)), roles, withSplits, crashesInside);
    }

    public DeferredFaults and(RoleSplit role) {
        return new DeferredFaults(plans, both(roles, List.of(role)), withSplits, crashesInside);
    }

    public DeferredFaults splitting() {
        return new DeferredFaults(plans, roles, true, crashesInside);
    }

    public DeferredFaults crashingInside() {
        return new DeferredFaults(plans, roles, withSplits, true);
    }

    /** The whole plan of one seed: the faults at fixed times, then those that are drawn. */
    public List<Fault> after(List<Fault> fixed, long seed, Splits splits) {
        List<Fault> all = fixed;
        for (Plan plan : plans) all = both(all, plan.draw(seed, splits));
        if (withSplits) all = splits.replacingPartitions(all);
        return crashesInside ? Swarm.inside(seed, all) : all;
    }

    public <N extends Node<?>> Supervision<N> addedTo(Supervision<N> wanted, Splits splits) {
        Supervision<N> all = wanted;
        for (RoleSplit role : roles) {
            all = all.with(new Supervision.Aimed<N>(role.times().at(), true,
                    nodes -> role.choose(nodes, splits)));
        }
        return all;
    }

    public static <T> List<T> both(List<? extends T> first, List<? extends T> second) {
        return Stream.<T>concat(first.stream(), second.stream()).toList();
    }
}
