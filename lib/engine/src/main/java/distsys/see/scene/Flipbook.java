package distsys.see.scene;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.PixelCanvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.html.HtmlCard;
import distsys.see.html.Scripts;
import distsys.see.html.Sizes;
import distsys.see.text.Hash;

/** Shows a scene's key frame as a still. Where scripts run, a scene with several frames also gets Play, a slider and "Key moment". */
public final class Flipbook {

    /** Where a drawing begins in a page, and the room below it, in pixels. */
    static final int PADDING = 4;
    /** In bytes. The HTML shares an output's 200 KB with the PNG. */
    private static final int PAGE = 130_000, STILLS = 60_000, LEAST_FOR_FRAMES = 30_000;
    private static final Scripts.Script PLAYER = Scripts.script(Sheet.resource("live/flipbook.css"), "live/elements", "live/flipbook");

    private final Scene scene;
    private final Sheet sheet;
    private final String title, subtitle;
    private String text;

    /** @param subtitle may be empty */
    public Flipbook(Scene scene, Sheet sheet, String title, String subtitle) {
        this.scene = scene;
        this.sheet = sheet;
        this.title = title;
        this.subtitle = subtitle;
    }

    private String description() {
        return (sentence(title) + sentence(subtitle) + sentence(scene.words(scene.keyFrame()))).strip();
    }

    private static String sentence(String words) {
        return words.isEmpty() ? "" : words + (".?!".indexOf(words.charAt(words.length() - 1)) < 0 ? ". " : " ");
    }

    /** This and the next two methods are for the {@code Shown} that owns the flipbook. */
    public String text() {
        if (text == null) {
            var canvas = new SvgCanvas(sheet);
            still(canvas, Sizes.WIDE, PADDING);
            text = description() + " data " + Hash.of(canvas.shapes(), scene.frames() + " " + scene.words(scene.frames() - 1));
        }
        return text;
    }

    private int still(Canvas canvas, int width, int top) {
        return scene.draw(canvas, width, top, scene.keyFrame()) + PADDING;
    }

    public String html() {
        boolean plays = scene.frames() > 1;
        String stills = new Sizes(sheet, title, description(), plays ? STILLS : PAGE,
                width -> new Sizes.Fitted(width, canvas -> still(canvas, width, PADDING))).html(text());
        String frames = plays ? new Frames(scene, sheet).packed(Math.max(LEAST_FOR_FRAMES, PAGE - stills.length())) : "";
        // Not a hash of the packed frames, whose bytes depend on the machine's zlib.
        String id = "df" + Hash.of(text(), scene.words(0), scene.words(scene.frames() / 2));
        var card = new HtmlCard("ds-scene " + id).title(title);
        if (!subtitle.isEmpty()) card.subtitle(subtitle);
        return card.add(stills).add(frames.isEmpty() ? "" : PLAYER.element(id, frames, "0")).html();
    }

    public byte[] png() {
        int top = subtitle.isEmpty() ? 54 : 74, height = still(new SvgCanvas(sheet), Sizes.WIDE, top) + 12;
        return PixelCanvas.longPng(sheet, 1_000, canvas -> {
            HtmlCard.draw(canvas, title, subtitle, height);
            still(canvas, Sizes.WIDE, top);
            return height;
        });
    }

    @Override public String toString() {
        return text();
    }
}
