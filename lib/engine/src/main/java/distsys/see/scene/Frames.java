package distsys.see.scene;

import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.html.Sizes;
import distsys.see.text.Json;
import distsys.trace.Packed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** A scene's frames at each width, as {@code live/frames.js} reads them: each frame is a list of edits to the one before. */
public final class Frames {

    /** A browser tab draws slowly, so we limit both the frames and the characters of SVG that are drawn for one width. */
    private static final int MOST = 100, MOST_DRAWN = 3_000_000;

    private record Drawn(List<String> shapes, int height) {}

    private final Scene scene;
    private final Sheet sheet;
    /** By width and frame. */
    private final Map<List<Integer>, Drawn> drawn = new HashMap<>();

    /** One canvas for all, which collects their icons. */
    private final SvgCanvas canvas;
    /** By width. */
    private final Map<Integer, Drawn> backdrops = new HashMap<>();

    public Frames(Scene scene, Sheet sheet) {
        canvas = new SvgCanvas(sheet).keepingWidths();
        this.scene = scene;
        this.sheet = sheet;
    }

    /** Evenly spaced frames that fit into so many bytes; empty if even the first, the last and the key frame are too large. */
    public String packed(int bytes) {
        int size = drawn(Sizes.WIDE, scene.keyFrame()).shapes().stream().skip(backdrop(Sizes.WIDE).shapes().size())
                .mapToInt(String::length).sum();
        int stride = Math.max(1, Math.ceilDiv(scene.frames() - 1, Math.clamp(MOST_DRAWN / (size + 1), 2, MOST)));
        List<Integer> widths = List.of(Sizes.WIDE, Sizes.MIDDLE, Sizes.NARROW);
        while (true) {
            String word = Packed.word("dsf1:", json(every(stride), widths));
            if (word.length() <= bytes) return word;
            boolean isFewest = stride >= scene.frames() - 1;
            if (isFewest && widths.size() == 2) return "";
            // The narrow layout can stand in for the middle one, which is better than a handful of frames.
            if (widths.size() == 3 && scene.frames() / stride < 40) widths = List.of(Sizes.WIDE, Sizes.NARROW);
            // A multiple, so that no frame has to be drawn again.
            else stride = (int) Math.min(scene.frames(), (long) stride * Math.ceilDiv(word.length(), bytes));
        }
    }

    private List<Integer> every(int stride) {
        var frames = new TreeSet<>(List.of(scene.keyFrame(), scene.frames() - 1));
        for (int frame = 0; frame < scene.frames(); frame += stride) frames.add(frame);
        return List.copyOf(frames);
    }

    private String json(List<Integer> frames, List<Integer> widths) {
        var layouts = new ArrayList<Object>();
        var literals = new StringBuilder();
        for (int width : widths) {
            var edits = new ArrayList<Object>();
            List<String> before = List.of();
            for (int frame : frames) {
                List<String> shapes = drawn(width, frame).shapes();
                edits.add(edits(before, shapes, literals));
                before = shapes;
            }
            int own = scene.width(width);
            layouts.add(List.of(Sizes.LEFT, own, drawn(width, scene.keyFrame()).height(), Sizes.least(own), edits,
                    scene.track(width, Flipbook.PADDING).of(frames).json()));
        }
        return Json.of(List.of(sheet.scope(), canvas.definitions(), frames.indexOf(scene.keyFrame()),
                frames.stream().map(scene::clock).toList(), frames.stream().map(scene::words).toList(),
                frames.stream().map(frame -> scene.caption(frame).text()).toList(), layouts)) + literals;
    }

    /**
     * A 0 takes the next new shape. Any other number copies so many shapes from the frame before, after skipping as many as the number
     * that follows. New shapes go into {@code literals}, one on each line, where they need no escapes.
     */
    private static List<Integer> edits(List<String> before, List<String> shapes, StringBuilder literals) {
        var places = new HashMap<String, Integer>();
        for (int i = 0; i < before.size(); i++) places.putIfAbsent(before.get(i), i);
        var edits = new ArrayList<Integer>();
        for (int i = 0, cursor = 0; i < shapes.size(); ) {
            Integer from = places.get(shapes.get(i));
            if (from == null) {
                literals.append('\n').append(shapes.get(i++).replace('\n', ' '));
                edits.add(0);
                continue;
            }
            int to = from;
            for (; i < shapes.size() && to < before.size() && before.get(to).equals(shapes.get(i)); i++) to++;
            edits.add(to - from);
            edits.add(from - cursor);
            cursor = to;
        }
        return edits;
    }

    private Drawn drawn(int width, int frame) {
        return drawn.computeIfAbsent(List.of(width, frame), _ -> {
            var shapes = new ArrayList<>(backdrop(width).shapes());
            int bottom = scene.draw(canvas, width, backdrop(width).height(), frame);
            shapes.addAll(topLevel(canvas.takeShapes()));
            return new Drawn(shapes, bottom + Flipbook.PADDING);
        });
    }

    private Drawn backdrop(int width) {
        return backdrops.computeIfAbsent(width, _ -> {
            int bottom = scene.backdrop(canvas, width, Flipbook.PADDING);
            String group = canvas.takeShapes();
            return new Drawn(group.isEmpty() ? List.of() : List.of(group), bottom);
        });
    }

    /** Splits SVG into its outermost shapes. The canvas escapes angle brackets in texts and attributes, so each belongs to a tag. */
    public static List<String> topLevel(String svg) {
        var shapes = new ArrayList<String>();
        for (int start = 0, end = 0, depth = 0; end < svg.length(); ) {
            int open = svg.indexOf('<', end);
            end = svg.indexOf('>', open) + 1;
            if (svg.charAt(open + 1) == '/') depth--;
            else if (svg.charAt(end - 2) != '/') depth++;
            if (depth > 0) continue;
            shapes.add(svg.substring(start, end));
            start = end;
        }
        return shapes;
    }
}
