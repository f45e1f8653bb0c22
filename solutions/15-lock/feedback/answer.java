class QueueLock extends Lock<QueueLock.Msg> {
    sealed interface Msg { long stamp(); }
    record Request(long stamp) implements Msg {}
    record Acknowledge(long stamp) implements Msg {}
    record Release(long stamp) implements Msg {}
    record Asked(long stamp, NodeId by) implements Comparable<Asked> {
        public int compareTo(Asked o) { return stamp != o.stamp ? Long.compare(stamp, o.stamp) : by.compareTo(o.by); }
    }

    long clock = 0;
    TreeSet<Asked> queue = new TreeSet<>();                 // smallest first
    TreeMap<NodeId, Long> heard = new TreeMap<>();          // the latest stamp of each of the others

    protected void request() {                              // rule 1
        clock++;
        queue.add(new Asked(clock, id()));
        broadcast(new Request(clock));
    }

    protected void release() {                              // rule 3
        clock++;
        queue.removeIf(asked -> asked.by().equals(id()));
        broadcast(new Release(clock));
    }

    protected void message(NodeId from, Msg msg) {          // rules 2, 4 and 5
        clock = Math.max(clock, msg.stamp()) + 1;
        heard.put(from, msg.stamp());
        switch (msg) {
            case Request(long stamp) -> {
                queue.add(new Asked(stamp, from));
                send(from, new Acknowledge(++clock));
            }
            case Acknowledge(long stamp) -> {}
            case Release(long stamp) -> queue.removeIf(asked -> asked.by().equals(from));
        }
        if (!waiting()) return;
        Asked first = queue.first();
        boolean heardAll = peers().stream()
                .allMatch(peer -> new Asked(heard.getOrDefault(peer, 0L), peer).compareTo(first) > 0);
        if (first.by().equals(id()) && heardAll) enter();
    }
}
