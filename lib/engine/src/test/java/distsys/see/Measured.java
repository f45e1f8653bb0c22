package distsys.see;

import distsys.see.canvas.Sheet;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * What is wrong with a picture of lanes, measured in its SVG with the JDK's geometry, so that the
 * painter does not judge itself. Only the sizes and widths of letters come from the style sheet.
 */
final class Measured {

    private static final Pattern STEP = Pattern.compile("([A-Za-z])([^A-Za-z]*)");
    /** The groups whose words have a shape of their own behind them. */
    private static final List<String> FRAMED = List.of("callout", "speech", "words");

    /** {@code send} and {@code end} are the numbers of its events, or empty. */
    record Arrow(String send, String end, List<Line2D> pieces, Element group) {}

    /** A circle that can be seen on a lane. */
    record Dot(Point2D middle, double radius) {}

    /** One line of words. {@code group} is the element around it. */
    record Text(String look, String words, Rectangle2D box, Element group) {}

    /** The body of a bubble, or the ground of an inscription. */
    private record Frame(Rectangle2D box, Element group) {}

    final List<Arrow> arrows = new ArrayList<>();
    final List<Dot> dots = new ArrayList<>();
    /** All of them, from the title to the ticks. */
    final List<Text> texts = new ArrayList<>();
    /** The extent of each partition, and the middle of the cross of each lost message. */
    final List<Rectangle2D> tears = new ArrayList<>();
    final List<Point2D> crosses = new ArrayList<>();

    private final List<Frame> frames = new ArrayList<>();
    private final List<Line2D> lanes = new ArrayList<>();
    private final Rectangle2D view;
    private final Sheet sheet;

    Measured(String svg) throws Exception {
        this(svg, Sheet.LANES);
    }

    Measured(String svg, Sheet sheet) throws Exception {
        this.sheet = sheet;
        Element root = SpaceTimeTest.parse(svg).getDocumentElement();
        double[] box = numbers(root.getAttribute("viewBox"));
        view = new Rectangle2D.Double(box[0], box[1], box[2], box[3]);
        read(root, 0, 0);
    }

    private static String type(Node element) {
        return ((Element) element).getAttribute("class").split(" ")[0];
    }

    private void read(Element group, double x, double y) {
        for (Node child = group.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (!(child instanceof Element e)) continue;
            switch (e.getTagName()) {
                case "g" -> {
                    double[] by = Arrays.copyOf(numbers(e.getAttribute("transform")), 2);
                    read(e, x + by[0], y + by[1]);
                }
                case "text" -> text(e, group, x + number(e, "x"), y + number(e, "y"));
                case "circle" -> circle(e, group, x + number(e, "cx"), y + number(e, "cy"));
                case "rect" -> frame(new Rectangle2D.Double(x + number(e, "x"), y + number(e, "y"),
                        number(e, "width"), number(e, "height")), group);
                case "path" -> path(e, group, x, y);
                default -> { }
            }
        }
    }

    private void text(Element e, Element group, double x, double base) {
        String look = type(e), words = e.getTextContent();
        double width = sheet.width(look, words), size = sheet.size(look);
        double left = sheet.of("", look).containsKey("text-anchor") ? x - width / 2 : x;
        var box = new Rectangle2D.Double(left, base - 0.72 * size, width, 0.85 * size);
        if (!words.isEmpty()) texts.add(new Text(look, words, box, group));
    }

    /** An event's dot is invisible unless its group has a second class. */
    private void circle(Element e, Element group, double x, double y) {
        boolean isOnLane = List.of("m", "sign", "sel").contains(type(group))
                || type(group.getParentNode()).equals("sign")
                || group.getAttribute("class").startsWith("e ");
        if (isOnLane) dots.add(new Dot(new Point2D.Double(x, y), number(e, "r")));
    }

    private void frame(Rectangle2D box, Element group) {
        if (FRAMED.contains(type(group))) frames.add(new Frame(box, group));
    }

    private void path(Element e, Element group, double x, double y) {
        String data = e.getAttribute("d");
        switch (type(e)) {
            case "ln", "lost" -> arrows.add(new Arrow(group.getAttribute("data-s"),
                    group.getAttribute("data-d"), pieces(shape(data, x, y)), group));
            case "life", "down" -> {
                if (type(group).equals("lanes")) lanes.addAll(pieces(shape(data, x, y)));
            }
            case "torn" -> tears.add(shape(data, x, y).getBounds2D());
            case "end" -> {
                Rectangle2D cross = shape(data, x, y).getBounds2D();
                crosses.add(new Point2D.Double(cross.getCenterX(), cross.getCenterY()));
            }
            // The outline of a bubble begins with its tail, which is no part of the body.
            case "solid", "bubble" -> frame(shape(data.replaceFirst("l", "m"), x, y)
                    .getBounds2D(), group);
            default -> { }
        }
    }

    private static double number(Element e, String name) {
        return e.hasAttribute(name) ? Double.parseDouble(e.getAttribute(name)) : 0;
    }

    private static double[] numbers(String text) {
        return Arrays.stream(text.replace("-", " -").split("[^-\\d.]+"))
                .filter(word -> !word.isEmpty()).mapToDouble(Double::parseDouble).toArray();
    }

    /** Understands the commands that the painter writes, each with one set of numbers. */
    private static Path2D shape(String data, double x, double y) {
        var path = new Path2D.Double();
        for (MatchResult step : STEP.matcher(data).results().toList()) {
            char verb = step.group(1).charAt(0);
            Point2D from = Character.isUpperCase(verb) ? new Point2D.Double(x, y)
                    : path.getCurrentPoint();
            double[] d = numbers(step.group(2));
            for (int i = 0; i < d.length; i++) d[i] += i % 2 == 0 ? from.getX() : from.getY();
            switch (Character.toUpperCase(verb)) {
                case 'M' -> path.moveTo(d[0], d[1]);
                case 'L' -> path.lineTo(d[0], d[1]);
                case 'Q' -> path.quadTo(d[0], d[1], d[2], d[3]);
                case 'C' -> path.curveTo(d[0], d[1], d[2], d[3], d[4], d[5]);
                case 'Z' -> path.closePath();
                default -> throw new IllegalArgumentException("cannot measure " + data);
            }
        }
        return path;
    }

    private static List<Line2D> pieces(Path2D path) {
        var pieces = new ArrayList<Line2D>();
        double[] from = null;
        for (var points = path.getPathIterator(null, 0.2); !points.isDone(); points.next()) {
            double[] to = new double[6];
            points.currentSegment(to);
            if (from != null) pieces.add(new Line2D.Double(from[0], from[1], to[0], to[1]));
            from = to;
        }
        return pieces;
    }

    /** Whether time runs downwards. */
    boolean isTall() {
        return lanes.stream().anyMatch(lane -> lane.getY1() != lane.getY2());
    }

    /** The coordinate that tells lanes apart. */
    double across(Point2D point) {
        return isTall() ? point.getX() : point.getY();
    }

    /** Where the lanes are, across, from the first to the last. */
    List<Double> lanes() {
        return lanes.stream().map(lane -> across(lane.getP1())).distinct().sorted().toList();
    }

    /** Each line that has this look. */
    List<String> words(String look) {
        return texts.stream().filter(text -> text.look().equals(look)).map(Text::words).toList();
    }

    /**
     * The words of each group that has all these classes, with its lines joined. A bubble is a
     * {@code callout} or {@code speech}, an inscription is {@code words}, the name of a message
     * {@code l}, and that of a lane {@code head}.
     */
    List<String> labels(String classes) {
        return texts.stream().map(Text::group).distinct().filter(group -> has(group, classes))
                .map(this::words).toList();
    }

    static boolean has(Element group, String classes) {
        return List.of(group.getAttribute("class").split(" "))
                .containsAll(List.of(classes.split(" ")));
    }

    private String words(Element group) {
        return texts.stream().filter(text -> text.group() == group).map(Text::words)
                .collect(Collectors.joining(" "));
    }

    /** Arrows that touch a dot on a third node's line, or all but touch it. */
    List<String> throughDots() {
        var found = new ArrayList<String>();
        for (Arrow a : arrows) {
            double from = across(a.pieces().getFirst().getP1());
            double to = across(a.pieces().getLast().getP2());
            for (Dot dot : dots) {
                double lane = across(dot.middle());
                if (lane <= Math.min(from, to) || lane >= Math.max(from, to)) continue;
                double reach = dot.radius() + 2.5;
                if (a.pieces().stream().anyMatch(piece -> piece.ptSegDist(dot.middle()) < reach)) {
                    found.add("the arrow from #" + a.send() + " runs through " + dot);
                }
            }
        }
        return found;
    }

    /** Everything that makes a label hard to read. */
    List<String> illegible() {
        var found = new ArrayList<String>();
        for (int i = 0; i < texts.size(); i++) {
            Text text = texts.get(i);
            for (String fault : faults(text, texts.subList(0, i))) {
                found.add("“" + text.words() + "” " + fault);
            }
        }
        for (int i = 0; i < frames.size(); i++) {
            Frame frame = frames.get(i);
            String name = "the frame of “" + words(frame.group()) + "”";
            if (!view.contains(frame.box())) found.add(name + " is cut off");
            for (Frame other : frames.subList(0, i)) {
                if (!other.box().intersects(frame.box())) continue;
                found.add(name + " overlaps that of “" + words(other.group()) + "”");
            }
        }
        return found;
    }

    private List<String> faults(Text text, List<Text> earlier) {
        var faults = new ArrayList<String>();
        Rectangle2D box = text.box();
        if (sheet.size(text.look()) < 12) faults.add("is smaller than 12 px");
        if (!view.contains(box)) faults.add("is cut off");
        for (Text other : earlier) {
            // The phrases of a title meet, and their widths are rounded up.
            boolean isTitle = text.look().equals("title") && other.look().equals("title");
            if (!isTitle && other.box().intersects(box)) faults.add("overlaps " + other.words());
        }
        for (Frame frame : frames) {
            boolean isOwn = frame.group() == text.group();
            if (isOwn && !frame.box().contains(box)) faults.add("sticks out of its frame");
            if (!isOwn && frame.box().intersects(box)) {
                faults.add("overlaps the frame of " + words(frame.group()));
            }
        }
        // An initial belongs on its badge, and a frame hides the lines behind it.
        if (text.look().equals("initial")) return faults;
        if (dots.stream().anyMatch(dot -> touches(dot, box))) faults.add("is on a dot");
        boolean isCrossed = arrows.stream().flatMap(a -> a.pieces().stream())
                .anyMatch(box::intersectsLine);
        if (isCrossed && !FRAMED.contains(type(text.group()))) faults.add("is on an arrow");
        return faults;
    }

    private static boolean touches(Dot dot, Rectangle2D box) {
        Point2D p = dot.middle();
        return p.distance(Math.clamp(p.getX(), box.getMinX(), box.getMaxX()),
                Math.clamp(p.getY(), box.getMinY(), box.getMaxY())) < dot.radius() - 1;
    }

    /** Whether this arrow has a label of its own. */
    boolean isNamed(Arrow a) {
        return texts.stream().map(Text::group).anyMatch(g -> type(g).equals("l")
                && g.getAttribute("data-s").equals(a.send())
                && g.getAttribute("data-d").equals(a.end()));
    }
}
