package distsys.exercise.counter;

import static distsys.judge.grade.Violation.broken;
import static distsys.trace.Kind.DELIVER;
import static distsys.trace.Kind.FIRE;
import static distsys.trace.Kind.SEND;
import static java.time.Duration.ofMillis;

import distsys.exercise.Find;
import distsys.judge.grade.LearnersFault;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Times;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link LosslessExercise}: short runs with one kind of fault each. */
final class LosslessStages {

    private static final int ADDITIONS = 2, EVENTS = 2_000;
    /** The skeleton's alarm goes off after 100 ms, and its handler is written only in the last stage. */
    private static final Duration BEFORE_ALARM = ofMillis(99);

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Step through one client's responses. After each, compare `left` with the additions that the store has really made for it.",
            "Only a response with `set` true counts as an addition. Either way, a client that has additions left makes a new attempt, "
                    + "starting from the number in the response.",
            "In the `CasDone` case: if `set`, subtract 1 from `left`. Then, if `left > 0`, call `attempt(value)`."})
    @DisplayName("On a reliable network, competing clients make exactly their additions")
    void reliable(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Counting count = withoutAlarm(trial, trial.settings());
            if (!isExact(count)) throw miscounted(count, lastStep(count), "");
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Find a response that reaches a client twice. What does the client do the second time?",
            "A response counts only if the client is still waiting for it: it has the current attempt's ticket, and additions are left.",
            "Start the `CasDone` case with `if (ticket != attempt.ticket() || left == 0) return;`."})
    @DisplayName("A response that arrives twice counts only once")
    void duplicates(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Counting count = withoutAlarm(trial, trial.settings().withDuplication(0.3));
            if (isExact(count)) return;
            var heard = new HashSet<String>();
            List<Event> copies = steps(count, count.culprit()).stream()
                    .filter(e -> e.kind() == DELIVER && !heard.add(e.payload())).toList();
            Optional<Event> copy = copies.stream().filter(e -> e.payload().contains("set=true") || !sent(count, e).isEmpty()).findFirst();
            throw copy.map(e -> miscounted(count, e, " again")).orElseGet(() -> miscounted(count, lastStep(count), ""));
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Find the lost message, and step to the alarm after it. Can the client tell whether the store has made the addition?",
            "After a timeout, the client sends the same request with the same ticket, so that the store can recognize it. It also sets "
                    + "the alarm again, because the retry may be lost too.",
            "In the `Alarm` case, call `ask()`, not `attempt(…)`, and leave `left` alone. Cancel the alarm only when `left` is 0."})
    @DisplayName("A lost request or response neither loses an addition nor repeats one")
    void retries(Trials<Node<?>> trials) {
        trials.each(trial -> {
            List<Integer> store = List.of(0), client = List.of(1);
            for (Fault loss : List.of(new Fault.Cut(Duration.ZERO, ofMillis(50), store, client, true),
                    new Fault.Cut(Duration.ZERO, ofMillis(150), client, store, true))) {
                Counting count = run(trial, trial.settings().withFaults(List.of(loss)), 1);
                if (isExact(count)) continue;
                Optional<Event> alarm = steps(count, count.culprit()).stream().filter(e -> e.kind() == FIRE).findFirst();
                throw miscounted(count, alarm.orElseGet(() -> lastStep(count)), "");
            }
        });
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "Step to the response to a client's last addition. What makes the client act again after that?",
            "Every `ask()` sets the alarm, and a response does not turn it off. A client that is done must cancel it and send no more.",
            "In the `CasDone` case, when `left` reaches 0, call `cancel(new Alarm())` instead of making another attempt."})
    @DisplayName("A client that has made its additions falls silent")
    void silent(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Counting count = run(trial, trial.settings(), trial.size());
            Event restless = count.restless();
            if (count.isQuiet() || restless == null) return;
            Event alarm = steps(count, restless.node()).stream().filter(e -> e.kind() == FIRE && e.seq() < restless.seq())
                    .findFirst().orElse(restless);
            Violation found = broken("client-never-falls-silent", "A client never falls silent.",
                    restless.node() + " had made all its additions, but "
                    + (alarm.kind() == FIRE ? "its alarm went off" : "it sent " + alarm.payload()) + " at " + Times.text(alarm.time())
                    + ", and it never stopped.").upTo(count.trace(), restless);
            Event done = Find.last(steps(count, restless.node()), e -> e.kind() == DELIVER && e.seq() < alarm.seq());
            throw found.expected("silence", "no end").in(found.trace(), alarm)
                    .because(done, "").because(alarm, "It keeps going, even with all its additions made.");
        });
    }

    private static Counting run(Trial<Node<?>> trial, Settings settings, int clients) {
        Settings fast = settings.withEvents(EVENTS).withLatency(Distribution.uniform(ofMillis(2), ofMillis(6)));
        return Counting.on(trial, fast, clients, ADDITIONS);
    }

    private static Counting withoutAlarm(Trial<Node<?>> trial, Settings settings) {
        Counting early = run(trial, settings.withUntil(BEFORE_ALARM), trial.size());
        if (early.isComplete() || early.tooMany() != null) return early;
        try {
            Counting whole = run(trial, settings, trial.size());            // a correct client may pause between its attempts
            return isExact(whole) ? whole : early;
        } catch (LearnersFault fault) {
            if (fault.reason() != LearnersFault.Reason.NOT_WRITTEN) throw fault;
            return early;
        }
    }

    private static boolean isExact(Counting count) {
        return count.isComplete() && count.tooMany() == null;
    }

    /** The client's handler calls, up to the first addition too many. */
    private static List<Event> steps(Counting count, NodeId client) {
        return count.trace().events().stream().takeWhile(e -> !e.equals(count.tooMany()))
                .filter(e -> e.kind().runsHandler() && e.node().equals(client)).toList();
    }

    private static Event lastStep(Counting count) {
        return steps(count, count.culprit()).getLast();
    }

    private static String sent(Counting count, Event step) {
        return count.trace().events().stream().dropWhile(e -> e.seq() <= step.seq()).takeWhile(e -> !e.kind().runsHandler())
                .filter(e -> e.kind() == SEND).limit(2).map(Event::payload).collect(Collectors.joining(" and "));
    }

    private static Violation miscounted(Counting count, Event step, String again) {
        String trigger = step.kind() == DELIVER ? " received " + step.payload() + again : step.kind() == FIRE ? " timed out" : " started";
        String sent = sent(count, step);
        // Sending nothing is the right reaction to a duplicate, so it would be a false lead.
        String reaction = !sent.isEmpty() ? " and sent " + sent : again.isEmpty() ? " and sent nothing" : "";
        String what = step.node() + trigger + " at " + Times.text(step.time()) + reaction;
        if (count.tooMany() == null) {
            Violation found = broken("client-adds-too-little", "A client adds too little.",
                    what + ".").expected(ADDITIONS + " additions", count.made(step.node()));
            return ClientStory.of(found.in(count.trace(), step), count);
        }
        Violation found = broken("client-adds-too-much", "A client adds too much.",
                what + ".").expected(ADDITIONS + " additions", count.made(step.node()))
                .upTo(count.trace(), count.tooMany());
        return ClientStory.of(found.in(found.trace(), step), count);
    }
}
