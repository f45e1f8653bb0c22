package distsys.exercise.counter;

import static distsys.judge.grade.Violation.broken;

import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.trace.Event;
import distsys.trace.Plural;
import distsys.trace.Times;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write a client that adds with compare-and-set: nothing lost, nothing twice, on a network that loses and duplicates messages.
 *
 * <p>What is asked of a client that shares a counter with others.
 */
@Asks(id = "00-lossless", title = "00 · the counter that loses nothing", type = Node.class, constructor = int.class, answer = "Careful",
        explanation = "Compare-and-set makes the gap between reading and writing harmless, and the ticket makes retrying harmless. Both "
                + "move the decision to the store, the one place where the order of requests is known. One fault remains: a store "
                + "that crashes and forgets.",
        visible = @Runs(seeds = 40, length = 6, nodes = {2, 3}), submission = @Runs(seeds = 400, length = 12, nodes = {2, 3, 5, 8}))
@Stage(id = "responses", title = "Responses", in = LosslessStages.class, seeds = 2,
        checks = {"reliable"},
        rules = {
                @Rule(value = "A response with set true counts as an addition", mutant = "AddsForever"),
                @Rule(value = "A refusal does not count", mutant = "RefusalIsDone"),
                @Rule(value = "A refused client makes a new attempt", mutant = "StopsWhenRefused"),
                @Rule(value = "The attempt starts from the number in the response", mutant = "RefusedForever"),
                @Rule(value = "No attempt is made unless additions are left", mutant = "OneTooMany")},
        task = "Fill in the `CasDone` case. If `set` is true, one addition is done: count it in `left`. Otherwise another client was "
                + "faster. Either way, make a new attempt if additions are left. The network is reliable for now.",
        calls = {"attempt(value): asks the store, with a new ticket, to change the number from value to value + 1"})
@Stage(id = "duplicates", title = "Duplicates", in = LosslessStages.class, seeds = 6,
        checks = {"duplicates"},
        rules = {
                @Rule(value = "A response to an earlier ticket does not count", mutant = "HearsTwice"),
                @Rule(value = "Nor does it start a new attempt", mutant = "LateResponseStartsAnew"),
                @Rule(value = "A response is ignored if no additions are left", mutant = "CountsBelowZero")},
        task = "Now messages can arrive twice, and out of order. Ignore a response unless the client is still waiting for it: it must "
                + "have the current attempt's ticket, and there must be additions left.",
        calls = {"attempt.ticket(): the ticket of the current attempt",
                "return;: leaves receive without doing anything more"})
@Stage(id = "losses", title = "Lost messages", in = LosslessStages.class, seeds = 2,
        checks = {"retries", "silent"},
        rules = {
                @Rule(value = "A request without a response is sent again", mutant = "NeverAsksAgain"),
                @Rule(value = "It keeps its ticket", mutant = "NewTicketOnAlarm"),
                @Rule(value = "It is sent however often it takes", mutant = "LosesHope"),
                @Rule(value = "After the last addition, the alarm is cancelled", mutant = "NeverSilent")},
        task = "Now messages can be lost. Fill in the `Alarm` case: send the same request again, with the same ticket, however often "
                + "it takes. After the last addition, cancel the alarm so that the client falls silent.",
        calls = {"ask(): sends the current attempt again, and sets the alarm again",
                "cancel(new Alarm()): turns the alarm off"})
public final class LosslessExercise implements Exercise {

    /** Where most messages are lost an addition takes long: so many by so many clients are enough. */
    private static final int SHORT = 2, FEW = 3;
    /** Of a run that does not end, so many events are shown. */
    private static final int BEGINNING = 60;
    /** In a crowd a client is refused dozens of times in a row, and its tickets and the number run into the hundreds. */
    private static final int CROWD = 12, CROWD_ADDITIONS = 25, CROWD_EVENTS = 80_000;
    /** Chance never loses a thousand responses in a row, but the promise covers it: for so long, no response arrives. */
    private static final Duration SILENCE = Duration.ofSeconds(110);
    private static final int SILENCE_EVENTS = 30_000;

    @Override public Search<?, ?> search() {
        return Search.of(Counting::searched).steps(40_000).checking("nothingLost", LosslessExercise::noneLost)
                .checking("nothingTwice", LosslessExercise::noneTwice).checking("allDone", LosslessExercise::done);
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "The number is set only if no other client has changed it in the meantime", mutant = "ReadThenWrite"),
            @Rule(value = "A refused request has added nothing", mutant = "RefusalIsDone"),
            @Rule(value = "A refused client tries again", mutant = "StopsWhenRefused"),
            @Rule(value = "A response that comes late or twice does not count again", mutant = "HearsTwice")}, hints = {
            "Step through one client's responses. After each, compare `left` with the additions that the store has really made "
                    + "for it.",
            "An addition counts only when the store answers the current `Cas` with `set` true, and it counts once. After that, "
                    + "or after a refusal, a client with additions left makes a new attempt.",
            "In the `CasDone` case, return if `ticket != attempt.ticket()` or `left == 0`. If `set`, subtract 1 from `left`. "
                    + "Then, if `left > 0`, call `attempt(value)`."})
    @DisplayName("No addition is lost when clients compete and messages arrive late, out of order or twice")
    void nothingLost(Trials<Node<?>> trials) {
        trials.ifNever("did a client of yours add anything to the number").each(trial -> {
            var count = Counting.of(trial, trial.settings().withDuplication(0.15));
            if (count.value() != 0) trial.acted();
            if (count.refused() > 0) trial.saw("a refused compare-and-set");
            if (count.duplicated()) trial.saw("a message that comes twice");
            noneLost(count);
        });
    }

    private static void noneLost(Counting count) {
        if (count.lost() != null) {
            var loss = count.lost();
            throw broken("update-lost", "An update is lost.", loss.client().name() + " wrote " + loss.wrote() + " at "
                    + Times.text(loss.event().time()) + ", when the number was already " + loss.was() + ".")
                    .expected("set only if it has not changed since it was read", loss.wrote() + " written over " + loss.was())
                    .upTo(count.trace(), loss.event()).because(loss.previous(), "This is the previous write.")
                    .because(loss.event(), "The number was already " + loss.was() + ", so this write adds nothing.");
        }
        if (count.isComplete() || !count.hadTime()) return;
        if (count.isQuiet()) {
            Violation found = broken("client-stopped-too-early", "A client stopped too early.",
                    "Every client is silent, but " + count.missing() + ".")
                    .expected(inStore(count.wanted()), count.value()).in(count.trace());
            throw ClientStory.of(found, count);
        }
        // That a client tries without end is another property; but an alarm that goes off forever adds nothing.
        if (count.hasStopped()) throw gaveUp(count);
    }

    /** The sentence before it speaks of one client's additions, so this says whose number is meant. */
    private static String inStore(long number) {
        return number + " in the store";
    }

    private static Violation gaveUp(Counting count) {
        String since = count.latest() == null ? "No client asks the store to add anything"
                : "After " + Times.text(count.latest().time()) + " no client asks the store for anything new";
        Violation found = broken("client-stopped-too-early", "A client stopped too early.",
                since + ", although the run goes on: " + count.missing() + ".")
                .expected(inStore(count.wanted()), count.value()).upTo(count.trace(), count.inVain());
        return ClientStory.of(found, count);
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "A request without a response is sent again with the same ticket", mutant = "NewTicketOnAlarm"),
            @Rule(value = "That holds however many responses are lost in a row", mutant = "NewTicketAtLast"),
            @Rule(value = "A response to an earlier ticket starts no new attempt", mutant = "LateResponseStartsAnew"),
            @Rule(value = "A client makes no more additions than it was given", mutant = "OneTooMany")}, hints = {
            "List the tickets for which the store set the number for one client. Which of them did the client count, and when "
                    + "did it stop?",
            "Every new ticket can add 1. So take one only after you have counted the response to the current ticket, and only "
                    + "if additions are left. A retry keeps its ticket.",
            "In the `Alarm` case, call only `ask()`. In the `CasDone` case, return if `ticket != attempt.ticket()` or `left == "
                    + "0`; count the addition if `set`, and call `attempt(value)` only if `left > 0`."})
    @DisplayName("No addition is made twice, even though requests and responses are lost")
    void nothingTwice(Trials<Node<?>> trials) {
        trials.ifNever("did your clients raise the number above 1").andOnce(LosslessExercise::sameTicket).each(trial -> {
            var count = lossy(trial);
            if (count.value() > 1) trial.acted();               // the given code makes the first addition
            if (count.responsesLost() > 0) trial.saw("a lost response");
            noneTwice(count);
        });
    }

    private static void noneTwice(Counting count) {
        if (count.tooMany() == null) return;
        Event step = count.tooMany();
        NodeId client = count.culprit();
        Violation found = broken("client-adds-too-much", "A client adds too much.",
                client + " had " + Plural.of(count.each(), "addition") + " to make; at "
                + Times.text(step.time()) + " the store makes one more for it.")
                .expected("at most " + count.each(), count.each() + 1).upTo(count.trace(), step);
        throw ClientStory.of(found, count);
    }

    private static void sameTicket(Trial<Node<?>> trial) {
        var count = silence(trial);
        if (count.value() <= count.wanted()) return;
        Violation found = broken("after-long-silence-client", "After a long silence, a client adds too much.",
                afterSilence(count)).expected(inStore(count.wanted()), count.value());
        throw ClientStory.ofLongRun(found, count);
    }

    /** Two clients, so that one of the lost responses is a refusal. */
    private static Counting silence(Trial<Node<?>> trial) {
        List<Fault> faults = List.of(new Fault.Cut(Duration.ZERO, SILENCE, List.of(0), List.of(1, 2), true));
        return trial.once("silence", () -> Counting.of(trial, trial.settings().withEvents(SILENCE_EVENTS).withFaults(faults), 2, SHORT));
    }

    private static String afterSilence(Counting count) {
        return "Two clients have " + Plural.of(count.each(), "addition") + " each to make. For the first " + SILENCE.toSeconds()
                + " s every response is lost, and after that none. In the end the number is " + count.value() + ".";
    }

    private static Counting lossy(Trial<Node<?>> trial) {
        return trial.once("lossy", () -> Counting.of(trial, trial.settings().withLoss(0.15).withDuplication(0.15)));
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "A request that was lost is sent again", mutant = "NeverAsksAgain"),
            @Rule(value = "That holds for any loss rate below 100%: a client never gives up", mutant = "LosesHope"),
            @Rule(value = "A client does not give up even after a thousand retries", mutant = "ThousandRetries"),
            @Rule(value = "It holds for any number of clients, however often a client is refused", mutant = "TiresOfRefusals"),
            @Rule(value = "It holds however great the tickets become", mutant = "BoxedTickets"),
            @Rule(value = "A client does not give up even after a quarter of an hour", mutant = "TenMinutes"),
            @Rule(value = "A client does not give up even after a thousand refusals", mutant = "ThousandRefusals"),
            @Rule(value = "A response to an earlier ticket is ignored, however late it comes", mutant = "RecentTickets"),
            @Rule(value = "After a refusal the client tries the number in the response", mutant = "RefusedForever"),
            @Rule(value = "A client that has made all its additions falls silent", mutant = "NeverSilent")}, hints = {
            "Look at how a client ends. Does it stop with additions left, repeat a request that cannot succeed, or go on when "
                    + "it is done?",
            "While additions are left, a client never gives up: it resends on every alarm, and makes a new attempt after the "
                    + "response to its current ticket. When none are left, it cancels its alarm.",
            "In the `Alarm` case, always call `ask()`. In the `CasDone` case, ignore every ticket but `attempt.ticket()` and "
                    + "count a success once; then `if (left > 0) attempt(value); else cancel(new Alarm());`."})
    @DisplayName("Every client eventually makes all its additions, at any loss rate, and then falls silent")
    void allDone(Trials<Node<?>> trials) {
        trials.andOnce(trial -> {
            crowd(trial);
            persists(trial);
            Extremes.throng(trial);
            Extremes.race(trial);
            Extremes.outage(trial);
        }).each(trial -> {
            var count = lossy(trial);
            if (count.responsesLost() > 0) trial.saw("a lost response");
            done(count);
            if (trial.length() > SHORT || trial.size() > FEW) return;
            double loss = 0.5 + 0.3 * trial.draws(1).nextDouble();
            done(trial.once("storm", () -> Counting.of(trial, trial.settings().withLoss(loss))));
        });
    }

    private static void crowd(Trial<Node<?>> trial) {
        var count = Counting.of(trial, trial.settings().withEvents(CROWD_EVENTS), CROWD, CROWD_ADDITIONS);
        if (count.isComplete()) return;
        Violation found = broken(count.isQuiet() ? "crowd-client-gives-up" : "long-run-client-gets-stuck",
                count.isQuiet() ? "In a crowd, a client gives up." : "In a long run, a client gets stuck.",
                CROWD
                + " clients compete, so they are refused often and use many tickets. No message is lost, but in the end "
                + count.missing() + ".").expected(inStore(count.wanted()), count.value());
        throw ClientStory.ofLongRun(found, count);
    }

    private static void persists(Trial<Node<?>> trial) {
        var count = silence(trial);
        // A client that retries very often uses up the run's events before it has had a chance to finish.
        boolean hadTime = count.isQuiet() || count.trace().end() > SILENCE.multipliedBy(3).toNanos();
        if (!hadTime || count.value() >= count.wanted()) return;
        Violation found = broken("after-long-silence-client-gives-up", "After a long silence, a client gives up.",
                afterSilence(count)).expected(inStore(count.wanted()), count.value());
        throw ClientStory.ofLongRun(found, count);
    }

    private static void done(Counting count) {
        if (!count.hadTime()) return;
        if (count.isQuiet()) {
            if (count.isComplete()) return;
            Violation found = broken("client-never-finishes", "A client never finishes.",
                    "No message is in flight and no alarm is set, but " + count.missing() + ".")
                    .expected(inStore(count.wanted()), count.value()).in(count.trace());
            throw ClientStory.of(found, count);
        }
        Event restless = count.restless();
        if (restless != null) {
            throw broken("clients-never-fall-silent", "The clients never fall silent.",
                    "All " + count.wanted() + " additions are made, but at "
                    + Times.text(restless.time()) + (restless.isMessage() ? " " + restless.node() + " still sends " + restless.payload()
                    : " the alarm of " + restless.node() + " still goes off") + ", and it goes on like that.")
                    .expected("silence", "no end").upTo(count.trace(), restless)
                    .because(restless, "All additions have already been made.");
        }
        if (count.hasStopped()) throw gaveUp(count);
        Violation found = broken("additions-never-finished", "The additions are never finished.",
                "After " + Plural.of(count.events(), "event")
                + " the clients are still trying, and " + count.missing() + ". This is how it begins.")
                .expected(inStore(count.wanted()), count.value()).beginning(count.trace(), BEGINNING);
        throw ClientStory.of(found, count);
    }
}
