package distsys.see.canvas;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The colours, type and spacing of {@code tokens.css}. An output cannot count on its page to define
 * them, so style sheets write {@code var(--ds-ink)}, and get the value when they are loaded.
 */
public final class Tokens {

    private static final String USE = "var(--ds-", THEMED = "light-dark(";
    private static final Map<String, String> VALUES = read();

    /** For inline styles. Each follows the colour scheme of its page. */
    public static final String PAPER = of("paper"), SURFACE = of("surface"), INK = of("ink"),
            MUTED = of("muted"), WIRE = of("wire"), RULE = of("rule");

    private Tokens() {}

    private static Map<String, String> read() {
        var values = new LinkedHashMap<String, String>();
        Pattern.compile("--ds-([\\w-]+): ([^;]+);").matcher(Sheet.source("tokens.css")).results()
                .forEach(token -> values.put(token.group(1), token.group(2)));
        return values;
    }

    /**
     * The CSS value of a token, such as {@code "lead-tint"}.
     *
     * @throws IllegalArgumentException if there is no such token
     */
    public static String of(String name) {
        String value = VALUES.get(name);
        if (value == null) throw new IllegalArgumentException("tokens.css has no --ds-" + name);
        return value;
    }

    /** A colour of the light theme, as {@code 0xRRGGBB}. */
    public static int rgb(String name) {
        return Integer.decode(lightOf(of(name)));
    }

    /** The token that has this colour in the light theme; null if there is none. */
    static String named(int rgb) {
        return VALUES.keySet().stream()
                .filter(name -> of(name).startsWith(THEMED) && rgb(name) == rgb)
                .findFirst().orElse(null);
    }

    /** Our own CSS with the tokens filled in, for a page of either theme. */
    public static String themed(String css) {
        return filled(css, UnaryOperator.identity());
    }

    /** The same in the light theme, for pixels and for programs that are not browsers. */
    public static String light(String css) {
        return filled(css, Tokens::lightOf);
    }

    private static String lightOf(String value) {
        if (!value.startsWith(THEMED)) return value;
        return value.substring(THEMED.length(), value.indexOf(','));
    }

    /** Leaves other variables alone, such as {@code --ds-height}, which a page may set. */
    private static String filled(String css, UnaryOperator<String> theme) {
        var out = new StringBuilder();
        int done = 0;
        for (int at = css.indexOf(USE); at >= 0; at = css.indexOf(USE, at + 1)) {
            int end = css.indexOf(')', at);
            String value = VALUES.get(css.substring(at + USE.length(), end));
            if (value == null) continue;
            out.append(css, done, at).append(theme.apply(value));
            done = end + 1;
        }
        return out.append(css, done, css.length()).toString();
    }
}
