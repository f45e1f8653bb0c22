package distsys.run.explore.search;

import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.Script;
import distsys.run.explore.Asker;
import distsys.run.explore.Refused;
import distsys.run.explore.moves.Model;
import distsys.trace.Sides;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Which links may be cut while the network settles. The servers fall apart in two groups, in every way if they are at most
 * {@value #DIVIDED}, else one server is alone; or nothing reaches one server, which itself is heard: so what it asks for is done and the
 * answers are lost. Clients reach everybody, always.
 */
public final class Cuts {

    /** More servers than this fall apart in too many ways. */
    private static final int DIVIDED = 5;
    /** Nodes that a set of bits has room for. */
    private static final int MOST = Long.SIZE;

    /** What the nodes of {@code from} send, those of {@code to} do not get; and the other way round, unless {@code oneWay}. */
    private record Cut(List<Integer> from, List<Integer> to, boolean oneWay, String words) {}

    private final List<NodeId> ids;
    private final List<Cut> all = new ArrayList<>();
    /** By cut and sender: whom its messages do not reach, as bits. */
    private final long[][] blocked;
    private final boolean[] clients;
    /** By cut, the node that nothing reaches although it is heard; -1 if there is none. */
    private final int[] deaf;

    /** The cuts that this model's scope allows. @param start a start state, which tells clients from servers */
    static Cuts of(Model model, int[] start) {
        if (model.scope.cuts() == 0) return new Cuts(model.ids, List.of());
        var servers = IntStream.range(0, model.ids.size()).filter(i -> !isClient(model.placeOf(start[i]).local.node));
        return new Cuts(model.ids, servers.boxed().toList());
    }

    /** No network lies between a client and the other nodes. */
    private static boolean isClient(Object node) {
        return node instanceof Asker || node instanceof Script;
    }

    /** @param servers the nodes that are no clients, by index */
    private Cuts(List<NodeId> ids, List<Integer> servers) {
        if (ids.size() > MOST) throw new Refused("settling() is for at most " + MOST + " nodes, and these are " + ids.size());
        this.ids = ids;
        clients = new boolean[ids.size()];
        for (int i = 0; i < clients.length; i++) clients[i] = !servers.contains(i);
        int n = servers.size();
        if (n > 1) {
            for (int group = 1; group < 1 << Math.min(n, DIVIDED) - 1; group++) if (n <= DIVIDED) divide(servers, group);
            if (n > DIVIDED) for (int alone : servers) apart(List.of(alone), without(servers, List.of(alone)));
            for (int node : servers) {
                List<Integer> deaf = List.of(node);
                all.add(new Cut(without(servers, deaf), deaf, true, "nothing reaches " + ids.get(node)));
            }
        }
        deaf = all.stream().mapToInt(c -> c.oneWay ? c.to.getFirst() : -1).toArray();
        blocked = new long[all.size()][ids.size()];
        for (int c = 0; c < all.size(); c++) {
            for (int a : all.get(c).from) {
                for (int b : all.get(c).to) {
                    blocked[c][a] |= 1L << b;
                    if (!all.get(c).oneWay) blocked[c][b] |= 1L << a;
                }
            }
        }
    }

    /** @param group as bits; the last server is never in it, so no division comes twice */
    private void divide(List<Integer> servers, int group) {
        var inside = new ArrayList<Integer>();
        for (int i = 0; i < servers.size(); i++) if ((group >> i & 1) == 1) inside.add(servers.get(i));
        List<Integer> others = without(servers, inside);
        if (inside.size() <= others.size()) apart(inside, others); else apart(others, inside);
    }

    private void apart(List<Integer> some, List<Integer> others) {
        String words = some.size() == 1 ? names(some) + " is cut off" : names(some) + " are cut off from " + names(others);
        all.add(new Cut(some, others, false, words));
    }

    private static List<Integer> without(List<Integer> servers, List<Integer> some) {
        return servers.stream().filter(s -> !some.contains(s)).toList();
    }

    private String names(List<Integer> nodes) {
        return String.join(" ", listed(nodes));
    }

    private List<String> listed(List<Integer> nodes) {
        return nodes.stream().map(i -> ids.get(i).name()).toList();
    }

    /** How many there are. */
    int size() {
        return all.size();
    }

    /**
     * Whether this cut parts two nodes between which a message would pass. Nor does it matter that one is heard who has nothing to say:
     * with what reaches it, it is cut off.
     *
     * @param first  at which node the step begins; -1 if at several
     * @param passed by sender, whom its messages would reach, as bits
     */
    boolean matters(int cut, int first, long[] passed) {
        if (deaf[cut] >= 0 && first >= 0 && first != deaf[cut] && !isAsked(deaf[cut], passed)) return false;
        long[] blocked = this.blocked[cut];
        for (int i = 0; i < passed.length; i++) if ((blocked[i] & passed[i]) != 0) return true;
        return false;
    }

    /** Whether a client's message reaches this node. */
    private boolean isAsked(int node, long[] passed) {
        for (int i = 0; i < passed.length; i++) if (clients[i] && (passed[i] >> node & 1) == 1) return true;
        return false;
    }

    boolean blocks(int cut, int from, int to) {
        return (blocked[cut][from] >> to & 1) == 1;
    }

    /** {@code n0 is cut off}. */
    String words(int cut) {
        return all.get(cut).words;
    }

    /** The same as a plan of faults has it. */
    public Fault.Cut fault(int cut, long at, Long until) {
        Cut c = all.get(cut);
        return new Fault.Cut(Duration.ofNanos(at), until == null ? null : Duration.ofNanos(until), c.from, c.to, c.oneWay);
    }

    /** Whom it separates. */
    public Sides sides(int cut) {
        Cut c = all.get(cut);
        return Sides.of(listed(c.from), listed(c.to), c.oneWay);
    }
}
