package distsys;

import distsys.model.Copyable;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.Shown;
import distsys.see.view.Extras;
import distsys.trace.Kind;
import distsys.trace.Sides;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An architecture diagram without a protocol behind it: boxes in tiers, and numbered arrows with a sentence each. It is drawn by the
 * {@linkplain ClusterView cluster view}, so it can be played step by step, and it has the same limits. Each method gives a new sketch.
 * Labels and sentences are the view's templates, so they cannot contain braces or a vertical bar. Such a text, like an unknown box, is
 * refused with an {@link IllegalArgumentException}.
 */
public final class Sketch extends Copyable<Sketch> implements Shown {

    /** Arrows are numbered from here, so that no number is the beginning of another: a pattern matches any text that contains it. */
    private static final int FIRST = 1_000;

    private record Link(String from, String to, String label, String sentence, boolean isLost) {}

    private record Role(String boxes, String words) {}

    private final String title;
    private final List<String> tiers, names;
    private String subtitle = "a sketch of the design";
    private List<Link> links = List.of();
    private List<Role> roles = List.of();
    private Map<String, String> contents = Map.of();
    private Extras extras = Extras.SKETCH;
    private List<String> data = List.of();
    private ClusterView view;

    Sketch(String title, String... tiers) {
        this.title = title;
        this.tiers = List.of(tiers);
        names = Arrays.stream(tiers).flatMap(Sketch::words).toList();
        if (names.isEmpty()) throw new IllegalArgumentException("a sketch needs boxes: sketch(\"A read\", \"client\", \"s1 s2\")");
    }

    /** The line below the title. */
    public Sketch subtitle(String words) {
        return with(sketch -> sketch.subtitle = words);
    }

    /** The next arrow, with a few words on it and a sentence below the picture. */
    public Sketch arrow(String from, String to, String label, String sentence) {
        return and(new Link(known(from), known(to), plain(label), plain(sentence), false));
    }

    /** The same for a message that never arrives. The view adds to the sentence that it was lost. */
    public Sketch lostArrow(String from, String to, String label, String sentence) {
        return and(new Link(known(from), known(to), plain(label), plain(sentence), true));
    }

    private Sketch and(Link link) {
        if (link.from.equals(link.to)) throw new IllegalArgumentException("an arrow needs two boxes, but both its ends are " + link.to);
        return with(sketch -> sketch.links = Stream.concat(links.stream(), Stream.of(link)).toList());
    }

    /** What these boxes are, beside their names, whose names are separated by spaces: {@code role("s1 s2", "tablet server")}. */
    public Sketch role(String boxes, String words) {
        words(boxes).forEach(this::known);
        return with(sketch -> sketch.roles = Stream.concat(roles.stream(), Stream.of(new Role(boxes, words))).toList());
    }

    /** A line of text beside these boxes: {@code holds("s1", "rows a to m")}. */
    public Sketch holds(String boxes, String words) {
        var all = new TreeMap<>(contents);
        words(boxes).forEach(box -> all.put(known(box), words));
        return with(sketch -> sketch.contents = all);
    }

    /** Colours the arrows and the contents that name one of these values, as {@link distsys.see.SpaceTime#follow} does. */
    public Sketch follow(String... values) {
        return with(sketch -> sketch.extras = extras.following(values));
    }

    /** Draws these boxes as another thing: {@code icon("before after", "cart")}. See {@link distsys.see.SpaceTime#icon}. */
    public Sketch icon(String boxes, String icon) {
        return with(sketch -> sketch.extras = extras.with(extras.hints().withIcon(boxes, icon, names)));
    }

    /** Draws these words as blocks wherever {@link #holds} has them, each in a column of its own: {@code things("A B C D")}. */
    public Sketch things(String words) {
        return with(sketch -> sketch.extras = extras.withThings(words(words).toList()));
    }

    /** A partition between these boxes and those: {@code partition("phone", "laptop")}. It stops no arrow; {@link #lostArrow} does. */
    public Sketch partition(String boxes, String others) {
        Stream.of(boxes, others).flatMap(Sketch::words).forEach(this::known);
        return with(sketch -> sketch.extras = extras.withPartition(Sides.of(words(boxes).toList(), words(others).toList(), false)));
    }

    /** Draws the arrows with these labels thick, because they carry the data. Call it after adding them. */
    public Sketch data(String... labels) {
        Stream.of(labels).forEach(this::labelled);
        return with(sketch -> sketch.data = Stream.concat(data.stream(), Stream.of(labels)).toList());
    }

    /** Points with these words at a box, or at the arrow with this label. */
    public Sketch mark(String boxOrLabel, String words) {
        if (!names.contains(boxOrLabel)) labelled(boxOrLabel);
        return with(sketch -> sketch.extras = extras.with(new Extras.Callout(boxOrLabel, "", words, false)));
    }

    /** The same in red, for what goes wrong. */
    public Sketch violation(String boxOrLabel, String words) {
        if (!names.contains(boxOrLabel)) labelled(boxOrLabel);
        return with(sketch -> sketch.extras = extras.with(new Extras.Callout(boxOrLabel, "", words, true)));
    }

    /** The same for one word of what a box {@link #holds}, which is framed. */
    public Sketch violation(String box, String thing, String words) {
        String held = contents.getOrDefault(known(box), "");
        if (!List.of(held.split("[\\s,=]+")).contains(thing)) throw new IllegalArgumentException(box + " does not hold \"" + thing + "\"");
        return with(sketch -> sketch.extras = extras.with(new Extras.Callout(box, thing, words, true)));
    }

    private void labelled(String label) {
        if (links.stream().anyMatch(link -> link.label.equals(label))) return;
        throw new IllegalArgumentException("no arrow is labelled \"" + label + "\"; the labels are "
                + links.stream().map(Link::label).toList());
    }

    @Override protected void clearCaches() {
        view = null;
    }

    private static Stream<String> words(String boxes) {
        return Arrays.stream(boxes.split("\\s+")).filter(word -> !word.isEmpty());
    }

    private static String plain(String words) {
        if (words != null && words.chars().noneMatch(c -> "{|}".indexOf(c) >= 0)) return words;
        throw new IllegalArgumentException("an arrow's label and sentence must be text without braces or a vertical bar, not " + words);
    }

    private String known(String box) {
        if (names.contains(box)) return box;
        throw new IllegalArgumentException("the sketch has no box \"" + box + "\"; it has " + String.join(", ", names));
    }

    /** Sends its arrows, each after the one before it has arrived. */
    private static final class Box extends Node<Object> {
        record Turn(int index) {}

        record Arrow(int n) {}

        private final transient Sketch sketch;
        private String content;

        Box(Sketch sketch) {
            this.sketch = sketch;
        }

        @Override protected void start() {
            content = sketch.contents.getOrDefault(id().name(), "");
            for (int i = 0; i < sketch.links.size(); i++) {
                if (sketch.links.get(i).from.equals(id().name())) after(Lab.ms(1 + 10 * i), new Turn(i));
            }
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Turn(int i)) send(members().get(sketch.names.indexOf(sketch.links.get(i).to)), new Arrow(FIRST + i));
        }
    }

    private ClusterView view() {
        if (view != null) return view;
        var run = Lab.cluster(names.size(), () -> new Box(this)).names(names.toArray(String[]::new)).latency(Lab.constant(Lab.ms(5))).run();
        for (int i = 0; i < links.size(); i++) {
            if (links.get(i).isLost) run = run.losing(run.events().stream().filter(e -> e.kind() == Kind.SEND).toList().get(i).seq());
        }
        ClusterView drawn = Lab.view(run.trace()).title(title).subtitle(subtitle).tiers(tiers.toArray(String[]::new)).timers().rows();
        if (!contents.isEmpty()) drawn = drawn.row("", "content");
        for (Role role : roles) drawn = drawn.role(role.boxes, role.words);
        for (int i = 0; i < links.size(); i++) {
            String arrow = "Arrow n=" + (FIRST + i);
            drawn = drawn.label(arrow, links.get(i).label).note(arrow, links.get(i).sentence);
            if (data.contains(links.get(i).label)) drawn = drawn.data(arrow);
            if (i == links.size() - 1) drawn = drawn.routine("Turn").until(arrow);
        }
        view = drawn.adding(extras).diagram();
        return view;
    }

    @Override public String text() {
        return view().text();
    }

    @Override public String html() {
        return view().html();
    }

    @Override public byte[] png() {
        return view().png();
    }

    @Override public String toString() {
        return text();
    }
}
