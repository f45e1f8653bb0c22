package distsys.algo.shard;

import distsys.algo.replica.Calls.ClientRequest;
import distsys.algo.replica.RaftReplica;
import distsys.model.NodeId;
import distsys.model.Work;
import java.time.Duration;
import java.util.function.IntFunction;

/** A server of a group. The group agrees by Raft on all that it does, so it goes on while most of its servers are there. */
public final class Group extends RaftReplica {

    private final Layout layout;
    private final transient IntFunction<? extends Shards> make;
    private final Duration cost;
    private transient Office office;

    /** What a client wants, once the processor has had its time for it. */
    private record Worked(Object request) {}

    /** @param make gives a new {@link Shards} for the group with this number */
    public Group(Layout layout, IntFunction<? extends Shards> make) {
        this(layout, make, Duration.ZERO);
    }

    /** @param cost how long a processor is busy with each request of a client */
    public Group(Layout layout, IntFunction<? extends Shards> make, Duration cost) {
        this.layout = layout;
        this.make = make;
        this.cost = cost;
    }

    private Office office() {
        if (office == null) {
            int group = layout.group(id().index());
            office = new Office(group, layout, make.apply(group), members(), this::send, this::now);
        }
        return office;
    }

    @Override protected void request(NodeId from, Object message) {
        if (message instanceof ClientRequest && !cost.isZero()) after(Work.compute(cost), new Own(from, new Worked(message)));
        else if (message instanceof Worked(Object request)) see(from, request);
        else see(from, message);
    }

    private void see(NodeId from, Object message) {
        Object command = office().command(from, message);
        if (command != null && propose(command) == 0 && message instanceof ClientRequest(int number, var _)) {
            send(from, new NotLeader(number));
        }
    }

    @Override protected void applied(int index, Object command) {
        office().apply(command);
    }

    @Override protected Object snapshot() {
        return null;                                                        // the log keeps everything; lab 60 shows what else there is
    }
}
