package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.sketch;

import distsys.Cluster;
import distsys.Run;
import distsys.Sketch;
import distsys.algo.raft.Raft;
import distsys.algo.raft.RaftClient;
import distsys.algo.swim.Memberlist;
import distsys.algo.swim.Options;
import distsys.algo.swim.Swim;
import distsys.model.Client;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.Beliefs;
import distsys.see.StateTimeline;
import distsys.trace.History;
import distsys.trace.Kind;
import distsys.trace.Operation;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The pictures of "memberlist and Serf". */
public final class MemberlistFigures {

    private MemberlistFigures() {}

    /** Runs memberlist with the default settings. */
    public static class Server extends Swim {

        /** A server that considers all members alive. */
        public Server() {
            super(Options.MEMBERLIST);
        }
    }

    /** Six servers in two racks, whose cable is out from 10 s on, for so many seconds. */
    public static Run<Server> split(Supplier<Server> server, int length) {
        return cluster(6, server).seed(1).partition(seconds(10), seconds(10 + length), 0, 1, 2)
                .run(seconds(130));
    }

    private static String aliveAt(Run<Server> run, int server) {
        return run.node(server).alive().stream().map(NodeId::name)
                .collect(Collectors.joining(", ", "alive: ", ""));
    }

    /** What one server of each rack tells Ann at the end of the run. */
    public static Sketch twoAnswers(Run<Server> run) {
        boolean isSplit = !aliveAt(run, 0).equals(aliveAt(run, 3));
        var drawing = sketch(isSplit ? "The cable is back, but Ann has two clusters"
                        : "The cable is back, and Ann has one cluster", "n0", "Ann", "n3")
                .subtitle("a minute after the repair, she asks both racks which servers are alive")
                .icon("Ann", "person").role("n0", "left rack").role("n3", "right rack")
                .arrow("n0", "Ann", aliveAt(run, 0), "n0 lists those that it considers alive.")
                .arrow("n3", "Ann", aliveAt(run, 3), "n3 does the same.");
        return isSplit ? drawing.violation("Ann", "All six are running") : drawing;
    }

    /** Who suspects whom in a run of {@link #split}, with the outcome as its title. */
    public static Beliefs racks(Run<Server> run) {
        boolean isWhole = run.nodes().stream().allMatch(server -> server.alive().size() == 6);
        return run.beliefs()
                .title(isWhole ? "The cable is back, and the racks find each other again"
                        : "The cable is back, but healthy servers are still considered dead")
                .subtitle("All six keep running. A server that does not answer is suspected, and "
                        + "then declared dead. The top slider sets how long the cable is out.");
    }

    /** The messages that are sent from one rack to the other once the cable is back. */
    public static long attempts(Run<Server> run) {
        return run.trace().ofKind(Kind.SEND).stream()
                .filter(e -> e.time() > seconds(70).toNanos())
                .filter(e -> (e.from().index() < 3) != (e.to().index() < 3)).count();
    }

    /** Prints that number, and returns the option of the prediction that it bears out. */
    public static String countAttempts(Run<Server> run) {
        long attempts = attempts(run);
        System.out.println(attempts + " messages are sent from one half to the other after 70 s.");
        return attempts == 0 ? "no server contacts one that it considers dead"
                : "they do, after some minutes";
    }

    /** The columns and the version in each server's field table. */
    public static StateTimeline schemas(Run<?> run) {
        return run.timeline().rows("n0", "n1", "n2", "n3", "n4", "n5")
                .states("{table.names} (version {table.version})")
                .tone("good", "id, price").tone("work", "id, date").tone("wait", "no table")
                .title("The table's columns on each server");
    }

    /** Runs six servers, and draws the worst that any believes about each of n1 to n5. */
    public static StateTimeline accusations(Cluster<Swim> servers) {
        var healthy = IntStream.range(1, 6).mapToObj(NodeId::of).toList();
        var watched = servers;
        for (NodeId who : healthy) {
            watched = watched.probe(who.name(), ms(100),
                    all -> all.stream().mapToInt(s -> s.status(who).ordinal()).max().orElse(0));
        }
        var run = watched.run(seconds(50));
        var bars = run.timeline().rows("n1", "n2", "n3", "n4", "n5");
        for (NodeId who : healthy) {
            double[] worst = run.series(who.name()).values();
            int from = 0;
            for (int to = 1; to <= worst.length; to++) {
                if (to < worst.length && worst[to] == worst[from]) continue;
                String status = List.of("alive", "suspect", "dead").get((int) worst[from]);
                bars = bars.bar(who.name(), ms(100L * from), ms(100L * to), status);
                from = to;
            }
        }
        boolean onlyN0IsSlow = run.nodes().size() == 6 && run.faults().stream()
                .allMatch(fault -> fault instanceof Fault.Slow slow && slow.node() == 0);
        return bars.tone("good", "alive").tone("wait", "suspect").tone("harm", "dead")
                .subtitle((onlyN0IsSlow ? "the five healthy servers" : "five of the servers")
                        + ", and the worst that any server believes about each");
    }

    /** A Serf agent that advertises a service in its metadata, and looks one up in its own list. */
    private static final class Agent extends Memberlist<Object, Void> {

        record Where(String service) {}

        record Here(NodeId server) {}

        private String service;

        @Override protected void begin() {
            if (id().index() == 0) service = "db";
        }

        @Override protected Object meta() {
            return service;
        }

        @Override protected void hear(NodeId from, Object msg) {
            if (msg instanceof String name) {
                service = name;
                update();
            }
            if (msg instanceof Where(String name)) {
                var server = alive().reversed().stream().filter(s -> name.equals(meta(s)))
                        .findFirst();
                send(from, new Here(server.orElse(null)));
            }
        }
    }

    private static void tenTimes(Client client, Runnable lookUp) {
        client.pause(seconds(20));
        for (int i = 0; i < 10; i++) {
            lookUp.run();
            client.pause(seconds(1));
        }
    }

    private static void askAgent(Client client, int agent) {
        tenTimes(client, () -> client.call(client.node(agent), new Agent.Where("db"), ms(500)));
    }

    private static void readCatalogue(Client client) {
        var catalogue = new RaftClient(client, 5);
        tenTimes(client, () -> catalogue.get("db"));
    }

    /** Ann and Bob ask Serf's agents for a service that has moved at 15 s. */
    public static History withSerf(Fault fault) {
        return cluster(5, Agent::new).seed(1).fault(fault)
                .client("Ann", ann -> askAgent(ann, 1))
                .client("Bob", bob -> askAgent(bob, 2))
                .client("ops", ops -> {
                    ops.pause(seconds(15));
                    ops.tell(ops.node(3), "db");
                })
                .withoutFields().run(seconds(40)).history();
    }

    /** The same with a catalogue that Raft keeps. */
    public static History withConsul(Fault fault) {
        return cluster(5, Raft::new).seed(1).fault(fault)
                .client("Ann", MemberlistFigures::readCatalogue)
                .client("Bob", MemberlistFigures::readCatalogue)
                .client("ops", ops -> {
                    var catalogue = new RaftClient(ops, 5);
                    catalogue.put("db", "n0");
                    ops.pause(seconds(15));
                    catalogue.put("db", "n3");
                })
                .withoutFields().run(seconds(40)).history(Raft.NotLeader.class);
    }

    /** How many answers a client gets, and which. */
    public static String told(History history, String who) {
        var answers = history
                .only(o -> o.process().equals(who) && o.outcome() == Operation.Outcome.OK)
                .operations();
        if (answers.isEmpty()) return "no answer";
        var different = answers.stream().map(o -> "" + o.output()).distinct().toList();
        return answers.size() + " answers " + different;
    }
}
