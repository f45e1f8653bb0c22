package distsys.exercise.broadcast;

import distsys.algo.broadcast.ExitTest;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;

/** Failed exit tests. */
@Mutants("06-exit")
final class ExitMutants {

    private ExitMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    abstract static class Base implements ExitTest {
        public double messagesARequest() {
            return 5.62;
        }

        public int valuesLost() {
            return 8;
        }

        public int lostValue() {
            return 13;
        }

        public long fatalEvent() {
            return 118;
        }

        public String cause() {
            return "one-settles-all";
        }

        public String configuration(String need) {
            return need.equals("chat") ? "F" : "D";
        }
    }

    @Mutant(value = "counts the clients' messages, too", fails = "loadTest", hints = {
            "Which line of the result counts only the messages between nodes?",
            "Take the number beside \"messages\", to two decimal places."})
    static final class AllMessages extends Base {
        @Override public double messagesARequest() {
            return 7.64;
        }
    }

    @Mutant(value = "runs the load test with other settings", fails = "loadTest", hints = {
            "Compare with the text: the number of nodes, the rate, the time, the latency, the seed, and two decimal places.",
            "workload(\"broadcast\", Courier::new).nodes(5).rate(20).time(seconds(20)).latency(ms(50)).seed(6), and no nemesis."})
    static final class OtherSettings extends Base {
        @Override public double messagesARequest() {
            return 5.5;
        }
    }

    @Mutant(value = "counts something else, or in another test", fails = "logicalTest", hints = {
            "Does your test have the settings of the load test, and partitions besides?",
            "Add .nemesis(seconds(5), \"partition\") to the load test. The sentence beside \"valid\" says how many values are lost."})
    static final class OtherNumber extends Base {
        @Override public int valuesLost() {
            return 3;
        }
    }

    @Mutant(value = "tests with the interval of challenge 3c, and finds nothing", fails = "logicalTest", hints = {
            "How long do your partitions last? With an interval of ten seconds, the load ends when the network heals.",
            "Add .nemesis(seconds(5), \"partition\") to the load test."})
    static final class LongInterval extends Base {
        @Override public int valuesLost() {
            return 0;
        }
    }

    @Mutant(value = "takes the value that was long under way for lost", fails = "lostValue", hints = {
            "Some values only arrive late. What does each node have at the end?",
            "Go to the last event and compare the field seen of the four nodes."})
    static final class LateValue extends Base {
        @Override public int lostValue() {
            return 12;
        }
    }

    @Mutant(value = "gives the number of a message for its value", fails = "lostValue", hints = {
            "Which values do the clients send? Look at message in each Broadcast.",
            "Go to the last event and compare the field seen of the four nodes."})
    static final class NoValue extends Base {
        @Override public int lostValue() {
            return 2;
        }
    }

    @Mutant(value = "blames the last loss in the partition", fails = "fatalEvent", hints = {
            "A lost message does no harm while a node still sends it again. When does that stop?",
            "Find the node that has the value and whose neighbour lacks it. At which event does the value vanish from its field owed?"})
    static final class LastDrop extends Base {
        @Override public long fatalEvent() {
            return 85;
        }
    }

    @Mutant(value = "names the alarm that is cancelled, an effect", fails = "fatalEvent", hints = {
            "What made the node stop? Go back from this event to its cause.",
            "Give the number of the message's arrival after which the value is missing from owed."})
    static final class Effect extends Base {
        @Override public long fatalEvent() {
            return 119;
        }
    }

    @Mutant(value = "thinks that the acknowledgement was lost", fails = "cause", hints = {
            "A node acknowledges a value when it gets it. Did the next node ever get this one?",
            "Compare the values in the fatal message with those that vanish from owed when it arrives."})
    static final class LostAcknowledgement extends Base {
        @Override public String cause() {
            return "acknowledgement-lost";
        }
    }

    @Mutant(value = "thinks that sending counts as an acknowledgement", fails = "cause", hints = {
            "The node sent the value a second time. Would it do that if the first time had settled the matter?",
            "Compare the values in the fatal message with those that vanish from owed when it arrives."})
    static final class OnSend extends Base {
        @Override public String cause() {
            return "acknowledged-on-send";
        }
    }

    @Mutant(value = "thinks that nothing is sent again", fails = "cause", hints = {
            "How many times does the node send this value to the same neighbour?",
            "Compare the values in the fatal message with those that vanish from owed when it arrives."})
    static final class NoRetry extends Base {
        @Override public String cause() {
            return "no-retry";
        }
    }

    @Mutant(value = "thinks that a node keeps a late value to itself", fails = "cause", hints = {
            "Which nodes have the value at the end? Did any of them get it late?",
            "Compare the values in the fatal message with those that vanish from owed when it arrives."})
    static final class NotPassedOn extends Base {
        @Override public String cause() {
            return "not-passed-on";
        }
    }

    @Mutant(value = "looks at the slowest value where the median is asked for", fails = "configuration", hints = {
            "The demand for sensors is about the median. Which rows did you cross out, and in which column?",
            "Cross out only the rows whose median is too slow, or that heal too slowly. Then take the smallest number of messages."})
    static final class SlowestForMedian extends Base {
        @Override public String configuration(String need) {
            return "F";
        }
    }

    @Mutant(value = "chooses the fastest, whatever it costs", fails = "configuration", hints = {
            "Several configurations are fast enough for chat. How many messages does each of them need?",
            "Cross out every row that is too slow in one of the tables, then take the smallest number of messages."})
    static final class Fastest extends Base {
        @Override public String configuration(String need) {
            return "A";
        }
    }

    @Mutant(value = "chooses the fewest messages, whatever is demanded", fails = "configuration", hints = {
            "How long does the slowest value take on a healthy day? And how long does the last one take after the cut?",
            "Cross out every row that is too slow for chat in one of the tables. Only then compare the messages."})
    static final class Cheapest extends Base {
        @Override public String configuration(String need) {
            return "D";
        }
    }
}
