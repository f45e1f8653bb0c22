package distsys.see.canvas;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** {@code cast.css} and a picture's own style sheet: written into SVG, and looked up rule by rule for pixels and for measuring text. */
public final class Sheet {

    // A notebook may also hold outputs of an earlier release, whose rules apply to the whole page. So a sheet whose looks
    // change their meaning needs a new scope.
    public static final Sheet LANES = new Sheet("ds-ln", "lanes.css"), GRAPH = new Sheet("ds-gr", "graph.css"),
            CHART = new Sheet("ds-ch", "chart.css"), ATLAS = new Sheet("ds-at", "atlas.css"), BELIEFS = new Sheet("ds-bl", "beliefs.css"),
            BUSY = new Sheet("ds-by", "busy.css"), VIEW = new Sheet("ds-vw", "view.css");

    private final String[] files;
    private final Map<String, Text> texts = new HashMap<>();
    private final Map<String, Map<String, String>> rules = new LinkedHashMap<>();
    private final Map<String, Map<String, String>> resolved = new HashMap<>();

    private final String scope;

    /** How a look's words are measured. */
    private record Text(Metrics font, double size) {}

    /** The looks of {@code scene.css} and of this file, whose rules replace those with the same selector. Keep it in a constant. */
    public static Sheet scene(String file) {
        return new Sheet("ds-sn-" + file.replace(".css", "").replace('/', '-'), "scene.css", file);
    }

    private Sheet(String scope, String... files) {
        this.scope = scope;
        this.files = files;
    }

    /** Read when they are first needed: most notebooks use few sheets. */
    private synchronized Map<String, Map<String, String>> rules() {
        if (!rules.isEmpty()) return rules;
        String css = source("cast.css") + String.join("", Stream.of(files).map(Sheet::source).toList());
        for (String rule : css.replaceAll("(?s)/\\*.*?\\*/", "").strip().split("}")) {
            int open = rule.indexOf('{');
            var declarations = new LinkedHashMap<String, String>();
            for (String d : rule.substring(open + 1).split(";")) {
                declarations.put(d.substring(0, d.indexOf(':')), d.substring(d.indexOf(':') + 1));
            }
            rules.put(rule.substring(0, open).strip(), declarations);
        }
        return rules;
    }

    /** What applies in the light theme to a shape of class {@code name}, in groups of these classes, the outermost first. */
    public synchronized Map<String, String> of(String groups, String name) {
        return resolved.computeIfAbsent(groups + " " + name, key -> {
            if (!rules().containsKey("." + name)) throw new IllegalArgumentException("the style sheet has no ." + name);
            var all = new LinkedHashMap<>(rules.get("." + name));
            List<String> classes = List.of(groups.split(" "));
            rules.forEach((selector, declarations) -> {
                if (look(selector).equals(name) && classes.contains(group(selector))) all.putAll(declarations);
            });
            Tone tone = classes.reversed().stream().map(Tone::withKey).filter(Objects::nonNull).findFirst().orElse(Tone.INK);
            all.replaceAll((_, value) -> Tokens.light(value.replace("--strong", "--ds-" + tone.key())
                    .replace("--tint", "--ds-" + tone.tintKey())));
            return all;
        });
    }

    private static String look(String selector) {
        return selector.substring(selector.lastIndexOf('.') + 1);
    }

    /** Empty if the rule holds in any group. */
    private static String group(String selector) {
        return selector.substring(1, Math.max(1, selector.indexOf(' ')));
    }

    private synchronized Text text(String name) {
        return texts.computeIfAbsent(name, _ -> {
            var rule = of("", name);
            Metrics font = rule.containsKey("font-family") ? Metrics.MONO : rule.containsKey("font-weight") ? Metrics.BOLD : Metrics.REGULAR;
            return new Text(font, pixels(rule.getOrDefault("font-size", "12px")));
        });
    }

    /** The size of a text of this class, in pixels. */
    public double size(String name) {
        return text(name).size();
    }

    /** The font that measures texts of this class. */
    Metrics font(String name) {
        return text(name).font();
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
     * The rules for these looks and groups, for an SVG whose root has the class {@link #scope()}: pictures on one page do not dress one
     * another. Tokens are not filled in yet.
     */
    String css(Set<String> looks, Set<String> groups) {
        return css(looks::contains, groups::contains);
    }

    /** All the rules, in either theme, for a page that draws for itself. */
    public String css() {
        return Tokens.themed(css(_ -> true, _ -> true));
    }

    private String css(Predicate<String> hasLook, Predicate<String> hasGroup) {
        String root = "." + scope;
        // Widths are measured without kerning.
        var out = new StringBuilder(root + " text{font-family:var(--ds-sans);font-kerning:none}" + root
                + " .halo{paint-order:stroke;stroke:var(--ds-paper);stroke-width:4px;stroke-linejoin:round}");
        for (Tone tone : Tone.values()) {
            if (tone != Tone.INK && !hasGroup.test(tone.key())) continue;
            out.append(tone == Tone.INK ? root + "," : "").append(root).append(" g.").append(tone.key()).append("{--strong:var(--ds-")
                    .append(tone.key()).append(");--tint:var(--ds-").append(tone.tintKey()).append(")}");
        }
        rules().forEach((selector, declarations) -> {
            if (!hasLook.test(look(selector)) || !group(selector).isEmpty() && !hasGroup.test(group(selector))) return;
            out.append(root).append(' ').append(selector).append('{');
            declarations.forEach((property, value) -> out.append(property).append(':').append(value).append(';'));
            out.setCharAt(out.length() - 1, '}');
        });
        return out.toString();
    }

    static double pixels(String value) {
        return Double.parseDouble(value.endsWith("px") ? value.substring(0, value.length() - 2) : value);
    }

    /** A style sheet or script of {@code resources/distsys/see}, with its tokens filled in. */
    public static String resource(String name) {
        return Tokens.themed(source(name));
    }

    static String source(String name) {
        try (var in = Sheet.class.getResourceAsStream("/distsys/see/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
