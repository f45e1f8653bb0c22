package distsys.figures;

import static distsys.Lab.chart;
import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.micros;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.sketch;

import distsys.Cluster;
import distsys.LogBook;
import distsys.Run;
import distsys.Sketch;
import distsys.algo.raft.Options;
import distsys.algo.raft.Raft;
import distsys.algo.raft.RaftClient;
import distsys.model.Client;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.Chart;
import distsys.see.StateTimeline;
import distsys.trace.Kind;
import distsys.trace.Operation;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The pictures of "Raft in the wild". */
public final class RealRaftFigures {

    private RealRaftFigures() {}

    /** Raft with reads outside the log. Its timers make n0 the first leader, and n2 the second. */
    public static class Server extends Raft {

        private Object db;

        /** A server that appends a no-op when it wins. */
        public Server() {
            super(Options.PAPER.withNoOp(true).withElectionTimeout(ms(400), ms(600)));
        }

        @Override protected void start() {
            if (id().index() == 0) receive(id(), new Election());
        }

        @Override protected void receive(NodeId from, Msg msg) {
            if (msg instanceof Get) {
                read(from);
            } else {
                super.receive(from, msg);
            }
            if (msg instanceof AppendEntries && id().index() == 2) after(ms(150), new Election());
            db = stateMachine().get("db");
        }

        /** A client asks for the key db. */
        protected void read(NodeId client) {
            answer(client);
        }

        /** Sends the client this server's value. */
        protected void answer(NodeId client) {
            send(client, new Value(db));
        }
    }

    /** A client that sends one request, at this many ms, to the server with this number. */
    public static Consumer<Client> sends(int at, int to, Object request) {
        return c -> {
            c.pause(ms(at));
            c.call(c.node(to), request, seconds(9));
        };
    }

    /** Three servers, with db = old. */
    public static Cluster<Node<?>> shop(Supplier<Server> server) {
        return cluster(3, server).latency(constant(ms(10)))
                .client("setup", sends(20, 0, new Raft.Put("db", "old")));
    }

    /** While n0 is cut off, Ann writes db = new. Bob asks this server, at this many ms. */
    public static Run<?> move(Supplier<Server> server, int asked, int at) {
        return shop(server)
                .fault(new Fault.Cut(ms(110), seconds(9), List.of(0), List.of(1, 2), false))
                .client("Ann", sends(280, 2, new Raft.Put("db", "new")))
                .client("Bob", sends(at, asked, new Raft.Get("db")))
                .run(ms(Math.max(480, at + 145)));
    }

    /** What Bob is told, as a title. */
    public static String ending(Run<?> run) {
        return run.trace().ofKind(Kind.DELIVER, "Value").stream().findFirst()
                .map(e -> "Bob is sent to the " + e.message().text("value") + " database")
                .orElse("Bob gets no address");
    }

    /** Each server's db and role, without Raft's own messages. */
    public static StateTimeline bars(Run<?> run) {
        long asked = run.trace().ofKind(Kind.SEND, "Get").stream().findFirst()
                .map(e -> e.time() / 1_000_000).orElse(270L);
        boolean isAfterWrite = run.trace().ofKind(Kind.DELIVER, "Ok").stream()
                .anyMatch(e -> e.node().name().equals("Ann") && e.time() <= asked * 1_000_000);
        return run.timeline().rows("Bob", "n0", "n1", "n2", "Ann").states("db = {db} · {role}")
                .between(ms(Math.min(270, asked)), ms(Math.max(430, asked + 50)))
                .message("Put", "write {value}").message("Ok", "done")
                .message("Get", "db?").message("Value", "it is {value}")
                .message("ConfirmLeader", "confirm?").message("LeaderConfirmed", "yes")
                .message("NotLeader", "not leader")
                .tone("wait", "db = old").tone("good", "db = new", "it is new")
                .tone(isAfterWrite ? "harm" : "wait", "it is old").title(ending(run))
                .subtitle("each server's db and role; "
                        + "n0 is cut off in term 1, and the others move on to term 2");
    }

    /** Bob asks the leader that has been replaced. */
    public static StateTimeline bobReadsTheOldAddress() {
        return bars(move(Server::new, 0, 380)).between(ms(80), ms(480))
                .violation(e -> e.type().equals("Value"), "a stale read");
    }

    /** What a store such as etcd is for. */
    public static Sketch everyoneAsksTheStore() {
        return sketch("The shop cannot find its database without the store", "Ann web", "store db")
                .icon("Ann", "person").icon("db", "disk")
                .role("store", "five Raft servers").role("web", "web server")
                .role("db", "database")
                .arrow("Ann", "store", "db = new", "Ann records that the database has moved.")
                .arrow("web", "store", "db?", "A web server starts, and looks up the address.")
                .arrow("web", "db", "save order", "Only then can it take orders.");
    }

    static Duration[][] oneWay(int[][] trips) {
        return Stream.of(trips).map(row -> IntStream.of(row)
                .mapToObj(trip -> micros(500L * trip)).toArray(Duration[]::new))
                .toArray(Duration[][]::new);
    }

    /** The library's ReadIndex, for a lesson that has not built its own yet. */
    private static Raft confirming() {
        return new Raft(Options.PAPER.withNoOp(true).withReads(Options.Reads.READ_INDEX)
                .withElectionTimeout(ms(400), ms(600))) {
            @Override protected void start() {
                if (id().index() == 0) receive(id(), new Election());
            }
        };
    }

    /** How many ms a client in this city waits for each way to read, while A leads. */
    public static double[] readTimes(int[][] trips, char city) {
        var lookup = new Raft.Get("db");
        return new double[] {waitFor(trips, lookup, Server::new, city, city),
                waitFor(trips, lookup, Server::new, city, 'A'),
                waitFor(trips, lookup, RealRaftFigures::confirming, city, 'A')};
    }

    /**
     * How many ms a request from one of the cities A to E to another takes while A leads, or NaN.
     *
     * @param trips the round-trip times between the cities, in ms
     * @param down the cities whose servers have crashed
     */
    public static double waitFor(int[][] trips, Object request, Supplier<? extends Raft> server,
                                 char from, char to, char... down) {
        var cities = cluster(5, server).latency(constant(ms(0))).withoutFields()
                .client("client", sends(900, to - 'A', request))
                .distances(oneWay(trips), 0, 1, 2, 3, 4, from - 'A');
        for (char city : down) cities = cities.crash(city - 'A', ms(800));
        var call = cities.run(seconds(2)).orThrow().history().operations().getLast();
        return call.isOk() ? (call.returnedAt() - call.calledAt()) / 1e6 : Double.NaN;
    }

    /** Adds a client that writes all the time, and a probe of the highest term. */
    public static Cluster<Node<?>> withWriter(Cluster<Raft> servers) {
        int size = servers.run(ms(1)).nodes().size();
        return servers.withoutFields().client("client", c -> {
            c.pause(ms(900));
            var store = new RaftClient(c, size);
            for (int i = 1; true; i++) {
                store.put("x", i);
                c.pause(ms(10));
            }
        }).probe("term", ms(100), nodes -> nodes.stream()
                .mapToInt(node -> node instanceof Raft server ? server.term() : 0).max().orElse(0));
    }

    private static Stream<LogBook.Line> wins(Run<?> run) {
        return run.logBook().lines().stream()
                .filter(line -> line.text().startsWith("leader of term"));
    }

    /** The winner of each election. */
    public static List<String> winners(Run<?> run) {
        return wins(run).map(LogBook.Line::node).toList();
    }

    /** How many leaders are elected after the first. */
    public static int reelections(Run<?> run) {
        return Math.max(0, winners(run).size() - 1);
    }

    /** The longest time between two acknowledged writes, in ms. */
    public static double longestGap(Run<?> run) {
        long[] times = run.history().operations().stream().filter(Operation::isOk)
                .mapToLong(Operation::returnedAt).toArray();
        return IntStream.range(1, times.length).mapToDouble(i -> (times[i] - times[i - 1]) / 1e6)
                .max().orElse(Double.NaN);
    }

    /** The highest term over time, with one line for each of these runs. */
    public static Chart termChart(Map<String, Run<?>> runs) {
        var terms = chart("The highest term while one server's cable is loose")
                .x("time (s)").y("term");
        runs.forEach((name, run) -> {
            var series = run.series("term");
            double[] times = Arrays.stream(series.times()).mapToDouble(t -> t / 1e9).toArray();
            terms.line(name, times, series.values())
                    .number(name, "%d re-elections, longest wait %.0f ms"
                            .formatted(reelections(run), longestGap(run)));
        });
        return terms;
    }

    /** The option of the prediction that this run bears out. */
    public static String howOften(Run<?> run) {
        int times = reelections(run);
        return switch (times) {
            case 0 -> "never: n0 is not needed";
            case 1 -> "once";
            default -> 2 * times < run.faults().size() ? times + " times"
                    : "about once each time n0 comes back";
        };
    }

    /** How soon after this moment a leader is elected, in words. */
    public static String nextLeader(Run<?> run, Duration since) {
        long from = since.toNanos();
        return wins(run).filter(line -> line.time() > from).findFirst()
                .map(line -> "a new leader after %.0f ms".formatted((line.time() - from) / 1e6))
                .orElse("no new leader within %.0f s".formatted((run.trace().end() - from) / 1e9));
    }

    /** The number of the server that leads the latest term, as one side of a partition. */
    public static <N> List<Integer> latestLeader(List<? extends N> servers,
                                                 ToIntFunction<N> leads) {
        return List.of(IntStream.range(0, servers.size()).boxed()
                .max(Comparator.comparing(i -> leads.applyAsInt(servers.get(i)))).orElseThrow());
    }
}
