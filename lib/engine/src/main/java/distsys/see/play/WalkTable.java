package distsys.see.play;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.see.text.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The states of a walk as {@code play/walk.js} reads them. The first place is the start. */
public record WalkTable(List<String> names, List<Place> places) {

    /**
     * A step, which is an envelope if it has a sender, and otherwise a button on its node's card.
     *
     * @param sentence what happens
     * @param words    those on the envelope or the button
     * @param from     the index of the sender, or -1
     * @param to       the place that it leads to
     */
    public record Step(String sentence, String words, String color, int from, int node, int to) {

        public Step {
            NodeCard.checked(color);
        }
    }

    /**
     * @param lines  the state in words
     * @param aside  what neither the cards nor the envelopes say
     * @param open   the values that can still be decided, in order
     */
    public record Place(List<String> lines, List<NodeCard> cards, String aside, List<String> open,
                        List<Step> steps) {}

    public static NodeCard card(String name, Consumer<NodeCard> fill) {
        var card = new NodeCard(name, Map.of());
        fill.accept(card);
        return card;
    }

    /** Each card and each move is written once, and the places have their numbers. */
    public ObjectNode json() {
        var json = JsonNodeFactory.instance.objectNode();
        var values = new TreeSet<String>();
        places.forEach(place -> values.addAll(place.open()));
        values.forEach(json.putArray("values")::add);
        names.forEach(json.putArray("names")::add);
        var cards = new Json.Index<ObjectNode>();
        var moves = new Json.Index<ObjectNode>();
        ArrayNode rows = json.putArray("places");
        for (Place place : places) {
            ArrayNode row = rows.addArray();
            place.open().forEach(row.addArray()::add);
            place.cards().stream().map(card -> cards.of(card.json())).forEach(row.addArray()::add);
            ArrayNode steps = row.addArray();
            for (Step step : place.steps()) {
                steps.addArray().add(moves.of(json.objectNode().put("sentence", step.sentence())
                        .put("words", step.words()).put("detail", "").put("color", step.color())
                        .put("from", step.from()).put("to", step.node()))).add(step.to());
            }
            row.add(place.aside());
        }
        json.putArray("cards").addAll(cards.map(card -> card));
        json.putArray("messages").addAll(moves.map(move -> move));
        return json;
    }
}
