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
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong keepers. */
@Mutants(value = "04-keeper", shows = {"a value told twice", "a value that comes while an answer is under way", "a crash after an answer",
        "a crash inside a handler"})
final class KeeperMutants {

    private KeeperMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    abstract static class Base extends Node<Talk> {
        Collection<Integer> values = stored();

        Collection<Integer> stored() {
            return new TreeSet<>(disk().read("values", List.of()));
        }

        @Override protected void receive(NodeId from, Talk msg) {
            switch (msg) {
                case Topology(int number, _) -> send(from, new TopologyOk(number));
                case Broadcast(int number, int value) -> {
                    if (values.add(value)) keep(value);
                    send(from, new BroadcastOk(number));
                }
                case Read(int number) -> send(from, new ReadOk(number, shown()));
                case Alarm(int number) -> alarm(number);
                case Gossip _, GossipOk _, Digest _ -> { }
            }
        }

        void keep(int value) {
            disk().write("values", List.copyOf(values));
            disk().sync();
        }

        List<Integer> shown() {
            return List.copyOf(values);
        }

        void alarm(int number) { }
    }

    @Mutant(value = "keeps a list: a value that is told twice is there twice", fails = "onceEach", hints = {
            "A client sent the same value twice. How many times does your node store it?",
            "Keep the values in a Set: it holds each value once, however often you add it."})
    static final class KeepsList extends Base {
        @Override Collection<Integer> stored() {
            return new ArrayList<>(disk().read("values", List.of()));
        }
    }

    @Mutant(value = "shows what is new since the last read", fails = "readsAll", hints = {
            "The value had been acknowledged, and this read lacks it. Which values does ReadOk contain?",
            "Every read returns all values, including those that an earlier read has already returned."})
    static final class ShowsNews extends Base {
        private final TreeSet<Integer> shown = new TreeSet<>();

        @Override List<Integer> shown() {
            var news = new TreeSet<>(values);
            news.removeAll(shown);
            shown.addAll(news);
            return List.copyOf(news);
        }
    }

    @Mutant(value = "takes the number of the request for a value, too", fails = "readsAll", hints = {
            "No client has sent this value. Does the number appear somewhere else in the requests?",
            "In Broadcast(int msgId, int message) only message is the value; msgId is the number of the request."})
    static final class KeepsNumbers extends Base {
        @Override protected void receive(NodeId from, Talk msg) {
            if (msg instanceof Broadcast b) {
                values.add(b.msgId());
                keep(b.msgId());
            }
            super.receive(from, msg);
        }
    }

    @Mutant(value = "does not answer Topology", fails = "readsAll", hints = {
            "Which of the three kinds of request is in the report?",
            "A single node has no use for the topology, but the client still waits for its TopologyOk."})
    static final class IgnoresTopology extends Base {
        @Override protected void receive(NodeId from, Talk msg) {
            if (!(msg instanceof Topology)) super.receive(from, msg);
        }
    }

    @Mutant(value = "syncs several values together, and remembers one client for each value", fails = "readsAll", hints = {
            "Two clients sent the same value at about the same time. How many of them did your node acknowledge?",
            "Remember every request that waits for the sync, not one for each value."})
    static final class OneClientEach extends Base {
        private record Debt(NodeId to, BroadcastOk answer) {}

        private final Map<Integer, Debt> debts = new TreeMap<>();

        @Override protected void receive(NodeId from, Talk msg) {
            if (!(msg instanceof Broadcast(int number, int value))) {
                super.receive(from, msg);
                return;
            }
            values.add(value);
            if (debts.isEmpty()) after(ms(10), new Alarm(0));
            debts.put(value, new Debt(from, new BroadcastOk(number)));
        }

        @Override void alarm(int number) {
            keep(number);
            for (Debt debt : debts.values()) send(debt.to(), debt.answer());
            debts.clear();
        }
    }

    @Mutant(value = "answers a value that it has already with nothing", fails = "readsAll", hints = {
            "Your node already knew this value. What does a client do that gets no response?",
            "Send BroadcastOk for every Broadcast, even if the value is not new. Only storing it can be left out."})
    static final class SilentWhenKnown extends Base {
        @Override protected void receive(NodeId from, Talk msg) {
            if (msg instanceof Broadcast b && values.contains(b.message())) return;
            super.receive(from, msg);
        }
    }

    @Mutant(value = "numbers its responses to reads itself", fails = "readsAll", hints = {
            "Compare msgId in the request with inReplyTo in the response. How does a client know which request a response belongs to?",
            "The inReplyTo of a response is the msgId of its request."})
    static final class OwnNumbers extends Base {
        private int answers;

        @Override protected void receive(NodeId from, Talk msg) {
            if (msg instanceof Read) send(from, new ReadOk(1_000 + answers++, shown()));
            else super.receive(from, msg);
        }
    }

    @Mutant(value = "answers a read with the list that it goes on writing into", fails = "answersStand", hints = {
            "The response changed after your node had sent it. Which list is in ReadOk?",
            "Send a copy: new ReadOk(number, List.copyOf(values))."})
    static final class LiveReference extends Base {
        private final List<Integer> list = new ArrayList<>(values);

        @Override void keep(int value) {
            list.add(value);
            super.keep(value);
        }

        @Override List<Integer> shown() {
            return list;
        }
    }

    @Mutant(value = "answers a read with a view of its list, which shows every change", fails = "answersStand", hints = {
            "The response changed after your node had sent it. Which list is in ReadOk?",
            "Send a copy: new ReadOk(number, List.copyOf(values))."})
    static final class LiveView extends Base {
        private final List<Integer> list = new ArrayList<>(values);

        @Override void keep(int value) {
            list.add(value);
            super.keep(value);
        }

        @Override List<Integer> shown() {
            return java.util.Collections.unmodifiableList(list);
        }
    }

    @Mutant(value = "keeps its values in a field only", fails = "survives", hints = {
            "After the crash your node knew none of the values. What did its new object find, and where did it look?",
            "Write the values to the disk before you acknowledge them, and read them back in start()."})
    static final class InMemory extends Base {
        @Override void keep(int value) { }
    }

    @Mutant(value = "writes and never syncs", fails = "survives", hints = {
            "Your node wrote the value, and some crashes lose it all the same. When is a write durable?",
            "Call disk().sync() after disk().write(…), before you send BroadcastOk."})
    static final class NeverSyncs extends Base {
        @Override void keep(int value) {
            disk().write("values", List.copyOf(values));
        }
    }

    @Mutant(value = "answers at once and syncs 20 ms later: a crash between loses what was promised", fails = "survives", hints = {
            "The crash came after BroadcastOk and before the next sync. What does BroadcastOk promise?",
            "You can let several values wait for one sync, but their BroadcastOk must wait, too."})
    static final class SyncsLater extends Base {
        @Override void keep(int value) {
            disk().write("values", List.copyOf(values));
            after(ms(20), new Alarm(0));
        }

        @Override void alarm(int number) {
            disk().sync();
        }
    }

    @Mutant(value = "answers, then writes and syncs, all in one handler", fails = "survives", hints = {
            "The node crashed in the middle of a handler. What had it done by then, and what had it not done yet?",
            "Write, sync, send BroadcastOk: in this order."})
    static final class AnswersFirst extends Base {
        @Override protected void receive(NodeId from, Talk msg) {
            if (msg instanceof Broadcast(int number, int value)) {
                send(from, new BroadcastOk(number));
                if (values.add(value)) keep(value);
            } else super.receive(from, msg);
        }
    }

    @Mutant(value = "syncs several values together, and confirms one that still waits when it comes again", fails = "survives", hints = {
            "Two clients sent the same value. When the second one got its BroadcastOk, was the value on the disk?",
            "A value that still waits for a sync is not safe yet: let the second BroadcastOk wait for the same sync."})
    static final class TakesWaitingForSafe extends Base {
        private record Debt(NodeId to, BroadcastOk answer) {}

        private final List<Debt> debts = new ArrayList<>();

        @Override protected void receive(NodeId from, Talk msg) {
            if (!(msg instanceof Broadcast b) || values.contains(b.message())) {
                super.receive(from, msg);
                return;
            }
            values.add(b.message());
            if (debts.isEmpty()) after(ms(10), new Alarm(0));
            debts.add(new Debt(from, new BroadcastOk(b.msgId())));
        }

        @Override void alarm(int number) {
            keep(number);
            for (Debt debt : debts) send(debt.to(), debt.answer());
            debts.clear();
        }
    }

    @Mutant(value = "syncs before it writes: each value is durable with the next one", fails = "survives", hints = {
            "Only the latest value is gone. Which writes does a sync make durable?",
            "A sync covers the writes before it: call disk().write(…) first, then disk().sync()."})
    static final class SyncsFirst extends Base {
        @Override void keep(int value) {
            disk().sync();
            disk().write("values", List.copyOf(values));
        }
    }

    @Mutant(value = "writes each value in the place of the one before", fails = "survives", hints = {
            "After the crash one value is there, and the others are gone. What is under the key on the disk?",
            "disk().write(key, …) replaces what was there: write the whole collection, or use a key for each value."})
    static final class KeepsLatest extends Base {
        @Override void keep(int value) {
            disk().write("values", List.of(value));
            disk().sync();
        }
    }

    @Mutant(value = "has a key for each value, and counts them from 0 again after a crash", fails = "survives", hints = {
            "The values survived the first crash, but not the second. Which keys does your node use after a restart?",
            "After a restart, go on after the last key on the disk, or use the value itself in the key."})
    static final class CountsFromZero extends Base {
        private int next;

        @Override Collection<Integer> stored() {
            var found = new TreeSet<Integer>();
            for (String key : disk().keys()) found.add(disk().read(key, 0));
            return found;
        }

        @Override void keep(int value) {
            disk().write("value" + next++, value);
            disk().sync();
        }
    }

    @Mutant(value = "does not look at its disk when it starts", fails = "survives", hints = {
            "After the crash your node knew none of the values. What did its new object find, and where did it look?",
            "Write the values to the disk before you acknowledge them, and read them back in start()."})
    static final class NeverReads extends Base {
        @Override Collection<Integer> stored() {
            return new TreeSet<>();
        }
    }

    @Mutant(value = "answers every read with the same list, which it fills again each time", fails = "answersStand", hints = {
            "The response changed after your node had sent it. Which list is in ReadOk?",
            "Send a copy: new ReadOk(number, List.copyOf(values))."})
    static final class ReusesList extends Base {
        private final List<Integer> list = new ArrayList<>();

        @Override List<Integer> shown() {
            list.clear();
            list.addAll(values);
            return list;
        }
    }

    @Mutant(value = "takes -1 for the end of the stored values", fails = "survives", hints = {
            "Which values were acknowledged before the crash, and which of them does your node find when it starts again?",
            "Every int can be a value, so none of them can mean \"nothing here\". Store a list, or look at disk().keys()."})
    static final class MinusOneEnds extends Base {
        @Override Collection<Integer> stored() {
            var found = new TreeSet<Integer>();
            for (int i = 0; disk().read("value" + i, -1) != -1; i++) found.add(disk().read("value" + i, -1));
            return found;
        }

        @Override void keep(int value) {
            disk().write("value" + (values.size() - 1), value);
            disk().sync();
        }
    }

    @Mutant(value = "finds repeats with a set that is empty after a restart", fails = "survives", hints = {
            "A client sent this value before the crash and again after it. How does your node tell that it already has it?",
            "Restore every field in start(), or keep the values in one Set and nowhere else."})
    static final class TwiceAfterRestart extends Base {
        private final List<Integer> list = new ArrayList<>(disk().read("list", List.of()));

        @Override void keep(int value) {
            list.add(value);
            disk().write("list", List.copyOf(list));
            disk().sync();
        }

        @Override List<Integer> shown() {
            return List.copyOf(list);
        }
    }

    @Mutant(value = "writes a value and the number of values under two keys, and syncs several together", fails = "survives", hints = {
            "No client has sent this value. What was on the disk after the crash, and what did your node make of it?",
            "A crash before the sync can keep one write and lose another. Write everything under one key, or sync in between."})
    static final class TornWrite extends Base {
        private record Debt(NodeId to, BroadcastOk answer) {}

        private final List<Debt> debts = new ArrayList<>();

        @Override Collection<Integer> stored() {
            var found = new TreeSet<Integer>();
            for (int i = 0; i < disk().read("count", 0); i++) found.add(disk().read("value" + i, 0));
            return found;
        }

        @Override protected void receive(NodeId from, Talk msg) {
            if (!(msg instanceof Broadcast(int number, int value))) {
                super.receive(from, msg);
                return;
            }
            if (values.add(value)) {
                int count = disk().read("count", 0);
                disk().write("value" + count, value);
                disk().write("count", count + 1);
            }
            if (debts.isEmpty()) after(ms(20), new Alarm(0));
            debts.add(new Debt(from, new BroadcastOk(number)));
        }

        @Override void alarm(int number) {
            disk().sync();
            for (Debt debt : debts) send(debt.to(), debt.answer());
            debts.clear();
        }
    }

    @Mutant(value = "writes at most 1,024 values to the disk", fails = "survives", hints = {
            "Compare the number of values that were acknowledged with the number that the read returns. Where does the limit come from?",
            "There may be any number of values. Write all of them: disk().write(\"values\", List.copyOf(values))."})
    static final class KeepsAThousand extends Base {
        @Override void keep(int value) {
            disk().write("values", values.stream().limit(1_024).toList());
            disk().sync();
        }
    }

    @Mutant(value = "does not acknowledge a value that it found on its disk", fails = "survives", hints = {
            "Your node had this value before it crashed. What does it do when a client sends it again?",
            "The first acknowledgement may never have left. Send BroadcastOk for every Broadcast."})
    static final class SilentWhenRecovered extends Base {
        private final List<Integer> recovered = List.copyOf(values);

        @Override protected void receive(NodeId from, Talk msg) {
            if (!(msg instanceof Broadcast(_, int value) && recovered.contains(value))) super.receive(from, msg);
        }
    }

    @Mutant(value = "every 64 values, empties its log before it writes the snapshot", fails = "survives", hints = {
            "Your node crashed between two syncs of one handler. What was on the disk at that moment?",
            "Never delete the old copy of a value before the new copy has been synced."})
    static final class CompactsInPlace extends Base {
        @Override Collection<Integer> stored() {
            Collection<Integer> found = super.stored();
            found.addAll(disk().read("log", List.of()));
            return found;
        }

        @Override void keep(int value) {
            var log = new ArrayList<>(disk().read("log", List.<Integer>of()));
            log.add(value);
            disk().write("log", log.size() < 64 ? List.copyOf(log) : List.of());
            disk().sync();
            if (log.size() == 64) super.keep(value);
        }
    }

    @Right("writes each value under a key of its own, and syncs and acknowledges several together")
    static final class GroupCommit extends Base {
        private record Debt(NodeId to, BroadcastOk answer) {}

        private final List<Debt> debts = new ArrayList<>();

        @Override Collection<Integer> stored() {
            return new TreeSet<>(disk().keys().stream().map(Integer::valueOf).toList());
        }

        @Override protected void receive(NodeId from, Talk msg) {
            if (!(msg instanceof Broadcast(int number, int value))) {
                super.receive(from, msg);
                return;
            }
            if (values.add(value)) disk().write(Integer.toString(value), true);
            if (debts.isEmpty()) after(ms(50), new Alarm(0));
            debts.add(new Debt(from, new BroadcastOk(number)));
        }

        @Override void alarm(int number) {
            disk().sync();
            for (Debt debt : debts) send(debt.to(), debt.answer());
            debts.clear();
        }
    }
}
