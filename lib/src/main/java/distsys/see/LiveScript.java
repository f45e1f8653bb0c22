package distsys.see;

import distsys.trace.Packed;
import java.util.List;

/**
 * The script that makes diagrams live, as it stands in every output: packed, since a notebook holds many, with the few lines that
 * unpack and start it. Its parts are the files of {@code resources/distsys/see/live}; they share one function, and no name leaves it.
 * Public only for {@link distsys.see.touch}, whose scripts are not in the output but come with the engine's first answer.
 */
public final class LiveScript {

    static final List<String> PARTS = List.of("reading", "routes", "labels", "captions", "drawing", "elements", "viewer", "start");

    private static final String PACKED = Packed.word("dsv1:", source());

    /** The same for state graphs to walk through. */
    private static final String WALK = Packed.word("dsv1:", walkSource());

    /** The same for stories. */
    private static final String STORY = Packed.word("dsv1:", panesSource(Sheet.STORY, List.of("story"), List.of("story")));

    /** The same for beliefs: a story whose cells lead somewhere. */
    private static final String BELIEFS = Packed.word("dsv1:",
            panesSource(Sheet.BELIEFS, List.of("story", "beliefs"), List.of("story", "beliefs")));

    /** The same for who was busy with what: it only fits the picture to the window. */
    private static final String BUSY = Packed.word("dsv1:", panesSource(Sheet.BUSY, List.of(), List.of("busy")));

    private LiveScript() {}

    private static String source() {
        var css = new StringBuilder();
        Escape.json(css, Sheet.DIAGRAM.css() + Sheet.resource("live/live.css").replace("\n", ""));
        String parts = "";
        for (String part : PARTS) parts += Sheet.resource("live/" + part + ".js");
        return function(css, parts);
    }

    private static String walkSource() {
        var css = new StringBuilder();
        Escape.json(css, Sheet.resource("live/walk.css").replace("\n", ""));
        return function(css, Sheet.resource("live/walk.js"));
    }

    /** For a picture in {@link Panes}, with these style sheets and scripts after those of the panes. */
    private static String panesSource(Sheet sheet, List<String> styles, List<String> scripts) {
        var rules = new StringBuilder(sheet.css()).append(Sheet.resource("live/panes.css"));
        for (String style : styles) rules.append(Sheet.resource("live/" + style + ".css"));
        var parts = new StringBuilder(Sheet.resource("live/panes.js"));
        for (String script : scripts) parts.append(Sheet.resource("live/" + script + ".js"));
        var css = new StringBuilder();
        Escape.json(css, rules.toString().replace("\n", ""));
        return function(css, parts.toString());
    }

    /** The script of a run to touch: a function of the element, a way to ask, the first answer, and the cell's memory. */
    public static String ofTouch() {
        return ofControls(Sheet.DIAGRAM.css(), "live/reading", "live/routes", "live/labels", "live/captions", "live/drawing",
                "live/elements", "touch/asking", "touch/picture", "touch/actions", "touch/results", "touch/touch");
    }

    /** The same for "knob" or "poll". */
    public static String ofControl(String name) {
        return ofControls("", "live/elements", "touch/asking", "touch/" + name);
    }

    private static String ofControls(String sheet, String... parts) {
        var out = new StringBuilder("(function(host,engine,hello,memory){\"use strict\";const CSS=");
        Escape.json(out, sheet + Sheet.resource("touch/touch.css"));
        out.append(";\n");
        for (String part : parts) out.append(Sheet.resource(part + ".js"));
        return out.append("})").toString();
    }

    private static String function(CharSequence css, String parts) {
        // Comments and indentation are for those who read the files.
        String bare = parts.replaceAll("(?m)^\\s*//.*\\n|(?m)^\\s*/\\*\\*.*\\*/\\n|(?m)^\\s+", "");
        // So are line breaks after a semicolon, a comma or an opening brace. One that ends a comment has to stay.
        bare = bare.replaceAll("(?m)^(?!.*// )(.*[;{,])\\n", "$1");
        return "(function(id,word,options){\"use strict\";const CSS=" + css + ";\n" + bare + "})";
    }

    /** A script element that makes the state graphs with this class live. */
    static String walk(String id, String word) {
        return start(WALK, id, word, "{}");
    }

    /** A script element that makes the stories with this class live; {@code word} holds the rows after each step, {@code options} is the step to begin with. */
    static String story(String id, String word, String options) {
        return start(STORY, id, word, options);
    }

    /** The same for beliefs; {@code word} holds the pieces of the matrix after each step. */
    static String beliefs(String id, String word, String options) {
        return start(BELIEFS, id, word, options);
    }

    /** A script element that fits the pictures of work with this class to their window. */
    static String busy(String id) {
        return start(BUSY, id, "", "0");
    }

    /** A script element that makes the diagrams with this class live; {@code word} and {@code options} are its data. */
    static String start(String id, String word, String options) {
        return start(PACKED, id, word, options);
    }

    private static String start(String script, String id, String word, String options) {
        return "<script>(function(p){if(!window.DecompressionStream)return;"
                + "new Response(new Blob([Uint8Array.from(atob(p.slice(5)),c=>c.charCodeAt(0))]).stream().pipeThrough(new DecompressionStream(\"deflate\")))"
                + ".text().then(t=>{const s=document.createElement(\"script\");s.textContent=t+'(\"" + id + "\",\"" + word + "\",'+"
                + "JSON.stringify(" + options + ")+')';document.head.append(s);s.remove()})})(\"" + script + "\");</script>";
    }
}
