package distsys.exercise.crdt;

import distsys.algo.crdt.Asked.Add;
import distsys.algo.crdt.Asked.AddOk;
import distsys.algo.crdt.Asked.Read;
import distsys.algo.crdt.Asked.ReadOk;
import distsys.algo.swim.Memberlist;
import distsys.exercise.crdt.GlobalCounterMutants.Totals;
import distsys.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/** A right answer that keeps its own map, with the seams at which the mutants differ. */
abstract class BaseCounter extends Memberlist<Object, Totals> {
    Map<String, Long> totals = new TreeMap<>(disk().read("totals", Map.<String, Long>of()));

    @Override protected void hear(NodeId from, Object msg) {
        switch (msg) {
            case Add(int number, int delta) -> {
                add(delta);
                added(from, number);
            }
            case Read(int number) -> send(from, new ReadOk(number, value()));
            case Totals news -> learn(news);
            default -> { }
        }
    }

    String key(int delta) {
        return (delta < 0 ? "-" : "+") + id().name();
    }

    void add(int delta) {
        learn(totalWith(delta));
    }

    /** This server's new total. */
    Totals totalWith(int delta) {
        return new Totals(Map.of(key(delta), totals.getOrDefault(key(delta), 0L) + size(delta)));
    }

    long size(int delta) {
        return Math.abs((long) delta);
    }

    long value() {
        long value = 0;
        for (var each : totals.entrySet()) value += each.getKey().startsWith("-") ? -each.getValue() : each.getValue();
        return value;
    }

    void learn(Totals news) {
        var before = Map.copyOf(totals);
        news.by().forEach(this::take);
        if (totals.equals(before)) return;
        save();
        tell(news);
    }

    void take(String who, long total) {
        totals.merge(who, total, Math::max);
    }

    void save() {
        disk().write("totals", Map.copyOf(totals));
        disk().sync();
    }

    void tell(Totals news) {
        spread(news);
    }

    void added(NodeId client, int number) {
        send(client, new AddOk(number));
    }

    @Override protected Totals localState(boolean join) {
        return new Totals(totals);
    }

    @Override protected void merge(Totals theirs, boolean join) {
        learn(theirs);
    }
}
