package distsys.algo.replica;

import distsys.algo.replica.internal.LogProtocol;
import distsys.algo.replica.internal.SnapshotInterval;
import distsys.model.Context;
import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Canon;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One server of a service that is kept on several. How the servers agree on one order of commands is yours to write: {@link #begin}, {@link
 * #hear}, {@link #propose} and, for a log that does not grow for ever, {@link #compact}. You tell this class what was agreed on: {@link
 * #leads}, {@link #commit}, {@link #install}.
 *
 * <p>The service that stands on it is a list of notes, which is enough to see if all servers have the same. Another one overrides {@link
 * #request}, {@link #applied}, {@link #snapshot} and {@link #restore}.
 *
 * @param <M> your messages and timers, best a sealed interface
 */
public abstract class Replica<M> extends Node<Object> {

    /** A client wants this noted. The answer is {@link Noted} or {@link NotLeader}; none if nobody can tell. */
    public record Note(int number, String text) {}

    /** The note with this number of the client's stands at this place on all servers. */
    public record Noted(int number, int index) {}

    /** The server that was asked does not lead, and nothing has happened. */
    public record NotLeader(int number) {}

    /** What the servers agree on: a client's note. The client and its number make it different from all others. */
    public record Command(NodeId client, Note note) {}

    /** The usual number of commands between two snapshots. Do not rely on it: checks vary it, and a real server waits far longer. */
    protected static final int SNAPSHOT_EVERY = 8;

    /** What a server of the service says to itself, such as that work is done, set with {@link #after}: it comes to {@link #request}. */
    public record Own(NodeId client, Object request) {}

    private static final Pattern ON_DISK = Pattern.compile("on disk: (\\d+) characters");

    private final List<String> notes = new ArrayList<>();
    /** Whom to answer when the command at an index is committed. */
    private final SortedMap<Integer, Command> waiting = new TreeMap<>();
    private transient int snapshotInterval = SNAPSHOT_EVERY;

    // ------------------------------------------------------------------ you write: how servers agree

    /** The server starts. After a crash it starts again, with new fields and with {@link #disk} as it was. */
    protected abstract void begin();

    /** One of your own messages has arrived, or one of your timers has fired. */
    protected abstract void hear(NodeId from, M msg);

    /**
     * Somebody wants {@code command} carried out on all servers.
     *
     * @return the index at which it will stand if it is committed; 0 if this server does not lead, and then nothing may happen
     */
    protected abstract int propose(Object command);

    /**
     * All that was committed up to {@code index} is in {@code snapshot}: your log may forget it, and a server that lacks it gets this. Any
     * call to {@link #commit} may call it, and servers need not take their snapshots at the same indexes.
     */
    protected void compact(int index, Object snapshot) {}

    // ------------------------------------------------------------------ you call: what was agreed on

    /** All servers, this one included, by index. Clients are none of them. */
    protected final List<NodeId> servers() {
        return group();
    }

    /** The other servers, by index. */
    protected final List<NodeId> others() {
        var others = new ArrayList<>(group());
        others.remove(id());
        return List.copyOf(others);
    }

    /** This server has won the election of this term. */
    protected final void leads(int term) {
        log("leads term " + term);
    }

    /**
     * The command at {@code index} is committed. Every server says so of every index once, in order, from 1 on, and again after a restart:
     * the service begins with nothing.
     */
    protected final void commit(int index, Object command) {
        Context.Compaction compaction = Lifecycle.compaction(this);
        if (compaction != null) {
            commitQuietly(index, command, compaction);
            return;
        }
        log("committed " + index + ": " + (command instanceof Command c ? c.note().text() : Canon.text(command)));
        applied(index, command);
        Object snapshot = index % snapshotInterval == 0 ? snapshot() : null;
        if (snapshot == null) return;
        compact(index, snapshot);
        log("on disk: " + onDisk() + " characters");
    }

    /** A real service cannot afford the log lines that the checks read, or a snapshot every few commands. */
    private void commitQuietly(int index, Object command, Context.Compaction compaction) {
        applied(index, command);
        if (!compaction.isDue(index, command)) return;
        Object snapshot = snapshot();
        compaction.taken(index, snapshot);
        if (snapshot != null) compact(index, snapshot);
    }

    /** A snapshot takes the place of everything up to {@code index}: another server's, or after a restart this one's own. */
    protected final void install(int index, Object snapshot) {
        Context.Compaction compaction = Lifecycle.compaction(this);
        if (compaction != null) compaction.taken(index, snapshot);
        else log("installed " + index + ": " + Canon.text(snapshot));
        waiting.headMap(index + 1).clear();
        restore(snapshot);
    }

    /** How many characters are on a server's disk, if this line of its log says so; else -1. */
    public static int onDisk(String line) {
        Matcher found = ON_DISK.matcher(line);
        return found.matches() ? Integer.parseInt(found.group(1)) : -1;
    }

    /** How much this server's disk holds, as text. */
    private int onDisk() {
        int sum = 0;
        for (String key : disk().keys()) sum += Canon.text(disk().<Object>read(key, "")).length();
        return sum;
    }

    // ------------------------------------------------------------------ between the two

    @Override protected final void start() {
        begin();
    }

    @SuppressWarnings("unchecked")
    @Override protected final void receive(NodeId from, Object msg) {
        if (msg instanceof Own(NodeId client, Object request)) request(client, request);
        else if (servers().contains(from)) hear(from, (M) msg);
        else if (msg instanceof SnapshotInterval(int commits)) snapshotInterval = commits;
        else if (msg instanceof LogProtocol.Move move) obey(from, move);
        else request(from, msg);
    }

    /** Only {@link RaftReplica} can run on an abstract log. */
    void obey(NodeId abstractLog, LogProtocol.Move move) {}

    // ------------------------------------------------------------------ the service

    /** A client asks for something. */
    protected void request(NodeId client, Object request) {
        if (!(request instanceof Note note)) return;
        var command = new Command(client, note);
        int index = propose(command);
        if (index == 0) send(client, new NotLeader(note.number()));
        else waiting.put(index, command);
    }

    /** A command was committed: on every server, in the same order. */
    protected void applied(int index, Object command) {
        if (!(command instanceof Command(NodeId client, Note(int number, String text)))) return;
        notes.add(text);
        // Another leader may have put another command there; then nobody knows yet what has become of the client's.
        if (command.equals(waiting.remove(index))) send(client, new Noted(number, index));
    }

    /** All that the service has, as something that does not change any more; null if there is no such thing: then the log keeps all. */
    protected Object snapshot() {
        return notes.isEmpty() ? null : List.copyOf(notes);                 // another service may have none yet
    }

    /** Forgets what it has, and takes over a {@link #snapshot}. */
    protected void restore(Object snapshot) {
        notes.clear();
        for (Object note : (List<?>) snapshot) notes.add((String) note);
    }

    /** What was noted, in order. */
    public final List<String> notes() {
        return List.copyOf(notes);
    }
}
