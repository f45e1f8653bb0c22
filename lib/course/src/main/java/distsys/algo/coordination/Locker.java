package distsys.algo.coordination;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;

/** A client that wants the lock several times, and keeps it for a while. The last node of the cluster is the {@link Registry}. */
public abstract class Locker extends Node<Object> {

    private record Want() {}
    private record Done() {}
    private record Sign() {}

    /** What the trace says when a client asks for the lock, has it, and gives it back. */
    public static final String WANTS = "wants the lock", HAS = "has the lock", LEAVES = "gives it back";

    private static final int TIMES = 3;

    private int times;
    private boolean inside;

    // ------------------------------------------------------------------ you write

    /** This client wants the lock. */
    protected abstract void lock();

    /** It is done, and gives the lock back. */
    protected abstract void unlock();

    /** Your entry was made, under this name. */
    protected abstract void created(String name);

    /** The names of all entries, yours and those of others, in no order. */
    protected abstract void listed(List<String> names);

    /** An entry that you have watched is gone; also if it was gone already. */
    protected abstract void gone(String name);

    // ------------------------------------------------------------------ you call

    /** Makes an entry. Its name has a number greater than all before it, so names sort by age. {@link #created} tells the name. */
    protected final void create() {
        send(registry(), new Registry.Create());
    }

    /** Asks for all names; {@link #listed} tells them. */
    protected final void list() {
        send(registry(), new Registry.Names());
    }

    /** {@link #gone} is called once when this entry is gone. */
    protected final void watch(String name) {
        send(registry(), new Registry.Watch(name));
    }

    /** Removes an entry of yours. */
    protected final void remove(String name) {
        send(registry(), new Registry.Remove(name));
    }

    /** The lock is yours. After a while {@link #unlock} is called. */
    protected final void enter() {
        if (inside) return;
        inside = true;
        log(HAS);
        // Now and then longer than it takes to notice a crash: then the line changes behind whoever is inside.
        after(ms(random().nextInt(4) == 0 ? 250 + random().nextInt(100) : 5 + random().nextInt(30)), new Done());
    }

    // ------------------------------------------------------------------ what happens by itself

    private NodeId registry() {
        return members().getLast();
    }

    @Override protected final void start() {
        after(ms(1 + random().nextInt(60)), new Want());
        after(ms(50), new Sign());
    }

    @Override protected final void receive(NodeId from, Object message) {
        switch (message) {
            case Want() -> {
                log(WANTS);
                lock();
            }
            case Done() -> {
                inside = false;
                log(LEAVES);
                unlock();
                if (++times < TIMES) after(ms(1 + random().nextInt(60)), new Want());
            }
            case Sign() -> {
                send(registry(), new Registry.Alive());
                after(ms(50), new Sign());
            }
            case Registry.Created(String name) -> created(name);
            case Registry.Listed(List<String> names) -> listed(names);
            case Registry.Gone(String name) -> gone(name);
            default -> throw new IllegalArgumentException("a client does not understand " + message);
        }
    }
}
