package distsys.exercise.log;

import distsys.algo.log.Broker;
import distsys.algo.log.Broker.Publish;
import distsys.algo.log.Done;
import distsys.algo.log.Entry;
import distsys.algo.log.LogConsumer;
import distsys.exercise.log.Duty.Said;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.MessageText;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A group of the consumers to be judged. One comes later than the others, and in half of the runs one crashes, or two.
 * What each did with each partition is read off the trace: a learner's node may live in another process.
 */
final class Shift {

    /** When everything that was sent has to be done: by then the broker has noticed all crashes. */
    private static final Duration END = Duration.ofMillis(2_000);

    private static final Pattern HAS = Pattern.compile("has partition (\\d{1,9}) from (\\d{1,18})");
    private static final Pattern DID = Pattern.compile("did (\\d{1,9}):(\\d{1,18})–(\\d{1,18}) (.*)");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
    private static final Pattern ASKED = Pattern.compile("is asked for partition (\\d{1,9})");

    /** Sends messages of 100 to 300 bytes, up to eight at a time. */
    private static final class Sender extends Node<Sender.Next> {
        record Next() {}

        private final transient int partitions, total;
        private int sent;

        Sender(int partitions, int total) {
            this.partitions = partitions;
            this.total = total;
        }

        @Override protected void start() {
            if (sent < total) after(random().exponential(Duration.ofMillis(4)), new Next());
        }

        @Override protected void receive(NodeId from, Next next) {
            var texts = new ArrayList<String>();
            for (int n = 1 + random().nextInt(8); n > 0 && sent < total; n--) texts.add("m" + sent++);
            send(members().getFirst(), new Publish(random().nextInt(partitions), texts, 100 + random().nextInt(201)));
            start();
        }
    }

    private final int partitions;
    private final Trace trace;
    private final Broker broker;
    private final List<Duty> duties = new ArrayList<>();
    /** By partition and offset: the event at which a message was first done. */
    private final Map<Place, Event> done = new HashMap<>();

    private record Place(int partition, long offset) {}

    private Shift(Trial<LogConsumer> trial, Plan plan) {
        partitions = plan.partitions();
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(() -> new Broker(partitions));
        nodes.add(plan.producer());
        nodes.addAll(Collections.nCopies(plan.consumers(), trial.nodes()));
        var near = Distribution.uniform(Duration.ofNanos(100_000), Duration.ofMillis(1));
        Outcome<Node<?>> outcome = trial.run(trial.settings().withLatency(near).withFifo(true).withFaults(plan.faults())
                .withUntil(plan.end()), nodes);
        trace = outcome.trace();
        broker = (Broker) outcome.nodes().getFirst();
        read();
    }

    /** Judges the random run of this trial, and then the extreme ones that its seed has. */
    static void each(Trial<LogConsumer> trial, Consumer<Shift> judge) {
        judge.accept(trial.once("shift", () -> new Shift(trial, random(trial))));
        Plan.extremes(trial.ranges()).forEach((name, plan) -> judge.accept(trial.once(name, () -> new Shift(trial, plan))));
    }

    private static Plan random(Trial<LogConsumer> trial) {
        Draws draws = trial.draws(1);
        int partitions = 3 + draws.nextInt(5);
        Duration late = Duration.ofMillis(5 + draws.nextInt(60));
        var faults = new ArrayList<Fault>(List.of(new Fault.Join(late, 1 + trial.size())));
        if (draws.chance(0.5)) {
            Duration crash = late.plusMillis(5 + draws.nextInt(60));
            int first = draws.nextInt(trial.size());
            faults.add(new Fault.Crash(crash, draws.chance(0.5) ? crash.plusMillis(50 + draws.nextInt(400)) : null, 2 + first));
            if (draws.chance(0.4)) {                                    // another one crashes, and comes back: one has to be left
                Duration next = crash.plusMillis(draws.nextInt(200));
                int second = (first + 1 + draws.nextInt(trial.size() - 1)) % trial.size();
                faults.add(new Fault.Crash(next, next.plusMillis(20 + draws.nextInt(200)), 2 + second));
            }
        }
        return new Plan(partitions, () -> new Sender(partitions, 20 * trial.length()), trial.size(), faults, END);
    }

    private void read() {
        var now = new TreeMap<String, Duty>();                          // the last duty of each consumer for each partition
        for (Event e : trace.events()) {
            if (e.node() == null || e.node().index() < 2) continue;
            if (e.kind() == Kind.LOG) heard(e, now);
            if (e.kind() == Kind.SEND) said(e, now);
            if (e.kind() == Kind.CRASH) {
                now.forEach((who, duty) -> {
                    if (duty.begins.node().equals(e.node())) duty.crashed = e;
                });
                now.values().removeIf(duty -> duty.crashed == e);
            }
        }
    }

    private void heard(Event e, Map<String, Duty> now) {
        String line = LogLine.of(e).text();
        Matcher has = HAS.matcher(line), asked = ASKED.matcher(line), did = DID.matcher(line);
        if (has.matches()) {
            var duty = new Duty(e, Integer.parseInt(has.group(1)), Long.parseLong(has.group(2)));
            now.put(key(e, duty.partition), duty);
            duties.add(duty);
        } else if (asked.matches() && now.containsKey(key(e, Integer.parseInt(asked.group(1))))) {
            now.get(key(e, Integer.parseInt(asked.group(1)))).asked = e;
        } else if (did.matches()) {
            int partition = Integer.parseInt(did.group(1));
            long offset = Long.parseLong(did.group(2));
            var message = new Entry(offset, (int) (Long.parseLong(did.group(3)) - offset), did.group(4));
            done.putIfAbsent(new Place(partition, offset), e);
            if (now.containsKey(key(e, partition))) now.get(key(e, partition)).done.add(new Done(e, partition, message));
        }
    }

    private static void said(Event e, Map<String, Duty> now) {
        if (!List.of("Poll", "Commit", "Release").contains(e.type())) return;
        MessageText message = e.message();
        Duty duty = now.get(e.node() + ":" + (message.has("partition") ? message.text("partition") : ""));
        if (duty == null) return;
        long offset = message.has("offset") && NUMBER.matcher(message.text("offset")).matches() ? message.number("offset") : -1;
        switch (e.type()) {
            case "Poll" -> duty.polls.add(new Said(e, offset));
            case "Commit" -> duty.commits.add(new Said(e, offset));
            case "Release" -> duty.released = duty.released == null ? e : duty.released;
            default -> { }
        }
    }

    private static String key(Event e, int partition) {
        return e.node() + ":" + partition;
    }

    int partitions() {
        return partitions;
    }

    Trace trace() {
        return trace;
    }

    List<Duty> duties() {
        return duties;
    }

    /** All that this partition holds. */
    List<Entry> messages(int partition) {
        return broker.log(partition).read(0, Long.MAX_VALUE);
    }

    /** Whether a consumer had processed this message before this event. */
    boolean isDone(int partition, Entry message, Event before) {
        Event did = done.get(new Place(partition, message.offset()));
        return did != null && did.seq() < before.seq();
    }

    Event last() {
        return trace.events().getLast();
    }
}
