package distsys.see.html;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.text.Hash;
import distsys.see.text.Markup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One picture, drawn for a wide column, a narrow one and a telephone. The page has one image, the wide drawing, and a style sheet that
 * swaps in another where the letters would become too small. That needs no script; a viewer that strips style sheets shows the wide one.
 *
 * <p>JupyterLab is such a viewer for a notebook that it does not trust. If the drawings together
 * would be too large, the middle one is left out, and then the narrow one.
 *
 * <p>An SVG in an {@code <img>} sees none of its page's fonts, so a script lays a live copy over
 * each still. It does take the page's colour scheme in Chromium. Other browsers are untested, and
 * so the SVG carries its own background.
 */
public final class Sizes {

    /** The widths of the drawings. Each begins at {@link #LEFT}, so that it has the coordinates of the picture in its card. */
    public static final int LEFT = Canvas.MARGIN - 2, WIDE = Canvas.WIDTH - 2 * LEFT, MIDDLE = 660, NARROW = 340;

    /** At 86% a label of 14 pixels has 12. */
    private static final int SMALLEST_PERCENT = 86, LARGEST_PERCENT = 120;
    /** Of all drawings together, which share the 200 KB of an output with the SVG and the PNG. */
    private static final int MOST_BYTES = 96_000;

    private static final Pattern ID = Pattern.compile("<div class=\"ds-sizes (\\w+)\"");
    private static final Scripts.Script INLINER = Scripts.script("", "live/inline", "live/stills");

    /** A drawing, which may be wider than was asked for. @param draw draws it and returns its height */
    public record Fitted(int width, ToIntFunction<Canvas> draw) {}

    private record Drawn(int width, int height, String address) {}

    private final String description;
    private final int wideUntil;
    /** From the widest to the narrowest. */
    private final List<Drawn> all = new ArrayList<>();

    /** @param drawings makes the drawing for a width */
    public Sizes(Sheet sheet, String title, String description, IntFunction<Fitted> drawings) {
        this(sheet, title, description, MOST_BYTES, drawings);
    }

    /** @param mostBytes of all drawings together; the wide one is always kept */
    public Sizes(Sheet sheet, String title, String description, int mostBytes, IntFunction<Fitted> drawings) {
        this(sheet, title, description, mostBytes, List.of(NARROW, MIDDLE), drawings);
    }

    /** For a picture that a script replaces: until then, the wide drawing also serves a narrow column. */
    public static Sizes untilLive(Sheet sheet, String title, String description, int mostBytes, IntFunction<Fitted> drawings) {
        return new Sizes(sheet, title, description, mostBytes, List.of(NARROW), drawings);
    }

    private Sizes(Sheet sheet, String title, String description, int mostBytes, List<Integer> others, IntFunction<Fitted> drawings) {
        this.description = description;
        wideUntil = others.contains(MIDDLE) ? least(WIDE) : least(MIDDLE);
        all.add(drawn(sheet, drawings.apply(WIDE), title, description));
        // The narrowest first: if only one more fits into the output, it serves both.
        for (int width : others) {
            int bytes = all.stream().mapToInt(d -> d.address().length()).sum();
            if (bytes + all.getFirst().address().length() > mostBytes) break;
            Fitted fitted = drawings.apply(width);
            boolean isOfUse = fitted.width() < WIDE && (all.size() == 1 || fitted.width() > all.getLast().width());
            if (isOfUse) all.add(1, drawn(sheet, fitted, "", ""));
        }
    }

    private static Drawn drawn(Sheet sheet, Fitted fitted, String title, String description) {
        var canvas = new SvgCanvas(sheet).keepingWidths();
        int height = fitted.draw().applyAsInt(canvas);
        return new Drawn(fitted.width(), height, canvas.address(LEFT, fitted.width(), height, title, description));
    }

    /** What {@link #html} contributed to a picture's HTML: its still, without card or player. Empty if it has none. */
    public static String within(String html) {
        String end = "</style></div>";
        int begin = html.indexOf("<div class=\"ds-sizes ");
        return begin < 0 ? "" : html.substring(begin, html.indexOf(end, begin) + end.length());
    }

    /** The script that shows the still in this HTML in its page's font; empty if there is no still. */
    public static String inliner(String html) {
        Matcher id = ID.matcher(html);
        return id.find() ? INLINER.element(id.group(1), "", "0") : "";
    }

    /** How far a drawing of this width can shrink and still be read. */
    public static int least(int width) {
        return width * SMALLEST_PERCENT / 100;
    }

    /** Where a drawing of this width ends; it begins at {@link Canvas#MARGIN}. */
    public static int right(int width) {
        return LEFT + width - 2;
    }

    /**
     * The image in its box, which can be scrolled if even the narrowest drawing is too wide.
     *
     * @param identity a text that no other picture has
     */
    public String html(String identity) {
        Drawn wide = all.getFirst();
        // Not a hash of the drawing: a build compares pages without their pictures, whose bytes may differ between machines.
        String id = "ds" + Hash.of(identity);
        var out = new StringBuilder("<div class=\"ds-sizes ").append(id).append("\" style=\"overflow-x:auto\">")
                .append("<img alt=\"").append(Markup.xml(description)).append("\" width=\"").append(wide.width()).append("\" height=\"")
                .append(wide.height()).append("\" style=\"display:block;width:100%;min-width:540px;height:auto;max-width:")
                .append(wide.width()).append("px\" src=\"").append(wide.address()).append("\">");
        // The width of the column decides, not that of the window: a notebook shares its window with much else.
        out.append("<style>.ds-sizes{container-type:inline-size}");
        for (int i = 1; i < all.size(); i++) {
            Drawn d = all.get(i);
            // One that is too wide for a phone scrolls anyway, so it keeps the size of its smallest labels.
            int narrowest = i == all.size() - 1 && least(d.width()) > NARROW ? d.width() : least(d.width());
            out.append("@container (max-width:").append(i == 1 ? wideUntil : least(all.get(i - 1).width())).append("px){.").append(id)
                    .append(">img{content:url(").append(d.address()).append(");margin:0 auto;aspect-ratio:").append(d.width()).append('/')
                    .append(d.height()).append(";min-width:").append(narrowest).append("px!important;max-width:")
                    .append(d.width() * LARGEST_PERCENT / 100).append("px!important}}");
        }
        return out.append("</style></div>").toString();
    }
}
