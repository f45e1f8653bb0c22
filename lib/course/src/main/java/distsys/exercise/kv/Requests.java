package distsys.exercise.kv;

import distsys.algo.replica.Calls.Get;
import distsys.exercise.Find;
import distsys.exercise.kv.Customer.Told;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the steps of a client's request in a run, up to a given event. A search that finds nothing returns null, and accepts null.
 * Texts are matched and not parsed, because an answer may send and log anything.
 */
final class Requests {

    /** A client's request, with its number, counted from 1. */
    record Request(String client, int number, Told told) {

        String words() {
            return "request " + number + " of " + client;
        }

        boolean isWrite() {
            return !(told.what() instanceof Get);
        }
    }

    private static final Pattern COMMITTED = Pattern.compile("text=\"committed (\\d+): ");

    private final Serving run;
    private final List<Event> events;

    Requests(Serving run, Event last) {
        this.run = run;
        events = run.trace().events().stream().takeWhile(e -> e.seq() <= last.seq()).toList();
    }

    static List<Request> of(Serving run, Customer customer) {
        String name = run.name(run.customers().indexOf(customer));
        return IntStream.range(0, customer.told().size()).mapToObj(i -> new Request(name, i + 1, customer.told().get(i))).toList();
    }

    Event first(Predicate<Event> test) {
        return Find.first(events, test);
    }

    Event lastBefore(Event end, Predicate<Event> test) {
        if (end == null) return null;
        return Find.last(events, e -> e.seq() <= end.seq() && test.test(e));
    }

    /** Where this message was sent. */
    Event origin(Event message) {
        return message != null && message.isMessage() && run.trace().has(message.cause()) ? run.trace().event(message.cause()) : null;
    }

    /** Where the reply that the client accepted was sent. */
    Event reply(Request request) {
        return origin(first(isReply(request, Kind.DELIVER)));
    }

    /** The latest copy of the request that had reached the server of this event. */
    Event arrivalBefore(Event event, Request request) {
        return lastBefore(event, isCopy(request, Kind.DELIVER).and(e -> e.node().equals(event.node())));
    }

    static Predicate<Event> isCopy(Request request, Kind kind) {
        String text = "ClientRequest(number=" + request.number() + ",";
        return e -> e.kind() == kind && e.isMessage() && e.from().name().equals(request.client()) && e.payload().startsWith(text);
    }

    static Predicate<Event> isReply(Request request, Kind kind) {
        String text = "ClientReply(number=" + request.number() + ",";
        return e -> e.kind() == kind && e.isMessage() && e.to().name().equals(request.client()) && e.payload().startsWith(text);
    }

    /** Whether a server applies a command that contains this request's call. An equal call of another request matches too. */
    static Predicate<Event> applies(Request request) {
        String quoted = Canon.text(Canon.text(request.told().what()));
        String call = quoted.substring(1, quoted.length() - 1);
        return e -> isApply(e) && e.payload().contains(call);
    }

    static boolean isApply(Event e) {
        return e.kind() == Kind.LOG && !index(e).isEmpty();
    }

    /** The index of the entry that is applied; empty for other events. */
    static String index(Event e) {
        Matcher line = COMMITTED.matcher(e.payload());
        return line.find() ? line.group(1) : "";
    }

    static boolean isElection(Event e) {
        return e.kind() == Kind.LOG && e.payload().contains("text=\"leads term ");
    }
}
