package distsys.exercise.echo;

import distsys.algo.echo.Echo;
import distsys.algo.echo.EchoOk;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Wrong echo servers. */
@Mutants(value = "02-echo", mechanical = false, shows = {"a request that comes again", "a lost response", "several clients"})
final class EchoMutants {

    private EchoMutants() {}

    @Mutant(value = "counts its answers itself instead of naming the request", fails = "namesTheRequest", hints = {
            "The client matches each response to a request by its number. Which number does your response carry?",
            "Do not count yourself: the number is ask.msgId()."})
    static final class CountsItself extends Node<Echo> {
        int answers = 0;

        @Override protected void receive(NodeId from, Echo ask) {
            send(from, new EchoOk(++answers, ask.echo()));
        }
    }

    @Mutant(value = "names the request before", fails = "namesTheRequest", hints = {
            "The client matches each response to a request by its number. Which number does your response carry?",
            "Do not count yourself: the number is ask.msgId()."})
    static final class OffByOne extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            send(from, new EchoOk(ask.msgId() - 1, ask.echo()));
        }
    }

    @Mutant(value = "sends back the request itself", fails = "namesTheRequest", hints = {
            "What did your server send: an Echo or an EchoOk?",
            "Send new EchoOk(ask.msgId(), ask.echo())."})
    static final class SendsItBack extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            send(from, ask);
        }
    }

    @Mutant(value = "answers everyone else's request, too: all hear each answer", fails = "onlyWhoAsked", hints = {
            "Which of the clients that got a response had sent this request?",
            "Send the response to from, and to no other node."})
    static final class TellsAll extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            for (NodeId peer : peers()) send(peer, new EchoOk(ask.msgId(), ask.echo()));
        }
    }

    @Mutant(value = "answers who asked before", fails = "onlyWhoAsked", hints = {
            "The response went to a client that had sent another request. Who sent this one?",
            "The sender is the parameter from. It can be another client each time."})
    static final class AnswersThePrevious extends Node<Echo> {
        NodeId previous;

        @Override protected void receive(NodeId from, Echo ask) {
            send(previous == null ? from : previous, new EchoOk(ask.msgId(), ask.echo()));
            previous = from;
        }
    }

    @Mutant(value = "answers twice, against loss", fails = "onlyWhoAsked", hints = {
            "The server sends two responses to one request. Who sends the request again if the response is lost?",
            "Send one EchoOk per call of receive: the client takes care of losses."})
    static final class AnswersTwice extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            send(from, new EchoOk(ask.msgId(), ask.echo()));
            send(from, new EchoOk(ask.msgId(), ask.echo()));
        }
    }

    @Mutant(value = "trims what it is told", fails = "unchanged", hints = {
            "Compare the two texts character by character. Where did the blanks go?",
            "Pass on ask.echo() itself, without working on it."})
    static final class Trims extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            send(from, new EchoOk(ask.msgId(), ask.echo() instanceof String text ? text.strip() : ask.echo()));
        }
    }

    @Mutant(value = "turns whatever it is told into a text", fails = "unchanged", hints = {
            "Look at the quotation marks: the client sent no text, and got one. Where did that happen?",
            "echo is an Object. Pass on ask.echo() itself instead of a text made from it."})
    static final class AsText extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            send(from, new EchoOk(ask.msgId(), String.valueOf(ask.echo())));
        }
    }

    @Mutant(value = "knows whole numbers only", fails = "unchanged", hints = {
            "Compare the two numbers. What is missing from yours?",
            "Pass on ask.echo() itself: as a whole number it loses its fraction."})
    static final class WholeNumbers extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            send(from, new EchoOk(ask.msgId(), ask.echo() instanceof Number number ? (Object) number.longValue() : ask.echo()));
        }
    }

    @Mutant(value = "has an answer to texts, numbers and lists only", fails = "answered", hints = {
            "What kind of value is the echo in this request? Which kinds does your server answer?",
            "JSON also holds true, false, null and objects. Pass on ask.echo() without looking at its type."})
    static final class SomeKinds extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            Object echo = ask.echo();
            if (echo instanceof String || echo instanceof Number || echo instanceof Iterable) send(from, new EchoOk(ask.msgId(), echo));
        }
    }

    @Mutant(value = "answers a hundred requests, and then no more", fails = "answered", hints = {
            "How many requests had your server answered by then? What ran out?",
            "The server needs no memory: leave out whatever counts or collects requests."})
    static final class Tires extends Node<Echo> {
        int left = 100;

        @Override protected void receive(NodeId from, Echo ask) {
            if (left-- > 0) send(from, new EchoOk(ask.msgId(), ask.echo()));
        }
    }

    @Mutant(value = "answers a request once, even if the response was lost", fails = "answered", hints = {
            "The server had answered this request before. Did the response reach the client?",
            "A client that sends a request again has not heard your response. Answer every request that arrives."})
    static final class OnlyOnce extends Node<Echo> {
        record Asked(NodeId by, int msgId) {}

        final Set<Asked> asked = new HashSet<>();

        @Override protected void receive(NodeId from, Echo ask) {
            if (asked.add(new Asked(from, ask.msgId()))) send(from, new EchoOk(ask.msgId(), ask.echo()));
        }
    }

    @Mutant(value = "answers each number once, whichever client used it", fails = "answered", hints = {
            "Your server has answered a request with this number before. Is this the same one, and did the response arrive?",
            "Each client counts from 1, and repeats what was not answered. Remember no numbers: answer every request that arrives."})
    static final class OnePerNumber extends Node<Echo> {
        final Set<Integer> answered = new HashSet<>();

        @Override protected void receive(NodeId from, Echo ask) {
            if (answered.add(ask.msgId())) send(from, new EchoOk(ask.msgId(), ask.echo()));
        }
    }

    @Mutant(value = "sends nothing", fails = "answered", hints = {
            "receive(from, ask) is called for each request that arrives. What does your server send there?",
            "send(to, message) sends a message to a node."})
    static final class Silent extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) { }
    }

    @Mutant(value = "has nothing to say to null", fails = "answered", hints = {
            "What is the echo in this request?",
            "JSON can hold null, so null is an echo like any other."})
    static final class SilentOnNull extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            if (ask.echo() != null) send(from, new EchoOk(ask.msgId(), ask.echo()));
        }
    }

    @Mutant(value = "copies a list, which fails if it contains null", fails = "answered", hints = {
            "Look at what is inside the echo in this request. What does your server do with it?",
            "List.copyOf and Map.copyOf reject null, which JSON allows. Pass on ask.echo() itself: it needs no copy."})
    static final class CopiesLists extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            send(from, new EchoOk(ask.msgId(), ask.echo() instanceof List<?> list ? List.copyOf(list) : ask.echo()));
        }
    }

    @Mutant(value = "copies an object, which fails if it contains null", fails = "answered", hints = {
            "Look at what is inside the echo in this request. What does your server do with it?",
            "List.copyOf and Map.copyOf reject null, which JSON allows. Pass on ask.echo() itself: it needs no copy."})
    static final class CopiesObjects extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            send(from, new EchoOk(ask.msgId(), ask.echo() instanceof Map<?, ?> map ? Map.copyOf(map) : ask.echo()));
        }
    }

    @Mutant(value = "adds words of its own", fails = "unchanged", hints = {
            "What is in your response that was not in the request?",
            "Pass on ask.echo() itself, and nothing else."})
    static final class AddsWords extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            send(from, new EchoOk(ask.msgId(), "echo: " + ask.echo()));
        }
    }

    @Mutant(value = "has nothing to say to an empty text", fails = "answered", hints = {
            "What is the echo in this request?",
            "An empty text is an echo like any other."})
    static final class SilentWhenEmpty extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            if (!"".equals(ask.echo())) send(from, new EchoOk(ask.msgId(), ask.echo()));
        }
    }

    @Mutant(value = "ignores a request that is older than the client's latest", fails = "answered", hints = {
            "Look at the numbers of this client's requests, in the order they arrived. Why did your server skip this one?",
            "The server needs no memory of numbers. Answer every request that arrives."})
    static final class IgnoresOlder extends Node<Echo> {
        final Map<NodeId, Integer> latest = new TreeMap<>();

        @Override protected void receive(NodeId from, Echo ask) {
            if (ask.msgId() == latest.merge(from, ask.msgId(), Math::max)) send(from, new EchoOk(ask.msgId(), ask.echo()));
        }
    }

    @Mutant(value = "answers the same request at most a hundred times", fails = "answered", hints = {
            "How often had this request arrived before? Why did your server skip it this time?",
            "Any number of responses can be lost. Answer every request that arrives, and count nothing."})
    static final class HundredRepeats extends Node<Echo> {
        final Map<String, Integer> times = new TreeMap<>();

        @Override protected void receive(NodeId from, Echo ask) {
            if (times.merge(from + " " + ask.msgId(), 1, Integer::sum) <= 100) send(from, new EchoOk(ask.msgId(), ask.echo()));
        }
    }

    @Mutant(value = "keeps the number in a short", fails = "namesTheRequest", hints = {
            "Small numbers come back as they were sent. What happens to a large one in your server?",
            "Pass on ask.msgId() itself: it can be any positive int."})
    static final class ShortNumbers extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            send(from, new EchoOk((short) ask.msgId(), ask.echo()));
        }
    }

    @Mutant(value = "cuts a long text short", fails = "unchanged", hints = {
            "Compare the end of the echo in the request with its end in the response.",
            "Pass on ask.echo() itself, however long it is."})
    static final class Truncates extends Node<Echo> {
        @Override protected void receive(NodeId from, Echo ask) {
            Object echo = ask.echo() instanceof String text && text.length() > 65_535 ? text.substring(0, 65_535) : ask.echo();
            send(from, new EchoOk(ask.msgId(), echo));
        }
    }

    @Right("remembers each response, and sends it again when the request is repeated")
    static final class Remembers extends Node<Echo> {
        final Map<String, EchoOk> responses = new TreeMap<>();

        @Override protected void receive(NodeId from, Echo ask) {
            send(from, responses.computeIfAbsent(from + " " + ask.msgId(), _ -> new EchoOk(ask.msgId(), ask.echo())));
        }
    }
}
