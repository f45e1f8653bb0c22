package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.sketch;
import static distsys.Lab.uniform;

import distsys.Cluster;
import distsys.ClusterView;
import distsys.Run;
import distsys.Sketch;
import distsys.algo.snapshot.Bank;
import distsys.algo.snapshot.Branch;
import distsys.model.NodeId;
import distsys.see.SpaceTime;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The pictures of "Snapshots". */
public final class SnapshotFigures {

    private SnapshotFigures() {}

    /** A branch that simply asks the others for their balances. */
    public static final class Asking extends Branch {
        record HowMuch() {}

        record Balance(int crowns) {}

        /** Its own balance, plus those that the others have reported. */
        public int sum;

        @Override protected void begin() {
            sum = balance();
            broadcast(new HowMuch());
        }

        @Override protected void heard(NodeId from, Object message) {
            if (message instanceof Balance(int crowns)) {
                sum += crowns;
            } else {
                send(from, new Balance(balance()));
            }
        }

        @Override protected void marker(NodeId from) {}

        @Override protected void money(NodeId from, int crowns) {}
    }

    /** A bank of four such branches, whose messages take 1 to 40 ms. */
    public static <B extends Branch> Cluster<B> bank(Supplier<B> branch) {
        return cluster(4, branch).latency(uniform(ms(1), ms(40))).withoutFields();
    }

    /** How many crowns there really are in a {@link #bank}. */
    public static int moneyInBank() {
        return Branch.total(bank(() -> new Bank(100, 0)).run().nodes());
    }

    /** One channel, with a transfer on each side of the marker. */
    public static Sketch markerDividesChannel() {
        return sketch("The marker divides a channel into before and after", "A", "B")
                .subtitle("A starts with 100 crowns; B has already recorded its own balance")
                .holds("A", "records 70").holds("B", "records 30 in flight")
                .arrow("A", "B", "30 crowns",
                        "These are in neither recorded balance, so B records them as in flight.")
                .arrow("A", "B", "marker", "A records its 70 crowns and sends the marker. "
                        + "B stops recording the channel.")
                .arrow("A", "B", "10 crowns",
                        "These are part of A's recorded 70, so B does not record them.");
    }

    /** The names A, B, C, … for this many branches. */
    public static String[] letters(int branches) {
        return IntStream.range(0, branches).mapToObj(i -> Character.toString('A' + i))
                .toArray(String[]::new);
    }

    /** The crowns in a snapshot, given each branch's recorded balance, or null, and channel. */
    public static <B> int crownsRecorded(List<B> ring, Function<B, Integer> balance,
            Function<B, List<Integer>> channel) {
        return inFlight(ring, channel)
                + ring.stream().map(balance).filter(Objects::nonNull).reduce(0, Integer::sum);
    }

    private static <B> int inFlight(List<B> ring, Function<B, List<Integer>> channel) {
        return ring.stream().map(channel).flatMap(List::stream).reduce(0, Integer::sum);
    }

    /** A snapshot in words, from the same values as {@link #crownsRecorded}. */
    public static <B> String inWords(List<B> ring, Function<B, Integer> balance,
            Function<B, List<Integer>> channel) {
        String[] names = letters(ring.size());
        var parts = new StringJoiner(", ");
        for (int i = 0; i < names.length; i++) {
            String crowns = Objects.toString(balance.apply(ring.get(i)), "not recorded");
            parts.add(names[i] + " has " + crowns);
        }
        return "The snapshot: " + parts + ", in flight " + inFlight(ring, channel)
                + "; total " + crownsRecorded(ring, balance, channel);
    }

    /** A card for each branch of a ring. It reads the fields balance, recorded and channel. */
    public static ClusterView cards(Run<?> run) {
        return run.view().row("balance", "balance").row("recorded balance", "{recorded} | not yet")
                .row("recorded channel", "{channel} | empty")
                .label("Transfer", "{crowns} crowns").subtitle("a ring of branches");
    }

    /** A bank from just before its snapshot on, with the cut and the recorded balances. */
    public static SpaceTime withCut(Run<? extends Branch> run) {
        var records = new ArrayList<Event>(); // at each branch, the start or the first marker
        for (Event e : run.events()) {
            if (!e.kind().runsHandler() || !List.of("Begin", "Marker").contains(e.type())) continue;
            if (records.stream().noneMatch(first -> first.node().equals(e.node()))) records.add(e);
        }
        long from = records.getFirst().time() - ms(10).toNanos();
        long to = run.trace().ofKind(Kind.DELIVER, "Marker").getLast().time() + ms(2).toNanos();
        var picture = run.spaceTime().without(e -> e.kind() == Kind.LOG).between(from, to)
                .cut(records.stream().mapToLong(Event::seq).toArray())
                .labelling(m -> m.has("crowns") ? m.text("crowns") + " crowns" : "marker");
        for (Event e : records) {
            int crowns = run.node(e.node().index()).part().crowns();
            picture = picture.mark(e.seq(), "records " + crowns);
        }
        int total = Branch.total(run.nodes());
        int held = Branch.balances(run.nodes());
        return picture.title("The snapshot finds %d crowns: %d in the branches and %d in flight"
                        .formatted(total, held, total - held))
                .subtitle("the cut joins the points at which the branches record their balances");
    }

    /** A diagram that points at the payments. */
    public static SpaceTime withPayments(Run<?> run) {
        var picture = run.spaceTime().toScale();
        for (Event e : run.trace().ofKind(Kind.SEND, "Transfer")) {
            picture = picture.mark(e.seq(), "pays at " + e.time() / 1_000_000 + " ms");
        }
        return picture;
    }
}
