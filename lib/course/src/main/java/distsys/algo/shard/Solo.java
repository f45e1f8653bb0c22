package distsys.algo.shard;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;
import java.util.function.IntFunction;

/** A group that is one machine and never fails: what a {@link Group} looks like from outside, in a tenth of the events. */
public final class Solo extends Node<Object> {

    private final Layout layout;
    private final transient IntFunction<? extends Shards> make;
    private transient Office office;

    /** @param make gives a new {@link Shards} for the group with this number */
    public Solo(Layout layout, IntFunction<? extends Shards> make) {
        this.layout = layout;
        this.make = make;
    }

    @Override protected void start() {
        int group = layout.group(id().index());
        office = new Office(group, layout, make.apply(group), members(), this::send, this::now);
    }

    @Override protected void receive(NodeId from, Object message) {
        Object command = office.command(from, message);
        if (command != null) office.apply(command);
    }

    /** Which requests this group has answered. */
    public List<Served> served() {
        return office.served();
    }
}
