package distsys.exercise.echo;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.echo.Envelope;
import distsys.algo.echo.Speaker;
import distsys.exercise.echo.Dialogue.Fate;
import distsys.exercise.echo.Dialogue.Request;
import distsys.exercise.echo.Dialogue.Sort;
import distsys.exercise.echo.Dialogue.Turn;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.trace.Plural;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Speak Maelstrom's protocol, by hand: lines in, lines out.
 *
 * <p>What Maelstrom's protocol asks of a node.
 */
@Asks(id = "02-protocol", title = "02 · the protocol", type = Speaker.class, answer = "MySpeaker",
        explanation = "An error code is a statement about the world. A definite one says that nothing happened and nothing will, so the "
                + "client may send its request again as if for the first time. A node that does not know must say so. Every protocol in "
                + "this course rests on that difference.",
        visible = @Runs(seeds = 60, length = 10, nodes = {1, 2}), submission = @Runs(seeds = 400, length = 20, nodes = {1, 2, 3}))
@Stage(id = "echo", title = "Init and echo", in = ProtocolStages.class, seeds = 8, checks = "echoes",
        task = "Write `init` and `echo`, and call them from `hear`. The node takes its name from `node_id` and "
                + "replies `init_ok`. An `echo_ok` carries the same `echo`, even `null`. Return only messages. For "
                + "now, every line is a valid request.",
        calls = {"e.type(): the message's type",
                "e.body().get(key): a value in its body",
                "reply(e, type, key, value, …): the line that answers e"},
        rules = {
            @Rule(value = "init gets init_ok", mutant = "WrongWelcome"),
            @Rule(value = "The node uses its own name", mutant = "WrongName"),
            @Rule(value = "A response names its request", mutant = "WithoutReplyTo"),
            @Rule(value = "An echo comes back unchanged", mutant = "EchoesTexts"),
            @Rule(value = "null is an echo too", mutant = "NullIsNone"),
            @Rule(value = "Only messages are returned", mutant = "LogsOnStdout")})
@Stage(id = "errors", title = "Bad requests", in = ProtocolStages.class, seeds = 8, checks = "rejects",
        finishes = {"initOnce", "messagesOnly", "malformed"},
        task = "Ignore a line that is not an envelope or has no `msg_id`. An unknown type gets error 10. A "
                + "missing type, a missing `echo` key or a second `init` gets error 12, and changes nothing.",
        calls = {"Envelope.read(line): null if the line is not an envelope",
                "e.msgId(): null if there is none",
                "e.type().isEmpty(): whether the type is missing",
                "error(e, code, text): the line that answers e with an error"},
        rules = {
            @Rule(value = "A line that is not an envelope is ignored", mutant = "AnswersNoise"),
            @Rule(value = "A request without msg_id is ignored", mutant = "AnswersUnasked"),
            @Rule(value = "An unknown type gets error 10", mutant = "UnknownIsMalformed"),
            @Rule(value = "A missing type gets error 12", mutant = "MissingIsUnknown"),
            @Rule(value = "A missing echo gets error 12", mutant = "MissingIsNull"),
            @Rule(value = "A second init gets error 12", mutant = "InitTwice"),
            @Rule(value = "A second init changes nothing", mutant = "Renamed")})
@Stage(id = "store", title = "Ask the store", in = ProtocolStages.class, seeds = 8, checks = "relays",
        task = "In `hear`, pass `cas` requests to `cas`, and every line with `in_reply_to` to `answered`. There, "
                + "give the waiting client `cas_ok`, or an error with the store's `code`. If no client is waiting, "
                + "return nothing.",
        calls = {"e.inReplyTo(): the number of the request that e answers; null if e is not a response",
                "serving.remove(number): takes out the client's request; null if there is none"},
        rules = {
            @Rule(value = "A cas reaches the store unchanged", mutant = "SwapsFromAndTo"),
            @Rule(value = "Every line with in_reply_to is a response", mutant = "NumberedIsRequest"),
            @Rule(value = "The client gets the result", mutant = "DropsResponses"),
            @Rule(value = "It gets the result of its own request", mutant = "AnswersTheOldest"),
            @Rule(value = "A refusal is an error", mutant = "RefusalIsDone"),
            @Rule(value = "The error has the store's code", mutant = "OneReason"),
            @Rule(value = "A response that no client waits for is ignored", mutant = "PassesOnDuplicates")})
@Stage(id = "timeouts", title = "Timeouts", in = ProtocolStages.class, seeds = 2, checks = "timesOut",
        task = "Write `late`: the store has not responded in time. Give the waiting client an error whose code "
                + "is truthful. If the store responds after all, the client must not get a second response.",
        calls = {"error(request, 0, text): it may or may not have happened",
                "error(request, 11, text): it definitely did not happen"},
        rules = {
            @Rule(value = "The client gets an error", mutant = "SaysNothing"),
            @Rule(value = "Its code is truthful", mutant = "LateIsDefinite"),
            @Rule(value = "The client gets no second response", mutant = "StillWaiting")})
public final class ProtocolExercise implements Exercise {

    private static final Set<Sort> MALFORMED = Set.of(Sort.ECHO_BARE, Sort.UNKNOWN_TYPE, Sort.NO_TYPE, Sort.INIT_AGAIN);
    /** How many requests wait for the store at the same time: more than a table of 1,024 holds, and more than a byte can count. */
    private static final int MANY = 1_030, SOME = 140;

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "The first init is answered with init_ok", mutant = "WrongWelcome"),
            @Rule(value = "Any later init is malformed", mutant = "InitTwice")},
            hints = {
                "Is the marked init the node's first? Follow it through hear(…).",
                "The first init names the node and gets init_ok. Any later one is malformed.",
                "Have hear(…) return init(e) for that type. There, return error 12 if me is already set; otherwise set me from node_id, "
                        + "and then reply."})
    @DisplayName("The first init is answered with init_ok, and no other one is")
    void initOnce(Trials<Speaker> trials) {
        trials.each(trial -> welcomesOnce(trial, Dialogue.of(trial)));
    }

    static void welcomesOnce(Trial<Speaker> trial, Dialogue run) {
        for (Request r : run.requests()) {
            if (r.sort == Sort.INIT_AGAIN) trial.saw("a second init");
            if (r.sort != Sort.INIT && r.sort != Sort.INIT_AGAIN) continue;
            boolean welcome = r.answers.stream().anyMatch(e -> e.type().equals("init_ok"));
            if (welcome == (r.sort == Sort.INIT)) continue;
            throw broken(welcome ? "second-init-answered-with-init-ok" : "first-init-not-answered",
                    welcome ? "A second init is answered with init_ok." : "The first init is not answered with init_ok.",
                    r
                    + (welcome ? " came when the node already had its name." : " is the first message that the node gets."))
                    .expected(welcome ? "an error" : "init_ok", welcome ? "init_ok" : r.answers.isEmpty() ? "no response"
                    : r.answers.getFirst().type()).in(run.trace(), r.heard);
        }
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A response names the request in in_reply_to", mutant = "WithoutReplyTo"),
            @Rule(value = "echo_ok has the same echo", mutant = "EchoesTexts"),
            @Rule(value = "null is an echo, too", mutant = "NullIsNone"),
            @Rule(value = "A response may have a msg_id of its own", mutant = "NumberedIsRequest"),
            @Rule(value = "A line with in_reply_to is a response, whichever node sent it", mutant = "OnlyTheStoreResponds"),
            @Rule(value = "A line with in_reply_to is a response, whatever its type", mutant = "ResponseByType"),
            @Rule(value = "A client that has been answered waits no more", mutant = "PassesOnDuplicates"),
            @Rule(value = "A request without msg_id gets no response", mutant = "AnswersUnasked"),
            @Rule(value = "The client is answered when the store has answered", mutant = "DropsResponses"),
            @Rule(value = "The response goes to the client whose request the store has answered", mutant = "AnswersTheOldest"),
            @Rule(value = "The client is answered when the store is late", mutant = "SaysNothing"),
            @Rule(value = "A msg_id may be larger than an int", mutant = "IntNumbers"),
            @Rule(value = "Any number of requests may wait for the store", mutant = "ThousandWaiting"),
            @Rule(value = "A late response is never taken for the response to a newer request", mutant = "ReusesNumbers"),
            @Rule(value = "A response from the store that no client waits for any more is ignored", mutant = "AnswersAfterAll")},
            hints = {
                "Is the line in the report a request, a response or neither? What did your node write for it?",
                "A line with in_reply_to is a response. Any other with a msg_id gets exactly one response; an echo comes back unchanged, "
                        + "even null.",
                "In hear(…), test inReplyTo(), then msgId(), then the type. In both answered(…) and late(…), remove the request from "
                        + "serving, and reply only if it was still there."})
    @DisplayName("Each request is answered once, by a message that names it in in_reply_to; an echo comes back as it was sent")
    void answeredOnce(Trials<Speaker> trials) {
        trials.andOnce(trial -> inARush(trial, MANY, ProtocolExercise::eachOnce))
                .each(trial -> eachOnce(trial, Dialogue.of(trial)));
    }

    private static void inARush(Trial<Speaker> trial, int requests, BiConsumer<Trial<Speaker>, Dialogue> check) {
        Words.alone("After a few large echoes, " + requests + " requests wait for the store at the same time.",
                () -> check.accept(trial, Dialogue.rush(trial, requests)));
    }

    static void eachOnce(Trial<Speaker> trial, Dialogue run) {
        for (Turn t : run.turns()) {
            if (t.sort() == Sort.STORE_AFTER_ALL) trial.saw("a response from the store that comes too late");
            if (t.sort() != Sort.NO_NUMBER) continue;
            trial.saw("a request that wants no response");
            if (t.said().isEmpty()) continue;
            throw broken("request-without-msg-id", "A request without msg_id is not ignored.", "After " + t.line() + " the node wrote "
                    + t.said().getFirst() + ".").expected("nothing", t.said().getFirst()).upTo(run.trace(), t.heard());
        }
        for (var a : run.astray()) {
            throw broken("response-belongs-no-request", "A response belongs to no request.",
                    run.me() + " sent " + a.envelope().dest() + " " + a.envelope().body()
                    + (a.envelope().inReplyTo() == null ? ", which has no whole number as in_reply_to."
                    : ", but " + a.envelope().dest() + " has sent no request with that number."))
                    .upTo(run.trace(), a.said());
        }
        for (Request r : run.requests()) {
            if (r.answers.size() != 1) throw broken(r.answers.isEmpty() ? "request-not-answered" : "request-answered-twice",
                    r.answers.isEmpty() ? "A request is not answered." : "A request is answered twice.",
                    r + " got " + Plural.of(r.answers.size(), "response") + ".")
                    .expected("one response", r.answers.size()).in(run.trace(), r.answers.isEmpty() ? r.due : r.answeredAt.get(1));
            Envelope e = r.answers.getFirst();
            if (r.sort != Sort.ECHO || e.type().equals("echo_ok") && e.body().containsKey("echo")
                    && Objects.equals(r.envelope.body().get("echo"), e.body().get("echo"))) continue;
            throw broken("echo-not-what-sent", "The echo is not what was sent.",
                    r.envelope.src() + " sent " + r.envelope.body() + " and got " + e.body()
                    + ".")
                    .upTo(run.trace(), r.answeredAt.getFirst());
        }
        for (Turn t : run.turns()) {
            if (t.sort() != Sort.STORE_AFTER_ALL && t.sort() != Sort.STRANGE_ANSWER || t.said().isEmpty()) continue;
            throw broken("response-no-client-waits", "A response that no client waits for is not ignored.",
                    "After " + t.line() + " the node wrote "
                    + t.said().getFirst() + ".").expected("nothing", t.said().getFirst()).upTo(run.trace(), t.heard());
        }
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "Every line that goes out is a message", mutant = "LogsOnStdout"),
            @Rule(value = "A later init does not change the node's name", mutant = "Renamed"),
            @Rule(value = "Its src is the node's name", mutant = "WrongName")},
            hints = {
                "Read the line that your node wrote. Check its src, its dest and the type in its body.",
                "Every line that you return must be a message from this node, under the name from its first init.",
                "Build responses with reply(…) or error(…), and return an empty list to say nothing. Set me once, before the first "
                        + "reply."})
    @DisplayName("Only messages go to stdout: src is the node's own name, dest exists, and the body has a type")
    void messagesOnly(Trials<Speaker> trials) {
        trials.ifNever("did your node write a line").each(trial -> writesMessages(trial, Dialogue.of(trial)));
    }

    static void writesMessages(Trial<Speaker> trial, Dialogue run) {
        for (Turn t : run.turns()) {
            for (String line : t.said()) {
                trial.acted();
                String wrong = wrong(run, line);
                if (wrong.isEmpty()) continue;
                throw broken("line-stdout-breaks-protocol", "A line on stdout breaks the protocol.",
                        "After " + t.line() + " the node wrote " + line + ", which "
                        + wrong + ".").upTo(run.trace(), t.heard());
            }
        }
    }

    private static String wrong(Dialogue run, String line) {
        Envelope e = Envelope.read(line);
        if (e == null || line.contains("\n")) return "is no message";
        if (!e.src().equals(run.me())) return "has the src " + e.src() + ", not the node's own name, " + run.me();
        if (!run.exists(e.dest())) return "goes to " + e.dest() + ", which does not exist";
        return e.type().isEmpty() ? "has a body without type" : "";
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A type that the node does not know gets error 10", mutant = "UnknownIsMalformed"),
            @Rule(value = "A request without a type gets error 12", mutant = "MissingIsUnknown"),
            @Rule(value = "A type is known only if it is spelt exactly", mutant = "IgnoresCase"),
            @Rule(value = "An echo request with nothing to echo gets error 12", mutant = "EchoesNothing"),
            @Rule(value = "A line that is no envelope gets no response", mutant = "AnswersNoise")},
            hints = {
                "What is wrong with the incoming line: is it no message at all, is something missing, or is its type unknown?",
                "Code 10 means an unsupported type, and 12 a malformed request. Codes are numbers. An unreadable line gets no response.",
                "Return nothing if Envelope.read gives null. Use 12 for an empty type, a second init or an echo request without the key "
                        + "echo, and 10 for any type that you do not know."})
    @DisplayName("A malformed request gets error 12, an unknown type error 10, and a line that is no message nothing")
    void malformed(Trials<Speaker> trials) {
        trials.ifNever("did your node answer a malformed request").each(trial -> refusesMalformed(trial, Dialogue.of(trial)));
    }

    static void refusesMalformed(Trial<Speaker> trial, Dialogue run) {
        for (Turn t : run.turns()) {
            if (t.sort() == Sort.NO_JSON || t.sort() == Sort.NO_BODY) trial.saw("a line that is no message");
            if (t.sort() != Sort.NO_JSON && t.sort() != Sort.NO_BODY || t.said().isEmpty()) continue;
            throw broken("line-no-message-answered", "A line that is no message is answered.",
                    "After " + t.line() + " the node wrote " + t.said().getFirst() + ".")
                    .expected("nothing", t.said().getFirst()).upTo(run.trace(), t.heard());
        }
        for (Request r : run.requests()) {
            // that there is no response is another property
            if (!MALFORMED.contains(r.sort) || r.answers.isEmpty()) continue;
            trial.saw("a malformed request");
            trial.acted();
            Envelope e = r.answers.getFirst();
            long code = r.sort == Sort.UNKNOWN_TYPE ? 10 : 12;
            if (r.sort == Sort.INIT_AGAIN && e.type().equals("init_ok")) continue;                  // so is this
            if (e.type().equals("error") && Long.valueOf(code).equals(e.body().get("code"))) continue;
            String headline = e.body().get("code") instanceof String ? "A code is no number."
                    : code == 10 ? "An unknown type gets the wrong response." : "A malformed request gets the wrong response.";
            throw broken("wrong-error", headline, r.envelope.src() + " sent " + r.envelope.body() + " and got " + e.body() + ".")
                    .expected("error, code " + code, kind(e)).upTo(run.trace(), r.answeredAt.getFirst());
        }
    }

    @Order(5)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "What the store refuses gets an error with the store's code", mutant = "OneReason"),
            @Rule(value = "That holds for every code", mutant = "KnownCodes"),
            @Rule(value = "cas_ok is only for what the store has done", mutant = "RefusalIsDone"),
            @Rule(value = "If the store is late, the code says that it may or may not have happened", mutant = "LateIsDefinite"),
            @Rule(value = "A compare-and-set is passed on to the store as it came", mutant = "SwapsFromAndTo")},
            hints = {
                "Follow this cas to the store and back. What could your node know about its outcome?",
                "Only the store knows whether a cas happened. If it is silent, the cas may have happened, so the error must be "
                        + "indefinite.",
                "Forward the request with cas(e). In answered(…), pass on an error with the store's own code, and otherwise reply "
                        + "cas_ok. In late(…), use code 0."})
    @DisplayName("A code tells the truth: the store's own for a refusal, 0 or 13 for what no node knows, and cas_ok only for what is done")
    void codes(Trials<Speaker> trials) {
        trials.andOnce(trial -> inARush(trial, SOME, ProtocolExercise::truthful));
        trials.ifNever("did your node answer a compare-and-set").each(trial -> truthful(trial, Dialogue.of(trial)));
    }

    static void truthful(Trial<Speaker> trial, Dialogue run) {
        for (Request r : run.requests()) {
            if (r.sort == Sort.CAS && !isPassedOn(r)) throw broken("compare-and-set",
                    "A compare-and-set does not reach the store as it was sent.", r
                    + " was passed on as " + (r.passedOn == null ? "nothing" : r.passedOn.body()) + ".")
                    .expected("type cas, " + asked(r), r.passedOn == null ? "no message to " + Dialogue.STORE : r.passedOn.type()
                    + ", " + asked(r.passedOn.body())).in(run.trace(), r.heard);
            if (r.fate == Fate.NONE || r.answers.isEmpty()) continue;
            trial.acted();
            trial.saw(r.fate == Fate.DONE ? "a compare-and-set that is done" : r.fate == Fate.REFUSED ? "a refusal" : "a silent store");
            if (!isTrue(r)) throw untrue(r).upTo(run.trace(), r.answeredAt.getFirst());
        }
    }

    private static boolean isTrue(Request r) {
        Envelope e = r.answers.getFirst();
        Object code = e.body().get("code");
        boolean error = e.type().equals("error");
        return switch (r.fate) {
            case DONE -> e.type().equals("cas_ok");
            case REFUSED -> error && r.refusal.equals(code);
            default -> error && code instanceof Long c && isIndefinite(c);
        };
    }

    /** Timeout, crash, and what a node defines itself: it may have happened, or may yet. */
    private static boolean isIndefinite(long code) {
        return code == 0 || code == 13 || code >= 1000;
    }

    private static Violation untrue(Request r) {
        Envelope e = r.answers.getFirst();
        String got = kind(e);
        return switch (r.fate) {
            case DONE -> broken("what-done-not-acknowledged", "What was done is not acknowledged.",
                    r + " was carried out by the store; " + r.envelope.src() + " got "
                    + e.body() + ".").expected("cas_ok", got);
            case REFUSED -> broken("client-not-get-store-code", "The client does not get the store's code.",
                    r + " was refused by the store with code " + r.refusal
                    + "; " + r.envelope.src() + " got " + e.body() + ".").expected("an error with code " + r.refusal, got);
            default -> broken("node-claims-know-what", "The node claims to know what it cannot know.",
                    r + " was passed on to the store, and no response came in "
                    + "time: it may have been carried out. " + r.envelope.src() + " got " + e.body() + ".")
                    .expected("an error with code 0 or 13", got);
        };
    }

    private static String kind(Envelope e) {
        Object code = e.body().get("code");
        return e.type() + (code == null ? "" : code instanceof String ? ", and as its code the text \"" + code + "\"" : ", code " + code);
    }

    private static boolean isPassedOn(Request r) {
        return r.passedOn != null && r.passedOn.type().equals("cas") && asked(r.passedOn.body()).equals(asked(r));
    }

    private static String asked(Request r) {
        return asked(r.envelope.body());
    }

    private static String asked(Map<String, Object> body) {
        return "key " + body.get("key") + " from " + body.get("from") + " to " + body.get("to");
    }
}
