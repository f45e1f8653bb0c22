package distsys.exercise.replica;

import distsys.algo.replica.Replica;
import distsys.algo.replica.Replica.NotLeader;
import distsys.algo.replica.Replica.Noted;
import distsys.exercise.Find;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Answer;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Trace;
import distsys.trace.lazy.LazyList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** What the servers said in a run: who leads, what is committed where, and what the client was told. */
final class Seen {

    /** A server won an election. */
    record Led(NodeId who, int term, Event at) {}

    /** A server says that this is committed; {@code life}: how often it has started again before. */
    record Committed(NodeId who, int life, int index, String command, Event at) {

        /** A command of the answer's own, such as a no-op, may be a string, whose text has quotation marks already. */
        String quoted() {
            return "“" + command.replaceFirst("^\"(.*)\"$", "$1") + "”";
        }
    }

    /** A server went on from a snapshot. */
    record Installed(NodeId who, int life, int index, String snapshot, Event at) {}

    private static final String LEADS = "leads term ", COMMITTED = "committed ", INSTALLED = "installed ";
    /** What comes before the line itself in the payload of a {@link LogLine}. */
    private static final String TEXT = ", text=\"";

    private final Interview interview;
    private final int size;
    private final List<Fault> faults;
    private final List<Led> leaders = new ArrayList<>();
    private final List<Committed> commits = new ArrayList<>();
    private final List<Installed> installs = new ArrayList<>();
    private final boolean isDirected;

    Seen(Interview interview, int size, List<Fault> faults) {
        this(interview, size, faults, false);
    }

    Seen(Interview interview, int size, List<Fault> faults, boolean isDirected) {
        this.isDirected = isDirected;
        this.interview = interview;
        this.size = size;
        this.faults = List.copyOf(faults);
        Map<NodeId, Integer> lives = new TreeMap<>();
        for (Event e : outline()) {
            if (e.kind() == Kind.RESTART) lives.merge(e.node(), 1, Integer::sum);
            if (e.kind() != Kind.LOG || e.node().index() >= size) continue;
            int life = lives.getOrDefault(e.node(), 0), committed = number(COMMITTED, e, ": "), installed = number(INSTALLED, e, ": ");
            if (term(e) > 0) leaders.add(new Led(e.node(), term(e), e));
            if (committed >= 0) commits.add(new Committed(e.node(), life, committed, afterNumber(e), e));
            if (installed >= 0) installs.add(new Installed(e.node(), life, installed, afterNumber(e), e));
        }
    }

    /** The events, of which only log lines and faults are sure to have their text. Reading them is much faster than reading the trace. */
    List<Event> outline() {
        return LazyList.outline(interview.trace().events());
    }

    boolean isFromThePaper() {
        return interview.isFromThePaper();
    }

    /** Whether a {@link Director} has held timers back. */
    boolean isDirected() {
        return isDirected;
    }

    /** What a node wrote into the trace; empty if this is something else. */
    static String line(Event e) {
        if (e.kind() != Kind.LOG) return "";
        String payload = e.payload();
        int start = payload.indexOf(TEXT) + TEXT.length();
        return payload.indexOf('\\', start) < 0 ? payload.substring(start, payload.length() - 2) : LogLine.of(e).text();
    }

    /** The term that a server begins to lead; 0 if this is something else. */
    static int term(Event e) {
        return Math.max(0, number(LEADS, e, "\")"));
    }

    /** The index that a server commits; 0 if this is something else. */
    static int committedIndex(Event e) {
        return Math.max(0, number(COMMITTED, e, ": "));
    }

    /** The command that a server commits; empty if this is something else. */
    static String committedCommand(Event e) {
        return committedIndex(e) > 0 ? afterNumber(e) : "";
    }

    /** The index that a server commits, or up to which it installs a snapshot; 0 if this is something else. */
    static int reachedIndex(Event e) {
        return Math.max(committedIndex(e), number(INSTALLED, e, ": "));
    }

    /** How many characters are on a server's disk after it was told to forget; -1 if this is something else. */
    static int onDisk(Event e) {
        return Replica.onDisk(line(e));
    }

    /** The number between these two texts, with which a log line begins; else -1. It is asked of most events, too often for a pattern. */
    private static int number(String before, Event e, String after) {
        if (e.kind() != Kind.LOG) return -1;
        String payload = e.payload();
        int start = payload.indexOf(TEXT) + TEXT.length();
        if (!payload.startsWith(before, start)) return -1;
        int first = start + before.length(), end = first;
        while (end < first + 9 && payload.charAt(end) >= '0' && payload.charAt(end) <= '9') end++;
        return end > first && payload.startsWith(after, end) ? Integer.parseInt(payload, first, end, 10) : -1;
    }

    private static String afterNumber(Event e) {
        String line = line(e);
        return line.substring(line.indexOf(": ") + 2);
    }

    Trace trace() {
        return interview.trace();
    }

    int size() {
        return size;
    }

    /** False for the client, and for null. */
    boolean isServer(NodeId node) {
        return node != null && node.index() < size;
    }

    List<NodeId> others(NodeId server) {
        return trace().nodes().stream().filter(node -> isServer(node) && !node.equals(server)).toList();
    }

    /** Null if there is no such event. */
    Event first(Predicate<Event> test) {
        return Find.first(trace(), test);
    }

    /** Null if there is no such event. */
    Event last(Predicate<Event> test) {
        return Find.last(trace(), test);
    }

    /** The links that were cut, in the order of the plan. */
    List<Fault.Cut> cuts() {
        return faults.stream().filter(Fault.Cut.class::isInstance).map(Fault.Cut.class::cast).toList();
    }

    /** Whether the run was cut because the servers talk without end. */
    boolean isEndless() {
        return interview.isEndless();
    }

    /** In the order of time. */
    List<Led> leaders() {
        return leaders;
    }

    List<Committed> commits() {
        return commits;
    }

    List<Installed> installs() {
        return installs;
    }

    /** What the client was told with this event; null if it is something else. */
    Object told(Event heard) {
        return interview.answers().stream().filter(a -> heard.equals(a.heard())).map(Answer::said).findFirst().orElse(null);
    }

    /** Whether the client was told that this is committed. */
    boolean isNoted(String text) {
        return interview.answers().stream().anyMatch(a -> a.said() instanceof Noted(int number, int _) && Play.text(number).equals(text));
    }

    /** Whether the client was told that the server it had asked for this does not lead. */
    boolean isRefused(String text) {
        return interview.answers().stream().anyMatch(a -> a.said() instanceof NotLeader(int number) && Play.text(number).equals(text));
    }

    /** Whether this server has committed this, or has it from a snapshot. */
    boolean has(int server, String text) {
        return commits.stream().anyMatch(c -> c.who().index() == server && c.command().equals(text))
                || installs.stream().anyMatch(i -> i.who().index() == server && i.snapshot().contains('"' + text + '"'));
    }

    /** Whether this server has committed the index since then, or has it from a snapshot. */
    boolean reached(int server, int index, Duration since) {
        return commits.stream().anyMatch(c -> c.who().index() == server && c.index() >= index && c.at().time() >= since.toNanos())
                || installs.stream().anyMatch(i -> i.who().index() == server && i.index() >= index && i.at().time() >= since.toNanos());
    }

    /** Whether with this event this server commits this index. */
    static boolean commits(Event e, int server, int index) {
        return line(e).startsWith("committed " + index + ":") && e.node().index() == server;
    }

    /** This server's syncs since then. */
    List<Event> syncs(int server, Duration since) {
        return Find.all(trace(), e -> e.kind() == Kind.SYNC && e.node().index() == server && e.time() >= since.toNanos());
    }

    /** The first of them that follows a send in the same handler: that message may have promised what was not on disk yet. */
    Optional<Event> lateSync(int server, Duration since) {
        return syncs(server, since).stream().filter(sync -> effectsBefore(sync).stream().anyMatch(e -> e.kind() == Kind.SEND)).findFirst();
    }

    /** The sends and syncs of the same server at the same instant, before this one. */
    List<Event> effectsBefore(Event sync) {
        return Find.all(trace(), e -> e.time() == sync.time() && e.seq() < sync.seq() && sync.node().equals(e.node())
                && (e.kind() == Kind.SEND || e.kind() == Kind.SYNC));
    }

    /** What the client was told, by index; the first time. */
    Map<Integer, Answer> acknowledged() {
        Map<Integer, Answer> all = new TreeMap<>();
        for (Answer a : interview.answers()) if (a.said() instanceof Noted(int _, int index)) all.putIfAbsent(index, a);
        return all;
    }

    /** The client's requests for notes, as they were sent. */
    List<Event> requests() {
        return Find.all(trace(), e -> e.kind() == Kind.SEND && e.node().index() == size).stream()
                .filter(e -> e.type().equals(Replica.Note.class.getSimpleName())).toList();
    }

    /** Messages among the servers since then. */
    List<Event> sent(Duration since) {
        return interview.sent(since);
    }
}
