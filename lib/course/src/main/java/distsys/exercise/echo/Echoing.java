package distsys.exercise.echo;

import distsys.algo.echo.Asker;
import distsys.algo.echo.Echo;
import distsys.algo.echo.EchoOk;
import distsys.exercise.echo.Caller.Batch;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Some clients and the echo server under test, over a network that loses and duplicates; read off the trace: each request, and what was
 * sent for it.
 */
final class Echoing {

    /** What the clients say. */
    enum World {
        /** Texts, for the most part, and a few calls each. */ USUAL,
        /** Whatever else JSON holds, on a slow network; or, now and then, many calls of one client. */ ODD
    }

    /** A request that arrived, with its number and its echo, and what the server sent for it. */
    record Exchange(Event request, int number, Object echo, List<Event> sent) {

        NodeId client() {
            return request.from();
        }

        /** The text of an {@code EchoOk} that names this number and holds the echo as it came. */
        String echoOk(int named) {
            return Canon.text(new EchoOk(named, echo));
        }
    }

    /** A right server is done after some hundred; clients of one that answers none ask forever. */
    private static final long EVENTS = 2_000, MANY_EVENTS = 6_000;
    /** In the odd world a client on its own makes so many calls, where the trial has this length. */
    private static final int MANY = 150, LONG_RUN = 4;

    /** On a busy day: how many clients call, and how many calls the first one makes, and how often it repeats one. */
    private static final int CROWD = 70, CALLS = 1_100, REPEATS = 130;
    /** Up to this number, so that n1's request 11 meets n11's request 1. */
    private static final int FIRST_CALLS = 12;
    /** A number beyond what a {@code short} or a {@code char} holds. */
    private static final int HIGH = 65_537;
    private static final long BUSY_EVENTS = 30_000;

    private final Outcome<Node<?>> outcome;
    private final int clients;
    private final List<Exchange> exchanges = new ArrayList<>();

    private Echoing(Trial<Node<?>> trial, World world) {
        clients = trial.size();
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(trial.nodes());
        Draws draws = trial.draws(1 + world.ordinal());
        boolean isLong = world == World.ODD && clients == 1 && trial.length() == LONG_RUN;
        var says = new ArrayList<List<Object>>();
        for (int i = 0; i < clients; i++) {
            List<Object> all = said(world, isLong ? MANY : trial.length(), draws);
            says.add(all);
            nodes.add(() -> new Asker(all, Duration.ofMillis(60)));
        }
        // Slower than the clients' patience, so that a repeated request is overtaken by the next one.
        Duration slowest = Duration.ofMillis(world == World.ODD && !isLong ? 100 : 20);
        outcome = trial.run(trial.settings().withLatency(Distribution.uniform(Duration.ofMillis(1), slowest)).withLoss(0.2)
                .withDuplication(0.1).withEvents(isLong ? MANY_EVENTS : EVENTS), nodes);
        read((client, number) -> says.get(client - 1).get(number - 1));
    }

    private Echoing(Trial<Node<?>> trial) {
        clients = CROWD;
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(List.of(trial.nodes()));
        Duration soon = Duration.ofMillis(50);
        var batches = new ArrayList<>(List.of(new Batch(soon, calls(1, 1, CALLS))));
        batches.addAll(Collections.nCopies(REPEATS, new Batch(soon, calls(1, CALLS, CALLS))));
        batches.add(new Batch(soon, calls(1, 1, 3)));
        batches.add(new Batch(Duration.ofDays(2), calls(1, CALLS, CALLS + 1)));
        batches.add(new Batch(soon, calls(1, HIGH, HIGH + 1)));
        nodes.add(() -> new Caller(batches));
        for (int client = 2; client <= CROWD; client++) {
            List<Batch> few = List.of(new Batch(soon, calls(client, 1, client <= FIRST_CALLS ? FIRST_CALLS : 1)));
            nodes.add(() -> new Caller(few));
        }
        outcome = trial.run(trial.settings().withEvents(BUSY_EVENTS).withKeep(Settings.KEEP, false), nodes);
        read(Echoing::busyEcho);
    }

    /** Many clients, many calls at the same time, many repetitions, a long pause, and every odd echo. Nothing is lost. */
    static Echoing busyDay(Trial<Node<?>> trial) {
        return new Echoing(trial);
    }

    private static List<Echo> calls(int client, int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(number -> new Echo(number, busyEcho(client, number))).toList();
    }

    private static Object busyEcho(int client, int number) {
        int odd = number - FIRST_CALLS - 1, large = odd - Oddities.SHORT.size();
        if (odd < 0 || large >= Oddities.LARGE.size()) return client + "/" + number;
        return large < 0 ? Oddities.SHORT.get(odd) : Oddities.LARGE.get(large);
    }

    /** @param says the echo, by the client's index and the request's number */
    private void read(BiFunction<Integer, Integer, Object> says) {
        for (Event e : trace().events()) {
            // What a server sends itself is its own business.
            if (e.node() == null || e.node().index() != 0 || e.isMessage() && e.from().equals(e.to())) continue;
            if (e.kind() == Kind.DELIVER) exchanges.add(exchange(e, says));
            else if (e.kind() == Kind.SEND && !exchanges.isEmpty()) askedFor(e).sent().add(e);
        }
    }

    private static Exchange exchange(Event request, BiFunction<Integer, Integer, Object> says) {
        int number = (int) request.message().number("msgId");
        return new Exchange(request, number, says.apply(request.from().index(), number), new ArrayList<>());
    }

    /** The request that this answers. It may have come a while ago; if none fits, it is the one that the server heard last. */
    private Exchange askedFor(Event sent) {
        Integer named = named(sent);
        for (Exchange x : exchanges.reversed()) {
            if (x.sent().isEmpty() && x.client().equals(sent.to()) && named != null && x.number() == named) return x;
        }
        return exchanges.getLast();
    }

    static Echoing of(Trial<Node<?>> trial, World world) {
        return trial.once(world, () -> new Echoing(trial, world));
    }

    private static List<Object> said(World world, int length, Draws draws) {
        var all = new ArrayList<Object>();
        for (int i = 0; i < length; i++) all.add(world == World.USUAL ? usual(draws) : odd(draws));
        return all;
    }

    private static Object usual(Draws draws) {
        return switch (draws.nextInt(6)) {
            case 0 -> draws.nextInt(1_000);
            case 1 -> "";
            case 2 -> List.of("a list", draws.nextInt(10));
            case 3 -> " Blanks " + draws.nextInt(100) + " ";
            default -> "Please echo " + draws.nextInt(128);
        };
    }

    private static Object odd(Draws draws) {
        return switch (draws.nextInt(7)) {
            case 0 -> draws.nextInt(100) + 0.5;
            case 1 -> draws.chance(0.5);
            case 2 -> anObject(draws.nextInt(10));
            case 3 -> -5_000_000_000L - draws.nextInt(10);
            case 4 -> "\"Two\"\nlines, " + draws.nextInt(10);
            case 5 -> Collections.unmodifiableList(Arrays.asList(List.of(), "", null, draws.nextInt(10)));
            default -> null;
        };
    }

    /** JSON allows null inside an object or a list, where Java's immutable collections do not. */
    private static Object anObject(int number) {
        return number % 2 == 0 ? Map.of("number", number) : Collections.singletonMap("key " + number, null);
    }

    /** The number that an answer names; null if the message is no {@code EchoOk}. */
    static Integer named(Event sent) {
        MessageText message = sent.message();
        if (!message.type().equals("EchoOk") || !message.has("inReplyTo")) return null;
        try {
            return Integer.valueOf(message.text("inReplyTo"));
        } catch (NumberFormatException e) {
            return null;                                            // a type of the learner's own, with the same name
        }
    }

    Trace trace() {
        return outcome.trace();
    }

    List<Exchange> exchanges() {
        return exchanges;
    }

    /** A violation in this run. A story shows little of a busy day, so its detail sets the scene. */
    Violation broken(String id, String headline, String detail) {
        String scene = isBusy() ? clients + " clients send more than a thousand requests, some of them again and again. " : "";
        return Violation.broken(id, headline, scene + quoted(detail));
    }

    /** The echoes of a busy day may be too long to quote in full. */
    String quoted(String text) {
        return isBusy() ? Words.cut(text) : text;
    }

    private boolean isBusy() {
        return clients == CROWD;
    }

    /** Whether an answer must be there by now: the run ended on its own, or long after the request. */
    boolean isDue(Exchange exchange) {
        return outcome.ending() == Outcome.Ending.QUIET || 2 * exchange.request().time() < trace().end();
    }

    int clients() {
        return clients;
    }

    /** Whether a request reached the server more than once. */
    boolean asksAgain() {
        var seen = new HashSet<String>();
        for (Exchange x : exchanges) if (!seen.add(x.client().index() + ":" + x.number())) return true;
        return false;
    }

    boolean responseLost() {
        return trace().ofKind(Kind.DROP).stream().anyMatch(e -> e.type().equals("EchoOk"));
    }
}
