package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.exponential;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;

import distsys.Cluster;
import distsys.Run;
import distsys.algo.dynamo.Seen;
import distsys.algo.dynamo.Server.Get;
import distsys.algo.dynamo.Server.GetOk;
import distsys.algo.dynamo.Server.Put;
import distsys.algo.dynamo.Server.PutOk;
import distsys.algo.dynamo.Version;
import distsys.algo.store.Answer;
import distsys.algo.store.Ask;
import distsys.algo.store.LastWriter;
import distsys.algo.store.Step;
import distsys.model.Client;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** The named servers and the scripted clients of "Dynamo and Cassandra". */
public final class DynamoShop {

    /** The first server. */
    public static final int A = 0;
    /** The second server. */
    public static final int B = 1;
    /** The third server. */
    public static final int C = 2;
    /** The first client of three servers. */
    public static final int PHONE = 3;
    /** The second client of five servers. */
    public static final int BOB = 6;
    /** The value that Ann first writes to x. */
    public static final long FIRST = 1;
    /** The value that she writes next. */
    public static final long SECOND = 2;

    private DynamoShop() {}

    /** The servers A, B and C, 2 ms apart. */
    public static Cluster<Node<?>> three(Supplier<Node<?>> server) {
        return cluster(3, server).names("A", "B", "C").latency(constant(ms(2)));
    }

    /** The servers A to E, 2 ms apart. */
    public static Cluster<Node<?>> five(Supplier<Node<?>> server) {
        return cluster(5, server).names("A", "B", "C", "D", "E").latency(constant(ms(2)));
    }

    /** Reads the cart through this server. */
    public static GetOk read(Client c, int server) {
        return (GetOk) c.call(c.node(server), new Get(1, "cart"), seconds(1));
    }

    /** Writes the cart through this server, and returns the new version. */
    public static Version write(Client c, int server, Object value, Seen context) {
        var put = new Put(1, "cart", value, context);
        return ((PutOk) c.call(c.node(server), put, seconds(1))).version();
    }

    /** The union of all versions of the cart. */
    private static Set<String> items(GetOk found) {
        var all = new TreeSet<String>();
        for (Version version : found.versions()) {
            for (Object item : (List<?>) version.value()) all.add((String) item);
        }
        return all;
    }

    /** Reads the cart, and then writes it: "+book" adds a book, and "-book" removes it. */
    public static void change(Client c, int server, String how) {
        GetOk found = read(c, server);
        Set<String> cart = items(found);
        if (how.startsWith("+")) {
            cart.add(how.substring(1));
        } else {
            cart.remove(how.substring(1));
        }
        c.log("wrote " + write(c, server, List.copyOf(cart), found.seen()).value());
    }

    /** Reads the cart, and logs its items. */
    public static void look(Client c, int server) {
        c.log("sees " + items(read(c, server)));
    }

    /** Writes a cart with one item, without reading first. */
    public static void put(Client c, int server, String item) {
        write(c, server, List.of(item), Seen.NONE);
        c.log("write acknowledged");
    }

    /** The same run, with the first write's two Store messages delayed by so many milliseconds. */
    public static Run<Node<?>> slowStores(Run<Node<?>> run, int delay) {
        var stores = run.trace().ofKind(Kind.SEND, "Store").stream().limit(2).toList();
        Run<Node<?>> slowed = run;
        for (Event store : stores) slowed = slowed.delaying(store.seq(), ms(delay));
        return slowed;
    }

    /** Makes a server from N, R and W. */
    @FunctionalInterface
    public interface Servers {
        /** A new server with this setting. */
        Node<?> make(int n, int r, int w);
    }

    /** Keeps reading and writing through one server, and counts reads that return siblings. */
    public static final class Updater extends Node<Object> {

        record Next() {}

        private final int server;
        private final int pause;
        private int reads;
        private int conflicts;

        /** @param pause the mean time between updates, in milliseconds */
        public Updater(int server, int pause) {
            this.server = server;
            this.pause = pause;
        }

        /** The number of reads that were answered. */
        public int reads() {
            return reads;
        }

        /** How many of them returned siblings. */
        public int conflicts() {
            return conflicts;
        }

        @Override protected void start() {
            after(random().exponential(ms(pause)), new Next());
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Next) {
                send(members().get(server), new Get(0, "cart"));
                after(seconds(1), new Next()); // to try again if there is no response
            } else if (msg instanceof GetOk found) {
                reads++;
                if (found.versions().size() > 1) conflicts++;
                send(from, new Put(0, "cart", reads, found.seen()));
            } else {
                start();
            }
        }
    }

    /** The percentage of reads with siblings, if two updaters are apart so long in every 30 s. */
    public static double conflicts(Servers servers, int pause, int cutSeconds) {
        var shop = five(() -> servers.make(3, 2, 2))
                .with(1, () -> new Updater(A, pause)).with(1, () -> new Updater(B, pause));
        int length = Math.max(90, pause / 2); // seconds: enough for about 1,000 reads
        for (int t = 0; t < length && cutSeconds > 0; t += 30) {
            // Cuts off A, D and the first client.
            shop = shop.partition(seconds(t), seconds(t + Math.min(cutSeconds, 29)), A, 3, 5);
        }
        var clients = shop.latency(exponential(ms(1), ms(4))).withoutFields().run(seconds(length))
                .nodesOf(Updater.class);
        int conflicts = clients.stream().mapToInt(Updater::conflicts).sum();
        int reads = clients.stream().mapToInt(Updater::reads).sum();
        return Math.round(1000.0 * conflicts / reads) / 10.0;
    }

    /** Two servers on which the last writer wins, whose clocks may differ by so many ms. */
    public static Cluster<LastWriter> twoClocks(int skew) {
        return cluster(2, () -> new LastWriter(2)).skew(ms(skew)).until(seconds(1));
    }

    private static Answer ask(Client c, int server, Step step) {
        return (Answer) c.call(c.node(server), new Ask(1, List.of(step)), seconds(1));
    }

    /** Writes x through one of those two servers. */
    public static void setX(Client c, int server, long value) {
        ask(c, server, Step.write("x", value));
    }

    /** Reads x through one of those two servers. */
    public static Object getX(Client c, int server) {
        return ask(c, server, Step.read("x")).steps().getFirst().value();
    }
}
