package distsys.exercise.clock;

import distsys.algo.clock.LogicalClock;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * A process that works, says hello now and then, and shows in one field what the clock under test shows. It logs nothing, so that the
 * picture of its run has room for the messages, which is what questions are about.
 */
final class Greeter extends Node<Greeter.Msg> {

    sealed interface Msg {}
    private record Wake() implements Msg {}
    private record Hello(long clock) implements Msg {}

    /** Each process has a pace of its own, in milliseconds: where all went at one pace no clock would fall behind, and none jump. */
    private static final List<Integer> PACES = List.of(8, 16, 24);
    private static final Duration END = Duration.ofMillis(180);

    private final transient LogicalClock stamps;
    private final transient int pace;
    private long clock;

    private Greeter(LogicalClock stamps, int pace) {
        this.stamps = stamps;
        this.pace = pace;
    }

    /** Three of them, each with a clock of its own; which one is in a hurry depends on the seed. */
    static Trace run(Trial<?> trial, Supplier<LogicalClock> clock) {
        List<Integer> paces = trial.draws(0).shuffled(PACES);
        var settings = trial.settings().withLatency(Distribution.uniform(Duration.ofMillis(4), Duration.ofMillis(20))).withUntil(END);
        return trial.run(settings, paces.stream().<Supplier<Greeter>>map(pace -> () -> new Greeter(clock.get(), pace)).toList()).trace();
    }

    @Override protected void start() {
        sleep();
    }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Wake() -> {
                clock = stamps.tick();
                if (random().chance(pace / 24.0)) send(anyPeer(), new Hello(clock));
                sleep();
            }
            case Hello(long theirs) -> clock = stamps.receive(theirs);
        }
    }

    private void sleep() {
        after(micros(500 * pace + random().nextInt(1_000 * pace)), new Wake());
    }
}
