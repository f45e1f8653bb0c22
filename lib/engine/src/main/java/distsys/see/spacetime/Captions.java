package distsys.see.spacetime;

import distsys.run.Halt;
import distsys.see.canvas.Beside;
import distsys.see.canvas.Labels;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Labels.Corner;
import distsys.see.canvas.Labels.Placed;
import distsys.see.canvas.Labels.Spot;
import distsys.see.canvas.Route.Point;
import distsys.see.canvas.Sheet;
import distsys.see.spacetime.Frontier.Role;
import distsys.see.spacetime.Layout.Arrow;
import distsys.see.spacetime.Layout.Mark;
import distsys.see.text.Note;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The words in a space-time diagram. Room goes by weight: what went wrong or is marked, what nodes say, what was lost, one message of each
 * type, and then the rest. The words up to that point are <em>decisive</em>: if there is no room beside their event, they stand further
 * away, with a leader. No line runs through any label. Mirrored by {@code live/captions.js}.
 */
public final class Captions {

    /** A label, with the arrow that it names or null. */
    record Caption(Placed placed, Arrow arrow) {}

    /** With more marks than that, only the events that are pointed at have numbers, even on request. */
    private static final int CROWDED = 60;
    /** With no more arrows than that, any name may get a short leader. */
    private static final int SPARSE = 24;
    /** Of each sort of label, no more than so many are decisive. */
    private static final int MOST_DECISIVE = 12;
    /** A name with its arguments has so many characters at most, and the second if room is short. */
    private static final int LONG_NAME = 40, TERSE_NAME = 16;
    private static final String UNWRITTEN = "not written yet";

    final List<Caption> all = new ArrayList<>();
    /** How many labels found no room, and how many of those were decisive. The arrows of a broadcast share one label. */
    public int hidden, missing;

    private final Layout at;
    private final DiagramContent of;
    private final Frontier frontier;
    private final Labels labels;
    private final boolean terse;
    private final Set<Arrow> named = new HashSet<>();
    private final Set<Long> noted = new HashSet<>();

    /** @param terse whether long names go without their arguments from the start, which leaves room for more of them */
    Captions(Layout at, DiagramContent of, Frontier frontier, boolean terse) {
        this.at = at;
        this.of = of;
        this.frontier = frontier;
        this.terse = terse;
        labels = new Labels(Sheet.DIAGRAM, new Box(at.left - 8, 0, Layout.WIDTH - at.left, at.bottom + 32));
        labels.mostCrossings(0);
        for (Note note : of.notes()) noted.add(note.seq());
        reserve();
        notes();
        troubles();
        sayings();
        decisiveMessages();
        for (Placed name : new Network(at).names(labels)) all.add(new Caption(name, null));
        otherMessages();
        numbers();
    }

    private void reserve() {
        for (var node : at.lines.shown()) labels.reserve(at.left, at.y(node) - 3, Layout.RIGHT - at.left, 6);
        for (Mark m : at.marks) labels.reserve(Box.around(m.point(), reach(m) + 1));
        for (Arrow a : at.arrows) {
            labels.arrow(a.segment());
            if (a.lost()) labels.reserve(Box.around(a.route().at(1), 5));
            if (a.arrives()) {
                int[] head = at.head(a);
                labels.reserve(Box.around(new Point((2 * head[0] + head[2] + head[4]) / 4, (2 * head[1] + head[3] + head[5]) / 4), 5));
            }
        }
        for (Note note : of.notes()) if (at.place(note.seq()) != null) labels.reserve(at.sign(at.place(note.seq())));
        for (Event e : at.faults()) labels.reserve(at.sign(at.fault(e)));
        Stream.concat(new Network(at).barriers().stream(), frontier.pieces().stream())
                .forEach(line -> labels.avoid(line.x1(), line.y1(), line.x2(), line.y2()));
    }

    /** The radius of a mark, with the ring of the selected event. */
    private int reach(Mark m) {
        return m.has(Kind.FAIL) ? 10 : of.selected() != null && m.events().contains(of.selected()) ? at.radius + 6 : at.radius;
    }

    /** The places for the words of the sign at this point, those on its side of the line first. */
    private List<Spot> besideSign(Point p) {
        List<Spot> spots = Beside.sign(p, 13);
        return at.sign(p).y() < p.y() ? spots : List.of(spots.get(2), spots.get(3), spots.get(0), spots.get(1));
    }

    private void notes() {
        for (Note note : of.notes().reversed()) {
            Point p = at.place(note.seq());
            if (p != null) decisive(note.violation() ? "badname" : "flagname", note.label(), p, besideSign(p));
        }
    }

    private void troubles() {
        int crashes = 0;
        for (Mark m : at.marks) {
            for (Event e : m.events()) {
                List<Spot> spots = Stream.concat(Beside.sign(m.point(), 14).stream(), Beside.mark(m.point(), 9).stream()).toList();
                if (e.kind() == Kind.FAIL && !noted.contains(e.seq())) {
                    decisive("badname", failure(Words.said(e.payload())), m.point(), spots);
                }
                if (e.kind() == Kind.RESTART) ordinary("upname", List.of("restart"), spots);
                if (e.kind() != Kind.CRASH) continue;
                String crash = e.payload().isEmpty() ? "crash"
                        : Halt.is(e) ? "crash" + Words.inside(e) : "crash: " + Words.brief(e.payload());
                if (crashes++ < MOST_DECISIVE) decisive("crashname", crash, m.point(), spots);
                else ordinary("crashname", List.of("crash"), spots);
            }
        }
        for (Event e : at.faults().stream().limit(MOST_DECISIVE).toList()) {
            decisive("faultname", Words.fault(e.type()), at.fault(e), besideSign(at.fault(e)));
        }
        for (Box p : at.pauses()) {
            add(labels.tryPlace("pausename", List.of("paused"), List.of(new Spot(p.x() + 4, p.y() - 3, Corner.BOTTOM_LEFT),
                    new Spot(p.x() + 4, p.y() + 21, Corner.TOP_LEFT),
                    new Spot(p.x() + p.width() / 2, p.y() - 3, Corner.BOTTOM_MIDDLE))), null);
        }
    }

    /** What the title has said already is not said again, and of a long explanation only its first clause. */
    private String failure(String sentence) {
        if (sentence.contains(UNWRITTEN)) return UNWRITTEN;
        if (sentence.length() > LONG_NAME && of.title().contains(sentence)) return "fails";
        return Words.brief(sentence).replaceFirst("(?s)^(.{40,}?)[:;.] .*", "$1");
    }

    private void sayings() {
        var said = new HashSet<String>();
        var later = new ArrayList<Runnable>();
        for (Event e : at.window.events()) {
            if (e.kind() != Kind.LOG) continue;
            String text = "“" + Words.said(e.payload()) + "”";
            Point p = at.place(e.seq());
            List<Spot> spots = Beside.mark(p, reach(at.mark(e.seq())));
            if (said.size() < MOST_DECISIVE && said.add(e.node() + text)) decisive("say", text, p, spots);
            else later.add(() -> ordinary("say", List.of(Sheet.DIAGRAM.wrap("say", text, 260, 1)), spots));
        }
        later.forEach(Runnable::run);
    }

    /** Those that a note is about, that cross the cut or that are lost; then one of each type. */
    private void decisiveMessages() {
        List<Arrow> weighty = at.arrows.stream()
                .filter(a -> a.end() != null && noted.contains(a.end().seq()) || frontier.role(a) == Role.CROSSES).toList();
        weighty.stream().limit(MOST_DECISIVE).forEach(a -> oneOf(List.of(a)));
        List<Arrow> lost = at.arrows.stream().filter(Arrow::lost).toList();
        byType(lost).forEach(this::oneOf);
        if (broadcasts(lost).size() <= MOST_DECISIVE) broadcasts(lost).forEach(this::oneOf);
        else broadcasts(lost).forEach(this::besideOne);
        // Another arrow's name next to a cross would be read as that of the lost message.
        for (Arrow a : lost) labels.reserve(Box.around(a.route().at(1), 18));
        byType(at.arrows.stream().filter(a -> !a.lost() && frontier.role(a) != Role.APART).toList()).forEach(this::oneOf);
    }

    private static Stream<List<Arrow>> byType(List<Arrow> arrows) {
        return grouped(arrows, Arrow::type).stream().limit(MOST_DECISIVE);
    }

    /** Makes sure that one of these has its name. */
    private void oneOf(List<Arrow> alike) {
        if (besideOne(alike)) return;
        for (Arrow a : alike.subList(0, Math.min(4, alike.size()))) {
            if (add(labels.callout(look(a), names(a), targets(a), 0), a)) return;
        }
        missing++;
    }

    /** Where a leader may meet this arrow. */
    private static List<Point> targets(Arrow a) {
        return (a.lost() || a.end() == null ? Stream.of(1.0, 0.5) : Stream.of(0.5, 0.3, 0.7)).map(a.route()::at).toList();
    }

    private void otherMessages() {
        List<Arrow> plain = at.arrows.stream().filter(a -> frontier.role(a) != Role.APART).toList();
        for (List<Arrow> left : broadcasts(plain).stream().filter(broadcast -> !besideOne(broadcast)).toList()) {
            Arrow a = left.getFirst();
            if (plain.size() > SPARSE || !add(labels.shortCallout(look(a), names(a).getLast(), targets(a)), a)) hidden++;
        }
        for (Arrow a : plain) if (!a.lost()) beside(a);
    }

    /** Arrows that leave one mark with one name. */
    private static Collection<List<Arrow>> broadcasts(List<Arrow> arrows) {
        return grouped(arrows, a -> a.route().at(0) + a.name());
    }

    private static Collection<List<Arrow>> grouped(List<Arrow> arrows, Function<Arrow, String> key) {
        return arrows.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList())).values();
    }

    private boolean besideOne(List<Arrow> alike) {
        return alike.stream().anyMatch(named::contains) || alike.stream().anyMatch(this::beside);
    }

    /** Whether the arrow has its name now. */
    private boolean beside(Arrow a) {
        return named.contains(a)
                || add(labels.tryPlace(look(a), names(a), Beside.line(a.route(), a.lost() || a.end() == null), a.segment()), a);
    }

    private static String look(Arrow a) {
        return a.lost() ? "lostname" : "lb";
    }

    /** With all its arguments or with none: half an argument tells nothing. */
    private List<String> names(Arrow a) {
        String after = a.lost() ? " lost" : "", type = Sheet.DIAGRAM.wrap("lb", a.type(), 220, 1) + after;
        boolean whole = a.name().length() - after.length() <= (terse ? TERSE_NAME : LONG_NAME) && !a.name().equals(type);
        List<String> shorter = a.lost() ? List.of(type, type.replace(after, "\nlost")) : List.of(type);
        return whole ? Stream.concat(Stream.of(a.name()), shorter.stream()).toList() : shorter;
    }

    private void numbers() {
        var pointedAt = new HashSet<Mark>();
        for (Note note : of.notes()) pointedAt.add(at.mark(note.seq()));
        if (of.selected() != null) pointedAt.add(at.mark(of.selected().seq()));
        for (long seq : of.cut()) pointedAt.add(at.mark(seq));
        boolean every = of.detail().numbers() && at.marks.size() <= CROWDED;
        for (Mark m : at.marks) {
            if (!every && !pointedAt.contains(m) && m.events().stream().noneMatch(of::isReason)) continue;
            long first = m.first().seq(), last = m.events().getLast().seq();
            String one = "#" + first, each = first == last ? one : last == first + m.events().size() - 1 ? one + "–" + last : one + " …";
            int below = m.y() + Math.max(at.radius + 7, reach(m) + 2), above = m.y() - Math.max(at.radius + 6, reach(m) + 2);
            add(labels.tryPlace("num", List.of(each, one), List.of(new Spot(m.x(), below, Corner.TOP_MIDDLE),
                    new Spot(m.x(), above, Corner.BOTTOM_MIDDLE), new Spot(m.x() - 3, below - 4, Corner.TOP_RIGHT),
                    new Spot(m.x() + 3, below - 4, Corner.TOP_LEFT), new Spot(m.x() - 3, above + 3, Corner.BOTTOM_RIGHT),
                    new Spot(m.x() + 3, above + 3, Corner.BOTTOM_LEFT))), null);
        }
    }

    /** Whole, on as many lines as it takes; beside its event if there is room, else with a leader. */
    private void decisive(String look, String text, Point target, List<Spot> spots) {
        List<String> texts = Sheet.DIAGRAM.shapes(look, text);
        if (add(labels.tryPlace(look, texts, spots), null)) return;
        if (add(labels.callout(look, texts, List.of(target), at.radius + 2), null)) return;
        missing++;
        hidden++;
    }

    private void ordinary(String look, List<String> texts, List<Spot> spots) {
        if (!add(labels.tryPlace(look, texts, spots), null)) hidden++;
    }

    private boolean add(Placed placed, Arrow arrow) {
        if (placed == null) return false;
        if (arrow != null) named.add(arrow);
        return all.add(new Caption(placed, arrow));
    }
}
