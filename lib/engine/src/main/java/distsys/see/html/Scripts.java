package distsys.see.html;

import distsys.see.canvas.Icon;
import distsys.see.canvas.Sheet;
import distsys.see.text.Hash;
import distsys.see.text.Json;
import distsys.see.text.Markup;
import distsys.trace.Packed;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The scripts that make pictures live. The parts of a script are files in {@code resources/distsys/see}; they share one function, and no
 * name leaves it. The scripts of {@link distsys.see.touch} are not in the output; they come with the engine's first answer.
 */
public final class Scripts {

    /** What draws a trace in a page. */
    private static final List<String> PAINTER = List.of("live/reading", "live/routes", "live/labels", "live/captions", "live/cast",
            "live/drawing", "live/elements");
    private static final Script DIAGRAM = new Script(() -> function(Sheet.LANES.css() + styles("player", "live"),
            withPainter("live/frames", "live/player", "live/lanes", "live/still", "live/viewer", "live/start")));
    private static final Script BELIEFS = new Script(() -> function(Sheet.BELIEFS.css() + styles("panes", "player", "beliefs"),
            "live/elements", "live/panes", "live/player", "live/belief-steps", "live/beliefs"));
    private static final Script BUSY = new Script(() -> function(Sheet.BUSY.css() + styles("panes"), "live/elements", "live/panes",
            "live/busy"));

    /** Those of its buttons and of its named moments. */
    private static final List<Icon> PLAYERS_ICONS = List.of(Icon.PLAY, Icon.PAUSE, Icon.BACK, Icon.NEXT, Icon.MORE, Icon.CROWN, Icon.CRASH,
            Icon.WARNING, Icon.PARTITION, Icon.HEAL);

    /** The first line of a {@link Script}'s element. */
    private static final Pattern CARRIED = Pattern.compile("(?<=<script>)/\\*script (\\w+)\\*/.*\\n");

    private Scripts() {}

    /**
     * The script of one kind of picture, packed when it is first needed.
     *
     * <p>Its element has two lines. The first carries the script and unpacks it, unless the page has it already. The second adds the
     * picture to a queue, which waits for the script. So a page needs the first line only once, anywhere:
     * {@code tools/course/authoring/scripts.py} removes the other copies from a notebook, and
     * {@code web/lab} finds one that has not been rendered.
     */
    public static final class Script {

        /** The queue of the script with the hash {@code h}. */
        private static final String QUEUE = "(window.distsysScripts??={})[h]??=[]";

        /** Each picture starts in a task of its own, so that its whole output is in the page, and its failure stops no other. */
        private static final String UNPACK = "((h,p)=>{const q=" + QUEUE + ";if(q.ready||!window.DecompressionStream)return;"
                + "q.ready=f=>{q.push=c=>setTimeout(f,0,...c);q.splice(0).forEach(q.push)};"
                + "new Response(new Blob([Uint8Array.from(atob(p.slice(5)),c=>c.charCodeAt(0))]).stream()"
                + ".pipeThrough(new DecompressionStream(\"deflate\"))).text().then(t=>{const s=document.createElement(\"script\");"
                + "s.textContent=`distsysScripts[\"${h}\"].ready(${t})`;document.head.append(s);s.remove()})})";

        private static final String WAIT = "((h,...c)=>{const q=" + QUEUE + ";q.push(c);"
                + "q.ready||dispatchEvent(new CustomEvent(\"distsys-script-wanted\",{detail:h}))})";

        private final Supplier<String> source;
        private String hash, packed;

        private Script(Supplier<String> source) {
            this.source = source;
        }

        /**
         * A script element that calls this script for one picture.
         *
         * @param id      the class of the picture's copies on the page
         * @param word    its packed data
         * @param options JSON that is safe inside a script element: see {@link Markup#json}
         */
        public synchronized String element(String id, String word, String options) {
            if (packed == null) {
                String text = source.get();
                hash = Hash.of(text);
                packed = Packed.word("dsv1:", text);
            }
            return "<script>/*script " + hash + "*/" + UNPACK + "(\"" + hash + "\",\"" + packed + "\");\n"
                    + WAIT + "(\"" + hash + "\"," + quoted(id) + "," + quoted(word) + "," + options + ");</script>";
        }
    }

    /**
     * A script whose parts are the body of {@code function(id, word, options)}, in which {@code CSS} is defined. Keep it in a constant.
     *
     * @param resourceParts relative to {@code resources/distsys/see/} and without ".js", such as {@code "live/elements"}
     */
    public static Script script(String css, String... resourceParts) {
        return new Script(() -> function(css, resourceParts));
    }

    /** The HTML of several pictures, with each script only once. */
    public static String sharing(String html) {
        var seen = new HashSet<String>();
        return CARRIED.matcher(html).replaceAll(copy -> seen.add(copy.group(1)) ? "$0" : "");
    }

    /** The script of a run to touch: a function of the element, a way to ask, the first answer, and the cell's memory. */
    public static String ofTouch() {
        return ofControls(Sheet.LANES.css(), withPainter("touch/asking", "touch/picture", "touch/actions", "touch/results", "touch/touch"));
    }

    private static String[] withPainter(String... parts) {
        return Stream.concat(PAINTER.stream(), Stream.of(parts)).toArray(String[]::new);
    }

    /** The same for "knob", "poll" or "editors". */
    public static String ofControl(String name) {
        return ofControls("", "live/elements", "touch/asking", "touch/" + name);
    }

    /** The same with any parts, named as for {@link #script}. Its {@code CSS} is {@code css} followed by {@code touch/touch.css}. */
    public static String ofControls(String css, String... parts) {
        return "(function(host,engine,hello,memory){\"use strict\";const CSS=" + quoted(css + Sheet.resource("touch/touch.css")) + ";\n"
                + joined(parts) + "})";
    }

    private static String function(String css, String... parts) {
        // Comments and indentation are for those who read the files.
        String bare = joined(parts).replaceAll("(?m)^\\s*//.*\\n|(?m)^\\s*/\\*\\*.*\\*/\\n|(?m)^\\s+", "");
        // So are line breaks after a semicolon, a comma or an opening brace. One that ends a comment has to stay.
        bare = bare.replaceAll("(?m)^(?!.*// )(.*[;{,])\\n", "$1");
        return "(function(id,word,options){\"use strict\";const CSS=" + quoted(css.replace("\n", "")) + ";\n" + bare + "})";
    }

    private static String joined(String... parts) {
        var out = new StringBuilder();
        boolean paints = List.of(parts).contains("live/cast");
        if (paints || List.of(parts).contains("live/player")) out.append(icons(paints ? List.of(Icon.values()) : PLAYERS_ICONS));
        for (String part : parts) out.append(Sheet.resource(part + ".js"));
        return out.toString();
    }

    private static String icons(List<Icon> icons) {
        var layers = new LinkedHashMap<String, List<String>>();
        for (Icon icon : icons) layers.put(icon.key(), icon.layers());
        return "const ICONS=" + Json.of(layers) + ";\n";
    }

    private static String styles(String... names) {
        var out = new StringBuilder();
        for (String name : names) out.append(Sheet.resource("live/" + name + ".css"));
        return out.toString();
    }

    private static String quoted(String text) {
        var out = new StringBuilder();
        Markup.json(out, text);
        return out.toString();
    }

    /** A script element that makes the beliefs with this class live; {@code word} holds the pieces of the matrix after each step. */
    public static String beliefs(String id, String word, String options) {
        return BELIEFS.element(id, word, options);
    }

    /** A script element that fits the pictures of work with this class to their window. */
    public static String busy(String id) {
        return BUSY.element(id, "", "0");
    }

    /** A script element that makes the diagrams with this class live; {@code word} and {@code options} are its data. */
    public static String start(String id, String word, String options) {
        return DIAGRAM.element(id, word, options);
    }
}
