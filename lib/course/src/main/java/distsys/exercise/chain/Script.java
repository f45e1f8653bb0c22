package distsys.exercise.chain;

import distsys.algo.chain.ChainServer.NewChain;
import distsys.algo.chain.ChainServer.Read;
import distsys.algo.chain.ChainServer.Reply;
import distsys.algo.chain.ChainServer.Write;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** What the master and two clients do in one run, and which faults strike. Times are in milliseconds. */
final class Script {

    /** How long the servers have to finish their work. */
    static final int PATIENCE = 1_000;
    private static final int CLIENTS = 2;
    /** Repeated updates show on a key that is written often. A missing update shows on a key that is written only once. */
    private static final String HOT = "x";

    /** A request. Its number is also the value that it writes, so a read tells which write it saw. */
    record Call(int number, int at, int client, boolean writes, String key) {}

    /** The master tells every server and client of a new chain. */
    record Announcement(int at, List<NodeId> chain) {}

    final int servers;
    /** In the order of their numbers, which begin with 1. */
    final List<Call> calls = new ArrayList<>();
    /** In the order of time. The first is the chain with which the run begins. */
    final List<Announcement> announcements = new ArrayList<>();
    final List<Fault> faults = new ArrayList<>();
    /** When the last request has been sent and the last fault is over. */
    int quiet;

    private Script(int servers) {
        this.servers = servers;
        announcements.add(new Announcement(0, IntStream.range(0, servers).mapToObj(NodeId::of).toList()));
    }

    /** Crashes at any time, with or without traffic after them, and some slow links. */
    static Script mixed(Keyed draws, int servers, int length) {
        var script = new Script(servers);
        int at = script.traffic(draws, 0, length) - draws.nextInt(10);
        if (draws.chance(0.5)) script.hold(at - 15, at + 50, draws.nextInt(servers));
        for (int left = 1 + draws.nextInt(servers - 1); left > 0; left--) {
            int victim = script.anySurvivor(draws);
            if (draws.chance(0.4)) script.hold(at - 10, at + 150, victim);
            int told = script.crash(victim, at, 1 + draws.nextInt(20));
            if (draws.chance(0.3)) script.clog(told, told + 40, servers, List.of(script.anySurvivor(draws)));
            script.watch(draws, told);
            if (draws.chance(0.5)) script.traffic(draws, at + draws.nextInt(30), length / 2);
            at += draws.nextInt(40);
        }
        return script.readBack();
    }

    /** Each crash interrupts the repair of the one before, and no later write covers up what the repair has left undone. */
    static Script cascade(Keyed draws, int servers, int length) {
        var script = new Script(servers);
        int at = script.traffic(draws, 0, length) + 12;
        for (int left = 2 + draws.nextInt(servers - 2); left > 0; left--) {
            List<NodeId> chain = script.survivors();
            boolean inTheMiddle = chain.size() > 2 && draws.chance(0.4);        // the hardest repair gets more than its share
            int victim = inTheMiddle ? chain.get(1 + draws.nextInt(chain.size() - 2)).index() : script.anySurvivor(draws);
            script.hold(at - 10 - draws.nextInt(30), draws.chance(0.5) ? at + 200 : 10 * PATIENCE, victim);
            int told = script.crash(victim, at, 1);
            script.watch(draws, told);
            if (draws.chance(0.7)) at = told + draws.nextInt(15);
        }
        return script.readBack();
    }

    /** The head crashes between two writes, while no message is in flight. */
    static Script idleHead() {
        var script = new Script(3);
        script.call(10, 0, true, HOT);
        script.call(script.crash(0, 80, 10) + 30, 1, true, HOT);
        return script.readBack();
    }

    /** Two updates are sent to a server that has crashed. */
    static Script lostUpdates(int victim) {
        var script = new Script(3);
        script.call(10, 0, true, HOT);
        script.call(25, 1, true, "y");
        script.crash(victim, 5, 60);
        return script.readBack();
    }

    /** A crashed server's update reaches the tail after a newer write to the same key. */
    static Script lateUpdate() {
        var script = new Script(3);
        script.hold(0, 170, 1);
        script.call(10, 0, true, HOT);
        script.call(script.crash(1, 50, 10) + 50, 1, true, HOT);
        return script.readBack();
    }

    /** An Ack is lost with n1, and no later write makes up for it. */
    static Script lostAck(int servers) {
        var script = new Script(servers);
        script.clog(0, 10 * PATIENCE, 1, List.of(0));
        script.call(10, 0, true, HOT);
        script.crash(1, 80, 10);
        return script.readBack();
    }

    /** The cases that random faults reach too seldom. */
    static List<Script> rare(Keyed draws) {
        return List.of(loses(draws, 4, 0, 4, 0), loses(draws, 4, 0, 4, 2), loses(draws, 4, 2, 4, 2), loses(draws, 5, 0, 5, 2),
                loses(draws, 4, 0, 2, 3), bothNeighbours(draws, 0), bothNeighbours(draws, 30), late(draws, 0), late(draws, 3), backlog());
    }

    /** n1 loses all that it sends to one neighbour, and crashes; in a chain of five, so does n3. One other link is slow. */
    private static Script loses(Keyed draws, int servers, int neighbour, int slowFrom, int slowTo) {
        var script = new Script(servers);
        script.clog(0, 10 * PATIENCE, 1, List.of(neighbour));
        script.traffic(draws, 0, 8);
        script.watch(draws, script.crash(1, 120, 1));
        if (servers == 5) script.crash(3, 120, 1);
        script.clog(0, 180, slowFrom, List.of(slowTo));
        return script.readBack();
    }

    /** The second server becomes the head, and loses its successor at the same time or a little later. */
    private static Script bothNeighbours(Keyed draws, int gap) {
        var script = new Script(4);
        script.hold(0, 10 * PATIENCE, 2);
        script.traffic(draws, 0, 8);
        script.crash(0, 70, 1);
        script.watch(draws, script.crash(2, 70 + gap, 1));
        return script.readBack();
    }

    /** A crashed server's messages arrive after newer ones. Then n1 crashes, and a second repair depends on what they have left. */
    private static Script late(Keyed draws, int victim) {
        var script = new Script(4);
        script.hold(0, 250, victim);
        script.clog(0, 10 * PATIENCE, 1, List.of(0));
        script.traffic(draws, 0, 8);
        script.traffic(draws, script.crash(victim, 120, 1) + 10, 8);
        script.crash(1, 300, 1);
        return script.readBack();
    }

    /** As many writes as the text allows pile up before a crashed server. Then the tail crashes just as they are passed on. */
    private static Script backlog() {
        var script = new Script(4);
        for (int i = 0; i < 300; i++) script.call(5 + i / 10, i % CLIENTS, true, "k" + i);
        script.crash(3, script.crash(1, 1, 60), 60);
        return script.readBack();
    }

    /** Requests a few milliseconds apart, most of them writes; returns the time of the last. */
    private int traffic(Keyed draws, int from, int requests) {
        int at = from + 10;
        for (int i = 0; i < requests; i++) {
            at += draws.nextInt(6);
            boolean writes = i == 0 || draws.chance(0.8);
            call(at, draws.nextInt(CLIENTS), writes, writes && draws.chance(0.4) ? "k" + (calls.size() + 1) : HOT);
        }
        return at;
    }

    /** Reads while a repair is under way, because a wrong value may be visible for only a moment. */
    private void watch(Keyed draws, int told) {
        for (int at = told; at < told + 20; at += 2) call(at, draws.nextInt(CLIENTS), false, HOT);
    }

    private void call(int at, int client, boolean writes, String key) {
        calls.add(new Call(calls.size() + 1, at, client, writes, key));
        quiet = Math.max(quiet, at);
    }

    /** Ends the script with a read of every key. */
    private Script readBack() {
        int at = quiet + 100;
        for (String key : calls.stream().map(Call::key).distinct().toList()) call(at, 0, false, key);
        return this;
    }

    /** Returns when the master announces the crash. If an announcement is due by then, one message reports both crashes. */
    private int crash(int victim, int at, int noticedAfter) {
        faults.add(new Fault.Crash(Duration.ofMillis(at), null, victim));
        List<NodeId> rest = survivors().stream().filter(server -> server.index() != victim).toList();
        int told = at + noticedAfter;
        if (announcements.getLast().at() > at) told = announcements.removeLast().at();
        announcements.add(new Announcement(told, rest));
        return told;
    }

    /** Holds back what this server sends to the other servers. */
    private void hold(int from, int until, int server) {
        clog(Math.max(0, from), until, server, IntStream.range(0, servers).filter(other -> other != server).boxed().toList());
    }

    private void clog(int from, int until, int sender, List<Integer> receivers) {
        faults.add(new Fault.Clog(Duration.ofMillis(from), Duration.ofMillis(until), List.of(sender), receivers));
        if (until < PATIENCE) quiet = Math.max(quiet, until);       // a longer one stands for messages that died with their sender
    }

    private int anySurvivor(Keyed draws) {
        return survivors().get(draws.nextInt(survivors().size())).index();
    }

    List<NodeId> survivors() {
        return announcements.getLast().chain();
    }

    /** The master, which comes right after the servers, and then the clients. */
    Node<Object> actor(int number) {
        return number == 0 ? new Master(this) : new User(this, number - 1);
    }

    private static final class Master extends Node<Object> {
        private final transient Script script;

        Master(Script script) {
            this.script = script;
        }

        @Override protected void start() {
            script.announcements.stream().skip(1).forEach(news -> after(ms(news.at()), new NewChain(news.chain())));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (!from.equals(id()) || !(message instanceof NewChain news)) throw new IllegalArgumentException("not for the master");
            news.servers().forEach(server -> send(server, news));
            for (int client = 0; client < CLIENTS; client++) send(new NodeId(script.servers + 1 + client, "c" + (client + 1)), news);
        }
    }

    private static final class User extends Node<Object> {
        private record Next(int request) {}

        private final transient Script script;
        private final int number;
        private List<NodeId> chain;

        User(Script script, int number) {
            this.script = script;
            this.number = number;
            chain = script.announcements.getFirst().chain();
        }

        @Override protected void start() {
            for (Call call : script.calls) if (call.client() == number) after(ms(call.at()), new Next(call.number()));
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Next(int request) -> {
                    Call call = script.calls.get(request - 1);
                    if (call.writes()) send(chain.getFirst(), new Write(request, call.key(), request));
                    else send(chain.getLast(), new Read(request, call.key()));
                }
                case NewChain news when from.index() == script.servers -> chain = news.servers();
                case Reply _ -> { }                                 // judged from the trace
                default -> throw new IllegalArgumentException("a client does not understand " + message);
            }
        }
    }
}
