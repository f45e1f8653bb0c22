package distsys.exercise.broadcast;

import static distsys.judge.grade.Violation.broken;

import distsys.exercise.broadcast.Outage.World;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.view.Description;
import distsys.trace.Event;
import distsys.trace.Plural;
import distsys.trace.Times;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write a broadcasting node that no outage robs of a value, and that costs no more than it must.
 *
 * <p>What is asked of a broadcast on a network that fails: every value everywhere, soon after it is whole, and for few messages.
 */
@Asks(id = "06-steadfast", title = "06 · the broadcast that loses nothing", type = Node.class, answer = "Steadfast",
        explanation = "A debt is settled by the one who has the goods, never by the one who sent them. The wait that doubles makes a short "
                + "outage short and a long one cheap; the cap is what you promise to those who come back. What is left open here: a node "
                + "that crashes forgets what it owes, for all of it is in memory.",
        visible = @Runs(seeds = 24, length = 5, nodes = {2, 3, 5}), submission = @Runs(seeds = 400, length = 8, nodes = {2, 3, 5, 9}))
@Stage(id = "retry", title = "Retry", in = SteadfastStages.class, seeds = 2, checks = {"crossesACut", "nothingLost"},
        task = "On `Gossip`, spread the values. In `spread`, record what each neighbour is owed, and set its "
                + "alarm. On `Alarm`, resend all that it is owed, every 250 ms, without giving up. Under `GossipOk`, "
                + "just delete the line that throws.",
        calls = {"after(ms(250), new Alarm(neighbour.index())): sets this neighbour's alarm, or restarts it",
                "members().get(number): the neighbour that an alarm belongs to"},
        shows = "The value gets through once the link works again",
        rules = {
            @Rule(value = "A value from a neighbour is passed on", mutant = "KeepsLateNews"),
            @Rule(value = "A lost value is sent again", mutant = "FloodsOnly"),
            @Rule(value = "The first retry comes soon", mutant = "SlowFromTheStart"),
            @Rule(value = "A node never gives up", mutant = "TwentyAttempts")})
@Stage(id = "acknowledge", title = "Acknowledge", in = SteadfastStages.class, seeds = 15,
        checks = {"settles", "overtaken", "quiet", "calm", "nothingLost"},
        task = "Make the retries stop. Answer every `Gossip` with one `GossipOk`. On `GossipOk`, remove its "
                + "values from `owed`, and cancel the alarm if none is left. A healthy network must need no "
                + "retries.",
        calls = {"new GossipOk(values): acknowledges these values",
                "cancel(new Alarm(from.index())): cancels the sender's alarm"},
        shows = "n1's messages are lost at first, but the nodes still stop sending the value",
        rules = {
            @Rule(value = "Every Gossip is acknowledged, even a repeated one", mutant = "AcknowledgesNewsOnly"),
            @Rule(value = "One acknowledgement is enough", mutant = "AcknowledgesTwice"),
            @Rule(value = "An acknowledged value is no longer owed", mutant = "NeverSilent"),
            @Rule(value = "All other values are still owed", mutant = "OneSettlesAll"),
            @Rule(value = "The alarm is cancelled when nothing is owed", mutant = "OldAlarm"),
            @Rule(value = "A healthy network needs no retries", mutant = "Impatient")})
@Stage(id = "back-off", title = "Back off", seeds = 3, checks = {"gone", "inTime"},
        task = "A neighbour may be gone forever. Double its `wait` after each retry, up to 4 s, and send one "
                + "message per retry. Start again at 250 ms once it is owed nothing. New values must not postpone a "
                + "retry.",
        calls = {"duration.multipliedBy(2): twice as long",
                "duration.compareTo(seconds(4)) > 0: whether it is longer than 4 s"},
        shows = "A neighbour that is gone gets few messages",
        rules = {
            @Rule(value = "The wait grows", mutant = "NoBackOff"),
            @Rule(value = "The wait has a cap", mutant = "NoCap"),
            @Rule(value = "Each neighbour has its own wait", mutant = "OneAlarmForAll"),
            @Rule(value = "A retry is one message", mutant = "OneByOne"),
            @Rule(value = "The wait starts short again", mutant = "StaysSlow"),
            @Rule(value = "New values do not postpone a retry", mutant = "PutsOff")})
public final class SteadfastExercise implements Exercise {

    /** Digests a node may send, a second. */
    private static final int DIGESTS = 2;
    /** Messages to a neighbour that is gone, in the last half minute of a minute. */
    private static final int IN_VAIN = 10;
    private static final Duration LAST = Outage.END.dividedBy(2);

    @Override public Description view() {
        return Views.withRoutineTopology();
    }

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "A value that was lost is sent again until the neighbour has acknowledged it", mutant = "FloodsOnly"),
            @Rule(value = "That holds however long the outage lasts", mutant = "TwentyAttempts"),
            @Rule(value = "An outage may last more than an hour", mutant = "ThousandAttempts"),
            @Rule(value = "A node may have any number of neighbours", mutant = "SixtyFourAlarms"),
            @Rule(value = "An acknowledgement settles only the values that it names", mutant = "OneSettlesAll"),
            @Rule(value = "A value that arrives late is passed on like any other", mutant = "KeepsLateNews")},
            hints = {
                "Follow the value or request in the report. Where does it stop? Look at that node's owed and its alarms.",
                "Sending proves nothing. A value is owed to a neighbour until a GossipOk from it names that value, and an alarm must be "
                        + "set all that time.",
                "In spread, add the value to owed and make sure that the alarm is set. On Gossip, spread and acknowledge. On GossipOk, "
                        + "remove only the named values. On Alarm, resend what is owed and set the alarm again."})
    @DisplayName("Whatever is lost or duplicated, every node eventually has every value that was acknowledged to a client")
    void nothingLost(Trials<Node<?>> trials) {
        trials.andOnce(Extremes::losesNothing).each(trial -> {
            var run = Outage.of(trial, World.LOSSY);
            if (run.lost("Gossip")) trial.saw("a lost value");
            if (run.lost("GossipOk")) trial.saw("a lost acknowledgement");
            answered(run);
            complete(run, "value-lost", "A value is lost.");
            // This run hardly depends on the seed, and is long for nodes that send digests: a few of them are enough.
            if (trial.size() > 2 || trial.length() > 2) return;
            var minutes = Outage.of(trial, World.CUT_FOR_MINUTES);
            if (minutes.isEndless()) return;                                                 // then no node could be asked
            answered(minutes);
            complete(minutes, "value-lost", "A value is lost.");
        });
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "After an outage of half a second everything is repaired within 1.5 s: the first wait is short",
                    mutant = "SlowFromTheStart"),
            @Rule(value = "After an outage of twelve seconds everything is repaired within 5 s: the wait stops growing at 4 s",
                    mutant = "NoCap"),
            @Rule(value = "The wait starts at 250 ms again after each outage", mutant = "StaysSlow"),
            @Rule(value = "New values do not delay a repair", mutant = "PutsOff"),
            @Rule(value = "The deadlines hold however many values are owed", mutant = "ThousandAtATime"),
            @Rule(value = "Each neighbour has a wait of its own: one that is gone does not delay the others", mutant = "OneAlarmForAll")},
            hints = {
                "Go to the end of the outage. When is the missing value next sent, and what decided that time?",
                "Each neighbour needs its own wait, which starts short and has a cap. after(…) restarts an alarm that is already set, "
                        + "so it can postpone a retry.",
                "When a neighbour that was owed nothing is owed a value, set its wait and alarm to 250 ms. On Alarm, resend all that it "
                        + "is owed in one Gossip, double its wait up to 4 s, and set the alarm again."})
    @DisplayName("After an outage of half a second everything is repaired within 1.5 s, after one of twelve seconds within 5 s")
    void inTime(Trials<Node<?>> trials) {
        var slowest = new TreeMap<String, Long>();
        trials.andOnce(Extremes::repairsABacklog).each(trial -> {
            var run = Outage.of(trial, World.CUT);
            trial.saw(run.isShort() ? "a short outage" : "a long outage");
            repaired(run);
            slowest.merge(run.isShort() ? "a short outage" : "a long outage", repairNanos(run), Math::max);
            trials.note(slowest.entrySet().stream().map(e -> Times.text(e.getValue()) + " after " + e.getKey())
                    .collect(Collectors.joining(", ", "Slowest repair in the runs with one outage: ", ".")));
            if (trial.size() < 3) {
                repaired(Outage.of(trial, World.CUT_TWICE));
                return;
            }
            trial.saw("an outage beside a neighbour that is gone");
            repaired(Outage.of(trial, World.CUT_BESIDE_GONE));
        });
    }

    @Order(3)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "On a healthy network a value crosses each link at most once in each direction", mutant = "Impatient"),
            @Rule(value = "That holds even if a client sends the value again", mutant = "FloodsRepeats"),
            @Rule(value = "There is one acknowledgement for each message with values", mutant = "AcknowledgesTwice"),
            @Rule(value = "Nodes that compare digests send at most two a second", mutant = "ManyDigests")},
            hints = {
                "Nothing is lost in this run. Follow one value over one link: which message is unnecessary, and what triggered it?",
                "On a healthy network the acknowledgement arrives within 40 ms, and must prevent the retry. Only new values are passed "
                        + "on.",
                "Answer each Gossip with exactly one GossipOk. Wait 250 ms before a retry. On GossipOk, remove its values from owed, "
                        + "and cancel the alarm if none is left. Space any digests 500 ms apart."})
    @DisplayName("On a healthy network a value crosses each link at most once in each direction, with one "
            + "acknowledgement; digests: at most two per second and node")
    void calm(Trials<Node<?>> trials) {
        trials.andOnce(Extremes::sendsRepeatedValuesOnce).each(trial -> {
            var run = Outage.of(trial, World.CALM);
            answered(run);
            var gossip = run.sent("Gossip", Duration.ZERO);
            long carried = gossip.stream().mapToLong(e -> Outage.carried(e).size()).sum();
            long most = 2L * run.overlay().links() * run.values();
            long digests = run.sent("Digest", Duration.ZERO).size();
            // A digest can cross a value that is on its way, which is then sent again: with digests only the total counts.
            if (digests == 0) onceEach(run, gossip);
            if (carried > most) {
                var found = broken("too-much-sent", "Too much is sent.",
                        "Nothing was lost, and with " + Plural.of(run.values(), "value") + " and "
                        + Plural.of(run.overlay().links(), "link") + " the nodes sent a value " + carried + " times.")
                        .expected("at most " + most, carried);
                throw new TrafficStory(run.trace()).storm(found);
            }
            int acknowledged = run.sent("GossipOk", Duration.ZERO).size();
            if (acknowledged > gossip.size()) {
                var found = broken("too-many-acknowledgements", "Too many acknowledgements.",
                        gossip.size() + " messages were answered with " + acknowledged + ".")
                        .expected("at most " + gossip.size(), acknowledged);
                throw new TrafficStory(run.trace()).acknowledgements(found);
            }
            trials.note("Last run: values crossed links " + Plural.of(carried, "time") + " (limit " + most + "), with "
                    + Plural.of(acknowledged, "acknowledgement") + " and " + Plural.of(digests, "digest") + ".");
            long allowed = DIGESTS * run.nodes().size() * (1 + run.trace().end() / 1_000_000_000);
            if (digests > allowed) {
                var found = broken("too-many-digests", "Too many digests.", run.nodes().size() + " nodes sent " + digests + " digests in "
                        + Times.text(run.trace().end()) + ".")
                        .expected("at most " + allowed, digests);
                throw new TrafficStory(run.trace()).digests(found, run.sent("Digest", Duration.ZERO));
            }
        });
    }

    @Order(4)
    @Property(kind = Kind.BUDGET, points = 1, rules = {
            @Rule(value = "Ten seconds after the last fault, no node sends a value", mutant = "NeverSilent"),
            @Rule(value = "That holds for every value, whatever the number", mutant = "NeverSettlesNegatives")},
            hints = {
                "Look at the late Gossip. What is in its sender's owed, and did the neighbour answer the previous attempt?",
                "An acknowledgement can be lost, too, so a repeated Gossip needs an answer as well. Retries stop once nothing is owed.",
                "Answer every Gossip with a GossipOk of all its values, new or not. On GossipOk, remove those values from "
                        + "owed.get(from), and cancel that neighbour's alarm if none is left."})
    @DisplayName("Ten seconds after the last fault, no node sends a value any more")
    void quiet(Trials<Node<?>> trials) {
        var busy = new LongSummaryStatistics();
        trials.ifNever("did a node of yours send another one a value").andOnce(Extremes::settlesEveryDebt).each(trial -> {
            var run = Outage.of(trial, World.LOSSY);
            if (!run.sent("Gossip", Duration.ZERO).isEmpty()) trial.acted();
            if (run.lost("GossipOk")) trial.saw("a lost acknowledgement");
            busy.accept(run.sent("Gossip", Outage.WHOLE).stream().mapToLong(e -> e.time() - Outage.WHOLE.toNanos()).max().orElse(0));
            var late = run.sent("Gossip", Outage.WHOLE.plusSeconds(10));
            if (late.isEmpty()) return;
            Event first = late.getFirst();
            var found = broken("never-ends", "It never ends.", "Nothing is lost after " + Times.text(Outage.WHOLE.toNanos()) + ", and at "
                    + Times.text(first.time()) + " " + first.from() + " still sends a value to " + first.to() + ".")
                    .expected("silence", Plural.of(late.size(), "message"));
            throw new TrafficStory(run.trace()).late(found, first);
        });
        if (busy.getCount() > 0) {
            trials.note("The nodes stopped sending values within " + Times.text(busy.getMax()) + " of the last fault.");
        }
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "A neighbour that is gone forever gets at most ten messages in half a minute", mutant = "NoBackOff"),
            @Rule(value = "That holds however many values it is owed", mutant = "HundredPerMessage")},
            hints = {
                "Look at the messages to the dead neighbour. How far apart are the retries, and how many messages does each send?",
                "Ten messages in 30 s is one every 3 s. You may not give up, so the wait has to grow beyond that.",
                "On Alarm, send all that this neighbour is owed in one Gossip. Double its wait up to 4 s, store it in wait, and use it "
                        + "for the next alarm."})
    @DisplayName("A neighbour that is gone forever is sent at most ten messages in the second half of a minute")
    void gone(Trials<Node<?>> trials) {
        var sent = new LongSummaryStatistics();
        trials.andOnce(trial -> Extremes.sparesTheDead(trial, IN_VAIN));
        trials.ifNever("did a node of yours send another one anything").each(trial -> {
            var run = Outage.of(trial, World.GONE);
            if (run.nodes().stream().anyMatch(node -> !run.sentTo(node, Duration.ZERO).isEmpty())) trial.acted();
            if (!run.sentTo(run.gone(), Outage.GOES).isEmpty()) trial.saw("a neighbour that is gone");
            sent.accept(run.sentTo(run.gone(), LAST).values().stream().mapToInt(List::size).max().orElse(0));
            run.sentTo(run.gone(), LAST).forEach((sender, messages) -> {
                if (messages.size() <= IN_VAIN) return;
                var found = broken("dead-neighbour-flooded", "A dead neighbour is flooded.",
                        run.gone() + " has been gone since " + Times.text(Outage.GOES.toNanos())
                        + "; from " + Times.text(LAST.toNanos()) + " to " + Times.text(Outage.END.toNanos()) + " "
                        + sender + " sends it " + messages.size() + " messages.").expected("at most " + IN_VAIN, messages.size());
                throw new TrafficStory(run.trace()).overLimit(found, messages, IN_VAIN);
            });
        });
        if (sent.getCount() > 0) {
            trials.note("The dead neighbour got up to " + Plural.of(sent.getMax(), "message") + " from one node.");
        }
    }

    private static void onceEach(Outage run, List<Event> gossip) {
        var crossed = new HashSet<List<Object>>();
        for (Event e : gossip) {
            for (Object value : Outage.carried(e)) {
                if (crossed.add(List.of(e.from(), e.to(), value.toString()))) continue;
                var found = broken("too-much-sent", "Too much is sent.",
                        "Nothing was lost, and at " + Times.text(e.time()) + " " + e.from() + " sends value "
                        + value + " to " + e.to() + " for the second time.").expected("once", "twice");
                throw new TrafficStory(run.trace()).repeated(found, e, value.toString());
            }
        }
    }

    /** From the end of the outage until the last node hears of a value that had been acknowledged by then. */
    private static long repairNanos(Outage run) {
        long healed = run.whole().toNanos(), last = healed;
        var due = new HashSet<String>();
        for (int value = 1; value <= run.values(); value++) {
            if (run.safe(value).toNanos() <= healed) due.add(String.valueOf(value));
        }
        var known = new HashSet<List<Object>>();
        for (Event e : run.trace().events()) {
            boolean arrives = e.kind() == distsys.trace.Kind.DELIVER;
            if (!arrives && e.kind() != distsys.trace.Kind.SEND || !e.type().equals("Gossip")) continue;
            for (Object value : Outage.carried(e)) {
                boolean isNew = known.add(List.of(e.node(), value.toString()));
                if (arrives && isNew && due.contains(value.toString())) last = Math.max(last, e.time());
            }
        }
        return last - healed;
    }

    private static void repaired(Outage run) {
        answered(run);
        complete(run, "repair-takes-too-long", "The repair takes too long.");
    }

    private static void answered(Outage run) {
        int value = run.unanswered();
        if (value != 0) {
            var found = broken("client-gets-no-answer", "A client gets no answer.",
                    "Value " + value + " was sent again and again, and no node answered BroadcastOk.")
                    .expected("an answer to each Broadcast", "none to " + value);
            throw new MissingStory(run.trace()).unansweredBroadcast(found, value);
        }
    }

    /** Every value is in what every node says it has. */
    private static void complete(Outage run, String id, String headline) {
        for (NodeId node : run.running()) {
            List<Integer> had = run.had(node);
            if (had == null) {
                var found = broken("client-gets-no-answer", "A client gets no answer.",
                        node + " did not answer Read.").expected("ReadOk", "nothing");
                throw new MissingStory(run.trace()).unansweredRead(found, node);
            }
            for (int value = 1; value <= run.values(); value++) {
                if (had.contains(value)) continue;
                var found = broken(id, headline, "Value " + value + " was acknowledged at " + Times.text(run.safe(value).toNanos())
                        + ", and the last outage was over at " + Times.text(run.whole().toNanos()) + ". At "
                        + Times.text(run.asked().toNanos()) + " " + node + (had.isEmpty() ? " has no value." : " has only " + had + "."))
                        .expected(value + " among its values", had);
                throw new MissingStory(run.trace()).late(found, node, value, run.whole());
            }
        }
    }
}
