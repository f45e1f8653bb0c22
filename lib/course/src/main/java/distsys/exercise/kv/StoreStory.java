package distsys.exercise.kv;

import static distsys.exercise.kv.Requests.applies;
import static distsys.exercise.kv.Requests.index;
import static distsys.exercise.kv.Requests.isCopy;
import static distsys.exercise.kv.Requests.isReply;

import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.Put;
import distsys.exercise.Find;
import distsys.exercise.kv.Requests.Request;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells a store's failure by the requests that it concerns. The steps nearest to a failure are mostly Raft's, and explain nothing. */
final class StoreStory {

    private final Serving run;
    private final Event end;
    private final Requests steps;
    private Violation violation;

    /** @param end the event that shows the failure */
    StoreStory(Serving run, Event end, Violation violation) {
        this.run = run;
        this.end = end;
        this.violation = violation;
        steps = new Requests(run, end);
    }

    /** The request with this number got a reply of the wrong kind. */
    Violation unfit(Customer customer, int number) {
        Request request = Requests.of(run, customer).get(number - 1);
        add(steps.first(isCopy(request, Kind.SEND)), "");
        Event reply = answer(request);
        add(steps.lastBefore(reply, Requests::isElection), "");
        return violation;
    }

    /** The only client of a key read this value, in its request with this number. */
    Violation wrongValue(Customer customer, int number, String value) {
        List<Request> requests = Requests.of(run, customer).subList(0, number);
        String wanted = Customer.valueAfter(customer.told().subList(0, number));
        List<Request> writes = requests.reversed().stream().filter(Request::isWrite).toList();
        Event reply = answer(requests.getLast());
        Optional<Request> surplus = writes.stream().filter(write -> count(write, value) > count(write, wanted)).findFirst();
        Optional<Request> missing = writes.stream().filter(write -> count(write, value) < count(write, wanted)).findFirst();
        if (surplus.isEmpty()) repeatedPut(writes, reply);
        surplus.or(() -> missing).ifPresent(write -> follow(write, reply));
        missing.ifPresent(write -> add(steps.reply(write), "The read will lack the text of this write."));
        return violation;
    }

    /** No order explains the reply that this customer got at the end. */
    Violation unexplained(Customer customer) {
        Request read = Find.first(Requests.of(run, customer), one -> Duration.ofNanos(end.time()).equals(one.told().answered()));
        Event reply = read == null ? null : answer(read);
        if (reply == null) return violation;
        List<Request> writes = run.customers().stream().flatMap(one -> Requests.of(run, one).stream()).filter(Request::isWrite)
                .filter(write -> write.told().answered() != null && write.told().answered().compareTo(read.told().asked()) <= 0)
                .sorted(Comparator.comparing(write -> write.told().answered())).toList();
        if (!writes.isEmpty()) {
            Request latest = writes.getLast();
            add(steps.reply(latest), "This acknowledges " + call(latest) + ", before " + read.words() + " begins.");
            Event arrival = steps.arrivalBefore(reply, read);
            Event caughtUp = steps.lastBefore(reply, applies(latest).and(e -> e.node().equals(reply.node())));
            if (arrival != null && caughtUp != null && caughtUp.seq() > arrival.seq()) {
                add(caughtUp, "It applies " + call(latest) + " here, after the request has arrived.");
            }
        }
        repeatedPut(writes.reversed(), reply);
        Event applied = steps.lastBefore(reply, e -> Requests.isApply(e) && e.node().equals(reply.node()));
        if (applied != null) add(applied, "Entry " + index(applied) + " is the last that " + reply.node() + " applies before it replies.");
        Event election = steps.lastBefore(reply, Requests::isElection);
        if (election != null) add(election, election.node() + " is the latest server to be elected.");
        return violation;
    }

    /** The customer's last request was never answered. */
    Violation unanswered(Customer customer) {
        Request open = Requests.of(run, customer).getLast();
        Event sent = steps.first(isCopy(open, Kind.SEND));
        add(sent, "The client first sends the request here.");
        add(steps.first(isCopy(open, Kind.DELIVER)), "");
        lostReply(open);
        Event election = steps.lastBefore(end, Requests::isElection);
        if (election != null && sent != null) {
            add(election, election.node() + " is the last server to be elected.");
            Predicate<Event> atLeader = e -> e.seq() > Math.max(sent.seq(), election.seq()) && election.node().equals(e.node());
            Predicate<Event> arrives = atLeader.and(isCopy(open, Kind.DELIVER));
            Event applied = steps.lastBefore(end, atLeader.and(applies(open)));
            Event retry = steps.lastBefore(applied == null ? end : applied, arrives);
            add(steps.first(arrives), "");
            add(steps.origin(retry), "");
            add(retry, "The request reaches " + election.node() + " after its election.");
            add(applied, "It applies an entry with " + call(open) + ", but the client keeps waiting.");
        }
        return violation.overdue(open.told().asked().toNanos(), run.trace().end(), open.words() + " got no answer");
    }

    /** The customer's first request was not refused properly. */
    Violation notRefused(Customer customer) {
        Requests.of(run, customer).stream().findFirst().ifPresent(first -> {
            add(steps.first(isCopy(first, Kind.SEND)), "");
            add(steps.first(isCopy(first, Kind.DELIVER)), "There is no leader yet.");
        });
        return violation.overdue(0, Serving.WAITS[0].toNanos(), "the client's first reply should have been NotLeader(number=1)");
    }

    /** Returns the step that sent the reply at the end; null if the trace was cut off before it. */
    private Event answer(Request request) {
        if (!isReply(request, Kind.DELIVER).test(end)) return null;
        Event reply = steps.origin(end);
        add(steps.arrivalBefore(reply, request), "");
        add(reply, "This answers " + request.words() + ", " + call(request) + ".");
        add(end, "");
        return reply;
    }

    /** What became of a write before the read was answered. */
    private void follow(Request write, Event readReply) {
        Event acknowledged = steps.reply(write);
        add(acknowledged, "This acknowledges " + write.words() + ", " + call(write) + ".");
        lostReply(write);
        if (repetition(write, readReply)) return;
        add(steps.arrivalBefore(acknowledged, write), "");
        Event applied = steps.first(applies(write));
        add(applied, "An entry with this call is applied.");
        if (acknowledged == null) return;
        if (applied == null) {
            add(steps.first(e -> e.seq() > acknowledged.seq() && Requests.isElection(e)), "A new term has a leader.");
        }
        Event restart = steps.lastBefore(readReply,
                e -> e.kind() == Kind.RESTART && e.seq() > acknowledged.seq() && e.node().equals(readReply.node()));
        if (restart == null) return;
        add(restart, "");
        add(steps.first(applies(write).and(e -> e.seq() > restart.seq() && e.node().equals(restart.node()))),
                "After its restart, it applies an entry with " + call(write) + ".");
    }

    /** A repeated put leaves no second copy in the value: it erases later writes. */
    private void repeatedPut(List<Request> latestFirst, Event readReply) {
        latestFirst.stream().filter(write -> write.told().what() instanceof Put).findFirst()
                .ifPresent(put -> repetition(put, readReply));
    }

    /** Adds the first and the last entry with this call, and says whether there were two. */
    private boolean repetition(Request write, Event readReply) {
        // Two requests with equal calls rightly have an entry each.
        if (timesAsked(write.told().what()) > 1) return false;
        Event first = steps.first(applies(write));
        Event last = steps.lastBefore(readReply, applies(write).and(e -> e.node().equals(readReply.node())));
        if (first == null || last == null || index(first).equals(index(last))) return false;
        add(first, "Entry " + index(first) + " holds " + call(write) + ".");
        add(last, "Entry " + index(last) + " holds the same call as entry " + index(first) + ".");
        return true;
    }

    private long timesAsked(Call call) {
        return run.customers().stream().flatMap(customer -> customer.told().stream()).filter(told -> told.what().equals(call)).count();
    }

    private void lostReply(Request request) {
        add(steps.origin(steps.first(isReply(request, Kind.DROP))), "This reply is lost.");
    }

    /** How often the text of this write occurs in the value. */
    private static int count(Request write, String value) {
        String text = Customer.valueAfter(List.of(write.told()));
        return text.isEmpty() ? 0 : (value.length() - value.replace(text, "").length()) / text.length();
    }

    private static String call(Request request) {
        return Customer.words(request.told().what());
    }

    private void add(Event event, String remark) {
        violation = violation.because(event, remark);
    }
}
