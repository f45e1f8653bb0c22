package distsys.exercise.echo;

import distsys.algo.echo.Envelope;
import distsys.algo.echo.Speaker;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.model.NodeId;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import distsys.trace.TraceDetails;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A node under test, as lines in and lines out: clients, right and malformed requests, and a store that does, refuses, or is not heard of.
 */
final class Dialogue {

    /** What a line is. */
    enum Sort { INIT, INIT_AGAIN, ECHO, ECHO_BARE, UNKNOWN_TYPE, NO_TYPE, NO_NUMBER, NO_JSON, NO_BODY, CAS, STORE_DOES, STORE_REFUSES,
            LATE, STORE_AFTER_ALL, STRANGE_ANSWER }

    /** What became of a compare-and-set at the store. */
    enum Fate { NONE, DONE, REFUSED, SILENT }

    /** A line that the node heard, and the lines that it said then. */
    record Turn(Sort sort, String line, List<String> said, Event heard) {}

    /** A request that a client waits for, and all answers that name it. */
    static final class Request {
        final Sort sort;
        final String line;
        final Envelope envelope;
        final Event heard;
        final List<Envelope> answers = new ArrayList<>();
        final List<Event> answeredAt = new ArrayList<>();
        Fate fate = Fate.NONE;
        /** The code with which the store refused it; null if it did not. */
        Long refusal;
        /** What the store was asked for it; null if nothing. */
        Envelope passedOn;
        /** When the node has to respond: on the request itself, or else on the store's response or the timeout. */
        Event due;

        Request(Sort sort, String line, Envelope envelope, Event heard) {
            this.sort = sort;
            this.line = line;
            this.envelope = envelope;
            this.heard = heard;
            due = heard;
        }

        @Override public String toString() {
            return envelope.src() + "'s " + (envelope.type().isEmpty() ? "request" : envelope.type()) + " with msg_id " + envelope.msgId();
        }
    }

    /** Said to a client, and an answer to nothing that it waits for. */
    record Astray(Envelope envelope, Event said) {}

    static final String STORE = "lin-kv";
    private static final List<Sort> REQUESTS = List.of(Sort.INIT_AGAIN, Sort.ECHO, Sort.ECHO, Sort.ECHO_BARE, Sort.UNKNOWN_TYPE,
            Sort.NO_TYPE, Sort.NO_NUMBER, Sort.NO_JSON, Sort.NO_BODY,
            Sort.CAS, Sort.CAS, Sort.CAS, Sort.STRANGE_ANSWER);
    private static final List<Sort> STORE_ACTS = List.of(Sort.STORE_DOES, Sort.STORE_REFUSES, Sort.LATE, Sort.STORE_AFTER_ALL);
    private static final List<Integer> CODES = List.of(11, 12, 14, 20, 22);
    private static final long STEP = 1_000_000;
    /** From this length on, a dialogue has rare lines, too. The shorter ones stay easy to read. */
    private static final int RARE_FROM = 5;

    private final Speaker node;
    private final Draws draws;
    /** What an echo is, and of what type a request without a number. */
    private final Draws kinds;
    private final NodeId me, store;
    private final Map<String, NodeId> ids = new LinkedHashMap<>();
    private final Set<NodeId> clients = new TreeSet<>();
    private final List<Turn> turns = new ArrayList<>();
    private final List<Request> requests = new ArrayList<>();
    /** By client and number. A client uses a number again only when it has its response. */
    private final Map<String, Request> latest = new HashMap<>();
    /** Requests of the node for which no client waits any more, and to which the store may still respond. */
    private final List<Long> settled = new ArrayList<>();
    private final List<Astray> astray = new ArrayList<>();
    /** What the store owes, by the number of the node's request. */
    private final Map<Long, Request> open = new TreeMap<>();
    private final List<Event> events = new ArrayList<>();
    private final long seed;
    /** By client: each numbers its own requests. */
    private final Map<String, Long> lastIds = new TreeMap<>();
    private long time;

    private Dialogue(Trial<Speaker> trial) {
        draws = trial.draws(1);
        kinds = trial.draws(2);
        seed = trial.seed();
        node = trial.make();
        me = id("n" + (1 + draws.nextInt(5)));
        store = id(STORE);
        for (int i = 0; i <= trial.size(); i++) clients.add(id("c" + i));
        lastIds.put("c1", kinds.pick(List.of(0L, 0L, 299L)));             // it may have counted for a while already
    }

    static Dialogue of(Trial<Speaker> trial) {
        return trial.once("dialogue", () -> new Dialogue(trial).talk(trial.length(), trial.draws(3)));
    }

    /** Very many requests are open at the same time, and the store responds to some long after their clients were answered. */
    static Dialogue rush(Trial<Speaker> trial, int requests) {
        var dialogue = new Dialogue(trial);
        dialogue.hear(Sort.INIT);
        for (Object echo : Oddities.LARGE) dialogue.echo(echo);
        for (int i = 0; i < requests; i++) dialogue.hear(Sort.CAS);
        while (!dialogue.open.isEmpty()) dialogue.theStoreActs(CODES);
        dialogue.hear(Sort.CAS);
        dialogue.settled.stream().limit(3).forEach(dialogue::afterAll);
        while (!dialogue.open.isEmpty()) dialogue.theStoreActs(CODES);
        return dialogue;
    }

    /**
     * After the init, the script is repeated {@link Trial#length} times.
     *
     * @param judge is called whenever the store owes nothing, so that a failing dialogue ends near its mistake
     */
    static Dialogue scripted(Trial<Speaker> trial, List<Sort> script, Consumer<Dialogue> judge) {
        var dialogue = new Dialogue(trial);
        dialogue.hear(Sort.INIT);
        judge.accept(dialogue);
        for (int i = 0; i < trial.length(); i++) {
            for (Sort sort : script) {
                if (!STORE_ACTS.contains(sort)) dialogue.hear(sort);
                else if (!dialogue.open.isEmpty()) dialogue.theStoreActs(sort, CODES);
                if (dialogue.open.isEmpty()) judge.accept(dialogue);
            }
        }
        return dialogue;
    }

    private Dialogue talk(int length, Draws rare) {
        if (length >= RARE_FROM && rare.chance(0.3)) request(Sort.NO_JSON, "c0", RareLines.noEnvelope("c0", me.name(), rare));
        hear(Sort.INIT);
        for (int i = 0; i < length; i++) {
            hear(REQUESTS.get(draws.nextInt(REQUESTS.size())));
            if (!open.isEmpty() && draws.chance(0.5)) theStoreActs(CODES);
        }
        while (!open.isEmpty()) theStoreActs(CODES);
        if (length >= RARE_FROM) talkRarely(length / 2 + 2, rare);
        return this;
    }

    /** Rare lines, rare codes, and responses that arrive when the node has long been busy with other requests. */
    private void talkRarely(int length, Draws rare) {
        for (int i = 0; i < length; i++) {
            Sort sort = rare.pick(RareLines.SORTS);
            String from = rare.pick(RareLines.SENDERS);
            long number = rare.pick(RareLines.NUMBERS);
            Request before = latest.get(from + " " + number);
            // The text does not say whether a repeated compare-and-set is a new one, so only the same stateless request is repeated.
            if (before == null) request(sort, from, RareLines.line(sort, from, me.name(), number, rare));
            else if (before.sort != Sort.CAS) request(before.sort, from, before.line);
            if (!settled.isEmpty() && rare.chance(0.3)) afterAll(rare.pick(settled));
            if (!open.isEmpty() && rare.chance(0.3)) theStoreActs(RareLines.CODES);
        }
        if (rare.chance(0.2)) request(Sort.INIT_AGAIN, "c0", requests.getFirst().line);
        while (!open.isEmpty()) theStoreActs(RareLines.CODES);
    }

    private NodeId id(String name) {
        return ids.computeIfAbsent(name, _ -> new NodeId(ids.size(), name));
    }

    // ------------------------------------------------------------------ what the node hears

    private void hear(Sort sort) {
        String client = sort == Sort.INIT ? "c0" : "c" + (1 + draws.nextInt(ids.size() - 3));
        long number = lastIds.merge(client, 1L + draws.nextInt(3), Long::sum);
        String to = me.name();
        Object key = draws.nextInt(3), from = draws.nextInt(5), value = draws.nextInt(5);
        String line = switch (sort) {
            case INIT, INIT_AGAIN -> Envelope.line(client, to, "type", "init", "msg_id", number, "node_id",
                    sort == Sort.INIT_AGAIN && kinds.chance(0.5) ? "n9" : to, "node_ids",
                    seed % 2 == 0 ? List.of(to, "n9") : List.of("n9", to));
            case ECHO -> Envelope.line(client, to, "type", "echo", "msg_id", number, "echo", said(draws.nextInt(128)));
            case ECHO_BARE -> Envelope.line(client, to, "type", "echo", "msg_id", number);
            case UNKNOWN_TYPE -> Envelope.line(client, to, "type", "dance", "msg_id", number);
            case NO_TYPE -> Envelope.line(client, to, "msg_id", number, "echo", "Please echo " + draws.nextInt(128));
            case NO_NUMBER -> Envelope.line(client, to, "type", kinds.pick(List.of("echo", "dance", "init", "cas", "")), "echo",
                    "No client waits for this");
            case NO_JSON -> "Please echo " + draws.nextInt(128);
            case NO_BODY -> "{\"src\":\"" + client + "\",\"dest\":\"" + to + "\"}";
            case CAS -> Envelope.line(client, to, "type", "cas", "msg_id", number, "key", key, "from", from, "to", value);
            case STRANGE_ANSWER -> strangeAnswer(client, number);
            default -> throw new IllegalArgumentException(sort + " is no line of a client");
        };
        request(sort, client, line);
    }

    private void echo(Object echo) {
        long number = lastIds.merge("c1", 1L, Long::sum);
        request(Sort.ECHO, "c1", Envelope.line("c1", me.name(), "type", "echo", "msg_id", number, "echo", echo));
    }

    private void request(Sort sort, String client, String line) {
        Envelope asked = Envelope.read(line);
        Turn turn = heard(sort, id(asked == null ? client : asked.src()), line);
        // whatever is said to that is the business of another property
        if (asked == null) return;
        var request = asked.msgId() == null || sort == Sort.STRANGE_ANSWER ? null : new Request(sort, line, asked, turn.heard());
        if (request != null) {
            requests.add(request);
            latest.put(client + " " + asked.msgId(), request);
        }
        told(turn, request);
    }

    /** A response to nothing that the node has asked. Only in_reply_to shows that it is one: neither its sender nor its type does. */
    private String strangeAnswer(String client, long number) {
        long unasked = 1_000_000 + number;
        return kinds.chance(0.5) ? fromStore("type", "cas_ok", "in_reply_to", unasked) : Envelope.line(client, me.name(), "type",
                kinds.pick(List.of("echo_ok", "cas_ok", "echo", "dance")), "in_reply_to", unasked, "msg_id", number);
    }

    /** A text, for the most part; an echo is whatever JSON holds. */
    private Object said(int number) {
        return switch (kinds.nextInt(8)) {
            case 0 -> number;
            case 1 -> number + 0.5;
            case 2 -> number % 2 == 0;
            case 3 -> Arrays.asList("a list", null, number);
            case 4 -> Map.of("number", number);
            case 5 -> number % 3 == 0 ? "" : null;
            default -> "Please echo " + number;
        };
    }

    /**
     * What the store does with one of its requests, in any order: it does it, refuses, or is not heard of; after the timeout its response
     * may still come, and any response may come twice.
     */
    private void theStoreActs(List<Integer> codes) {
        theStoreActs(STORE_ACTS.get(draws.nextInt(STORE_ACTS.size())), codes);
    }

    private void theStoreActs(Sort act, List<Integer> codes) {
        Long call = kinds.pick(List.copyOf(open.keySet()));
        Request request = open.remove(call);
        settled.add(call);
        int turn = turns.size();
        request.fate = act == Sort.STORE_DOES ? Fate.DONE : act == Sort.STORE_REFUSES ? Fate.REFUSED : Fate.SILENT;
        switch (act) {
            case STORE_DOES -> told(answered(Sort.STORE_DOES, call, true, codes), null);
            case STORE_REFUSES -> {
                Turn refused = answered(Sort.STORE_REFUSES, call, false, codes);
                request.refusal = (Long) Envelope.read(refused.line()).body().get("code");
                told(refused, null);
            }
            default -> {
                told(late(call), null);
                if (act == Sort.STORE_AFTER_ALL) told(answered(Sort.STORE_AFTER_ALL, call, draws.chance(0.5), codes), null);
            }
        }
        request.due = turns.get(turn).heard();
        if (act != Sort.LATE && kinds.chance(0.3)) {
            Turn response = turns.getLast();
            told(heard(Sort.STORE_AFTER_ALL, store, response.line()), null);
        }
    }

    private void afterAll(long call) {
        told(answered(Sort.STORE_AFTER_ALL, call, draws.chance(0.5), CODES), null);
    }

    private Turn answered(Sort sort, long call, boolean done, List<Integer> codes) {
        return heard(sort, store, done ? fromStore("type", "cas_ok", "in_reply_to", call)
                : fromStore("type", "error", "in_reply_to", call, "code", draws.pick(codes), "text", "no"));
    }

    /** The protocol lets a response have a number of its own. */
    private String fromStore(Object... keysAndValues) {
        var body = new ArrayList<>(List.of(keysAndValues));
        if (kinds.chance(0.3)) body.addAll(List.of("msg_id", 700 + turns.size()));
        return Envelope.line(STORE, me.name(), body.toArray());
    }

    private Turn late(long call) {
        time += STEP;
        var heard = new Event(events.size(), time, me, Kind.LOG, Event.NONE, null, null, "LogLine(clock=" + time / STEP + " ms, text="
                + Canon.text("request " + call + " is not answered in time") + ")");
        events.add(heard);
        return said(Sort.LATE, "late(" + call + ")", heard, node.late(call));
    }

    private Turn heard(Sort sort, NodeId from, String line) {
        time += STEP;
        Envelope e = Envelope.read(line);
        String text = e == null ? "Line(" + Canon.text(line) + ")" : text(e);
        var sent = new Event(events.size(), time, from, Kind.SEND, Event.NONE, from, me, text);
        events.add(sent);
        var delivered = new Event(events.size(), time + STEP / 2, me, Kind.DELIVER, sent.seq(), from, me, text);
        events.add(delivered);
        return said(sort, line, delivered, node.hear(line));
    }

    // ------------------------------------------------------------------ what the node says

    private Turn said(Sort sort, String line, Event heard, List<?> lines) {
        var said = new ArrayList<String>();
        if (lines != null) {
            for (Object each : lines) {
                if (each instanceof String text) said.add(text);
                else throw noText(sort == Sort.LATE ? "late(…)" : "hear(…)", line, heard, each);
            }
        }
        var turn = new Turn(sort, line, List.copyOf(said), heard);
        turns.add(turn);
        return turn;
    }

    private Violation noText(String call, String line, Event heard, Object said) {
        String what = said == null ? "null" : "the " + said.getClass().getSimpleName() + " " + said;
        return Violation.broken("line-no-text", "A line is no text.",
                "After " + line + " " + call + " returned a list with " + what + " in it.")
                .expected("lines for stdout, each a String", what).upTo(trace(), heard);
    }

    /** Takes note of what was said: requests to the store, and answers, of which one to {@code request} may be the first. */
    private void told(Turn turn, Request request) {
        for (String line : turn.said()) {
            Envelope e = Envelope.read(line);
            NodeId to = e == null ? null : ids.get(e.dest());
            if (to == null || to.equals(me)) continue;                              // no message, or to nobody: another property
            var said = new Event(events.size(), time + STEP / 2, me, Kind.SEND, Event.NONE, me, to, text(e));
            events.add(said);
            events.add(new Event(events.size(), time + STEP, to, Kind.DELIVER, said.seq(), me, to, said.payload()));
            if (to.equals(store)) {
                if (e.msgId() == null || request == null || request.sort != Sort.CAS) continue;
                request.passedOn = e;
                open.put(e.msgId(), request);
                continue;
            }
            Request answered = e.inReplyTo() == null ? null : latest.get(e.dest() + " " + e.inReplyTo());
            if (answered == null) {
                astray.add(new Astray(e, said));
                continue;
            }
            answered.answers.add(e);
            answered.answeredAt.add(said);
        }
    }

    /** A body as a record would show: {@code EchoOk(inReplyTo=1, echo="hi")}. */
    private static String text(Envelope e) {
        var parts = new StringJoiner(", ", "(", ")").setEmptyValue("");
        e.body().forEach((key, value) -> {
            if (!key.equals("type")) parts.add(camel(key) + "=" + Canon.text(value));
        });
        String type = camel(e.type().isEmpty() ? "untyped" : e.type());
        return type.substring(0, 1).toUpperCase(Locale.ROOT) + type.substring(1) + parts;
    }

    private static String camel(String snake) {
        var out = new StringBuilder();
        for (String word : snake.split("_")) {
            out.append(out.isEmpty() || word.isEmpty() ? word : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1));
        }
        return out.isEmpty() ? "Nameless" : out.toString();
    }

    // ------------------------------------------------------------------ for the properties

    String me() {
        return me.name();
    }

    boolean exists(String name) {
        return ids.containsKey(name) || name.equals("n9");
    }

    List<Turn> turns() {
        return turns;
    }

    List<Request> requests() {
        return requests;
    }

    List<Astray> astray() {
        return astray;
    }

    Trace trace() {
        var settings = new TreeMap<>(Map.of("engine", "lines", "seed", Long.toString(seed)));
        settings.putAll(TraceDetails.ofClients(List.copyOf(clients)));
        return new Trace(settings, List.copyOf(ids.values()), events, Map.of(), 0, events.size());
    }
}
