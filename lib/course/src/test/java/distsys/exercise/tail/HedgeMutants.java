package distsys.exercise.tail;

import distsys.algo.tail.FrontEnd;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong answers to 19-hedge. */
@Mutants(value = "19-hedge", shows = {"a read that waits", "a write that waits", "two answers", "the first server wins"})
final class HedgeMutants {

    private static final String LATE = "This answer arrived very late. What did your front end still know about its request?";
    private static final String OPEN = "Keep each request in a set until its first answer arrives, with no limit on their number or age.";

    private HedgeMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends FrontEnd {
        record Late(Request request) {}

        final Set<Integer> open = new TreeSet<>(), hedged = new TreeSet<>();

        @Override protected void ask(Request request) {
            open.add(request.id());
            send(request.first(), request);
            if (mayTwice(request)) after(patience(), timer(request));
        }

        @Override protected void hear(NodeId from, Object message) {
            if (message instanceof Late(Request request)) late(request);
            if (message instanceof Answer(Request request)) answered(from, request);
        }

        boolean mayTwice(Request request) {
            return !request.writes();
        }

        Duration patience() {
            return ms(10);
        }

        Late timer(Request request) {
            return new Late(request);
        }

        void late(Request request) {
            hedged.add(request.id());
            send(request.second(), request);
        }

        void answered(NodeId from, Request request) {
            if (!open.remove(request.id())) return;
            finish(request);
            cancel(timer(request));
            if (hedged.remove(request.id())) stop(from, request);
        }

        void stop(NodeId winner, Request request) {
            send(winner.equals(request.first()) ? request.second() : request.first(), new Cancel(request));
        }
    }

    @Mutant(value = "sends every other request to its second server first", fails = "answers", hints = {
            "To which server did this request go first? To which one should it?",
            "Send each request to request.first(). It has been chosen so that the load is even."})
    static final class Balances extends Base {
        @Override protected void ask(Request request) {
            boolean swapped = request.id() % 2 == 0;
            super.ask(swapped ? new Request(request.id(), request.writes(), request.second(), request.first()) : request);
        }
    }

    @Mutant(value = "compares numbers of requests as objects, which Java keeps for small ones only", fails = "answers", hints = {
            "It goes well for the first 127 requests. How do you compare the numbers?",
            "Two Integer objects can be equal and still not be the same object. Compare with equals, or as ints; never with ==."})
    static final class ByIdentity extends Base {
        @Override void answered(NodeId from, Request request) {
            Integer id = request.id();
            if (open.stream().anyMatch(other -> other == id)) super.answered(from, request);
        }
    }

    @Mutant(value = "takes the last answer", fails = "answers", hints = {
            "Two servers were asked. When did the first answer arrive, and when did the application get one?",
            "The first answer counts, whichever server it comes from: call finish(request) for it, and ignore the second one."})
    static final class LastAnswer extends Base {
        @Override void answered(NodeId from, Request request) {
            if (!hedged.remove(request.id())) super.answered(from, request);
        }
    }

    @Mutant(value = "gives the application both answers", fails = "answers", hints = {
            "Two servers have answered. How many answers does the application need?",
            "Remember which requests are open. The first answer closes one; ignore an answer to a request that is closed."})
    static final class Both extends Base {
        @Override void answered(NodeId from, Request request) {
            if (open.contains(request.id())) super.answered(from, request);
            else finish(request);
        }
    }

    @Mutant(value = "listens to the second server alone once it has asked it", fails = "answers", hints = {
            "The first server answered after all, and earlier than the second. What did your front end do with that answer?",
            "The first answer counts, whichever server it comes from: call finish(request) for it."})
    static final class ForgetsTheFirst extends Base {
        @Override void answered(NodeId from, Request request) {
            if (!hedged.contains(request.id()) || from.equals(request.second())) super.answered(from, request);
        }
    }

    @Mutant(value = "waits for the first server as long as it takes", fails = "hedges", hints = {
            "The read waited, and its second server was free. How could your front end have noticed that 10 ms had passed?",
            "after(ms(10), new Late(request)) comes back as a message to hear(…) after 10 ms. Set this timer for each read."})
    static final class Patient extends Base {
        @Override boolean mayTwice(Request request) {
            return false;
        }
    }

    @Mutant(value = "has one timer for all requests, which each new one starts anew", fails = "hedges", hints = {
            "Several reads were waiting at the same time. How many timers were running?",
            "Each read needs a timer of its own: put the request into its message, so that no two are equal."})
    static final class OneTimer extends Base {
        private Request last;

        @Override Late timer(Request request) {
            return new Late(null);
        }

        @Override protected void ask(Request request) {
            super.ask(request);
            if (!request.writes()) last = request;
        }

        @Override void late(Request ignored) {
            if (open.contains(last.id())) super.late(last);
        }
    }

    @Mutant(value = "hedges after 20 ms", fails = "hedges", hints = {
            "After how many milliseconds did the second server get the read?",
            "after(ms(10), new Late(request)) comes back as a message to hear(…) after 10 ms."})
    static final class TooLate extends Base {
        @Override Duration patience() {
            return ms(20);
        }
    }

    @Mutant(value = "asks the first server again", fails = "hedges", hints = {
            "The read was sent again. Which server got it?",
            "The first server is busy. Send the read to request.second()."})
    static final class SameServer extends Base {
        @Override void late(Request request) {
            hedged.add(request.id());
            send(request.first(), request);
        }
    }

    @Mutant(value = "asks both at once: the load doubles", fails = "spares", hints = {
            "How long had the first server had time to answer?",
            "Most requests are answered within a few milliseconds. Wait for 10 ms before you ask the second server."})
    static final class AtOnce extends Base {
        @Override Duration patience() {
            return ms(0);
        }
    }

    @Mutant(value = "lets the timer go on when the answer is there", fails = "spares", hints = {
            "The answer had arrived, and then the timer fired. What should stop it?",
            "On the first answer call cancel(new Late(request)): it stops the timer whose message is equal. Or check in hear(…) "
                    + "whether the request is still open."})
    static final class TimerGoesOn extends Base {
        @Override void answered(NodeId from, Request request) {
            if (!open.remove(request.id())) return;
            finish(request);
            if (hedged.remove(request.id())) stop(from, request);
        }
    }

    @Mutant(value = "asks again every 10 ms", fails = "spares", hints = {
            "Both servers have this request already. What made your front end send it once more?",
            "Ask the second server once, and set no further timer."})
    static final class AgainAndAgain extends Base {
        @Override void late(Request request) {
            super.late(request);
            after(ms(10), timer(request));
        }
    }

    @Mutant(value = "hedges writes", fails = "writes", hints = {
            "Suppose the write was \"add 10 to the account\". What has happened when both servers are done?",
            "request.writes() says which requests must not be sent twice, however long they take. Set no timer for them."})
    static final class HedgesWrites extends Base {
        @Override boolean mayTwice(Request request) {
            return true;
        }
    }

    @Mutant(value = "hedges a write that has waited for ten minutes", fails = "writes", hints = {
            "The write had waited for a long time. Does that tell you that the first server will never execute it?",
            "request.writes() says which requests must not be sent twice, however long they take. Set no timer for them."})
    static final class HedgesWritesLater extends Base {
        @Override protected void ask(Request request) {
            super.ask(request);
            if (request.writes()) after(seconds(600), timer(request));
        }
    }

    @Mutant(value = "lets the loser work", fails = "cancels", hints = {
            "One of the two servers has answered. What is the other one still doing?",
            "The parameter from says who has answered. If both servers were asked, send new Cancel(request) to the other one of "
                    + "request.first() and request.second()."})
    static final class NeverCancels extends Base {
        @Override void stop(NodeId winner, Request request) {}
    }

    @Mutant(value = "calls back the request that was answered", fails = "cancels", hints = {
            "Which server has answered, and which one got the Cancel?",
            "The parameter from says who has answered. If both servers were asked, send new Cancel(request) to the other one of "
                    + "request.first() and request.second()."})
    static final class CancelsTheWinner extends Base {
        @Override void stop(NodeId winner, Request request) {
            send(winner, new Cancel(request));
        }
    }

    @Right("sends the other server a Cancel even if it was never asked")
    static final class AlwaysCancels extends Base {
        @Override void answered(NodeId from, Request request) {
            hedged.add(request.id());
            super.answered(from, request);
        }
    }

    @Mutant(value = "takes for granted that the second server wins", fails = "cancels", hints = {
            "Which server has answered, and which one got the Cancel? Is it always the second one that wins?",
            "The parameter from says who has answered. If both servers were asked, send new Cancel(request) to the other one of "
                    + "request.first() and request.second()."})
    static final class CancelsTheFirst extends Base {
        @Override void stop(NodeId winner, Request request) {
            send(request.first(), new Cancel(request));
        }
    }

    @Mutant(value = "calls back the first request when it sends the second", fails = "cancels", hints = {
            "When did this Cancel go out? Had any server answered by then?",
            "Let both servers work until one of them answers. Only then send a Cancel, to the other one."})
    static final class MovesOn extends Base {
        @Override void late(Request request) {
            super.late(request);
            send(request.first(), new Cancel(request));
        }

        @Override void stop(NodeId winner, Request request) {}
    }

    @Mutant(value = "recognizes a second answer only among the last thousand requests", fails = "answers", hints = {LATE, OPEN})
    static final class RemembersAThousand extends Base {
        @Override void answered(NodeId from, Request request) {
            if (request.id() < asked().size() - 1_000) open.add(request.id());
            super.answered(from, request);
        }
    }

    @Mutant(value = "forgets a request that has waited for a minute", fails = "answers", hints = {LATE, OPEN})
    static final class GivesUp extends Base {
        private final Map<Integer, Duration> since = new TreeMap<>();

        @Override protected void ask(Request request) {
            since.put(request.id(), now());
            super.ask(request);
        }

        @Override void answered(NodeId from, Request request) {
            if (now().minus(since.get(request.id())).toMinutes() == 0) super.answered(from, request);
        }
    }

    @Right("sends a Cancel to both servers")
    static final class CancelsBoth extends Base {
        @Override void stop(NodeId winner, Request request) {
            super.stop(winner, request);
            send(winner, new Cancel(request));
        }
    }
}
