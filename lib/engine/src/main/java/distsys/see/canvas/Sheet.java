package distsys.see.canvas;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The style sheet of the diagrams, read once: written into SVG as it is, looked up rule by rule for pixels and for measuring text. */
public final class Sheet {

    public static final Sheet DIAGRAM = new Sheet("ds-st", "spacetime.css"), CHART = new Sheet("ds-ch", "chart.css"), ATLAS = new Sheet("ds-at", "atlas.css"),
            STORY = new Sheet("ds-sy", "story.css"), BELIEFS = new Sheet("ds-be", "beliefs.css"), BUSY = new Sheet("ds-bu", "busy.css");

    /** For the cluster view. */
    public static final Sheet VIEW = new Sheet("ds-cv", "view.css");

    /** What marks the selected event: a page may draw it where the picture has none. */
    private static final Set<String> ADDED = Set.of("ring", "gem");

    private final Map<String, Map<String, String>> rules = new LinkedHashMap<>();
    private final Map<String, Map<String, String>> resolved = new HashMap<>();

    private final String scope;

    /** The looks of {@code scene.css} and of this file, whose rules replace those with the same selector. Keep it in a constant. */
    public static Sheet scene(String file) {
        return new Sheet("ds-sc-" + file.replace(".css", "").replace('/', '-'), "scene.css", file);
    }

    private Sheet(String scope, String... files) {
        this.scope = scope;
        String css = String.join("", Stream.of(files).map(Sheet::resource).toList());
        for (String rule : css.replaceAll("(?s)/\\*.*?\\*/", "").strip().split("}")) {
            int open = rule.indexOf('{');
            var declarations = new LinkedHashMap<String, String>();
            for (String d : rule.substring(open + 1).split(";")) declarations.put(d.substring(0, d.indexOf(':')), d.substring(d.indexOf(':') + 1));
            rules.put(rule.substring(0, open).strip(), declarations);
        }
    }

    /** What applies to a shape of class {@code name} in a group of these tones. */
    public synchronized Map<String, String> of(String tone, String name) {
        return resolved.computeIfAbsent(tone + " " + name, key -> {
            if (!rules.containsKey("." + name)) throw new IllegalArgumentException("the style sheet has no ." + name);
            var all = new LinkedHashMap<>(rules.get("." + name));
            for (String t : tone.split(" ")) all.putAll(rules.getOrDefault("." + t + " ." + name, Map.of()));
            return all;
        });
    }

    /** The size of a text of this class, in pixels. */
    public double size(String name) {
        return pixels(of("n", name).getOrDefault("font-size", "12px"));
    }

    /** The font that measures texts of this class. */
    Metrics font(String name) {
        var rule = of("n", name);
        if (rule.containsKey("font-family")) return Metrics.MONO;
        return rule.containsKey("font-weight") ? Metrics.BOLD : Metrics.REGULAR;
    }

    public int width(String name, String text) {
        return font(name).width(text, size(name));
    }

    public String fit(String name, String text, int width) {
        return font(name).fit(text, size(name), width);
    }

    /** The text broken at spaces into at most so many lines of this width; what is left over is cut off with an ellipsis. */
    public String wrap(String name, String text, int width, int lines) {
        // No more than this can be shown, and learners' texts can be very long.
        String rest = text.substring(0, Math.min(text.length(), width * lines)).replaceAll("\\s+", " ").strip();
        var out = new StringBuilder();
        for (int line = 1; line < lines && width(name, rest) > width; line++) {
            int fits = Math.max(1, fit(name, rest, width).length() - 1), space = rest.lastIndexOf(' ', fits);
            int end = space > 0 ? space : fits;
            out.append(rest, 0, end).append('\n');
            rest = rest.substring(end).strip();
        }
        return out.append(fit(name, rest, width)).toString();
    }

    /** The shapes that a label can take without losing a word, from wide to narrow. A very long one is cut, and has one shape. */
    public List<String> shapes(String name, String text) {
        String wide = wrap(name, text, 340, 3);
        Stream<String> narrow = Stream.of(190, 120).map(width -> wrap(name, text, width, 3))
                .filter(shape -> shape.replace('\n', ' ').equals(text));
        return Stream.concat(Stream.of(wide), narrow).distinct().toList();
    }

    /** The class of a picture's root, with which all rules begin when they are written into it. */
    public String scope() {
        return scope;
    }

    /**
     * The rules for these looks, and for what a page adds, for an SVG whose root has the class {@link #scope()}: pictures on one page
     * do not dress one another.
     */
    String css(Set<String> looks) {
        var out = new StringBuilder();
        out.append('.').append(scope).append(" text{font-family:Inter,\"Segoe UI\",Helvetica,Arial,sans-serif}").append('.').append(scope)
                .append(" .halo{paint-order:stroke;stroke:#fff;stroke-width:4px;stroke-linejoin:round}");
        rules.forEach((selector, declarations) -> {
            String look = selector.substring(selector.lastIndexOf('.') + 1);
            if (!looks.contains(look) && !ADDED.contains(look)) return;
            out.append('.').append(scope).append(' ').append(selector).append('{');
            declarations.forEach((property, value) -> out.append(property).append(':')
                    .append(property.equals("font-family") ? "\"JetBrains Mono\",\"DejaVu Sans Mono\",Menlo,Consolas,monospace" : value).append(';'));
            out.setCharAt(out.length() - 1, '}');
        });
        return out.toString();
    }

    /** All the rules, for a page that draws for itself. */
    public String css() {
        var looks = new java.util.HashSet<String>();
        for (String selector : rules.keySet()) looks.add(selector.substring(selector.lastIndexOf('.') + 1));
        return css(looks);
    }

    static double pixels(String value) {
        return Double.parseDouble(value.endsWith("px") ? value.substring(0, value.length() - 2) : value);
    }

    public static String resource(String name) {
        try (var in = Sheet.class.getResourceAsStream("/distsys/see/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
