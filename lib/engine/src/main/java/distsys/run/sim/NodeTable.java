package distsys.run.sim;

import distsys.model.Context;
import distsys.model.CourseCommand;
import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.ClockStretch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The nodes of one run, by index, and which of them can handle an event now. */
final class NodeTable<N extends Node<?>> {

    /** Up to this many nodes fit in the processor's cache, so prefetching gains nothing. */
    private static final int CACHED = 4_096;

    final List<NodeId> ids;
    /** Those whom nodes see as members; beside them there may be services and clients. */
    final List<NodeId> members;
    final Roster roster;
    final SimNode[] all;
    /**
     * The node if it is up and nothing holds it up, else null. For most deliveries, nothing else of
     * it need be fetched.
     */
    final Node<?>[] ready;

    private final List<? extends Supplier<? extends N>> factories;
    /** By factory, who was made by it. In a large run, every node may ask. */
    private final Map<Object, List<NodeId>> groups = new IdentityHashMap<>(2);
    /** Only keeps the compiler from removing the reads of {@link #prefetch}. */
    private boolean fetched;

    /** @param members how many of the ids, from the first on, are members */
    NodeTable(List<NodeId> ids, List<? extends Supplier<? extends N>> factories, int members,
              Function<NodeId, SimNode> place) {
        if (ids.size() != factories.size()) {
            throw new IllegalArgumentException(
                    ids.size() + " ids for " + factories.size() + " nodes");
        }
        this.ids = List.copyOf(ids);
        this.members = members == ids.size() ? this.ids : this.ids.subList(0, members);
        this.factories = factories;
        roster = new Roster(this.ids, members);
        all = new SimNode[ids.size()];
        ready = new Node<?>[all.length];
        for (int i = 0; i < all.length; i++) {
            NodeId id = this.ids.get(i);
            if (id.index() != i) {
                throw new IllegalArgumentException(
                        "the id in place " + i + " has index " + id.index());
            }
            all[i] = place.apply(id);
        }
    }

    Supplier<? extends N> factory(int index) {
        return factories.get(index);
    }

    /** Who was made as the node with this index was. */
    List<NodeId> group(int index) {
        return groups.computeIfAbsent(factories.get(index),
                _ -> Context.group(members, factories, index));
    }

    /** Who offers this service: not a member. */
    NodeId service(String name) {
        for (NodeId id : ids.subList(members.size(), ids.size())) {
            if (id.name().equals(name)) return id;
        }
        throw new IllegalArgumentException("there is no service " + name + " in this run; run "
                + "this node in a workload, in the simulator or with "
                + CourseCommand.of("maelstrom"));
    }

    /** A crashed node as it was, and null for one that never started. */
    @SuppressWarnings("unchecked")
    List<N> instances() {
        var instances = new ArrayList<N>();
        for (SimNode each : all) instances.add((N) each.node);
        return Collections.unmodifiableList(instances);
    }

    List<N> running() {
        List<N> instances = instances();
        return IntStream.range(0, all.length).filter(i -> all[i].up && instances.get(i) != null)
                .mapToObj(instances::get).toList();
    }

    /** How the clocks ran that did not show the true time. */
    Map<NodeId, List<ClockStretch>> clocks() {
        var clocks = new LinkedHashMap<NodeId, List<ClockStretch>>();
        for (SimNode each : all) {
            List<ClockStretch> stretches = each.ownClock().stretches();
            if (!stretches.isEmpty()) clocks.put(each.id, stretches);
        }
        return clocks;
    }

    boolean fitsInCache() {
        return all.length <= CACHED;
    }

    /**
     * Prefetches what the next handlers will need. In a large run none of it is in a cache, and
     * misses that are issued together overlap. Java has no prefetch instruction, so this reads
     * fields. Workload B-100000 of {@code ./course bench sim} shows the effect.
     */
    void prefetch(EventQueue queue) {
        for (Item soon = queue.soon(); soon != null; soon = queue.soon()) {
            if (soon.node == Simulation.NOBODY) continue;
            Node<?> node = ready[soon.node];
            fetched |= node != null && Lifecycle.isAttached(node) & all[soon.node].prefetch()
                    & soon.what.getClass() == Item.class;
        }
    }
}
