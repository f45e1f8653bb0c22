package distsys.trace;

import distsys.model.NodeId;
import distsys.trace.Operation.Outcome;
import distsys.trace.hidden.ContentMarks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The history in a trace: every call of a client's script is an operation. The request {@code Put(key="x", value=1)} is the
 * function {@code put} of {@code ["x", 1]}; the answer {@code Value(value=1)} is {@code 1}. A call whose answer did not come in time
 * may have taken effect: its outcome is {@link Outcome#INFO}.
 *
 * <p>A client that numbers its requests so that they take effect once, as Raft's do, calls {@code ClientRequest(3, Put("x", 1))}: that is a
 * {@code put}, too. However often it is sent, and to whomever, it is one operation, and it ends with {@code ClientReply(3, …)}.
 *
 * <p>A script waits on a timer, {@code Wake}: a send that the same node follows at once with its setting is a call, and it has returned
 * when the timer is cancelled, by the answer, or fires. An update that is sent without waiting, such as a {@code Write} or a {@code Put},
 * is a call without an answer. So is any message that is sent just before a pause.
 *
 * <p>The message that ends a call may be a late reply to an earlier one. The operation then lasts until its own reply arrives. Because the
 * script has moved on by then, it gets a process of its own, such as {@code ann#7} for operation 7. If the trace does not show which reply
 * is its own, its outcome is {@link Outcome#INFO}, and {@link #doubt} says so.
 *
 * <p>Other nodes record operations as log lines, through {@code distsys.hosting.Operations}. A process does one thing at a time, so each
 * of these goes to the first of {@code ann}, {@code ann#2}, {@code ann#3}, … that has no open operation.
 *
 * <p>Without request numbers, a reply is paired with the request that caused it, through any chain of messages and timers. That has three
 * consequences:
 * <ul>
 * <li>Models that go by each client's order, such as read your writes, do not count an operation of {@code ann#7} as one of {@code ann}.
 * <li>If a node queues or batches requests, a reply may belong to several of them. Unless the other operations show a violation,
 *     {@code check} then says "Cannot tell". Both {@code passes()} and {@code fails()} are false, and {@code orThrow()} throws.
 * <li>A node may answer an old request in reaction to a new one. If neither the count nor the types of its replies reveal that, the reply
 *     is wrongly paired with the new request.
 * </ul>
 */
public final class ClientCalls {

    private static final String WAKE = "Wake(waiting=";

    /** The operations that change a built-in data type. Other one-way messages may be commands that no checker knows. */
    private static final Set<String> UPDATES = Set.of("write", "put", "append", "cas", "add", "enqueue", "dequeue", "transfer", "txn");

    /** Takes the place of an operation's output, so that the doubt survives when a history is filtered or copied. */
    private static final String AMBIGUOUS = "ambiguous reply";
    private static final String NUMBERING =
            "wrap requests and replies in records named ClientRequest(int number, … request) and ClientReply(int number, … reply)";

    /** A run has no history, because no client called anything, or because it failed before a call was recorded. */
    public static final class NoCalls extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private NoCalls(Trace trace) {
            super(trace.keptOfKind(Kind.FAIL).stream().findFirst()
                    .map(failure -> "this run has no history, because it failed before any call was recorded: "
                            + Canon.unquote(failure.payload()))
                    .orElse("no client called anything in this run, so it has no history; add one: .client(\"c1\", c -> c.call(…)),"
                            + " or record a node's calls with distsys.hosting.Operations.invoke(this, …)"));
        }
    }

    /** A numbered request, or its answer: the number, what is in it, and that one's type. */
    static final Pattern NUMBERED = Pattern.compile("Client(?:Request|Reply)\\(\\w+=(\\d+), \\w+=((\\w+).*)\\)", Pattern.DOTALL);

    /** A recorded operation's log line: its number, and its request or result, or neither if it failed. */
    private static final Pattern RECORDED = Pattern.compile("history#(\\d+) (?:invoke ([^(].*)|ok (.+)|fail)", Pattern.DOTALL);

    /** A call that waits: what it waits with, and the last message that came. */
    private static final class Waiting {
        Event request;
        String timer;
        Event answer;
        /** The request as numbered, or null if it is not; and whether it is in the history: then it stays there until it is answered. */
        Matcher numbered;
        boolean isOpen;

        Waiting(Event request) {
            this.request = request;
        }

        /** It is a call: only now, for servers send, too, and much more. */
        void open() {
            Matcher matcher = NUMBERED.matcher(request.payload());
            numbered = matcher.matches() ? matcher : null;
            isOpen = true;
        }

        boolean isUpdate() {
            Matcher matcher = NUMBERED.matcher(request.payload());
            String type = matcher.matches() ? matcher.group(3) : request.type();
            return !type.isEmpty() && UPDATES.contains(ClientCalls.name(type));
        }

        /** Whether this sends the same numbered request once more. */
        boolean isRepeated(Event sent) {
            return isOpen && numbered != null && sent.payload().equals(request.payload());
        }

        String name() {
            return ClientCalls.name(numbered == null ? request.type() : numbered.group(3));
        }

        Object input() {
            return value(numbered == null ? request.payload() : numbered.group(2));
        }

        /** What the answer says; null if it answers another request. */
        String output() {
            if (numbered == null) return answer.payload();
            Matcher reply = NUMBERED.matcher(answer.payload());
            return reply.matches() && reply.group(1).equals(numbered.group(1)) ? reply.group(2) : null;
        }
    }

    private final History.Recorder recorder = History.recorder();
    private final Map<NodeId, Waiting> waiting = new HashMap<>();

    /** The types of answers that say that nothing happened. */
    private final Set<String> refusals;

    private final Trace trace;
    private final Set<NodeId> clients;
    /** Null until a call needs it. */
    private Replies replies;
    /** The processes of operations that outlast their call, by the number of the delivery that ends them. */
    private final Map<Long, String> overdue = new HashMap<>();
    /** For each of a node's processes, the number of its open recorded operation, or null. */
    private final Map<NodeId, List<String>> recorded = new HashMap<>();

    private ClientCalls(Trace trace, Set<String> refusals, Set<NodeId> scripts) {
        this.trace = trace;
        this.refusals = refusals;
        clients = new HashSet<>(scripts);
        for (Event e : trace.events()) if (e.kind() == Kind.SET && e.payload().startsWith(WAKE)) clients.add(e.node());
    }

    /**
     * The history of all scripts.
     *
     * @param refusals the types of answers that say that nothing happened, and never will
     * @throws IllegalArgumentException if the trace holds none: no client, not all events, or values that cannot be compared
     */
    public static History of(Trace trace, Set<String> refusals) {
        return of(trace, refusals, Set.of());
    }

    /** The same, given nodes that are known to run scripts: in a trace, a script that never waits looks like a server. */
    public static History of(Trace trace, Set<String> refusals, Set<NodeId> scripts) {
        trace.requireAll("the whole history");
        if (!trace.isWhole()) throw new IllegalArgumentException("the trace keeps " + trace.events().size() + " of " + trace.total()
                + " events, so calls may be missing from its history; run again with the whole trace");
        var calls = new ClientCalls(trace, refusals, scripts);
        for (Event e : trace.events()) if (e.node() != null) calls.take(e);
        History history = calls.recorder.history();
        if (history.size() == 0) throw new NoCalls(trace);
        return trace.ofKind(Kind.FAIL).isEmpty() ? history
                : new History(history.operations(), "Its run broke off with a failure, which run.failure() describes.");
    }

    /** Why this history cannot pass a check, such as a call that could not be paired with a reply; empty if it can. */
    public static String doubt(History history) {
        String flaw = flaw(history);
        return flaw.isEmpty() && !history.hasASuccess() ? "None of its operations succeeded, so nothing was checked." : flaw;
    }

    /** The same, except that a history in which nothing succeeded has no flaw. */
    public static String flaw(History history) {
        if (history.size() == 0) return "It has no operations, so nothing was checked.";
        if (!history.doubt().isEmpty()) return history.doubt();
        return history.operations().stream().filter(o -> o.isPending() && AMBIGUOUS.equals(o.output())).findFirst()
                .map(o -> "The run does not show which reply answers " + o.process() + "'s " + o.f() + " (operation " + o.index()
                        + "). To settle it, " + NUMBERING + ", and send them with client.ask(…).").orElse("");
    }

    /**
     * For engines: tests whether a message carries the number of a request other than this one.
     *
     * @throws IllegalArgumentException if the request has no number
     */
    public static Predicate<Object> answersAnother(Object request) {
        String text = Canon.text(request), number = RequestNumbers.ofRequest(text);
        if (number == null) throw new IllegalArgumentException("ask(…) needs a numbered request, not " + text + ": " + NUMBERING);
        return reply -> RequestNumbers.ofReply(Canon.text(reply)) instanceof String other && !other.equals(number);
    }

    private void take(Event e) {
        Waiting w = waiting.get(e.node());
        switch (e.kind()) {
            case SEND -> {
                if (w != null && w.timer != null) break;
                if (w != null && w.isRepeated(e)) {
                    w.request = e;
                    break;
                }
                if (w != null && w.isOpen) recorder.ends(e.node().name(), Outcome.INFO, null, e.time());
                var next = new Waiting(e);
                waiting.put(e.node(), next);
                if (clients.contains(e.node()) && next.isUpdate()) invoke(next);
            }
            case SET -> {
                if (w == null || w.timer != null) break;
                waiting.remove(e.node());
                if (!e.payload().startsWith(WAKE)) break;
                w.timer = e.payload();
                waiting.put(e.node(), w);
                if (!w.isOpen) invoke(w);
            }
            case DELIVER -> {
                if (!overdue.isEmpty() && overdue.remove(e.seq()) instanceof String process) end(process, e.payload(), e.time());
                if (w != null && w.timer == null && !w.isOpen) waiting.remove(e.node());
                else if (w != null && w.timer != null && w.request.to().equals(e.from())) w.answer = e;
            }
            case CANCEL, FIRE -> {
                if (w == null || !e.payload().equals(w.timer)) break;
                String output = e.kind() == Kind.CANCEL && w.answer != null ? w.output() : null;
                Event taken = w.answer;
                w.timer = null;
                w.answer = null;
                if (output == null && w.numbered != null) break;                    // it may be sent again
                waiting.remove(e.node());
                if (output == null || w.numbered != null || taken.equals(replies().to(w.request))) end(e.node().name(), output, e.time());
                else tookAnotherReply(w.request, e);
            }
            case LOG -> {
                if (e.payload().contains(", text=\"history#")) takeRecorded(e);
            }
            case CRASH, RESTART -> {
                List<String> lost = recorded.getOrDefault(e.node(), List.of());
                for (int i = 0; i < lost.size(); i++) if (lost.set(i, null) != null) end(process(e.node(), i), null, e.time());
                if (waiting.remove(e.node()) instanceof Waiting open && open.isOpen) recorder.ends(e.node().name(), Outcome.INFO, null, e.time());
            }
            default -> { }
        }
    }

    private void takeRecorded(Event e) {
        Matcher line = RECORDED.matcher(LogLine.of(e).text());
        if (!line.matches()) return;
        List<String> open = recorded.computeIfAbsent(e.node(), _ -> new ArrayList<>());
        String number = line.group(1), request = line.group(2), result = line.group(3);
        if (!open.contains(null)) open.add(null);
        int slot = open.indexOf(request == null ? number : null);
        if (slot < 0) return;
        open.set(slot, request == null ? null : number);
        String process = process(e.node(), slot);
        if (request != null) recorder.invoke(process, name(Event.typeOf(request)), value(request), e.time());
        else if (result != null) end(process, result, e.time());
        else recorder.ends(process, Outcome.FAIL, null, e.time());
    }

    private static String process(NodeId node, int slot) {
        return slot == 0 ? node.name() : node.name() + "#" + (slot + 1);
    }

    private void invoke(Waiting call) {
        call.open();
        recorder.invoke(call.request.node().name(), call.name(), call.input(), call.request.time());
    }

    /** @param output the reply's text; null if none came */
    private void end(String process, String output, long time) {
        Outcome outcome = output == null ? Outcome.INFO : refusals.contains(Event.typeOf(output)) ? Outcome.FAIL : Outcome.OK;
        recorder.ends(process, outcome, outcome == Outcome.OK ? value(output) : null, time);
    }

    private void tookAnotherReply(Event request, Event returned) {
        String client = request.node().name();
        Event own = replies().to(request);
        // A script that numbers its requests can see that this one went unanswered, as after a timeout.
        if (own != null && RequestNumbers.ofRequest(request.payload()) == null) overdue.put(own.seq(), recorder.detach(client));
        else recorder.ends(client, Outcome.INFO, replies().isInDoubt(request) ? AMBIGUOUS : null, returned.time());
    }

    private Replies replies() {
        if (replies == null) replies = new Replies(trace, clients, refusals);
        return replies;
    }

    /** {@code put} of {@code Put}, {@code compareAndSet} of {@code CompareAndSet}. */
    private static String name(String type) {
        return type.substring(0, 1).toLowerCase(Locale.ROOT) + type.substring(1);
    }

    private static Object value(String payload) {
        ContentMarks.requireKnown(payload);
        return new Text(payload).message();
    }

    /** Reads what {@link Canon} wrote. */
    private static final class Text {
        private final String text;
        private int at;

        Text(String text) {
            this.text = text;
        }

        /** The components of the message: none, the only one, or all in a list. */
        private Object message() {
            int open = text.indexOf('(');
            if (open < 0) return null;
            at = open + 1;
            List<Object> parts = parts(')');
            return parts.isEmpty() ? null : parts.size() == 1 ? parts.getFirst() : parts;
        }

        private List<Object> parts(char closing) {
            var parts = new ArrayList<Object>();
            while (at < text.length() && text.charAt(at) != closing) {
                parts.add(part());
                while (at < text.length() && (text.charAt(at) == ',' || text.charAt(at) == ' ')) at++;
            }
            at++;
            return parts;
        }

        private Object part() {
            char c = text.charAt(at);
            if (c == '"') return string();
            if (c == '[') {
                at++;
                return parts(']');
            }
            int from = at;
            int depth = 0;
            for (; at < text.length(); at++) {
                c = text.charAt(at);
                if (c == '"') {
                    string();
                    at--;
                } else if (c == '=' && depth == 0) {
                    at++;
                    return part();                              // a component's name stands before it
                } else if (c == '(' || c == '{' || c == '[') {
                    depth++;
                } else if (depth > 0 && (c == ')' || c == '}' || c == ']')) {
                    depth--;
                } else if (depth == 0 && (c == ',' || c == ')' || c == ']' || c == '}')) {
                    break;
                }
            }
            return atom(text.substring(from, at));
        }

        private String string() {
            int from = at++;
            while (text.charAt(at) != '"') at += text.charAt(at) == '\\' ? 2 : 1;
            return Canon.unquote(text.substring(from, ++at));
        }

        private static Object atom(String word) {
            switch (word) {
                case "null", "none": return null;
                case "true": return Boolean.TRUE;
                case "false": return Boolean.FALSE;
                default:
            }
            try {
                return Long.valueOf(word);
            } catch (NumberFormatException noNumber) {
                return word;
            }
        }
    }
}
