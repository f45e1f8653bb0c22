package distsys.exercise.bigtable;

import distsys.algo.bigtable.Tablet;
import distsys.algo.bigtable.Tablet.Compact;
import distsys.algo.bigtable.Tablet.Done;
import distsys.algo.bigtable.Tablet.Found;
import distsys.algo.bigtable.Tablet.PowerFails;
import distsys.algo.bigtable.Tablet.Read;
import distsys.algo.bigtable.Tablet.Write;
import distsys.judge.grade.Trial;
import distsys.model.ClientNode;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.FaultModel.Failure;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * One client asks one tablet for one thing after the other, by a plan. Between two requests there is time for an answer, for a crash and
 * for a new start, so that it is always known what the next read may give.
 */
final class Customer {

    /** What happens besides reads, writes and deletions. */
    enum World {
        /** Nothing. */ CALM(false, false),
        /** Compactions. */ COMPACTIONS(true, false),
        /** The power fails, but not during a compaction. */ CRASHES(false, true),
        /** The power fails at any point. */ ALL(true, true);

        private final boolean compacts, crashes;

        World(boolean compacts, boolean crashes) {
            this.compacts = compacts;
            this.crashes = crashes;
        }
    }

    /** From one request to the next. An answer, a crash and a restart take a few milliseconds. */
    private static final Duration STEP = Duration.ofSeconds(1);
    private static final int TABLET = 0, CLIENT = 1;
    static final int NEVER = -1;
    /** A compaction of three keys in a few files takes about so many. */
    private static final int OPERATIONS = 14;

    /**
     * A request, and what came of it.
     *
     * @param power after so many operations the power fails; {@link #NEVER}: it does not
     */
    static final class Step {
        final Object request;
        final int power;
        /** After so many operations of the recovery that follows, the power fails again; 0 if it did so in a searched run. */
        int again = NEVER;
        Event sent, heard;
        Object answer;
        /** In a searched run: the tablet went down in this step, or before the next one reached it. */
        boolean wentDown;

        Step(Object request, int power) {
            this.request = request;
            this.power = power;
        }

        boolean crashes() {
            return power != NEVER || wentDown;
        }
    }

    /** Sends the requests, each at its time. */
    private static final class Client extends Node<Object> implements ClientNode {
        private record Next(int step) {}

        private final transient List<Step> steps;
        private final transient Duration pace;
        private int step;

        Client(List<Step> steps, Duration pace) {
            this.pace = pace;
            this.steps = steps;
        }

        @Override protected void start() {
            after(pace, new Next(0));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Next next)) {
                steps.get(step).answer = message;
                return;
            }
            step = next.step;
            Step now = steps.get(step);
            if (now.crashes()) send(members().getFirst(), new PowerFails(now.power));
            send(members().getFirst(), now.request);
            if (step + 1 < steps.size()) after(pace, new Next(step + 1));
        }
    }

    final List<Step> steps = new ArrayList<>();
    final Trace trace;

    private Customer(Trial<Tablet> trial, World world) {
        plan(trial, world);
        Draws draws = trial.draws(100L + world.ordinal());
        var faults = new ArrayList<Fault>();
        for (int i = 0; i < steps.size(); i++) {
            Duration begins = STEP.multipliedBy(i + 1L);
            if (!steps.get(i).crashes()) continue;
            faults.add(new Fault.Crash(begins.plusMillis(6), begins.plusMillis(7), TABLET));
            // Now and then the power fails again while the server recovers, before one of its first two syncs.
            if (draws.chance(0.5)) {
                faults.add(new Fault.CrashInside(begins.plusNanos(6_500_000), begins.plusMillis(8), TABLET, draws.nextInt(2)));
            }
        }
        var near = Distribution.uniform(Duration.ofNanos(100_000), Duration.ofMillis(2));
        trace = run(trial, trial.settings().withLatency(near).withFaults(faults), STEP, trial.nodes());
        read();
    }

    Customer(Trial<Tablet> trial, Script script) {
        steps.addAll(script.steps);
        var faults = new ArrayList<Fault>();
        var failures = new TreeMap<Duration, Integer>();
        for (int i = 0; i < steps.size(); i++) {
            Duration begins = script.pace.multipliedBy(i + 1L), restart = begins.plusMillis(7);
            if (steps.get(i).crashes()) faults.add(new Fault.Crash(begins.plusMillis(6), restart, TABLET));
            if (steps.get(i).again == NEVER) continue;
            failures.put(restart, steps.get(i).again);
            faults.add(new Fault.Crash(restart.plusMillis(1), restart.plusMillis(2), TABLET));
        }
        Supplier<Node<?>> tablets = trial.nodes();
        // Reading the fields after each event would take time in proportion to the number of keys.
        trace = run(trial, trial.settings().withLatency(Distribution.constant(Duration.ofNanos(1_000))).withFaults(faults)
                .withKeep(Settings.KEEP, script.showsFields), script.pace,
                failures.isEmpty() ? tablets : () -> new Interrupted(tablets.get(), failures::get));
        read();
    }

    /** A run of the fault search, in which the power may fail in a compaction, and then again and again in the recovery. */
    Customer(Trial<Tablet> trial) {
        plan(trial, World.ALL);
        List<Step> plan = List.copyOf(steps);
        steps.clear();
        // The length of an outage means nothing to a tablet, and the client asks all the while.
        Duration outage = Persistent.PACE.multipliedBy(2);
        // With the client in the model, the search goes on while the tablet is silent.
        FaultModel model = FaultModel.among(2).crashing(List.of(TABLET)).lastingAtMost(outage)
                .timingOutAfter(outage.multipliedBy(2)).recoveringWithin(outage.multipliedBy(5));
        // The wrapper would take a crash inside a handler for the answer's own exception.
        boolean isWrapped = trial.draws(200).chance(0.6);
        trial.underFaults(isWrapped ? model.only(Failure.CRASH) : model.only(Failure.CRASH, Failure.CRASH_IN_HANDLER));
        List<Supplier<? extends Node<?>>> nodes = List.of(isWrapped ? interrupted(trial) : trial.nodes(),
                () -> new Persistent(plan, steps));
        Settings settings = trial.settings().withFifo(true).withLatency(Distribution.constant(Persistent.PACE.dividedBy(4)));
        trace = trial.<Node<?>>run(1, settings, nodes).trace();
        read();
        findCrashes();
    }

    /** Tablets whose power often fails while they recover, which the search's own crashes hardly ever hit. */
    private static Supplier<Node<?>> interrupted(Trial<Tablet> trial) {
        Supplier<Node<?>> tablets = trial.nodes();
        return () -> new Interrupted(tablets.get(), start -> {
            Draws draws = trial.draws(start.toNanos());
            return start.isPositive() && draws.chance(0.4) ? draws.nextInt(OPERATIONS / 2) : null;
        });
    }

    /** Marks the last step that reached the tablet before each failure of its power. */
    private void findCrashes() {
        Step latest = null;
        int next = 0;
        boolean isDown = false;
        for (Event e : trace.events()) {
            if (e.kind() == Kind.RESTART) isDown = false;
            while (e.kind() == Kind.DELIVER && next < steps.size() && steps.get(next).sent.seq() <= e.cause()) {
                Step step = steps.get(next++);
                if (!isDown && step.sent.seq() == e.cause()) latest = step;
            }
            String line = e.kind() == Kind.LOG ? LogLine.of(e).text() : "";
            if (e.kind() != Kind.CRASH && !line.startsWith("the power fails")) continue;
            isDown = true;
            if (latest == null) continue;
            latest.wentDown = true;
            if (line.equals(Interrupted.LINE)) latest.again = 0;
        }
    }

    private Trace run(Trial<Tablet> trial, Settings settings, Duration pace, Supplier<Node<?>> tablets) {
        List<Supplier<? extends Node<?>>> nodes = List.of(tablets, () -> new Client(steps, pace));
        return trial.<Node<?>>run(1, settings.withFifo(true), nodes).trace();
    }

    static Customer of(Trial<Tablet> trial, World world) {
        return trial.once(world, () -> new Customer(trial, world));
    }

    /** A few keys, and what is done to them. Where the power fails in a compaction, all keys are read after it. */
    private void plan(Trial<Tablet> trial, World world) {
        Draws draws = trial.draws(world.ordinal());
        int keys = 1 + draws.nextInt(3), number = 0;
        boolean piles = draws.chance(0.2);                                  // minor compactions only: a long run has more than nine files
        for (int i = 0; i < 4 * trial.length(); i++) {
            String key = key(draws.nextInt(keys));
            int kind = piles && world.compacts && i % 2 > 0 ? 10 : draws.nextInt(world.compacts ? piles ? 10 : 14 : 10);
            Object request = kind < 4 ? new Write(key, "v" + ++number) : kind < 6 ? new Write(key, null) : kind < 10 && !halfway(world)
                    ? new Read(key) : new Compact(kind > 11);
            boolean compacts = request instanceof Compact, crashes = world.crashes && draws.chance(compacts ? 0.6 : 0.2);
            steps.add(new Step(request, crashes ? draws.nextInt(compacts ? OPERATIONS : 5) : NEVER));
            if (compacts && crashes) readAll(keys);
        }
        readAll(keys);
    }

    /** In this world reads come after crashes, and there are more compactions instead. */
    private static boolean halfway(World world) {
        return world == World.ALL;
    }

    private void readAll(int keys) {
        for (int key = 0; key < keys; key++) steps.add(new Step(new Read(key(key)), NEVER));
    }

    private static String key(int number) {
        return String.valueOf((char) ('a' + number));
    }

    /** Which messages were the requests, and which the answers. */
    private void read() {
        int asked = 0;
        for (Event e : trace.events()) {
            boolean client = e.node() != null && e.node().index() == CLIENT;
            if (client && e.kind() == Kind.SEND && !e.type().equals("PowerFails")) steps.get(asked++).sent = e;
            if (client && e.kind() == Kind.DELIVER) steps.get(asked - 1).heard = e;
        }
    }

    /** The answer to a read. */
    static String found(Step step) {
        return step.answer instanceof Found found ? found.value() : null;
    }

    /** Whether the client was told that it is done. */
    static boolean done(Step step) {
        return step.answer instanceof Done;
    }
}
