package distsys.exercise.chain;

import distsys.algo.chain.ChainServer;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Wrong answers to 59b-chain-repair. */
@Mutants(value = "59b-chain-repair", shows = {"a single survivor", "several crashes"})
final class ChainRepairMutants {

    private ChainRepairMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends ChainServer {
        final Map<String, Integer> data = new TreeMap<>();
        final List<Update> sent = new ArrayList<>();
        int last, acked;

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Write w -> apply(new Update(last + 1, from, w.request(), w.key(), w.value()));
                case Read r -> send(from, new Reply(r.request(), data.getOrDefault(r.key(), 0)));
                case Update u -> update(from, u);
                case Ack ack -> acknowledge(ack.seq());
                case NewChain news -> repair(news.servers());
                default -> throw new IllegalArgumentException("a server does not understand " + message);
            }
        }

        void update(NodeId from, Update u) {
            if (u.seq() > last) apply(u);
        }

        void apply(Update u) {
            data.put(u.key(), u.value());
            last = u.seq();
            if (isTail()) {
                reply(u);
                acknowledge(last);
            } else {
                sent.add(u);
                forward(u);
            }
        }

        void forward(Update u) {
            send(successor(), u);
        }

        void reply(Update u) {
            send(u.client(), new Reply(u.request(), u.value()));
        }

        void acknowledge(int seq) {
            acked = Math.max(acked, seq);
            sent.removeIf(u -> u.seq() <= seq);
            if (!isHead()) send(predecessor(), new Ack(seq));
        }

        void repair(List<NodeId> servers) {
            chain = servers;
            if (isTail()) {
                finish();
            } else {
                resend();
                ackAgain();
            }
        }

        void finish() {
            sent.forEach(this::reply);
            acknowledge(last);
        }

        void resend() {
            sent.forEach(this::forward);
        }

        void ackAgain() {
            acknowledge(acked);
        }
    }

    @Mutant(value = "replies to its pending writes although it is not the tail", fails = "linearizable", hints = {
            "A client got its reply, and a later read missed the write. Which server sent the reply, and which answered the read?",
            "Only the tail may reply: reads do not see a write before it gets there."})
    static final class RepliesEarly extends Base {
        @Override void resend() {
            sent.forEach(this::reply);
            super.resend();
        }
    }

    @Mutant(value = "undoes its pending writes when it becomes the tail", fails = "linearizable", hints = {
            "The new tail had no Ack for this write. Does that prove that the old tail had not replied?",
            "A new tail keeps everything that it has applied, and replies to the writes in its sent list."})
    static final class RollsBack extends Base {
        private final Map<Integer, Integer> overwritten = new TreeMap<>();

        @Override void apply(Update u) {
            overwritten.put(u.seq(), data.getOrDefault(u.key(), 0));
            super.apply(u);
        }

        @Override void finish() {
            sent.reversed().forEach(u -> data.put(u.key(), overwritten.get(u.seq())));
            acknowledge(last);
        }
    }

    @Mutant(value = "replies to a write with the key's current value", fails = "linearizable", hints = {
            "What happened to this key between the write and its reply?",
            "Reply with the value in the update, not the one in your data."})
    static final class RepliesCurrentValue extends Base {
        @Override void reply(Update u) {
            send(u.client(), new Reply(u.request(), data.get(u.key())));
        }
    }

    @Mutant(value = "applies every update that arrives", fails = "linearizable", hints = {
            "A key went back to an older value. How often did that update reach the server?",
            "After a repair, an update can arrive twice. Ignore it unless its seq is greater than last."})
    static final class TakesRepeats extends Base {
        @Override void update(NodeId from, Update u) {
            apply(u);
        }
    }

    @Mutant(value = "ignores removed servers, but applies a resent update again", fails = "linearizable", hints = {
            "A key went back to an older value. How often did that update reach the server?",
            "After a repair, an update can arrive twice. Ignore it unless its seq is greater than last."})
    static final class TakesRepeatsOfTheLiving extends Base {
        @Override void update(NodeId from, Update u) {
            if (!chain.contains(from)) return;
            if (u.seq() > last) apply(u);
            else data.put(u.key(), u.value());
        }
    }

    @Mutant(value = "does not resend to a new successor", fails = "replies", hints = {
            "This update went to a server that crashed. Which server still has it?",
            "Send a new successor your whole sent list, oldest first, before any new update."})
    static final class NoResend extends Base {
        @Override void resend() {}
    }

    @Mutant(value = "resends the newest update first", fails = "replies", hints = {
            "In which order did the resent updates arrive, and what did their receiver do with the older ones?",
            "Send a new successor your whole sent list, oldest first, before any new update."})
    static final class NewestFirst extends Base {
        @Override void resend() {
            sent.reversed().forEach(this::forward);
        }
    }

    @Mutant(value = "becomes the tail without replying to its pending writes", fails = "replies", hints = {
            "The tail crashed before it could reply to this write. Which server has taken over its job?",
            "A new tail replies to every write in its sent list."})
    static final class SilentTail extends Base {
        @Override void finish() {
            acknowledge(last);
        }
    }

    @Mutant(value = "numbers from 1 again when it becomes the head", fails = "replies", hints = {
            "Which number did the new head give this write, and what did its successor make of that?",
            "A new head continues from the last update that it has applied."})
    static final class CountsAgain extends Base {
        @Override void repair(List<NodeId> servers) {
            if (!isHead() && servers.getFirst().equals(id())) last = 0;
            super.repair(servers);
        }
    }

    @Mutant(value = "empties its sent list when it becomes the head", fails = "replies", hints = {
            "Two servers crashed. What was in the new head's sent list when the second one did?",
            "An update leaves the sent list only when the tail has it."})
    static final class NewHeadForgets extends Base {
        @Override void repair(List<NodeId> servers) {
            boolean wasHead = isHead();
            super.repair(servers);
            if (isHead() && !wasHead) sent.clear();
        }
    }

    @Mutant(value = "empties its sent list once it has resent it", fails = "replies", hints = {
            "A second server crashed during the repair. What was left to resend?",
            "An update leaves the sent list only when the tail has it."})
    static final class ForgetsAfterResend extends Base {
        @Override void resend() {
            super.resend();
            sent.clear();
        }
    }

    @Mutant(value = "drops updates from a predecessor that it does not know of yet", fails = "replies", hints = {
            "Which arrived first: the resent update, or the NewChain that names its sender as the predecessor?",
            "Judge an update by its seq, not by its sender."})
    static final class OnlyFromPredecessor extends Base {
        @Override void update(NodeId from, Update u) {
            if (from.equals(predecessor())) super.update(from, u);
        }
    }

    @Mutant(value = "does nothing about its successor if it has also become the head", fails = "replies", hints = {
            "How many servers did this NewChain remove?",
            "One NewChain can change both of your neighbours. Handle each side on its own."})
    static final class OneChangeAtATime extends Base {
        @Override void repair(List<NodeId> servers) {
            if (!isHead() && servers.getFirst().equals(id())) chain = servers;
            else super.repair(servers);
        }
    }

    @Mutant(value = "resends at most 256 updates", fails = "replies", hints = {
            "How many updates were pending, and how many did the new successor get?",
            "Send a new successor your whole sent list, oldest first, before any new update."})
    static final class ResendsSome extends Base {
        @Override void resend() {
            sent.stream().limit(256).forEach(this::forward);
        }
    }

    @Mutant(value = "acknowledges all that it has applied after a repair", fails = "honest", hints = {
            "This server had the update. Did it know that the tail had it?",
            "Unless you are the tail, repeat only the highest Ack that you have received."})
    static final class AcksWhatItHas extends Base {
        @Override void ackAgain() {
            if (!isHead()) send(predecessor(), new Ack(last));
        }
    }

    @Mutant(value = "acknowledges an update because it arrives twice", fails = "honest", hints = {
            "This update had reached the server before. Did the server know that the tail had it?",
            "Unless you are the tail, repeat only the highest Ack that you have received."})
    static final class AcksRepeats extends Base {
        @Override void update(NodeId from, Update u) {
            if (u.seq() > last) apply(u);
            else send(from, new Ack(u.seq()));
        }
    }

    @Mutant(value = "tells a new predecessor nothing unless it is the tail", fails = "drains", hints = {
            "The tail acknowledged this update. How far did the Ack get?",
            "A crashed server can swallow an Ack, too. Repeat your highest one to a new predecessor."})
    static final class NoAckAgain extends Base {
        @Override void ackAgain() {}
    }

    @Mutant(value = "repeats the latest Ack instead of the highest", fails = "drains", hints = {
            "The tail acknowledged this update. Which Ack was repeated after the last crash, and where did it come from?",
            "A crashed server's old Ack can arrive after a newer one. Repeat your highest one to a new predecessor."})
    static final class LatestAck extends Base {
        @Override void acknowledge(int seq) {
            super.acknowledge(seq);
            acked = seq;
        }

        @Override void finish() {
            if (sent.isEmpty()) ackAgain();
            else super.finish();
        }
    }

    @Mutant(value = "tells a new predecessor nothing if its successor has changed too", fails = "drains", hints = {
            "The tail acknowledged this update. How far did the Ack get, and how many servers did the NewChain remove?",
            "One NewChain can change both of your neighbours. Handle each side on its own."})
    static final class OneSideOnly extends Base {
        @Override void repair(List<NodeId> servers) {
            NodeId before = successor();
            chain = servers;
            if (isTail()) finish();
            else if (!successor().equals(before)) resend();
            else ackAgain();
        }
    }

    @Mutant(value = "drops an Ack from a successor that it does not know of yet", fails = "drains", hints = {
            "Which arrived first: the Ack, or the NewChain that names its sender as the successor?",
            "An Ack is true whichever server sends it. Judge it by its seq, not by its sender."})
    static final class OnlyFromSuccessor extends Base {
        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Ack) || from.equals(successor())) super.receive(from, message);
        }
    }

    @Mutant(value = "repeats its Ack only when an update arrives twice", fails = "drains", hints = {
            "The tail acknowledged this update. To which server was the Ack sent?",
            "Until the NewChain arrives, your Acks go to a crashed server. Repeat your highest one to a new predecessor."})
    static final class AcksOnlyRepeats extends Base {
        @Override void update(NodeId from, Update u) {
            if (u.seq() > last) apply(u);
            else send(from, new Ack(acked));
        }

        @Override void finish() {
            if (!sent.isEmpty()) super.finish();
        }

        @Override void ackAgain() {}
    }

    @Mutant(value = "becomes the tail without acknowledging its pending updates", fails = "drains", hints = {
            "The update is at the tail now. How would the servers before it find out?",
            "A new tail acknowledges everything that it has applied."})
    static final class NewTailNoAck extends Base {
        @Override void finish() {
            sent.forEach(this::reply);
            sent.clear();
            acknowledge(acked);
        }
    }

    @Mutant(value = "keeps every update, and resends them all", fails = "drains", hints = {
            "The tail had acknowledged this update. Why did the server still have it?",
            "Resend only the sent list, and let each Ack shorten it."})
    static final class ResendsEverything extends Base {
        private final List<Update> all = new ArrayList<>();

        @Override void apply(Update u) {
            all.add(u);
            super.apply(u);
        }

        @Override void resend() {
            all.forEach(this::forward);
        }
    }

    @Right("as in the paper, a server waits to hear what its new successor has, and sends only the rest")
    static final class Handshake extends Base {
        private final Map<NodeId, Integer> has = new TreeMap<>();
        private NodeId linked = successor();

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Have have) {
                has.put(from, have.seq());
                resend();
            } else {
                super.receive(from, message);
            }
        }

        @Override void update(NodeId from, Update u) {
            if (from.equals(predecessor())) apply(u);
        }

        @Override void forward(Update u) {
            if (successor().equals(linked)) super.forward(u);
        }

        @Override void repair(List<NodeId> servers) {
            NodeId before = predecessor();
            super.repair(servers);
            if (!isHead() && !predecessor().equals(before)) send(predecessor(), new Have(last));
        }

        @Override void resend() {
            if (isTail() || successor().equals(linked) || !has.containsKey(successor())) return;
            linked = successor();
            sent.stream().filter(u -> u.seq() > has.get(linked)).forEach(this::forward);
        }
    }

    @Right("resends on a timer until an Ack comes, refuses gaps and strangers, and answers a repeat with its highest Ack")
    static final class Retransmits extends Base {
        private record Again() {}

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Write && !isHead() || message instanceof Read && !isTail()) return;
            if (message instanceof Again) sent.forEach(this::forward);
            else super.receive(from, message);
        }

        @Override void forward(Update u) {
            super.forward(u);
            after(ms(100), new Again());
        }

        @Override void update(NodeId from, Update u) {
            if (!from.equals(predecessor())) return;
            if (u.seq() == last + 1) apply(u);
            else send(from, new Ack(acked));
        }

        @Override void resend() {}

        @Override void ackAgain() {}
    }
}
