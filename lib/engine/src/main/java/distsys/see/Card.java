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
     * A CSS colour that follows the theme of its page, such as {@code "ink"} or {@code "wait-tint"}. docs/look.md lists the names.
     *
     * @throws IllegalArgumentException if there is no such colour
     */
    public static String colour(String name) {
        return Tokens.of(name);
    }
}
