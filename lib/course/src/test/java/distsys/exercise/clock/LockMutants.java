package distsys.exercise.clock;

import distsys.algo.clock.LamportClock;
import distsys.algo.clock.Lock;
import distsys.algo.clock.LogicalClock;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** Wrong locks. */
@Mutants(value = "15-lock", shows = {"concurrent requests", "equal stamps", "a process waits for another", "an entry after another"})
final class LockMutants {

    private LockMutants() {}

    sealed interface Msg {
        long stamp();
    }
    record Request(long stamp) implements Msg {}
    record Acknowledge(long stamp) implements Msg {}
    record Release(long stamp) implements Msg {}
    record Asked(long stamp, NodeId by) {}

    /** The reference, with the seams at which the mutants differ; a test says that it makes the same traces. */
    static class Base extends Lock<Msg> {
        LogicalClock clock = clock();
        final List<Asked> queue = new ArrayList<>();
        final TreeMap<NodeId, Long> heard = new TreeMap<>();

        LogicalClock clock() {
            return new LamportClock();
        }

        Comparator<Asked> order() {
            return Comparator.comparingLong(Asked::stamp).thenComparing(Asked::by);
        }

        @Override protected void request() {
            long stamp = clock.tick();
            queue.add(new Asked(stamp, id()));
            tellAll(new Request(stamp));
        }

        @Override protected void release() {
            queue.removeIf(asked -> asked.by().equals(id()));
            tellAll(new Release(clock.tick()));
        }

        @Override protected void message(NodeId from, Msg msg) {
            clock.receive(msg.stamp());
            heard.merge(from, msg.stamp(), Math::max);
            switch (msg) {
                case Request(long stamp) -> asked(stamp, from);
                case Acknowledge(long stamp) -> { }
                case Release(long stamp) -> released(from);
            }
            if (looks(msg) && waiting() && isOurs()) enter();
        }

        boolean looks(Msg after) {
            return true;
        }

        void asked(long stamp, NodeId from) {
            queue.add(new Asked(stamp, from));
            acknowledge(from);
        }

        void acknowledge(NodeId from) {
            send(from, new Acknowledge(clock.tick()));
        }

        void released(NodeId from) {
            queue.removeIf(asked -> asked.by().equals(from));
        }

        boolean isOurs() {
            return isFirst() && hasHeard();
        }

        Asked first() {
            return queue.stream().min(order()).orElseThrow();
        }

        boolean isFirst() {
            return first().by().equals(id());
        }

        boolean hasHeard() {
            return peers().stream().allMatch(this::isLater);
        }

        boolean isLater(NodeId peer) {
            return order().compare(new Asked(heard.getOrDefault(peer, 0L), peer), first()) > 0;
        }

        void tellAll(Msg msg) {
            for (NodeId peer : peers()) send(peer, msg);
        }
    }

    @Mutant(value = "equal stamps are ordered by arrival", fails = "exclusive", hints = {
            "Two requests have equal stamps. Do all processes agree on which of them is first?",
            "Order the queue by stamp, and equal stamps by process. Arrival times differ from process to process."})
    static final class TiesByArrival extends Base {
        @Override Comparator<Asked> order() {
            return Comparator.comparingLong(Asked::stamp);
        }
    }

    @Mutant(value = "compares two Longs with != to find equal stamps", fails = "exclusive", hints = {
            "Look at the stamps of the two requests. How large are they, and how does your code compare them?",
            "Above 127, equal Longs are different objects, so == and != do not find a tie. Compare longs, or use equals(…)."})
    static final class BoxedStamps extends Base {
        @Override Comparator<Asked> order() {
            return (a, b) -> {
                Long one = a.stamp(), other = b.stamp();
                return one != other ? one.compareTo(other) : a.by().compareTo(b.by());
            };
        }
    }

    @Mutant(value = "enters after hearing something later from anyone", fails = "exclusive", hints = {
            "Look at the second entry. From which process had its owner not heard yet?",
            "Rule 5: enter when your request is the first in your queue *and* every other process has sent you something with a "
                    + "later stamp."})
    static final class HeardFromAny extends Base {
        @Override boolean hasHeard() {
            return peers().stream().anyMatch(this::isLater);
        }
    }

    /** No run that is drawn has two processes only: trying every order finds it. */
    @Mutant(value = "between two it takes the first place in the queue for enough", fails = "exclusive", hints = {
            "Look at the second entry. From which process had its owner not heard yet?",
            "Rule 5: enter when your request is the first in your queue *and* every other process has sent you something with a "
                    + "later stamp."})
    static final class RightAmongMany extends Base {
        @Override boolean hasHeard() {
            return peers().size() == 1 || super.hasHeard();
        }
    }

    @Mutant(value = "enters as soon as its request is the first it knows of", fails = "exclusive", hints = {
            "Look at the second entry. From which process had its owner not heard yet?",
            "Rule 5: enter when your request is the first in your queue *and* every other process has sent you something with a "
                    + "later stamp."})
    static final class HearsNobody extends Base {
        @Override boolean hasHeard() {
            return true;
        }
    }

    @Mutant(value = "enters when everybody answered, wherever its request stands", fails = "exclusive", hints = {
            "The process had heard from all the others. Was its request the first in its queue?",
            "Rule 5: enter when your request is the first in your queue *and* every other process has sent you something with a "
                    + "later stamp."})
    static final class AnswersSuffice extends Base {
        @Override boolean isOurs() {
            return peers().stream().allMatch(peer -> heard.getOrDefault(peer, 0L) > ours());
        }

        private long ours() {
            return queue.stream().filter(a -> a.by().equals(id())).mapToLong(Asked::stamp).findFirst().orElseThrow();
        }
    }

    @Mutant(value = "anything heard counts, not only what is stamped later", fails = "exclusive", hints = {
            "The process had heard from all the others. Was what it heard sent before or after its request arrived there?",
            "An old message proves nothing: an earlier request can still be behind it. Rule 5: enter when your request is the "
                    + "first in your queue *and* every other process has sent you something with a later stamp."})
    static final class AnythingHeard extends Base {
        @Override boolean isLater(NodeId peer) {
            return heard.containsKey(peer);
        }
    }

    @Mutant(value = "a release leaves the own request in the own queue", fails = "exclusive", hints = {
            "The process had been inside before. What was left of that request in its own queue?",
            "A release takes one request out of every queue, the owner's own queue included: the request of the process that has "
                    + "left."})
    static final class KeepsOwnRequest extends Base {
        @Override protected void release() {
            tellAll(new Release(clock.tick()));
        }
    }

    @Mutant(value = "a release empties the queue", fails = "exclusive", hints = {
            "One process left, and others were still waiting. What became of their requests in your queue?",
            "A release takes one request out of every queue, the owner's own queue included: the request of the process that has "
                    + "left."})
    static final class ReleaseEmpties extends Base {
        @Override void released(NodeId from) {
            queue.removeIf(asked -> !asked.by().equals(id()));
        }
    }

    /** No stay is longer than 15 ms, so this is never wrong here. */
    @Mutant(value = "tells the others when it enters, and they wait for 15 ms instead of for a release", fails = "informed", hints = {
            "How did the process know that the resource was free? Which message said so?",
            "Waiting for some time is no proof: a stay can last longer. Send the release when the owner leaves, and remove its "
                    + "request only when that arrives."})
    static final class CountsOnTime extends Base {
        private final List<NodeId> inside = new ArrayList<>();

        @Override protected void release() {
            remove(id());
        }

        @Override protected void message(NodeId from, Msg msg) {
            boolean waited = waiting();
            super.message(from, msg);
            if (waited && !waiting()) tellAll(new Release(clock.tick()));
        }

        @Override void released(NodeId from) {
            if (from.equals(id())) {
                remove(inside.removeFirst());
                return;
            }
            inside.add(from);
            after(ms(16), new Release(0));
        }

        private void remove(NodeId owner) {
            queue.remove(queue.stream().filter(asked -> asked.by().equals(owner)).min(order()).orElseThrow());
        }
    }

    @Mutant(value = "one flag for all processes, in a static field", fails = "informed")
    static final class SharedFlag extends Lock<Object> {
        private static boolean taken;

        private record Look() {}

        @Override protected void request() {
            message(id(), new Look());
        }

        @Override protected void release() {
            taken = false;
        }

        @Override protected void message(NodeId from, Object msg) {
            if (taken) {
                after(ms(1), new Look());
                return;
            }
            taken = true;
            enter();
        }
    }

    @Mutant(value = "waits 30 ms instead of for answers", fails = "exclusive", hints = {
            "The process waited for some time before it entered. Which delay would have been too long for it?",
            "No waiting time is long enough. Rule 5: enter when your request is the first in your queue *and* every other process "
                    + "has sent you something with a later stamp."})
    static final class WaitsForTime extends Lock<Object> {
        private record Waited() {}

        private final LogicalClock clock = new LamportClock();
        private final List<Asked> queue = new ArrayList<>();
        private boolean waited;

        @Override protected void request() {
            long stamp = clock.tick();
            queue.add(new Asked(stamp, id()));
            broadcast(new Request(stamp));
            waited = false;
            after(ms(30), new Waited());
        }

        @Override protected void release() {
            queue.removeIf(asked -> asked.by().equals(id()));
            broadcast(new Release(clock.tick()));
        }

        @Override protected void message(NodeId from, Object msg) {
            if (msg instanceof Msg m) clock.receive(m.stamp());
            switch (msg) {
                case Request(long stamp) -> queue.add(new Asked(stamp, from));
                case Release _ -> queue.removeIf(asked -> asked.by().equals(from));
                default -> waited = true;
            }
            if (waiting() && waited && queue.stream().min(Comparator.comparingLong(Asked::stamp).thenComparing(Asked::by)).orElseThrow()
                    .by().equals(id())) enter();
        }
    }

    @Mutant(value = "the first process grants requests as they arrive", fails = "inOrder", hints = {
            "Which request happened before the other? And which of them did your processes hear of first?",
            "Requests arrive in any order, even at a single process that hands out turns. Sort them by the stamps of a Lamport clock."})
    static final class Coordinator extends Base {
        private final List<NodeId> line = new ArrayList<>();
        private boolean granted;

        @Override protected void request() {
            if (id().index() == 0) line.add(id());
            tellAll(new Request(clock.tick()));
            serve();
        }

        @Override protected void release() {
            if (id().index() == 0) granted = false; else send(members().getFirst(), new Release(clock.tick()));
            serve();
        }

        @Override protected void message(NodeId from, Msg msg) {
            clock.receive(msg.stamp());
            switch (msg) {
                case Request _ -> line.add(from);
                case Release _ -> granted = false;
                case Acknowledge _ -> enter();
            }
            serve();
        }

        private void serve() {
            if (id().index() > 0 || granted || line.isEmpty()) return;
            granted = true;
            NodeId next = line.removeFirst();
            if (next.equals(id())) enter(); else send(next, new Acknowledge(clock.tick()));
        }
    }

    @Mutant(value = "the clock passes over what it receives", fails = "inOrder", hints = {
            "The later request carries a smaller stamp. What should its process have done with its clock when it heard of the "
                    + "earlier one?",
            "On every arrival, set the clock to one more than the larger of its own time and the message's stamp."})
    static final class DeafClock extends Base {
        @Override LogicalClock clock() {
            return new LamportClockMutants.PassesOver();
        }
    }

    @Mutant(value = "the clock counts arrivals, and only an acknowledgement is stamped later than its cause", fails = "inOrder", hints = {
            "The later request carries a smaller stamp. What should its process have done with its clock when it heard of the "
                    + "earlier one?",
            "On every arrival, set the clock to one more than the larger of its own time and the message's stamp."})
    static final class CountsArrivals extends Base {
        @Override LogicalClock clock() {
            return new LamportClockMutants.PassesOver();
        }

        @Override void acknowledge(NodeId from) {
            send(from, new Acknowledge(Math.max(clock.tick(), heard.get(from) + 1)));
        }
    }

    @Mutant(value = "a release goes to one process only", fails = "served", hints = {
            "One process has left, and another still waits. Has it been told?",
            "A release goes to all the other processes: each of them has the request in its queue."})
    static final class ReleaseToOne extends Base {
        @Override protected void release() {
            queue.removeIf(asked -> asked.by().equals(id()));
            send(peers().getFirst(), new Release(clock.tick()));
        }
    }

    @Mutant(value = "a request is not acknowledged while another is in the queue", fails = "served", hints = {
            "A process waits for a later stamp from every other one. Which of them has never answered its request?",
            "Acknowledge every request when it arrives, whatever is in your queue."})
    static final class OneAtATime extends Base {
        @Override void acknowledge(NodeId from) {
            if (queue.size() == 1) super.acknowledge(from);
        }
    }

    @Mutant(value = "looks only after an acknowledgement", fails = "served", hints = {
            "Nothing is on its way any more, and the process still waits. What must hold before it enters, and when does your code "
                    + "check that?",
            "Any message can make rule 5 hold, a release above all. Check it after every message."})
    static final class LooksSeldom extends Base {
        @Override boolean looks(Msg after) {
            return after instanceof Acknowledge;
        }
    }

    @Mutant(value = "acknowledges to everybody", fails = "cost", hints = {
            "An entry costs N − 1 requests, N − 1 acknowledgements and N − 1 releases. Which of your messages are not among these?",
            "An acknowledgement goes only to the process that made the request."})
    static final class AcknowledgesToAll extends Base {
        @Override void acknowledge(NodeId from) {
            tellAll(new Acknowledge(clock.tick()));
        }
    }

    @Mutant(value = "announces every entry", fails = "cost", hints = {
            "An entry costs N − 1 requests, N − 1 acknowledgements and N − 1 releases. Which of your messages are not among these?",
            "Nobody has to hear that a process has entered. Leave that message out."})
    static final class Announces extends Base {
        @Override protected void message(NodeId from, Msg msg) {
            boolean waited = waiting();
            super.message(from, msg);
            if (waited && !waiting()) tellAll(new Acknowledge(clock.tick()));
        }
    }

    @Mutant(value = "notes in the bits of a long which processes have sent a later stamp", fails = "exclusive", hints = {
            "Look at the second entry. From which process had its owner not heard yet, and what is that process's number?",
            "There can be more processes than a long has bits. Keep what you have heard in a map or a set."})
    static final class HeardBits extends Base {
        @Override boolean hasHeard() {
            long missing = 0;
            for (NodeId peer : peers()) missing |= 1L << peer.index();
            for (NodeId peer : peers()) if (isLater(peer)) missing &= ~(1L << peer.index());
            return missing == 0;
        }
    }

    @Mutant(value = "enters after waiting for a minute", fails = "exclusive", hints = {
            "Look at how long the second process had waited. What made it enter?",
            "An owner or a message can take any length of time. Only rule 5 lets a process enter, never a timeout."})
    static final class LosesPatience extends Base {
        private static final Msg TIMEOUT = new Acknowledge(-1);
        private long asked;

        @Override protected void request() {
            super.request();
            asked = now().toSeconds();
            after(ms(60_000), TIMEOUT);
        }

        @Override protected void message(NodeId from, Msg msg) {
            if (!msg.equals(TIMEOUT)) super.message(from, msg);
            else if (now().toSeconds() - asked >= 60) enter();
            if (!waiting()) cancel(TIMEOUT);
        }
    }

    @Mutant(value = "ignores a request when sixteen are in its queue", fails = "exclusive", hints = {
            "How many processes were waiting at the same time? What does your code do with the last requests?",
            "Every process can be waiting at the same time. Queue and acknowledge every request."})
    static final class ShortQueue extends Base {
        @Override void asked(long stamp, NodeId from) {
            if (queue.size() < 16) super.asked(stamp, from);
        }
    }

    @Mutant(value = "orders its queue by ten times the stamp plus the number of the process", fails = "exclusive", hints = {
            "Look at the stamps of the two requests, and at the numbers of their processes. Which request does your queue put first?",
            "Do not pack both into one number: there can be any number of processes. Compare the stamps, and only then the processes."})
    static final class PackedOrder extends Base {
        @Override Asked first() {
            return queue.stream().min(Comparator.comparingLong(asked -> 10 * asked.stamp() + asked.by().index())).orElseThrow();
        }
    }
}
