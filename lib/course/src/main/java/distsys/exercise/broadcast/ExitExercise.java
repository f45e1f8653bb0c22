package distsys.exercise.broadcast;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.broadcast.Courier;
import distsys.algo.broadcast.ExitTest;
import distsys.algo.broadcast.Incident;
import distsys.algo.broadcast.Spread;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.judge.workload.InTheSimulator;
import distsys.judge.workload.Options;
import distsys.trace.Event;
import distsys.trace.MessageText;
import distsys.trace.Plural;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * The exit test of the crash course: load a service, test its logic, find the cause of an incident, choose a configuration.
 *
 * <p>What is right is run or read off here, too; no report says it, since it can be found.
 */
@Asks(id = "06-exit", title = "06 · the exit test", type = ExitTest.class, answer = "MyExitTest",
        explanation = "A service can carry its load, pass the challenge it was written for, and still lose what it promised to keep. It "
                + "takes the right fault at the right time to see that, and a trace to explain it. Two written parts remain, the root "
                + "cause and the defence; the page is yours to keep.",
        visible = @Runs(seeds = 1, length = 1, nodes = 1), submission = @Runs(seeds = 1, length = 1, nodes = 1))
public final class ExitExercise implements Exercise {

    /** The nodes of the incident; two clients come after them. */
    private static final int NODES = 4;
    /** Numbers are given to two decimals. */
    private static final double TWO_DECIMALS = 0.0051;

    /** Which configuration serves which need, and which ones meet its demands; {@code BroadcastFaultsTest} measures that they do. */
    static final Map<String, String> BEST = new TreeMap<>(Map.of("chat", "F", "sensors", "D")),
            ENOUGH = Map.of("chat", "AEF", "sensors", "ABCDEF");
    private static final String LETTERS = "ABCDEF";
    static final String CAUSE = "one-settles-all";
    private static final List<String> CAUSES = List.of("acknowledgement-lost", "acknowledged-on-send", CAUSE, "no-retry", "not-passed-on");

    @Order(1)
    @Property(kind = Kind.BUDGET, points = 2,
            rules = @Rule(value = "The number of messages that one request costs in the load test", mutant = "AllMessages"),
            hints = {
                "Run the load test in a cell of its own, and compare each setting with the task, including the seed.",
                "Only messages between servers count, and this test has no partitions.",
                "Run workload(\"broadcast\", Courier::new).nodes(5).rate(20).time(seconds(20)).latency(ms(50)).seed(6). Take the number "
                        + "beside \"messages\", to two decimal places."})
    @DisplayName("Load test: how many messages a request costs")
    void loadTest(Trials<ExitTest> trials) {
        judge(trials, test -> {
            double given = test.messagesARequest();
            var load = load();
            if (Math.abs(given - load.number("net", "servers", "msgs-per-op")) < TWO_DECIMALS) return null;
            boolean all = Math.abs(given - load.number("net", "all", "msgs-per-op")) < 2 * TWO_DECIMALS;
            return broken(all ? "number-includes-clients-messages" : "load-test-gives-another-number",
                    all ? "That number includes the clients' messages." : "The load test gives another number.",
                    String.format(Locale.ROOT, "You say %.2f messages per request.", given));
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2,
            rules = @Rule(value = "The number of values that are lost with a partition in every other five-second interval",
                    mutant = "LongInterval"),
            hints = {
                "Compare your test with the task: does it have partitions, and how long is each interval?",
                "The count depends on every setting, so keep those of the load test, including seed 6, and add only the partitions.",
                "Add .nemesis(seconds(5), \"partition\") to the load test. The sentence beside \"valid\" says how many values are lost."})
    @DisplayName("Logical test: how many values are lost when partitions come and go under load")
    void logicalTest(Trials<ExitTest> trials) {
        judge(trials, test -> {
            int given = test.valuesLost();
            if (given == (int) partitioned().number("workload", "lost-count")) return null;
            return given == 0 ? broken("values-lost", "Values are lost.", "You say 0, but with these partitions Courier does lose values.")
                    : broken("logical-test-gives-another-number", "The logical test gives another number.",
                            "You say " + Plural.of(given, "value") + ".");
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 1,
            rules = @Rule(value = "The value that is still not everywhere at the end", mutant = "LateValue"),
            hints = {
                "Go to the last event of the incident's trace.",
                "A value that arrives after the partition heals is late, not lost. You want one that some node never gets.",
                "Compare the field seen of all four nodes at the end, and return the value that is missing from some of them."})
    @DisplayName("Incident: which value does not reach every node")
    void lostValue(Trials<ExitTest> trials) {
        judge(trials, test -> {
            int given = test.lostValue();
            Spread spread = Spread.of(Incident.trace(), NODES);
            if (spread.lost().contains(given)) return null;
            return spread.values().contains(given) ? broken("value-arrives", "That value arrives.",
                    "At the end every node has " + given + ".")
                    : broken("no-such-value", "There is no such value.", "No client has sent " + given + ".");
        });
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "The event after which no node tries to send the value any more", mutant = "LastDrop"),
            @Rule(value = "It is the arrival of a message, not what the node does in response", mutant = "Effect")},
            hints = {
                "Find a node that has the lost value and whose neighbour lacks it. Follow its field owed.",
                "A node retries a value as long as it is in owed. The attempts end when it is removed although the neighbour never "
                        + "acknowledged it.",
                "Find the last time that the value leaves owed without being acknowledged. Return the number of the message's arrival, "
                        + "not of what the node does next."})
    @DisplayName("Incident: after which event does no node try any more")
    void fatalEvent(Trials<ExitTest> trials) {
        judge(trials, test -> {
            long given = test.fatalEvent(), fatal = fatal(Incident.trace(), lost());
            if (given == fatal) return null;
            if (!Incident.trace().has(given)) return broken("no-such-event", "There is no such event.",
                    "The trace has no event #" + given + ".");
            return given < fatal ? broken("too-early", "That is too early.",
                    "After event #" + given + " a node would still have sent the value.")
                    : broken("too-late", "That is too late.", "When event #" + given + " happened, no node was trying any more.");
        });
    }

    @Order(5)
    @Property(kind = Kind.SAFETY, points = 1,
            rules = @Rule(value = "What is wrong with the program, by its name", mutant = "LostAcknowledgement"),
            hints = {
                "Look at the event in which the lost value leaves owed. Which message arrives there?",
                "Each of the five bugs predicts something. Rule them out: are there retries? Does a value stay in owed after it is "
                        + "sent?",
                "Compare the values in that message with those that leave owed. Return the name of the bug that explains the "
                        + "difference, exactly as it is spelled in the task."})
    @DisplayName("Incident: what is wrong with the program")
    void cause(Trials<ExitTest> trials) {
        judge(trials, test -> {
            String given = String.valueOf(test.cause());
            if (CAUSE.equals(given)) return null;
            return CAUSES.contains(given) ? broken("blames-" + given, "Something else is wrong.",
                    "\"" + given + "\" does not explain the fatal event.")
                    : broken("none-five-names", "That is none of the five names.", "You say \"" + given + "\"; the names are "
                    + String.join(", ", CAUSES) + ".");
        });
    }

    @Order(6)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "It meets both demands, on a healthy day and after a cut", mutant = "Cheapest"),
            @Rule(value = "Among those that do, it needs the fewest messages", mutant = "Fastest")},
            hints = {
                "The report names the application. Find its two time limits in the task, and the matching column of each table.",
                "chat limits the slowest value, and sensors the median. Both limit the time to heal. Being faster than required earns "
                        + "nothing.",
                "For each application, cross out every row that is too slow in either table. Return the letter of the remaining row "
                        + "with the fewest messages."})
    @DisplayName("Configurations: which one suits which application")
    void configuration(Trials<ExitTest> trials) {
        judge(trials, test -> {
            for (String need : BEST.keySet()) {
                String given = String.valueOf(test.configuration(need)).strip().toUpperCase(Locale.ROOT);
                if (given.equals(BEST.get(need))) continue;
                String choice = "For \"" + need + "\" you chose \"" + given + "\".";
                if (given.length() != 1 || !LETTERS.contains(given)) return broken("no-such-configuration",
                        "There is no such configuration.", choice);
                return ENOUGH.get(need).contains(given) ? broken("not-cheapest",
                        "Another configuration for " + need + " needs fewer messages.", choice)
                        : broken("too-slow", "That configuration is too slow for " + need + ".", choice);
            }
            return null;
        });
    }

    /** @param wrong gives null for a right answer */
    private static void judge(Trials<ExitTest> trials, Function<ExitTest, Violation> wrong) {
        trials.each(trial -> {
            Violation found = wrong.apply(trial.make());
            if (found != null) throw found;
        });
    }

    private static distsys.judge.workload.Examination load() {
        return InTheSimulator.run(options(), Courier::new);
    }

    private static distsys.judge.workload.Examination partitioned() {
        return InTheSimulator.run(options().withNemesis(List.of("partition"), Duration.ofSeconds(5)), Courier::new);
    }

    private static Options options() {
        return Options.of("broadcast").withNodes(5).withRate(20).withTime(Duration.ofSeconds(20))
                .withLatency(Duration.ofMillis(50), "constant").withSeed(6);
    }

    private static int lost() {
        return Spread.of(Incident.trace(), NODES).lost().getFirst();
    }

    /** The event at which the value leaves the debts of a node, for the last time, unpaid. */
    static long fatal(Trace trace, int value) {
        long fatal = -1;
        String name = "" + value;
        for (Event e : trace.events()) {
            String debts = trace.changes().getOrDefault(e.seq(), Map.of()).get("owed");
            if (e.seq() == 0 || debts == null || mentions(debts, name)) continue;
            String before = trace.state(e.node(), e.seq() - 1).getOrDefault("owed", "");
            MessageText message = e.message();
            boolean paid = message.has("messages") && message.list("messages").contains(name);
            if (mentions(before, name) && !paid) fatal = e.seq();
        }
        return fatal;
    }

    private static boolean mentions(String text, String number) {
        return text.matches(".*\\b" + number + "\\b.*");
    }
}
