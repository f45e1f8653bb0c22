class MyValue extends Node<Object> {
    record Version(int generation, Integer value) {}                                        // no value: removed, or never written
    record Tick() {}

    Version now = new Version(0, null);

    @Override protected void start() {
        after(seconds(1), new Tick());
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Write(int number, int value) -> {
                now = new Version(now.generation + 1, value);
                send(from, new WriteOk(number));
            }
            case Remove(int number) -> {
                now = new Version(now.generation + 1, null);
                send(from, new WriteOk(number));
            }
            case Read(int number) -> send(from, new ReadOk(number, now.value));
            case Version theirs -> { if (isAfter(theirs, now)) now = theirs; }
            case Tick tick -> {
                var others = new ArrayList<>(group());
                others.remove(id());
                for (int i = 0; i < 2 && !others.isEmpty(); i++) send(others.remove(random().nextInt(others.size())), now);
                after(seconds(1), tick);
            }
            default -> { }
        }
    }

    /** Whether a server that has b should take over a. */
    boolean isAfter(Version a, Version b) {
        if (a.generation != b.generation) return a.generation > b.generation;
        return a.value != null && (b.value == null || a.value > b.value);                   // the greater value wins, and any value over none
    }
}
