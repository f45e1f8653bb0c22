package distsys.algo.tail;

import distsys.model.NodeId;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/** Asks a second server for what the first has not answered after a while, and calls back the slower request ("Hedged requests"). */
public final class Hedging extends FrontEnd {

    private record Late(Request request) {}

    private final transient Duration patience;
    private final Set<Integer> open = new TreeSet<>(), hedged = new TreeSet<>();

    /** @param patience how long it waits for the first server; null: as long as it takes */
    public Hedging(Duration patience) {
        this.patience = patience;
    }

    @Override protected void ask(Request request) {
        open.add(request.id());
        send(request.first(), request);
        // Done twice, a read does no harm; a write may.
        if (patience != null && !request.writes()) after(patience, new Late(request));
    }

    @Override protected void hear(NodeId from, Object message) {
        if (message instanceof Late(Request request)) {
            hedged.add(request.id());
            send(request.second(), request);
        }
        if (message instanceof Answer(Request request) && open.remove(request.id())) {
            finish(request);
            cancel(new Late(request));
            if (hedged.remove(request.id())) send(from.equals(request.first()) ? request.second() : request.first(), new Cancel(request));
        }
    }
}
