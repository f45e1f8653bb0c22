package distsys.algo.entity;

import java.util.TreeMap;

/** Remembers each order with how many pieces are its own: 0 if it was refused or cancelled. */
public final class Shelf extends Stock {

    private final TreeMap<String, Integer> orders = disk().read("orders", new TreeMap<>());

    @Override protected boolean reserve(String order, int pieces) {
        if (!orders.containsKey(order)) note(order, pieces <= free() ? pieces : 0);
        return orders.getOrDefault(order, 0) > 0;
    }

    @Override protected void confirm(String order) {}

    @Override protected void cancel(String order) {
        note(order, 0);
    }

    @Override protected int free() {
        return PIECES - orders.values().stream().mapToInt(pieces -> pieces).sum();
    }

    /** The same, for whoever looks from outside. */
    public int pieces() {
        return free();
    }

    private void note(String order, int pieces) {
        orders.put(order, pieces);
        disk().write("orders", orders);
        disk().sync();
    }
}
