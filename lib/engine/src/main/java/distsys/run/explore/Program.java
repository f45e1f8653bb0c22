package distsys.run.explore;

import distsys.model.Copyable;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** What is explored, and what is claimed of it. */
public final class Program<N extends Node<?>> extends Copyable<Program<N>> {

    private Scope scope;
    private List<NodeId> ids;
    private List<? extends Supplier<? extends N>> factories;
    private Monitor<?, ?> monitor;
    private List<Claim<N>> claims = List.of();
    private Predicate<State<N>> within;
    private BiPredicate<Node<?>, Object> ignored;
    private List<Class<?>> symmetric;

    private Program(Scope scope, List<NodeId> ids, List<? extends Supplier<? extends N>> factories) {
        this.scope = scope;
        this.ids = List.copyOf(ids);
        this.factories = List.copyOf(factories);
        validate();
    }

    @Override protected void validate() {
        if (ids.size() != factories.size()) throw new IllegalArgumentException(ids.size() + " ids for " + factories.size() + " nodes");
    }

    public Scope scope() {
        return scope;
    }

    /** The same in another scope. */
    public Program<N> withScope(Scope scope) {
        return with(copy -> copy.scope = scope);
    }

    /** The nodes, by index. */
    public List<NodeId> ids() {
        return ids;
    }

    public Program<N> withIds(List<NodeId> ids) {
        return with(copy -> copy.ids = List.copyOf(ids));
    }

    /** The same with {@code n} more nodes after those that are there. */
    public Program<N> withMore(int n, Supplier<? extends N> factory) {
        var allIds = new ArrayList<>(ids);
        var allFactories = new ArrayList<Supplier<? extends N>>(factories);
        for (int i = 0; i < n; i++) {
            allIds.add(NodeId.of(allIds.size()));
            allFactories.add(factory);
        }
        return with(copy -> {
            copy.ids = List.copyOf(allIds);
            copy.factories = List.copyOf(allFactories);
        });
    }

    /** How to make each, by index. */
    public List<? extends Supplier<? extends N>> factories() {
        return factories;
    }

    /** What is remembered of the past, or null. */
    public Monitor<?, ?> monitor() {
        return monitor;
    }

    public Program<N> withMonitor(Monitor<?, ?> monitor) {
        return with(copy -> copy.monitor = monitor);
    }

    /** What must be so. */
    public List<Claim<N>> claims() {
        return claims;
    }

    public Program<N> withClaims(List<Claim<N>> claims) {
        return with(copy -> copy.claims = List.copyOf(claims));
    }

    /** States in which this is false are counted and not gone on from; null: go on from all. */
    public Predicate<State<N>> within() {
        return within;
    }

    public Program<N> withWithin(Predicate<State<N>> within) {
        return with(copy -> copy.within = within);
    }

    /** Which messages their receiver will never look at again; they are thrown away; null: none. */
    public BiPredicate<Node<?>, Object> ignored() {
        return ignored;
    }

    public Program<N> withIgnored(BiPredicate<Node<?>, Object> ignored) {
        return with(copy -> copy.ignored = ignored);
    }

    /** The classes whose nodes are interchangeable; empty: every class; null: every node is itself. */
    public List<Class<?>> symmetric() {
        return symmetric;
    }

    public Program<N> withSymmetric(List<Class<?>> kinds) {
        return with(copy -> {
            copy.symmetric = kinds;
            // Messages to several nodes are sent in the order of their ids, so a crash between two of them treats the nodes differently.
            if (kinds != null) copy.scope = scope.withCrashesBetween(true);
        });
    }

    /** These nodes, every one itself, all that can happen to them, and no claim yet. */
    public static <N extends Node<?>> Program<N> of(Scope scope, List<NodeId> ids, List<? extends Supplier<? extends N>> factories) {
        return new Program<>(scope, ids, factories);
    }
}
