package distsys.see;

import distsys.see.canvas.Tokens;
import distsys.see.html.HtmlCard;

/** The look of a card, for those who write HTML of their own. */
public final class Card {

    /** The inline style of a card: it follows the theme of its page. */
    public static final String STYLE = HtmlCard.STYLE;

    /** The inline style of its title. */
    public static final String TITLE = HtmlCard.TITLE;

    private Card() {}

    /**
     * A CSS colour that follows the theme of its page, such as {@code "ink"} or {@code "wait-tint"}.
     *
     * <p>{@code rest}, {@code lead}, {@code wait}, {@code done}, {@code fault}, {@code harm} and {@code id1} to {@code id3} have the
     * meanings that docs/look.md lists. Each is a strong shade for lines and words, and has a tint for areas, such as {@code wait-tint}. A
     * chart's series use a brighter shade, such as {@code id1-vivid}.
     *
     * <p>{@code paper}, {@code surface}, {@code ink}, {@code muted}, {@code wire} and {@code rule} are for cards, words and lines.
     * {@code lit} goes behind a chosen row.
     *
     * @throws IllegalArgumentException if there is no such colour
     */
    public static String colour(String name) {
        return Tokens.of(name);
    }
}
