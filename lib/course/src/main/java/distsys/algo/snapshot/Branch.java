package distsys.algo.snapshot;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * A branch of a bank. It sends crowns to others at random moments, and helps to take a picture of the whole bank: how, a subclass says.
 * Channels must deliver in the order of sending and lose nothing. Chandy and Lamport 1985, section 3.
 */
public abstract class Branch extends Node<Object> {

    /** Asks the branch that gets it for a snapshot. The first branch sends it to itself; others may be sent it by anybody. */
    public record Begin() {}

    private record Pay() {}
    private record Transfer(int crowns) {}
    private record Marker() {}

    /** When the first branch is asked for a picture: in the midst of the transfers. */
    private static final Duration BEGIN = Duration.ofMillis(100);
    private static final int LONGEST_GAP_MILLIS = 20;

    private int balance, paymentsLeft;

    private Part part;

    /**
     * What a branch has put into the picture.
     *
     * @param crowns   its own; -1 if it has not said yet
     * @param underWay by channel what was on its way to this branch
     * @param finished how often it said that its part is complete
     */
    public record Part(int crowns, TreeMap<NodeId, List<Integer>> underWay, int finished) {}

    /** A branch with 100 crowns, which makes 20 transfers. */
    protected Branch() {
        this(100, 20);
    }

    /** A branch that holds {@code balance} crowns and makes {@code payments} transfers, if it has the money. */
    protected Branch(int balance, int payments) {
        if (balance < 0) throw new IllegalArgumentException("a branch cannot begin with debts: " + balance);
        this.balance = balance;
        this.paymentsLeft = payments;
        part = new Part(-1, new TreeMap<>(), 0);
    }

    // ------------------------------------------------------------------ you write

    /** Somebody asks this branch for a picture of the whole bank. */
    protected abstract void begin();

    /** A marker has come from this branch. */
    protected abstract void marker(NodeId from);

    /** So many crowns have come from this branch. They are in {@link #balance} already. */
    protected abstract void money(NodeId from, int crowns);

    /** A message of your own has come. */
    protected void heard(NodeId from, Object message) {
        throw new IllegalArgumentException("a branch does not understand " + message);
    }

    // ------------------------------------------------------------------ you call

    /** What this branch has now. */
    protected final int balance() {
        return balance;
    }

    /** All other branches; there is a channel to and from each of them. */
    protected final List<NodeId> others() {
        return peers();
    }

    /** Puts what this branch has now into the picture. */
    protected final void keepBalance() {
        part = new Part(balance, part.underWay, part.finished);
        log("puts " + balance + " into the picture");
    }

    /** Puts crowns into the picture that were on their way from this branch. */
    protected final void keepUnderWay(NodeId from, int crowns) {
        part.underWay.computeIfAbsent(from, _ -> new ArrayList<>()).add(crowns);
        log("and " + crowns + " on their way from " + from);
    }

    /** Sends a marker to every other branch. */
    protected final void sendMarkers() {
        broadcast(new Marker());
    }

    /** This branch's part of the picture is complete. */
    protected final void finish() {
        part = new Part(part.crowns, part.underWay, part.finished + 1);
        log("is ready");
    }

    // ------------------------------------------------------------------ the bank

    @Override protected final void start() {
        if (paymentsLeft > 0) payLater();
        if (id().index() == 0) after(BEGIN, new Begin());
    }

    @Override protected final void receive(NodeId from, Object message) {
        switch (message) {
            case Pay() -> pay();
            case Begin() -> begin();
            case Marker() -> marker(from);
            case Transfer(int crowns) -> {
                balance += crowns;
                money(from, crowns);
            }
            default -> heard(from, message);
        }
    }

    private void pay() {
        if (balance > 0) {
            int amount = 1 + random().nextInt(balance);
            balance -= amount;
            NodeId to = anyPeer();
            send(to, new Transfer(amount));
        }
        if (--paymentsLeft > 0) payLater();
    }

    private void payLater() {
        after(ms(1 + random().nextInt(LONGEST_GAP_MILLIS)), new Pay());
    }

    // ------------------------------------------------------------------ the picture

    /** What this branch has put into the picture. */
    public final Part part() {
        return part;
    }

    /** Whether every branch has said that its part is complete. */
    public static boolean isComplete(List<? extends Branch> bank) {
        return bank.stream().allMatch(b -> b.part().finished > 0);
    }

    /** All crowns in the picture: those of the branches, and those on their way. */
    public static int total(List<? extends Branch> bank) {
        return balances(bank) + bank.stream().flatMap(b -> b.part().underWay.values().stream()).flatMap(List::stream)
                .mapToInt(crowns -> crowns).sum();
    }

    /** The crowns of the branches alone: what a picture without channels would show. */
    public static int balances(List<? extends Branch> bank) {
        return bank.stream().mapToInt(b -> Math.max(0, b.part().crowns)).sum();
    }
}
