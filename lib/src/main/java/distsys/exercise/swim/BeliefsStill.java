package distsys.exercise.swim;

import distsys.see.Shown;
import distsys.see.beliefs.BeliefsContent;
import distsys.see.beliefs.BeliefsFigure;
import distsys.see.beliefs.Opinions;
import distsys.see.canvas.Sheet;
import distsys.see.html.Sizes;
import distsys.trace.Trace;

/** The lesson's picture of who believes what. A failure's view takes only a still, which {@link distsys.see.Beliefs} does not have. */
record BeliefsStill(BeliefsContent content) implements Shown {

    BeliefsStill(Trace trace) {
        this(new BeliefsContent(trace, new Opinions(trace, "beliefs"), "What the nodes believed", "up to the failure", null, 0,
                Math.max(1, trace.end())));
    }

    @Override public String text() {
        return content.text();
    }

    @Override public String toString() {
        return text();
    }

    @Override public String html() {
        var drawing = new Sizes.Fitted(Sizes.WIDE, canvas -> BeliefsFigure.draw(canvas, content, false));
        return new Sizes(Sheet.BELIEFS, "What the nodes believed", text(), _ -> drawing).html(text());
    }
}
