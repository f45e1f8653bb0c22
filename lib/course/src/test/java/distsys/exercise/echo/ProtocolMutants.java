package distsys.exercise.echo;

import distsys.algo.echo.Envelope;
import distsys.algo.echo.Speaker;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A right node of lines and wrong ones. */
@Mutants(value = "02-protocol", shows = {
        "a second init", "a request that wants no response", "a line that is no message", "a malformed request",
        "a compare-and-set that is done", "a refusal", "a silent store", "a response from the store that comes too late"})
final class ProtocolMutants {

    private ProtocolMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    abstract static class Base implements Speaker {
        String me;
        long calls = 0;
        final Map<Long, Envelope> serving = new TreeMap<>();

        List<String> reply(Envelope request, String type, Object... more) {
            var body = new ArrayList<Object>(List.of("type", type, "in_reply_to", request.msgId()));
            body.addAll(Arrays.asList(more));
            return List.of(Envelope.line(me, request.src(), body.toArray()));
        }

        List<String> error(Envelope request, Object code) {
            return reply(request, "error", "code", code, "text", "no");
        }

        List<String> noMessage(String line) {
            return List.of();
        }

        List<String> unasked(Envelope e) {
            return List.of();
        }

        List<String> unknown(Envelope e) {
            return error(e, e.type().isEmpty() ? 12 : 10);
        }

        @Override public List<String> hear(String line) {
            Envelope e = Envelope.read(line);
            if (e == null) return noMessage(line);
            if (e.inReplyTo() != null) return answered(e);
            if (e.msgId() == null) return unasked(e);
            return switch (e.type()) {
                case "init" -> init(e);
                case "echo" -> echo(e);
                case "cas" -> cas(e);
                default -> unknown(e);
            };
        }

        List<String> init(Envelope e) {
            if (me != null) return error(e, 12);
            me = (String) e.body().get("node_id");
            return reply(e, "init_ok");
        }

        List<String> echo(Envelope e) {
            if (!e.body().containsKey("echo")) return error(e, 12);
            return reply(e, "echo_ok", "echo", e.body().get("echo"));
        }

        List<String> cas(Envelope e) {
            serving.put(++calls, e);
            return List.of(Envelope.line(me, "lin-kv", "type", "cas", "msg_id", calls, "key", e.body().get("key"), "from", e.body()
                    .get("from"), "to", e.body().get("to")));
        }

        Envelope served(long call) {
            return serving.remove(call);
        }

        List<String> answered(Envelope e) {
            Envelope request = served(e.inReplyTo());
            if (request == null) return List.of();
            return e.type().equals("error") ? refused(request, e) : reply(request, "cas_ok");
        }

        List<String> refused(Envelope request, Envelope e) {
            return error(request, e.body().get("code"));
        }

        @Override public List<String> late(long msgId) {
            Envelope request = served(msgId);
            return request == null ? List.of() : unheard(request);
        }

        List<String> unheard(Envelope request) {
            return error(request, 0);
        }
    }

    @Mutant(value = "answers init twice", fails = "initOnce", hints = {
            "How does your node know that init has come before?",
            "me is null until the first init. After that, answer with error(e, 12, …)."})
    static final class InitTwice extends Base {
        @Override List<String> init(Envelope e) {
            if (me == null) me = (String) e.body().get("node_id");
            return reply(e, "init_ok");
        }
    }

    @Mutant(value = "answers init with ok", fails = "initOnce", hints = {
            "Which type does the table ask for in the response to init?",
            "reply(e, \"init_ok\")"})
    static final class WrongWelcome extends Base {
        @Override List<String> init(Envelope e) {
            if (me != null) return error(e, 12);
            me = (String) e.body().get("node_id");
            return reply(e, "ok");
        }
    }

    @Mutant(value = "replies without in_reply_to", fails = "answeredOnce", hints = {
            "How does the client find out which of its requests your message answers?",
            "Use reply(…) or error(…) with the client's request: they set in_reply_to."})
    static final class WithoutReplyTo extends Base {
        @Override List<String> echo(Envelope e) {
            return List.of(Envelope.line(me, e.src(), "type", "echo_ok", "echo", e.body().get("echo")));
        }
    }

    @Mutant(value = "leaves in_reply_to out of errors", fails = "answeredOnce", hints = {
            "How does the client find out which of its requests your message answers?",
            "Use reply(…) or error(…) with the client's request: they set in_reply_to."})
    static final class ErrorsWithout extends Base {
        @Override List<String> error(Envelope request, Object code) {
            return List.of(Envelope.line(me, request.src(), "type", "error", "code", code));
        }
    }

    @Mutant(value = "names its own number instead of the client's", fails = "answeredOnce", hints = {
            "Which number is in in_reply_to: the client's, or that of your node's request to the store?",
            "Look up the client's request in serving, and reply to that."})
    static final class OwnNumber extends Base {
        @Override List<String> answered(Envelope e) {
            Envelope request = served(e.inReplyTo());
            return request == null ? List.of()
                    : List.of(Envelope.line(me, request.src(), "type", e.type(), "in_reply_to", 500_000 + e.inReplyTo(), "code", 22));
        }
    }

    @Mutant(value = "says that it is late, and passes the answer on when it comes after all", fails = "answeredOnce", hints = {
            "The client already had its response when this line came from the store. Does any client still wait for it?",
            "Take the request out of serving when you answer it: serving.remove(…) returns it, or null."})
    static final class AnswersAfterAll extends Base {
        @Override Envelope served(long call) {
            return serving.get(call);
        }
    }

    @Mutant(value = "ignores whatever has no msg_id, and so the responses, too", fails = "answeredOnce", hints = {
            "The store has responded, and the client got nothing. Does a response have a msg_id?",
            "Look at inReplyTo() first: only a message without it is a request, and needs a msg_id."})
    static final class DropsResponses extends Base {
        @Override List<String> answered(Envelope e) {
            return e.msgId() == null ? List.of() : super.answered(e);
        }
    }

    @Mutant(value = "knows the store's cas_ok only, and ignores its errors", fails = "answeredOnce", hints = {
            "The store refused, and the client got nothing. Which type does a refusal have?",
            "Whatever has an inReplyTo() is a response, whether its type is cas_ok or error: pass it to answered(e)."})
    static final class DropsRefusals extends Base {
        @Override List<String> answered(Envelope e) {
            return e.type().equals("cas_ok") ? super.answered(e) : List.of();
        }
    }

    @Mutant(value = "takes any response from the store for the one to its oldest request", fails = "answeredOnce", hints = {
            "Two requests were with the store. Which of them did it answer first?",
            "e.inReplyTo() is the number of your node's request: look it up in serving."})
    static final class AnswersTheOldest extends Base {
        @Override List<String> answered(Envelope e) {
            var oldest = ((TreeMap<Long, Envelope>) serving).pollFirstEntry();
            if (oldest == null) return List.of();
            return e.type().equals("error") ? refused(oldest.getValue(), e) : reply(oldest.getValue(), "cas_ok");
        }
    }

    @Mutant(value = "leaves a client waiting when the store is silent", fails = "answeredOnce", hints = {
            "The store is late. What does the client hear?",
            "late(msgId) must answer the request in serving with an error."})
    static final class SaysNothing extends Base {
        @Override public List<String> late(long msgId) {
            return List.of();
        }
    }

    @Mutant(value = "answers what wants no answer", fails = "answeredOnce", hints = {
            "Does this request have a msg_id? What does the table say about that?",
            "Return List.of() if msgId() and inReplyTo() are both null."})
    static final class AnswersUnasked extends Base {
        @Override List<String> unasked(Envelope e) {
            return List.of(Envelope.line(me, e.src(), "type", "echo_ok", "in_reply_to", 0, "echo", "?"));
        }
    }

    @Mutant(value = "echoes in capitals", fails = "answeredOnce", hints = {
            "Compare the two echoes letter by letter.",
            "Pass on e.body().get(\"echo\") itself."})
    static final class Shouts extends Base {
        @Override List<String> echo(Envelope e) {
            if (!e.body().containsKey("echo")) return error(e, 12);
            return reply(e, "echo_ok", "echo", String.valueOf(e.body().get("echo")).toUpperCase(java.util.Locale.ROOT));
        }
    }

    @Mutant(value = "turns whatever it echoes into a text", fails = "answeredOnce", hints = {
            "Look at the echo that was sent: is it a text?",
            "Pass on e.body().get(\"echo\") itself: it can be a number, a list, true and more."})
    static final class EchoesTexts extends Base {
        @Override List<String> echo(Envelope e) {
            return e.body().containsKey("echo") ? reply(e, "echo_ok", "echo", String.valueOf(e.body().get("echo"))) : error(e, 12);
        }
    }

    @Mutant(value = "keeps the numbers that it has answered, whoever used them", fails = "answeredOnce", hints = {
            "Has this client used the number before, or was it another one?",
            "Each client counts for itself. Remember no numbers of clients."})
    static final class NumbersOfAll extends Base {
        private final java.util.Set<Long> known = new java.util.TreeSet<>();

        @Override List<String> echo(Envelope e) {
            return known.add(e.msgId()) ? super.echo(e) : List.of();
        }
    }

    @Mutant(value = "complains of an unknown type though nobody waits for an answer", fails = "answeredOnce", hints = {
            "Does this request have a msg_id? What does the table say about that?",
            "Return List.of() if msgId() and inReplyTo() are both null."})
    static final class ComplainsUnasked extends Base {
        @Override List<String> unasked(Envelope e) {
            return e.type().equals("dance") ? List.of(Envelope.line(me, e.src(), "type", "error", "code", 10)) : List.of();
        }
    }

    @Mutant(value = "prints a log line on stdout", fails = "messagesOnly", hints = {
            "Who reads the lines that hear returns?",
            "Every line that hear returns goes to stdout. Print your own notes with System.err.println."})
    static final class LogsOnStdout extends Base {
        @Override List<String> echo(Envelope e) {
            var lines = new ArrayList<>(super.echo(e));
            lines.addFirst("echoing " + e.body().get("echo"));
            return lines;
        }
    }

    @Mutant(value = "takes the name of the client that sent init for its own", fails = "messagesOnly", hints = {
            "Whose name is in src? Look at what init says.",
            "The node's name is e.body().get(\"node_id\")."})
    static final class WrongName extends Base {
        @Override List<String> init(Envelope e) {
            if (me != null) return error(e, 12);
            me = e.src();
            return reply(e, "init_ok");
        }
    }

    @Mutant(value = "does not keep its name", fails = "initOnce", hints = {
            "Look at the src of the line that your node wrote. When does me get its value?",
            "Set me to the node_id in the body of init before you reply."})
    static final class Nameless extends Base {
        @Override List<String> init(Envelope e) {
            return me != null ? error(e, 12) : reply(e, "init_ok");
        }
    }

    @Mutant(value = "answers a line that is no message", fails = "malformed", hints = {
            "The line is no envelope. Who could be waiting for a response?",
            "Return List.of() if Envelope.read(line) is null."})
    static final class AnswersNoise extends Base {
        @Override List<String> noMessage(String line) {
            return List.of(Envelope.line(me, "c0", "type", "error", "code", 12, "text", line));
        }
    }

    @Mutant(value = "writes codes as texts", fails = "malformed", hints = {
            "Compare your code with the expected one. Is it a number?",
            "Write 12, not \"12\"."})
    static final class CodesAreTexts extends Base {
        @Override List<String> error(Envelope request, Object code) {
            return super.error(request, String.valueOf(code));
        }
    }

    @Mutant(value = "calls an unknown type malformed", fails = "malformed", hints = {
            "The request has a type, but your node does not know it. Which code says that?",
            "Code 10 is for an unknown type, code 12 for a missing one."})
    static final class UnknownIsMalformed extends Base {
        @Override List<String> unknown(Envelope e) {
            return error(e, 12);
        }
    }

    @Mutant(value = "takes a missing type for an unknown one", fails = "malformed", hints = {
            "The request has no type at all. Which code says that?",
            "type() is empty if there is none: code 12."})
    static final class MissingIsUnknown extends Base {
        @Override List<String> unknown(Envelope e) {
            return error(e, 10);
        }
    }

    @Mutant(value = "echoes nothing if there is nothing to echo", fails = "malformed", hints = {
            "What is there to echo in this request?",
            "If e.body().containsKey(\"echo\") is false, answer with code 12."})
    static final class EchoesNothing extends Base {
        @Override List<String> echo(Envelope e) {
            return reply(e, "echo_ok", "echo", String.valueOf(e.body().get("echo")));
        }
    }

    @Mutant(value = "says temporarily unavailable, which is definite, when it does not know", fails = "codes", hints = {
            "The store has not responded. Has the value been set? What can your node know?",
            "Code 0, timeout, says just that: it may or may not have happened."})
    static final class LateIsDefinite extends Base {
        @Override List<String> unheard(Envelope request) {
            return error(request, 11);
        }
    }

    @Mutant(value = "says cas_ok when it does not know", fails = "codes", hints = {
            "The store has not responded. Has the value been set? What can your node know?",
            "Code 0, timeout, says just that: it may or may not have happened."})
    static final class LateIsDone extends Base {
        @Override List<String> unheard(Envelope request) {
            return reply(request, "cas_ok");
        }
    }

    @Mutant(value = "says crash, which is indefinite, of what was certainly refused", fails = "codes", hints = {
            "The store refused, so nothing has happened. Does your code say that?",
            "Pass on the store's own code: e.body().get(\"code\")."})
    static final class RefusalIsUnknown extends Base {
        @Override List<String> refused(Envelope request, Envelope e) {
            return error(request, 13);
        }
    }

    @Mutant(value = "knows one reason why a store refuses: the value is another", fails = "codes", hints = {
            "The store can refuse for several reasons. Which code did it give?",
            "Pass on the store's own code: e.body().get(\"code\")."})
    static final class OneReason extends Base {
        @Override List<String> refused(Envelope request, Envelope e) {
            return error(request, 22);
        }
    }

    @Mutant(value = "borrows the code of a late answer from HTTP", fails = "codes", hints = {
            "Is your code in the protocol's list? What does it tell the client?",
            "Code 0, timeout, says that it may or may not have happened."})
    static final class GatewayTimeout extends Base {
        @Override List<String> unheard(Envelope request) {
            return error(request, 504);
        }
    }

    @Mutant(value = "takes any answer of the store for success", fails = "codes", hints = {
            "What is the type of the store's response?",
            "If its type is error, the client gets an error, too, with the same code."})
    static final class RefusalIsDone extends Base {
        @Override List<String> refused(Envelope request, Envelope e) {
            return reply(request, "cas_ok");
        }
    }

    @Mutant(value = "refuses without asking the store", fails = "codes", hints = {
            "Which node keeps the value? Has it been asked?",
            "Call cas(e) as it was given: it passes the request on to lin-kv."})
    static final class NeverAsksTheStore extends Base {
        @Override List<String> cas(Envelope e) {
            return error(e, 22);
        }
    }

    @Mutant(value = "asks the store for something else", fails = "codes", hints = {
            "Compare what the client sent with what the store got.",
            "Leave cas(e) as it was given."})
    static final class SwapsFromAndTo extends Base {
        @Override List<String> cas(Envelope e) {
            serving.put(++calls, e);
            return List.of(Envelope.line(me, "lin-kv", "type", "cas", "msg_id", calls, "key", e.body().get("key"), "from", e.body()
                    .get("to"), "to", e.body().get("from")));
        }
    }

    @Mutant(value = "takes null for a missing echo", fails = "answeredOnce", hints = {
            "What is the echo in this request? Is the key missing?",
            "get(\"echo\") is null both for a missing key and for the value null. Use containsKey(\"echo\")."})
    static final class NullIsNone extends Base {
        @Override List<String> echo(Envelope e) {
            return e.body().get("echo") == null ? error(e, 12) : super.echo(e);
        }
    }

    @Mutant(value = "takes a response with a msg_id for a request", fails = "answeredOnce", hints = {
            "Look at the keys in the line that your node received. How does your node tell a response from a request?",
            "Whatever has an in_reply_to is a response. Check that before you look at msg_id."})
    static final class NumberedIsRequest extends Base {
        @Override List<String> answered(Envelope e) {
            return e.msgId() == null ? super.answered(e) : unknown(e);
        }
    }

    @Mutant(value = "refuses a later init, but takes the name in it", fails = "messagesOnly", hints = {
            "Look at the src of the line that your node wrote. Where did that name come from?",
            "Set me only at the first init: check me != null before you assign to it."})
    static final class Renamed extends Base {
        @Override List<String> init(Envelope e) {
            if (me != null) me = (String) e.body().get("node_id");
            return super.init(e);
        }
    }

    @Mutant(value = "recognizes a response by its sender", fails = "answeredOnce", hints = {
            "Look at the keys in the line that your node received. How does your node tell a response from a request?",
            "Whatever has an in_reply_to is a response, whatever its sender and its type. A response is never answered."})
    static final class OnlyTheStoreResponds extends Base {
        @Override List<String> answered(Envelope e) {
            return e.src().equals("lin-kv") || e.msgId() == null ? super.answered(e) : unknown(e);
        }
    }

    @Mutant(value = "forgets a request when the store is late, but not when it has responded", fails = "answeredOnce", hints = {
            "The client already had its response when this line came from the store. Does any client still wait for it?",
            "Take the request out of serving when you answer it: serving.remove(…) returns it, or null."})
    static final class PassesOnDuplicates extends Base {
        @Override List<String> answered(Envelope e) {
            Envelope request = serving.get(e.inReplyTo());
            if (request == null) return List.of();
            return e.type().equals("error") ? refused(request, e) : reply(request, "cas_ok");
        }
    }

    @Mutant(value = "takes the first of node_ids for its name", fails = "messagesOnly", hints = {
            "Whose name is in src? Look at what init says.",
            "The node's name is e.body().get(\"node_id\")."})
    static final class FirstName extends Base {
        @Override List<String> init(Envelope e) {
            if (me != null) return error(e, 12);
            me = (String) ((List<?>) e.body().get("node_ids")).getFirst();
            return reply(e, "init_ok");
        }
    }

    @Mutant(value = "recognises a response by its type", fails = "answeredOnce", hints = {
            "Look at the keys in the line that your node received. How does your node tell a response from a request?",
            "Whatever has an in_reply_to is a response, whatever its sender and its type. A response is never answered."})
    static final class ResponseByType extends Base {
        @Override List<String> answered(Envelope e) {
            return e.type().endsWith("_ok") || e.type().equals("error") ? super.answered(e) : unknown(e);
        }
    }

    @Mutant(value = "cuts the msg_id to an int", fails = "answeredOnce", hints = {
            "Compare the msg_id of the request with the in_reply_to of your response.",
            "A msg_id is a long. Pass on request.msgId() as it is."})
    static final class IntNumbers extends Base {
        @Override List<String> reply(Envelope request, String type, Object... more) {
            return super.reply(new Envelope(request.src(), me, Map.of("msg_id", (long) request.msgId().intValue())), type, more);
        }
    }

    @Mutant(value = "remembers only the last thousand requests to the store", fails = "answeredOnce", hints = {
            "Many requests were waiting for the store. Was this one still in serving when its turn came?",
            "Take a request out of serving only when you answer it."})
    static final class ThousandWaiting extends Base {
        @Override List<String> cas(Envelope e) {
            serving.remove(calls - 999);
            return super.cas(e);
        }
    }

    @Mutant(value = "numbers its requests from 1 again whenever none is waiting", fails = "answeredOnce", hints = {
            "The store responded to an old request. Which request did your node take that response for?",
            "Never use a number twice: a response can arrive long after late(…), and more than once."})
    static final class ReusesNumbers extends Base {
        @Override List<String> cas(Envelope e) {
            if (serving.isEmpty()) calls = 0;
            return super.cas(e);
        }
    }

    @Mutant(value = "takes Echo for echo", fails = "malformed", hints = {
            "Look at the type of this request, letter by letter. Is it one of the three that your node supports?",
            "Compare the type as it is. Anything but init, echo and cas gets error 10."})
    static final class IgnoresCase extends Base {
        @Override List<String> unknown(Envelope e) {
            return e.type().strip().equalsIgnoreCase("echo") ? echo(e) : super.unknown(e);
        }
    }

    @Mutant(value = "passes on only the codes that it knows", fails = "codes", hints = {
            "Compare the code that the store sent with the code that the client got.",
            "Pass on e.body().get(\"code\"), whatever it is."})
    static final class KnownCodes extends Base {
        @Override List<String> refused(Envelope request, Envelope e) {
            return e.body().get("code") instanceof Long code && code >= 11 && code <= 22 ? error(request, code) : error(request, 13);
        }
    }
}
