package distsys.see.view;

import distsys.see.cast.Hints;
import distsys.trace.Sides;
import java.util.List;
import java.util.stream.Stream;

/**
 * What an author has added to a view that is not in its run.
 *
 * @param things     words that are drawn as aligned blocks
 * @param partitions tears that stop no arrow
 * @param isSketch   whether the run only exists to move its arrows, so that its times mean nothing
 */
public record Extras(Hints hints, List<String> things, List<Sides> partitions,
                     List<Callout> callouts, boolean isSketch) {

    public static final Extras NONE = empty(false), SKETCH = empty(true);

    /**
     * @param about the label of an arrow, or the name of a node
     * @param thing one that this node holds; may be empty
     */
    public record Callout(String about, String thing, String words, boolean isViolation) {}

    private static Extras empty(boolean isSketch) {
        return new Extras(Hints.NONE, List.of(), List.of(), List.of(), isSketch);
    }

    public Extras with(Hints other) {
        return new Extras(other, things, partitions, callouts, isSketch);
    }

    public Extras following(String... values) {
        return with(hints.following(values));
    }

    public Extras withThings(List<String> words) {
        return new Extras(hints, words, partitions, callouts, isSketch);
    }

    public Extras withPartition(Sides sides) {
        return new Extras(hints, things, and(partitions, sides), callouts, isSketch);
    }

    public Extras with(Callout callout) {
        return new Extras(hints, things, partitions, and(callouts, callout), isSketch);
    }

    private static <T> List<T> and(List<T> some, T more) {
        return Stream.concat(some.stream(), Stream.of(more)).toList();
    }

    /** The thing that is framed at this node; empty if there is none. */
    String wrongAt(String node) {
        return callouts.stream().filter(one -> one.isViolation() && one.about().equals(node))
                .map(Callout::thing).filter(thing -> !thing.isEmpty()).findFirst().orElse("");
    }
}
