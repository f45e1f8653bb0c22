package distsys.wild;

import distsys.see.Shown;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Times;
import distsys.trace.Trace;
import distsys.wild.Chronicle.Row;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/**
 * A real cluster on this machine, to be broken from a cell. Shown, it is its log: what its members said of each other, in the lesson's
 * words, with the line as the program wrote it. It runs until {@link #stop()}, until the next one starts, or until the notebook's
 * kernel ends.
 *
 * <p>Where no such system runs, {@link #start} gives one without members: it shows the reason, and its verbs do nothing.
 */
public final class Wild implements Shown {

    /** Members start in seconds; those of HDFS take much longer on a busy machine. */
    private static final Duration TO_BEGIN = Duration.ofSeconds(90);

    private static volatile Wild running;

    private final Product product;
    private final String title, reason;
    private final Chronicle chronicle;
    private final List<Member> members = new CopyOnWriteArrayList<>();
    private Leftovers leftovers;

    private Wild(Product product, String reason) {
        this.product = product;
        this.reason = reason;
        title = product == null ? "" : product.title();
        chronicle = new Chronicle(product == null ? List.of() : product.names(), System::nanoTime);
    }

    /**
     * Starts the first of these systems that runs on this machine, and waits until all its members know each other. The one that was
     * started before ends.
     */
    public static Wild start(Product first, Product... others) {
        var choices = new ArrayList<>(List.of(first));
        choices.addAll(List.of(others));
        return start(Store.here(), choices);
    }

    static synchronized Wild start(Store store, List<Product> choices) {
        if (running != null) running.stop();
        var why = new StringJoiner("; ", "No real cluster runs here, and the lesson goes on without one (", ").");
        for (Product product : choices) {
            try {
                return begun(store, product);
            } catch (Missing | IOException missing) {
                why.add(product.getClass().getSimpleName() + ": " + missing.getMessage());
                product.miss(missing.getMessage());
            }
        }
        return new Wild(null, why.toString());
    }

    private static Wild begun(Store store, Product product) throws Missing, IOException {
        Missing.unlessInstalled();
        var leftovers = new Leftovers(store.folder().resolve("processes"));
        leftovers.end();
        Wild wild = null;
        boolean complete = false;
        try {
            store.fit(product.megabytes());
            product.prepare(store);
            wild = new Wild(product, "");
            running = wild;
            Ending.once();
            wild.begin(leftovers);
            complete = true;
            return wild;
        } catch (InterruptedException stopped) {
            throw Stop.pressed();
        } finally {
            if (!complete && wild != null) wild.stop();
            else if (!complete) product.release();
        }
    }

    private void begin(Leftovers notes) throws IOException, InterruptedException, Missing {
        leftovers = notes;
        for (int i = 0; i < product.names().size(); i++) {
            var said = new CountDownLatch(1);                             // that it is there itself
            members.add(begun(i, said));
            members.getLast().process.onExit().thenRun(() -> {
                said.countDown();
                chronicle.abandon();
            });
            // The others ask the first to let them in, and give up if it does not answer.
            if (i == 0) said.await(TO_BEGIN.toSeconds(), TimeUnit.SECONDS);
        }
        if (chronicle.isComplete(TO_BEGIN)) return;
        for (Member member : members) if (!member.isAlive()) throw new Missing("a member ended at once: " + member.lastWords());
        throw new Missing("its members did not find each other within " + Times.text(TO_BEGIN));
    }

    private Member begun(int member, CountDownLatch said) throws IOException {
        return new Member(product.command(member), leftovers, line -> {
            Said words = product.read(member, line);
            if (words == null) return;
            chronicle.hear(member, words);
            said.countDown();
        });
    }

    /** Ends the cluster with the JVM; a killed one cannot, so {@link Leftovers} remembers. */
    private static final class Ending {
        static {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                Wild last = running;
                if (last != null) last.stop();
            }));
        }

        static void once() {}
    }

    // ------------------------------------------------------------------ what is done to it

    /** Kills a member's process: it says good-bye to nobody. */
    public Wild kill(String name) {
        return to(name, member -> {
            chronicle.happen(Kind.CRASH, List.of(name), Chronicle.KILLED, "");
            member.kill();
        });
    }

    /** Starts a killed member again, with what is on its disk, and waits for its first word. */
    public Wild restart(String name) {
        int number = number(name);
        if (number < 0) return this;
        if (members.get(number).isAlive()) throw new IllegalStateException(name + " still runs");
        try {
            chronicle.happen(Kind.RESTART, List.of(name), Chronicle.RESTARTED, "");
            var said = new CountDownLatch(1);
            members.set(number, begun(number, said));
            members.get(number).process.onExit().thenRun(said::countDown);
            said.await(TO_BEGIN.toSeconds(), TimeUnit.SECONDS);
            return this;
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        } catch (InterruptedException stopped) {
            throw Stop.pressed();
        }
    }

    /** Stops a member's process for so long; it knows nothing of that, and what is sent to it waits. */
    public Wild pause(String name, Duration length) {
        if (!length.isPositive()) throw new IllegalArgumentException("a pause of " + Times.text(length) + " is none");
        return to(name, member -> {
            chronicle.happen(Kind.PAUSE, List.of(name), Chronicle.PAUSED, "");
            member.pause(true);
            Thread.ofVirtual().start(() -> resume(member, name, length));
        });
    }

    private void resume(Member member, String name, Duration length) {
        try {
            Thread.sleep(length);
            if (!member.isAlive()) return;
            chronicle.happen(Kind.RESUME, List.of(name), Chronicle.RESUMED, "");
            member.pause(false);
        } catch (IOException | InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Cuts these members off from the others, until {@link #heal()}; among themselves they still
     * hear each other.
     *
     * <p>The members of Serf, etcd and Redis talk through a relay in the notebook's JVM, which
     * drops what crosses the cut. The relay can tell who opened a TCP connection only for etcd, so
     * for the others it blocks all TCP between members during a cut. Serf uses TCP for pings whose
     * UDP packets are lost, and now and then to exchange its full state. ScaleCube's members
     * themselves drop what they would send across the cut.
     *
     * @throws UnsupportedOperationException for HDFS, Kafka, Cassandra and ZooKeeper
     */
    public Wild cut(String... names) {
        for (String name : names) number(name);
        if (product == null || names.length == 0) return this;
        try {
            List<String> inside = List.of(names), outside = product.names().stream().filter(n -> !inside.contains(n)).toList();
            product.cut(product.numbers(inside), processes());
            chronicle.happen(Kind.CUT, inside, Chronicle.CUT, String.join(" ", inside) + " / " + String.join(" ", outside));
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
        return this;
    }

    /** Mends all cuts. */
    public Wild heal() {
        if (product == null) return this;
        try {
            product.heal(processes());
            chronicle.happen(Kind.HEAL, List.of("the network"), Chronicle.HEALED, "");
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
        return this;
    }

    /** Lets it run for so long, on the wall's clock. */
    public Wild run(Duration length) {
        if (product == null) return this;
        try {
            Thread.sleep(length);
            return this;
        } catch (InterruptedException stopped) {
            throw Stop.pressed();
        }
    }

    /** Waits until a row of the log says so. */
    boolean await(String who, String does, String whom, Duration patience) throws InterruptedException {
        return chronicle.await(() -> chronicle.rows().stream()
                .anyMatch(r -> r.who().equals(who) && r.does().equals(does) && r.whom().equals(whom)), patience);
    }

    /** Ends all its processes. What was logged stays. */
    public void stop() {
        for (Member member : members) {
            try {
                member.kill();
            } catch (IOException kept) {
                // Its note stays on disk; the next start finds that the process is gone.
            }
        }
        if (product != null) product.release();
    }

    private interface Deed {
        void to(Member member) throws IOException, InterruptedException;
    }

    private Wild to(String name, Deed deed) {
        int number = number(name);
        if (number < 0) return this;
        Member member = members.get(number);
        if (!member.isAlive()) throw new IllegalStateException(name + " does not run any more");
        try {
            deed.to(member);
            return this;
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        } catch (InterruptedException stopped) {
            throw Stop.pressed();
        }
    }

    private int number(String name) {
        return product == null ? -1 : product.number(name);
    }

    private List<Process> processes() {
        return members.stream().map(m -> m.process).toList();
    }

    // ------------------------------------------------------------------ what it says

    /** Whom each member holds for what: it is asked now, as an operator would ask it. */
    public Shown members() {
        if (product == null) return this;
        List<String> names = product.names();
        var answers = new ArrayList<Future<Map<String, String>>>();
        try (var asking = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < names.size(); i++) {
                int member = i;
                Member asked = members.get(i);
                answers.add(asking.submit(() -> asked.isAlive() ? product.ask(member, asked.process) : Map.of()));
            }
        }
        Table table = Table.create(title + ": what each member believes about the others", StringColumn.create("who", names));
        for (String whom : names) {
            table.addColumns(StringColumn.create(whom, answers.stream().map(a -> held(a, whom)).toList()));
        }
        for (int i = 0; i < names.size(); i++) {
            if (!members.get(i).isAlive()) table.stringColumn(0).set(i, names.get(i) + " (does not run)");
            else if (members.get(i).isPaused()) table.stringColumn(0).set(i, names.get(i) + " (does not answer)");
        }
        return new Sheet(table);
    }

    private static String held(Future<Map<String, String>> answer, String whom) {
        return answer.state() == Future.State.SUCCESS ? answer.resultNow().getOrDefault(whom, "–") : "–";
    }

    /**
     * The log as a run: for {@code Beliefs}, the picture of who believes what about whom, and all
     * that reads traces.
     *
     * <p>Its field {@code beliefs} shows which members each member suspects or considers dead.
     */
    public Trace trace() {
        return chronicle.trace(title);
    }

    private Sheet log() {
        List<Row> rows = chronicle.rows();
        String found = chronicle.finding();
        if (found.isEmpty()) found = Plural.of(members.size(), "member") + ", and nothing has happened to them";
        return new Sheet(Table.create(title + ": " + found,
                StringColumn.create("after", rows.stream().map(r -> Chronicle.seconds(r.nanos()).replace(' ', '\u00a0')).toList()),
                StringColumn.create("who", rows.stream().map(Row::who).toList()),
                StringColumn.create("does", rows.stream().map(Row::does).toList()),
                StringColumn.create("whom", rows.stream().map(Row::whom).toList()),
                StringColumn.create("its own line", rows.stream().map(Row::line).toList())));
    }

    @Override public String text() {
        return product == null ? reason : log().text();
    }

    @Override public String html() {
        return product == null ? null : log().html();
    }

    @Override public String toString() {
        return text();
    }
}
