class Till extends Node<Reply> {
    final String secret;
    final TreeMap<Integer, Integer> open = new TreeMap<>();     // number of the sale, whole euros
    NodeId gate;
    int most, version = 1;

    Till(String secret, List<Integer> euros) {
        this.secret = secret;
        for (int amount : euros) open.put(open.size() + 1, amount);
    }

    @Override protected void start() { ask(); }

    /** Asks where the gate is. */
    void ask() {
        send(members().getFirst(), new Where());
        after(ms(100), new Alarm());
    }

    /** Sends the gate as many open sales as a message can hold, if there are any left. */
    void report() {
        if (open.isEmpty()) return;                 // an answer that came late: nothing to wake up for
        var sales = new ArrayList<Sale>();
        for (var sale : open.entrySet()) {
            if (sales.size() == most) break;
            long amount = sale.getValue();                      // long: cents may not fit into an int
            sales.add(new Sale(sale.getKey(), version == 1 ? amount : 100 * amount));
        }
        send(gate, new Book(version, sales));
        after(ms(100), new Alarm());
    }

    @Override protected void receive(NodeId from, Reply reply) {
        switch (reply) {
            case There(NodeId open, int limit) -> {
                gate = open;
                most = limit;
                report();
            }
            case Speak(int wanted) -> {
                version = wanted;
                report();
            }
            case Booked letter -> {
                if (!letter.isSealedWith(secret)) return;
                if (!open.keySet().removeAll(letter.numbers())) return;         // heard before
                if (open.isEmpty()) cancel(new Alarm());
                else report();
            }
            case Alarm() -> {
                ask();                                          // lost, or moved: who knows
            }
        }
    }
}
