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
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.run.Settings;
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

    /** Time for the application to make some hundred requests, and time for more than a thousand. */
    static final Duration HUNDREDS = Duration.ofMillis(1_500), THOUSAND = Duration.ofMillis(5_600);
    /** After them the front end freezes for so long. That outlasts any timeout, and costs no events. */
    private static final Duration FREEZE = Duration.ofHours(1);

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
        private record Wake() {}
        private record Served(NodeId by, Request request) {}

        private final transient Map<Integer, Served> pending = new TreeMap<>();
        /** It answers nothing before this time; zero if it does not stall. */
        private final transient Duration stall;

        Server(Duration stall) {
            this.stall = stall;
        }

        @Override protected void start() {
            if (stall.isZero()) tidyLater();
            else after(stall, new Wake());
        }

        private void tidyLater() {
            // Housekeeping would fill the front end's frozen hour with events.
            if (now().compareTo(THOUSAND) < 0) after(random().exponential(ms(60)), new Untidy());
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Request request -> {
                    var served = new Served(from, request);
                    // Stalled requests stay out of the processor's queue, where each cancellation takes linear time.
                    if (pending.putIfAbsent(request.id(), served) != null || now().compareTo(stall) < 0) return;
                    after(Work.compute(random().exponential(ms(1))), served);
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
                case Wake() -> {
                    pending.values().forEach(served -> send(served.by(), new Answer(served.request())));
                    pending.clear();
                }
                default -> throw new IllegalArgumentException("a server does not understand " + message);
            }
        }
    }

    private final Trace trace;
    private final long end;
    private final List<Fault> faults;
    private final List<Course> courses;

    private Rush(Trial<FrontEnd> trial, Settings settings, Duration stall) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(trial.nodes());
        for (int i = 0; i < trial.size(); i++) nodes.add(() -> new Server(stall));
        var near = Distribution.uniform(Duration.ofNanos(100_000), Duration.ofMillis(1));
        Outcome<Node<?>> outcome = trial.run(settings.withLatency(near), nodes);
        trace = outcome.trace();
        end = settings.until().toNanos();
        faults = settings.faults();
        var byId = new TreeMap<Integer, Course>();
        for (Event e : trace.ofKind(Kind.LOG)) if (e.node().index() == 0) hear(e, byId);
        for (Event e : trace.events()) if (e.node() != null && e.node().index() == 0) sort(e, byId);
        courses = List.copyOf(byId.values());
    }

    static Rush of(Trial<FrontEnd> trial) {
        Duration until = Duration.ofMillis(60 + 20L * trial.length() + (trial.draws(1).nextInt(8) == 0 ? MORE : 0));
        return trial.once("rush", () -> new Rush(trial, trial.settings().withUntil(until), Duration.ZERO));
    }

    /** A run in which the application makes requests for this long, and all of them wait for an hour. */
    static Rush stalled(Trial<FrontEnd> trial, Duration asking) {
        return new Rush(trial, frozen(trial, asking), thaw(asking));
    }

    /** A run in which the early answers of one server arrive only after all other requests have come and gone. */
    static Rush straggling(Trial<FrontEnd> trial) {
        var late = new Fault.Lag(Duration.ZERO, Duration.ofMillis(500), List.of(1), List.of(0), thaw(THOUSAND));
        return new Rush(trial, frozen(trial, THOUSAND).withMore(List.of(late)), Duration.ZERO);
    }

    /** The nodes' fields are not recorded: with so many open requests, that would take seconds. */
    private static Settings frozen(Trial<FrontEnd> trial, Duration from) {
        return trial.settings().withFaults(List.of(new Fault.Pause(from, from.plus(FREEZE), 0))).withUntil(thaw(from).plusMillis(300))
                .withEvents(Settings.KEEP).withKeep(Settings.KEEP, false);
    }

    /** Soon after the end of a freeze that begins at this time. */
    private static Duration thaw(Duration from) {
        return from.plus(FREEZE).plusMillis(20);
    }

    /** Whether the front end cannot act at this time. */
    boolean isFrozen(long time) {
        return faults.stream().anyMatch(f -> f instanceof Fault.Pause && time >= f.at().toNanos() && time <= f.until().toNanos());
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
