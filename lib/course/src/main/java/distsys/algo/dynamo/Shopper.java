package distsys.algo.dynamo;

import distsys.algo.dynamo.Server.Get;
import distsys.algo.dynamo.Server.GetOk;
import distsys.algo.dynamo.Server.Put;
import distsys.algo.dynamo.Server.PutOk;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Reads a cart, puts a thing in, and again, with a pause of 100 ms on average before each. Asks one of the cart's three servers, and after
 * 300 ms without an answer again one of them. If the cart has several versions, their things are put together.
 */
public final class Shopper extends Node<Object> implements ClientNode {

    /** A read and its answer. @param took from the first question to the answer */
    public record Read(String cart, Duration at, Duration took, List<Version> versions) {
        public Read {
            versions = List.copyOf(versions);
        }
    }

    /** A write that was confirmed {@code at} this time. */
    public record Wrote(String cart, Duration at, Duration took, Version version) {}

    private record Next() {}
    private record Again(int number) {}

    private final List<Read> reads = new ArrayList<>();
    private final List<Wrote> writes = new ArrayList<>();
    private final int servers;
    private final String cart;
    private Object asked;
    private Duration at;
    private int number;

    /**
     * One who shops with this cart; others may do so, too.
     *
     * @param servers how many of the first nodes are servers
     */
    public Shopper(int servers, String cart) {
        this.servers = servers;
        this.cart = cart;
    }

    /** What was read, in order. */
    public List<Read> reads() {
        return List.copyOf(reads);
    }

    /** What was written and confirmed, in order. */
    public List<Wrote> writes() {
        return List.copyOf(writes);
    }

    @Override protected void start() {
        after(random().exponential(ms(100)), new Next());
    }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Next() -> ask(new Get(++number, cart));
            case Again(int which) when which == number && asked != null -> tell();
            case GetOk ok when ok.number() == number && asked instanceof Get -> {
                reads.add(new Read(cart, at, now().minus(at), ok.versions()));
                int most = ok.versions().stream().mapToInt(version -> (Integer) version.value()).max().orElse(0);
                ask(new Put(++number, cart, most + 1, ok.seen()));
            }
            case PutOk ok when ok.number() == number && asked instanceof Put -> {
                writes.add(new Wrote(cart, now(), now().minus(at), ok.version()));
                asked = null;
                after(random().exponential(ms(100)), new Next());
            }
            default -> {}                                               // the answer to a question that was asked again
        }
    }

    private void ask(Object question) {
        asked = question;
        at = now();
        tell();
    }

    private void tell() {
        send(random().pick(Server.ring(cart, members().subList(0, servers)).subList(0, Math.min(3, servers))), asked);
        after(ms(300), new Again(number));
    }

    /** How many of these reads did not see a write that had been confirmed before they were asked. Costs a sort. */
    public static long stale(List<Shopper> shoppers) {
        record Moment(Duration at, Read read, Wrote wrote) {}
        var moments = new ArrayList<Moment>();
        for (Shopper s : shoppers) {
            for (Read read : s.reads) moments.add(new Moment(read.at(), read, null));
            for (Wrote wrote : s.writes) moments.add(new Moment(wrote.at(), null, wrote));
        }
        moments.sort((a, b) -> a.at().compareTo(b.at()));
        var confirmed = new TreeMap<String, Seen>();
        long stale = 0;
        for (Moment m : moments) {
            if (m.wrote() != null) {
                Version version = m.wrote().version();
                confirmed.merge(m.wrote().cart(), Seen.NONE.with(version.server(), version.number()), Seen::and);
            } else {
                Seen before = confirmed.getOrDefault(m.read().cart(), Seen.NONE), seen = Seen.of(m.read().versions());
                if (!before.and(seen).equals(seen)) stale++;
            }
        }
        return stale;
    }
}
