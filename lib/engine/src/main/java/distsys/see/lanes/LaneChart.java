package distsys.see.lanes;

import distsys.see.canvas.Icon;
import distsys.see.canvas.Tone;
import distsys.see.cast.Bubble;
import distsys.see.cast.Casting;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a picture of lanes shows. Its maker fills the lists, and then asks for a {@link #picture}.
 * An instant is a fraction of the time axis, from 0 to 1, and lanes are numbered from 0.
 */
public final class LaneChart {

    /** Instants outside the picture. */
    public static final double BEFORE = -1, AFTER = 2;
    /** For a place that is on no lane, and for a message that no partition stops. */
    public static final int NONE = -1;

    public static final String NOT_TO_SCALE = "time not to scale";

    public record Lane(String name, Icon body, Tone tone) {}

    /** What a remark can be about: a place, or the end of an arrow. */
    public sealed interface Anchor {}

    public record Place(double at, int lane) implements Anchor {}

    /**
     * {@code ENTERS} was sent before the picture. {@code LEAVES} has not arrived by its end, and is
     * only a stub; {@code NEARS} is the same drawn most of its way, to show whom it is for.
     */
    public enum Fate { ARRIVES, LOST, ENTERS, LEAVES, NEARS }

    /**
     * How much it matters that something has its words. What is decisive gets them further away if
     * need be, and so does one of each kind of the ordinary ones.
     */
    public enum Weight { DECISIVE, ORDINARY, NONE }

    /**
     * A message.
     *
     * @param wall   the lane after which a partition stops it, or {@link #NONE}
     * @param names  the longest first; the last is its kind
     * @param groups more classes for the style sheet
     * @param data   attributes for a page's script
     */
    public record Arrow(Place from, Place to, Fate fate, int wall, Tone tone, boolean isReply,
                        List<String> names, Weight weight, String groups, Map<String, String> data)
            implements Anchor {

        String kind() {
            return names.getLast();
        }
    }

    /** Blocks have their words inside, strips beside them, and a crashed node's line is dotted. */
    public enum Style { BLOCK, DASHED_BLOCK, STRIP, DOWN }

    /**
     * Something that is true for a while.
     *
     * @param track   blocks that overlap in one lane lie side by side, from 0
     * @param icon    may be null
     * @param words   the longest first, and possibly none; the last is its kind
     * @param isWrong whether it is framed as the violation
     */
    public record Bar(int lane, int track, double from, double to, Style style, Tone tone,
                      Icon icon, List<String> words, boolean isWrong) {

        public Bar(int lane, double from, double to, Style style, Tone tone, Icon icon,
                   List<String> words) {
            this(lane, 0, from, to, style, tone, icon, words, false);
        }

        boolean isBlock() {
            return style == Style.BLOCK || style == Style.DASHED_BLOCK;
        }
    }

    /** An {@code EVENT} shows only where its groups say so, and a {@code POINT} is on a block. */
    public enum Shape { EVENT, DOT, TICK, BADGE, TARGET, SELECTED, POINT }

    /** @param icon of a badge; null for {@code initial} */
    public record Sign(Place place, Shape shape, Tone tone, Icon icon, String initial,
                       String groups, Map<String, String> data) {

        public Sign(Place place, Shape shape) {
            this(place, shape, Tone.INK, null, "", "", Map.of());
        }

        public Sign(Place place, Tone tone, Icon icon, String initial) {
            this(place, Shape.BADGE, tone, icon, initial, "", Map.of());
        }
    }

    /** Words in a bubble. Earlier remarks get their room first. */
    public record Remark(Anchor anchor, Bubble.Voice voice, String words, Weight weight) {}

    /** Words beside a sign, in a look of the style sheet. */
    public record Tag(Place place, String look, Tone tone, List<String> words, Weight weight) {}

    /** A partition, between the lane {@code wall} and the next. */
    public record Tear(int wall, double from, double to, List<String> words) {}

    public record Tick(double at, String label) {}

    /**
     * A named moment of the track.
     *
     * @param icon null for a dot
     * @param step where a click on it takes the player
     */
    public record Moment(double at, String words, Tone tone, Icon icon, long step) {}

    public final List<Lane> lanes = new ArrayList<>();
    public final List<Bar> bars = new ArrayList<>();
    public final List<Arrow> arrows = new ArrayList<>();
    public final List<Sign> signs = new ArrayList<>();
    public final List<Remark> remarks = new ArrayList<>();
    public final List<Tag> tags = new ArrayList<>();
    public final List<Tear> tears = new ArrayList<>();
    /** The corners of a cut, in the order of the lanes. */
    public final List<Place> cut = new ArrayList<>();
    /** Instants at which a thin line crosses all lanes. */
    public final List<Double> guides = new ArrayList<>();
    /** In order. Those that have no room are left out. */
    public final List<Tick> ticks = new ArrayList<>();
    public final List<Moment> moments = new ArrayList<>();
    /** Where the player's steps are, in order. */
    public final List<Place> steps = new ArrayList<>();
    /** Small print below the axis. */
    public final List<String> notices = new ArrayList<>();

    /** With more, the picture no longer fits into a notebook's output. */
    private static final int MOST_LANES = 300;

    private final Map<List<Integer>, LanePicture> pictures = new HashMap<>();
    private final boolean isTerse;

    /**
     * @param isTerse whether neighbours of one kind share a label
     * @throws IllegalArgumentException if there are more than 300 lanes
     */
    public LaneChart(List<String> names, Casting casting, boolean isTerse) {
        if (names.size() > MOST_LANES) {
            throw new IllegalArgumentException("A diagram has room for " + MOST_LANES
                    + " lanes, and this one needs " + Plural.number(names.size())
                    + ". For a run, add .rows(…) to see the messages between a few nodes, or "
                    + "use run.population(…) to see the state of all.");
        }
        for (String name : names) {
            Tone tone = casting.leads(name) ? Tone.LEAD : casting.tone(name);
            lanes.add(new Lane(name, casting.body(name), tone));
        }
        this.isTerse = isTerse;
    }

    boolean beginsWrongBar(Anchor anchor) {
        return anchor instanceof Place place && bars.stream().anyMatch(
                bar -> bar.isWrong() && bar.lane() == place.lane() && bar.from() == place.at());
    }

    boolean isTerse() {
        return isTerse;
    }

    /** @param width one of those of {@code Sizes} */
    public LanePicture picture(int width) {
        return picture(width, 0);
    }

    /** @param aside how much room to leave at the ends of the lanes, if they run to the right */
    public LanePicture picture(int width, int aside) {
        List<Integer> key = List.of(width, aside);
        if (!pictures.containsKey(key)) pictures.put(key, LanePicture.of(this, width, aside));
        return pictures.get(key);
    }
}
