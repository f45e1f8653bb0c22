package distsys.see.interactive;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Route.Point;
import distsys.see.canvas.Tone;
import distsys.see.html.Sizes;
import distsys.see.interactive.Setting.Dial;
import distsys.see.interactive.States.Place;
import distsys.see.scene.Caption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Up to seven servers on a ring of the hash values 0 to 99. The reader adds and removes them, and a
 * table shows which copies of the keys have to move (Karger et al. 1997, section 4).
 */
public final class KeyRing extends Adjustable<KeyRing, KeyRing.Change> {

    /** Decides where a key is stored. */
    @FunctionalInterface
    public interface Placement {
        /** @param servers those that are present, by their positions on the ring */
        List<String> replicas(int key, SortedMap<Integer, String> servers, Setting setting);
    }

    /** Each key's replicas before and after a server has joined or left. */
    record Change(String server, boolean hasJoined, List<List<String>> before,
                  List<List<String>> after) {

        List<String> receivers(int key) {
            return after.get(key).stream().filter(one -> !before.get(key).contains(one)).toList();
        }
    }

    private static final int HASHES = 100;
    /** In pixels. */
    private static final int RADIUS = 112, SERVER = 18, RING = 2 * (RADIUS + SERVER + 6), ROW = 30;
    /** The name of the dial that remembers which server was touched last. */
    private static final String LATEST = "the latest change";

    private final SortedMap<Integer, String> servers;
    private final List<String> names;
    private final List<Integer> keys;
    private final Placement placement;
    private List<String> absent = List.of();
    private int fewest = 1;
    private Function<Setting, String> rule = _ -> "hashes 0 to 99, clockwise from the top";

    private KeyRing(SortedMap<Integer, String> servers, List<Integer> keys, Placement placement) {
        this.servers = servers;
        this.keys = keys;
        this.placement = placement;
        names = servers.values().stream().sorted().toList();
    }

    /**
     * At the start, the server whose name comes last has just joined.
     *
     * @param servers by position; a name has one or two letters
     * @param keys    the hashes of up to 12 keys
     */
    public static KeyRing of(Map<Integer, String> servers, List<Integer> keys,
                             Placement placement) {
        return new KeyRing(new TreeMap<>(servers), keys.stream().sorted().toList(), placement);
    }

    /** These servers have not joined at the start. */
    public KeyRing without(String... others) {
        return with(copy -> copy.absent = List.of(others));
    }

    /** The reader cannot remove a server if only so many are left. */
    public KeyRing atLeast(int count) {
        return with(copy -> copy.fewest = count);
    }

    /** The few words inside the ring, which say how keys are placed. */
    public KeyRing rule(Function<Setting, String> words) {
        return with(copy -> copy.rule = words);
    }

    private static String dialOf(String server) {
        return "server " + server;
    }

    @Override List<Dial> dials() {
        var dials = new ArrayList<Dial>();
        names.forEach(name -> dials.add(Dial.onOrOff(dialOf(name), !absent.contains(name))));
        String newest = names.stream().filter(name -> !absent.contains(name)).toList().getLast();
        dials.add(new Dial(LATEST, names, 0, names.indexOf(newest)));
        return dials;
    }

    private static boolean isPresent(Setting setting, String server) {
        return setting.value(dialOf(server)) == 1;
    }

    private Setting toggled(Setting setting, String server) {
        return setting.withValue(dialOf(server), isPresent(setting, server) ? 0 : 1)
                .withValue(LATEST, names.indexOf(server));
    }

    private SortedMap<Integer, String> present(Setting setting) {
        var present = new TreeMap<>(servers);
        present.values().removeIf(server -> !isPresent(setting, server));
        return present;
    }

    @Override List<Control> handles(Setting setting) {
        boolean mayShrink = present(setting).size() > fewest;
        return names.stream().map(name -> Control.toggle(dialOf(name), isPresent(setting, name),
                isPresent(setting, name) && !mayShrink ? null : toggled(setting, name).state()))
                .toList();
    }

    private List<List<String>> replicas(Setting setting) {
        SortedMap<Integer, String> present = present(setting);
        return keys.stream().map(key -> placement.replicas(key, present, setting)).toList();
    }

    @Override Change outcome(Setting setting) {
        String server = setting.choice(LATEST);
        return new Change(server, isPresent(setting, server), replicas(toggled(setting, server)),
                replicas(setting));
    }

    @Override Caption caption(Change change) {
        List<String> moves = IntStream.range(0, keys.size()).mapToObj(change::receivers)
                .flatMap(List::stream).toList();
        int copies = change.after().stream().mapToInt(List::size).sum();
        String verdict = "%s has %s: %d of %d copies had to move.".formatted(change.server(),
                change.hasJoined() ? "joined" : "left", moves.size(), copies);
        var receivers = new TreeSet<>(moves);
        String reason = moves.isEmpty() ? "" : receivers.size() == 1
                ? "They went only to " + receivers.first() + "."
                : "They went to " + String.join(", ", receivers.headSet(receivers.last())) + " and "
                        + receivers.last() + ".";
        return new Caption(Tone.ID2, verdict, reason);
    }

    @Override String description(Change change) {
        return IntStream.range(0, keys.size())
                .mapToObj(key -> keys.get(key) + " on " + String.join(" ", change.after().get(key)))
                .collect(Collectors.joining(", ", "The keys: ", "."));
    }

    @Override int draw(Canvas canvas, Map<String, Place> places, int width, int top,
                       Setting setting, Change change) {
        boolean isNarrow = width == Sizes.NARROW;
        int right = Sizes.right(width);
        var centre = new Point(isNarrow ? (Canvas.MARGIN + right) / 2 : Canvas.MARGIN + RING / 2,
                top + RING / 2);
        drawRing(canvas, centre, change, rule.apply(setting));
        servers.forEach((position, name) -> {
            Point at = onRing(centre, position, RADIUS);
            drawServer(canvas, at, name, isPresent(setting, name), name.equals(change.server()));
            places.put(dialOf(name), new Place(Box.around(at, 24), 0));
        });
        int left = isNarrow ? Canvas.MARGIN : Canvas.MARGIN + RING + 24;
        int bottom = drawTable(canvas, change, setting, left, right, isNarrow ? top + RING : top);
        return Math.max(bottom, top + RING);
    }

    private static Point onRing(Point centre, int hash, int radius) {
        double angle = 2 * Math.PI * hash / HASHES;
        return new Point(centre.x() + (int) Math.round(radius * StrictMath.sin(angle)),
                centre.y() - (int) Math.round(radius * StrictMath.cos(angle)));
    }

    private void drawRing(Canvas canvas, Point centre, Change change, String words) {
        canvas.circle("ring", centre.x(), centre.y(), RADIUS);
        List<String> lines = States.SHEET.wrap("axis", words, RADIUS + 10, 5).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            canvas.text("axis-mid", centre.x(), centre.y() + 12 - 8 * lines.size() + 16 * i,
                    lines.get(i));
        }
        for (int key = 0; key < keys.size(); key++) {
            boolean hasMoved = !change.receivers(key).isEmpty();
            Point dot = onRing(centre, keys.get(key), RADIUS);
            Point label = onRing(centre, keys.get(key), RADIUS - 22);
            canvas.open(hasMoved ? Tone.ID2 : Tone.REST);
            canvas.circle("badge", dot.x(), dot.y(), hasMoved ? 8 : 5);
            canvas.text("small-word-mid", label.x(), label.y() + 4, keys.get(key).toString());
            canvas.close();
        }
    }

    private static void drawServer(Canvas canvas, Point at, String name, boolean isPresent,
                                   boolean isLatest) {
        canvas.open(isLatest ? Tone.ID2 : Tone.LEAD);
        canvas.rectangle(isPresent ? "target" : "unsafe", at.x() - SERVER, at.y() - SERVER,
                2 * SERVER, 2 * SERVER, 9);
        canvas.text("word-mid", at.x(), at.y() + 5, isPresent ? name : "+" + name);
        canvas.close();
    }

    /** A column for each key, and a row for each server. */
    private int drawTable(Canvas canvas, Change change, Setting setting, int left, int right,
                          int top) {
        int first = left + 30;
        int cell = Math.min(40, (right - first) / keys.size());
        canvas.text("axis", left, top + 22, "key");
        for (int key = 0; key < keys.size(); key++) {
            canvas.text("axis-mid", first + key * cell + cell / 2 - 1, top + 22,
                    keys.get(key).toString());
        }
        int y = top + 30;
        for (String name : servers.values()) {
            canvas.text(isPresent(setting, name) ? "who" : "axis", left + 4, y + 17, name);
            canvas.line("grid", first, y + 12, first + cell * keys.size() - 3, y + 12);
            for (int key = 0; key < keys.size(); key++) {
                drawCopy(canvas, change.before().get(key).contains(name),
                        change.after().get(key).contains(name),
                        new Box(first + key * cell, y, cell - 3, ROW - 6));
            }
            y += ROW;
        }
        List<String> legend = List.of("stays", "moves here", "is dropped");
        int x = left;
        for (int i = 0; i < legend.size(); i++) {
            drawCopy(canvas, i != 1, i != 2, new Box(x, y + 6, 14, 14));
            canvas.text("axis", x + 19, y + 17, legend.get(i));
            x += States.SHEET.width("axis", legend.get(i)) + 34;
        }
        return y + 24;
    }

    private static void drawCopy(Canvas canvas, boolean was, boolean is, Box box) {
        if (!was && !is) return;
        canvas.open(was && is ? Tone.LEAD : Tone.ID2);
        canvas.rectangle(!is ? "unsafe" : was ? "box" : "solid", box.x(), box.y(), box.width(),
                box.height(), 4);
        canvas.close();
    }
}
