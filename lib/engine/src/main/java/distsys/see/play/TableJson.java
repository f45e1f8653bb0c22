package distsys.see.play;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.game.Effects.Effect;
import distsys.game.Game;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.run.explore.Envelope;
import distsys.trace.Canon;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Writes the table of a game that has been searched, in the form that {@code see/play/rules.js} describes.
 *
 * @param <N> the class of the nodes
 */
public final class TableJson<N extends Node<?>> {

    /** For messages without a label. Red would mean a violation, and violet a fault. */
    private static final List<String> NEUTRAL = List.of("blue", "orange", "green", "gray");

    /** How messages or timers of one type read. A bar in the words sets off the small print. */
    public record Wording(Class<?> type, String color, Function<Object, String> words) {}

    private static final int MOST_PLAIN_ROWS = 5;

    private final Game<N> game;
    private final BiConsumer<? super N, NodeCard> card;
    private final List<Wording> wordings;
    private final ObjectNode json = JsonNodeFactory.instance.objectNode();
    private final ObjectNode states = json.putObject("states"), messages = json.putObject("messages"), timers = json.putObject("timers");
    private final Map<ObjectNode, Integer> cards = new LinkedHashMap<>();
    private final List<Class<?>> types = new ArrayList<>();
    private final ArrayDeque<Integer> unwritten = new ArrayDeque<>();

    private TableJson(Game<N> game, BiConsumer<? super N, NodeCard> card, List<Wording> wordings) {
        this.game = game;
        this.card = card;
        this.wordings = wordings;
    }

    /** @param card null for cards that list a node's first fields */
    public static <N extends Node<?>> ObjectNode of(Game<N> game, BiConsumer<? super N, NodeCard> card, List<Wording> wordings) {
        return new TableJson<>(game, card, wordings).write();
    }

    private ObjectNode write() {
        ArrayNode names = json.putArray("names"), start = json.putArray("start"), goals = json.putArray("goals");
        for (int[] part : List.of(game.start().nodes(), game.start().mail(), game.start().left())) addAll(start.addArray(), part);
        for (int[] goal : game.knownGoals()) addAll(goals.addArray(), goal);
        for (int message : game.start().mail()) writeMessage(message);
        ArrayNode clients = json.putArray("clients");
        for (var id : game.program().ids()) {
            names.add(id.name());
            if (game.table().node(game.start().nodes()[id.index()]) instanceof ClientNode) clients.add(id.name());
            unwritten.add(game.start().nodes()[id.index()]);
            while (!unwritten.isEmpty()) writeState(id.name(), unwritten.remove());
        }
        json.putArray("cards").addAll(cards.keySet());
        return json.put("pace", game.rules().pace().name());
    }

    private void writeState(String name, int state) {
        if (states.has(String.valueOf(state))) return;
        ArrayNode row = states.putArray(String.valueOf(state)).add(cards.computeIfAbsent(cardOf(name, state), _ -> cards.size()));
        ArrayNode events = row.addArray();
        for (Effect effect : game.effects().knownEvents(state)) {
            writeEffect(events, effect).add(effect.event());
            if (effect.timer() == null) continue;
            describe(timers.putObject(effect.event()), effect.timer(), effect.event().substring(name.length() + 1));
        }
        ObjectNode arrivals = row.addObject();
        game.effects().knownArrivals(state).forEach((message, effects) -> {
            ArrayNode outcomes = arrivals.putArray(String.valueOf(message));
            for (Effect effect : effects) writeEffect(outcomes, effect);
        });
    }

    private ArrayNode writeEffect(ArrayNode list, Effect effect) {
        ArrayNode row = list.addArray().add(effect.next());
        effect.sends().forEach(row.addArray()::add);
        effect.costs().forEach(row.addArray()::add);
        effect.sends().forEach(this::writeMessage);
        unwritten.add(effect.next());
        return row.add(effect.crash());
    }

    private void writeMessage(int number) {
        if (messages.has(String.valueOf(number))) return;
        Envelope envelope = game.table().message(number);
        String name = game.effects().nameOf(number), route = envelope.from() + ">" + envelope.to() + " ";
        String text = name.startsWith(route) ? name.substring(route.length()) : "(empty)";
        describe(messages.putObject(String.valueOf(number)), envelope.message(), text).put("name", name).put("text", text)
                .put("from", envelope.from().index()).put("to", envelope.to().index());
    }

    private ObjectNode describe(ObjectNode target, Object message, String plain) {
        Class<?> type = message.getClass();
        if (!types.contains(type)) types.add(type);
        target.put("type", Canon.name(type));
        for (Wording wording : wordings) {
            String words = wording.type().isInstance(message) ? wording.words().apply(message) : null;
            if (words == null) continue;
            String[] parts = words.split("\\s*\\|\\s*", 2);
            return target.put("words", parts[0]).put("detail", parts.length > 1 ? parts[1] : "")
                    .put("color", NodeCard.checked(wording.color()));
        }
        return target.put("words", plain).put("detail", "").put("color", NEUTRAL.get(types.indexOf(type) % NEUTRAL.size()));
    }

    private ObjectNode cardOf(String name, int state) {
        N node = game.table().node(state);
        Map<String, Object> disk = game.table().disk(state);
        var made = new NodeCard(name, disk);
        if (card != null) {
            try {
                card.accept(node, made);
            } catch (RuntimeException e) {
                throw new IllegalArgumentException("cards(…) failed for " + name + " in the state " + Canon.fields(node) + ": " + e, e);
            }
        } else {
            Canon.fields(node).entrySet().stream().limit(MOST_PLAIN_ROWS).forEach(field -> made.row(field.getKey(), field.getValue()));
            if (!disk.isEmpty()) made.row("disk", Canon.text(disk));
        }
        return made.json();
    }

    private static void addAll(ArrayNode array, int[] numbers) {
        Arrays.stream(numbers).forEach(array::add);
    }
}
