package distsys.exercise.kv;

import distsys.algo.replica.Calls.Append;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.exercise.kv.Customer.Errand;
import distsys.exercise.kv.Customer.Told;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.History;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A run of the store, and what its customers were told. */
final class Serving {

    /** So long a right store never needs for an answer when a majority is there. */
    static final Duration PATIENCE = Duration.ofSeconds(2);

    static final int CUSTOMERS = 4;

    /** Some ask another server soon, others wait long for the one they have asked. */
    static final Duration[] WAITS = {Duration.ofMillis(90), Duration.ofMillis(450)};

    /** What a store that keeps its state as one text might put between the parts. */
    private static final List<String> SEPARATORS = List.of(",", ";", "=", ":", " ", "/", "\n");

    /** By then a leader has been elected and has answered a customer. */
    static final Duration QUIET = Duration.ofMillis(700);

    private final Outcome<Node<?>> outcome;
    private final List<Customer> customers = new ArrayList<>();
    private final History history;
    private String setting = "";
    private Duration healed = Weather.CALM;

    /** Serves these errands, a list for each customer, and leaves time for the last of them. */
    Serving(Trial<? extends Node<?>> trial, int servers, Settings settings, List<List<Errand>> errands) {
        this(trial, servers, settings, errands, _ -> { });
    }

    /** @param meet is shown each customer when it is made, and may keep it */
    Serving(Trial<? extends Node<?>> trial, int servers, Settings settings, List<List<Errand>> errands, Consumer<Customer> meet) {
        this(servers, errands, meet, customers -> {
            List<Supplier<? extends Node<?>>> nodes = new ArrayList<>(Collections.nCopies(servers, trial.nodes()));
            nodes.addAll(customers);
            Duration last = Collections.max(errands.stream().map(mine -> mine.getLast().at()).toList());
            return trial.run(servers, settings.withUntil(last.plus(PATIENCE)).withStrict(false), nodes);
        });
    }

    /** @param run simulates the servers as the first nodes, and the customers that it is given as the last */
    Serving(int servers, List<List<Errand>> errands, Consumer<Customer> meet, Function<List<Supplier<Customer>>, Outcome<Node<?>>> run) {
        var recorder = History.recorder();
        var nodes = new ArrayList<Supplier<Customer>>();
        for (int i = 0; i < errands.size(); i++) {
            int which = i;
            List<Errand> mine = errands.get(i);
            nodes.add(() -> {
                var customer = new Customer(servers, which, WAITS[which % WAITS.length], mine, recorder);
                meet.accept(customer);
                return customer;
            });
        }
        outcome = run.apply(nodes);
        for (Node<?> node : outcome.nodes()) if (node instanceof Customer customer) customers.add(customer);
        history = recorder.history();
    }

    // ------------------------------------------------------------------ errands

    /** Each customer writes and reads a key of its own, so it knows what must be there. */
    static Serving apart(Trial<Node<?>> trial, Weather weather, int writes) {
        return trial.once("apart " + weather + writes, () -> {
            Draws draws = trial.draws(weather.ordinal());
            List<List<Errand>> errands = writing(draws, writes, SEPARATORS);
            return new Serving(trial, trial.size(), weather.on(trial.settings(), trial.size(), draws), errands);
        });
    }

    /** Two of the customers never put: a put hides all mistakes before it. Each ends by appending the same text twice. */
    static List<List<Errand>> writing(Draws draws, int calls, List<String> separators) {
        var errands = new ArrayList<List<Errand>>();
        for (int customer = 0; customer < CUSTOMERS; customer++) {
            String key = key(customer);
            var mine = new ArrayList<Errand>();
            for (Duration at : times(draws, calls)) {
                String text = key + mine.size() + (customer % 2 == 0 ? "" : draws.pick(separators));
                boolean puts = customer >= 2 && draws.chance(mine.isEmpty() ? 0.8 : 0.25);
                Call write = puts ? new Put(key, draws.chance(0.2) ? "" : text) : new Append(key, text);
                mine.add(new Errand(at, draws.chance(0.25) ? new Get(key) : write));
            }
            for (int i = 0; i < 2; i++) mine.add(new Errand(Weather.CALM, new Append(key, ".")));
            mine.add(new Errand(Weather.CALM.plusMillis(300), new Get(key)));
            errands.add(mine);
        }
        return errands;
    }

    /** One customer asks before there is a leader, and goes on beyond request 127, up to which equal Integers are the same object. */
    static Serving regular(Trial<Node<?>> trial) {
        return trial.once("regular", () -> {
            var mine = new ArrayList<Errand>();
            for (int i = 1; i <= 140; i++) {
                String text = "a" + i;
                mine.add(new Errand(Duration.ZERO, i <= 127 ? new Put("a", text) : new Append("a", text)));
            }
            mine.add(new Errand(Duration.ofSeconds(8), new Get("a")));
            return new Serving(trial, trial.size(), trial.settings().withDuplication(0.3).withEvents(200_000), List.of(mine));
        });
    }

    /**
     * The leader is replaced and does not know it: nothing that it sends reaches the others, and what they send is very late. When the
     * new leader has acknowledged some writes, a customer reads at the old one, which hears the news while that read is open. The read
     * arrives twice, and the news begins with another customer's read. In half of the runs the old leader has just committed a write,
     * with acknowledgements from before the election.
     */
    static Serving deposed(Trial<Node<?>> trial) {
        return trial.once("deposed", () -> {
            Draws draws = trial.draws(19);
            int servers = trial.size(), old = leader(trial), next = (old + 1) % servers;
            var writer = new ArrayList<>(List.of(new Errand(QUIET.minusMillis(150), new Put("x", "a0"), old)));
            writer.add(new Errand(QUIET.plusMillis(300), new Get("x"), next));
            for (int i = 1; i <= 2; i++) writer.add(new Errand(QUIET.plusMillis(300), new Append("x", "a" + i)));
            var reader = List.of(new Errand(QUIET.minusMillis(70), new Get("x"), old),
                    new Errand(QUIET.plusMillis(740), new Get("x"), old));
            Duration healed = QUIET.plusMillis(900);
            var other = new Errand(draws.chance(0.5) ? QUIET.plusMillis(5) : healed, new Append("x", "c0"), old);
            List<Integer> rest = IntStream.range(0, servers).filter(server -> server != old).boxed().toList();
            List<Fault> faults = List.of(new Fault.Lag(QUIET, healed, rest, List.of(old), Duration.ofMillis(700)),
                    new Fault.Cut(QUIET.plusMillis(50), healed, List.of(old), rest, true),
                    new Fault.Cut(QUIET, healed, List.of(servers), List.of(old), false),
                    new Fault.Weather(QUIET.plusMillis(739), QUIET.plusMillis(741), 0, 1, Duration.ZERO));
            return new Serving(trial, servers, trial.settings().withFaults(faults), List.of(writer, reader, List.of(other)));
        });
    }

    /**
     * The acknowledgements for one customer's read reach the leader only after it has been replaced, and it hears nothing else. By then
     * a newer write is done, and a second customer's read is waiting, about which those acknowledgements say nothing.
     */
    static Serving confirmedLate(Trial<Node<?>> trial) {
        int servers = trial.size(), old = leader(trial);
        List<Integer> rest = IntStream.range(0, servers).filter(server -> server != old).boxed().toList();
        Duration cut = QUIET.plusMillis(80), late = Duration.ofMillis(1_400), healed = cut.plus(late).plusMillis(100);
        var writer = List.of(new Errand(QUIET.minusMillis(150), new Put("x", "a0"), old),
                new Errand(QUIET.plusMillis(400), new Put("x", "a1"), rest.getFirst()));
        var second = List.of(new Errand(QUIET.plus(late).minusMillis(40), new Get("x"), old));
        List<Fault> faults = List.of(new Fault.Lag(QUIET, healed, rest, List.of(old), late),
                new Fault.Cut(cut, healed, List.of(old), rest, true), new Fault.Cut(QUIET, healed, List.of(servers), List.of(old), false));
        return new Serving(trial, servers, trial.settings().withFaults(faults),
                List.of(writer, second, List.of(new Errand(QUIET, new Get("x"), old))));
    }

    /** No reply reaches a customer, so it keeps repeating its put. Meanwhile another one reads the value, and appends to it. */
    static Serving overtaken(Trial<Node<?>> trial) {
        return trial.once("overtaken", () -> {
            int servers = trial.size();
            var first = List.of(new Errand(QUIET, new Put("x", "a0")), new Errand(Weather.CALM, new Get("x")));
            Duration later = Weather.CALM.minusMillis(300);
            var second = List.of(new Errand(later, new Get("x")), new Errand(later, new Append("x", "b0")));
            Fault mute = new Fault.Cut(QUIET, Weather.CALM, IntStream.range(0, servers).boxed().toList(), List.of(servers), true);
            return new Serving(trial, servers, trial.settings().withFaults(List.of(mute)), List.of(first, second));
        });
    }

    /**
     * The leader proposes a request while it is cut off, and is deposed. The others cannot reach each other, so it is elected again.
     * No other customer is there whose command would commit the old entry along with it.
     */
    static Serving reelected(Trial<Node<?>> trial) {
        return trial.once("reelected", () -> {
            int servers = trial.size(), old = leader(trial);
            var faults = new ArrayList<Fault>();
            for (int one = 0; one < servers; one++) {
                for (int other = 0; other < one; other++) {
                    Duration healed = one == old || other == old ? QUIET.plusMillis(320) : Weather.CALM;
                    faults.add(new Fault.Cut(QUIET, healed, List.of(one), List.of(other), false));
                }
            }
            var mine = List.of(new Errand(QUIET, new Append("a", "a0"), old), new Errand(Weather.CALM, new Get("a")));
            return new Serving(trial, servers, trial.settings().withFaults(faults), List.of(mine));
        });
    }

    /** Which server leads at {@link #QUIET} if nothing goes wrong until then. */
    static int leader(Trial<Node<?>> trial) {
        return trial.run(trial.settings().withUntil(QUIET), trial.nodes()).trace().ofKind(Kind.LOG).stream()
                .filter(e -> LogLine.of(e).text().startsWith("leads term")).map(e -> e.node().index()).reduce(0, (_, later) -> later);
    }

    /** All read and write the same key. */
    static Serving together(Trial<Node<?>> trial, Weather weather) {
        return trial.once("together " + weather, () -> {
            Draws draws = trial.draws(10 + weather.ordinal());
            List<List<Errand>> errands = sharing(draws, 1 + 2 * trial.length());
            return new Serving(trial, trial.size(), weather.on(trial.settings(), trial.size(), draws), errands);
        });
    }

    static List<List<Errand>> sharing(Draws draws, int many) {
        var errands = new ArrayList<List<Errand>>();
        for (int customer = 0; customer < CUSTOMERS; customer++) {
            var mine = new ArrayList<Errand>();
            for (Duration at : times(draws, many)) {
                String text = key(customer) + mine.size();
                Call write = draws.chance(0.3) ? new Put("x", text) : new Append("x", text);
                mine.add(new Errand(at, draws.chance(0.6) ? new Get("x") : write));
            }
            mine.add(new Errand(Weather.CALM.plusMillis(100), new Get("x")));
            errands.add(mine);
        }
        return errands;
    }

    /** The indexes of the customers of this many servers. */
    static List<Integer> customers(int servers) {
        return IntStream.range(servers, servers + CUSTOMERS).boxed().toList();
    }

    /** a, b, c, … */
    static String key(int customer) {
        return String.valueOf((char) ('a' + customer));
    }

    /** So many moments before all is calm, in order. */
    private static List<Duration> times(Draws draws, int many) {
        int span = (int) Weather.CALM.minus(Weather.BEGIN).toMillis();
        var times = new ArrayList<Duration>();
        for (int i = 0; i < many; i++) times.add(Weather.BEGIN.plusMillis(draws.nextInt(span)));
        Collections.sort(times);
        return times;
    }

    // ------------------------------------------------------------------ what came of it

    /** Adds a sentence or two about what is special in this run, for reports. */
    Serving described(String sentences) {
        setting = sentences + " ";
        return this;
    }

    Serving healedAt(Duration time) {
        healed = time;
        return this;
    }

    /** When all faults were over, unless the run is {@linkplain #described described}. */
    Duration healed() {
        return healed;
    }

    /** What a report begins with; empty for a usual run. */
    String setting() {
        return setting;
    }

    List<Customer> customers() {
        return customers;
    }

    History history() {
        return history;
    }

    Trace trace() {
        return outcome.trace();
    }

    /** Whether the run was cut because the servers talk without end. */
    boolean isEndless() {
        return outcome.ending() == Outcome.Ending.BUDGET;
    }

    /** What histories and pictures call this customer. */
    String name(int customer) {
        return trace().nodes().get(trace().nodes().size() - customers.size() + customer).name();
    }

    /** Whether any customer was answered. */
    boolean hasAnswers() {
        return customers.stream().flatMap(c -> c.told().stream()).anyMatch(t -> t.answer() != null);
    }

    /** When this customer was told this. */
    Event heard(Customer customer, Told told) {
        return heard(customers.indexOf(customer), told.answered().toNanos());
    }

    /** What this customer heard at this time; the last event if there is none. */
    Event heard(int customer, long time) {
        int node = trace().nodes().size() - customers.size() + customer;
        for (Event e : trace().events()) if (e.kind() == Kind.DELIVER && e.time() == time && e.node().index() == node) return e;
        return trace().events().getLast();
    }
}
