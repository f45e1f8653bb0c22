package distsys.hosting;

import distsys.Cluster;
import distsys.Lab;
import distsys.LogBook;
import distsys.Run;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/** A host node that runs a test's code when it boots. */
class Booting extends HostNode<Object> {

    interface Program {
        void run(Booting node) throws Exception;
    }

    final List<Object> seen = new ArrayList<>();
    transient Runnable whenIdle = () -> { }, whenStopped = () -> { };
    private final transient Program program;

    Booting(Program program) {
        this.program = program;
    }

    static Cluster<Booting> host(Program program) {
        return Lab.cluster(1, () -> new Booting(program));
    }

    static List<Object> seen(Run<Booting> run) {
        return run.orThrow().node(0).seen;
    }

    static List<String> logged(Run<?> run) {
        return run.orThrow().logBook().lines().stream().map(LogBook.Line::text).toList();
    }

    void noteMillis() {
        seen.add((int) (nanoTime() / 1_000_000));
    }

    void sendToSelf(Object msg) {
        send(id(), msg);
    }

    @Override protected void boot() {
        try {
            program.run(this);
        } catch (Exception e) {
            throw e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
        }
    }

    @Override protected void handle(NodeId from, Object msg) { seen.add(msg); }

    @Override protected void idle() { whenIdle.run(); }

    @Override public void stop(boolean crashed) { whenStopped.run(); }
}
