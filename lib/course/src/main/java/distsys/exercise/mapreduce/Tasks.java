package distsys.exercise.mapreduce;

import distsys.exercise.Find;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Which tasks a master gave to which workers, and what it heard of them. A task is told by its name, such as {@code map task 3}. */
final class Tasks {

    private static final String MAP = "map task ", REDUCE = "reduce task ";

    /** A task that should have gone to a free worker: how it was last given out, and the heartbeat of that worker. */
    record Overdue(Event given, Event heartbeat) {}

    /** A reduce task was to fetch the output of a map task, which had been lost in a crash. */
    record Loss(Event reduce, String map, Event crash) {}

    /** Where a reduce task is to fetch the output of a map task. */
    record Source(String map, String worker) {}

    private final Trace trace;
    private final Contact contact;
    private final List<NodeId> workers;
    private final List<String> maps, reduces;
    private final List<Event> given = new ArrayList<>(), done = new ArrayList<>(), failed = new ArrayList<>(), crashes;

    /** All that the master heard from workers. */
    private final List<Event> heard = new ArrayList<>();
    private final List<Event> renames = new ArrayList<>(), ends = new ArrayList<>();
    /** By event. A large job asks for each name hundreds of times, and parsing a message is slow. */
    private final Map<Long, String> names = new HashMap<>();

    Tasks(Trace trace, int maps, int parts) {
        this.trace = trace;
        this.maps = mapNames(maps);
        reduces = reduceNames(parts);
        workers = trace.nodes().subList(2, trace.nodes().size());
        crashes = trace.ofKind(Kind.CRASH);
        for (Event e : trace.events()) {
            if (e.kind() == Kind.SEND && e.from().index() == 0 && e.to().index() > 1 && !name(e).isEmpty()) given.add(e);
            if (e.kind() == Kind.SEND && e.from().index() == 0 && e.type().equals("Rename")) renames.add(e);
            if (e.kind() == Kind.SEND && e.from().index() == 0 && e.to().index() == 1 && e.type().equals("Finished")) ends.add(e);
            if (e.kind() != Kind.DELIVER || e.node().index() != 0) continue;
            if (e.from().index() > 1) heard.add(e);
            if (e.type().equals("Done")) done.add(e);
            if (e.type().equals("Failed")) failed.add(e);
        }
        contact = new Contact(heard);
    }

    static List<String> mapNames(int maps) {
        return IntStream.range(0, maps).mapToObj(number -> MAP + number).toList();
    }

    static List<String> reduceNames(int parts) {
        return IntStream.range(0, parts).mapToObj(part -> REDUCE + part).toList();
    }

    Contact contact() {
        return contact;
    }

    /** The names of the map tasks. */
    List<String> maps() {
        return maps;
    }

    /** The names of the reduce tasks. */
    List<String> reduces() {
        return reduces;
    }

    /** All that the master heard from workers, in order. */
    List<Event> heard() {
        return heard;
    }

    /** The messages with which the master gave this task out, up to this time. */
    List<Event> executions(String task, long by) {
        return given.stream().filter(e -> e.time() <= by && cachedName(e).equals(task)).toList();
    }

    List<Event> renames() {
        return renames;
    }

    /** The messages with which the master told the user that the job is finished. */
    List<Event> ends() {
        return ends;
    }

    /** The messages with which the master gave tasks to workers, in order. */
    List<Event> given() {
        return given;
    }

    /** The messages with which workers told the master that they had done a task. */
    List<Event> done() {
        return done;
    }

    /** Whether a worker gave this task up between these times. */
    boolean hasFailed(String task, long from, long to) {
        return failed.stream().anyMatch(e -> e.time() >= from && e.time() <= to && name(e).equals(task));
    }

    /** The message with which the master named the result of this reduce task before it gave the task out; null if there is none. */
    Event renamed(Event task) {
        if (!name(task).startsWith(REDUCE)) return null;
        String file = "out-" + task.message().text("part");
        return renames.stream().filter(e -> e.seq() < task.seq() && e.message().has("to") && e.message().text("to").equals(file))
                .findFirst().orElse(null);
    }

    /** The reports that this task was done, up to an event. */
    List<Event> reports(String task, Event before) {
        return done.stream().filter(e -> e.seq() < before.seq() && cachedName(e).equals(task)).toList();
    }

    /** The first report of this map task, if the master had no reason to doubt its worker up to that event; otherwise null. */
    Event kept(String map, Event at) {
        List<Event> reports = map.startsWith(MAP) ? reports(map, at) : List.of();
        return reports.isEmpty() || !contact.isUnbroken(reports.getFirst().from(), reports.getFirst(), at) ? null : reports.getFirst();
    }

    /** The task that this message is about; empty if it is about none. */
    static String name(Event e) {
        MessageText message = e.message();
        // A message of the answer's own may have a task, too.
        boolean isReport = message.type().equals("Done") || message.type().equals("Failed");
        if (isReport && message.has("task")) message = message.part("task");
        boolean maps = message.type().equals("MapTask") && message.has("number");
        if (maps) return MAP + message.text("number");
        return message.type().equals("ReduceTask") && message.has("part") ? REDUCE + message.text("part") : "";
    }

    /** A worker that had no task from one time to the other; null if there is none. */
    NodeId idle(long from, long to) {
        return workers.stream().filter(worker -> {
            if (heard.stream().noneMatch(e -> e.time() <= to && e.from().equals(worker))) return false;      // it has not joined yet
            long got = given.stream().filter(e -> e.time() <= to && e.to().equals(worker)).count();
            return got <= Stream.concat(done.stream(), failed.stream()).filter(e -> e.time() <= from && e.from().equals(worker)).count();
        }).findFirst().orElse(null);
    }

    /** A task that could have been given to a worker from one time to the other, and was not; empty if there is none. */
    String waiting(long from, long to) {
        Set<String> taken = names(given, to), over = names(done, from);
        Stream<String> ready = over.containsAll(maps) ? reduces.stream() : maps.stream();
        return ready.filter(task -> !taken.contains(task)).findFirst().orElse("");
    }

    /**
     * The first task that stays with its worker although it should not, while another one is free for {@code idle} nanoseconds.
     *
     * @param isDue whether a task that was given out with this message should be given out again by this time
     */
    Overdue overdue(long end, long idle, BiPredicate<Event, Long> isDue) {
        for (Event beat : heard) {
            long to = beat.time() + idle;
            if (to > end || !beat.type().equals("Alive") || !isFree(beat, to)) continue;
            var last = new TreeMap<String, Event>();
            for (Event e : given) if (e.time() <= to) last.put(name(e), e);
            for (Event e : last.values()) {
                if (!isDue.test(e, beat.time())) continue;
                boolean isOver = Stream.concat(done.stream(), failed.stream())
                        .anyMatch(answer -> answer.seq() > e.seq() && answer.time() <= to && name(answer).equals(name(e)));
                if (!isOver) return new Overdue(e, beat);
            }
        }
        return null;
    }

    /** Whether the sender of this heartbeat has answered all that it was given since it started, and gets nothing until then. */
    boolean isFree(Event beat, long until) {
        List<Event> own = heard.stream().filter(e -> e.seq() < beat.seq() && e.from().equals(beat.from())).toList();
        Event started = Find.last(own, e -> e.type().equals("Started"));
        if (started == null) return false;
        var open = new ArrayList<Event>();
        for (Event e : given) if (e.seq() > started.seq() && e.time() <= until && e.to().equals(beat.from())) open.add(e);
        for (Event answer : own) {
            if (!answer.type().equals("Done") && !answer.type().equals("Failed")) continue;
            // It may also answer what was given before the restart was known, which frees it of no later task.
            open.remove(Find.first(open, e -> e.seq() < answer.seq() && cachedName(e).equals(cachedName(answer))));
        }
        return open.isEmpty();
    }

    /** When the master last heard from this worker, by this time. */
    long lastHeard(NodeId worker, long by) {
        return heard.stream().filter(e -> e.time() <= by && e.from().equals(worker)).mapToLong(Event::time).max().orElse(0);
    }

    private Set<String> names(List<Event> events, long by) {
        return events.stream().filter(e -> e.time() <= by).map(this::cachedName).collect(Collectors.toSet());
    }

    private String cachedName(Event e) {
        return names.computeIfAbsent(e.seq(), _ -> name(e));
    }

    boolean areMapsDone(long by) {
        return names(done, by).containsAll(maps);
    }

    /** The first of the run; null if there is none. */
    Loss lost() {
        for (Event reduce : given) {
            for (Source source : sources(reduce)) {
                String map = source.map();
                Event crash = crash(source.worker(), reduce.seq());
                if (crash == null || done.stream().anyMatch(e -> name(e).equals(map) && e.from().toString().equals(source.worker())
                        && trace.event(e.cause()).seq() > crash.seq() && e.seq() < reduce.seq())) {
                    continue;
                }
                return new Loss(reduce, map, crash);
            }
        }
        return null;
    }

    /** Empty unless this is a reduce task. */
    static List<Source> sources(Event given) {
        if (!given.type().equals("ReduceTask") || !MasterStory.field(given, "sources").startsWith("{")) return List.of();
        return given.message().list("sources").stream().map(source -> source.split(": "))       // 3: n2
                .filter(parts -> parts.length >= 2).map(parts -> new Source(MAP + parts[0], parts[1])).toList();
    }

    /** The last crash of a node before this event; null if there is none. */
    private Event crash(String node, long before) {
        return crashes.stream().filter(e -> e.node().toString().equals(node) && e.seq() < before)
                .reduce((first, second) -> second).orElse(null);
    }
}
