package distsys.serve.replay;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.Append;
import distsys.algo.replica.Calls.ClientReply;
import distsys.algo.replica.Calls.ClientRequest;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.algo.replica.Calls.Value;
import distsys.model.NodeId;
import distsys.serve.files.Input;
import distsys.serve.wire.Ids;
import distsys.serve.wire.Packet;
import distsys.trace.History;
import distsys.trace.Operation;
import distsys.trace.Times;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What the journals tell without running a handler. Times are in nanoseconds since the first server started. */
public final class Survey {

    /**
     * @param crash   when the previous leader crashed; the same as {@code time} if it has not
     * @param timeout when the last of the winner's timers fired before it won
     */
    public record Win(long crash, long timeout, long time, int server, int term) {}

    /** The packets from one life to one process. */
    record Route(Merge.Life from, int to) {}

    final Journals journals;
    /** The serials of the packets that arrived. */
    final Map<Route, BitSet> arrived = new HashMap<>();

    private final History.Recorder calls = History.recorder();
    private final Map<NodeId, Integer> openCalls = new HashMap<>();
    private final long[] lastTimers = new long[Ids.MAX_SERVERS];
    private final long[] lastCrashes = new long[Ids.MAX_SERVERS];
    private final List<Win> wins = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final History history;
    private String gap = "";
    private int servers;
    private int slow;
    private long length;

    /** Reads all journals once. */
    public Survey(Journals journals) {
        this.journals = journals;
        var merge = new Merge(journals, false);
        for (Merge.Step step = merge.next(); step != null; step = merge.next()) take(step);
        history = calls.history();
        if (!merge.gap().isEmpty()) gap = "The recording has a gap after " + Times.text(length) + ": " + merge.gap() + ".";
    }

    private void take(Merge.Step step) {
        length = step.time();
        int server = step.life().server();
        switch (step.input()) {
            case null -> lastCrashes[server] = length;
            case Input.Started start -> {
                servers = Math.max(servers, Math.max(start.servers(), server + 1));
                slow = start.slow();
            }
            case Input.Requested(Packet packet) -> invoke(packet.from(), (ClientRequest) packet.message());
            case Input.Received(Packet packet) -> receive(packet, server);
            case Input.Fired _ -> lastTimers[server] = length;
            case Input.Elected(int term) -> wins.add(new Win(leadersCrash(), lastTimers[server], length, server, term));
            case Input.Failed(String why) -> failures.add("At " + Times.text(length) + ", n" + server + " stopped " + why + ".");
            case Input.Linked _ -> { }
        }
    }

    private long leadersCrash() {
        if (wins.isEmpty()) return length;
        long crash = lastCrashes[wins.getLast().server()];
        return crash >= wins.getLast().time() ? crash : length;
    }

    private void invoke(NodeId client, ClientRequest request) {
        if (openCalls.putIfAbsent(client, request.number()) != null) return;        // a retry
        switch (request.call()) {
            case Get(String key) -> calls.invoke(client.name(), "get", key, length);
            case Put(String key, String value) -> calls.invoke(client.name(), "put", List.of(key, value), length);
            case Append(String key, String text) -> calls.invoke(client.name(), "append", List.of(key, text), length);
        }
    }

    private void receive(Packet packet, int server) {
        arrived.computeIfAbsent(new Route(Merge.Life.ofSender(packet), server), _ -> new BitSet()).set(packet.serial());
        if (packet.message() instanceof ClientReply(int number, Answer answer) && openCalls.remove(packet.to(), number)) {
            calls.ends(packet.to().name(), Operation.Outcome.OK, answer instanceof Value(String value) ? value : null, length);
        }
    }

    public History history() {
        return history;
    }

    public List<Win> wins() {
        return List.copyOf(wins);
    }

    /** A sentence for each handler that threw. */
    public List<String> failures() {
        return List.copyOf(failures);
    }

    /** A sentence on why the recording ends early; empty if it does not. */
    public String gap() {
        return gap;
    }

    public int servers() {
        return servers;
    }

    /** See {@code Config.slow}. */
    public int slow() {
        return slow;
    }

    public long length() {
        return length;
    }
}
