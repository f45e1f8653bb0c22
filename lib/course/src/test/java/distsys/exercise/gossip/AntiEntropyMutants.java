package distsys.exercise.gossip;

import distsys.algo.gossip.Item;
import distsys.algo.gossip.Item.Version;
import distsys.algo.gossip.Sync;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Wrong copies. */
@Mutants(value = "30-anti-entropy", shows = {"a call to your node", "a call from your node", "a value that is replaced", "a deletion",
        "two writes at once", "a value after a deletion"})
final class AntiEntropyMutants {

    private AntiEntropyMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    abstract static class Base extends Node<Sync> {
        final TreeMap<String, Item> items = new TreeMap<>();

        @Override protected void start() {
            after(seconds(1), new Sync.Round());
        }

        @Override protected void receive(NodeId from, Sync msg) {
            switch (msg) {
                case Sync.Round() -> {
                    call(partner());
                    after(seconds(1), new Sync.Round());
                }
                case Sync.Write(String key, Object value) -> {
                    write(key, value);
                    send(from, new Sync.Answer(read(key)));
                }
                case Sync.Read(String key) -> send(from, new Sync.Answer(read(key)));
                case Sync.Digest(var theirs) -> compare(from, theirs);
                case Sync.Items(var theirs, var wanted) -> take(from, theirs, wanted);
                case Sync.Answer _ -> { }
            }
        }

        private Object read(String key) {
            return items.containsKey(key) ? items.get(key).value() : null;
        }

        NodeId partner() {
            return anyPeer();
        }

        void call(NodeId other) {
            var versions = new TreeMap<String, Version>();
            items.forEach((key, item) -> versions.put(key, item.version()));
            send(other, new Sync.Digest(versions));
        }

        void write(String key, Object value) {
            items.put(key, new Item(value, number(items.get(key)), id()));
        }

        int number(Item old) {
            return old == null ? 1 : old.number() + 1;
        }

        void compare(NodeId from, SortedMap<String, Version> theirs) {
            var newer = new TreeMap<String, Item>();
            var wanted = new ArrayList<>(theirs.keySet());
            items.forEach((key, item) -> {
                int order = theirs.containsKey(key) ? order(item.version(), theirs.get(key)) : 1;
                if (order > 0) newer.put(key, item);
                if (order >= 0) wanted.remove(key);
            });
            answer(from, theirs, newer, wanted(wanted));
        }

        void answer(NodeId from, SortedMap<String, Version> theirs, TreeMap<String, Item> newer, List<String> wanted) {
            if (!newer.isEmpty() || !wanted.isEmpty()) send(from, new Sync.Items(newer, wanted));
        }

        int order(Version mine, Version theirs) {
            return mine.compareTo(theirs);
        }

        List<String> wanted(List<String> lacking) {
            return List.copyOf(lacking);
        }

        void take(NodeId from, SortedMap<String, Item> theirs, List<String> wanted) {
            theirs.forEach((key, item) -> {
                if (!items.containsKey(key) || order(item.version(), items.get(key).version()) > 0) items.put(key, item);
            });
            var sent = new TreeMap<>(items);
            sent.keySet().retainAll(wanted);
            if (!sent.isEmpty()) send(from, new Sync.Items(sent, List.of()));
        }
    }

    @Mutant(value = "sends what the other lacks, and never asks for what it lacks itself", fails = "bothWays", hints = {
            "The digest names a version that your node does not have. How does it get that item?",
            "Put the keys that are newer on the other side, or missing on yours, in wanted."})
    static final class NeverAsks extends Base {
        @Override List<String> wanted(List<String> lacking) {
            return List.of();
        }
    }

    @Mutant(value = "forgets to send back what the other wants", fails = "bothWays", hints = {
            "The other node asks for keys in wanted. Who sends them?",
            "In take(…), answer wanted with Items that hold your items of these keys."})
    static final class NeverSendsBack extends Base {
        @Override void take(NodeId from, SortedMap<String, Item> theirs, List<String> wanted) {
            super.take(from, theirs, List.of());
        }
    }

    @Mutant(value = "takes over whatever it is sent, though a client has written something newer meanwhile", fails = "bothWays", hints = {
            "A client has written at your node while the Items were on their way. Which of the two values is newer?",
            "In take(…), keep an item only if item.isNewerThan(items.get(key))."})
    static final class TakesAll extends Base {
        @Override void take(NodeId from, SortedMap<String, Item> theirs, List<String> wanted) {
            super.take(from, theirs, wanted);
            items.putAll(theirs);
        }
    }

    @Mutant(value = "takes for newer what has the later time of its writer's clock", fails = "newest", hints = {
            "Clocks may be a minute apart. What does your node compare to find the newer value?",
            "Take no time for the number: the new item’s number is one more than that of the item it replaces, or 1."})
    static final class ByTheClock extends Base {
        @Override int number(Item old) {
            return (int) now().toMillis();
        }
    }

    @Mutant(value = "numbers its own writes, whatever it has heard from others", fails = "newest", hints = {
            "The old value came from another node. Which number did it have, and which one does the new value get?",
            "Count from the item that is replaced: its number + 1, not a counter of your node’s own writes."})
    static final class OwnNumbers extends Base {
        private int writes;

        @Override int number(Item old) {
            return ++writes;
        }
    }

    @Mutant(value = "removes what is deleted, and hears of it again from the next node", fails = "deleted", hints = {
            "A node that has not heard of the deletion still has the old value. What does it see in the digest of one that has?",
            "Do not remove the key. Keep an item whose value is null: it has a number, and wins like any other."})
    static final class Removes extends Base {
        @Override void write(String key, Object value) {
            if (value == null) items.remove(key);
            else super.write(key, value);
        }
    }

    @Mutant(value = "looks at numbers only: between equal ones each node keeps its own", fails = "agree", hints = {
            "Two items have the same number. Which one does each node keep?",
            "Item.isNewerThan and Version.compareTo look at the writer, too, when the numbers are equal."})
    static final class NoTieBreak extends Base {
        @Override int order(Version mine, Version theirs) {
            return Integer.compare(mine.number(), theirs.number());
        }
    }

    @Mutant(value = "sends all it has every time, besides its digest", fails = "frugal", hints = {
            "What does a call cost when both nodes have the same?",
            "In call(), send a Digest and no Items."})
    static final class SendsAll extends Base {
        @Override void call(NodeId other) {
            super.call(other);
            send(other, new Sync.Items(new TreeMap<>(items), List.of()));
        }
    }

    @Mutant(value = "calls the others in one order, the same at every node", fails = "mixes", hints = {
            "Which node do the others call in the same second?",
            "anyPeer() draws a new node each time, and each node has draws of its own."})
    static final class SameOrder extends Base {
        private int next;

        @Override NodeId partner() {
            next = (next + 1) % size();
            return members().get(next).equals(id()) ? members().get((next + 1) % size()) : members().get(next);
        }
    }

    @Mutant(value = "calls everybody each time", fails = "mixes", hints = {
            "How many nodes does your node call in one round?",
            "One call per round is enough: send the Digest to anyPeer() only."})
    static final class CallsAll extends Base {
        @Override void call(NodeId other) {
            for (NodeId peer : peers()) super.call(peer);
        }
    }

    @Mutant(value = "always calls its neighbour", fails = "mixes", hints = {
            "Which node does n0 call in the first round, and which in the second?",
            "A fixed partner passes the news on one node at a time. Draw one with anyPeer() in each round."})
    static final class Neighbour extends Base {
        @Override NodeId partner() {
            return members().get((id().index() + 1) % size());
        }
    }

    @Mutant(value = "sends nothing of a key that the digest does not name", fails = "bothWays", hints = {
            "Your node has a key that is not in the digest. What does that say about the other node?",
            "A key that the digest does not name is missing on the other side: send its item."})
    static final class KnownOnly extends Base {
        @Override void answer(NodeId from, SortedMap<String, Version> theirs, TreeMap<String, Item> newer, List<String> wanted) {
            newer.keySet().retainAll(theirs.keySet());
            super.answer(from, theirs, newer, wanted);
        }
    }

    @Mutant(value = "sends death certificates only if it is asked for them", fails = "bothWays", hints = {
            "Your node knows that a key was deleted, and the other one still has the old value. Who tells it?",
            "In compare(…), an item with the value null belongs in your answer like any other that is newer."})
    static final class HidesDeaths extends Base {
        @Override void answer(NodeId from, SortedMap<String, Version> theirs, TreeMap<String, Item> newer, List<String> wanted) {
            newer.values().removeIf(item -> item.value() == null);
            super.answer(from, theirs, newer, wanted);
        }
    }

    @Mutant(value = "begins with 1 again after a deletion", fails = "newest", hints = {
            "The key was deleted, and is written again. Which number does the death certificate have, and which one the new value?",
            "Ask whether there is an item, not whether it has a value: a death certificate has a number, too, and you add 1 to it."})
    static final class ForgetsDeath extends Base {
        @Override int number(Item old) {
            return old == null || old.value() == null ? 1 : old.number() + 1;
        }
    }

    @Mutant(value = "answers each digest, even if there is nothing to say", fails = "frugal", hints = {
            "Both nodes have the same. What is in the Items that your node sends?",
            "In compare(…), send nothing if there is neither a newer item nor a wanted key."})
    static final class AlwaysAnswers extends Base {
        @Override void answer(NodeId from, SortedMap<String, Version> theirs, TreeMap<String, Item> newer, List<String> wanted) {
            send(from, new Sync.Items(newer, wanted));
        }
    }

    @Mutant(value = "sends all its items if one of them is newer", fails = "frugal", hints = {
            "Which of the items that your node sends did the other one already have?",
            "In compare(…), send only items whose version is later than the one in the digest, or whose key is not in it."})
    static final class SendsTheRest extends Base {
        @Override void answer(NodeId from, SortedMap<String, Version> theirs, TreeMap<String, Item> newer, List<String> wanted) {
            super.answer(from, theirs, newer.isEmpty() ? newer : new TreeMap<>(items), wanted);
        }
    }

    @Mutant(value = "asks only for items with a greater number", fails = "bothWays", hints = {
            "Look at the two versions in the report. Which one is newer, and how does compare(…) decide that?",
            "Compare whole versions with compareTo: between equal numbers the writer decides."})
    static final class WantsByNumber extends Base {
        @Override void answer(NodeId from, SortedMap<String, Version> theirs, TreeMap<String, Item> newer, List<String> wanted) {
            super.answer(from, theirs, newer, wanted.stream()
                    .filter(key -> !items.containsKey(key) || theirs.get(key).number() > items.get(key).number()).toList());
        }
    }

    @Mutant(value = "takes any item whose number is not smaller", fails = "bothWays", hints = {
            "Look at the two versions in the report. Does take(…) keep the newer one, and does call() put it in the digest?",
            "Use item.isNewerThan(items.get(key)): between equal numbers the writer decides."})
    static final class TakesByNumber extends Base {
        @Override void take(NodeId from, SortedMap<String, Item> theirs, List<String> wanted) {
            super.take(from, theirs, wanted);
            theirs.forEach((key, item) -> items.merge(key, item, (old, _) -> item.number() >= old.number() ? item : old));
        }
    }

    @Mutant(value = "ignores a write of the value that it has", fails = "newest", hints = {
            "The write changed nothing at your node. What if another node has a different value that yours has not heard of yet?",
            "Give every write a new item, with the next number and id(), whatever the old value was."})
    static final class SkipsSameValue extends Base {
        @Override void write(String key, Object value) {
            if (value == null || !items.containsKey(key) || !value.equals(items.get(key).value())) super.write(key, value);
        }
    }

    @Mutant(value = "ignores the deletion of a key that it does not have", fails = "newest", hints = {
            "A client deleted a key that your node has not heard of yet. How do the nodes that have it find out?",
            "Every deletion leaves a death certificate, even if there was no item before."})
    static final class DeletesOnlyKnown extends Base {
        @Override void write(String key, Object value) {
            if (value != null || items.containsKey(key)) super.write(key, value);
        }
    }

    @Mutant(value = "drops a received death certificate for a key that it does not have", fails = "bothWays", hints = {
            "Your node received a death certificate for a key that it had never seen. What does it hold for that key afterwards?",
            "In take(…), keep a death certificate even if there is nothing to delete: the old value may still arrive from another node."})
    static final class DropsUnknownDeaths extends Base {
        @Override void take(NodeId from, SortedMap<String, Item> theirs, List<String> wanted) {
            var kept = new TreeMap<>(theirs);
            kept.keySet().removeIf(key -> theirs.get(key).value() == null && !items.containsKey(key));
            super.take(from, kept, wanted);
        }
    }

    @Mutant(value = "never draws the last of its peers", fails = "mixes", hints = {
            "Which nodes can your call() choose, and which one never?",
            "peers() already leaves out this node, and nextInt(n) is always less than n. Or use anyPeer()."})
    static final class NeverTheLast extends Base {
        @Override NodeId partner() {
            return peers().get(random().nextInt(Math.max(1, peers().size() - 1)));
        }
    }

    @Mutant(value = "leaves death certificates out of its digest", fails = "bothWays", hints = {
            "Your node has a death certificate for a key. What does its digest say about that key?",
            "In call(), name the version of every item, even if its value is null."})
    static final class DigestOfTheLiving extends Base {
        @Override void call(NodeId other) {
            var versions = new TreeMap<String, Version>();
            items.forEach((key, item) -> {
                if (item.value() != null) versions.put(key, item.version());
            });
            send(other, new Sync.Digest(versions));
        }
    }

    @Mutant(value = "compares writers by their names, so that n10 comes before n2", fails = "bothWays", hints = {
            "The two items have the same number. Which writer is the later one, n2 or n10?",
            "Use Version.compareTo or Item.isNewerThan, which compare writers by index, not as text."})
    static final class WritersAsText extends Base {
        @Override int order(Version mine, Version theirs) {
            return mine.number() != theirs.number() ? mine.compareTo(theirs) : mine.by().toString().compareTo(theirs.by().toString());
        }
    }

    @Mutant(value = "asks for at most 1,000 keys", fails = "bothWays", hints = {
            "The digest names very many keys that your node lacks. How many of them does it ask for?",
            "Put every key that is newer on the other side in wanted, without a limit."})
    static final class WantsAThousand extends Base {
        @Override List<String> wanted(List<String> lacking) {
            return lacking.stream().limit(1_000).toList();
        }
    }

    @Mutant(value = "sends a wanted item to each node only once", fails = "bothWays", hints = {
            "The other node asked for the same item twice. What may have happened to your first answer?",
            "Do not remember what you have sent: messages get lost. Answer each request in full."})
    static final class SendsOnce extends Base {
        private final Set<List<Object>> sent = new HashSet<>();

        @Override void take(NodeId from, SortedMap<String, Item> theirs, List<String> wanted) {
            super.take(from, theirs, wanted.stream().filter(key -> sent.add(List.of(from, key, items.get(key)))).toList());
        }
    }

    @Mutant(value = "drops its death certificates once an hour", fails = "deleted", hints = {
            "A node that was cut off for a long time still has the old value. What would stop it from coming back?",
            "Never remove a death certificate: no length of time guarantees that every node has seen it."})
    static final class BuriesDeaths extends Base {
        private int rounds;

        @Override void call(NodeId other) {
            rounds++;
            if (rounds % 3_600 == 0) items.values().removeIf(item -> item.value() == null);
            super.call(other);
        }
    }

    @Mutant(value = "draws among its first 64 peers", fails = "mixes", hints = {
            "The cluster is large. Can your call() choose each of its nodes?",
            "Draw among all the other nodes, with anyPeer()."})
    static final class FirstPeers extends Base {
        @Override NodeId partner() {
            return peers().get(random().nextInt(Math.min(64, peers().size())));
        }
    }

    @Mutant(value = "calls the others in turn, beginning with its neighbour", fails = "mixes", hints = {
            "Look at the order of the calls. Is any of them left to chance?",
            "Choose a new partner with anyPeer() in each round."})
    static final class RoundRobin extends Base {
        private int rounds;

        @Override NodeId partner() {
            return peers().get((id().index() + rounds++) % peers().size());
        }
    }

    @Right("calls its peers in a new random order each time round, and numbers its writes like a Lamport clock")
    static final class Shuffles extends Base {
        private final List<NodeId> toCall = new ArrayList<>();

        @Override NodeId partner() {
            if (toCall.isEmpty()) toCall.addAll(random().shuffled(peers()));
            return toCall.removeLast();
        }

        @Override int number(Item old) {
            return 1 + items.values().stream().mapToInt(Item::number).max().orElse(0);
        }
    }

    // Each of the following breaks one rule of a stage.

    static final class KeepsWriter extends Base {
        @Override void write(String key, Object value) {
            Item old = items.get(key);
            items.put(key, new Item(value, number(old), old == null ? id() : old.by()));
        }
    }

    static final class FromZero extends Base {
        @Override int number(Item old) {
            return old == null ? 0 : old.number() + 1;
        }
    }

    static final class TakesFirst extends Base {
        @Override void take(NodeId from, SortedMap<String, Item> theirs, List<String> wanted) {
            var first = new TreeMap<>(theirs);
            while (first.size() > 1) first.pollLastEntry();
            super.take(from, first, wanted);
        }
    }

    static final class WantsOnlyKnown extends Base {
        @Override List<String> wanted(List<String> lacking) {
            return lacking.stream().filter(items::containsKey).toList();
        }
    }

    static final class Acknowledges extends Base {
        @Override void take(NodeId from, SortedMap<String, Item> theirs, List<String> wanted) {
            super.take(from, theirs, wanted);
            if (wanted.isEmpty() && !theirs.isEmpty()) send(from, new Sync.Items(new TreeMap<>(), List.of()));
        }
    }
}
