package distsys.see.cast;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.Tone;
import distsys.see.text.Markup;
import distsys.see.text.Words;
import java.util.List;

/**
 * The title and subtitle of a picture, which repeat its identity colours.
 *
 * @param settings seeds and counts, which a page shows behind Inspect; may be empty, as may
 *                 {@code subtitle}
 */
public record Heading(String title, String subtitle, String settings, Casting casting) {

    private static final int ROOM = Canvas.WIDTH - 2 * Canvas.MARGIN, TOP = 18;
    private static final int TITLE_LINE = 28, SUBTITLE_LINE = 20;

    public static Heading of(String title, String subtitle) {
        return new Heading(title, subtitle, "", Casting.NONE);
    }

    /** Takes the settings out of the subtitle, if it begins with them. */
    public static Heading of(String title, String subtitle, String settings, Casting casting) {
        String rest = subtitle, prefix = settings + " · ";
        if (subtitle.equals(settings)) rest = "";
        else if (subtitle.startsWith(prefix)) rest = subtitle.substring(prefix.length());
        return new Heading(title, rest, rest.equals(subtitle) ? "" : settings, casting);
    }

    /** With more counts behind Inspect. */
    public Heading counting(String more) {
        return new Heading(title, subtitle, Words.both(settings, more), casting);
    }

    /** A title or subtitle as HTML. */
    public String html(String text) {
        var out = new StringBuilder();
        for (Casting.Phrase phrase : casting.phrases(text)) {
            String words = Markup.xml(phrase.text());
            out.append(phrase.tone() == Tone.INK ? words : "<span style=\"font-weight:600;color:"
                    + phrase.tone().strong() + "\">" + words + "</span>");
        }
        return out.toString();
    }

    private static List<String> lines(Sheet sheet, String look, String text) {
        return sheet.wrap(look, text, ROOM, 2).lines().toList();
    }

    /** Where the picture begins in a card that {@link #draw} has drawn. */
    public int height(Sheet sheet) {
        return TOP + TITLE_LINE * lines(sheet, "title", title).size()
                + SUBTITLE_LINE * lines(sheet, "sub", subtitle).size() + 12;
    }

    /** Draws the card of a picture that stands alone. */
    public void draw(Canvas canvas, int cardHeight) {
        canvas.rectangle("card", 0, 0, Canvas.WIDTH, cardHeight, 16);
        int base = TOP;
        for (String line : lines(canvas.sheet(), "title", title)) {
            base += TITLE_LINE;
            drawTitle(canvas, line, base - 2);
        }
        for (String line : lines(canvas.sheet(), "sub", subtitle)) {
            base += SUBTITLE_LINE;
            canvas.text("sub", Canvas.MARGIN, base + 2, line);
        }
    }

    /** SVG drops the spaces at either end of a text, so each phrase begins at its first letter. */
    private void drawTitle(Canvas canvas, String line, int base) {
        int done = 0;
        for (Casting.Phrase phrase : casting.phrases(line)) {
            int start = done + phrase.text().length() - phrase.text().stripLeading().length();
            int x = Canvas.MARGIN + canvas.sheet().width("title", line.substring(0, start));
            canvas.open(phrase.tone());
            canvas.text("title", x, base, phrase.text().strip());
            canvas.close();
            done += phrase.text().length();
        }
    }
}
