package distsys.exercise.broadcast;

import static distsys.judge.grade.Violation.broken;

import distsys.exercise.broadcast.Keeping.Answered;
import distsys.exercise.broadcast.Keeping.World;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.see.view.Description;
import distsys.trace.Event;
import distsys.trace.Times;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write the broadcast system of one node: a set that is read, and that a crash does not empty.
 *
 * <p>What is asked of one node that stores values for others.
 */
@Asks(id = "04-keeper", title = "04 · the node that keeps its word", type = Node.class, answer = "Keeper",
        explanation = "A set makes a repeated request harmless, a copy makes a response final, and the order write, sync, respond makes it "
                + "true. Each sync costs time: a node that collects several values, syncs once and then acknowledges them all is right, "
                + "too (group commit). Still open: a disk that breaks, and a second node.",
        visible = @Runs(seeds = 40, length = 6, nodes = {1, 3}), submission = @Runs(seeds = 400, length = 12, nodes = {1, 2, 3}))
@Stage(id = "memory", title = "In memory", seeds = 12, checks = {"readsAll", "onceEach", "answersStand"},
        task = "Write `receive`. Answer every request with its own number. A read returns a copy of the values "
                + "that clients have sent, each once. Ignore crashes for now: in `start`, just delete the line that "
                + "throws.",
        calls = {"new TopologyOk(number): answers Topology(number, topology)",
                "new BroadcastOk(number): answers Broadcast(number, value)",
                "new ReadOk(number, list): answers Read(number)"},
        shows = "A read returns what was acknowledged",
        rules = {
            @Rule(value = "Every kind of request is answered", mutant = "IgnoresTopology"),
            @Rule(value = "A repeated value is acknowledged again", mutant = "SilentWhenKnown"),
            @Rule(value = "A response carries its request's number", mutant = "OwnNumbers"),
            @Rule(value = "A read returns all values", mutant = "ShowsNews"),
            @Rule(value = "A read returns only values that clients have sent", mutant = "KeepsNumbers"),
            @Rule(value = "A read returns each value once", mutant = "KeepsList"),
            @Rule(value = "A read returns a copy", mutant = "LiveReference")})
@Stage(id = "disk", title = "On disk", in = KeeperStages.class, seeds = 8, checks = {"restores", "survives"},
        task = "The node can now crash, even in the middle of `receive`. Make each value durable before you "
                + "acknowledge it, and restore the values in `start`.",
        calls = {"disk().write(key, value): stores a value, which a crash may still undo",
                "disk().sync(): makes all writes so far survive a crash",
                "disk().read(key, otherwise): the stored value, or otherwise if there is none"},
        shows = "Acknowledged values survive a crash",
        rules = {
            @Rule(value = "Each value is written to the disk", mutant = "InMemory"),
            @Rule(value = "The write is synced", mutant = "NeverSyncs"),
            @Rule(value = "Only then is the value acknowledged", mutant = "AnswersFirst"),
            @Rule(value = "A restart restores the values", mutant = "NeverReads")})
public final class KeeperExercise implements Exercise {

    /** A run with many crashes is made for a single client's longest runs: about twenty times in the check that counts. */
    private static final int MARATHON_FROM = 11;

    @Override public Description view() {
        return Views.withRoutineTopology();
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2,
            rules = @Rule(value = "A value that is sent twice appears only once in a read", mutant = "KeepsList"),
            hints = {
                "Look at the repeated value in the response. At which steps did your node add it?",
                "A client may send a value again. Storing it a second time must change nothing.",
                "Keep the values in one Set, and build each ReadOk from that set alone."})
    @DisplayName("A value that is sent twice appears only once in a read")
    void onceEach(Trials<Node<?>> trials) {
        trials.ifNever("did your node tell a client a value").each(trial -> {
            var run = Keeping.of(trial, World.CALM);
            if (run.repeated()) trial.saw("a value told twice");
            if (run.answers().stream().anyMatch(a -> !a.values().isEmpty())) trial.acted();
            nothingTwice(run);
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Each response carries the number of its request", mutant = "OwnNumbers"),
            @Rule(value = "A value that is sent twice is acknowledged twice", mutant = "SilentWhenKnown"),
            @Rule(value = "A read returns every acknowledged value", mutant = "ShowsNews"),
            @Rule(value = "A read returns only values that a client has sent", mutant = "KeepsNumbers")},
            hints = {
                "Find the request that the report is about. Did your node respond, with which number, and with which values?",
                "Every request needs a response with the request's own number, even Topology and a repeated Broadcast. A read returns "
                        + "all values so far.",
                "Answer Topology with TopologyOk. For Broadcast, store its value (not its number) and always send BroadcastOk. Answer "
                        + "Read with a ReadOk that holds a copy of all values."})
    @DisplayName("Every request is answered, and a read returns every value acknowledged before it, and only values that a client has sent")
    void readsAll(Trials<Node<?>> trials) {
        trials.each(trial -> {
            var run = Keeping.of(trial, World.CALM);
            nothingMadeUp(run);
            nothingGone(run);
            Event waits = run.unanswered();
            if (waits == null) return;
            var found = broken("request-not-answered", "A request is not answered.",
                    waits.node() + " sent " + waits.payload() + " at " + Times.text(waits.time())
                    + " and gets no response with that number, although no message is lost.")
                    .expected("a response with its number", "none");
            throw new KeeperStory(run.trace()).unanswered(found, waits);
        });
    }

    private static distsys.judge.grade.Violation missing(Keeping run, Answered a, int value, Event safe) {
        var found = broken("value-gone", "A value is gone.",
                value + " was acknowledged to " + safe.node() + " at " + Times.text(safe.time())
                + ". A later read returns " + a.values() + " (at " + Times.text(a.heard().time()) + ").")
                .expected(value + " among the values", a.values());
        return new KeeperStory(run.trace()).gone(found, value, run.sending(a));
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2,
            rules = @Rule(value = "A response does not change after it has been sent", mutant = "LiveReference"),
            hints = {
                "Compare the ReadOk as it was sent with what the client holds later. What did your node do in between?",
                "A message holds a reference to its list. If you change that list later, you change the message.",
                "Give each ReadOk a copy of its own: List.copyOf(values)."})
    @DisplayName("A response does not change after it has been sent")
    void answersStand(Trials<Node<?>> trials) {
        trials.ifNever("did your node tell a client a value").each(trial -> {
            var run = Keeping.of(trial, World.CALM);
            if (run.changedUnderWay()) trial.saw("a value that comes while an answer is under way");
            for (Answered a : run.answers()) {
                if (!a.values().isEmpty()) trial.acted();
                Event sent = run.sending(a);
                String said = sent.message().text("messages");
                boolean arrived = said.equals(a.text());
                if (arrived && said.equals(a.later())) continue;
                String changed = arrived ? a.later() : a.text();
                var found = broken("response-changed", "A response has changed.", "Your node still writes to a list that it has sent. At "
                        + Times.text(sent.time()) + " it sends " + said + "; "
                        + (arrived ? "at the end of the run " + a.heard().node() + " holds "
                        : "at " + Times.text(a.heard().time()) + " " + a.heard().node() + " gets ") + changed + ".")
                        .expected(said, changed);
                throw new KeeperStory(run.trace()).changed(found, sent, a.heard(), changed);
            }
        });
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "A value is on the disk, not only in a field", mutant = "InMemory"),
            @Rule(value = "A write is followed by a sync", mutant = "NeverSyncs"),
            @Rule(value = "Only then is the value acknowledged", mutant = "AnswersFirst"),
            @Rule(value = "That also holds for a value that is sent again", mutant = "TakesWaitingForSafe"),
            @Rule(value = "It survives every crash, not only the first", mutant = "CountsFromZero"),
            @Rule(value = "A value can be any int", mutant = "MinusOneEnds"),
            @Rule(value = "There may be any number of values", mutant = "KeepsAThousand"),
            @Rule(value = "A value is acknowledged again after a crash, too", mutant = "SilentWhenRecovered"),
            @Rule(value = "A crash can come between any two syncs", mutant = "CompactsInPlace"),
            @Rule(value = "After a crash, too, a read returns each value only once", mutant = "TwiceAfterRestart"),
            @Rule(value = "After a crash, too, a read returns only values that a client has sent", mutant = "TornWrite")},
            hints = {
                "Follow the value in the report. What was synced when the node crashed, and what did start() restore?",
                "A crash erases all fields and may erase any unsynced write. It can come between any two calls, so a value must be "
                        + "durable before you acknowledge it.",
                "For a Broadcast: add the value, write a copy of the whole set under one key, sync, and only then send BroadcastOk, "
                        + "even for a repeat. In start(), read that key back into the set."})
    @DisplayName("Acknowledged values survive every crash, and a crash neither repeats a value nor makes one up")
    void survives(Trials<Node<?>> trials) {
        trials.ifNever("did your node acknowledge a value and later answer a read").andOnce(Marathon::manyValues).each(trial -> {
            var run = Keeping.of(trial, World.CRASHES);
            if (run.crashedWithValues()) trial.saw("a crash after an answer");
            if (run.answers().stream().anyMatch(a -> !run.safeBefore(a.asked()).isEmpty())) trial.acted();
            nothingGone(run);
            var inside = Keeping.of(trial, World.CRASHES_INSIDE);
            if (inside.crashedInside()) trial.saw("a crash inside a handler");
            nothingGone(inside);
            for (Keeping each : List.of(run, inside)) {
                nothingTwice(each);
                nothingMadeUp(each);
            }
            if (trial.size() == 1 && trial.length() >= MARATHON_FROM) Marathon.manyCrashes(trial);
        });
    }

    private static void nothingGone(Keeping run) {
        for (Answered a : run.answers()) {
            run.safeBefore(a.asked()).forEach((value, safe) -> {
                if (!a.values().contains(value)) throw missing(run, a, value, safe);
            });
        }
    }

    private static void nothingTwice(Keeping run) {
        for (Answered a : run.answers()) {
            var seen = new HashSet<Integer>();
            for (int value : a.values()) {
                if (seen.add(value)) continue;
                var found = broken("value-twice", "A value is there twice.", "At " + Times.text(a.heard().time()) + " " + a.heard().node()
                        + " gets the response " + a.values() + ", which contains " + value + " twice.")
                        .expected("each value once", value + " twice");
                throw new KeeperStory(run.trace()).twice(found, value, run.sending(a));
            }
        }
    }

    private static void nothingMadeUp(Keeping run) {
        for (Answered a : run.answers()) {
            Set<Integer> sent = run.sentBefore(a.heard().seq());
            for (int value : a.values()) {
                if (sent.contains(value)) continue;
                var found = broken("read-returns-value", "A read returns a value that no client has sent.",
                        "At " + Times.text(a.heard().time()) + " "
                        + a.heard().node() + " gets the response " + a.values() + "; no client has sent " + value + ".")
                        .expected("values that were sent", value);
                throw new KeeperStory(run.trace()).madeUp(found, value, run.sending(a));
            }
        }
    }
}
