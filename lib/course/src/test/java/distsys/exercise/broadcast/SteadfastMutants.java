package distsys.exercise.broadcast;

import distsys.algo.broadcast.Talk;
import distsys.algo.broadcast.Talk.Alarm;
import distsys.algo.broadcast.Talk.Broadcast;
import distsys.algo.broadcast.Talk.BroadcastOk;
import distsys.algo.broadcast.Talk.Digest;
import distsys.algo.broadcast.Talk.Gossip;
import distsys.algo.broadcast.Talk.GossipOk;
import distsys.algo.broadcast.Talk.Read;
import distsys.algo.broadcast.Talk.ReadOk;
import distsys.algo.broadcast.Talk.Topology;
import distsys.algo.broadcast.Talk.TopologyOk;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Broadcasts that lose something, or cost too much. */
@Mutants(value = "06-steadfast", shows = {
        "a lost value", "a lost acknowledgement", "a short outage", "a long outage", "a neighbour that is gone",
        "an outage beside a neighbour that is gone"})
final class SteadfastMutants {

    private SteadfastMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    abstract static class Base extends Node<Talk> {
        List<NodeId> neighbours = List.of();
        final TreeSet<Integer> seen = new TreeSet<>();
        final Map<NodeId, TreeSet<Integer>> owed = new TreeMap<>();
        final Map<NodeId, Duration> wait = new TreeMap<>();

        @Override protected void receive(NodeId from, Talk msg) {
            switch (msg) {
                case Topology(int msgId, var topology) -> {
                    neighbours = topology.get(id());
                    for (NodeId neighbour : neighbours) owed.put(neighbour, new TreeSet<>());
                    send(from, new TopologyOk(msgId));
                }
                case Broadcast(int msgId, int value) -> {
                    spread(List.of(value), from);
                    send(from, new BroadcastOk(msgId));
                }
                case Read(int msgId) -> send(from, new ReadOk(msgId, List.copyOf(seen)));
                case Gossip(List<Integer> values) -> gossip(from, values);
                case GossipOk(List<Integer> values) -> settle(from, values);
                case Alarm(int number) -> alarm(number);
                case Digest(List<Integer> theirs) -> digest(from, theirs);
            }
        }

        void gossip(NodeId from, List<Integer> values) {
            spread(values, from);
            send(from, new GossipOk(values));
        }

        void settle(NodeId from, List<Integer> values) {
            owed.get(from).removeAll(values);
            if (owed.get(from).isEmpty()) cancel(new Alarm(from.index()));
        }

        void alarm(int number) {
            NodeId neighbour = members().get(number);
            send(neighbour, new Gossip(again(neighbour)));
            wait.put(neighbour, longer(wait.get(neighbour)));
            after(wait.get(neighbour), new Alarm(number));
        }

        List<Integer> again(NodeId neighbour) {
            return List.copyOf(owed.get(neighbour));
        }

        Duration first() {
            return ms(250);
        }

        Duration longer(Duration wait) {
            Duration doubled = wait.multipliedBy(2);
            return doubled.compareTo(seconds(4)) > 0 ? seconds(4) : doubled;
        }

        void digest(NodeId from, List<Integer> theirs) { }

        void spread(List<Integer> values, NodeId from) {
            for (int value : values) {
                if (!seen.add(value)) continue;
                for (NodeId neighbour : neighbours) if (!neighbour.equals(from)) tell(neighbour, value);
            }
        }

        void tell(NodeId neighbour, int value) {
            send(neighbour, new Gossip(news(value)));
            owe(neighbour, value);
        }

        List<Integer> news(int value) {
            return List.of(value);
        }

        void owe(NodeId neighbour, int value) {
            if (owed.get(neighbour).isEmpty()) {
                wait.put(neighbour, first());
                after(first(), new Alarm(neighbour.index()));
            }
            owed.get(neighbour).add(value);
        }
    }

    @Mutant(value = "floods, and that is all", fails = "nothingLost", hints = {
            "A message was lost. Which node still knows that its value has not arrived?",
            "Keep each value in owed until the neighbour's GossipOk names it, and set an alarm as long as owed is not empty."})
    static final class FloodsOnly extends Base {
        @Override void owe(NodeId neighbour, int value) { }
    }

    @Mutant(value = "records the acknowledgement when it sends", fails = "nothingLost", hints = {
            "Your node sent the value again, and that message was lost, too. When may it forget the value?",
            "Only a GossipOk takes a value out of owed. Sending it proves nothing."})
    static final class AcknowledgedOnSend extends Base {
        @Override void alarm(int number) {
            super.alarm(number);
            owed.get(members().get(number)).clear();            // sent, so it is there
            cancel(new Alarm(number));
        }
    }

    @Mutant(value = "takes an acknowledgement of one value for all that is owed", fails = "nothingLost", hints = {
            "Two values were on their way, and one of them was lost. Which of them does the GossipOk name?",
            "Remove only the values in the GossipOk, not everything that you owe this neighbour."})
    static final class OneSettlesAll extends Base {
        @Override void settle(NodeId from, List<Integer> values) {
            super.settle(from, List.copyOf(owed.get(from)));
        }
    }

    @Mutant(value = "gives up after three attempts", fails = "nothingLost", hints = {
            "The outage lasted longer than your attempts. How long may an outage last?",
            "Never give up while a value is owed. Doubling the wait keeps the cost low."})
    static final class ThreeAttempts extends Base {
        final Map<Integer, Integer> attempts = new TreeMap<>();

        @Override void alarm(int number) {
            if (attempts.merge(number, 1, Integer::sum) <= 3) super.alarm(number);
            else owed.get(members().get(number)).clear();
        }
    }

    @Mutant(value = "keeps what it has from a second attempt to itself", fails = "nothingLost", hints = {
            "The value arrived at the second attempt, and went no further. Who should pass it on?",
            "Treat every Gossip alike: whatever is new to this node goes to its other neighbours."})
    static final class KeepsLateNews extends Base {
        @Override List<Integer> again(NodeId neighbour) {
            var marked = new ArrayList<>(owed.get(neighbour));
            marked.add(0);                                      // no client tells 0: it says that this is a repetition
            return List.copyOf(marked);
        }

        @Override void gossip(NodeId from, List<Integer> values) {
            if (values.contains(0)) seen.addAll(values);
            super.gossip(from, values);
        }
    }

    @Mutant(value = "anti-entropy that believes that what it sent has arrived", fails = "nothingLost", hints = {
            "Your node remembers that the neighbour has a value, because it sent it. What if that message was lost?",
            "Only a digest from the neighbour itself, or its GossipOk, tells you what it has."})
    static final class HopefulDigest extends AntiEntropy {
        @Override void answered(NodeId peer, List<Integer> sent) {
            known.get(peer).addAll(sent);
        }

        @Override void heard(NodeId peer, List<Integer> theirs) {
            known.computeIfAbsent(peer, _ -> new TreeSet<>()).addAll(theirs);
        }
    }

    @Mutant(value = "doubles the wait without a cap", fails = "inTime", hints = {
            "The network was healthy again, and your node was still waiting. How long can your wait become?",
            "Stop doubling at 4 s."})
    static final class NoCap extends Base {
        @Override Duration longer(Duration wait) {
            return wait.multipliedBy(2);
        }
    }

    @Mutant(value = "waits four seconds from the start", fails = "inTime", hints = {
            "The outage lasted half a second, the repair several. How long is your first wait?",
            "Start at 250 ms. Doubling takes care of long outages."})
    static final class SlowFromTheStart extends Base {
        @Override Duration first() {
            return seconds(4);
        }
    }

    @Mutant(value = "sets its alarm anew with every value", fails = "inTime", hints = {
            "New values kept arriving, and the old one was not sent again. What does a new value, or its GossipOk, do to the alarm?",
            "after(…) resets an alarm that is already set. Call it only if nothing is owed to this neighbour yet."})
    static final class PutsOff extends Base {
        @Override void owe(NodeId neighbour, int value) {
            wait.put(neighbour, first());
            after(first(), new Alarm(neighbour.index()));
            owed.get(neighbour).add(value);
        }
    }

    @Mutant(value = "has one wait for all neighbours, and an alarm for each", fails = "inTime", hints = {
            "Several neighbours were cut off at the same moment. How often was the wait doubled for each of them?",
            "Keep the wait of each neighbour apart, in the map wait, and double only the one whose alarm went off."})
    static final class OneWaitForAll extends Base {
        @Override void alarm(int number) {
            super.alarm(number);
            Duration longest = wait.get(members().get(number));
            wait.replaceAll((_, _) -> longest);
        }

        @Override void owe(NodeId neighbour, int value) {
            super.owe(neighbour, value);
            Duration last = wait.get(neighbour);
            wait.replaceAll((_, _) -> last);
        }
    }

    @Mutant(value = "has one alarm for all neighbours", fails = "inTime", hints = {
            "One neighbour had been gone for seconds when another one was cut off. How long did your node wait before it tried again?",
            "Give each neighbour an alarm and a wait of its own: new Alarm(neighbour.index())."})
    static final class OneAlarmForAll extends Base {
        Duration shared;

        @Override void owe(NodeId neighbour, int value) {
            if (owed.values().stream().allMatch(TreeSet::isEmpty)) {
                shared = first();
                after(shared, new Alarm(0));
            }
            owed.get(neighbour).add(value);
        }

        @Override void settle(NodeId from, List<Integer> values) {
            owed.get(from).removeAll(values);
            if (owed.values().stream().allMatch(TreeSet::isEmpty)) cancel(new Alarm(0));
        }

        @Override void alarm(int number) {
            for (NodeId neighbour : neighbours) if (!owed.get(neighbour).isEmpty()) send(neighbour, new Gossip(again(neighbour)));
            shared = longer(shared);
            after(shared, new Alarm(0));
        }
    }

    @Mutant(value = "sends again before an answer can have come", fails = "calm", hints = {
            "On a healthy network, a value was sent twice. What made your node send it again, and how long after the first time?",
            "A round trip takes up to 40 ms. The first wait must be longer: take 250 ms."})
    static final class Impatient extends Base {
        @Override Duration first() {
            return ms(12);
        }
    }

    @Mutant(value = "sends all it has with every news", fails = "calm", hints = {
            "On a healthy network, a value was sent twice. What made your node send it again? Which values are news?",
            "Send only the values that have just arrived, not everything in seen."})
    static final class SendsAll extends Base {
        @Override List<Integer> news(int value) {
            return List.copyOf(seen);
        }
    }

    @Mutant(value = "anti-entropy that computes differences from the first digest it ever got of a peer", fails = "calm", hints = {
            "Your node sent values that the neighbour has had for a long time. How old is the digest that it used?",
            "Compare with the newest digest, and forget the older one."})
    static final class StaleDigest extends AntiEntropy {
        @Override void heard(NodeId peer, List<Integer> theirs) {
            known.computeIfAbsent(peer, _ -> new TreeSet<>(theirs));
        }
    }

    @Mutant(value = "sends three digests a second", fails = "calm", hints = {
            "How many digests does each node send in a second? Two are allowed.",
            "Set the alarm for the next digest to 500 ms or more."})
    static final class ManyDigests extends AntiEntropy {
        @Override Duration period() {
            return ms(330);
        }
    }

    @Mutant(value = "acknowledges twice", fails = "calm", hints = {
            "One message with values, two acknowledgements: where does the second one come from?",
            "Send one GossipOk for each Gossip, with all its values."})
    static final class AcknowledgesTwice extends Base {
        @Override void gossip(NodeId from, List<Integer> values) {
            super.gossip(from, values);
            send(from, new GossipOk(values));
        }
    }

    @Mutant(value = "acknowledges news only", fails = "quiet", hints = {
            "A value is sent again and again, although its receiver has it. What is the sender waiting for?",
            "Answer every Gossip with a GossipOk, even if you know all its values: your first answer may have been lost."})
    static final class AcknowledgesNewsOnly extends Base {
        @Override void gossip(NodeId from, List<Integer> values) {
            boolean news = !seen.containsAll(values);
            spread(values, from);
            if (news) send(from, new GossipOk(values));
        }
    }

    @Mutant(value = "never stops its alarm", fails = "quiet", hints = {
            "Every node has every value, and one is still sending. What should end that?",
            "Cancel the alarm when nothing is owed to the neighbour any more."})
    static final class NeverSilent extends Base {
        @Override void settle(NodeId from, List<Integer> values) { }
    }

    @Mutant(value = "asks for ever, every 250 ms", fails = "gone", hints = {
            "The neighbour is gone for good. How often does your node still try after half a minute?",
            "Double the wait after each attempt, up to 4 s."})
    static final class NoBackOff extends Base {
        @Override Duration longer(Duration wait) {
            return wait;
        }
    }

    @Mutant(value = "sends each value that is owed in a message of its own", fails = "gone", hints = {
            "Your node waits long enough, and still sends too much. How many messages does it send when its alarm goes off?",
            "Send everything that you owe the neighbour in one Gossip."})
    static final class OneByOne extends Base {
        @Override void alarm(int number) {
            NodeId neighbour = members().get(number);
            for (int value : owed.get(neighbour)) send(neighbour, new Gossip(List.of(value)));
            wait.put(neighbour, longer(wait.get(neighbour)));
            after(wait.get(neighbour), new Alarm(number));
        }
    }

    @Mutant(value = "gives up after twenty attempts in a row", fails = "nothingLost", hints = {
            "Find the last message that carried the missing value. Why does no node send it again after that?",
            "Never give up while a value is owed, however long the outage lasts. Doubling the wait keeps the cost low."})
    static final class TwentyAttempts extends Base {
        final Map<Integer, Integer> attempts = new TreeMap<>();

        @Override void settle(NodeId from, List<Integer> values) {
            attempts.remove(from.index());
            super.settle(from, values);
        }

        @Override void alarm(int number) {
            if (attempts.merge(number, 1, Integer::sum) <= 20) super.alarm(number);
            else owed.get(members().get(number)).clear();
        }
    }

    @Mutant(value = "stops reading a message at the first value that it knows", fails = "nothingLost", hints = {
            "Find the last message that carried the missing value. Why does no node send it again after that?",
            "A Gossip can hold old and new values. Skip an old one with continue, not with return."})
    static final class StopsAtOld extends Base {
        @Override void spread(List<Integer> values, NodeId from) {
            super.spread(values.stream().takeWhile(value -> !seen.contains(value)).toList(), from);
        }
    }

    @Mutant(value = "keeps its long wait after an outage is over", fails = "inTime", hints = {
            "The last outage lasted half a second. How long did your node wait before it sent the value again?",
            "Set the wait back to 250 ms whenever a neighbour that was owed nothing is owed a value."})
    static final class StaysSlow extends Base {
        @Override void owe(NodeId neighbour, int value) {
            if (owed.get(neighbour).isEmpty()) after(wait.computeIfAbsent(neighbour, _ -> first()), new Alarm(neighbour.index()));
            owed.get(neighbour).add(value);
        }
    }

    @Mutant(value = "leaves the alarm of an acknowledged value running, and it goes off for the next one", fails = "calm", hints = {
            "On a healthy network, a value was sent twice. What made your node send it again, and how long after the first time?",
            "Cancel the alarm when nothing is owed any more, and set a new one for the next value."})
    static final class OldAlarm extends Base {
        @Override void settle(NodeId from, List<Integer> values) {
            owed.get(from).removeAll(values);
        }

        @Override void alarm(int number) {
            if (owed.get(members().get(number)).isEmpty()) wait.remove(members().get(number));
            else super.alarm(number);
        }

        @Override void owe(NodeId neighbour, int value) {
            if (wait.containsKey(neighbour)) owed.get(neighbour).add(value);
            else super.owe(neighbour, value);
        }
    }

    @Mutant(value = "gives up after a thousand attempts", fails = "nothingLost", hints = {
            "The outage was very long. Was your node still trying when it ended?",
            "Never give up while a value is owed, however long the outage lasts. Doubling the wait keeps the cost low."})
    static final class ThousandAttempts extends Base {
        final Map<Integer, Integer> attempts = new TreeMap<>();

        @Override void alarm(int number) {
            if (attempts.merge(number, 1, Integer::sum) <= 1_000) super.alarm(number);
        }
    }

    @Mutant(value = "has alarms for the first 64 nodes only", fails = "nothingLost", hints = {
            "Look at the number of the node that lacks the value. Does your node treat it like every other neighbour?",
            "Keep owed and wait in maps by neighbour, and use new Alarm(neighbour.index()): there may be any number of neighbours."})
    static final class SixtyFourAlarms extends Base {
        @Override void owe(NodeId neighbour, int value) {
            if (neighbour.index() < 64) super.owe(neighbour, value);
        }
    }

    @Mutant(value = "sends at most a thousand values per attempt", fails = "inTime", hints = {
            "How many values were owed when the outage ended, and how many did the next attempt carry?",
            "Send everything that you owe the neighbour in one Gossip."})
    static final class ThousandAtATime extends Base {
        @Override List<Integer> again(NodeId neighbour) {
            return owed.get(neighbour).stream().limit(1_000).toList();
        }
    }

    @Mutant(value = "floods a value again whenever a client sends it", fails = "calm", hints = {
            "A client sent a value that your node already had. What did your node do with it?",
            "Pass a value on only if seen.add(value) returns true, whether it comes from a client or from a node."})
    static final class FloodsRepeats extends Base {
        @Override protected void receive(NodeId from, Talk msg) {
            if (msg instanceof Broadcast(_, int value)) seen.remove(value);
            super.receive(from, msg);
        }
    }

    @Mutant(value = "takes a negative number in an acknowledgement for no value", fails = "quiet", hints = {
            "The network has long been healthy. Which values are still in owed, and why did GossipOk not remove them?",
            "Every int is a value. owed.get(from).removeAll(values) removes all that the acknowledgement names."})
    static final class NeverSettlesNegatives extends Base {
        @Override void settle(NodeId from, List<Integer> values) {
            super.settle(from, values.stream().filter(value -> value >= 0).toList());
        }
    }

    @Mutant(value = "splits each attempt into messages of a hundred values", fails = "gone", hints = {
            "Your node waits long enough, and still sends too much. How many messages does it send when its alarm goes off?",
            "Send everything that you owe the neighbour in one Gossip."})
    static final class HundredPerMessage extends Base {
        @Override List<Integer> again(NodeId neighbour) {
            List<Integer> rest = super.again(neighbour);
            for (; rest.size() > 100; rest = rest.subList(100, rest.size())) send(neighbour, new Gossip(List.copyOf(rest.subList(0, 100))));
            return List.copyOf(rest);
        }
    }

    @Right("has one timer, which looks at every neighbour's deadline as long as anything is owed")
    static final class OneTimer extends Base {
        private final Map<NodeId, Duration> due = new TreeMap<>();

        @Override void owe(NodeId neighbour, int value) {
            if (due.isEmpty()) after(ms(100), new Alarm(-1));
            if (owed.get(neighbour).isEmpty()) {
                wait.put(neighbour, first());
                due.put(neighbour, now().plus(first()));
            }
            owed.get(neighbour).add(value);
        }

        @Override void alarm(int number) {
            due.keySet().removeIf(neighbour -> owed.get(neighbour).isEmpty());
            due.replaceAll((neighbour, at) -> {
                if (at.compareTo(now()) > 0) return at;
                send(neighbour, new Gossip(again(neighbour)));
                return now().plus(wait.compute(neighbour, (_, before) -> longer(before)));
            });
            if (!due.isEmpty()) after(ms(100), new Alarm(-1));
        }
    }

    /** Another right answer but for speed: floods, and once a period tells a peer what it has. It keeps the last digest of each. */
    abstract static class AntiEntropy extends Base {
        final Map<NodeId, TreeSet<Integer>> known = new TreeMap<>();

        @Override protected void start() {
            after(period(), new Alarm(-1));
        }

        Duration period() {
            return ms(500);
        }

        @Override void owe(NodeId neighbour, int value) { }

        @Override void gossip(NodeId from, List<Integer> values) {
            spread(values, from);
        }

        @Override void alarm(int number) {
            send(anyPeer(), new Digest(List.copyOf(seen)));
            after(period(), new Alarm(-1));
        }

        void heard(NodeId peer, List<Integer> theirs) {
            known.put(peer, new TreeSet<>(theirs));
        }

        void answered(NodeId peer, List<Integer> sent) { }

        @Override void digest(NodeId from, List<Integer> theirs) {
            heard(from, theirs);
            var lacking = new ArrayList<>(seen);
            lacking.removeAll(known.get(from));
            if (lacking.isEmpty()) return;
            send(from, new Gossip(List.copyOf(lacking)));
            answered(from, lacking);
        }
    }
}
