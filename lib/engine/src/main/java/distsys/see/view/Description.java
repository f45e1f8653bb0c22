package distsys.see.view;

import distsys.trace.Event;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What the author of a view has said. Whatever is null or empty is guessed from the trace.
 *
 * @param title    the finding
 * @param subtitle what was run
 */
public record Description(String title, String subtitle, Cards cards, Messages messages, Places places, Focus focus, List<Mark> marks) {

    /** Leaves everything to the guess. */
    public static final Description NONE = new Description(null, null, new Cards(null, null, null, null),
            new Messages(List.of(), List.of(), List.of(), List.of(), null), new Places(List.of(), Map.of(), List.of(), Map.of()),
            new Focus(0, Long.MAX_VALUE, null, 1, null, null, false), List.of());

    /** What a node's card shows. */
    public record Cards(Template colour, Template badge, LogStrip log, List<Row> rows) {}

    /** One line of a card's table. */
    public record Row(String label, Template value) {}

    /**
     * A list that is drawn as a strip of cells.
     *
     * @param cell      the text of an entry, or null
     * @param committed how many entries the node knows to be committed, or null
     */
    public record LogStrip(Template list, Template cell, Template committed) {}

    /** Words for the messages that match; the first rule that matches and can be filled in wins. */
    public record Rule(MessagePattern pattern, Template words) {}

    /**
     * How messages are shown.
     *
     * @param notes  sentences for the numbers of the diagram
     * @param timers those that get a ring; null for all
     */
    public record Messages(List<Rule> labels, List<Rule> notes, List<MessagePattern> routine, List<MessagePattern> bulk,
                           List<MessagePattern> timers) {}

    /** Where nodes are and what they are called. A node is given by its name, or by the name of its class. */
    public record Places(List<List<String>> tiers, Map<String, List<String>> regions, List<String> clients, Map<String, String> roles) {}

    /**
     * Which part of the run is shown.
     *
     * @param from    in nanoseconds, as is {@code to}
     * @param request the message with which the diagram begins
     * @param nth     which of those, from 1; -1 for the last
     * @param until   the message with which the diagram ends
     * @param opening the event at which the animation opens
     * @param still   whether it opens as the diagram
     */
    public record Focus(long from, long to, MessagePattern request, int nth, MessagePattern until, Predicate<Event> opening,
                        boolean still) {}

    /** Points at the first event that passes the test. */
    public record Mark(Predicate<Event> event, String label, boolean violation) {}

    /** The same for another run, of which this one's findings may be false. */
    public Description headed(String otherTitle, String otherSubtitle, List<Mark> otherMarks) {
        return new Description(otherTitle, otherSubtitle, cards, messages, places, focus, otherMarks);
    }
}
