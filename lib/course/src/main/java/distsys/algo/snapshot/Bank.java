package distsys.algo.snapshot;

import distsys.model.NodeId;
import java.util.TreeSet;

/** A branch that takes part in a snapshot by markers. Chandy and Lamport 1985, section 3. */
public final class Bank extends Branch {

    private boolean recorded;
    /** Channels, by their sender, from which what comes now was under way when this branch put its crowns in. */
    private final TreeSet<NodeId> open = new TreeSet<>();

    /** A branch that holds {@code balance} crowns and makes {@code payments} transfers, if it has the money. */
    public Bank(int balance, int payments) {
        super(balance, payments);
    }

    /** Marker-Sending Rule: record our state and, before any further message, send a marker on every channel. */
    @Override protected void begin() {
        if (recorded) return;
        recorded = true;
        keepBalance();
        open.addAll(others());
        sendMarkers();
        if (open.isEmpty()) finish();
    }

    /** Marker-Receiving Rule: the first marker makes us record; its channel then is empty, for FIFO nothing older is in it. */
    @Override protected void marker(NodeId from) {
        begin();
        open.remove(from);                                          // what comes after the marker was sent after the sender's record
        if (open.isEmpty()) finish();
    }

    @Override protected void money(NodeId from, int crowns) {
        if (open.contains(from)) keepUnderWay(from, crowns);
    }
}
