package distsys.exercise.proxy;

import distsys.algo.proxy.Backend;
import distsys.algo.proxy.Forwarder;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Requests that random readers never make.
 *
 * @param fails   the share of requests that the store cannot answer
 * @param held    the store's responses are held back until then
 * @param readers the requests of each reader
 */
record Script(double fails, Duration held, List<List<Request>> readers) {

    /** More than a window of 1,024 holds. */
    private static final int MANY = 1_100;
    /** Keys that differ only in case or in length, and two with the same hash code. */
    private static final List<String> ALIKE = List.of("cat", "Cat", "cat 1", "cat 10", "cat 01", "cat1", "Aa", "BB");
    private static final Duration SECOND = Duration.ofSeconds(1), HOURS = Duration.ofHours(2);

    record Request(Duration at, String key) {}

    static List<Script> small() {
        return List.of(slowStore(), failing());
    }

    static List<Script> all() {
        return List.of(slowStore(), failing(), manyReaders(), manyKeys());
    }

    /** Readers join at ever longer intervals, and one more right after the responses have arrived. */
    private static Script slowStore() {
        List<Duration> times = List.of(Duration.ZERO, SECOND, Duration.ofMinutes(2), HOURS.minus(SECOND), HOURS.plusMillis(1));
        return new Script(0, HOURS, times.stream().map(at -> ALIKE.stream().map(key -> new Request(at, key)).toList()).toList());
    }

    /** The store fails every time, and must still be asked again. */
    private static Script failing() {
        List<Request> again = IntStream.range(0, 130).mapToObj(i -> new Request(SECOND.multipliedBy(i).dividedBy(5), "cat")).toList();
        return new Script(1, Duration.ZERO, List.of(again));
    }

    private static Script manyReaders() {
        return new Script(0, SECOND, IntStream.range(0, MANY).mapToObj(_ -> List.of(new Request(Duration.ZERO, "cat"))).toList());
    }

    /** One reader waits for all the keys; a second one then asks for the first and the last. */
    private static Script manyKeys() {
        List<Request> all = IntStream.range(0, MANY).mapToObj(i -> new Request(Duration.ZERO, "cat " + i)).toList();
        Duration later = SECOND.dividedBy(2);
        return new Script(0, SECOND, List.of(all, List.of(new Request(later, "cat 0"), new Request(later, all.getLast().key()))));
    }

    Trace run(Trial<Forwarder> trial, boolean withFields) {
        List<Supplier<? extends Node<?>>> nodes = new ArrayList<>(List.of(trial.nodes(), () -> new Backend(fails)));
        for (List<Request> requests : readers) nodes.add(() -> new Reader(requests));
        List<Fault> faults = held.isZero() ? List.of() : List.of(new Fault.Clog(Duration.ZERO, held, List.of(1), List.of(0)));
        return trial.run(2, trial.settings().withLatency(Distribution.constant(Duration.ofMillis(1))).withFifo(true).withFaults(faults)
                .withKeep(Settings.KEEP, withFields), nodes).trace();
    }

    private static final class Reader extends Node<Object> {

        private final List<Request> requests;

        Reader(List<Request> requests) {
            this.requests = requests;
        }

        @Override protected void start() {
            for (Request request : requests) {
                if (request.at().isZero()) receive(id(), request); else after(request.at(), request);
            }
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Request request) send(NodeId.of(0), new Forwarder.Ask(request.key()));
        }
    }
}
