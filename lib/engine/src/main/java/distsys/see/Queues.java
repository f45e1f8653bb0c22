package distsys.see;

import distsys.model.NodeId;
import distsys.run.Use;
import distsys.see.busy.QueueScene;
import distsys.see.busy.Requests;
import distsys.see.busy.Requests.Request;
import distsys.see.canvas.Sheet;
import distsys.see.scene.Flipbook;
import distsys.see.text.Value;
import distsys.see.text.Words;
import distsys.trace.Shortened;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Requests that wait, age and expire in front of one server or several. Each method returns a new
 * picture.
 *
 * <p>{@code run.queues()} draws the work that waits for each machine, and
 * {@code run.queues("queue")} the elements of a list or queue field. A single server shows each
 * request with its age, the oldest nearest the server. Several servers get a row each, with the
 * history of each queue.
 *
 * <p>An element that moves from the field into a timer is in service until the timer fires, and one
 * that leaves in another way counts as dropped. If no element ever moves into a timer, leaving
 * counts as being served, and requests that never wait are not seen.
 *
 * <p>With {@link #expires(Duration) expires}, expired requests are crossed out, and a single server
 * also shows useful and wasted work. Work is useful if it ends before its deadline; the reply's
 * travel time is not counted. With {@link #retry(String) retry}, retries are drawn as squares.
 *
 * <p>The run is sampled at 61 instants. In a long queue one mark represents several requests, and
 * the legend says how many. The limits are 32 servers and, for a field, a trace of 50 million
 * characters.
 */
public final class Queues implements Shown {

    private final Trace trace;
    private final Map<NodeId, List<Request>> servers;
    private final long end;
    private ToLongFunction<Request> deadline;
    private Predicate<Request> retry;
    private String title, subtitle;
    private long key = -1;
    private int scale;

    private Queues(Trace trace, Map<NodeId, List<Request>> servers, long end) {
        this.trace = trace;
        this.servers = servers;
        this.end = Math.max(1, trace.isCutOff() ? trace.end() : end);
    }

    /** The work that waits for machines, until {@code end} in nanoseconds; see {@code Run.queues()}. */
    public static Queues of(Trace trace, List<Use> uses, long end) {
        return new Queues(trace, new Requests(trace).ofWork(uses), end);
    }

    /** The elements of a list or queue, until {@code end} in nanoseconds; see {@code Run.queues(String)}. */
    public static Queues of(Trace trace, String field, long end) {
        return new Queues(trace, new Requests(trace).ofField(field), end);
    }

    /** A request expires this long after it joins the queue. */
    public Queues expires(Duration after) {
        if (!after.isPositive()) throw new IllegalArgumentException("a request expires after more than 0 ms, not " + Times.text(after));
        return with(q -> q.deadline = request -> request.arrives() + after.toNanos());
    }

    /**
     * A request expires at the time of the run that it carries, as in <code>"{query.deadline}"</code>.
     *
     * @throws IllegalArgumentException if no request has this component, or if it is not a {@code Duration}
     */
    public Queues expires(String component) {
        var times = new IdentityHashMap<Request, Long>();
        read(component).forEach((request, text) -> times.put(request, Times.parse(text)));
        return with(q -> q.deadline = request -> times.getOrDefault(request, Requests.NEVER));
    }

    /**
     * Draws a request as a retry if this component is true or above 1, as in <code>"{query.attempt}"</code>.
     *
     * @throws IllegalArgumentException if no request has this component
     */
    public Queues retry(String component) {
        var retries = read(component);
        retries.values().removeIf(text -> !text.equals("true") && Value.of(text).number() <= 1);
        return with(q -> q.retry = retries::containsKey);
    }

    /** Opens at this time, or at the nearest end of the run. The default is the frame with the longest queue. */
    public Queues at(Duration time) {
        return with(q -> q.key = Math.clamp(time.toNanos(), 0, end));
    }

    /** Leaves room for at least this many waiting requests per server, so that two pictures can share a scale. */
    public Queues upTo(int requests) {
        return with(q -> q.scale = requests);
    }

    /** The finding; the default describes the opening frame. */
    public Queues title(String finding) {
        return with(q -> q.title = finding);
    }

    /** What was run; the default is the run's settings. */
    public Queues subtitle(String whatWasRun) {
        return with(q -> q.subtitle = whatWasRun);
    }

    private Map<Request, String> read(String component) {
        List<Request> all = servers.values().stream().flatMap(List::stream).toList();
        String[] path = component.replaceAll("[{} ]", "").split("\\.", -1);
        var found = new IdentityHashMap<Request, String>();
        for (Request request : all) {
            Value value = request.value();
            for (String name : path) {
                value = value.parts().stream().filter(p -> p.name().equals(name)).map(Value.Part::value).findFirst().orElse(Value.of(""));
            }
            if (!value.text().isEmpty() && !value.text().equals("null")) found.put(request, value.text());
        }
        if (all.isEmpty() || !found.isEmpty()) return found;
        throw new IllegalArgumentException("no request has " + component + "; one is " + Shortened.of(all.getFirst().value().text(), 200));
    }

    private Queues with(Consumer<Queues> change) {
        var copy = new Queues(trace, servers, end);
        copy.deadline = deadline;
        copy.retry = retry;
        copy.title = title;
        copy.subtitle = subtitle;
        copy.key = key;
        copy.scale = scale;
        change.accept(copy);
        return copy;
    }

    private Flipbook book() {
        var scene = new QueueScene(trace, servers, end, deadline, retry, key, scale);
        String opening = scene.words(scene.keyFrame()) + " (at " + scene.clock(scene.keyFrame()) + ")";
        return new Flipbook(scene, Sheet.scene("queues.css"), title == null ? opening : title,
                Words.both(subtitle == null ? Words.plan(trace) : subtitle, Words.partial(trace)));
    }

    @Override public String text() {
        return book().text();
    }

    @Override public String html() {
        return book().html();
    }

    @Override public byte[] png() {
        return book().png();
    }

    @Override public String toString() {
        return text();
    }
}
