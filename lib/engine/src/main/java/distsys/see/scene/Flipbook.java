package distsys.see.scene;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.PixelCanvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.cast.Heading;
import distsys.see.html.HtmlCard;
import distsys.see.html.Scripts;
import distsys.see.html.Sizes;
import distsys.see.text.Hash;
import distsys.see.text.Json;
import distsys.see.text.Words;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;

/** Shows a scene's key frame as a still. Where scripts run, a scene with several frames also gets the player. */
public final class Flipbook {

    /** Where a drawing begins in a page, and the room below it, in pixels. */
    static final int PADDING = 4;
    /** In bytes. The HTML shares an output's 200 KB with the PNG. */
    private static final int PAGE = 130_000, STILLS = 60_000, LEAST_FOR_FRAMES = 30_000;
    /** By the scope of the sheet, whose rules each one carries. */
    private static final Map<String, Scripts.Script> SCRIPTS = new ConcurrentHashMap<>();

    private final Scene scene;
    private final Sheet sheet;
    private final Heading heading;
    private String text, classes = "ds-scene", inspected = "";

    /** @param subtitle may be empty */
    public Flipbook(Scene scene, Sheet sheet, String title, String subtitle) {
        this(scene, sheet, Heading.of(title, subtitle));
    }

    public Flipbook(Scene scene, Sheet sheet, Heading heading) {
        this.scene = scene;
        this.sheet = sheet;
        this.heading = heading;
    }

    /** Gives its card one more class, and some HTML to show behind Inspect. */
    public Flipbook as(String kind, String html) {
        classes += " " + kind;
        inspected = html;
        return this;
    }

    public Scene scene() {
        return scene;
    }

    private String description() {
        return (sentence(heading.title()) + sentence(Words.both(heading.settings(), heading.subtitle())) + sentence(scene.description()))
                .strip();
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
        return scene.draw(canvas, width, scene.backdrop(canvas, width, top), scene.keyFrame()) + PADDING;
    }

    public String html() {
        boolean plays = scene.frames() > 1;
        IntFunction<Sizes.Fitted> drawings = width -> new Sizes.Fitted(scene.width(width), canvas -> still(canvas, width, PADDING));
        String stills = (plays ? Sizes.untilLive(sheet, heading.title(), description(), STILLS, drawings)
                : new Sizes(sheet, heading.title(), description(), PAGE, drawings)).html(text());
        int room = Math.max(LEAST_FOR_FRAMES, PAGE - stills.length() - inspected.length());
        String frames = plays ? new Frames(scene, sheet).packed(room) : "";
        // Not a hash of the packed frames, whose bytes depend on the machine's zlib.
        String id = "df" + Hash.of(text(), scene.words(0), scene.words(scene.frames() / 2));
        return new HtmlCard(classes + " " + id).heading(heading).add(stills).inspect(heading, inspected)
                .add(frames.isEmpty() ? Sizes.inliner(stills) : script().element(id, frames, Json.of(heading.casting().colours()))).html();
    }

    private Scripts.Script script() {
        return SCRIPTS.computeIfAbsent(sheet.scope(), _ -> Scripts.script(sheet.css() + Sheet.resource("live/player.css")
                + Sheet.resource("live/flipbook.css"), "live/elements", "live/frames", "live/player", "live/lanes", "live/flipbook"));
    }

    public byte[] png() {
        int top = heading.height(sheet), height = still(new SvgCanvas(sheet), Sizes.WIDE, top) + 12;
        return PixelCanvas.longPng(sheet, 1_000, canvas -> {
            heading.draw(canvas, height);
            still(canvas, Sizes.WIDE, top);
            return height;
        });
    }

    @Override public String toString() {
        return text();
    }
}
