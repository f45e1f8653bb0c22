package distsys.exercise.tail;

import distsys.algo.tail.FrontEnd;
import distsys.algo.tail.FrontEnd.Answer;
import distsys.algo.tail.FrontEnd.Asked;
import distsys.algo.tail.FrontEnd.Cancel;
import distsys.algo.tail.FrontEnd.Request;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Work;
import distsys.run.Distribution;
import distsys.run.Outcome;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.MessageText;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The front end to be judged before servers that tidy up a third of the time; read off the trace: who was asked for what, and when. */
final class Rush {

    /** So long a front end waits for the first server, in nanoseconds. */
    static final long PATIENCE = 10_000_000;

    /** One run in eight is so much longer, in milliseconds: until there are more requests than a byte can count. */
    private static final int MORE = 750;

    /** How long all servers are busy at the start of a {@link #stalled} run: longer than a front end is likely to wait for a write. */
    private static final Duration STALL = Duration.ofMillis(2_100);

    private static final Pattern WANTED = Pattern.compile("(read|write) (\\d{1,9}): (\\S+), else (\\S+)");
    private static final Pattern FINISHED = Pattern.compile("finished (\\d{1,9})");

    /**
     * What happened to one request.
     *
     * @param sent    the requests to servers
     * @param answers what came from servers
     * @param cancels what was called back
     */
    record Course(Asked asked, List<Event> sent, List<Event> answers, List<Event> cancels) {

        long at() {
            return asked.at().toNanos();
        }

        boolean writes() {
            return asked.request().writes();
        }

        NodeId first() {
            return asked.request().first();
        }

        NodeId second() {
            return asked.request().second();
        }

        /** The first request to this server; null if there was none. */
        Event to(NodeId server) {
            for (Event e : sent) if (e.to().equals(server)) return e;
            return null;
        }

        /** The first answer that came before this time, or then; null if there was none. */
        Event answeredBy(long time) {
            return answers.isEmpty() || answers.getFirst().time() > time ? null : answers.getFirst();
        }

        String name() {
            return (writes() ? "write " : "read ") + asked.request().id();
        }
    }

    /** Like {@link distsys.algo.tail.Replica}, but it tolerates a request that it already has, so that the check can name the mistake. */
    private static final class Server extends Node<Object> {
        private record Untidy() {}
        private record Tidy() {}
        private record Served(NodeId by, Request request) {}

        private final transient Map<Integer, Served> pending = new TreeMap<>();
        private final transient boolean stalls;

        Server(boolean stalls) {
            this.stalls = stalls;
        }

        @Override protected void start() {
            if (stalls) after(Work.compute(STALL), new Tidy());
            else tidyLater();
        }

        private void tidyLater() {
            after(random().exponential(ms(60)), new Untidy());
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Request request -> {
                    var served = new Served(from, request);
                    if (pending.putIfAbsent(request.id(), served) == null) after(Work.compute(random().exponential(ms(1))), served);
                }
                case Cancel(Request request) -> {
                    if (pending.containsKey(request.id())) cancel(pending.remove(request.id()));
                }
                case Served(NodeId by, Request request) -> {
                    pending.remove(request.id());
                    send(by, new Answer(request));
                }
                case Untidy() -> after(Work.compute(ms(30)), new Tidy());
                case Tidy() -> tidyLater();
                default -> throw new IllegalArgumentException("a server does not understand " + message);
            }
        }
    }

    private final Trace trace;
    private final long end;
    private final List<Course> courses;

    private Rush(Trial<FrontEnd> trial, Duration until, boolean stalls) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(trial.nodes());
        for (int i = 0; i < trial.size(); i++) nodes.add(() -> new Server(stalls));
        var near = Distribution.uniform(Duration.ofNanos(100_000), Duration.ofMillis(1));
        Outcome<Node<?>> outcome = trial.run(trial.settings().withLatency(near).withUntil(until), nodes);
        trace = outcome.trace();
        end = until.toNanos();
        var byId = new TreeMap<Integer, Course>();
        for (Event e : trace.ofKind(Kind.LOG)) if (e.node().index() == 0) hear(e, byId);
        for (Event e : trace.events()) if (e.node() != null && e.node().index() == 0) sort(e, byId);
        courses = List.copyOf(byId.values());
    }

    static Rush of(Trial<FrontEnd> trial) {
        Duration until = Duration.ofMillis(60 + 20L * trial.length() + (trial.draws(1).nextInt(8) == 0 ? MORE : 0));
        return trial.once("rush", () -> new Rush(trial, until, false));
    }

    /** A run in which no server answers for a long time, and hundreds of requests wait. */
    static Rush stalled(Trial<FrontEnd> trial) {
        return trial.once("stalled", () -> new Rush(trial, STALL.plusMillis(50), true));
    }

    /** What the front end says of its application: a learner's node may live in another process, and cannot be asked. */
    private void hear(Event e, Map<Integer, Course> byId) {
        String line = LogLine.of(e).text();
        Matcher wanted = WANTED.matcher(line), finished = FINISHED.matcher(line);
        if (wanted.matches()) {
            int id = Integer.parseInt(wanted.group(2));
            var request = new Request(id, wanted.group(1).equals("write"), named(wanted.group(3)), named(wanted.group(4)));
            var asked = new Asked(request, Duration.ofNanos(e.time()), new ArrayList<>(1));
            byId.putIfAbsent(id, new Course(asked, new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
        } else if (finished.matches() && byId.containsKey(Integer.parseInt(finished.group(1)))) {
            byId.get(Integer.parseInt(finished.group(1))).asked().finished().add(Duration.ofNanos(e.time()));
        }
    }

    private NodeId named(String name) {
        return trace.nodes().stream().filter(node -> node.name().equals(name)).findFirst().orElseThrow();
    }

    private static void sort(Event e, Map<Integer, Course> byId) {
        if (e.kind() != Kind.SEND && e.kind() != Kind.DELIVER) return;
        MessageText message = e.message();
        MessageText request = message.has("request") ? message.part("request") : message;
        boolean isOurs = request.type().equals("Request") && request.has("id") && request.text("id").chars().allMatch(Character::isDigit);
        Course course = isOurs ? byId.get((int) request.number("id")) : null;
        if (course == null) return;
        if (e.kind() == Kind.DELIVER && e.type().equals("Answer")) course.answers.add(e);
        if (e.kind() == Kind.SEND && e.type().equals("Request")) course.sent.add(e);
        if (e.kind() == Kind.SEND && e.type().equals("Cancel")) course.cancels.add(e);
    }

    Trace trace() {
        return trace;
    }

    /** When the run ended: what would have happened later cannot be judged. */
    long end() {
        return end;
    }

    List<Course> courses() {
        return courses;
    }
}
