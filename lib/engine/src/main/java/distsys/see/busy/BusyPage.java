package distsys.see.busy;

import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.html.Panes;
import distsys.see.html.Scripts;
import distsys.see.text.Hash;
import distsys.see.text.Markup;

/** A picture of work as HTML, with the same in words behind Inspect. */
public final class BusyPage {

    private BusyPage() {}

    public static String html(BusyContent of) {
        var canvas = new SvgCanvas(Sheet.BUSY);
        int height = BusyFigure.draw(canvas, of, false);
        var words = new StringBuilder("<ul>");
        for (String line : of.lines()) words.append("<li>").append(Markup.xml(line)).append("</li>");
        String id = "du" + Hash.of(of.text());
        return Panes.card("ds-busy " + id, of.heading(), of.description(), canvas, height, words + "</ul>", Scripts.busy(id));
    }
}
