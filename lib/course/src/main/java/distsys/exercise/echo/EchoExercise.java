package distsys.exercise.echo;

import distsys.exercise.echo.Echoing.Exchange;
import distsys.exercise.echo.Echoing.World;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.see.view.Description;
import distsys.trace.Event;
import distsys.trace.Times;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write the echo server: challenge 1 of fly.io/dist-sys.
 *
 * <p>What an echo server must do, however often it is asked, and by any number of clients.
 */
@Asks(id = "02-echo", title = "02 · the echo server", type = Node.class, answer = "MyEcho",
        explanation = "Everything the response needs is in the request, so the server remembers nothing: it may crash, be asked twice or "
                + "serve a thousand clients, and is still right. That is the cheapest kind of fault tolerance there is. Most servers of "
                + "this course are not so lucky.",
        visible = @Runs(seeds = 12, length = 4, nodes = {1, 2, 3}), submission = @Runs(seeds = 400, length = 8, nodes = {1, 2, 3, 5}))
public final class EchoExercise implements Exercise {

    @Override public Description view() {
        Description plain = Description.NONE;
        var places = new Description.Places(plain.places().tiers(), Map.of(), plain.places().clients(), Map.of("n0", "your server"));
        return new Description(null, null, plain.cards(), plain.messages(), places, plain.focus(), List.of());
    }

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 1, rules = {
            @Rule(value = "A request that comes again is answered again", mutant = "OnlyOnce"),
            @Rule(value = "Each client numbers its own requests: equal numbers of two clients are two requests", mutant = "OnePerNumber"),
            @Rule(value = "A request that a later one has overtaken is answered, too", mutant = "IgnoresOlder"),
            @Rule(value = "Whatever JSON can hold is answered", mutant = "SomeKinds"),
            @Rule(value = "A list may contain null", mutant = "CopiesLists"),
            @Rule(value = "An object may contain null", mutant = "CopiesObjects"),
            @Rule(value = "Each request is answered, however many there are", mutant = "Tires"),
            @Rule(value = "A request is answered however often it comes", mutant = "HundredRepeats")},
            hints = {
                "Follow the marked request through receive(…). Does it reach a send?",
                "Every request needs a response, even a repeated one: the first response may have been lost.",
                "Send an EchoOk to from in every call of receive(…). You need no fields and no conditions."})
    @DisplayName("Every request that arrives is answered, even one that has been answered before")
    void answered(Trials<Node<?>> trials) {
        trials.andOnce(trial -> onABusyDay(trial, EchoExercise::allAnswered));
        trials.each(trial -> {
            var run = Echoing.of(trial, World.USUAL);
            if (run.asksAgain()) trial.saw("a request that comes again");
            if (run.responseLost()) trial.saw("a lost response");
            allAnswered(run);
            allAnswered(Echoing.of(trial, World.ODD));
        });
    }

    private static void allAnswered(Echoing run) {
        for (Exchange x : run.exchanges()) {
            if (!x.sent().isEmpty() || !run.isDue(x)) continue;
            var unanswered = run.broken("request-not-answered", "A request is not answered.",
                    x.client() + " sent " + x.request().payload() + ", which arrived at "
                    + Times.text(x.request().time()) + ", and the server never answered.")
                    .expected("EchoOk to " + x.client(), "no message");
            throw new EchoStory(run).unanswered(unanswered, x);
        }
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "The response goes to the client that sent the request", mutant = "AnswersThePrevious"),
            @Rule(value = "No other client gets it", mutant = "TellsAll"),
            @Rule(value = "A request that arrives once is answered once", mutant = "AnswersTwice")},
            hints = {
                "Count the messages that leave the server after the marked request. Where does each go?",
                "One arriving request gets one response, and only its sender gets it.",
                "Call send exactly once in receive(…), with the parameter from as the destination."})
    @DisplayName("Only the client that sent the request is answered, and only once")
    void onlyWhoAsked(Trials<Node<?>> trials) {
        trials.andOnce(trial -> onABusyDay(trial, run -> toTheClient(trial, run)));
        trials.ifNever("did your server send anything").each(trial -> {
            var run = Echoing.of(trial, World.USUAL);
            if (run.clients() > 1) trial.saw("several clients");
            toTheClient(trial, run);
        });
    }

    private static void toTheClient(Trial<Node<?>> trial, Echoing run) {
        for (Exchange x : run.exchanges()) {
            for (Event sent : x.sent()) {
                trial.acted();
                if (sent.to().equals(x.client()) && sent.equals(x.sent().getFirst())) continue;
                boolean other = !sent.to().equals(x.client());
                var found = run.broken(other ? "wrong-client-answered" : "request-answered-twice",
                        other ? "The wrong client is answered." : "A request is answered twice.",
                        x.client() + " sent "
                        + x.request().payload() + ", which arrived at " + Times.text(x.request().time()) + ", and the server sent "
                        + sent.payload() + " to " + sent.to() + (other ? "." : " once more."))
                        .expected("one message, to " + x.client(), x.sent().size() == 1 ? "one, to " + sent.to() : x.sent().size()
                        + " messages");
                throw new EchoStory(run).misdirected(found, x, sent);
            }
        }
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "The response is an EchoOk", mutant = "SendsItBack"),
            @Rule(value = "It carries the number of the request", mutant = "CountsItself"),
            @Rule(value = "The number may be large", mutant = "ShortNumbers")},
            hints = {
                "Compare the response with the request. What is its type, and which number does it carry?",
                "The client matches a response to its request by the number that the client chose.",
                "Reply with a new EchoOk whose first argument is the request's msgId(), unchanged."})
    @DisplayName("The response is an EchoOk that carries the number of the request")
    void namesTheRequest(Trials<Node<?>> trials) {
        trials.andOnce(trial -> onABusyDay(trial, run -> numbered(trial, run)));
        trials.ifNever("did your server send anything to a client that had asked").each(trial -> {
            var run = Echoing.of(trial, World.USUAL);
            numbered(trial, run);
        });
    }

    private static void numbered(Trial<Node<?>> trial, Echoing run) {
        for (Exchange x : run.exchanges()) {
            for (Event sent : x.sent()) {
                if (!sent.to().equals(x.client())) continue;                                    // to whom is another property
                trial.acted();
                Integer named = Echoing.named(sent);
                if (named != null && named == x.number()) continue;
                var found = run.broken(named == null ? "no-echo-ok" : "response-names-another-request",
                        named == null ? "That is no EchoOk." : "The response names another request.",
                        x.client() + " sent "
                        + x.request().payload() + " and got " + sent.payload() + ".")
                        .expected("inReplyTo " + x.number(), named == null ? run.quoted(sent.payload()) : "inReplyTo " + named);
                throw new EchoStory(run).wrong(found, x, sent, "The client waits for an EchoOk with inReplyTo=" + x.number() + ".");
            }
        }
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "The echo comes back as it was sent: a number stays a number", mutant = "AsText"),
            @Rule(value = "A text keeps its blanks", mutant = "Trims"),
            @Rule(value = "A number keeps its fraction", mutant = "WholeNumbers"),
            @Rule(value = "A long text comes back whole", mutant = "Truncates")},
            hints = {
                "Compare the echo in the request with the one in the response, including its type and any spaces.",
                "An echo can be any JSON value. The server does not need to understand it.",
                "Pass the request's echo() straight into the EchoOk, without converting it."})
    @DisplayName("The echo comes back exactly as it was sent")
    void unchanged(Trials<Node<?>> trials) {
        trials.andOnce(trial -> onABusyDay(trial, EchoExercise::sameBack));
        trials.ifNever("did your server send an EchoOk").each(trial -> {
            for (World world : World.values()) {
                var run = Echoing.of(trial, world);
                if (run.exchanges().stream().flatMap(x -> x.sent().stream()).anyMatch(e -> Echoing.named(e) != null)) trial.acted();
                sameBack(run);
            }
        });
    }

    private static void sameBack(Echoing run) {
        for (Exchange x : run.exchanges()) {
            for (Event sent : x.sent()) {
                Integer named = Echoing.named(sent);
                if (named == null || sent.payload().equals(x.echoOk(named))) continue;             // no EchoOk: another property
                var found = run.broken("echo-not-what-sent", "The echo is not what was sent.", x.client() + " sent " + x.request().payload()
                        + " and got " + sent.payload() + ".")
                        .expected(run.quoted(x.echoOk(named)), run.quoted(sent.payload()));
                throw new EchoStory(run).altered(found, x, sent, x.echoOk(named));
            }
        }
    }

    private static void onABusyDay(Trial<Node<?>> trial, Consumer<Echoing> check) {
        check.accept(Echoing.busyDay(trial));
    }
}
