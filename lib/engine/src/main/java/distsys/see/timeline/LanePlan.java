package distsys.see.timeline;

import distsys.see.cast.Hints;
import distsys.see.view.Description;
import distsys.see.view.MessagePattern;
import distsys.see.view.Template;
import distsys.trace.Event;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** What a picture of intervals is asked to show. Each part comes from one method of {@code StateTimeline}. Times are in nanoseconds. */
public record LanePlan(List<Part> parts) {

    public sealed interface Part {}

    public record States(Template words) implements Part {}

    public record Sent(MessagePattern message, Template words) implements Part {}

    /** Without {@code who} and {@code key}, each element of the field is a key of the node that has the field. */
    public record Locks(boolean isHeld, String field, Template who, Template key) implements Part {}

    public record Timer(MessagePattern timer, Template words) implements Part {}

    public record Given(String lane, long from, long to, String words) implements Part {}

    /** @param type null if the function alone chooses */
    public record Messages(String type, Function<Event, String> words) implements Part {}

    public record Tone(String name, List<String> beginnings) implements Part {}

    public record Rows(List<String> names) implements Part {}

    public record Marked(Description.Mark mark) implements Part {}

    public record Hinted(Hints hints) implements Part {}

    public record Between(long from, long to) implements Part {}

    public enum Flag implements Part { WAIT_GRAPH, DISK, BY_STEP }

    public LanePlan with(Part part) {
        return new LanePlan(Stream.concat(parts.stream(), Stream.of(part)).toList());
    }

    /** The parts of this type, the latest first. */
    public <T extends Part> List<T> all(Class<T> type) {
        return parts.reversed().stream().filter(type::isInstance).map(type::cast).toList();
    }

    public Hints hints() {
        return all(Hinted.class).stream().map(Hinted::hints).findFirst().orElse(Hints.NONE);
    }

    String tone(String words, String otherwise) {
        return all(Tone.class).stream().filter(tone -> tone.beginnings().stream().anyMatch(words::startsWith)).map(Tone::name)
                .findFirst().orElse(otherwise);
    }
}
