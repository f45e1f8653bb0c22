class MyStock extends Stock {
    final Map<String, Integer> orders = disk().read("orders", new TreeMap<>());       // by order: the pieces set aside for it

    @Override protected boolean reserve(String order, int pieces) {
        if (!orders.containsKey(order)) {
            orders.put(order, pieces <= free() ? pieces : 0);               // a refusal, too: the buyer has heard it, and will not cancel
            disk().write("orders", orders);
            disk().sync();
        }
        return orders.getOrDefault(order, 0) > 0;
    }

    @Override protected void confirm(String order) {
        // The pieces are not free since they were reserved, and nobody cancels what he has confirmed.
    }

    @Override protected void cancel(String order) {
        orders.put(order, 0);
        disk().write("orders", orders);
        disk().sync();
    }

    @Override protected int free() {
        return PIECES - orders.values().stream().mapToInt(n -> n).sum();
    }
}
