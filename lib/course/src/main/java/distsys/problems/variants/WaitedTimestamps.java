package distsys.problems.variants;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;

import distsys.Cluster;
import distsys.Run;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lesson 58's start rule and commit wait (Corbett and others, 2012, section 4.1.2), and where else
 * a timestamp may come from.
 */
final class WaitedTimestamps {

    record Begin() {}
    record Commit() {}
    record CommitAt(long timestamp) {}
    record WaitOver(long timestamp) {}
    record Receipt(long timestamp) {}
    record PhoneCall() {}

    /** Where a transaction's timestamp comes from. */
    enum Source { SERVER_LATEST, SERVER_MIDDLE, CLIENT_LATEST, CLIENT_MIDDLE }

    /** A node's TrueTime, in ms. */
    record Clock(int epsilon, int error) {
        long middle(Duration now) {
            return now.toMillis() + error;
        }

        long earliest(Duration now) {
            return middle(now) - epsilon;
        }

        long latest(Duration now) {
            return middle(now) + epsilon;
        }
    }

    /** A good clock, and a poor one at each of its extremes. */
    private static final List<Clock> CLOCKS =
            List.of(new Clock(1, 0), new Clock(7, -7), new Clock(7, 7));
    private static final int ANN = 0;
    private static final int BOB = 1;
    private static final int CLIENTS = 2;
    private static final String CLAIM = "external consistency";

    private static final Baseline TIMESTAMPS = new Baseline(
            "Servers give timestamps to transactions. Each transaction runs on one server, and no "
                    + "two touch the same row. Every node, client or server, has a TrueTime clock, "
                    + "which returns an interval [earliest, latest].",
            List.of("A client begins a transaction, does its work, and then asks the server to "
                            + "commit.",
                    "When the request arrives, the server reads its clock, and takes latest as "
                            + "the transaction’s timestamp.",
                    "The server waits until its earliest is greater than the timestamp (the "
                            + "commit wait). It then makes the writes visible and sends a "
                            + "receipt. The transaction ends when the client gets the receipt."),
            "Every interval contains the true time, which may be anywhere within it. Widths vary "
                    + "from node to node and over time. Messages and work may take any amount of "
                    + "time, however short or long. No message is lost or duplicated, and no node "
                    + "crashes.",
            "If one transaction ends before another begins, in true time, then the first has the "
                    + "smaller timestamp.");

    /** Bob begins as soon as he can know that Ann has finished, which is the hardest case. */
    static final class Shopper extends Node<Object> implements ClientNode {
        private final Source source;
        private final Clock clock;
        Long timestamp;

        Shopper(Source source, Clock clock) {
            this.source = source;
            this.clock = clock;
        }

        @Override protected void start() {
            // Late enough that no clock reads less than 0.
            if (id().index() == ANN) after(ms(100), new Begin());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Begin || message instanceof PhoneCall) begin();
            if (message instanceof Receipt receipt) {
                timestamp = receipt.timestamp();
                if (id().index() == ANN) send(members().get(BOB), new PhoneCall());
            }
        }

        private void begin() {
            NodeId server = members().get(CLIENTS + id().index());
            send(server, switch (source) {
                case SERVER_LATEST, SERVER_MIDDLE -> new Commit();
                case CLIENT_LATEST -> new CommitAt(clock.latest(now()));
                case CLIENT_MIDDLE -> new CommitAt(clock.middle(now()));
            });
        }
    }

    static final class Server extends Node<Object> {
        private final Source source;
        private final Clock clock;

        Server(Source source, Clock clock) {
            this.source = source;
            this.clock = clock;
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Commit _ -> onCommit();
                case CommitAt(long timestamp) -> waitPast(timestamp, timestamp);
                case WaitOver(long timestamp) ->
                        send(members().get(id().index() - CLIENTS), new Receipt(timestamp));
                default -> {}
            }
        }

        private void onCommit() {
            long latest = clock.latest(now());
            waitPast(latest, source == Source.SERVER_MIDDLE ? clock.middle(now()) : latest);
        }

        private void waitPast(long time, long timestamp) {
            long wait = Math.max(0, time + 1 - clock.earliest(now()));
            after(ms(wait), new WaitOver(timestamp));
        }
    }

    private WaitedTimestamps() {}

    static Variant middle() {
        return Variant.unsafe("middle-timestamp", TIMESTAMPS,
                "Customers complain that their timestamps tend to be ahead of the true time. A "
                        + "colleague has the server take the midpoint of its interval as the "
                        + "timestamp. The commit wait stays exactly as long as before: the server "
                        + "waits until its earliest is greater than the latest that it read in "
                        + "rule 2.",
                "Bob began after Ann’s transaction had ended, but his timestamp, 100, is smaller "
                        + "than her 101.",
                "Ann’s request reaches server A at true time 101 ms, when A’s interval is [100, "
                        + "102], so she gets 101. A waits until 104, when its earliest has passed "
                        + "102. Bob’s request reaches server B at 107, when B’s interval is [93, "
                        + "107], so he gets 100. The wait puts Ann’s timestamp in the past, but a "
                        + "midpoint can be in the past too, and A’s wait allows only for the width "
                        + "of its own interval, not B’s.",
                List.of("One transaction goes through its whole commit wait, and ends before a "
                                + "second begins.",
                        "The second one’s interval is wider than the first one’s, and both "
                                + "contain the true time.",
                        "The second one’s midpoint is so far behind the true time that it is not "
                                + "greater than the first one’s timestamp."),
                search(Source.SERVER_MIDDLE), search(Source.SERVER_LATEST));
    }

    static Variant clientTimestamp() {
        return Variant.safe("client-timestamp", TIMESTAMPS,
                "The commit wait slows every commit. A colleague replaces rule 2: just after a "
                        + "transaction begins, the client reads its own clock and takes latest as "
                        + "the timestamp, which it later sends with its request to commit. Rule 3 "
                        + "is unchanged. The colleague hopes that after a long transaction, the "
                        + "server’s earliest will already have passed the timestamp.",
                "Suppose that T1 ends before T2 begins. T1’s server sent the receipt only when "
                        + "its earliest was greater than T1’s timestamp, so the true time had "
                        + "passed that timestamp when T1 ended, no matter who chose it or how "
                        + "short the wait was. T2’s client reads its clock after T2 begins, and "
                        + "its latest is at least the true time. So T1’s timestamp < T1’s end < "
                        + "T2’s beginning ≤ T2’s timestamp. Transactions that overlap may get "
                        + "timestamps in a different order from their commits, but the guarantee "
                        + "says nothing about them.",
                List.of("By rule 3, a transaction’s timestamp is below the true time at which it "
                                + "ends, even if the server did not have to wait.",
                        "The client’s latest is at least the true time at which its transaction "
                                + "began.",
                        "These two facts are chained for a transaction that ends before another "
                                + "begins, with no assumption about the widths of the intervals."),
                search(Source.CLIENT_LATEST), search(Source.CLIENT_MIDDLE));
    }

    /** Tries every way to give the clocks to the nodes. Nothing is random, so one seed will do. */
    private static VariantSearch search(Source source) {
        return () -> assignments(2 * CLIENTS).stream()
                .map(clocks -> violation(source, clocks)).flatMap(Optional::stream).findFirst();
    }

    private static List<List<Clock>> assignments(int nodes) {
        if (nodes == 0) return List.of(List.of());
        var all = new ArrayList<List<Clock>>();
        for (List<Clock> others : assignments(nodes - 1)) {
            for (Clock clock : CLOCKS) {
                all.add(Stream.concat(others.stream(), Stream.of(clock)).toList());
            }
        }
        return all;
    }

    private static Optional<Trace> violation(Source source, List<Clock> clocks) {
        Run<?> run = shops(source, clocks).seed(1).run(Duration.ofSeconds(1));
        if (!run.failed()) return Optional.empty();
        VariantSearch.requireBroken(run, CLAIM);
        return Optional.of(run.trace());
    }

    private static Cluster<?> shops(Source source, List<Clock> clocks) {
        return cluster(1, () -> new Shopper(source, clocks.get(ANN)))
                .with(1, () -> new Shopper(source, clocks.get(BOB)))
                .with(1, () -> new Server(source, clocks.get(CLIENTS + ANN)))
                .with(1, () -> new Server(source, clocks.get(CLIENTS + BOB)))
                .names("Ann", "Bob", "A", "B").latency(constant(Duration.ofMillis(1)))
                .always(CLAIM, nodes -> {
                    Long second = ((Shopper) nodes.get(BOB)).timestamp;
                    return second == null || ((Shopper) nodes.get(ANN)).timestamp < second;
                });
    }
}
