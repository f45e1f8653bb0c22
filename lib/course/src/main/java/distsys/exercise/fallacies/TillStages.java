package distsys.exercise.fallacies;

import distsys.algo.fallacies.Gate;
import distsys.algo.fallacies.Office;
import distsys.algo.fallacies.Report.Booked;
import distsys.algo.fallacies.Report.There;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks: one till, and one fault at a time. The nodes have the same places as in {@link Scripts}. */
final class TillStages {

    private static final String SECRET = "nutmeg";
    private static final int REGISTRY = 0, OFFICE = 1, TILL = Reporting.TILLS, MOST = 3;
    private static final List<Integer> SALES = List.of(12, 7, 30, 55, 9), NO_FORGERY = List.of();

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow the till, n6. How many sales are in each Book, and what does it do with each Booked?",
            "`report` sends up to `most` open sales, and resets the alarm. Nothing is lost here, so the alarm need never go off.",
            "End `report` with `after(ms(100), new Alarm())`. In `receive`, remove a Booked's numbers from `open`. Then cancel the "
                    + "alarm if `open` is empty, and otherwise call `report`."})
    @DisplayName("On a calm network, all sales are booked with as few messages as possible")
    void batched(Trials<Node<?>> trials) {
        trials.each(trial -> {
            TillExercise.frugal(booked(run(trial, SALES, 1, NO_FORGERY)));
            // This run outlasts an alarm that is never reset.
            TillExercise.frugal(booked(run(trial, Collections.nCopies(13, 5), 1, NO_FORGERY)));
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "What did the till do with the letter from n5?",
            "Anyone can send a Booked with plausible numbers. Only its seal shows that the office wrote it.",
            "Begin the case Booked by returning unless `letter.isSealedWith(secret)`."})
    @DisplayName("A forged letter does not keep a sale out of the books")
    void sealed(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Reporting run = run(trial, SALES, 1, List.of(4, 5));
            TillExercise.notTooEarly(run);
            booked(run);
            // Reporting after a forgery seems harmless, until one comes before the gate is known.
            booked(run(trial, SALES, 1, List.of(4, 5),
                    new Fault.Lag(Duration.ZERO, Duration.ofMillis(20), List.of(REGISTRY), List.of(TILL), Duration.ofMillis(10))));
        });
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "What did the till do when its alarm went off, or when a late reply came? Which gate was open by then?",
            "Silence may mean a new gate with another limit. A late reply may be about sales that are no longer open.",
            "In `receive`, call `ask` on every Alarm. Keep each sale's number, and remove only those that a letter names. If `open` "
                    + "is empty, `report` must send nothing and set no alarm."})
    @DisplayName("All sales are booked despite a new gate, an outage or a late reply")
    void retried(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Duration early = Duration.ofMillis(20), late = Duration.ofSeconds(2);
            booked(run(trial, SALES, 1, NO_FORGERY, new Fault.Crash(early, null, Reporting.GATE)));
            booked(run(trial, SALES, 1, NO_FORGERY, new Fault.Partition(early, late, List.of(TILL))));
            booked(run(trial, SALES, 1, NO_FORGERY, new Fault.Lag(Duration.ZERO, early, List.of(REGISTRY), List.of(TILL), late)));
            // Several letters about the first batch arrive together, and the second batch is lost.
            Duration released = Duration.ofMillis(200);
            booked(run(trial, SALES, 1, NO_FORGERY, new Fault.Clog(Duration.ZERO, released, List.of(OFFICE), List.of(TILL)),
                    new Fault.Cut(released, released.multipliedBy(2), List.of(TILL), List.of(Reporting.GATE), true)));
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "What did the till send after Speak? Look at the version and the amounts.",
            "A gate that sends Speak is still open. Version 2 counts cents, and 4,000,000,000 does not fit into an int.",
            "In `receive`, store the wanted version and call `report`. There, send `100L * euros` if the version is 2."})
    @DisplayName("A gate that wants version 2 gets the right amounts in cents")
    void translated(Trials<Node<?>> trials) {
        trials.each(trial -> TillExercise.frugal(booked(run(trial, List.of(12, 40_000_000), 2, NO_FORGERY))));
    }

    private static Reporting booked(Reporting run) {
        TillExercise.rightAmounts(run);
        TillExercise.finished(run);
        return run;
    }

    /** If the gate crashes, one with the same version and a lower limit takes over. */
    private static Reporting run(Trial<Node<?>> trial, List<Integer> euros, int version, List<Integer> forged, Fault... faults) {
        List<Duration> moves = Stream.of(faults).filter(Fault.Crash.class::isInstance).map(crash -> ((Fault.Crash) crash).at()).toList();
        List<There> gates = List.of(new There(NodeId.of(Reporting.GATE), MOST), new There(NodeId.of(Reporting.NEXT), MOST - 1));
        Supplier<Node<?>> spare = () -> new Gate(NodeId.of(OFFICE), version, MOST - 1);
        List<Supplier<? extends Node<?>>> nodes = List.of(() -> new Reporting.Directory(moves, gates), () -> new Office(SECRET),
                () -> new Gate(NodeId.of(OFFICE), version, MOST), spare, spare, () -> new OneForgery(forged), trial.nodes(SECRET, euros));
        Settings settings = trial.settings().withLatency(Distribution.constant(Duration.ofMillis(9))).withFaults(List.of(faults))
                .withEvents(2_000);
        return new Reporting(trial.run(settings, nodes), euros, version, MOST);
    }

    /** On a calm network, its letter arrives just after the registry's reply, when the till knows its gate. */
    private static final class OneForgery extends Node<Object> {

        private record Forge() {}

        private final List<Integer> numbers;

        OneForgery(List<Integer> numbers) {
            this.numbers = numbers;
        }

        @Override protected void start() {
            if (!numbers.isEmpty()) after(ms(12), new Forge());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Forge) send(NodeId.of(TILL), new Booked(numbers, "a guess"));
        }
    }
}
